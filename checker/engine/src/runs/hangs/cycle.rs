//! Tells whether a run of one row that repeats a cycle forever is fair.
//!
//! A cycle meets a weak assumption if it executes the command, or passes a row that disables it. For a strong
//! assumption, every row of the cycle has to disable it. Only `Fair` yields a counterexample, so `Unknown` is always
//! safe.
//!
//! The *cone* is the state and the fields that decide whether the row keeps waiting for its goal. A step counts only if
//! it changes the cone, or lengthens a list. That is sound although fairness asks about the whole row: wherever a fair
//! command can change just the other fields, the run can execute it and stay in its cycle.

use super::HangSearch;
use super::cone::Cone;
use crate::rules::row_liveness::covers;
use crate::simulation::RunStep;
use crate::state_graph::Cell;
use selvedge_spec::internal::sort_by_key;
use selvedge_spec::interpret::{self, Row, World, due_at};
use selvedge_spec::ir::{Assignment, Fairness, ListEdit, Outcome, Path, Root, Slot, Step, ValueExpr};
use std::cmp::Reverse;

/// The maximum number of rows of a cycle about which the solver is asked.
const MAX_ASKED_ROWS: usize = 8;

/// Rows of which the first and the last have the same cone, and the answers between them.
#[derive(Clone, Copy)]
pub(super) struct Cycle<'c> {
    pub(super) rows: &'c [Row],
    /// The command, state and outcome of the step after each row but the last; `None` for a wait.
    pub(super) cells: &'c [Option<Cell>],
}

pub(super) enum CycleFairness {
    Fair,
    /// A fair run has to take this step at some time.
    Owes(RunStep),
    Unknown,
}

/// The status of a fair command for one row.
enum Enabledness {
    Disabled,
    EnabledBy(RunStep),
    Unknown,
}

impl HangSearch<'_, '_, '_> {
    pub(super) fn fairness_of(&mut self, cycle: Cycle<'_>, cone: &Cone) -> CycleFairness {
        let system = self.rule.system;
        // A running timer fires at some time, and the cycle does not show what happens then.
        let has_timer = |row: &Row| self.rule.timers().any(|timer| due_at(system, timer, row).ok() != Some(None));
        if cycle.rows.iter().any(has_timer) {
            return CycleFairness::Unknown;
        }

        for fair in self.rule.fair {
            match self.meets(fair, cycle, cone) {
                CycleFairness::Fair => {}
                other => return other,
            }
        }
        CycleFairness::Fair
    }

    /// Tells whether a cycle satisfies one assumption.
    fn meets(&mut self, fair: &Fairness, cycle: Cycle<'_>, cone: &Cone) -> CycleFairness {
        let executes = |(rows, cell): (&[Row], &Option<Cell>)| {
            let Some((id, _, outcome)) = *cell else { return false };
            let command = self.rule.system.command(id);
            // The guards of a command that affects the cone are in it, so that outcome answers in every round.
            let always_appends = cone.is_affected_by(command, rows[0].state) && appends(command.outcome(outcome));
            covers(fair, id, outcome) && (always_appends || cone.part_of(&rows[0]) != cone.part_of(&rows[1]))
        };
        if cycle.rows.windows(2).zip(cycle.cells).any(executes) {
            return CycleFairness::Fair;
        }

        let mut owed = None;
        let mut unknown = Vec::new();
        for row in cycle.rows {
            match self.enabledness(fair, row, cone) {
                Enabledness::Disabled if !fair.strong => return CycleFairness::Fair,
                Enabledness::Disabled => {}
                Enabledness::EnabledBy(step) if fair.strong => return CycleFairness::Owes(step),
                Enabledness::EnabledBy(step) => owed = owed.or(Some(step)),
                Enabledness::Unknown => unknown.push(row),
            }
        }
        unknown.dedup();

        // No listed input enables the command in these rows. Only the solver can tell that no other input does.
        let is_disabled =
            |row: &&Row| self.solver.as_mut().is_some_and(|solver| solver.is_disabled(fair, row, &cone.fields));
        let is_met = if fair.strong {
            unknown.len() <= MAX_ASKED_ROWS && unknown.iter().all(is_disabled)
        } else {
            unknown.iter().take(MAX_ASKED_ROWS).any(is_disabled)
        };
        if is_met { CycleFairness::Fair } else { owed.map_or(CycleFairness::Unknown, CycleFairness::Owes) }
    }

    /// Tells whether a command of an assumption can change the cone of a row, by trying a list of inputs. If the list
    /// is not complete, a failure proves nothing.
    fn enabledness(&mut self, fair: &Fairness, row: &Row, cone: &Cone) -> Enabledness {
        let system = self.rule.system;
        let mut world = World::empty(system);
        world.put(self.rule.entity, row.clone());

        let mut result = Enabledness::Disabled;
        for (id, named) in fair.commands() {
            let command = system.command(id);
            if command.entity != self.rule.entity || !cone.is_affected_by(command, row.state) {
                continue;
            }

            let listed = &self.values.of_fair[&id];
            if !listed.is_complete {
                result = Enabledness::Unknown;
            }
            let mut inputs: Vec<_> = listed.inputs.iter().collect();
            if self.prefers_large_inputs {
                sort_by_key(&mut inputs, |input| Reverse(*input));
            }
            for input in inputs {
                self.work += 1;
                let mut input = input.clone();
                input.0[command.key_input] = Some(row.key.clone());

                // A cone exists only if the time does not matter.
                let Ok(step) = interpret::step_at(system, &world, id, &input, system.clock_start) else {
                    return Enabledness::Unknown;
                };
                let mut after = world.clone();
                interpret::apply(&mut after, &step);
                let is_changed =
                    after.row(command.entity, &row.key).map(|it| cone.part_of(it)) != Some(cone.part_of(row));
                if is_changed && named.is_none_or(|named| named == step.outcome) {
                    return Enabledness::EnabledBy(RunStep::Command(id, input));
                }
            }
        }
        result
    }
}

/// Returns true if an outcome makes a list of its row longer.
fn appends(outcome: &Outcome) -> bool {
    outcome.sets.iter().any(|Assignment { field, value, .. }| {
        let ValueExpr::List(base, edits) = value else { return false };
        let stored = Path { root: Root::Row, steps: vec![Step::Slot(Slot::Field(*field))] };
        **base == ValueExpr::Path(stored)
            && !edits.is_empty()
            && edits.iter().all(|(edit, _)| *edit == ListEdit::Append)
    })
}
