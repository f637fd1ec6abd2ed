//! Lists the clauses for a goal: one for each way in which a row comes about, and one for each way in which the goal
//! can break.
//!
//! The *goal* is the statement to prove. A clause of the first kind says that a step leads to a reachable row, and one
//! of the second that no reachable row breaks the goal in this way. A solution for "reachable" that satisfies all
//! clauses is a guessed invariant, which the induction then proves.

use super::builder::{GuardedStep, violation_of_condition};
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

                    let step = GuardedStep::new(self, known, command, index, &change, target);
                    clauses.extend(violations(goal, &step, (CommandId(id), OutcomeId(index)), &change));
                    if !matches!(change.effect, Effect::Keep | Effect::Reject { .. }) {
                        clauses.push(step.into_transition());
                    }
                }
            }
        }

        if let RowGoal::Condition(condition) = goal {
            clauses.push(violation_of_condition(self, known, condition));
        }
        clauses
    }
}

/// Lists the clauses in which a step breaks a goal. A creation gets none: it starts from no row, so no invariant of the
/// row could help to satisfy such a clause.
fn violations(
    goal: &RowGoal<'_>,
    step: &GuardedStep<'_>,
    (command, outcome): (CommandId, OutcomeId),
    change: &Change<'_>,
) -> Vec<HornClause> {
    let mut clauses = Vec::new();
    match goal {
        _ if change.effect.creates() => {}
        RowGoal::Step(rule, value)
            if rule.command.is_none_or(|it| it == command) && rule.outcome.is_none_or(|it| it == outcome) =>
        {
            clauses.push(step.clone().into_violation_of_rule(&rule.condition, *value));
        }
        RowGoal::Elements(limit) => {
            for set in change.sets.iter().filter(|set| set.field == limit.field) {
                let ValueExpr::List(_, edits) = &set.value else { continue };
                for (_, element) in edits.iter().filter(|(edit, _)| *edit != ListEdit::Remove) {
                    clauses.push(step.clone().into_violation_of_limit(*limit, element));
                }
            }
        }
        RowGoal::Step(..) | RowGoal::Condition(_) => {}
    }
    clauses
}
