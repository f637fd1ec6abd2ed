//! The record that all methods without a bound share. They only add to it, and the report follows from it.
//!
//! Take `always positive: all a in Account: a.balance >= 0`. At first the rule is *open*. Then either the induction adds
//! a proof, or a random run proposes a path. The path counts once [`Evidence::follow`] has executed it.
//!
//! | term | meaning |
//! |---|---|
//! | place | a key, a field or an input, or a field of a record in one of them |
//! | first world | a world in which runs start: the empty one, or one with the first rows of the bound |
//! | cell | a command, the state of the row that it addresses (or none), and the outcome that answers |
//! | basis | the addressed row as it was when a command was issued that is executed only later |
//! | open rule | a safety rule that needs a verdict, and has neither a proof nor a counterexample |
//! | search | here a search of arrangements (`cutoff`): a few rows, with one world for each order of their values |
//!
//! | modules | job |
//! |---|---|
//! | `setting` | what is fixed for a check |
//! | `order` | the methods that add to it, the cheapest first |
//! | `purpose`, `supplement`, `goals` | the rules that are asked for, and the paths that are still missing |
//! | `rule`, `form` | what is known about one rule, and the kind of evidence that decides it |
//! | `execution`, `lockstep`, `executed_path` | execute a proposed path |
//! | `shortening`, `recording`, `hang` | shorten an executed path, and record what it shows |
//! | `proof_file`, `kept`, `kept_notes`, `new_entries` | read and write the lemmas, invariants and paths that are kept between checks |
//! | `verdicts` | the verdict of one rule with its scope |
//! | `reporting`, `summary`, `notes` | the report |
//!
//! `docs/internals/soundness.md` lists the assumptions of the proofs.

mod executed_path;
mod execution;
mod form;
mod goals;
mod hang;
mod kept;
mod kept_notes;
mod lockstep;
mod new_entries;
mod notes;
mod order;
mod proof_file;
mod purpose;
mod recording;
mod reporting;
mod rule;
mod setting;
mod shortening;
mod summary;
mod supplement;
mod verdicts;

pub(crate) use goals::PathGoal;
pub(crate) use hang::{Hang, HangEnd};
pub use kept_notes::proof_file_problems;
pub(crate) use order::ProofMethod;
pub(crate) use proof_file::ProofFile;
pub use proof_file::with_kept_paths_only;
pub(crate) use purpose::Purpose;
pub use purpose::is_about_coverage;
pub(crate) use rule::{DerivedResult, RuleEvidence};
pub(crate) use setting::MakeSubject;
pub(crate) use setting::Setting;
pub use setting::interpreter;

use crate::declaration::{CommandError, Declaration};
use crate::explored::{Explored, Method};
use crate::limits::Stop;
use crate::options::Options;
use crate::report::UnboundedReport;
use crate::rules::{Kind, RuleId, RuleResult, rules_of};
use crate::simulation::Run;
use crate::waiting::DeadEnd;
use goals::EarlierBounds;
use kept::KeptProofs;
use selvedge_report::report::SubjectKind;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, EntityId};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The reason why no search decides a rule of a declaration with time or messages.
const TIME_OR_MESSAGES: &str = "no search without a bound covers time, messages or `reads`";

/// The reason why no search decides a rule about lists.
pub(crate) const ANY_LENGTH: &str = "no search is complete, because lists, sets or the lengths of texts matter";

