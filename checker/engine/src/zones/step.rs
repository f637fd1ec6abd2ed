//! Executes a command on a shape, in one case of its comparisons.
//!
//! This repeats the interpreter's step with placeholders, and must agree with it; `probe` compares the two at concrete
//! instants. Guards and assigned values read the rows before the step, and the clock of the sender, which may be
//! skewed. Rules and assumed delays read the true time.
//!
//! For example, `Pay` with the guard `now <= expires` is executed twice on a shape: in the case that the comparison
//! holds, and in the case that it fails.
//!
//! A step that sets `due = self.due + 1d` has *shifted* a stored instant. If the sum lies beyond the range of
//! `Timestamp`, it is *clamped*: the end of the range is stored instead. The result notes both, so that the search can
//! find the commands that may reach such an end.
//!
//! | module | job |
//! |---|---|
//! | `effects` | applies an outcome to the rows |
//! | `rules` | evaluates the declared rules over steps |
//! | `timers` | computes deadlines and delays |
//! | `arrival` | builds the shape after the step |

mod arrival;
mod effects;
mod rules;
mod timers;

use super::branch::{BranchOf, BranchResult, DeclinedItem};
use super::cases::{NoValue, TimeCase, all_cases};
use super::drift::Drifts;
use super::guard::Guard;
use super::input::ModelInput;
use super::shape::{Shape, ShapeId};
use super::shapes::Shapes;
use super::symbolic::{Clamping, Surroundings, Symbolic};
use crate::rules::{Builtin, TimerRule};
use crate::search::Observation;
use crate::state_graph::{Action, Delivery};
use effects::RowChanges;
use selvedge_spec::interpret::{Row, Scope, Value};
use selvedge_spec::ir::{Command, OutcomeId};
use std::rc::Rc;

/// A step from a shape, before it is split into cases.
pub(super) struct ShapeStep<'a> {
    pub(super) input: &'a ModelInput<'a>,
    /// The known shapes. The step adds those to which it leads.
    pub(super) shapes: &'a mut Shapes,
    /// The commands that may compute an instant beyond the range of `Timestamp`.
    pub(super) drifts: &'a Drifts,
    pub(super) from: ShapeId,
    pub(super) action: Action,
}

impl ShapeStep<'_> {
    /// Executes the step in each case. Fails if there are too many.
    pub(super) fn cases(mut self) -> Result<Vec<(Guard, BranchResult)>, NoValue> {
        let from = Rc::clone(self.shapes.get(self.from));
        all_cases(from.size(), |case| self.in_case(&from, case).run())
    }

    /// Returns false if this outcome of a timer ends or postpones its `due`, whatever values the variables have.
    pub(super) fn may_stay_due(mut self, outcome: OutcomeId) -> bool {
        let from = Rc::clone(self.shapes.get(self.from));
        let Ok(cases) = all_cases(from.size(), |case| self.in_case(&from, case).stays_due(outcome)) else {
            return true;
        };
        cases.iter().any(|(_, stays_due)| matches!(stays_due, Ok(true) | Err(_)))
    }

    fn in_case<'s, 'c>(&'s mut self, from: &'s Shape, case: &'s mut TimeCase<'c>) -> SymbolicStep<'s, 'c> {
        SymbolicStep {
            input: self.input,
            shapes: self.shapes,
            symbolic: Symbolic::new(&self.input.task.system, from, case),
            drifts: self.drifts,
            from_id: self.from,
            from,
            command_index: self.action.command as usize,
            way: self.action.way,
            result: BranchResult::default(),
        }
    }
}

/// The execution of a step in one case.
struct SymbolicStep<'a, 'c> {
    input: &'a ModelInput<'a>,
    shapes: &'a mut Shapes,
    symbolic: Symbolic<'a, 'c>,
    drifts: &'a Drifts,
    from_id: ShapeId,
    /// The shape before the step.
    from: &'a Shape,
    /// The index of the command in the bound.
    command_index: usize,
    /// The delivery of the command: at once, or one of the two steps of a command that is in flight in between.
    way: Delivery,
    /// The results so far. They are kept if a later part of the step cannot be decided.
    result: BranchResult,
}

