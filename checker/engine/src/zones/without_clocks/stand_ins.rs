//! Turns rows of the system without clocks into a shape.
//!
//! Each stand-in becomes a placeholder:
//!
//! ```text
//! rows    Hold[1] { seats: 2, expires: <stand-in> }
//! shape   Hold[1] { seats: 2, expires: <placeholder for the slot of Hold[1].expires> }
//! ```

use crate::zones::placeholder::{Placeholder, Referent};
use crate::zones::shape::{Shape, ShapeId};
use crate::zones::shapes::Shapes;
use selvedge_spec::WithoutClocks;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::FieldId;

/// Returns the shape that has a slot for each number and each instant in a timed field of these rows.
pub(super) fn with_any_values(shapes: &mut Shapes, untimed: &WithoutClocks, rows: &World) -> ShapeId {
    let mut shape = Shape::new(rows.clone(), Vec::new());
    for (entity, row) in rows.all_rows() {
        let mut row = row.clone();
        for (field, value) in row.fields.iter_mut().enumerate() {
            if untimed.timed_fields.contains(&(entity, FieldId(field))) {
                *value = value.as_ref().map(with_placeholders);
            }
        }

        // Each of these placeholders now gets the slot of its position in the row.
        let row = shapes.with_own_slots(entity, &row, |slot, _| shape.slots.push(slot));
        shape.rows.put(entity, row);
    }

    shape.slots.sort_unstable();
    shapes.number_shape(shape)
}

/// Replaces each number and each instant by a placeholder that has no slot yet, which is `Referent::Forgotten`.
fn with_placeholders(value: &Value) -> Value {
    let placeholder = |is_instant| Placeholder { referent: Referent::Forgotten, is_instant }.value();
    match value {
        Value::Int(_) => placeholder(false),
        Value::Timestamp(_) => placeholder(true),
        Value::Record(fields) => Value::Record(fields.iter().map(|it| it.as_ref().map(with_placeholders)).collect()),
        Value::List(items) => Value::List(items.iter().map(with_placeholders).collect()),
        Value::Bool(_) | Value::Text(_) | Value::Json(_) | Value::Variant(_) => value.clone(),
    }
}
