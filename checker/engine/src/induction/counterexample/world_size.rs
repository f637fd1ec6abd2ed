//! Chooses the number of rows of each entity for a small world in which a step may break a claim.

use crate::induction::claims::InductiveClaim;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::ir::{EntityId, Type};
use selvedge_spec::places::ValuePlaces;
use std::collections::BTreeSet;

/// The maximum number of rows of each entity that a step and a claim name in a small world.
const MAX_NAMED: usize = 3;

/// Returns the number of rows of each entity that a script needs. The script asks for a step that breaks the claim
/// among any number of rows. Each entity gets `spare` further rows, except for the hidden ones that stand for messages.
pub(in crate::induction) fn rows_for_step(
    script: &SmtScript<'_>,
    claim: &InductiveClaim<'_>,
    spare: usize,
) -> Vec<usize> {
    let system = script.places.system;
    let involved = involved_entities(script, claim);

    let mut counts = Vec::new();
    for entity in (0..system.entities.len()).map(EntityId) {
        let mut rows = script.worlds.domain.named[entity.0].len().min(MAX_NAMED);
        // A count or a sum also depends on rows that no key names.
        if script.sums_over(entity) {
            rows += 1;
        }
        if involved.contains(&entity) {
            rows = rows.max(1);
        }
        if !system.is_hidden(entity) {
            rows += spare;
        }
        counts.push(rows);
    }
    counts
}

/// Collects the entities that a script or a claim reads, and all to which references lead from these.
fn involved_entities(script: &SmtScript<'_>, claim: &InductiveClaim<'_>) -> BTreeSet<EntityId> {
    let entities = || (0..script.places.system.entities.len()).map(EntityId);
    // A claim about steps has no entities of its own (`None`), because they depend on the step.
    let mut involved = claim.entities().unwrap_or_default();
    involved.extend(entities().filter(|entity| script.worlds.is_read[entity.0]));

    let mut waiting: Vec<_> = involved.iter().copied().collect();
    while let Some(from) = waiting.pop() {
        for to in entities() {
            if refers_to(script.places, from, to) && involved.insert(to) {
                waiting.push(to);
            }
        }
    }
    involved
}

/// Returns true if a row of one entity stores a reference to another entity, or a value of the named type of its keys.
fn refers_to(places: &ValuePlaces<'_>, from: EntityId, to: EntityId) -> bool {
    places.entities[from.0].iter().any(|place| match &places.all[place].ty {
        Type::Ref(target) => *target == to,
        ty => matches!(ty, Type::Named(_)) && ty == places.system.identity(to),
    })
}
