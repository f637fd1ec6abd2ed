//! Limits the numbers that depend on the clock to the values that their fields can have.
//!
//! Such a number, for example a stored `now - placed`, has a variable (a *slot*). A zone may allow it values that its
//! type excludes. No real run has them, so no step must be executed with them.

use crate::zones::location::TimedLocation;
use crate::zones::shape::{Shapes, TimeSlot};
use crate::zones::zone::{Constraint, FIRST_SLOT, ZERO, ZoneVariable};
use selvedge_spec::ir::{Entity, Known, System, Type, TypeKind};

/// Lists the constraints that types and facts put on the numbers in the slots of a location.
pub(super) fn ranges(system: &System, shapes: &Shapes, location: &TimedLocation) -> Vec<Constraint> {
    let mut constraints = Vec::new();
    for (variable, slot) in (FIRST_SLOT..).zip(&location.shape.slots) {
        let TimeSlot::Stored { entity: entity_id, key, position } = shapes.slot(*slot) else { continue };
        let entity = system.entity(*entity_id);

        let mut ty = type_at(system, entity, position);
        while let Type::Named(type_id) = ty
            && let TypeKind::Newtype(base, range) = &system.type_def(*type_id).kind
        {
            if let Some(range) = range {
                constraints.extend(range_constraints(variable, range.low, range.high));
            }
            ty = base;
        }

        let facts = location.shape.rows.row(*entity_id, key).and_then(|row| entity.facts[row.state.0].as_ref());
        if let Some(Known::Int(set)) = facts.map(|facts| &facts.fields[position[0]].value)
            && let Some((low, _)) = set.ranges.first()
            && let Some((_, high)) = set.ranges.last()
        {
            constraints.extend(range_constraints(variable, *low, *high));
        }
    }

    constraints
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
fn range_constraints(variable: ZoneVariable, low: i64, high: i64) -> [Constraint; 2] {
    [
        Constraint { left: variable, right: ZERO, most: high },
        Constraint { left: ZERO, right: variable, most: low.saturating_neg() },
    ]
}
