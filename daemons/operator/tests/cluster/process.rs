//! A running operator.

use crate::cluster::{PROGRAM, await_text};
use serde_json::Value;
use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command};
use tempfile::TempDir;

/// The process of an operator. Dropping it sends SIGKILL.
pub(crate) struct Process {
    child: Child,
    directory: TempDir,
}

impl Process {
    pub(crate) fn start(kubeconfig: &Value, namespace: &str) -> Self {
        let directory = TempDir::new().expect("a directory");
        fs::write(directory.path().join("config"), kubeconfig.to_string()).expect("a file");
        let child = Command::new(PROGRAM)
            .args(["run", "--kubeconfig=config", "--namespace", namespace, "--agent-image=agent:1"])
            .args(["--listen=127.0.0.1:0", "--log-format=json", "--log-level=debug"])
            .current_dir(&directory)
            .env_clear()
            .stderr(File::create(directory.path().join("log")).expect("a file"))
            .spawn();
        Self { child: child.expect("the operator starts"), directory }
    }

    pub(crate) fn log(&self) -> String {
        fs::read_to_string(self.directory.path().join("log")).expect("a log")
    }

    /// The complete lines of the log.
    pub(crate) fn records(&self) -> Vec<Value> {
        let log = await_text("\n", || self.log());
        log.split_inclusive('\n').filter(|line| line.ends_with('\n')).map(|line| line.parse().expect(line)).collect()
    }

    /// Returns the whole response of an endpoint.
    pub(crate) fn get(&self, path: &str) -> String {
        let mut stream =
            TcpStream::connect(self.records()[0]["address"].as_str().expect("an address")).expect("it listens");
        stream.write_all(format!("GET {path} HTTP/1.0\r\n\r\n").as_bytes()).expect("it reads");
        let mut response = String::new();
        stream.read_to_string(&mut response).expect("it answers");
        response
    }

    /// Sends a signal, and returns the exit code.
    pub(crate) fn stop(&mut self, signal: &str) -> Option<i32> {
        selvedge_tests::send_signal(&self.child, signal);
        self.child.wait().expect("it ends").code()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let code = self.child.wait().ok().and_then(|status| status.code());
        if std::thread::panicking() {
            self.log().lines().rev().take(8).for_each(|line| eprintln!("{line}"));
        } else {
            assert!(matches!(code, None | Some(0)), "the operator has failed: {}", self.log());
        }
    }
}
