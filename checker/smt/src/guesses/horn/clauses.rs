//! Lists the clauses for a goal: one for each way in which a row comes about, and one for each way in which the goal can break.

use super::builder::ClauseBuilder;
use super::{ElementLimit, HornClause, RowTuple};
use selvedge_spec::ir::{Change, CommandId, Effect, Expr, ListEdit, OutcomeId, StepBody, ValueExpr};

/// A statement about each row of an entity.
pub enum RowGoal<'g> {
    Condition(Expr),
    /// The steps that a rule selects give its condition this value.
    Step(&'g StepBody, bool),
    Elements(ElementLimit),
}

/// The facts that may be assumed of each row.
#[derive(Clone, Default)]
pub struct RowFacts {
    pub conditions: Vec<Expr>,
    pub limits: Vec<ElementLimit>,
}

impl RowTuple<'_> {
    /// Returns clauses that can be satisfied if a goal is true.
    pub fn clauses(&self, known: &RowFacts, goal: &RowGoal<'_>) -> Vec<HornClause> {
        let mut clauses = Vec::new();
        for (id, command) in self.system.commands.iter().enumerate() {
            for (index, outcome) in command.outcomes.iter().enumerate() {
                let targets = [None].into_iter().chain(outcome.also.iter().map(|also| Some(&also.target)));
                for (change, target) in outcome.changes(command.entity).zip(targets) {
                    if change.entity != self.entity || matches!(change.effect, Effect::Delete) {
                        continue;
                    }

                    let mut step = ClauseBuilder::new(self, Some(command), !change.effect.creates(), known);
                    step.select(target);
                    step.answer(&command.outcomes[..index], outcome);
                    clauses.extend(violations(goal, &step, (CommandId(id), OutcomeId(index)), &change));
                    if !matches!(change.effect, Effect::Keep | Effect::Reject { .. }) {
                        let head = step.row_after(&change);
                        clauses.push(step.with_head(Some(head)));
                    }
                }
            }
        }

        if let RowGoal::Condition(condition) = goal {
            let mut clause = ClauseBuilder::new(self, None, true, known);
            let holds = clause.condition(condition);
            clauses.push(clause.into_goal(holds));
        }
        clauses
    }
}

/// Lists the clauses in which a step breaks a goal. A creation needs no invariant, so it has none.
fn violations(
    goal: &RowGoal<'_>,
    step: &ClauseBuilder<'_>,
    (command, outcome): (CommandId, OutcomeId),
    change: &Change<'_>,
) -> Vec<HornClause> {
    let mut clauses = Vec::new();
    match goal {
        _ if change.effect.creates() => {}
        RowGoal::Step(rule, value)
            if rule.command.is_none_or(|it| it == command) && rule.outcome.is_none_or(|it| it == outcome) =>
        {
            let mut clause = step.clone();
            let holds = clause.condition_on_step(&rule.condition, change).has_value(*value);
            clauses.push(clause.into_goal(holds));
        }
        RowGoal::Elements(limit) => {
            for set in change.sets.iter().filter(|set| set.field == limit.field) {
                let ValueExpr::List(_, edits) = &set.value else { continue };
                for (_, element) in edits.iter().filter(|(edit, _)| *edit != ListEdit::Remove) {
                    let mut clause = step.clone();
                    let holds = limit.of_element(clause.value(element));
                    clauses.push(clause.into_goal(holds));
                }
            }
        }
        RowGoal::Step(..) | RowGoal::Condition(_) => {}
    }
    clauses
}
