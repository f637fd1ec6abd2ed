//! The shared state of the methods of one attempt: the ledger, the open questions, and the way to get a path executed.
//!
//! Take `always positive: all a in Account: a.balance >= 0`. At first the rule is open, and a counterexample is a goal.
//! Then either the induction adds a proof ([`Evidence::prove`]), or a method proposes a run. That run counts once
//! [`Evidence::follow`] has executed it on the system under check, so a wrong proposal does no harm.
//!
//! [`crate::ledger`] defines the terms of the whole engine. The methods without a bound also use these:
//!
//! | term | meaning |
//! |---|---|
//! | open rule | a selected rule that claims all worlds, and has neither a proof nor a counterexample |
//! | goal | something that no path has reached yet, and that would add to the ledger |
//! | run | steps from a first world that a method proposes: commands, waits, and deliveries of messages |
//! | place | a key, a field or an input, or a field of a record in one of them |
//! | basis | the addressed row as it was when a command was issued that is executed only later |
//!
//! | modules | job |
//! |---|---|
//! | `setting`, `purpose` | what is fixed for an attempt |
//! | `open_rules`, `goals` | what the ledger still lacks |
//! | `execution`, `executed_path` | execute a proposed run |
//! | `shortening`, `recording`, `hang` | shorten an executed run, and record what it shows |
//! | `proof_file`, `kept`, `kept_notes`, `new_entries` | read and write the lemmas, invariants and paths that are kept between checks |

mod executed_path;
mod execution;
mod goals;
mod hang;
mod kept;
mod kept_notes;
mod new_entries;
mod open_rules;
mod proof_file;
mod purpose;
mod recording;
mod setting;
mod shortening;

pub(crate) use goals::{Goals, PathGoal};
pub(crate) use hang::{Hang, HangEnd, record_hang};
pub(crate) use kept_notes::notes_on_proof_file;
pub use kept_notes::proof_file_problems;
pub(crate) use new_entries::entries_to_keep;
pub(crate) use proof_file::ProofFile;
pub use proof_file::with_kept_paths_only;
pub(crate) use purpose::Purpose;
pub use purpose::is_about_coverage;
pub use setting::interpreter;
pub(crate) use setting::{MakeSubject, Setting};

use crate::declaration::{CommandError, Declaration};
use crate::entity_reads::fixed_entity;
use crate::ledger::{Attempt, Demand, Entry, Ledger, Proof, Start};
use crate::limits::Stop;
use crate::options::Options;
use crate::report::{Reached, Report, SubjectKind, report};
use crate::rules::RuleId;
use crate::simulation::Run;
use crate::waiting::DeadEnd;
use execution::PathExecutor;
use kept::KeptProofs;
use new_entries::FirstRuns;
use open_rules::OpenRules;
use selvedge_spec::interpret::World;
use std::collections::BTreeMap;
use std::sync::Arc;

/// An attempt in progress.
pub(crate) struct Evidence<'a> {
    pub(crate) setting: &'a Setting<'a>,
    pub(crate) purpose: Purpose<'a>,
    pub(crate) ledger: &'a mut Ledger,
    /// The rules whose violation ends the attempt.
    sought: Vec<RuleId>,
    /// True if the check had a counterexample before this attempt. It then fails whatever else is reached.
    follows_violation: bool,

    /// Some of the worlds that executed runs have reached, each with an instant at which it existed.
    pub(crate) seen_worlds: Vec<(Arc<World>, i64)>,
    /// The first run to the premise of each liveness rule, by the index of the rule.
    pub(crate) runs_to_premises: BTreeMap<usize, Run>,
    /// The dead ends that runs are to reach. There are none until the ranks have failed.
    pub(crate) dead_ends: Vec<DeadEnd<'a>>,
    /// The number of random runs.
    pub(crate) run_count: usize,
    pub(crate) kept: KeptProofs,
    first_runs: FirstRuns,
}

/// A violated rule, for a caller that needs no report.
#[derive(Debug)]
pub struct Violation {
    /// The name of the rule.
    pub rule: String,
    /// The length of its counterexample; `None` if it has none, as an unreachable `reach`.
    pub steps: Option<usize>,
}

