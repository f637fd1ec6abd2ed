//! Tells whether a run of one row that repeats a cycle forever is fair.
//!
//! A cycle meets a weak assumption if it executes the command, or passes a row that disables it. For a strong
//! assumption, every row of the cycle has to disable it. Only `Fair` yields a counterexample, so `Unknown` is always
//! safe.
//!
//! The *cone* is the state and the fields that decide whether the row keeps waiting for its goal. Only the cone need
//! repeat in a cycle, but fairness asks about changes of the whole row. Both tests below account for that:
//!
//! - A step counts as an execution only if it is certain to change the row each time that the cycle is repeated.
//! - A command counts as enabled only if it can change the cone. That is sound: wherever it can change just the other
//!   fields, the run can execute it and stay in its cycle.

use super::HangSearch;
use super::cone::Cone;
use crate::rules::row_liveness::covers;
use crate::simulation::RunStep;
use crate::state_graph::Cell;
use selvedge_spec::interpret::{self, Row, World, due_at};
use selvedge_spec::ir::{Assignment, CommandId, Fairness, ListEdit, Outcome, Path, Root, Slot, Step, ValueExpr};

/// The maximum number of rows of a cycle about which the solver is asked.
const MAX_ASKED_ROWS: usize = 8;

/// Rows of which the first and the last have the same cone, and the steps between them.
#[derive(Clone, Copy)]
pub(super) struct Cycle<'c> {
    pub(super) rows: &'c [Row],
    /// The command, state and outcome of the step after each row but the last; `None` for a wait.
    pub(super) cells: &'c [Option<Cell>],
}

pub(super) enum HangFairness {
    Fair,
    /// A fair run has to take this step at some time.
    Owes(RunStep),
    Unknown,
}

/// The status of a fair command for one row.
enum Enabledness {
    Disabled,
    EnabledBy(RunStep),
    /// No input that was tried enables the command, but another one may.
    Unknown,
}

