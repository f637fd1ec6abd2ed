//! The running program, and clients for it.

use selvedge_tests::{OptionalProgram, Running};
use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Connection, PgConnection, Row, SqliteConnection};
use std::fs::{self, File};
use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use std::process::{ChildStdout, Command, ExitStatus, Output, Stdio};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// Only a test that fails waits so long.
pub(crate) const PATIENCE: Duration = Duration::from_mins(2);

const TEMPLATE: &str = env!("CARGO_BIN_EXE_selvedge-example-tickets");
const PADDED: &str = env!("CARGO_BIN_EXE_padded-tickets");

/// The program with a database of its own. Dropping it kills the process.
pub(crate) struct Program {
    executable: &'static str,
    settings: Settings,
    process: Running,
    pub(crate) address: String,
    metrics_url: String,
    /// The URL that the program gets, if any.
    given_url: Option<String>,
    /// The URL for statements beside the program.
    url: String,
    reader: Reader,
    /// The printed events, and those of them that no test has asked for yet.
    events: Mutex<(Receiver<String>, Vec<Value>)>,
    stalls: Mutex<Receiver<Stall>>,
    folder: TempDir,
}

/// Further environment variables.
type Settings = Vec<(&'static str, &'static str)>;

/// Stands for a function for events that blocks. It goes on when this is dropped.
pub(crate) type Stall = Sender<()>;

/// Passes on what the program prints.
#[derive(Clone)]
struct Reader {
    events: Sender<String>,
    stalls: Sender<Stall>,
    /// The text at which it next stops reading.
    trigger: Arc<Mutex<Option<String>>>,
}

impl Reader {
    fn read(&self, mut stdout: BufReader<ChildStdout>) -> Option<()> {
        loop {
            let mut line = Vec::new();
            stdout.by_ref().take(100).read_until(b'\n', &mut line).ok()?;
            let is_in_line = |text: &mut String| String::from_utf8_lossy(&line).contains(text.as_str());
            let trigger = self.trigger.lock().unwrap().take_if(is_in_line);
            if trigger.is_some() {
                let (stall, ended) = channel();
                self.stalls.send(stall).ok()?;
                let _ = ended.recv();
            }

            if !line.ends_with(b"\n") {
                stdout.read_until(b'\n', &mut line).ok()?;
            }
            // A killed program leaves half a line.
            line.pop().filter(|last| *last == b'\n')?;
            self.events.send(String::from_utf8(line).ok()?).ok()?;
        }
    }
}

/// Waits until a condition is true.
#[track_caller]
pub(crate) fn eventually(what: &str, mut is_true: impl FnMut() -> bool) {
    let started = Instant::now();
    while !is_true() {
        assert!(started.elapsed() < PATIENCE, "it never came true that {what}");
        std::thread::sleep(Duration::from_millis(50));
    }
}

/// A connection beside the program. Dropping it ends its transaction.
pub(crate) struct Session {
    connection: AnyConnection,
    runtime: tokio::runtime::Runtime,
}

enum AnyConnection {
    Postgres(PgConnection),
    Sqlite(SqliteConnection),
}

impl Session {
    pub(crate) fn open(url: &str) -> Self {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let is_postgres = url.starts_with("postgres");
        let connection = if is_postgres {
            AnyConnection::Postgres(runtime.block_on(PgConnection::connect(url)).unwrap())
        } else {
            AnyConnection::Sqlite(runtime.block_on(SqliteConnection::connect(url)).unwrap())
        };

        let mut session = Self { connection, runtime };
        if !is_postgres {
            session.run(&format!("PRAGMA busy_timeout = {}", PATIENCE.as_millis()));
        }
        session
    }

    /// Runs statements, and returns the first column of their rows. It must be an integer.
    pub(crate) fn run(&mut self, statements: &str) -> Vec<i64> {
        let statements = sqlx::raw_sql(AssertSqlSafe(statements));
        self.runtime.block_on(async {
            match &mut self.connection {
                AnyConnection::Postgres(it) => {
                    statements.fetch_all(it).await.unwrap().iter().map(|row| row.get(0)).collect()
                }
                AnyConnection::Sqlite(it) => {
                    statements.fetch_all(it).await.unwrap().iter().map(|row| row.get(0)).collect()
                }
            }
        })
    }
}

