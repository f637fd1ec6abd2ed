//! Limits the numbers that depend on the clock to the values that their fields can have.
//!
//! Say that a row stores `now - placed` in a field with the range 0 to 60,000. The row then has only a placeholder
//! there, and the zone has a variable for its value. A zone may be too large, and allow 70,000. No real run has that
//! value, so no step may be executed with it.
//!
//! A *fact* can narrow the range further: it is what the static analysis knows of a field in one state.

use crate::zones::location::TimedLocation;
use crate::zones::shape::TimeSlot;
use crate::zones::shapes::Shapes;
use crate::zones::zone::{Constraint, ZERO, ZoneVariable};
use selvedge_spec::ir::{Entity, Known, StateId, System, Type, TypeKind};

/// Lists the constraints that types and facts put on the variables of a location, whose `shape` has the rows with
/// their placeholders.
pub(super) fn ranges(system: &System, shapes: &Shapes, location: &TimedLocation) -> Vec<Constraint> {
    let mut constraints = Vec::new();
    for (slot, variable) in location.shape.slot_variables() {
        let TimeSlot::Stored { entity: entity_id, key, position } = shapes.slot(slot) else { continue };
        let entity = system.entity(*entity_id);

        add_ranges_of_type(&mut constraints, system, type_at(system, entity, position), variable);
        if let Some(row) = location.shape.rows.row(*entity_id, key) {
            add_range_of_fact(&mut constraints, entity, row.state, position[0], variable);
        }
    }
    constraints
}

/// Adds the range of a newtype, and those of the newtypes on which it is based.
fn add_ranges_of_type<'s>(
    constraints: &mut Vec<Constraint>,
    system: &'s System,
    mut ty: &'s Type,
    variable: ZoneVariable,
) {
    while let Type::Named(type_id) = ty
        && let TypeKind::Newtype(base, limit) = &system.type_def(*type_id).kind
    {
        if let Some(range) = limit.range() {
            constraints.extend(range_constraints(variable, range.low, range.high));
        }
        ty = base;
    }
}

/// Adds the least and the greatest value that an integer field can have in a state. A zone cannot express the gaps.
fn add_range_of_fact(
    constraints: &mut Vec<Constraint>,
    entity: &Entity,
    state: StateId,
    field: usize,
    variable: ZoneVariable,
) {
    if let Some(facts) = &entity.facts[state.0]
        && let Known::Int(set) = &facts.fields[field].value
        && let Some((low, _)) = set.ranges.first()
        && let Some((_, high)) = set.ranges.last()
    {
        constraints.extend(range_constraints(variable, *low, *high));
    }
}

/// Returns the type at a position in a row: the index of a field, and then those within records and lists.
fn type_at<'s>(system: &'s System, entity: &'s Entity, position: &[usize]) -> &'s Type {
    let mut ty = &entity.fields[position[0]].ty;
    for index in &position[1..] {
        ty = match (system.underlying_type(ty), system.underlying_kind(ty)) {
            (Type::List(element), _) => element,
            (_, Some(TypeKind::Record(fields))) => &fields[*index].ty,
            _ => ty,
        };
    }
    ty
}

/// Returns the constraints `low <= variable <= high`.
fn range_constraints(variable: ZoneVariable, low: i128, high: i128) -> [Constraint; 2] {
    // The greatest `i64` is no limit.
    let [low, high] = [low, high].map(|end| i64::try_from(end).unwrap_or(i64::MAX));
    [
        Constraint { left: variable, right: ZERO, most: high },
        Constraint { left: ZERO, right: variable, most: low.saturating_neg() },
    ]
}
