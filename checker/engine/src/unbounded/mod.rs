//! Checks without a bound: for every value and any number of rows.
//!
//! A declaration that only compares and copies values cannot tell two worlds apart whose values are in the same order
//! (data independence). Such worlds have one *arrangement*, or order type, and there are finitely many arrangements.
//! Arrangements know no clock and no messages. With these, only induction proves, and only runs and the solver find paths.
//!
//! | term | meaning |
//! |---|---|
//! | place | a key, a field or an input, or a field of a record in one of them |
//! | first world | a world in which runs start: the empty one, or one with the first rows of the bound |
//! | cell | a command, the state of the row that it addresses (or none), and the outcome that answers |
//! | basis | the addressed row as it was when a late command was issued |
//! | open rule | a safety rule that needs a verdict, and has neither a proof nor a counterexample |
//!
//! | modules | job |
//! |---|---|
//! | `methods` | what the plan of a check calls |
//! | `lists` | find the rules that no search can decide, because they depend on a list |
//! | `usage`, `classes` | find the distinctions that the declaration makes between the values at its places |
//! | `cutoff`, `plan` | find the number of rows that each rule needs |
//! | `arrangement`, `search`, `evidence` | explore one representative of each arrangement |
//! | `concrete`, `replay`, `executed_path` | turn a path into a real one, and execute it |
//! | `groups` | find the entities that have nothing to do with each other |
//! | `goals`, `runs`, `aimed_runs`, `deep_runs`, `varied_runs`, `run_inputs`, `tenants`, `text_lengths` | find further paths and worlds by random runs |
//! | `simulation` | execute such a run with a clock and an outbox |
//! | `skipped_steps` | try the rules over steps where they do not apply |
//! | `message_log` | what a proof knows of messages |
//! | `smt` | induction for the remaining rules, inference of invariants, paths, and certificates (feature `solver`) |
//! | `proof_file`, `kept` | read and write the lemmas, invariants and paths that are kept between checks |
//! | `induction_only` | the induction without the searches, for `selvedge migrate` |
//! | `small_bound`, `derived_bound` | bounds with the constants of the declaration, and with the values of runs |
//! | `runs_only` | the runs without the rest, for `selvedge mutants` and the test vectors |
//! | `comparison` | the runs as a test of generated code |
//! | `fixed_rows`, `verdicts`, `summary` | the scope of each verdict, and the report |
//!
//! `docs/internals/soundness.md` lists the assumptions of these proofs.

mod aimed_runs;
mod arrangement;
mod classes;
pub(crate) mod comparison;
mod concrete;
mod cutoff;
mod deep_runs;
mod derived_bound;
mod evidence;
mod executed_path;
pub(crate) mod fixed_rows;
mod goals;
pub(crate) mod groups;
#[cfg(feature = "solver")]
mod induction_only;
mod kept;
mod lists;
mod message_log;
mod methods;
mod plan;
pub(crate) mod proof_file;
mod replay;
mod run_inputs;
mod runs;
mod runs_only;
mod search;
mod simulation;
mod skipped_steps;
pub(crate) mod small_bound;
#[cfg(feature = "solver")]
mod smt;
mod summary;
mod tenants;
mod text_lengths;
mod too_few_values;
mod usage;
mod varied_runs;
mod verdicts;

pub use crate::options::UnboundedOptions;
pub use crate::plan::check_unbounded;
pub(crate) use runs_only::interpreter;
#[cfg(feature = "solver")]
pub use smt::{ConditionSolver, Satisfiability};

use crate::declaration::{CommandError, Declaration};
use crate::limits::Stop;
use crate::options::Options;
use crate::report::internal::with_system;
use crate::report::{Report, UnboundedReport};
use crate::rules::{RuleId, RuleRef, Ruling, rules_of};
use crate::search::{Explored, Method};
use crate::subject::Opaque;
use evidence::RuleEvidence;
use message_log::MessageLogs;
use runs::RandomRuns;
use selvedge_spec::internal::places::{MAX_PLACES, ValuePlaces};
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{Bound, CommandId, EntityId, Rule, System};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Instant;

