//! Groups of entities that have nothing to do with each other.

use super::fixed_rows::EntityReads;
use selvedge_spec::ir::{EntityId, System};
use std::collections::BTreeSet;

/// Divides the entities into the smallest groups such that no command reads, changes or sends a message to the rows of
/// another group than its own.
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
