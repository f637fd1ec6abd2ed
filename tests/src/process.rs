//! Starts programs in a known environment, and ends them with the test.

use std::ffi::OsStr;
use std::io::Write;
use std::ops::{Deref, DerefMut};
use std::process::{Child, Command, Output, Stdio};

/// The environment variables that change what our programs print, or where they write.
const INFLUENCES: [&str; 4] = ["COLUMNS", "GITHUB_STEP_SUMMARY", "NO_COLOR", "SOURCE_DATE_EPOCH"];

/// A command for this program with an empty stdin, and without the variables that would change its output.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.stdin(Stdio::null());
    for variable in INFLUENCES {
        command.env_remove(variable);
    }
    command
}

/// Sends a signal such as `INT` to a child process.
///
/// # Panics
/// If the process has been waited for.
#[track_caller]
pub fn send_signal(child: &Child, signal: &str) {
    // The shell has `kill` built in; a small system lacks the program of that name.
    let sent = command("sh").args(["-c", &format!("kill -{signal} {}", child.id())]).status();
    assert!(sent.expect("sh runs").success(), "the process gets the signal {signal}");
}

/// The result of a program that has ended.
#[derive(Debug)]
pub struct Ran {
    /// The exit code.
    pub exit: i32,
    /// What it wrote to stdout.
    pub out: String,
    /// What it wrote to stderr, without lines of progress, which depend on the load of the machine.
    pub err: String,
}

impl Ran {
    /// Runs the command to its end.
    ///
    /// # Panics
    /// If it does not start, panics, is ended by a signal, or prints something other than UTF-8.
    #[track_caller]
    pub fn of(command: &mut Command) -> Self {
        Self::from_output(command.output().expect("the command runs"))
    }

    /// Runs the command with these bytes on stdin.
    ///
    /// # Panics
    /// As [`Ran::of`].
    #[track_caller]
    pub fn with_stdin(command: &mut Command, stdin: impl Into<Vec<u8>>) -> Self {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().expect("the command runs");

        let mut pipe = child.stdin.take().expect("a pipe");
        let bytes = stdin.into();
        let writer = std::thread::spawn(move || pipe.write_all(&bytes));
        let output = child.wait_with_output().expect("it ends");

        // The command may close the pipe before it has read everything.
        let _ = writer.join().expect("the writer does not panic");
        Self::from_output(output)
    }

    /// Stdout, followed by stderr.
    #[must_use]
    pub fn text(&self) -> String {
        format!("{}{}", self.out, self.err)
    }

    #[track_caller]
    fn from_output(output: Output) -> Self {
        let out = String::from_utf8(output.stdout).expect("stdout is UTF-8");
        let err = String::from_utf8(output.stderr).expect("stderr is UTF-8");
        assert!(!err.contains("panicked"), "{err}");

        let is_progress = |line: &str| line.contains(" worlds, ") && line.contains("/s · frontier ");
        let err = err.split_inclusive('\n').filter(|line| !is_progress(line)).collect();
        Self { exit: output.status.code().expect("no signal"), out, err }
    }
}

/// A child process that is killed when this is dropped, also if the test fails.
#[derive(Debug)]
pub struct Running(Child);

impl Running {
    /// Starts the command.
    ///
    /// # Panics
    /// If it does not start.
    #[track_caller]
    pub fn start(command: &mut Command) -> Self {
        Self(command.spawn().expect("the command runs"))
    }
}

impl Deref for Running {
    type Target = Child;

    fn deref(&self) -> &Child {
        &self.0
    }
}

impl DerefMut for Running {
    fn deref_mut(&mut self) -> &mut Child {
        &mut self.0
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