#[cfg(feature = "solver")]
pub use induction_only::{Induction, prove_by_induction};

/// What `selvedge migrate`, `selvedge mutants` and the test vectors need. It can change in any release.
#[doc(hidden)]
pub mod internal {
    #[cfg(feature = "solver")]
    pub use super::induction_only::{Inference, ProofTask, Proofs, all_invariants, prove_with_invariants};
    pub use super::runs_only::{
        ChangedCommands, RunEffort, example_steps, interpreter, seek_violation, seek_violations_together,
    };
}

/// The reason why no search decides a rule of a declaration with time or messages.
const TIME_OR_MESSAGES: &str = "no search without a bound covers time, messages or `reads`";

/// A function that creates the system under check for some commands. All its subjects must support
/// [`Subject::restore`](crate::subject::Subject::restore).
pub type MakeSubject<'a> = &'a dyn Fn(&Arc<System>, &[(CommandId, Input)]) -> Result<Opaque, String>;

/// A check in progress.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about the declaration and the caller")]
pub(crate) struct UnboundedCheck<'a> {
    /// The declaration for a check within a bound, in which messages are rows.
    lowered: &'a Declaration,
    /// The declaration as written.
    declaration: &'a Declaration,
    options: &'a Options,
    make: MakeSubject<'a>,
    /// The description of what `make` creates.
    subject: &'static str,
    bound: Option<&'a Bound>,
    /// The search that decides the rules which need a bound.
    bounded: Option<Report>,
    /// True if the declared bounds have been searched, so that only proofs and counterexamples are of interest.
    adds_to_bounds: bool,
    seeks_coverage: bool,
    /// The rules over steps that an outcome which they skip would break, each with that outcome.
    false_where_skipped: BTreeMap<String, String>,
    postponed: Vec<evidence::PostponedSearch>,
    #[cfg(feature = "solver")]
    solver: smt::SolverState<'a>,
    /// The places of the system about which proofs reason: the declared one with the logs of its messages.
    places: &'a ValuePlaces<'a>,
    logs: &'a MessageLogs,
    first: &'a [World],
    started: Instant,
    /// The sizes, the coverage and the paths of all searches.
    found: Explored,
    /// The commands of those paths.
    commands: Vec<(CommandId, Input)>,
    /// The evidence for each rule, by [`RuleId`].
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
    kept: kept::KeptProofs,
    /// The most rows that the proofs assume of some entities, so that sums over them are exact.
    row_limits: BTreeMap<EntityId, u128>,
}

impl<'a> UnboundedCheck<'a> {
    /// Returns the system as it is declared.
    fn system(&self) -> &'a System {
        &self.declaration.system
    }

    fn declared_rule(&self, id: RuleId) -> Option<&'a Rule> {
        match id.rule() {
            RuleRef::Builtin(_) => None,
            RuleRef::Declared(index) => self.system().rules.get(index),
        }
    }

    /// Returns the reason to start nothing more, if there is one.
    fn stop(&self) -> Option<Stop> {
        if self.fails_fast() { Some(Stop::Violation) } else { self.stop_at_once() }
    }

    /// Returns the reason not even to shorten a path, if there is one.
    fn stop_at_once(&self) -> Option<Stop> {
        let is_found = self.runs.sought.iter().flatten().any(|rule| self.has_path(*rule));
        self.options.limits.over(self.started, &self.options.watch).or(is_found.then_some(Stop::Violation))
    }
}

/// Prepares a check, and hands it to `work`.
pub(crate) fn with_check<T>(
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
        subject: "nothing",
        bound,
        bounded: None,
        adds_to_bounds: false,
        seeks_coverage: true,
        false_where_skipped: BTreeMap::new(),
        postponed: Vec::new(),
        #[cfg(feature = "solver")]
        solver: smt::SolverState::default(),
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
        kept: kept::KeptProofs::default(),
        row_limits: BTreeMap::new(),
    }))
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
