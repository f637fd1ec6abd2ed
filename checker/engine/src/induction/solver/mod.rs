//! Questions to Z3, with their tactics and budgets.

#[cfg(not(target_family = "wasm"))]
mod clock;
#[cfg(target_family = "wasm")]
pub(crate) mod hosted;
#[cfg(not(target_family = "wasm"))]
mod process;

use crate::options::Options;
use crate::support::Instant;
#[cfg(target_family = "wasm")]
use hosted::HostedSolver as Connection;
#[cfg(not(target_family = "wasm"))]
use process::SolverProcess as Connection;
use selvedge_smt::encoding::{LOGIC, expectation};
use std::collections::BTreeSet;
use std::time::Duration;

/// The work that Z3 may spend on a question, in its own units. Unlike a time, it gives the same answer on every machine.
const MAX_WORK: u32 = 1_000_000;

/// The work for a question that uses only triggers.
const TRIGGER_WORK: u32 = 400_000;

/// The time after which a question is given up, because Z3 does not count all its work. The connection measures it.
const MAX_TIME: Duration = Duration::from_secs(30);

/// The answer of a connection to a question that has reached that time. Z3 may have forgotten all earlier commands.
const TIMEOUT: &str = "timeout";

/// The mebibytes that Z3 gets even under a smaller memory limit. It needs most of them to start.
const MIN_MEBIBYTES: u64 = 128;

/// The bytes of the refuted scripts that a solver remembers.
const MAX_REMEMBERED_BYTES: usize = 16 << 20;

/// The beginning of the error for a solver that is not installed.
pub(super) const CANNOT_RUN: &str = "cannot run";

/// The answer to the question whether some assertions can be satisfied.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum SolverAnswer {
    Sat,
    Unsat,
    /// The solver gave up, or had no budget left.
    Unknown,
}

/// A way in which Z3 instantiates quantifiers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tactic {
    /// Only with terms that occur, and a few times in a row. Z3 then gives up at once on most questions without a proof.
    Triggers,
    /// Also with the values of its models. That is its default.
    Models,
    /// Like `Models`, after Z3 has moved the cases of a step out of products, and multiplied the products out.
    Products,
}

impl Tactic {
    /// Returns the commands that choose the tactic. A reset does not undo them.
    pub(super) fn settings(self) -> String {
        // The older solver for arithmetic takes half the time on most questions, and knows less about products.
        let (models, eager, lazy, arithmetic) =
            if self == Self::Triggers { (false, 5, 5, 2) } else { (true, 10, 20, 6) };
        format!(
            "(set-option :smt.mbqi {models})\n(set-option :smt.qi.eager_threshold {eager})\n\
             (set-option :smt.qi.lazy_threshold {lazy})\n(set-option :smt.arith.solver {arithmetic})\n"
        )
    }

    fn question(self) -> &'static str {
        match self {
            Self::Triggers | Self::Models => "(check-sat)",
            Self::Products => "(check-sat-using (then simplify blast-term-ite (! simplify :som true) smt))",
        }
    }

    /// Returns the commands that repeat a proof.
    pub(super) fn certificate(self, script: &str, title: &str) -> String {
        let scope = if self == Self::Triggers { "(push)\n" } else { "" };
        let assertions = script.strip_prefix(LOGIC).unwrap_or(script);
        format!(
            "(reset)\n{}{LOGIC}{scope}{assertions}{}{}\n",
            self.settings(),
            expectation("unsat", title),
            self.question()
        )
    }
}

/// A running solver.
pub(super) struct SmtSolver<'a> {
    connection: Connection,
    options: &'a Options,
    started: Instant,
    /// True if the solver is set up for triggers, and has no assertions.
    is_prepared: bool,
    /// Set once any question has reached the time limit, and never cleared.
    has_timed_out: bool,
    /// The questions for which [`Self::refutes`] has returned true. An induction repeats many of them after it has
    /// dropped a claim.
    refuted: BTreeSet<(Tactic, String)>,
    remembered_bytes: usize,
    /// The number of questions that [`Self::refutes`] has sent.
    pub(super) questions: usize,
}

impl<'a> SmtSolver<'a> {
    /// Starts the solver for a check that began at `started`.
    pub(super) fn start(options: &'a Options, started: Instant) -> Result<Self, String> {
        let connection = Connection::start(options, &|| check_limits(options, started))?;
        Ok(Self {
            connection,
            options,
            started,
            is_prepared: false,
            has_timed_out: false,
            refuted: BTreeSet::new(),
            remembered_bytes: 0,
            questions: 0,
        })
    }

    /// Returns the name and the version of the solver, on which it depends how far a budget of work reaches.
    pub(super) fn name(&mut self) -> String {
        let answer = self.send("(get-info :version)").unwrap_or_default().concat();
        answer.split('"').nth(1).map_or_else(|| "Z3".to_owned(), |version| format!("Z3 {version}"))
    }

    /// Returns the commands that clear the solver, and limit its work for each question. For Z3, 0 means no limit.
    pub(super) fn reset(&self, work: u32) -> String {
        let mebibytes = (self.options.limits.max_bytes() >> 20).clamp(MIN_MEBIBYTES, u32::MAX.into());
        format!("(reset)\n(set-option :rlimit {work})\n(set-option :memory_max_size {mebibytes})\n")
    }

