//! Z3 as a child process. It obeys the limits of the check, also in the middle of a question.

use super::clock::QuestionClock;
use super::{CheckLimits, MAX_TIME, SolverError};
use crate::options::Options;
use crate::support::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use crate::support::sync::thread;
use std::io::{self, BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

/// The time between two looks at the limits while Z3 works.
const PAUSE: Duration = Duration::from_millis(50);

/// The line that follows each answer.
const END: &str = "end of answer";

/// An empty pipe takes this many bytes without waiting for its reader, on every system.
const PIPE_BYTES: usize = 4096;

/// The settings of glibc's allocator. Other systems ignore them.
const ALLOCATOR_VARIABLE: &str = "GLIBC_TUNABLES";

/// At each reset, Z3 frees and allocates large tables. If it keeps that memory, in large pages, it saves a sixth of its time.
const ALLOCATOR_SETTINGS: &str =
    "glibc.malloc.hugetlb=1:glibc.malloc.trim_threshold=268435456:glibc.malloc.mmap_threshold=33554432";

pub(super) struct SolverProcess {
    program: PathBuf,
    child: Child,
    input: Arc<ChildStdin>,
    /// The lines of its output. A thread reads them, because reading a pipe has no time limit.
    output: Receiver<String>,
}

impl SolverProcess {
    pub(super) fn start(options: &Options, check_limits: CheckLimits<'_>) -> Result<Self, SolverError> {
        let program = &options.unbounded.solver.clone().or_else(z3_beside_program).unwrap_or_else(|| "z3".into());
        let mut process = Self::spawn(program)?;
        // Unlike a question, this needs no context, whose creation takes Z3 five times as long as its start.
        if process.send("(get-info :name)", check_limits).is_ok_and(|answer| answer == ["(:name \"Z3\")"]) {
            Ok(process)
        } else {
            check_limits()?;
            Err(cannot_run(program, "it does not answer like Z3"))
        }
    }

    fn spawn(program: &Path) -> Result<Self, SolverError> {
        let mut command = Command::new(program);
        if std::env::var_os(ALLOCATOR_VARIABLE).is_none() {
            command.env(ALLOCATOR_VARIABLE, ALLOCATOR_SETTINGS);
        }
        let spawned = command.arg("-in").stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
        let mut child = spawned.map_err(|error| cannot_run(program, &error.to_string()))?;
        let (input, output) = child.stdin.take().zip(child.stdout.take()).expect("both are pipes");
        let (sender, lines) = channel();
        // The thread ends with the output, which `drop` closes.
        thread::spawn(move || {
            BufReader::new(output).lines().map_while(Result::ok).try_for_each(|line| sender.send(line))
        });
        Ok(Self { program: program.to_owned(), child, input: Arc::new(input), output: lines })
    }

    /// Returns the answer to some commands. If they take too long, a new process with no declarations takes the place of
    /// this one.
    pub(super) fn send(&mut self, commands: &str, check_limits: CheckLimits<'_>) -> Result<Vec<String>, SolverError> {
        check_limits()?;
        self.write(format!("{commands}\n(echo \"{END}\")\n")).map_err(|_| SolverError::Ended)?;

        let mut answer = Vec::new();
        // Most answers come within the first pause, and so need no clock.
        let mut clock = None;
        loop {
            let line = self.output.recv_timeout(PAUSE);
            // Ctrl-C in a terminal reaches Z3 too, which then gives up or ends. That must not count as its answer.
            check_limits()?;
            match line {
                Ok(line) if line.contains(END) => return Ok(answer),
                Ok(line) => answer.push(line),
                Err(RecvTimeoutError::Disconnected) => return Err(SolverError::Ended),
                Err(RecvTimeoutError::Timeout) => {
                    if clock.get_or_insert_with(|| QuestionClock::start(self.child.id())).elapsed() >= MAX_TIME {
                        *self = Self::spawn(&self.program)?;
                        return Err(SolverError::QuestionTimedOut);
                    }
                }
            }
        }
    }

    /// Writes a text without waiting for Z3, which reads no further while it works on a command.
    fn write(&self, text: String) -> io::Result<()> {
        if text.len() <= PIPE_BYTES {
            return (&*self.input).write_all(text.as_bytes());
        }

        // If this fails, the solver has ended, and so has its output.
        let input = Arc::clone(&self.input);
        thread::spawn(move || (&*input).write_all(text.as_bytes()));
        Ok(())
    }
}

impl Drop for SolverProcess {
    fn drop(&mut self) {
        // Both fail only if the solver has ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn cannot_run(program: &Path, reason: &str) -> SolverError {
    let remedy = "Install Z3 (`apt install z3`, `brew install z3`), or name the program with `--solver`";
    SolverError::CannotRun(format!("`{}`: {reason}. {remedy}", program.display()))
}

/// Returns the Z3 in the folder of the running program. A wheel installs both there, but may link only ours into the `PATH`.
fn z3_beside_program() -> Option<PathBuf> {
    let program = std::env::current_exe().ok()?.canonicalize().ok()?;
    Some(program.with_file_name(format!("z3{}", std::env::consts::EXE_SUFFIX))).filter(|solver| solver.is_file())
}
