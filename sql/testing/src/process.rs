//! A worker in a process of its own.

use selvedge_tests::Running;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

/// Starts a program, and waits for its first line.
pub(crate) fn start_worker(program: &Path, arguments: &[&str]) -> Running {
    let mut worker = Running::start(Command::new(program).args(arguments).stdout(Stdio::piped()).stderr(Stdio::null()));
    BufReader::new(worker.stdout.take().expect("a pipe")).lines().next().expect("it starts").expect("text");
    worker
}
