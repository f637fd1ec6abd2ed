//! Checks without a bound: for every value and any number of rows.
//!
//! A declaration that only compares and copies values cannot tell two worlds apart whose values are in the same order
//! (data independence). Such worlds have one *arrangement*, or order type, and there are finitely many arrangements.
//!
//! | modules | job |
//! |---|---|
//! | `lists` | find the rules that no search can decide, because they depend on a list |
//! | `places`, `place_id`, `usage`, `classes` | find the distinctions between values that the declaration makes |
//! | `cutoff`, `plan` | find the number of rows that each rule needs |
//! | `arrangement`, `search`, `evidence` | explore one representative of each arrangement |
//! | `concrete`, `replay` | turn a path into a real one, and execute it |
//! | `goals`, `runs`, `run_inputs` | find further paths and worlds by random runs |
//! | `time` | what replaces the searches and these runs in a declaration with time |
//! | `smt` | induction for the remaining rules, inference of invariants, paths, and certificates (feature `solver`) |
//! | `induction_only` | the induction without the searches, for `selvedge migrate` |
//! | `fixed_rows`, `verdicts` | the scope of each verdict, and the report |
//!
//! `docs/soundness.md` lists the assumptions of these proofs.

mod arrangement;
mod classes;
mod concrete;
mod cutoff;
mod evidence;
mod fixed_rows;
mod goals;
#[cfg(feature = "solver")]
mod induction_only;
mod lists;
mod place_id;
mod places;
mod plan;
mod replay;
mod run_inputs;
mod runs;
mod search;
#[cfg(feature = "solver")]
mod smt;
mod time;
mod usage;
mod verdicts;

pub use crate::options::UnboundedOptions;
#[cfg(feature = "solver")]
pub use smt::{ConditionSolver, Satisfiability};

use crate::declaration::{CommandError, Declaration};
use crate::limits::Stop;
use crate::options::Options;
use crate::progress::Stage;
use crate::report::{Report, UnboundedReport};
use crate::rules::{Builtin, Ruling, rules_of};
use crate::search::{Explored, Method};
use crate::subject::Opaque;
use crate::support::numbers::plural;
use evidence::RuleEvidence;
use places::{MAX_PLACES, ValuePlaces};
use runs::RandomRuns;
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{Bound, CommandId, System};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Instant;

#[cfg(feature = "solver")]
pub use induction_only::{Induction, prove_by_induction};
#[cfg(feature = "solver")]
#[doc(hidden)]
pub use induction_only::{Inference, ProofTask, Proofs, all_invariants, prove_with_invariants};

const NEEDS_BOUND: &str = "\n  help: declare a bound for the paths; `--unbounded` then proves rules beyond it";

/// A function that creates the system under check for some commands. All its subjects must support
/// [`Subject::restore`](crate::subject::Subject::restore).
pub type MakeSubject<'a> = &'a dyn Fn(&Arc<System>, &[(CommandId, Input)]) -> Result<Opaque, String>;

/// A check in progress.
struct UnboundedCheck<'a> {
    declaration: &'a Declaration,
    options: &'a Options,
    make: MakeSubject<'a>,
    bound: Option<&'a Bound>,
    places: &'a ValuePlaces<'a>,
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
    #[cfg(feature = "solver")]
    has_report: bool,
    /// The conditions about worlds that the inductions have assumed and proved.
    #[cfg(feature = "solver")]
    invariants: Vec<selvedge_spec::ir::Expr>,
    /// True if the declaration has sets or operations on lists. Random runs then take the place of most searches.
    uses_elements: bool,
    /// True if the declaration computes with time. Zones within the bound then take the place of all searches.
    uses_time: bool,
    /// The check within the bound, once it has been made.
    bounded: Option<Report>,
    runs: RandomRuns,
}

impl UnboundedCheck<'_> {
    /// Returns the reason to start nothing more, if there is one.
    fn stop(&self) -> Option<Stop> {
        self.options.limits.over(self.started, &self.options.watch)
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
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
    work: impl FnOnce(UnboundedCheck<'_>) -> T,
) -> Result<T, CommandError> {
    declaration.refuse_senders("a check without a bound")?;
    let system = &declaration.system;
    if system.bounds.is_empty() {
        declaration.refuse_time("a check without a bound").map_err(|refusal| {
            CommandError::usage(refusal.message.trim_start_matches("error: ").to_owned() + NEEDS_BOUND)
        })?;
    }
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
    let Some(places) = &ValuePlaces::new(system) else {
        let message = format!("`{}` has more than {MAX_PLACES} fields and inputs", declaration.path);
        return Err(CommandError::usage(format!("{message}, counting those of records: check it within a bound")));
    };
    let first = &bound.map_or_else(|| vec![World::empty(system)], |bound| interpret::first_worlds(system, bound));
    let rules = rules_of(system).len();
    Ok(work(UnboundedCheck {
        declaration,
        options,
        make,
        bound,
        places,
        first,
        started: Instant::now(),
        found: nothing_explored(rules),
        commands: Vec::new(),
        evidence: vec![RuleEvidence::default(); rules],
        report: UnboundedReport::default(),
        #[cfg(feature = "solver")]
        has_report: true,
        #[cfg(feature = "solver")]
        invariants: Vec::new(),
        uses_elements: lists::uses_elements(system),
        uses_time: system.uses_time(),
        bounded: None,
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
    if check.uses_time {
        check.search_zones()?;
    }
    let plans = if check.uses_time { Vec::new() } else { check.plan() };
    for plan in &plans {
        let result = check.carry_out(plan);
        for (_, rule) in plan.rule_ids() {
            match result.clone() {
                Ok(searched) => check.evidence[rule.0].grounds.push(searched),
                Err(stop) => check.evidence[rule.0].stop = Some(stop),
            }
        }
    }
    if check.uses_elements && !check.uses_time {
        check.run_randomly();
        let stop = check.stop().map(|stop| stop.reason().to_owned());
        for rule in Builtin::ALL {
            check.evidence[rule.index()].grounds.push(format!("tried {}", plural(check.runs.count, "random run")));
            check.evidence[rule.index()].stop.clone_from(&stop);
        }
    }
    #[cfg(feature = "solver")]
    check.use_solver();
    check.run_randomly();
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
