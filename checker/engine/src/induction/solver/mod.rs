//! Questions to Z3, with their tactics and budgets.
//!
//! Z3 skips a command that fails, and a caller that gets an error may leave a `push` without its `pop`. Either way, later
//! questions would be about other assertions than the caller means. So after its first error, a solver only repeats it.

#[cfg(not(target_family = "wasm"))]
mod clock;
mod error;
#[cfg(target_family = "wasm")]
pub(crate) mod hosted;
#[cfg(not(target_family = "wasm"))]
mod process;
mod tactic;

pub(super) use error::SolverError;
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

/// The mebibytes that Z3 gets even under a smaller memory limit. It needs most of them to start.
const MIN_MEBIBYTES: u64 = 128;

/// The bytes of the refuted scripts that a solver remembers.
const MAX_REMEMBERED_BYTES: usize = 16 << 20;

/// Z3's words for a term that it cannot evaluate, which is usual after `unknown`. That changes nothing in the solver.
const NO_MODEL: &str = "model is not available";

/// Z3's answer to `check-sat-using` if its work runs out between two tactics. That changes nothing in the solver either.
const TACTIC_OUT_OF_WORK: &str = "(error \"tactic failed: max. resource limit exceeded\")";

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
    /// Commands without an answer, which wait for the next request. Each exchange with Z3 costs two changes of thread.
    unsent: String,
    /// The first error, which is the result of every later call.
    failure: Option<SolverError>,
    /// True if a question about a whole script has reached the time limit. A faster machine might have got an answer.
    pub(super) has_timed_out: bool,
    refuted: RefutedScripts,
    /// The number of questions that [`Self::refutes`] has sent.
    pub(super) questions: usize,
}

impl<'a> SmtSolver<'a> {
    /// Starts the solver for a check that began at `started`.
    pub(super) fn start(options: &'a Options, started: Instant) -> Result<Self, SolverError> {
        let connection = Connection::start(options, &|| check_limits(options, started))?;
        Ok(Self {
            connection,
            options,
            started,
            setup: Setup::Unknown,
            unsent: String::new(),
            failure: None,
            has_timed_out: false,
            refuted: RefutedScripts::default(),
            questions: 0,
        })
    }

    /// Returns the name and the version of the solver, on which it depends how far a budget of work reaches.
    pub(super) fn name(&mut self) -> Result<String, SolverError> {
        self.query("(get-info :version)", |answer| Some(format!("Z3 {}", answer.split('"').nth(1)?)))
    }

    /// Returns the commands that clear the solver, and limit its work for each question.
    pub(super) fn reset(&self, work: u32) -> String {
        let mebibytes = (self.options.limits.max_bytes() >> 20).clamp(MIN_MEBIBYTES, u32::MAX.into());
        format!("(reset)\n(set-option :rlimit {work})\n(set-option :memory_max_size {mebibytes})\n")
    }

