//! The fields that decide whether a row keeps waiting (its cone of influence).
//!
//! Take `poll: any => set { polls = min(self.polls + 1, 4_294_967_295) }`, and no guard that reads `polls`. A run repeats no
//! row for billions of steps. But once it repeats the state and the other fields, the same commands get the same answers again.
//!
//! A row *waits* while it has met the premise of a liveness rule, and not yet its *goal*, the condition that the rule
//! promises.

use crate::rules::row_liveness::RowLiveness;
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{Command, CommandId, Effect, Expr, FieldId, Outcome, Root, StateId, add_fields, operands};
use std::collections::BTreeSet;

/// A set of fields that is closed under influence: these fields, the state and the input of a command together
/// determine these fields and the state after the command.
pub(super) struct Cone {
    pub(super) fields: BTreeSet<FieldId>,
    /// The other fields that the commands write.
    pub(super) ignored: BTreeSet<FieldId>,
}

impl Cone {
    /// Returns the smallest cone with some fields and those of the goal, for a row that gets these commands in these states.
    /// Returns `None` if the clock has an influence.
    pub(super) fn new(
        rule: RowLiveness<'_>,
        commands: &BTreeSet<CommandId>,
        states: &BTreeSet<StateId>,
        mut fields: BTreeSet<FieldId>,
    ) -> Option<Self> {
        // The rule is `all x in E: P leads to Q`. Its goal reads the row as `x`, the first bound variable.
        add_fields(rule.goal, &Root::Bound(0), &mut fields);
        for due in rule.timers().filter_map(|id| rule.system.command(id).due.as_ref()) {
            add_fields(&due.condition, &Root::Row, &mut fields);
        }

        let outcomes_by_command: Vec<_> =
            commands.iter().map(|id| possible_outcomes(rule.system.command(*id), states)).collect();
        loop {
            let known = fields.len();
            for outcomes in &outcomes_by_command {
                for expr in influences(outcomes, &fields) {
                    if expr.reads_clock() {
                        return None;
                    }
                    add_fields(&expr, &Root::Row, &mut fields);
                }
            }
            if fields.len() == known {
                let written = outcomes_by_command.iter().flatten().flat_map(|outcome| written(outcome));
                return Some(Self { ignored: written.filter(|field| !fields.contains(field)).collect(), fields });
            }
        }
    }

    /// Returns a row without the fields outside the cone.
    pub(super) fn part_of(&self, row: &Row) -> Row {
        let mut part = row.clone();
        for (index, value) in part.fields.iter_mut().enumerate() {
            if !self.fields.contains(&FieldId(index)) {
                *value = None;
            }
        }
        part
    }

    /// Returns true if a command has an outcome that may change the cone of a row in a state.
    pub(super) fn is_affected_by(&self, command: &Command, state: StateId) -> bool {
        possible_outcomes(command, &[state].into()).iter().any(|outcome| affects(outcome, &self.fields))
    }
}

/// Lists the guards and the assigned values that decide the effect of a command's outcomes on the state and on
/// `fields`.
fn influences(outcomes: &[&Outcome], fields: &BTreeSet<FieldId>) -> Vec<Expr> {
    if !outcomes.iter().any(|outcome| affects(outcome, fields)) {
        return Vec::new();
    }
    let guards = outcomes.iter().filter_map(|outcome| outcome.guard.clone());
    let sets = outcomes.iter().flat_map(|outcome| &outcome.sets).filter(|set| fields.contains(&set.field));
    guards.chain(sets.flat_map(|set| operands(&set.value))).collect()
}

fn affects(outcome: &Outcome, fields: &BTreeSet<FieldId>) -> bool {
    matches!(outcome.effect, Effect::Move(_) | Effect::Delete) || written(outcome).any(|field| fields.contains(&field))
}

fn written(outcome: &Outcome) -> impl Iterator<Item = FieldId> {
    outcome.sets.iter().map(|set| set.field).chain(outcome.clears.iter().copied())
}

/// Lists the outcomes whose guards do not plainly exclude a row in these states.
fn possible_outcomes<'c>(command: &'c Command, states: &BTreeSet<StateId>) -> Vec<&'c Outcome> {
    command
        .outcomes
        .iter()
        .filter(|outcome| outcome.guard.as_ref().is_none_or(|guard| !excludes(guard, states)))
        .collect()
}

fn excludes(guard: &Expr, states: &BTreeSet<StateId>) -> bool {
    match guard {
        Expr::All(parts) => parts.iter().any(|part| excludes(part, states)),
        Expr::In(Root::Row, allowed) => allowed.is_disjoint(states),
        Expr::Exists(Root::Row, exists) => !exists,
        _ => false,
    }
}