impl<'a> SymbolicStep<'a, '_> {
    /// Executes the step. If that fails, the result says why.
    fn run(mut self) -> BranchResult {
        match self.execute() {
            Ok(()) => {}
            Err(NoValue::Unevaluable) => {
                // The interpreter fails too, so the command has no outcome here.
                self.result.observations = vec![Observation::Decides(Builtin::OneOutcome.into())];
            }
            Err(NoValue::Undecidable(reason)) => {
                let text = self.input.cannot_decide(BranchOf::Command(self.command_index), reason);
                self.result.declined.push((DeclinedItem::Step, text));
            }
        }
        self.result
    }

    fn execute(&mut self) -> Result<(), NoValue> {
        let system = &*self.input.task.system;
        let (id, _) = self.input.task.commands[self.command_index];
        let command = system.command(id);
        let key = self.addressed_key()?;
        let before = &self.from.rows;
        let row = before.row(command.entity, key);
        if self.way == Delivery::Issued {
            self.result.arrival = Some(self.issue(row));
            return Ok(());
        }

        let at_sender = self.surroundings_of_sender(row);
        let answer = self.choose_outcome(command, &at_sender)?;
        self.result.outcome = Some(answer);
        self.result.observations.push(Observation::Cell((id, row.map(|row| row.state), answer)));

        let mut clamping = Clamping::new(id, self.drifts);
        let RowChanges { rows_after, touched } = self.change_rows(command, answer, key, &at_sender, &mut clamping)?;
        let after = rows_after.as_ref().unwrap_or(before);
        self.result.shifted = clamping.shifted;
        self.result.is_clamped = clamping.is_clamped;

        // In a system with messages, a command has a hidden last outcome for when it cannot happen, as when it would
        // deliver a message that nobody has sent. That is no real step, so no rule applies to it.
        if !command.lacks_message(answer) {
            self.evaluate_step_rules(answer, &touched, after);
        }

        // A timer that fires must end or postpone its deadline.
        let has_fired = command.fires(answer);
        if has_fired && self.is_due_no_later(command, key, after)? {
            self.result.observations.push(Observation::Decides(TimerRule::TimersAdvance.id(system)));
        }

        // Suppose that the step creates `Hold[3]` with a deadline, but the bound sends `Expire` only to the holds 1 and
        // 2. All runs after it would lack a timer that really fires, so the step is declined: it stays undecided.
        if let Some(reason) = self.unsent_timer(after, &touched)? {
            self.result.declined.push((DeclinedItem::Step, reason));
            return Ok(());
        }

        // Even if no row changes, a timer that fires starts its delay again, and a late command ends its flight.
        let may_change_world = rows_after.is_some() || has_fired || self.way != Delivery::AtOnce;
        if may_change_world {
            self.result.arrival = self.arrive(after, &touched, has_fired)?;
        }
        Ok(())
    }

    /// Returns the key of the row to which the command is sent.
    fn addressed_key(&self) -> Result<&'a Value, NoValue> {
        let (_, values) = &self.input.task.commands[self.command_index];
        values.0[self.input.command(self.command_index).key_input].as_ref().ok_or(NoValue::Unevaluable)
    }

    /// Returns the surroundings of guards and assigned values, given the addressed row. Only they have a skewed clock.
    fn surroundings_of_sender(&self, row: Option<&'a Row>) -> Surroundings<'a> {
        let system = &*self.input.task.system;
        let (id, values) = &self.input.task.commands[self.command_index];
        let rows = &self.from.rows;
        let scope = Scope::guard(system, rows, system.command(*id), values, row);
        Surroundings::new(scope, rows).with_skew(self.input.time.skews[id.0])
    }

    /// Returns the first outcome whose guard holds.
    fn choose_outcome(&mut self, command: &Command, at: &Surroundings<'_>) -> Result<OutcomeId, NoValue> {
        for id in command.outcome_ids() {
            let Some(guard) = &command.outcome(id).guard else { return Ok(id) };
            if self.symbolic.holds(guard, at)? {
                return Ok(id);
            }
        }
        Err(NoValue::Unevaluable)
    }
}