    /// Returns true if the solver shows that a script cannot be satisfied.
    pub(super) fn refutes(&mut self, script: &str, tactic: Tactic) -> Result<bool, String> {
        // A script has all its declarations and assumptions, so the same text has the same meaning.
        let question = (tactic, script.to_owned());
        if self.refuted.contains(&question) {
            return Ok(true);
        }

        self.questions += 1;
        let is_refuted = self.ask_alone(script, tactic)? == SolverAnswer::Unsat;
        if is_refuted && self.remembered_bytes < MAX_REMEMBERED_BYTES {
            self.remembered_bytes += script.len();
            self.refuted.insert(question);
        }
        Ok(is_refuted)
    }

    /// Asks about a script, without any earlier assertions.
    ///
    /// A reset takes Z3 several times as long as a usual question, so a question with triggers only uses `push` and
    /// `pop`. The exception is a check that writes a certificate: the certificate resets before each question, and must
    /// repeat exactly what the solver has answered.
    fn ask_alone(&mut self, script: &str, tactic: Tactic) -> Result<SolverAnswer, String> {
        if tactic != Tactic::Triggers {
            return self.ask_anew(script, tactic);
        }

        let preparation = if self.is_prepared { String::new() } else { self.reset(0) + &tactic.settings() + LOGIC };
        self.is_prepared = !self.options.unbounded.certificate;
        let assertions = script.strip_prefix(LOGIC).unwrap_or(script);
        let question = format!("(set-option :rlimit {TRIGGER_WORK})\n(check-sat)\n(set-option :rlimit 0)");
        self.ask(&format!("{preparation}(push)\n{assertions}{question}\n(pop)"))
    }

    /// Resets the solver, and asks whether a script can be satisfied.
    pub(super) fn is_satisfiable(&mut self, script: &str) -> Result<SolverAnswer, String> {
        self.ask_anew(script, Tactic::Models)
    }

    fn ask_anew(&mut self, script: &str, tactic: Tactic) -> Result<SolverAnswer, String> {
        self.is_prepared = false;
        self.ask(&format!("{}{}{script}{}", self.reset(MAX_WORK), tactic.settings(), tactic.question()))
    }

    /// Sends commands that end with a question, and returns its answer.
    pub(super) fn ask(&mut self, commands: &str) -> Result<SolverAnswer, String> {
        // Z3 skips a command that it cannot read, so any further line makes the answer worthless.
        match self.send(commands)?.join(" ").as_str() {
            "sat" => Ok(SolverAnswer::Sat),
            "unsat" => Ok(SolverAnswer::Unsat),
            "unknown" | TIMEOUT => Ok(SolverAnswer::Unknown),
            other => Err(format!("the solver answered `{other}`")),
        }
    }

    /// Returns true if more work might answer the last question. Z3 also gives up if it knows no method for one.
    pub(super) fn has_used_up_work(&mut self) -> Result<bool, String> {
        Ok(!self.send("(get-info :reason-unknown)")?.concat().contains("incomplete"))
    }

    /// Returns the work that Z3 has done since the last reset.
    pub(super) fn spent_work(&mut self) -> Result<u64, String> {
        let answer = self.send("(get-info :rlimit)")?.concat();
        let digits = answer.trim_matches(|letter: char| !letter.is_ascii_digit());
        digits.parse().map_err(|_| format!("the solver answered `{answer}`"))
    }

    /// Fails if Z3 has given up on a question because of the time. A faster machine might have got an answer.
    pub(super) fn check_time(&self) -> Result<(), String> {
        let seconds = MAX_TIME.as_secs();
        if self.has_timed_out {
            Err(format!("Z3 reached its time limit of {seconds} seconds for one question"))
        } else {
            Ok(())
        }
    }

    /// Evaluates a term in the model of the last script. True is 1.
    pub(super) fn evaluate(&mut self, term: &str) -> Option<i128> {
        self.evaluate_all(&[term])?.pop()
    }

    pub(super) fn evaluate_all(&mut self, terms: &[&str]) -> Option<Vec<i128>> {
        let commands: String = terms.iter().map(|term| format!("(eval {term} :completion true)\n")).collect();
        let number = |line: &String| match line.as_str() {
            "true" => Some(1),
            "false" => Some(0),
            number => number.replace(['(', ')', ' '], "").parse().ok(),
        };
        let lines = self.send(&commands).ok()?;
        if lines.len() == terms.len() { lines.iter().map(number).collect() } else { None }
    }

    /// Sends commands that have no answer.
    pub(super) fn execute(&mut self, commands: &str) -> Result<(), String> {
        match self.send(commands)?.first() {
            Some(answer) if answer == TIMEOUT => self.check_time(),
            Some(answer) => Err(format!("the solver answered `{answer}`")),
            None => Ok(()),
        }
    }

    /// Sends commands, and returns the lines that the solver prints for them.
    pub(super) fn send(&mut self, commands: &str) -> Result<Vec<String>, String> {
        let answer = self.connection.send(commands, &|| check_limits(self.options, self.started))?;
        if answer == [TIMEOUT] {
            self.has_timed_out = true;
            self.is_prepared = false;
        }
        Ok(answer)
    }
}

/// A call of [`check_limits`].
type CheckLimits<'a> = &'a dyn Fn() -> Result<(), String>;

/// Fails if the time is over or the check was interrupted.
fn check_limits(options: &Options, started: Instant) -> Result<(), String> {
    match options.limits.over(started, &options.watch) {
        Some(stop) => Err(stop.reason().to_owned()),
        None => Ok(()),
    }
}