/// All that the methods of one check have shown so far.
pub(crate) struct Evidence<'a> {
    pub(crate) setting: &'a Setting<'a>,
    /// The description of the system under check.
    subject: SubjectKind,

    /// The result of the declared bounds, if they were searched before.
    earlier_bounds: EarlierBounds,
    /// False if the caller has selected no rule about coverage.
    is_coverage_selected: bool,
    /// The rules whose violation ends the check.
    sought: Vec<RuleId>,
    /// False if the caller takes only the results of the induction, as a migration does.
    pub(crate) is_part_of_check: bool,
    /// False with time, messages or `reads`, which arrangements do not cover, and if the caller asks only for runs.
    pub(crate) searches_arrangements: bool,
    /// The reason, in words for the report, why no search of arrangements is complete or runs at all. If there is one,
    /// random runs test the built-in rules.
    pub(crate) reason_for_runs: Option<&'static str>,

    /// The evidence for each rule, by [`RuleId`].
    pub(crate) rules: Vec<RuleEvidence>,
    /// The sizes, the coverage and the paths of all searches and runs.
    pub(crate) found: Explored,
    /// The commands of those paths.
    commands: Vec<(CommandId, Input)>,
    /// Some of the worlds that executed runs have reached, each with an instant at which it existed.
    pub(crate) seen_worlds: Vec<(Arc<World>, i64)>,
    /// The first run to the premise of each liveness rule about one row, by the index of the rule.
    pub(crate) runs_to_premises: BTreeMap<usize, Run>,
    /// The dead ends that runs are to reach. There are none until the ranks have failed.
    pub(crate) dead_ends: Vec<DeadEnd<'a>>,
    /// The number of random runs.
    pub(crate) run_count: usize,
    /// The limit that ended the first random runs early.
    pub(crate) runs_stop: Option<Stop>,
    /// The maximum number of rows that the proofs assume of some entities, so that sums over them are exact.
    pub(crate) row_limits: BTreeMap<EntityId, u128>,
    /// The remark that there is no solver, if a method has asked for it.
    missing_solver: Option<String>,
    pub(crate) kept: KeptProofs,
    /// The notes, the inferred invariants and the certificate.
    pub(crate) report: UnboundedReport,
}

/// Begins a check without any evidence, and hands it to `work`.
pub(crate) fn with_evidence<T>(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
    purpose: Purpose<'_>,
    work: impl FnOnce(&mut Evidence<'_>) -> T,
) -> Result<T, CommandError> {
    setting::with_setting(declaration, options, make, |setting| Ok(work(&mut Evidence::new(setting, purpose)?)))?
}

impl<'a> Evidence<'a> {
    /// Returns a record without any evidence. [`Evidence::new`] then fills in the subject and what the caller asks for.
    fn empty(setting: &'a Setting<'a>) -> Self {
        let rules = rules_of(setting.declared_system).len();
        let searches_arrangements = !setting.uses_time && setting.declared_system.command_with_sender().is_none();
        let reason_for_runs = if !searches_arrangements {
            Some(TIME_OR_MESSAGES)
        } else if setting.uses_elements {
            Some(ANY_LENGTH)
        } else {
            None
        };
        Self {
            setting,
            subject: SubjectKind::Nothing,
            earlier_bounds: EarlierBounds::NotSearched,
            is_coverage_selected: true,
            sought: Vec::new(),
            is_part_of_check: true,
            searches_arrangements,
            reason_for_runs,
            rules: vec![RuleEvidence::default(); rules],
            found: nothing_explored(rules),
            commands: Vec::new(),
            seen_worlds: Vec::new(),
            runs_to_premises: BTreeMap::new(),
            dead_ends: Vec::new(),
            run_count: 0,
            runs_stop: None,
            row_limits: BTreeMap::new(),
            missing_solver: None,
            kept: KeptProofs::default(),
            report: UnboundedReport::default(),
        }
    }

    /// Returns the reason to start nothing more, if there is one.
    pub(crate) fn stop(&self) -> Option<Stop> {
        if self.fails_fast() { Some(Stop::Violation) } else { self.stop_at_once() }
    }

    /// Returns the reason not even to shorten a path, if there is one.
    fn stop_at_once(&self) -> Option<Stop> {
        let options = self.setting.options;
        if let Some(limit) = options.limits.over(self.setting.started, &options.watch) {
            return Some(limit);
        }
        if self.sought.iter().any(|rule| self.has_path(*rule)) { Some(Stop::Violation) } else { None }
    }

    /// Returns true if the check is to end at the first violation, and has one.
    pub(crate) fn fails_fast(&self) -> bool {
        self.fails_fast_within(usize::MAX)
    }

    /// Returns true if the check is to end at the first violation, and has one of at most this many steps.
    pub(crate) fn fails_fast_within(&self, steps: usize) -> bool {
        let is_broken = |id: RuleId| {
            // The path of a `reach` or a `hazard` is an example, not a violation.
            let seeks_example = self.setting.declared_rule(id).is_some_and(|rule| Kind::from(rule.kind).is_search());
            !seeks_example && self.has_path_within(id, steps)
        };
        self.setting.options.limits.fail_fast && (0..self.rules.len()).map(RuleId).any(is_broken)
    }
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
        rule_results: vec![RuleResult::default(); rules],
        stop: None,
        method: Method::WorldByWorld,
        contents: Vec::new(),
        symmetry_obstacles: Vec::new(),
    }
}
