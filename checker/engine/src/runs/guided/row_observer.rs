//! Observes the rows after a step, so that the guided search keeps the paths to worlds of a new shape.
//!
//! Take a world with an `Open` team and two `Active` members that refer to it. The observations are "one team is
//! `Open`", "two members are `Active`" and, for each member, "an `Active` member refers to an `Open` team". Each is
//! appended to a list as a [`Sighting`], and a path is kept if it is the first with such a sighting.

use super::features::{Sighting, StepFact};
use selvedge_spec::interpret::{Row, Value, World};
use selvedge_spec::ir::{EntityId, Expr, FieldId, Root, StateId, System, Type, add_fields};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The constants that may limit the length of a list. Random runs reach shorter lists, and longer ones cost too much.
const LIST_LIMITS: RangeInclusive<i128> = 8..=256;

pub(super) struct RowObserver<'a> {
    system: &'a System,
    /// The length from which a list counts as long. It is the greatest constant that may limit a length, even if no
    /// condition asks for that length.
    long_list: Option<usize>,
    /// The fields that undecided rules about single rows read.
    watched_fields: BTreeSet<(EntityId, FieldId)>,
}

impl<'a> RowObserver<'a> {
    pub(super) fn new(system: &'a System, constants: &[Value]) -> Self {
        let limits = constants.iter().filter_map(|constant| match constant {
            Value::Int(number) if LIST_LIMITS.contains(number) => usize::try_from(*number).ok(),
            _ => None,
        });
        Self { system, long_list: limits.max(), watched_fields: BTreeSet::new() }
    }

    /// Replaces the watched fields by those that the conditions of the undecided rules read.
    pub(super) fn watch<'c>(&mut self, conditions: impl Iterator<Item = &'c Expr>) {
        self.watched_fields = conditions.flat_map(fields_of_single_row).collect();
    }

    /// Observes the fields of all rows, and the number of rows in each state.
    pub(super) fn observe_world(&self, world: &World, sightings: &mut Vec<Sighting>) {
        for entity in (0..self.system.entities.len()).map(EntityId) {
            let mut counts = vec![0; self.system.entity(entity).states.len()];
            for row in world.rows(entity) {
                counts[row.state.0] += 1;
                self.observe_fields(world, entity, row, sightings);
            }
            for (state, count) in counts.into_iter().enumerate().filter(|(_, count)| *count > 0) {
                sightings.push(StepFact::RowCount { entity, state: StateId(state), count }.sighting());
            }
        }
    }

    fn observe_fields(&self, world: &World, entity: EntityId, row: &Row, sightings: &mut Vec<Sighting>) {
        let state = row.state;
        for (index, (declared, value)) in self.system.entity(entity).fields.iter().zip(&row.fields).enumerate() {
            let field = FieldId(index);
            if let (Type::Ref(target), Some(key)) = (&declared.ty, value) {
                let target_state = world.row(*target, key).map(|named| named.state);
                sightings.push(StepFact::Reference { entity, state, field, target_state }.sighting());
            }
            // A fee that is 0 in every run makes many a false invariant look true.
            if let Some(Value::Int(1..)) = value {
                sightings.push(StepFact::PositiveNumber { entity, state, field }.sighting());
            }
            if let (Some(Value::List(elements)), Some(long)) = (value, self.long_list) {
                let missing = long.saturating_sub(elements.len());
                sightings.push(StepFact::ListLength { entity, field, missing }.sighting());
            }
        }
    }

    /// Compares each watched number of a row with its other numbers. A fault often puts two counters out of step long
    /// before a rule breaks.
    pub(super) fn observe_number_orders(&self, entity: EntityId, row: &Row, sightings: &mut Vec<Sighting>) {
        let state = row.state;
        for &(_, field) in self.watched_fields.iter().filter(|(own, _)| *own == entity) {
            let Some(Value::Int(watched)) = &row.fields[field.0] else { continue };
            for (index, value) in row.fields.iter().enumerate().filter(|(index, _)| *index != field.0) {
                if let Some(Value::Int(number)) = value {
                    let order = watched.cmp(number);
                    sightings
                        .push(StepFact::NumberOrder { entity, state, field, other: FieldId(index), order }.sighting());
                }
            }
        }
    }
}

/// Lists the fields that a condition reads, if it is about each row by itself.
fn fields_of_single_row(condition: &Expr) -> Vec<(EntityId, FieldId)> {
    let Expr::Quantified { entity, body, .. } = condition else { return Vec::new() };
    let mut fields = BTreeSet::new();
    if !body.relates_rows() {
        add_fields(body, &Root::Bound(0), &mut fields);
    }
    fields.into_iter().map(|field| (*entity, field)).collect()
}
