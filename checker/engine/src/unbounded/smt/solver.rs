//! Z3 as a child process.

use crate::limits::Stop;
use crate::options::Options;
use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::time::Instant;

/// The work that Z3 may spend on a question, in its own units. Unlike a time, it gives the same answer on every machine.
const MAX_WORK: u32 = 1_000_000;

/// The milliseconds after which Z3 gives up on work that it does not count.
const MAX_MILLISECONDS: u32 = 30_000;

/// The line that follows each answer.
const END: &str = "end of answer";

/// A running solver.
pub(super) struct SmtSolver<'a> {
    child: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
    options: &'a Options,
    started: Instant,
}

impl<'a> SmtSolver<'a> {
    /// Starts the solver for a check that began at `started`.
    pub(super) fn start(options: &'a Options, started: Instant) -> Result<Self, String> {
        let program = options.unbounded.solver.as_deref().unwrap_or(Path::new("z3"));
        let fail = |error: String| {
            format!("cannot run `{}`: {error}. Install Z3, or name the program with `--solver`", program.display())
        };
        let spawned =
            Command::new(program).arg("-in").stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
        let mut child = spawned.map_err(|error| fail(error.to_string()))?;
        let (input, output) = child.stdin.take().zip(child.stdout.take()).expect("both are pipes");
        let mut solver = Self { child, input, output: BufReader::new(output), options, started };
        if solver.send("(check-sat)").is_ok_and(|answer| answer == ["sat"]) {
            Ok(solver)
        } else {
            Err(fail("it does not answer like Z3".to_owned()))
        }
    }

    /// Returns true if a script can be satisfied, and `None` if the solver gives up.
    pub(super) fn is_satisfiable(&mut self, script: &str) -> Result<Option<bool>, String> {
        self.options.limits.over(self.started, &self.options.watch).map(Stop::reason).map_or(Ok(()), Err)?;
        let limits = format!("(set-option :rlimit {MAX_WORK})\n(set-option :timeout {MAX_MILLISECONDS})");
        // Z3 skips a command that it cannot read, so any further line makes the answer worthless.
        match self.send(&format!("(reset)\n{limits}\n{script}(check-sat)"))?.join(" ").as_str() {
            "sat" => Ok(Some(true)),
            "unsat" => Ok(Some(false)),
            "unknown" => Ok(None),
            other => Err(format!("the solver answered `{other}`")),
        }
    }

    /// Evaluates a term in the model of the last script. True is 1.
    pub(super) fn evaluate(&mut self, term: &str) -> Option<i128> {
        match self.send(&format!("(eval {term} :completion true)")).ok()?.concat().as_str() {
            "true" => Some(1),
            "false" => Some(0),
            number => number.replace(['(', ')', ' '], "").parse().ok(),
        }
    }

    fn send(&mut self, commands: &str) -> Result<Vec<String>, String> {
        let fail = |error| format!("the solver ended: {error}");
        self.input.write_all(format!("{commands}\n(echo \"{END}\")\n").as_bytes()).map_err(fail)?;
        let mut answer = Vec::new();
        for line in (&mut self.output).lines() {
            match line.map_err(fail)? {
                line if line.contains(END) => return Ok(answer),
                line => answer.push(line),
            }
        }
        Err("the solver ended without an answer".to_owned())
    }
}

impl Drop for SmtSolver<'_> {
    fn drop(&mut self) {
        // Both fail only if the solver has ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
