//! Evaluates the declared rules over steps, after a command has changed the rows.
//!
//! A step *touches* the row that its command addresses, and the targets of each `also`. A command is *in flight*
//! between being sent and being executed, and its *basis* is the addressed row at the time when it was sent.

use super::{SymbolicStep, TouchedRows};
use crate::rules::RuleId;
use crate::state_graph::Delivery;
use crate::zones::branch::{BranchOf, DeclinedItem};
use crate::zones::symbolic::Surroundings;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{OutcomeId, RuleBody};

impl SymbolicStep<'_, '_, '_> {
    /// Evaluates the declared rules over steps on each touched row. A rule that names a command or reads the basis
    /// applies only to the addressed row. Only a rule over `every step` applies to a row that is absent before or after
    /// the step.
    pub(super) fn evaluate_step_rules(&mut self, answer: OutcomeId, touched: &TouchedRows, after: &World) {
        let system = &*self.input.task.system;
        let (id, values) = &self.input.task.commands[self.index];
        let flight = if let Delivery::Late(index) = self.way { Some(&self.from.flights[index]) } else { None };

        for rule in &self.input.step_rules {
            let RuleBody::Step(body) = &system.rules[rule.index].body else { continue };
            for (position, (entity, key)) in touched.iter().enumerate() {
                if *entity != body.entity {
                    continue;
                }

                let row_before = self.from.rows.row(*entity, key);
                let row_after = after.row(*entity, key);
                let mut scope = Scope::step(system, after, *entity, row_before, row_after);
                let is_addressed = position == 0;
                let applies = if is_addressed {
                    // The sender of a command that was never in flight has seen the current row.
                    let (basis, is_gone) =
                        flight.map_or((row_before, false), |flight| (flight.basis.as_deref(), flight.is_gone));
                    scope = scope.with_command(system.command(*id), values).with_basis(basis, is_gone);
                    (basis.is_some() || !body.reads_basis())
                        && body.command.is_none_or(|named| named == *id)
                        && body.outcome.is_none_or(|named| named == answer)
                } else {
                    body.command.is_none() && !body.reads_basis()
                };

                let exists_throughout = row_before.is_some() && row_after.is_some();
                let at = Surroundings::new(scope, after).with_old_basis(flight.is_some());
                if applies
                    && (exists_throughout || self.input.rules.covers_absent_rows[rule.index])
                    && let Err(reason) = self.result.add_rule(&mut self.symbolic, *rule, &at)
                {
                    let text = self.input.cannot_decide(BranchOf::Rule(rule.index), reason);
                    self.result.declined.push((DeclinedItem::Rule(RuleId::declared(rule.index)), text));
                }
            }
        }
    }
}
