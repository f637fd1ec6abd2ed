//! Collects the entries that `--keep-proofs` writes: inferred invariants, ranks of liveness rules, and paths.
//!
//! A path is kept if it was the first to reach a goal. The next check then need not find it again. That check trusts no
//! entry, so a missing one only costs work.

use super::executed_path::ExecutedPath;
use super::goals::PathGoal;
use super::kept::MAX_STEPS;
use super::proof_file::ProofFile;
use super::{Evidence, Setting};
use crate::ledger::Proof;
use crate::rules::{Kind, RuleId};
use crate::simulation::{Run, RunStep};
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::{EntityId, System};
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;

/// The candidates for the paths of the next proof file.
#[derive(Default)]
pub(super) struct FirstRuns {
    /// In the order of their execution.
    runs: Vec<FirstRun>,
    /// The goals that executed runs have reached.
    reached: BTreeSet<PathGoal>,
}

/// An executed run that was the first to reach some goals.
struct FirstRun {
    run: Run,
    new_goals: BTreeSet<PathGoal>,
}

impl FirstRuns {
    /// Remembers a run if it is the first to reach something.
    pub(super) fn keep_if_new(&mut self, system: &System, run: &Run, executed: &ExecutedPath) {
        let mut new_goals = reached_by(system, executed);
        new_goals.retain(|goal| self.reached.insert(*goal));
        if !new_goals.is_empty() && run.steps.len() <= MAX_STEPS {
            self.runs.push(FirstRun { run: run.clone(), new_goals });
        }
    }
}

fn reached_by(system: &System, executed: &ExecutedPath) -> BTreeSet<PathGoal> {
    let mut goals: BTreeSet<_> = executed.path.cells.iter().map(|cell| PathGoal::Cell(*cell)).collect();
    goals.extend(executed.graph.moves.iter().map(|(entity, taken)| PathGoal::Move(EntityId(*entity), *taken)));

    for (index, rule) in system.rules.iter().enumerate().filter(|(_, rule)| searched_condition(rule).is_some()) {
        let id = RuleId::declared(index);
        if Kind::from(rule.kind).is_search() {
            if executed.decides(system, id) {
                goals.insert(PathGoal::Decision(index));
            }
        } else if executed.exercises(system, id) {
            goals.insert(PathGoal::Premise(index));
        }
    }
    goals
}

/// Returns the entries that the proof file should have after this check.
pub(crate) fn entries_to_keep(evidence: &mut Evidence<'_>) -> Vec<String> {
    let mut entries = Vec::new();
    // After a failure of the solver, any old entry may still be needed.
    if evidence.kept.is_cut_short
        && let Ok(old) = ProofFile::of(evidence.setting.declaration)
    {
        entries = old.written;
    }
    entries.extend(evidence.kept.inferred.iter().map(|condition| format!("inferred: {condition};")));
    for (index, rule) in evidence.setting.declared_system.rules.iter().enumerate() {
        if let Some(Proof::Rank(rank)) = evidence.ledger.proof(RuleId::declared(index)) {
            // Each rank begins with the row's state, so `rank` has only the numbers that follow it.
            let measures: String = rank.measures.iter().map(|measure| format!(", {measure}")).collect();
            entries.push(format!("rank {}: state{measures};", rule.name));
        }
    }

    entries.extend(path_entries(evidence));
    entries
}

/// Writes a few short paths that together reach the goals of all remembered runs.
fn path_entries(evidence: &mut Evidence<'_>) -> Vec<String> {
    let setting = evidence.setting;
    let system = setting.declared_system;

    // A late run has often passed through the goals of the early ones, so the late ones are taken first.
    let mut covered = BTreeSet::new();
    let mut paths = Vec::new();
    for FirstRun { run, new_goals } in std::mem::take(&mut evidence.first_runs.runs).into_iter().rev() {
        let wanted = &new_goals - &covered;
        let Some(title_goal) = wanted.last() else { continue };

        let reached = |evidence: &mut Evidence<'_>, run: &Run| {
            evidence.executor().run(run).map(|it| reached_by(system, &it)).unwrap_or_default()
        };
        let run = run.shortened(|shorter| {
            evidence.stop().is_none()
                && has_cells(setting, shorter, &wanted)
                && reached(evidence, shorter).is_superset(&wanted)
        });
        covered.extend(reached(evidence, &run));
        paths.push(path_entry(system, &run, *title_goal));
    }
    paths.reverse();
    paths
}

/// Returns true if a run reaches the cells among some goals. That needs only the interpreter, so it rules out
/// many shortened runs before the system under check executes them.
fn has_cells(setting: &Setting<'_>, run: &Run, goals: &BTreeSet<PathGoal>) -> bool {
    let mut simulation = setting.simulation(run.first);
    let cells: Vec<_> =
        run.steps.iter().filter_map(|step| simulation.take(step)).flat_map(|taken| taken.cells).collect();
    goals.iter().all(|goal| match goal {
        PathGoal::Cell(cell) => cells.contains(cell),
        _ => true,
    })
}

/// Writes a run under a title that names one of its goals, such as `path: to Pay.paid`.
fn path_entry(system: &System, run: &Run, goal: PathGoal) -> String {
    let mut lines = vec![match goal {
        PathGoal::Outcome(id, outcome) | PathGoal::Cell((id, _, outcome)) => {
            format!("path: to {}.{}", system.command(id).name, system.command(id).outcome(outcome).name)
        }
        PathGoal::Move(id, taken) => {
            format!("path: to {}.{}", system.entity(id).name, system.entity(id).move_(taken).name)
        }
        PathGoal::Premise(rule) | PathGoal::Decision(rule) | PathGoal::DeadEnd(rule, _) => {
            format!("path: for {}", system.rules[rule].name)
        }
    }];

    // `first` is the index of the world in which the run starts. A path without `from` starts in the world 0.
    if run.first > 0 {
        lines.push(format!("from {}", run.first));
    }
    lines.extend(run.steps.iter().map(|step| match step {
        RunStep::Wait(time) => format!("wait {time}"),
        RunStep::Command(id, input) => {
            let name = system.command(*id).name.as_str();
            format!("{name} {}", wire::encode_command(system, *id, input)[name])
        }
    }));
    lines.join("\n    ")
}
