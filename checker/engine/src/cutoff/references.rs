//! Finds the other rows on which the changes of a row depend.
//!
//! A cutoff drops the commands to all but a few rows from a run. A row that stays must still go through the same
//! changes, so the rows that its guards and values read have to stay too. A run has any number of steps, and so these
//! rows are limited only if each is a *reference*: a lookup whose key is the same in every step of the row.
//!
//! For example, a booking stores `seat` at its creation and never changes it. Then `Seat[self.seat]` is a reference, and
//! each booking needs one seat. If a command could set `seat` again, one booking could depend on any number of seats.
//!
//! The support of an outcome is the rows that have to stay so that it has the same result. It has `lookups`, which know
//! their rows by key, and *counted* rows, of which only the number is known.

#![deny(clippy::wildcard_enum_match_arm)]

use super::condition_support::{SupportAnalysis, blame};
use selvedge_spec::ir::{
    CommandId, Effect, EntityId, Expr, FieldId, Lookup, Outcome, Path, Root, Slot, Step, System, ValueExpr,
};

/// The references of a system whose runs stay runs if rows are dropped.
pub(super) struct References<'a> {
    system: &'a System,
    /// The distinct references of each entity. Their order has no meaning.
    by_entity: Vec<Vec<Lookup>>,
}

impl<'a> References<'a> {
    /// Collects the references of all outcomes, or explains why one of them depends on more than references.
    pub(super) fn new(supports: &SupportAnalysis<'a>) -> Result<Self, String> {
        let system = supports.places.system;
        let mut by_entity = vec![Vec::new(); system.entities.len()];
        for (id, command) in system.commands.iter().enumerate() {
            for (index, outcome) in command.outcomes.iter().enumerate() {
                // A step that changes nothing can be dropped from a run, so the rows that its guard reads need not stay.
                if !outcome.changes_rows() {
                    continue;
                }
                let fail = |reason| blame(command, outcome, reason);
                // Dropping the command to another key would also drop what its `also` does to a row that stays.
                if !outcome.also.is_empty() {
                    return Err(fail("changes several rows"));
                }

                let support = supports.outcome(CommandId(id), index)?;
                let references = &mut by_entity[command.entity.0];
                for lookup in support.lookups.iter().rev() {
                    let reference = as_reference(system, command.entity, outcome, lookup);
                    let reference = reference.ok_or_else(|| fail("can depend on another row each time"))?;
                    if !references.contains(&reference) {
                        references.push(reference);
                    }
                }
                // A row without a known key, such as the witness of a quantifier, can be another one in each step.
                if support.has_counted_rows() {
                    return Err(fail("needs other rows to exist"));
                }
            }
        }
        Ok(Self { system, by_entity })
    }

    /// Lists the references that each row of an entity has.
    pub(super) fn of(&self, entity: EntityId) -> &[Lookup] {
        &self.by_entity[entity.0]
    }

    /// Returns true if a lookup in an outcome reads the same row as one of the references of the addressed entity.
    pub(super) fn cover(&self, entity: EntityId, outcome: &Outcome, lookup: &Lookup) -> bool {
        as_reference(self.system, entity, outcome, lookup).is_some_and(|reference| self.of(entity).contains(&reference))
    }
}

/// Expresses a lookup by a key that is the same in every step of the addressed row; `None` if there is none.
///
/// For example, `Seat[input.seat]` becomes `Seat[self.seat]` if the outcome stores that input, and nothing changes it.
fn as_reference(system: &System, entity: EntityId, outcome: &Outcome, lookup: &Lookup) -> Option<Lookup> {
    let field: FieldId = match (&lookup.key.root, lookup.key.steps.as_slice()) {
        // `Seat[1]`
        (Root::Key(_, key), _) if matches!(**key, Expr::Literal(_)) => return Some(lookup.clone()),
        // `Seat[self.seat]`
        (Root::Row, [Step::Slot(Slot::Field(field))]) => *field,
        // `Seat[input.seat]`
        (Root::Input, _) => field_storing(outcome, &lookup.key)?,
        _ => return None,
    };
    if !is_written_once(system, entity, field) {
        return None;
    }

    let key = Path { root: Root::Row, steps: vec![Step::Slot(Slot::Field(field))] };
    Some(Lookup { entity: lookup.entity, key })
}

/// Returns the first field in which an outcome stores the value of a path unchanged.
fn field_storing(outcome: &Outcome, source: &Path) -> Option<FieldId> {
    outcome.sets.iter().find(|set| set.value == ValueExpr::Path(source.clone())).map(|set| set.field)
}

/// Returns true if a field gets at most one value for each key of its entity in a run. Clearing the field does no harm,
/// because it then names no row at all.
fn is_written_once(system: &System, entity: EntityId, field: FieldId) -> bool {
    system.changes().filter(|change| change.entity == entity).all(|change| match change.effect {
        Effect::Create(_) => true,
        // After a deletion, a new row with the same key can get another value.
        Effect::Delete => false,
        Effect::Move(_) | Effect::Update | Effect::Keep | Effect::Reject { .. } => {
            change.sets.iter().all(|set| set.field != field)
        }
    })
}