    /// Returns true if the solver shows that a script cannot be satisfied.
    pub(super) fn refutes(&mut self, script: &str, tactic: Tactic) -> Result<bool, SolverError> {
        self.check()?;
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
    fn ask_with_triggers(&mut self, script: &str) -> Result<SolverAnswer, SolverError> {
        let preparation = match self.setup {
            Setup::ReadyForTriggers => String::new(),
            Setup::Unknown => self.reset(UNLIMITED_WORK) + &Tactic::Triggers.settings() + LOGIC,
        };
        // A certificate resets before each question, and must repeat exactly what the solver has answered.
        self.setup = if self.options.unbounded.certificate { Setup::Unknown } else { Setup::ReadyForTriggers };

        let assertions = script.strip_prefix(LOGIC).unwrap_or(script);
        let question =
            format!("(set-option :rlimit {TRIGGER_WORK})\n(check-sat)\n(set-option :rlimit {UNLIMITED_WORK})");
        self.ask_about_script(&format!("{preparation}(push)\n{assertions}{question}\n(pop)"))
    }

    /// Resets the solver, and asks whether a script can be satisfied.
    pub(super) fn is_satisfiable(&mut self, script: &str) -> Result<SolverAnswer, SolverError> {
        self.ask_anew(script, Tactic::Models)
    }

    fn ask_anew(&mut self, script: &str, tactic: Tactic) -> Result<SolverAnswer, SolverError> {
        self.setup = Setup::Unknown;
        self.ask_about_script(&format!("{}{}{script}{}", self.reset(MAX_WORK), tactic.settings(), tactic.question()))
    }

    /// Asks a question that needs no earlier assertions. If it takes too long, the connection has a new process, which
    /// can take the next one.
    fn ask_about_script(&mut self, commands: &str) -> Result<SolverAnswer, SolverError> {
        self.check()?;
        let answer = self.ask(commands);
        if answer != Err(SolverError::QuestionTimedOut) {
            return answer;
        }

        self.failure = None;
        self.setup = Setup::Unknown;
        self.has_timed_out = true;
        Ok(SolverAnswer::Unknown)
    }

    /// Sends commands that end with a question, and returns its answer.
    pub(super) fn ask(&mut self, commands: &str) -> Result<SolverAnswer, SolverError> {
        self.query(commands, |answer| match answer {
            "sat" => Some(SolverAnswer::Sat),
            "unsat" => Some(SolverAnswer::Unsat),
            "unknown" | TACTIC_OUT_OF_WORK => Some(SolverAnswer::Unknown),
            _ => None,
        })
    }

    /// Returns true if more work might answer the last question. Z3 also gives up if it knows no method for one, and
    /// then its reason has the word `incomplete`.
    pub(super) fn has_used_up_work(&mut self) -> Result<bool, SolverError> {
        self.query("(get-info :reason-unknown)", |reason| Some(!reason.contains("incomplete")))
    }

    /// Returns the work that Z3 has done since the last reset.
    pub(super) fn spent_work(&mut self) -> Result<u64, SolverError> {
        self.query("(get-info :rlimit)", |answer| answer.trim_matches(|it: char| !it.is_ascii_digit()).parse().ok())
    }

    /// Evaluates a term in the model of the last script. True is 1.
    pub(super) fn evaluate(&mut self, term: &str) -> Option<i128> {
        self.evaluate_all(&[term])?.pop()
    }

    /// Evaluates terms; `None` if one has no value, or the solver fails. The next call returns that failure.
    pub(super) fn evaluate_all(&mut self, terms: &[&str]) -> Option<Vec<i128>> {
        let commands: String = terms.iter().map(|term| format!("(eval {term} :completion true)\n")).collect();
        let number = |line: &str| match line {
            "true" => Some(1),
            "false" => Some(0),
            number => number.replace(['(', ')', ' '], "").parse().ok(),
        };
        let values: Option<Vec<_>> = self.query(&commands, |answer| Some(answer.lines().map(number).collect())).ok()?;
        values.filter(|values| values.len() == terms.len())
    }

    /// Queues commands that have no answer. If one is faulty, the next request fails.
    pub(super) fn execute(&mut self, commands: &str) -> Result<(), SolverError> {
        self.unsent.extend([commands, "\n"]);
        self.check()
    }

    /// Sends commands, and reads what the solver prints for them. It is a failure if that has an error, or `read`
    /// returns `None`. Every exchange with the solver goes through this method.
    pub(super) fn query<T>(&mut self, commands: &str, read: impl FnOnce(&str) -> Option<T>) -> Result<T, SolverError> {
        self.check()?;
        let commands = std::mem::take(&mut self.unsent) + commands;
        let lines = self.connection.send(&commands, &|| check_limits(self.options, self.started));
        let result = lines.and_then(|lines| {
            let is_harmless = |line: &str| line.contains(NO_MODEL) || line == TACTIC_OUT_OF_WORK;
            let has_error = lines.iter().any(|line| line.starts_with("(error") && !is_harmless(line));
            let value = if has_error { None } else { read(&lines.join("\n")) };
            value.ok_or_else(|| SolverError::Unexpected(lines.join(" ")))
        });
        result.inspect_err(|error| self.failure = Some(error.clone()))
    }

    /// Returns the error of an earlier call, if there was one.
    pub(super) fn check(&self) -> Result<(), SolverError> {
        self.failure.clone().map_or(Ok(()), Err)
    }
}

/// A call of [`check_limits`].
type CheckLimits<'a> = &'a dyn Fn() -> Result<(), SolverError>;

/// Fails if the time is over or the check was interrupted.
fn check_limits(options: &Options, started: Instant) -> Result<(), SolverError> {
    match options.limits.over(started, &options.watch) {
        Some(stop) => Err(SolverError::Stopped(stop)),
        None => Ok(()),
    }
}
