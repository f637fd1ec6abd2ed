//! Checks without a bound: for every value and any number of rows.
//!
//! A declaration that only compares and copies values cannot tell two worlds apart whose values are in the same order
//! (data independence). Such worlds have one *arrangement*, or order type, and there are finitely many arrangements.
//! Arrangements know no clock and no messages. With these, only induction proves, and only runs and the solver find paths.
//!
//! | modules | job |
//! |---|---|
//! | `lists` | find the rules that no search can decide, because they depend on a list |
//! | `usage`, `classes` | find the distinctions that the declaration makes between the values at its places |
//! | `cutoff`, `plan` | find the number of rows that each rule needs |
//! | `arrangement`, `search`, `evidence` | explore one representative of each arrangement |
//! | `concrete`, `replay`, `executed_path` | turn a path into a real one, and execute it |
//! | `groups` | find the entities that have nothing to do with each other |
//! | `goals`, `runs`, `aimed_runs`, `run_inputs`, `text_lengths` | find further paths and worlds by random runs |
//! | `simulation` | execute such a run with a clock and an outbox |
//! | `message_log` | what a proof knows of messages |
//! | `smt` | induction for the remaining rules, inference of invariants, paths, and certificates (feature `solver`) |
//! | `induction_only` | the induction without the searches, for `selvedge migrate` |
//! | `derived_bound` | a bound for the liveness rules of a declaration that has none |
//! | `runs_only` | the runs without the rest, for `selvedge mutants` and the test vectors |
//! | `fixed_rows`, `verdicts` | the scope of each verdict, and the report |
//!
//! `docs/internals/soundness.md` lists the assumptions of these proofs.

mod aimed_runs;
mod arrangement;
mod classes;
mod concrete;
mod cutoff;
mod derived_bound;
mod evidence;
mod executed_path;
pub(crate) mod fixed_rows;
mod goals;
pub(crate) mod groups;
#[cfg(feature = "solver")]
mod induction_only;
mod lists;
mod message_log;
mod plan;
mod replay;
mod run_inputs;
mod runs;
mod runs_only;
mod search;
mod simulation;
#[cfg(feature = "solver")]
mod smt;
mod text_lengths;
mod usage;
mod verdicts;

pub use crate::options::UnboundedOptions;
#[cfg(feature = "solver")]
pub use smt::{ConditionSolver, Satisfiability};

use crate::declaration::{CommandError, Declaration};
use crate::limits::Stop;
use crate::options::Options;
use crate::progress::Stage;
use crate::report::internal::with_system;
use crate::report::{Report, UnboundedReport};
use crate::rules::{Builtin, Ruling, rules_of};
use crate::search::{Explored, Method};
use crate::subject::{Interpreted, Opaque};
use crate::support::numbers::plural;
use evidence::RuleEvidence;
use message_log::MessageLogs;
use runs::RandomRuns;
use selvedge_spec::internal::places::{MAX_PLACES, ValuePlaces};
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{Bound, CommandId, System};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Instant;

#[cfg(feature = "solver")]
pub use induction_only::{Induction, prove_by_induction};

/// What `selvedge migrate`, `selvedge mutants` and the test vectors need. It can change in any release.
#[doc(hidden)]
pub mod internal {
    #[cfg(feature = "solver")]
    pub use super::induction_only::{Inference, ProofTask, Proofs, all_invariants, prove_with_invariants};
    pub use super::runs_only::{ChangedCommands, RunEffort, example_steps, seek_violation, seek_violations_together};
}

/// The reason why no search decides a rule of a declaration with time or messages.
const TIME_OR_MESSAGES: &str = "no search without a bound covers time, messages or `reads`";

/// A function that creates the system under check for some commands. All its subjects must support
/// [`Subject::restore`](crate::subject::Subject::restore).
pub type MakeSubject<'a> = &'a dyn Fn(&Arc<System>, &[(CommandId, Input)]) -> Result<Opaque, String>;

/// The [`MakeSubject`] for a check without generated code.
#[expect(clippy::unnecessary_wraps, reason = "other such functions can fail")]
pub(crate) fn interpreter(system: &Arc<System>, commands: &[(CommandId, Input)]) -> Result<Opaque, String> {
    Ok(Opaque::new(Interpreted::new(Arc::clone(system), commands.into())))
}

/// A check in progress.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about the declaration and the caller")]
struct UnboundedCheck<'a> {
    /// The declaration for a check within a bound, in which messages are rows.
    lowered: &'a Declaration,
    /// The declaration as written.
    declaration: &'a Declaration,
    options: &'a Options,
    make: MakeSubject<'a>,
    bound: Option<&'a Bound>,
    /// The places of the system about which proofs reason: the declared one with the logs of its messages.
    places: &'a ValuePlaces<'a>,
    logs: &'a MessageLogs,
    first: &'a [World],
    started: Instant,
    /// The sizes, the coverage and the paths of all searches.
    found: Explored,
    /// The commands of those paths.
    commands: Vec<(CommandId, Input)>,
    /// The evidence for each rule, by [`RuleId`](crate::rules::RuleId).
    evidence: Vec<RuleEvidence>,
    report: UnboundedReport,
    /// False if the caller takes only the results of the induction.
    has_report: bool,
    /// The conditions about worlds that the inductions have assumed and proved.
    #[cfg(feature = "solver")]
    invariants: Vec<selvedge_spec::ir::Expr>,
    /// True if the declaration has sets or operations on lists. Random runs then take the place of most searches.
    uses_elements: bool,
    uses_time: bool,
    /// False with time, messages or `reads`, which arrangements do not cover.
    has_searches: bool,
    /// The reason why random runs test the built-in rules, if no search does.
    reason_for_runs: Option<&'static str>,
    runs: RandomRuns,
}

