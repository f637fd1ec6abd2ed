//! A worker in a process of its own.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

/// A process that is killed when this is dropped.
pub(crate) struct WorkerProcess(Child);

impl WorkerProcess {
    /// Starts a program, and waits for its first line.
    pub(crate) fn start(program: &Path, arguments: &[&str]) -> Self {
        let mut command = Command::new(program);
        let mut child = command.args(arguments).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("a worker");
        BufReader::new(child.stdout.take().expect("a pipe")).lines().next().expect("it starts").expect("text");
        Self(child)
    }
}

impl Drop for WorkerProcess {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}
