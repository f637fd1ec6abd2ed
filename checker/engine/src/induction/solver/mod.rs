//! Questions to Z3, with their tactics and budgets.

#[cfg(not(target_family = "wasm"))]
mod clock;
#[cfg(target_family = "wasm")]
pub(crate) mod hosted;
#[cfg(not(target_family = "wasm"))]
mod process;
mod tactic;

pub(super) use tactic::Tactic;

use crate::options::Options;
use crate::support::Instant;
#[cfg(target_family = "wasm")]
use hosted::HostedSolver as Connection;
#[cfg(not(target_family = "wasm"))]
use process::SolverProcess as Connection;
use selvedge_smt::encoding::LOGIC;
use std::collections::BTreeSet;
use std::time::Duration;

/// The work that Z3 may spend on a question, in its own units. Unlike a time, it gives the same answer on every machine.
const MAX_WORK: u32 = 1_000_000;

/// The work for a question with [`Tactic::Triggers`], which instantiates quantifiers only with terms that occur.
const TRIGGER_WORK: u32 = 400_000;

/// The limit of work that Z3 takes for no limit.
pub(super) const UNLIMITED_WORK: u32 = 0;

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

/// The settings and assertions that Z3 has from earlier questions.
#[derive(Clone, Copy)]
enum Setup {
    /// It may have any, or have forgotten them. The next question about a whole script needs a reset.
    Unknown,
    /// It has the settings of [`Tactic::Triggers`], and no assertions.
    ReadyForTriggers,
}

/// The questions that a solver has refuted. An induction repeats many of them after it has dropped a claim. A script has
/// all its declarations and assumptions, so the same text has the same meaning.
#[derive(Default)]
struct RefutedScripts {
    questions: BTreeSet<(Tactic, String)>,
    bytes: usize,
}

impl RefutedScripts {
    fn remember(&mut self, tactic: Tactic, script: String) {
        if self.bytes < MAX_REMEMBERED_BYTES {
            self.bytes += script.len();
            self.questions.insert((tactic, script));
        }
    }
}

/// A running solver.
pub(super) struct SmtSolver<'a> {
    connection: Connection,
    options: &'a Options,
    started: Instant,
    setup: Setup,
    /// Set once any question has reached the time limit, and never cleared.
    has_timed_out: bool,
    refuted: RefutedScripts,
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
            setup: Setup::Unknown,
            has_timed_out: false,
            refuted: RefutedScripts::default(),
            questions: 0,
        })
    }

    /// Returns the name and the version of the solver, on which it depends how far a budget of work reaches.
    pub(super) fn name(&mut self) -> String {
        let answer = self.send("(get-info :version)").unwrap_or_default().concat();
        answer.split('"').nth(1).map_or_else(|| "Z3".to_owned(), |version| format!("Z3 {version}"))
    }

    /// Returns the commands that clear the solver, and limit its work for each question.
    pub(super) fn reset(&self, work: u32) -> String {
        let mebibytes = (self.options.limits.max_bytes() >> 20).clamp(MIN_MEBIBYTES, u32::MAX.into());
        format!("(reset)\n(set-option :rlimit {work})\n(set-option :memory_max_size {mebibytes})\n")
    }

    /// Returns true if the solver shows that a script cannot be satisfied.
    pub(super) fn refutes(&mut self, script: &str, tactic: Tactic) -> Result<bool, String> {
        let question = (tactic, script.to_owned());
        if self.refuted.questions.contains(&question) {
            return Ok(true);
        }

        self.questions += 1;
        let answer = match tactic {
            Tactic::Triggers => self.ask_with_triggers(script)?,
            Tactic::Models | Tactic::Products => self.ask_anew(script, tactic)?,
        };
        if answer != SolverAnswer::Unsat {
            return Ok(false);
        }

        let (tactic, script) = question;
        self.refuted.remember(tactic, script);
        Ok(true)
    }

    /// Asks about a script between `push` and `pop`, because a reset takes Z3 several times as long as a usual question.
    fn ask_with_triggers(&mut self, script: &str) -> Result<SolverAnswer, String> {
        let preparation = match self.setup {
            Setup::ReadyForTriggers => String::new(),
            Setup::Unknown => self.reset(UNLIMITED_WORK) + &Tactic::Triggers.settings() + LOGIC,
        };
        // A certificate resets before each question, and must repeat exactly what the solver has answered.
        self.setup = if self.options.unbounded.certificate { Setup::Unknown } else { Setup::ReadyForTriggers };

        let assertions = script.strip_prefix(LOGIC).unwrap_or(script);
        let question =
            format!("(set-option :rlimit {TRIGGER_WORK})\n(check-sat)\n(set-option :rlimit {UNLIMITED_WORK})");
        self.ask(&format!("{preparation}(push)\n{assertions}{question}\n(pop)"))
    }

    /// Resets the solver, and asks whether a script can be satisfied.
    pub(super) fn is_satisfiable(&mut self, script: &str) -> Result<SolverAnswer, String> {
        self.ask_anew(script, Tactic::Models)
    }

    fn ask_anew(&mut self, script: &str, tactic: Tactic) -> Result<SolverAnswer, String> {
        self.setup = Setup::Unknown;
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

    /// Returns true if more work might answer the last question. Z3 also gives up if it knows no method for one, and
    /// then its reason has the word `incomplete`.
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
            self.setup = Setup::Unknown;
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
