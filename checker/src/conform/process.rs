//! A child process that answers each line on stdin with a line on stdout.

use crate::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel, sync_channel};
use crate::sync::{Mutex, thread};
use std::io::{BufRead, BufReader, Read, Write};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Arc, PoisonError};
use std::time::{Duration, Instant};

/// The greatest length of an answer in bytes.
const LONGEST_ANSWER: u64 = 1 << 20;
/// The number of bytes kept from the end of its stderr.
const KEPT_OF_STDERR: usize = 2_000;
/// The number of answers that may wait to be read.
const WAITING_ANSWERS: usize = 16;

/// A running implementation.
pub(super) struct Process {
    child: Child,
    questions: Sender<String>,
    answers: Receiver<Vec<u8>>,
    stderr: Option<StderrTail>,
    timeout: Duration,
}

/// The reason for a missing answer.
#[derive(Debug)]
pub(super) enum NoAnswer {
    /// The process has ended or closed its output.
    Dead(String),
    /// The process did not answer in time.
    Hangs,
}

impl Process {
    /// Starts the command with its arguments.
    pub(super) fn start(command: &[String], timeout: Duration) -> std::io::Result<Self> {
        let mut child = Command::new(&command[0])
            .args(&command[1..])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()?;
        let (questions, asked) = channel::<String>();
        if let Some(mut stdin) = child.stdin.take() {
            // Writing blocks if the process does not read; a missing answer shows that.
            thread::spawn(move || while asked.recv().is_ok_and(|line| stdin.write_all(line.as_bytes()).is_ok()) {});
        }
        let (answered, answers) = sync_channel(WAITING_ANSWERS);
        if let Some(stdout) = child.stdout.take() {
            thread::spawn(move || {
                let mut stdout = BufReader::new(stdout);
                while let Some(line) = read_line(&mut stdout) {
                    if answered.send(line).is_err() {
                        break;
                    }
                }
            });
        }
        let stderr = child.stderr.take().map(StderrTail::read);
        Ok(Self { child, questions, answers, stderr, timeout })
    }

    /// Sends a line and waits for the answer.
    pub(super) fn send(&mut self, question: &str) -> Result<Vec<u8>, NoAnswer> {
        let _ = self.questions.send(format!("{question}\n"));
        match self.answers.recv_timeout(self.timeout) {
            Ok(line) => Ok(line),
            Err(RecvTimeoutError::Timeout) => Err(NoAnswer::Hangs),
            Err(RecvTimeoutError::Disconnected) => Err(NoAnswer::Dead(self.how_it_ended())),
        }
    }

    /// A line that answers no request, if one has already arrived.
    pub(super) fn unsolicited(&self) -> Option<Vec<u8>> {
        self.answers.try_recv().ok()
    }

    /// The exit status of the process and the end of its stderr.
    fn how_it_ended(&mut self) -> String {
        let until = Instant::now() + self.timeout;
        let status = self.wait(until);
        let ended = status
            .map_or("it closed its output and is still running".to_owned(), |status| format!("it ended with {status}"));
        let stderr = self.stderr.as_ref().map(|tail| tail.text(until)).unwrap_or_default();
        if stderr.is_empty() { ended } else { format!("{ended}; end of its stderr: {stderr}") }
    }

    /// Waits until the process has ended or the deadline has passed.
    fn wait(&mut self, until: Instant) -> Option<ExitStatus> {
        loop {
            match self.child.try_wait() {
                Ok(Some(status)) => return Some(status),
                Ok(None) if Instant::now() < until => thread::sleep(Duration::from_millis(2)),
                _ => return None,
            }
        }
    }
}

impl Drop for Process {
    /// Ends the process with its test.
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Reads up to the end of a line, or up to [`LONGEST_ANSWER`] bytes. `None` if the output has ended.
fn read_line(stdout: &mut impl BufRead) -> Option<Vec<u8>> {
    let mut line = Vec::new();
    match stdout.by_ref().take(LONGEST_ANSWER).read_until(b'\n', &mut line) {
        Ok(0) | Err(_) => None,
        Ok(_) => Some(line),
    }
}

/// The end of a process's stderr.
struct StderrTail {
    kept: Arc<Mutex<String>>,
    /// Closed when stderr is closed; nothing is sent.
    closed: Receiver<()>,
}

impl StderrTail {
    /// Reads stderr on a thread of its own.
    fn read(stderr: impl Read + Send + 'static) -> Self {
        let kept = Arc::new(Mutex::new(String::new()));
        let (open_while_reading, closed) = channel();
        let shared = Arc::clone(&kept);
        thread::spawn(move || {
            keep_tail(stderr, &shared);
            drop(open_while_reading);
        });
        Self { kept, closed }
    }

    /// The text read until stderr was closed or the deadline passed. The process may have ended before its output is
    /// read.
    fn text(&self, until: Instant) -> String {
        let _ = self.closed.recv_timeout(until.saturating_duration_since(Instant::now()));
        self.kept.lock().unwrap_or_else(PoisonError::into_inner).trim().to_owned()
    }
}

/// Reads stderr to its end, and keeps only the last [`KEPT_OF_STDERR`] bytes.
fn keep_tail(mut stderr: impl Read, kept: &Mutex<String>) {
    let mut bytes = [0; 4096];
    while let Ok(count @ 1..) = stderr.read(&mut bytes) {
        let mut tail = kept.lock().unwrap_or_else(PoisonError::into_inner);
        tail.push_str(&String::from_utf8_lossy(&bytes[..count]));
        let from = tail.len().saturating_sub(KEPT_OF_STDERR);
        let from = tail.ceil_char_boundary(from);
        tail.drain(..from);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_tests::schedules::{on_all, on_many};

    /// A reader that yields its bytes one by one.
    struct Dying(std::io::Cursor<&'static [u8]>);

    impl Read for Dying {
        fn read(&mut self, bytes: &mut [u8]) -> std::io::Result<usize> {
            thread::yield_now();
            self.0.read(&mut bytes[..1])
        }
    }

    fn stderr() -> StderrTail {
        StderrTail::read(Dying(std::io::Cursor::new(b"ow!")))
    }

    /// The text is complete on every schedule, even if it is requested while it is still being read.
    #[test]
    fn the_end_of_stderr_is_complete() {
        on_many(1_000, || assert_eq!(stderr().text(Instant::now()), "ow!"));
    }

    #[test]
    #[should_panic(expected = "not all of it")]
    fn not_waiting_for_them_is_found() {
        on_all(|| assert_eq!(*stderr().kept.lock().unwrap(), "ow!", "not all of it"));
    }
}