/// Begins an attempt in a ledger, with the assumptions of the bound in the options, and hands it to `work`.
pub(crate) fn with_attempt<T>(
    ledger: &mut Ledger,
    start: Start,
    options: &Options,
    make: MakeSubject<'_>,
    purpose: Purpose<'_>,
    work: impl FnOnce(&mut Evidence<'_>) -> T,
) -> Result<T, CommandError> {
    setting::with_setting(&ledger.declaration.clone(), options, make, |setting| {
        Ok(work(&mut Evidence::begin(setting, ledger, start, purpose)?))
    })?
}

/// Begins a check that consists of one attempt for the selected rules, and hands it to `work`.
pub(crate) fn with_evidence<T>(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
    purpose: Purpose<'_>,
    work: impl FnOnce(&mut Evidence<'_>) -> T,
) -> Result<T, CommandError> {
    let mut ledger = Ledger::new(declaration, options, &|rule| purpose.selects(rule));
    with_attempt(&mut ledger, Start::default(), options, make, purpose, work)
}

impl<'a> Evidence<'a> {
    fn begin(
        setting: &'a Setting<'a>,
        ledger: &'a mut Ledger,
        start: Start,
        purpose: Purpose<'a>,
    ) -> Result<Self, CommandError> {
        let system = setting.declared_system;
        let subject = match purpose {
            Purpose::Check { .. } | Purpose::Comparison { .. } => setting.subject()?.kind(),
            // The other purposes only run the interpreter.
            _ => SubjectKind::MutantInRuns,
        };
        let can_arrange = !setting.uses_time && system.command_with_sender().is_none();
        let searches_arrangements = can_arrange && matches!(purpose, Purpose::Check { has_arrangements: true });
        let follows_violation = ledger.has_counterexample_within(usize::MAX);

        ledger.begin_attempt(Attempt {
            start,
            bound: setting.bound.and_then(|bound| system.bounds.iter().position(|it| it.name.text == bound.name.text)),
            subject,
            searches_arrangements,
            has_lists: setting.uses_elements,
            // Arrangements test the built-in rules only where they leave out no list.
            tests_by_runs: purpose.tests_builtin_rules() && (!searches_arrangements || setting.uses_elements),
            first_runs: None,
            worlds: 0,
            steps: 0,
            depth: 0,
            reached: Reached::default(),
            invariants: Vec::new(),
            proof_file_notes: Vec::new(),
        });

        let kept = if purpose.reads_proof_file() { KeptProofs::read(setting) } else { KeptProofs::default() };
        Ok(Self {
            sought: purpose.sought_rules(ledger),
            setting,
            purpose,
            ledger,
            follows_violation,
            seen_worlds: Vec::new(),
            runs_to_premises: BTreeMap::new(),
            dead_ends: Vec::new(),
            run_count: 0,
            kept,
            first_runs: FirstRuns::default(),
        })
    }

    pub(crate) fn open(&self) -> OpenRules<'_, 'a> {
        OpenRules::new(self.setting, self.ledger, self.purpose)
    }

    pub(crate) fn goals(&self) -> Goals<'_, 'a> {
        Goals::new(self)
    }

    pub(crate) fn executor(&mut self) -> PathExecutor<'_, 'a> {
        PathExecutor::new(self.setting, self.ledger)
    }

    /// Adds a proof for the first worlds of this attempt. It is trusted.
    pub(crate) fn prove(&mut self, rule: RuleId, proof: Proof) {
        // If no command creates the rows of an entity on which the rule depends, the proof covers only those that the
        // bound starts with. The logs of messages show on which senders it depends.
        let system = self.setting.system_with_logs;
        let fixed = self.setting.bound.and_then(|_| fixed_entity(system, self.setting.declared_rule(rule)));
        self.ledger[rule].prove(proof, fixed.map(|entity| system.entity(entity).name.text.clone()));
    }

    /// Returns the reason to start nothing more, if there is one.
    pub(crate) fn stop(&self) -> Option<Stop> {
        if self.ledger.has_failed_fast() { Some(Stop::Violation) } else { self.stop_at_once() }
    }

    /// Returns the reason not even to shorten a path, if there is one.
    fn stop_at_once(&self) -> Option<Stop> {
        let options = self.setting.options;
        if let Some(limit) = options.limits.over(self.setting.started, &options.watch) {
            return Some(limit);
        }
        if self.sought.iter().any(|rule| self.ledger[*rule].has_path()) { Some(Stop::Violation) } else { None }
    }

    /// Lists the rules that have a counterexample.
    pub(crate) fn violations(&self) -> Vec<Violation> {
        let violation = |entry: &Entry| {
            let path = entry.paths().find(|path| path.is_counterexample)?;
            Some(Violation { rule: entry.rule.name.clone(), steps: Some(path.steps.len()) })
        };
        self.ledger.entries().iter().filter_map(violation).collect()
    }

    /// Reports on this attempt, for a caller that has made no other.
    pub(crate) fn report(&self) -> Report {
        report(self.ledger, &Demand::of_attempt(self.ledger.attempt().start))
    }
}