/// Makes two tests of a function that takes the running program: one on `SQLite`, and one on `PostgreSQL`.
/// A second argument names an optional program that the first test needs.
macro_rules! on_both {
    ($function:ident $(, $program:ident)?) => {
        mod $function {
            use $crate::program::Program;

            #[test]
            fn on_sqlite() {
                $(selvedge_tests::need!($program);)?
                super::$function(&Program::start(None));
            }

            #[test]
            fn on_postgres() {
                let Some(server) = selvedge_sql_testing::Server::start() else { return };
                super::$function(&Program::start(Some(server.url())));
            }
        }
    };
}
pub(crate) use on_both;

/// The command that starts the program in a folder.
pub(crate) fn command(folder: &Path) -> Command {
    command_of(TEMPLATE, folder)
}

fn command_of(executable: &str, folder: &Path) -> Command {
    // Otherwise the limit of `limit_files` would end the program instead of failing its writes.
    let mut command = Command::new("/bin/sh");
    command.args(["-c", r#"trap '' XFSZ; exec "$0" "$@""#, executable]);
    command.env_clear().env("ADDRESS", "127.0.0.1:0").current_dir(folder);
    command
}

/// Starts a process. Returns it with its address and the URL of its metrics.
fn spawn(
    executable: &str,
    settings: &[(&str, &str)],
    folder: &Path,
    url: Option<&str>,
    reader: Reader,
) -> (Running, String, String) {
    let mut command = command_of(executable, folder);
    command.env("METRICS_ADDRESS", "127.0.0.1:0").envs(url.map(|url| ("DATABASE_URL", url)));
    command.envs(settings.iter().copied());
    let log = File::options().create(true).append(true).open(folder.join("log")).unwrap();
    let mut process = Running::start(command.stdout(Stdio::piped()).stderr(log));

    let mut stdout = BufReader::new(process.stdout.take().unwrap());
    let [address, metrics_url] = ["listening on http://", "metrics on "].map(|words| {
        let line = stdout.by_ref().lines().next();
        line.unwrap_or_else(|| panic!("{:?}", fs::read_to_string(folder.join("log")))).unwrap().replace(words, "")
    });
    std::thread::spawn(move || reader.read(stdout));
    (process, address, metrics_url)
}

impl Program {
    /// Starts the program on the database at a URL, or on its default one.
    pub(crate) fn start(given_url: Option<String>) -> Self {
        Self::launch(TEMPLATE, Vec::new(), given_url)
    }

    pub(crate) fn start_for_origins(origins: &'static str) -> Self {
        Self::start_with(vec![("SELVEDGE_CORS_ORIGINS", origins)])
    }

    pub(crate) fn start_with(settings: Settings) -> Self {
        Self::launch(TEMPLATE, settings, None)
    }

    /// Starts the program of `padded.rs`, for which [`stall_at`](Self::stall_at) works.
    pub(crate) fn start_padded(given_url: Option<String>) -> Self {
        Self::launch(PADDED, Vec::new(), given_url)
    }

    fn launch(executable: &'static str, settings: Settings, given_url: Option<String>) -> Self {
        let folder = tempfile::tempdir().unwrap();
        if let Some(url) = given_url.as_ref().filter(|url| !url.ends_with("mode=ro")) {
            let created = command(folder.path()).env("DATABASE_URL", url).arg("create-database").output().unwrap();
            assert!(created.status.success(), "{created:?}");
        }
        let (event_sender, events) = channel();
        let (stall_sender, stalls) = channel();
        let reader = Reader { events: event_sender, stalls: stall_sender, trigger: Arc::default() };
        let (process, address, metrics_url) =
            spawn(executable, &settings, folder.path(), given_url.as_deref(), reader.clone());

        let url = given_url.clone().unwrap_or_else(|| format!("sqlite:{}", folder.path().join("tickets.db").display()));
        let events = (events, Vec::new()).into();
        Self {
            executable,
            settings,
            process,
            address,
            metrics_url,
            given_url,
            url,
            reader,
            events,
            stalls: stalls.into(),
            folder,
        }
    }

    /// Sends the statements beside the program to another URL than its own.
    pub(crate) fn with_sessions_at(mut self, url: String) -> Self {
        self.url = url;
        self
    }

    /// Kills the process, runs statements, and starts another.
    pub(crate) fn restart(&mut self, meanwhile: &str) {
        self.process.kill().and_then(|()| self.process.wait()).unwrap();
        self.sql(meanwhile);
        (self.process, self.address, self.metrics_url) =
            spawn(self.executable, &self.settings, self.folder.path(), self.given_url.as_deref(), self.reader.clone());
    }

    /// Runs a subcommand on the same database.
    pub(crate) fn subcommand(&self, arguments: &[&str]) -> Output {
        let url = self.given_url.iter().map(|url| ("DATABASE_URL", url));
        command(self.folder.path()).envs(url).args(arguments).output().unwrap()
    }

    /// The lines of JSON that a subcommand prints.
    #[track_caller]
    pub(crate) fn listed(&self, arguments: &[&str]) -> Vec<Value> {
        let output = self.subcommand(arguments);
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        output.stdout.lines().map(|line| line.unwrap().parse().unwrap()).collect()
    }

    pub(crate) fn metrics(&self) -> String {
        let agent = ureq::Agent::config_builder().proxy(None).build().new_agent();
        agent.get(&self.metrics_url).call().unwrap().body_mut().read_to_string().unwrap()
    }

    /// The value of a series, whose name lacks `selvedge_` here.
    pub(crate) fn metric(&self, series: &str) -> Option<f64> {
        value_of(&self.metrics(), series)
    }

    /// Returns a longer name for a booking. The reader stops at its next event, which does not fit in the pipe.
    pub(crate) fn stall_at(&self, name: &str) -> String {
        *self.reader.trigger.lock().unwrap() = Some(name.to_owned());
        format!("{name}-stalls")
    }

    /// Waits until the program blocks on that event.
    pub(crate) fn stall(&self) -> Stall {
        self.stalls.lock().unwrap().recv_timeout(PATIENCE).expect("the event is sent")
    }

    pub(crate) fn is_on_postgres(&self) -> bool {
        self.url.starts_with("postgres")
    }

    pub(crate) fn log(&self) -> String {
        fs::read_to_string(self.folder.path().join("log")).unwrap()
    }

    pub(crate) fn client(&self, tenant: &str, user: &str, role: &str) -> Client<'_> {
        self.stranger().with("x-tenant", tenant).with("x-user", user).with("x-role", role)
    }

    /// A client without headers.
    pub(crate) fn stranger(&self) -> Client<'_> {
        Client { program: self, headers: Vec::new() }
    }

    /// Opens the show `gala` of a tenant, with a price of 500.
    pub(crate) fn open_show(&self, tenant: &str, capacity: u32) {
        let show = json!({ "id": { "name": "gala" }, "capacity": capacity, "price": 500 });
        assert_eq!(self.client(tenant, "boss", "staff").outcome("OpenShow", &show), "opened");
    }

    /// Sends an event of the provider, and returns the outcome.
    pub(crate) fn webhook(&self, command: &str, inputs: &Value) -> String {
        self.stranger().with("x-role", "provider").post_until_answered("/provider", &json!({ command: inputs }))
    }

    /// Waits for the next event that the outbox delivers with this name. Events of different rows come in any order.
    pub(crate) fn event(&self, name: &str) -> Value {
        let (printed, others) = &mut *self.events.lock().unwrap();
        loop {
            if let Some(index) = others.iter().position(|event| event.get(name).is_some()) {
                return others.remove(index)[name].take();
            }
            others.push(printed.recv_timeout(PATIENCE).expect(name).parse().unwrap());
        }
    }

    /// All that the database contains, as its own tool prints it.
    pub(crate) fn dump(&self) -> String {
        let output = match self.url.strip_prefix("sqlite:") {
            Some(file) => OptionalProgram::Sqlite.command().args([file, ".timeout 60000", ".dump"]).output().unwrap(),
            None => Command::new(OptionalProgram::Postgres.path().with_file_name("pg_dump"))
                .arg(&self.url)
                .output()
                .unwrap(),
        };
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    pub(crate) fn session(&self) -> Session {
        Session::open(&self.url)
    }

    /// Runs statements beside the program, as [`Session::run`] does.
    pub(crate) fn sql(&self, statements: &str) -> Vec<i64> {
        self.session().run(statements)
    }

    /// Lets each write of the program fail that goes beyond so many bytes of a file, as on a full disk.
    pub(crate) fn limit_files(&self, bytes: Option<u64>) {
        use rustix::process::{Pid, Resource, Rlimit, getrlimit, prlimit};

        let maximum = getrlimit(Resource::Fsize).maximum;
        let limit = Rlimit { current: bytes.or(maximum), maximum };
        prlimit(Some(Pid::from_child(&self.process)), Resource::Fsize, limit).unwrap();
    }

    /// Sends `SIGTERM`.
    pub(crate) fn terminate(&self) {
        rustix::process::kill_process(rustix::process::Pid::from_child(&self.process), rustix::process::Signal::TERM)
            .unwrap();
    }

    /// An ended process stays a zombie until [`wait`](Self::wait).
    pub(crate) fn has_ended(&self) -> bool {
        fs::read_to_string(format!("/proc/{}/stat", self.process.id())).unwrap().contains(") Z ")
    }

    pub(crate) fn wait(&mut self) -> ExitStatus {
        eventually("the program has ended", || self.process.try_wait().unwrap().is_some());
        self.process.wait().unwrap()
    }
}

/// The value of a series in the text of the metrics.
pub(crate) fn value_of(metrics: &str, series: &str) -> Option<f64> {
    metrics.lines().find_map(|line| line.strip_prefix(&format!("selvedge_{series} "))?.parse().ok())
}

/// A sender of requests.
#[derive(Clone)]
pub(crate) struct Client<'p> {
    program: &'p Program,
    headers: Vec<(&'static str, String)>,
}

/// A response. Its body is `null` if it is empty.
#[derive(Debug)]
pub(crate) struct Answer {
    pub(crate) status: u16,
    pub(crate) headers: ureq::http::HeaderMap,
    pub(crate) body: Value,
}

impl Answer {
    /// Asserts that this is a problem with a status, whose detail has these words.
    #[track_caller]
    pub(crate) fn assert_problem(&self, status: u16, words: &str) {
        assert_eq!((self.status, &self.body["status"]), (status, &status.into()), "{self:?}");
        assert_eq!(self.headers["content-type"], "application/problem+json");
        assert!(self.body["detail"].as_str().unwrap().contains(words), "`{words}` is missing in {self:?}");
    }
}

impl Client<'_> {
    pub(crate) fn with(&self, header: &'static str, value: &str) -> Self {
        let mut client = self.clone();
        client.headers.push((header, value.to_owned()));
        client
    }

    pub(crate) fn send(&self, method: &str, path: &str, body: &[u8]) -> Answer {
        let mut request = ureq::http::Request::builder().method(method);
        for (name, value) in &self.headers {
            request = request.header(*name, value);
        }
        let request = request.uri(format!("http://{}{path}", self.program.address));
        let config = ureq::Agent::config_builder().http_status_as_error(false).proxy(None);
        let agent = config.timeout_global(Some(PATIENCE)).build().new_agent();
        let response =
            if body.is_empty() { agent.run(request.body(()).unwrap()) } else { agent.run(request.body(body).unwrap()) };
        let (head, mut body) = response.unwrap().into_parts();
        let body = body.read_to_string().unwrap();
        let body = if body.is_empty() { Value::Null } else { body.parse().expect(&body) };
        Answer { status: head.status.as_u16(), headers: head.headers, body }
    }

    pub(crate) fn get(&self, path: &str) -> Answer {
        self.send("GET", path, &[])
    }

    pub(crate) fn post(&self, path: &str, body: &impl ToString) -> Answer {
        self.with("content-type", "application/json").send("POST", path, body.to_string().as_bytes())
    }

    /// Sends a command, and returns its outcome.
    pub(crate) fn outcome(&self, command: &str, inputs: &Value) -> String {
        self.post_until_answered(&format!("/commands/{command}"), inputs)
    }

    /// On a busy machine the wait for the database can end before a request has had its turn.
    fn post_until_answered(&self, path: &str, body: &Value) -> String {
        let answers = std::iter::repeat_with(|| self.post(path, body));
        let answer = answers.take(20).find(|answer| answer.status != 503).expect("the database is available");
        assert_eq!(answer.status, if answer.body.get("error").is_some() { 409 } else { 200 }, "{answer:?}");
        answer.body["outcome"].as_str().unwrap().to_owned()
    }

    /// The rows of all pages of a view. The path ends with `?` or `&`.
    pub(crate) fn rows(&self, path: &str) -> Vec<Value> {
        let (mut rows, mut cursor) = (Vec::new(), String::new());
        loop {
            let page = self.get(&format!("{path}limit=2{cursor}"));
            assert_eq!(page.status, 200, "{page:?}");
            rows.extend_from_slice(page.body["rows"].as_array().unwrap());
            let Some(next) = page.body["next"].as_str() else { return rows };
            cursor = format!("&cursor={next}");
        }
    }
}

/// The inputs of `Book` and `JoinWaitingList` for one seat of the show `gala`.
pub(crate) fn one_seat(name: &str) -> Value {
    json!({ "id": { "name": name }, "show": { "name": "gala" }, "seats": 1 })
}

/// A whole key of the tenant `a`.
pub(crate) fn key(name: &str) -> Value {
    json!({ "tenant": "a", "name": name })
}

/// The inputs of a command that has only the key.
pub(crate) fn id(name: &str) -> Value {
    json!({ "id": { "name": name } })
}
