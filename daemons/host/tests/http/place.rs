//! A directory with all files that `selvedge-host` needs, and the command itself.

use super::client::{ANN, Client, tokens, until};
use rustix::process::{Pid, Signal, kill_process};
use selvedge_tests::OptionalProgram;
use std::fs::{self, File, Permissions};
use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use tempfile::TempDir;

pub(crate) const FORM: &str = "https://edge.forms.takoform.com/forms/WorkerVersion/0.6.0/";

/// A directory with all files that a host needs.
pub(crate) struct Place(TempDir);

impl Place {
    /// Creates the Worker `w` with the Versions `v1` and `v2`, which run a shell script.
    pub(crate) fn new(program: &str) -> Self {
        let place = Self(tempfile::tempdir().unwrap());
        fs::write(place.path("tokens"), tokens()).unwrap();
        fs::set_permissions(place.path("tokens"), Permissions::from_mode(0o600)).unwrap();
        place.write_workers(&[version("v1", program, ""), version("v2", program, "")], "");
        place
    }

    /// Replaces the file with Workers: the Versions of `w`, and its attachments.
    pub(crate) fn write_workers(&self, versions: &[String], attachments: &str) {
        let versions = versions.join(", ");
        let workers = format!(
            r#"{{ "workers": [{{ "uid": "w", "space": "s", "versions": [{versions}], "attachments": [{attachments}] }}] }}"#
        );
        fs::write(self.path("workers"), workers).unwrap();
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_selvedge-host"));
        command.args(["--listen", "127.0.0.1:0", "--store", "store", "--token-file", "tokens", "--workers", "workers"]);
        command.args(arguments).current_dir(self.0.path());
        command
    }

    /// Starts a host, and waits until it listens. Its log is in the file `log`.
    pub(crate) fn start(&self) -> (Running, Client) {
        self.start_with(&[])
    }

    /// The same with additional arguments.
    pub(crate) fn start_with(&self, arguments: &[&str]) -> (Running, Client) {
        self.start_with_log(arguments, &self.path("log"))
    }

    /// The same with another file for the log.
    pub(crate) fn start_with_log(&self, arguments: &[&str], log: &Path) -> (Running, Client) {
        self.launch(&mut self.command(arguments), log)
    }

    /// Starts a host with these limits of open files.
    pub(crate) fn start_with_files(&self, soft: u32, hard: u32) -> (Running, Client) {
        let host = self.command(&[]);
        let mut shell = Command::new("sh");
        shell.args(["-c", &format!(r#"ulimit -Sn {soft} && ulimit -Hn {hard} && exec "$0" "$@""#)]);
        shell.arg(host.get_program()).args(host.get_args()).current_dir(self.0.path());
        self.launch(&mut shell, &self.path("log"))
    }

    /// Sends a request to a Version that never answers it, and leaves once it has arrived. Returns false if another
    /// Version answers.
    pub(crate) fn give_up_on_request(&self, client: &Client) -> bool {
        let mut stream = TcpStream::connect(client.origin.trim_start_matches("http://")).unwrap();
        let head = format!("GET /work/w/http/hang HTTP/1.1\r\nHost: here\r\nAuthorization: Bearer {ANN}\r\n\r\n");
        stream.write_all(head.as_bytes()).unwrap();
        stream.set_nonblocking(true).unwrap();
        until("it has arrived", || match stream.peek(&mut [0]) {
            Ok(_) => Some(false),
            Err(_) => fs::remove_file(self.path("hanging")).ok().map(|()| true),
        })
    }

    pub(crate) fn launch(&self, command: &mut Command, log: &Path) -> (Running, Client) {
        let log = File::options().create(true).append(true).open(log).unwrap();
        let mut child = selvedge_tests::Running::start(command.stdout(Stdio::piped()).stderr(log));
        let mut line = String::new();
        BufReader::new(child.stdout.take().unwrap()).read_line(&mut line).unwrap();
        let url = line.trim().strip_prefix("listening on ").unwrap_or_else(|| panic!("{}", self.log()));
        let origin = url.strip_suffix(selvedge_host::http::ROOT).expect("the root of the API");
        (Running(child), Client::new(origin.to_owned()))
    }

    /// A client of the newest listener for traffic.
    pub(crate) fn visitor(&self) -> Client {
        let log = self.log();
        let (_, rest) = log.rsplit_once("listening for traffic worker=w address=").unwrap();
        Client::new(format!("http://{}", rest.lines().next().unwrap()))
    }

    /// Has a host read its files again. Returns true if it accepts them.
    pub(crate) fn reload(&self, host: &Running) -> bool {
        let before = self.log().len();
        host.signal(Signal::HUP);
        until("the files are read", || Some(!self.log()[before..].split_once("were read again")?.1.starts_with(';')))
    }

    /// The running processes of all Versions.
    pub(crate) fn processes(&self) -> Vec<Pid> {
        let mark = format!("SELVEDGE_EVENT={}/", self.0.path().display());
        let is_marked = |bytes: Vec<u8>| String::from_utf8_lossy(&bytes).contains(&mark);
        let all = fs::read_dir("/proc").unwrap().flatten();
        let own = all.filter(|process| fs::read(process.path().join("environ")).is_ok_and(is_marked));
        own.filter_map(|process| Pid::from_raw(process.file_name().to_str()?.parse().ok()?)).collect()
    }

    /// The log so far.
    pub(crate) fn log(&self) -> String {
        fs::read_to_string(self.path("log")).unwrap()
    }

    /// The error message of a host that cannot start.
    pub(crate) fn refused(&self, arguments: &[&str]) -> String {
        let Output { status, stdout, stderr } = self.command(arguments).output().unwrap();
        assert!(!status.success() && stdout.is_empty());
        String::from_utf8(stderr).unwrap()
    }
}

impl Drop for Place {
    /// Servers outlive their host.
    fn drop(&mut self) {
        for process in self.processes() {
            let _ = kill_process(process, Signal::KILL);
        }
    }
}

/// A Version that is the web server of the tests, with a fault.
pub(crate) fn server(uid: &str, fault: &str) -> String {
    server_with(uid, fault, r#""readyPath": "/ready""#)
}

/// The same with these settings.
pub(crate) fn server_with(uid: &str, fault: &str, settings: &str) -> String {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/http/application.py");
    let program = format!("exec {} -S '{script}' {fault}", OptionalProgram::Python.path().display());
    version(uid, &program, &format!(r#", "server": {{ {settings} }}"#))
}

/// A Version in the format of the file with Workers, with additional fields, each after a comma.
pub(crate) fn version(uid: &str, program: &str, more: &str) -> String {
    let program = serde_json::json!(["/bin/sh", "-c", program]);
    let provides = if more.contains("provides") { "" } else { r#", "provides": ["fetch"]"# };
    format!(r#"{{ "uid": "{uid}", "form": "{FORM}", "program": {program}{provides}{more} }}"#)
}

/// A running host, killed when it is dropped.
pub(crate) struct Running(pub(crate) selvedge_tests::Running);

impl Running {
    pub(crate) fn signal(&self, signal: Signal) {
        kill_process(Pid::from_child(&self.0), signal).unwrap();
    }

    /// Kills the host, as the kernel does when there is no memory left.
    pub(crate) fn kill(mut self) {
        self.0.kill().unwrap();
        self.0.wait().unwrap();
    }
}
