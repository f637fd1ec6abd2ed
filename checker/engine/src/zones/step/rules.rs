//! Evaluates the declared rules over steps, after a command has changed the rows.
//!
//! A step *touches* the row that its command addresses, and the targets of each `also`.

use super::SymbolicStep;
use super::effects::TouchedRows;
use crate::rules::RuleId;
use crate::state_graph::Delivery;
use crate::zones::branch::{BranchOf, DeclinedItem};
use crate::zones::symbolic::Surroundings;
use selvedge_spec::interpret::{Scope, Value, World};
use selvedge_spec::ir::{OutcomeId, RuleBody, Sides, StepBody};

impl<'a> SymbolicStep<'a, '_> {
    /// Evaluates the declared rules over steps on each touched row to which they apply.
    pub(super) fn evaluate_step_rules(&mut self, answer: OutcomeId, touched: &TouchedRows, after: &World) {
        let input = self.input;
        for rule in &input.step_rules {
            let RuleBody::Step(body) = &input.task.system.rules[rule.index].body else { continue };
            for (entity, key) in touched.iter().filter(|(entity, _)| *entity == body.entity) {
                let before = self.from.rows.row(*entity, key).is_some();
                if !body.applies(Sides { before, after: after.row(*entity, key).is_some() }) {
                    continue;
                }

                let scope = if touched.is_addressed(*entity, key) {
                    self.scope_of_addressed_row(body, answer, key, after)
                } else {
                    self.scope_of_target(body, key, after)
                };
                let Some(scope) = scope else { continue };

                let at = Surroundings::new(scope, after).with_old_basis(matches!(self.way, Delivery::Late(_)));
                if let Err(reason) = self.result.add_rule(&mut self.symbolic, *rule, &at) {
                    let text = input.cannot_decide(BranchOf::Rule(rule.index), reason);
                    self.result.declined.push((DeclinedItem::Rule(RuleId::declared(rule.index)), text));
                }
            }
        }
    }

    /// Returns the scope of a rule on the addressed row; `None` if the rule names another command or outcome, or reads
    /// a basis that is absent.
    fn scope_of_addressed_row<'w>(
        &self,
        rule: &StepBody,
        answer: OutcomeId,
        key: &Value,
        after: &'w World,
    ) -> Option<Scope<'w>>
    where
        'a: 'w,
    {
        let system = &*self.input.task.system;
        let (id, values) = &self.input.task.commands[self.command_index];
        let row_before = self.from.rows.row(rule.entity, key);
        let (basis, is_gone) = if let Delivery::Late(index) = self.way {
            let flight = &self.from.in_flight[index];
            (flight.basis.as_deref(), flight.is_gone)
        } else {
            // The sender of a command that was never in flight has seen the current row.
            (row_before, false)
        };

        let selects_step = rule.command.is_none_or(|it| it == *id) && rule.outcome.is_none_or(|it| it == answer);
        if !selects_step || (basis.is_none() && rule.reads_basis()) {
            return None;
        }

        let scope = Scope::step(system, after, rule.entity, row_before, after.row(rule.entity, key));
        Some(scope.with_command(system.command(*id), values).with_basis(basis, is_gone))
    }

    /// Returns the scope of a rule on the target of an `also`; `None` if the rule names a command or reads the basis.
    fn scope_of_target<'w>(&self, rule: &StepBody, key: &Value, after: &'w World) -> Option<Scope<'w>>
    where
        'a: 'w,
    {
        if rule.command.is_some() || rule.reads_basis() {
            return None;
        }

        let row_before = self.from.rows.row(rule.entity, key);
        Some(Scope::step(&self.input.task.system, after, rule.entity, row_before, after.row(rule.entity, key)))
    }
}
