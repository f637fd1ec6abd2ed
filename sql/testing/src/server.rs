//! A `PostgreSQL` server in a temporary folder, which listens only on a socket in that folder.

use rustix::process::{Pid, Signal, geteuid, kill_process};
use selvedge_tests::{OptionalProgram, ask_for};
use std::fs;
use std::os::unix::fs::DirBuilderExt;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::sync::OnceLock;
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// The user `nobody`: `PostgreSQL` refuses to run as root.
const NOBODY: u32 = 65534;
const DATA: [&str; 2] = ["-D", "data"];
/// Killed processes lose no data without `fsync`; only a failing machine would.
const SETTINGS: [&str; 5] =
    ["--listen_addresses=", "--port=5432", "--fsync=off", "--shared_buffers=32MB", "--dynamic_shared_memory_type=mmap"];

/// A file with its content, or a directory.
type Entry = (PathBuf, Option<Vec<u8>>);

/// The result of `initdb`, which takes longer than most tests. A directory comes before its entries.
static NEW_CLUSTER: OnceLock<Vec<Entry>> = OnceLock::new();

/// A running server. Dropping it stops the server and removes its data.
#[derive(Debug)]
pub struct Server {
    programs: PathBuf,
    folder: TempDir,
    process: Child,
    /// These override [`SETTINGS`].
    more_settings: Vec<String>,
}

impl Server {
    /// Starts a server. Without Debian's `postgresql`, this prints a message and returns `None`, or fails if `CI` is set.
    #[must_use]
    pub fn start() -> Option<Self> {
        if !ask_for(&[OptionalProgram::Postgres]) {
            return None;
        }
        let programs = OptionalProgram::Postgres.path().with_file_name("");
        let folder = temporary_folder();
        for (path, content) in NEW_CLUSTER.get_or_init(|| new_cluster(&programs)) {
            let path = folder.path().join(path);
            let created = match content {
                Some(bytes) => fs::write(&path, bytes),
                None => fs::DirBuilder::new().mode(0o700).create(&path),
            };
            created.expect("the folder is ours");
            give_away(&path);
        }
        Some(Self { process: launch(&programs, folder.path(), &[]), programs, folder, more_settings: Vec::new() })
    }

    /// The address of the database.
    #[must_use]
    pub fn url(&self) -> String {
        format!("postgres:///postgres?user=test&port=5432&sslmode=disable&host={}", self.folder.path().display())
    }

    /// The data directory.
    #[must_use]
    pub fn data(&self) -> PathBuf {
        self.folder.path().join("data")
    }

    /// The messages of the server.
    #[must_use]
    pub fn log(&self) -> String {
        log(self.folder.path())
    }

    /// Sends `SIGKILL` to the server and its child processes, and starts it again.
    pub fn kill_and_restart(&mut self) {
        kill_process(Pid::from_child(&self.process), Signal::STOP).expect("the server runs");
        let parent = format!("\nPPid:\t{}\n", self.process.id());
        for entry in fs::read_dir("/proc").expect("Linux").flatten() {
            if let Some(pid) = entry.file_name().to_str().and_then(|name| Pid::from_raw(name.parse().ok()?))
                && fs::read_to_string(entry.path().join("status")).is_ok_and(|status| status.contains(&parent))
            {
                let _ = kill_process(pid, Signal::KILL);
            }
        }
        self.process.kill().and_then(|()| self.process.wait()).expect("the server ends");
        self.process = launch(&self.programs, self.folder.path(), &self.more_settings);
    }

    /// Shuts the server down, calls a function, and starts the server again.
    pub fn while_stopped(&mut self, meanwhile: impl FnOnce()) {
        kill_process(Pid::from_child(&self.process), Signal::INT).expect("the server runs");
        self.process.wait().expect("the server ends");
        meanwhile();
        self.process = launch(&self.programs, self.folder.path(), &self.more_settings);
    }

