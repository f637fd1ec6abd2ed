//! Collects the entries that `--keep-proofs` writes: inferred invariants, ranks of liveness rules, and paths.
//!
//! A path is kept if it was the first to reach a *goal*: an outcome in some state (a *cell*), a move, a premise or an
//! example. The next check then need not find it again. That check trusts no entry, so a missing one only costs work.

use super::Evidence;
use super::executed_path::ExecutedPath;
use super::goals::PathGoal;
use super::kept::{FirstRun, MAX_STEPS};
use super::proof_file::ProofFile;
use crate::rules::{Kind, RuleId};
use crate::simulation::{Run, RunStep};
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::EntityId;
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;

impl Evidence<'_> {
    /// Remembers a run that is the first to reach something.
    pub(super) fn keep_if_new(&mut self, run: &Run, executed: &ExecutedPath) {
        let mut new_goals = self.reached_by(executed);
        new_goals.retain(|goal| self.kept.reached.insert(*goal));
        if !new_goals.is_empty() && run.steps.len() <= MAX_STEPS {
            self.kept.first_runs.push(FirstRun { run: run.clone(), new_goals });
        }
    }

    fn reached_by(&self, executed: &ExecutedPath) -> BTreeSet<PathGoal> {
        let system = self.setting.declared_system;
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
    pub(crate) fn entries_to_keep(&mut self) -> Vec<String> {
        let mut entries = Vec::new();
        // After a failure of the solver, any old entry may still be needed.
        if self.kept.is_cut_short
            && let Ok(old) = ProofFile::of(self.setting.declaration)
        {
            entries = old.written;
        }
        entries.extend(self.kept.inferred.iter().map(|condition| format!("inferred: {condition};")));
        for (index, rule) in self.setting.declared_system.rules.iter().enumerate() {
            if let Some(rank) = &self.rules[RuleId::declared(index).0].rank {
                // Each rank begins with the row's state, so `rank` has only the numbers that follow it.
                let measures: String = rank.iter().map(|measure| format!(", {measure}")).collect();
                entries.push(format!("rank {}: state{measures};", rule.name));
            }
        }

        entries.extend(self.path_entries());
        entries
    }

    /// Writes a few short paths that together reach the goals of all remembered runs.
    fn path_entries(&mut self) -> Vec<String> {
        // A late run has often passed through the goals of the early ones, so the late ones are taken first.
        let mut covered = BTreeSet::new();
        let mut paths = Vec::new();
        for FirstRun { run, new_goals } in std::mem::take(&mut self.kept.first_runs).into_iter().rev() {
            let wanted = &new_goals - &covered;
            let Some(title_goal) = wanted.last() else { continue };

            let reached = |evidence: &mut Self, run: &Run| {
                evidence.execute_run(run).map(|it| evidence.reached_by(&it)).unwrap_or_default()
            };
            let run = run.shortened(|shorter| {
                self.stop().is_none() && self.has_cells(shorter, &wanted) && reached(self, shorter).is_superset(&wanted)
            });
            covered.extend(reached(self, &run));
            paths.push(self.path_entry(&run, *title_goal));
        }
        paths.reverse();
        paths
    }

    /// Returns true if a run reaches the cells among some goals. That needs only the interpreter, so it rules out
    /// many shortened runs before the system under check executes them.
    fn has_cells(&self, run: &Run, goals: &BTreeSet<PathGoal>) -> bool {
        let mut simulation = self.setting.simulation(run.first);
        let cells: Vec<_> =
            run.steps.iter().filter_map(|step| simulation.take(step)).flat_map(|taken| taken.cells).collect();
        goals.iter().all(|goal| match goal {
            PathGoal::Cell(cell) => cells.contains(cell),
            _ => true,
        })
    }

    /// Writes a run under a title that names one of its goals, such as `path: to Pay.paid`.
    fn path_entry(&self, run: &Run, goal: PathGoal) -> String {
        let system = self.setting.declared_system;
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
}
