//! The running program, and clients for it.

use selvedge_sql_testing::Server;
use selvedge_tests::Running;
use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Connection, PgConnection, SqliteConnection};
use std::fs::{self, File};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::sync::Mutex;
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;
use tempfile::TempDir;

/// Only a test that fails waits so long.
pub(crate) const PATIENCE: Duration = Duration::from_mins(2);

/// The program with a database of its own. Dropping it kills the process.
pub(crate) struct Program {
    process: Running,
    pub(crate) address: String,
    url: String,
    /// The printed events, and those of them that no test has asked for yet.
    events: Mutex<(Receiver<String>, Vec<Value>)>,
    folder: TempDir,
}

/// Runs a test on `SQLite`, and on `PostgreSQL`.
pub(crate) fn on_both(test: impl Fn(&Program)) {
    test(&Program::start(None));
    let Some(server) = Server::start() else { return };
    test(&Program::start(Some(server.url())));
}

/// The command that starts the program in a folder.
pub(crate) fn command(folder: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_selvedge-example-tickets"));
    command.env_clear().env("ADDRESS", "127.0.0.1:0").current_dir(folder);
    command
}

impl Program {
    /// Starts the program on the database at a URL, or on its default one.
    pub(crate) fn start(url: Option<String>) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut command = command(folder.path());
        command.envs(url.iter().map(|url| ("DATABASE_URL", url)));
        let log = File::create(folder.path().join("log")).unwrap();
        let mut process = Running::start(command.stdout(Stdio::piped()).stderr(log));
        let mut lines = BufReader::new(process.stdout.take().unwrap()).lines().map_while(Result::ok);
        let first = lines.next().unwrap_or_else(|| panic!("{:?}", fs::read_to_string(folder.path().join("log"))));
        let (sender, events) = channel();
        std::thread::spawn(move || lines.try_for_each(|line| sender.send(line)));
        let url = url.unwrap_or_else(|| format!("sqlite:{}", folder.path().join("tickets.db").display()));
        Self {
            process,
            address: first.replace("listening on http://", ""),
            url,
            events: (events, Vec::new()).into(),
            folder,
        }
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

    /// Runs a statement beside the program.
    #[tokio::main(flavor = "current_thread")]
    pub(crate) async fn sql(&self, statement: &str) {
        let statement = sqlx::raw_sql(AssertSqlSafe(statement));
        if self.is_on_postgres() {
            statement.execute(&mut PgConnection::connect(&self.url).await.unwrap()).await.unwrap();
        } else {
            statement.execute(&mut SqliteConnection::connect(&self.url).await.unwrap()).await.unwrap();
        }
    }

    /// Sends `SIGTERM`.
    pub(crate) fn terminate(&self) {
        rustix::process::kill_process(rustix::process::Pid::from_child(&self.process), rustix::process::Signal::TERM)
            .unwrap();
    }

    pub(crate) fn wait(&mut self) -> ExitStatus {
        self.process.wait().unwrap()
    }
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
