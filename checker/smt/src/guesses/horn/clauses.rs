//! Lists the clauses for a goal: one for each way in which a row comes about, and one for each way in which the goal
//! can break.
//!
//! A clause of the first kind says that a step leads to a reachable row, and one of the second that no reachable row
//! breaks the goal in this way. A solution for "reachable" that satisfies all clauses is a guessed invariant, which the
//! induction then proves.

use super::builder::{GuardedStep, violation_of_condition};
use super::{ElementLimit, HornClause, RowTuple};
use selvedge_spec::ir::{Change, CommandId, Effect, Expr, FieldId, ListEdit, OutcomeId, StepBody, Target, ValueExpr};

/// A statement about each row of an entity.
pub enum RowGoal<'g> {
    /// Each row satisfies this condition.
    Condition(Expr),
    /// The steps that a rule selects give its condition this value.
    Step(&'g StepBody, bool),
    /// Each element of a list in the row is at least, or at most, a constant.
    Elements(ElementLimit),
}

/// The facts that may be assumed of each row.
#[derive(Clone, Default)]
pub struct RowFacts {
    pub conditions: Vec<Expr>,
    pub limits: Vec<ElementLimit>,
}

/// A change that an outcome makes to a row.
pub(super) struct DeclaredChange<'s> {
    pub(super) command: CommandId,
    pub(super) outcome: OutcomeId,
    pub(super) change: Change<'s>,
    /// The target of its `also`; `None` for the row to which the command is addressed.
    pub(super) target: Option<&'s Target>,
}

impl<'s> RowTuple<'s> {
    /// Returns the clauses of both kinds for a goal. Each may assume the `known` facts.
    pub fn clauses(&self, known: &RowFacts, goal: &RowGoal<'_>) -> Vec<HornClause> {
        let mut clauses = Vec::new();
        for declared in self.declared_changes() {
            let step = GuardedStep::new(self, known, &declared);
            match declared.change.effect {
                Effect::Update | Effect::Move(_) => {
                    clauses.extend(violations(goal, &step, &declared));
                    clauses.push(step.into_transition());
                }
                // A creation starts from no row, so no invariant of the row could help to exclude a violation.
                Effect::Create(_) => clauses.push(step.into_transition()),
                Effect::Keep | Effect::Reject { .. } => clauses.extend(violations(goal, &step, &declared)),
                // No row results. A violation by the deletion gets no clause, which can only make the guess too weak.
                Effect::Delete => {}
            }
        }

        if let RowGoal::Condition(condition) = goal {
            clauses.push(violation_of_condition(self, known, condition));
        }
        clauses
    }

    /// Lists the changes of all outcomes to rows of the entity.
    fn declared_changes(&self) -> Vec<DeclaredChange<'s>> {
        let mut found = Vec::new();
        for (index, command) in self.system.commands.iter().enumerate() {
            for id in command.outcome_ids() {
                let outcome = command.outcome(id);
                // `changes` has that of the addressed row first.
                let targets = [None].into_iter().chain(outcome.also.iter().map(|also| Some(&also.target)));
                for (change, target) in outcome.changes(command.entity).zip(targets) {
                    if change.entity == self.entity {
                        found.push(DeclaredChange { command: CommandId(index), outcome: id, change, target });
                    }
                }
            }
        }
        found
    }
}

/// Lists the clauses in which a step on an existing row breaks a goal.
fn violations(goal: &RowGoal<'_>, step: &GuardedStep<'_>, declared: &DeclaredChange<'_>) -> Vec<HornClause> {
    match goal {
        RowGoal::Step(rule, value) if applies_to(rule, declared) => {
            vec![step.clone().into_violation_of_rule(&rule.condition, *value)]
        }
        RowGoal::Elements(limit) => {
            let added = added_elements(&declared.change, limit.field);
            added.into_iter().map(|element| step.clone().into_violation_of_limit(*limit, element)).collect()
        }
        RowGoal::Step(..) | RowGoal::Condition(_) => Vec::new(),
    }
}

fn applies_to(rule: &StepBody, declared: &DeclaredChange<'_>) -> bool {
    rule.command.is_none_or(|named| named == declared.command)
        && rule.outcome.is_none_or(|named| named == declared.outcome)
}

/// Lists the elements that a change appends to the list in a field, or inserts into it.
fn added_elements<'s>(change: &Change<'s>, field: FieldId) -> Vec<&'s ValueExpr> {
    let mut added = Vec::new();
    for value in change.sets.iter().filter(|set| set.field == field).flat_map(|set| set.value.alternatives()) {
        if let ValueExpr::List(_, edits) = value {
            added.extend(edits.iter().filter(|(edit, _)| *edit != ListEdit::Remove).map(|(_, element)| element));
        }
    }
    added
}
