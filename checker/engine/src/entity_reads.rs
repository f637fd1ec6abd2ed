//! The entities on which a condition, a command or a rule depends.

#![deny(clippy::wildcard_enum_match_arm)]

use selvedge_spec::ir::{EntityId, Expr, Outcome, Read, Rule, RuleBody, System, Target, operands};
use std::collections::BTreeSet;

/// The entities that expressions read by key or through a quantifier.
#[derive(Default)]
pub(crate) struct EntityReads(pub(crate) BTreeSet<EntityId>);

impl EntityReads {
    /// Adds the reads of an outcome. It has expressions in three places: its guard, the values that it writes, emits or
    /// reports (`sources`), and the choice of rows after `also`. An entity that it only addresses or changes is not
    /// added.
    pub(crate) fn outcome(&mut self, outcome: &Outcome) {
        outcome.guard.iter().for_each(|guard| self.expr(guard));
        outcome.sources().flat_map(operands).for_each(|operand| self.expr(&operand));
        for also in &outcome.also {
            match &also.target {
                Target::One(lookup) => self.expr(&Expr::Path(lookup.key.clone())),
                Target::Each { condition, .. } => self.expr(condition),
            }
        }
    }

    /// Adds the entities on which the rows of these depend, until there are no more: all that a command addresses or
    /// reads, if it addresses or changes one of them.
    fn add_dependencies(&mut self, system: &System) {
        let mut known = 0;
        while known < self.0.len() {
            known = self.0.len();
            for command in &system.commands {
                let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
                if changes.any(|change| self.0.contains(&change.entity)) {
                    self.0.insert(command.entity);
                    command.outcomes.iter().for_each(|outcome| self.outcome(outcome));
                }
            }
        }
    }

    pub(crate) fn expr(&mut self, expr: &Expr) {
        self.0.extend(expr.reads().into_iter().filter_map(Read::related_entity));
    }
}

/// Returns an entity that no command creates and on which a rule depends. A built-in rule (`None`) depends on all.
///
/// Such an entity has only the first rows of one bound, so a proof that depends on it says nothing about another
/// number.
pub(crate) fn fixed_entity(system: &System, rule: Option<&Rule>) -> Option<EntityId> {
    let mut reads = EntityReads::default();
    match rule.map(|rule| &rule.body) {
        Some(RuleBody::World(condition)) => reads.expr(condition),
        Some(RuleBody::Step(body)) => {
            reads.0.insert(body.entity);
            reads.expr(&body.condition);
        }
        Some(RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState) | None => {
            reads.0.extend((0..system.entities.len()).map(EntityId));
        }
    }

    reads.add_dependencies(system);
    reads.0.into_iter().find(|entity| !system.creates_rows(*entity))
}

/// Divides the entities into the smallest groups such that no command reads, changes or sends a message to the rows of
/// another group than its own. An entity that no command touches is in no group.
///
/// `changes` always includes the addressed row, even if the outcome keeps it. That covers a `due` clause and the inputs
/// after `reads`, which use no other row.
pub(crate) fn related_groups(system: &System) -> Vec<BTreeSet<EntityId>> {
    let mut groups: Vec<BTreeSet<EntityId>> = Vec::new();
    for command in &system.commands {
        let mut related = EntityReads::default();
        for outcome in &command.outcomes {
            related.outcome(outcome);
            related.0.extend(outcome.changes(command.entity).map(|change| change.entity));
            for emission in outcome.emissions() {
                let receivers = system.commands.iter().filter(|receiver| receiver.comes_from(emission.event));
                related.0.extend(receivers.map(|receiver| receiver.entity));
            }
        }

        join(&mut groups, related.0);
    }
    groups
}

/// Makes one group of some entities and all groups that have any of them.
pub(crate) fn join(groups: &mut Vec<BTreeSet<EntityId>>, mut group: BTreeSet<EntityId>) {
    for overlapping in groups.extract_if(.., |other| !other.is_disjoint(&group)).collect::<Vec<_>>() {
        group.extend(overlapping);
    }
    groups.push(group);
}

/// Returns the deepest nesting of quantifiers, counts and sums over rows.
pub(crate) fn quantifier_depth(expr: &Expr) -> u32 {
    let mut deepest = 0;
    expr.for_each_child(|child, role| deepest = deepest.max(quantifier_depth(child) + u32::from(role.bound.is_some())));
    deepest
}