impl HangSearch<'_, '_, '_> {
    pub(super) fn fairness_of(&mut self, cycle: Cycle<'_>, cone: &Cone) -> HangFairness {
        // A running timer fires at some time, and the cycle does not show what happens then.
        if cycle.rows.iter().any(|row| self.rule.timers().any(|timer| self.may_be_running(timer, row))) {
            return HangFairness::Unknown;
        }

        for fair in self.rule.fair {
            match self.meets(fair, cycle, cone) {
                HangFairness::Fair => {}
                other => return other,
            }
        }
        HangFairness::Fair
    }

    /// Returns true if a timer is set for a row, or if its deadline cannot be evaluated.
    fn may_be_running(&self, timer: CommandId, row: &Row) -> bool {
        match due_at(self.rule.system, timer, row) {
            Ok(None) => false,
            Ok(Some(_)) | Err(_) => true,
        }
    }

    /// Tells whether a cycle satisfies one assumption.
    fn meets(&mut self, fair: &Fairness, cycle: Cycle<'_>, cone: &Cone) -> HangFairness {
        if self.executes(fair, cycle, cone) {
            HangFairness::Fair
        } else if fair.strong {
            self.meets_strong_by_disabling(fair, cycle.rows, cone)
        } else {
            self.meets_weak_by_disabling(fair, cycle.rows, cone)
        }
    }

    /// Returns true if a cycle has a step of an assumption's commands that changes the row in every repetition.
    ///
    /// A step that changes the cone does so. So does one that appends to a list outside the cone. Take a fair `Retry`
    /// whose outcome `failed` only appends to a log, and whose outcome `succeeded` ends the wait. A run that fails
    /// forever has a constant cone, yet it executes `Retry` each time. A counter would not do, since it may saturate.
    fn executes(&self, fair: &Fairness, cycle: Cycle<'_>, cone: &Cone) -> bool {
        cycle.rows.windows(2).zip(cycle.cells).any(|(rows, cell)| {
            let Some((id, _, outcome)) = *cell else { return false };
            let command = self.rule.system.command(id);
            let before = &rows[0];
            let after = &rows[1];

            // If a command can affect the cone, the cone has all that its guards read. So its outcome repeats with the
            // cone.
            let has_same_outcome_each_time = cone.is_affected_by(command, before.state);
            let appends_each_time = has_same_outcome_each_time && appends(command.outcome(outcome));
            covers(fair, id, outcome) && (appends_each_time || cone.part_of(before) != cone.part_of(after))
        })
    }

    /// Judges a cycle that does not execute the commands of a strong assumption. It is fair if every row disables them.
    fn meets_strong_by_disabling(&mut self, fair: &Fairness, rows: &[Row], cone: &Cone) -> HangFairness {
        let mut unknown = Vec::new();
        for row in rows {
            match self.enabledness(fair, row, cone) {
                Enabledness::Disabled => {}
                Enabledness::EnabledBy(step) => return HangFairness::Owes(step),
                Enabledness::Unknown => unknown.push(row),
            }
        }

        unknown.dedup();
        if unknown.len() <= MAX_ASKED_ROWS && unknown.iter().all(|row| self.is_proved_disabled(fair, row, cone)) {
            HangFairness::Fair
        } else {
            HangFairness::Unknown
        }
    }

    /// Judges a cycle that does not execute the commands of a weak assumption. It is fair if some row disables them.
    fn meets_weak_by_disabling(&mut self, fair: &Fairness, rows: &[Row], cone: &Cone) -> HangFairness {
        let mut first_enabled = None;
        let mut unknown = Vec::new();
        for row in rows {
            match self.enabledness(fair, row, cone) {
                Enabledness::Disabled => return HangFairness::Fair,
                Enabledness::EnabledBy(step) => first_enabled = first_enabled.or(Some(step)),
                Enabledness::Unknown => unknown.push(row),
            }
        }

        unknown.dedup();
        if unknown.iter().take(MAX_ASKED_ROWS).any(|row| self.is_proved_disabled(fair, row, cone)) {
            return HangFairness::Fair;
        }
        first_enabled.map_or(HangFairness::Unknown, HangFairness::Owes)
    }

    /// Returns true if there is a solver, and it proves that no input enables the commands of an assumption in a row.
    fn is_proved_disabled(&mut self, fair: &Fairness, row: &Row, cone: &Cone) -> bool {
        self.solver.as_mut().is_some_and(|solver| solver.is_disabled(fair, row, &cone.fields))
    }

    /// Tells whether a command of an assumption can change the cone of a row, by trying a list of inputs. If the list
    /// is not complete, a failure proves nothing.
    fn enabledness(&mut self, fair: &Fairness, row: &Row, cone: &Cone) -> Enabledness {
        let system = self.rule.system;
        let mut world = World::empty(system);
        world.put(self.rule.entity, row.clone());

        let mut result = Enabledness::Disabled;
        // An assumption can be about a single outcome of a command.
        for (id, only_outcome) in fair.commands() {
            let command = system.command(id);
            if command.entity != self.rule.entity || !cone.is_affected_by(command, row.state) {
                continue;
            }

            let listed = &self.values.of_fair_and_timers[&id];
            if !listed.is_complete {
                result = Enabledness::Unknown;
            }
            for input in listed.in_order(self.input_order) {
                self.work += 1;
                let mut input = input.clone();
                input.0[command.key_input] = Some(row.key.clone());

                // A cone exists only if the time does not matter.
                let Ok(step) = interpret::step_at(system, &world, id, &input, system.clock_start) else {
                    return Enabledness::Unknown;
                };
                let mut after = world.clone();
                interpret::apply(&mut after, &step);
                let keeps_cone =
                    after.row(command.entity, &row.key).is_some_and(|new| cone.part_of(new) == cone.part_of(row));
                let is_fair_outcome = only_outcome.is_none_or(|only| only == step.outcome);
                if !keeps_cone && is_fair_outcome {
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