    /// Restarts the server with a new certificate on a port of the loopback interface. Returns its new address, which
    /// verifies the certificate. Without `openssl`, this skips the test and returns `None`.
    #[must_use]
    pub fn restart_with_tls(&mut self) -> Option<String> {
        if !ask_for(&[OptionalProgram::OpenSsl]) {
            return None;
        }
        let request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test \
            -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=critical,CA:FALSE \
            -keyout data/server.key -out data/server.crt";
        let status = command(&OptionalProgram::OpenSsl.path(), self.folder()).args(request.split(' ')).status();
        assert!(status.expect("openssl runs").success(), "{}", self.log());
        let port = std::net::TcpListener::bind("127.0.0.1:0").and_then(|it| it.local_addr()).expect("a port").port();
        self.more_settings = vec!["--ssl=on".into(), "--listen_addresses=127.0.0.1".into(), format!("--port={port}")];
        self.kill_and_restart();
        let certificate = self.data().join("server.crt");
        Some(format!(
            "postgres://test@127.0.0.1:{port}/postgres?sslmode=verify-full&sslrootcert={}",
            certificate.display()
        ))
    }

    pub(crate) fn folder(&self) -> &Path {
        self.folder.path()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = kill_process(Pid::from_child(&self.process), Signal::QUIT);
        let _ = self.process.wait();
    }
}

fn temporary_folder() -> TempDir {
    // `TMPDIR` may be closed to other users, or too long for the name of a socket.
    let folder = tempfile::Builder::new().prefix("selvedge-postgres").tempdir_in("/tmp").expect("a folder");
    give_away(folder.path());
    folder
}

fn give_away(path: &Path) {
    if geteuid().is_root() {
        std::os::unix::fs::chown(path, Some(NOBODY), Some(NOBODY)).expect("root can give a file away");
    }
}

fn new_cluster(programs: &Path) -> Vec<Entry> {
    let folder = temporary_folder();
    let options = ["--username=test", "--auth=trust", "--no-sync", "--no-locale", "--encoding=UTF8", "--wal-segsize=4"];
    let status =
        command(&programs.join("initdb"), folder.path()).args(DATA).args(options).status().expect("initdb runs");
    assert!(status.success(), "{}", log(folder.path()));
    let mut entries = Vec::new();
    let mut open = vec![PathBuf::from("data")];
    while let Some(path) = open.pop() {
        let full = folder.path().join(&path);
        open.extend(fs::read_dir(&full).into_iter().flatten().flatten().map(|entry| path.join(entry.file_name())));
        entries.push((path, full.is_file().then(|| fs::read(&full).expect("a file of initdb"))));
    }
    entries
}

fn log(folder: &Path) -> String {
    fs::read_to_string(folder.join("log")).expect("the server has a log")
}

pub(crate) fn command(program: &Path, folder: &Path) -> Command {
    let log = || fs::File::options().create(true).append(true).open(folder.join("log")).expect("a file");
    let mut command = Command::new(program);
    command.current_dir(folder).env_clear().stdout(log()).stderr(log());
    if geteuid().is_root() {
        command.uid(NOBODY).gid(NOBODY);
    }
    command
}

/// Starts the server and waits until it is ready. It exits at once while processes of a killed server still exist.
fn launch(programs: &Path, folder: &Path, more_settings: &[String]) -> Child {
    let spawn = || {
        let mut postgres = command(&programs.join("postgres"), folder);
        postgres.args(DATA).args(SETTINGS).args(more_settings).arg("-k").arg(folder).spawn().expect("postgres runs")
    };
    let (mut process, started) = (spawn(), Instant::now());
    loop {
        let status = fs::read_to_string(folder.join("data/postmaster.pid")).unwrap_or_default();
        if status.starts_with(&format!("{}\n", process.id())) && status.contains("\nready") {
            return process;
        }
        assert!(started.elapsed() < Duration::from_mins(3), "{}", log(folder));
        std::thread::sleep(Duration::from_millis(10));
        if process.try_wait().expect("it is our child").is_some() {
            process = spawn();
        }
    }
}