impl<'a> UnboundedCheck<'a> {
    /// Returns the system as it is declared.
    fn system(&self) -> &'a System {
        &self.declaration.system
    }

    /// Returns the reason to start nothing more, if there is one.
    fn stop(&self) -> Option<Stop> {
        let is_found = self.runs.sought.iter().flatten().any(|rule| self.path_length(*rule) < usize::MAX);
        self.options.limits.over(self.started, &self.options.watch).or(is_found.then_some(Stop::Violation))
    }
}

/// Checks a subject for every value and any number of rows.
///
/// # Errors
/// If the options name an unknown bound, or the declaration is too large.
pub fn check_unbounded(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
) -> Result<Report, CommandError> {
    with_check(declaration, options, make, search_and_prove)?
}

/// Prepares a check, and hands it to `work`.
fn with_check<T>(
    lowered: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
    work: impl FnOnce(UnboundedCheck<'_>) -> T,
) -> Result<T, CommandError> {
    let has_messages = lowered.system.commands.iter().any(|command| command.from.is_some());
    let declaration =
        &if has_messages { with_system(lowered, lowered.system.as_declared().clone()) } else { lowered.clone() };
    let system = &declaration.system;
    let (logged, logs) = &MessageLogs::add_to(system);

    let bound = match options.bound.as_deref() {
        name if !system.bounds.is_empty() => Some(declaration.bound(name)?.1),
        None => None,
        Some(name) => {
            let help = "to check without one, omit `--bound`, or call `assert_holds(\"unbounded\")`";
            return Err(CommandError::usage(format!(
                "`{}` declares no bound `{name}`\n  help: {help}",
                declaration.path
            )));
        }
    };
    let Some(places) = &ValuePlaces::new(logged) else {
        let message = format!("`{}` has more than {MAX_PLACES} fields and inputs", declaration.path);
        return Err(CommandError::usage(format!("{message}, counting those of records: check it within a bound")));
    };
    let first = bound.map_or_else(|| vec![World::empty(system)], |bound| interpret::first_worlds(system, bound));
    let first: &Vec<_> = &first.iter().map(|world| World::merge(logged, [world])).collect();

    let rules = rules_of(system).len();
    let uses_elements = lists::uses_elements(system);
    let has_searches = !system.uses_time() && system.command_with_sender().is_none();
    let reason_for_runs =
        if has_searches { uses_elements.then_some(lists::ANY_LENGTH) } else { Some(TIME_OR_MESSAGES) };
    Ok(work(UnboundedCheck {
        lowered,
        declaration,
        options,
        make,
        bound,
        places,
        logs,
        first,
        started: Instant::now(),
        found: nothing_explored(rules),
        commands: Vec::new(),
        evidence: vec![RuleEvidence::default(); rules],
        report: UnboundedReport::default(),
        has_report: true,
        #[cfg(feature = "solver")]
        invariants: Vec::new(),
        uses_elements,
        uses_time: system.uses_time(),
        has_searches,
        reason_for_runs,
        runs: RandomRuns::default(),
    }))
}

fn search_and_prove(mut check: UnboundedCheck<'_>) -> Result<Report, CommandError> {
    let UnboundedCheck { declaration, options, make, .. } = check;
    let system = &declaration.system;
    let subject = make(system, &[]).map_err(CommandError::usage)?;
    if subject.lags() {
        for rule in [Builtin::EventualViewsConverge, Builtin::DeletedRowsGone] {
            check.evidence[rule.index()].obstacles.push("views lagged by only one command".to_owned());
        }
    }
    if system.has_more_events() {
        let reason = "the arrangements do not distinguish the values in `more_events`";
        for rule in [Builtin::EventsAsDeclared, Builtin::EventsRebuildRows] {
            check.evidence[rule.index()].obstacles.push(reason.to_owned());
        }
    }
    options.watch.begin(Stage::Worlds, None);
    if !check.has_searches {
        check.evidence.iter_mut().for_each(|evidence| evidence.obstacles = vec![TIME_OR_MESSAGES.to_owned()]);
    }
    let plans = if check.has_searches { check.plan() } else { Vec::new() };
    for plan in &plans {
        let result = check.carry_out(plan);
        for (_, rule) in plan.rule_ids() {
            match result.clone() {
                Ok(searched) => check.evidence[rule.0].grounds.push(searched),
                Err(stop) => check.evidence[rule.0].stop = Some(stop),
            }
        }
    }

    // With time or messages the induction comes first, so that a limit which ends the runs leaves its proofs.
    if check.has_searches && check.uses_elements {
        check.run_randomly();
    }
    #[cfg(feature = "solver")]
    check.use_solver();
    check.run_randomly();
    if check.reason_for_runs.is_some() {
        for rule in Builtin::ALL {
            check.evidence[rule.index()].grounds.push(format!("tried {}", plural(check.runs.count, "random run")));
            check.evidence[rule.index()].stop = check.runs.stop.map(|stop| stop.reason().to_owned());
        }
    }

    #[cfg(not(feature = "solver"))]
    if check.has_open_rule() {
        check
            .report
            .notes
            .push("Induction was not tried: enable the feature `solver` of `selvedge-engine`.".to_owned());
    }
    check.into_report(subject.describe())
}

fn nothing_explored(rules: usize) -> Explored {
    Explored {
        worlds: 0,
        steps: 0,
        depth: 0,
        cells: BTreeSet::new(),
        moves: BTreeSet::new(),
        states: BTreeSet::new(),
        event_faults: BTreeSet::new(),
        rulings: vec![Ruling::default(); rules],
        stop: None,
        method: Method::OneByOne,
        contents: Vec::new(),
        symmetry_obstacles: Vec::new(),
        sliced: None,
    }
}
