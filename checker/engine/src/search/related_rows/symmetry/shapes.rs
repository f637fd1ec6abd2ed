//! The *shape* of a value: the places within it, with records and lists taken apart.
//!
//! Only a place whose values a renaming may swap counts. For example, a row of `Booking` with a key, a field
//! `seats: List<Int>` and a field `is_paid: Bool` has the shape `Record[Scalar(0), List(Scalar(2)), Fixed]`.

use crate::support::fast_map::hash;
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::StateId;
use std::sync::Arc;

/// The number of a place. A *sort*, a set of places that are renamed together, has the number of its first place.
pub(super) type PlaceNumber = usize;

/// The places within a value.
#[derive(Clone, Debug)]
pub(super) enum ValueShape {
    /// No renaming changes the value: it is a Boolean or a state, or it is computed.
    Fixed,
    Scalar(PlaceNumber),
    /// A record. Further fields are [`ValueShape::Fixed`].
    Record(Arc<[ValueShape]>),
    List(Arc<ValueShape>),
    Set(Arc<ValueShape>),
}

impl ValueShape {
    /// Returns the shape of a record's field.
    pub(super) fn field(&self, index: usize) -> &Self {
        if let Self::Record(fields) = self { fields.get(index).unwrap_or(&Self::Fixed) } else { &Self::Fixed }
    }

    /// Returns the shape of a row's key. See [`row_to_record`] for the layout.
    pub(super) fn row_key(&self) -> &Self {
        self.field(0)
    }

    /// Returns the shape of a row's field with this index.
    pub(super) fn row_field(&self, index: usize) -> &Self {
        self.field(index + 1)
    }

    /// Returns all places.
    pub(super) fn places(&self) -> Vec<PlaceNumber> {
        match self {
            Self::Fixed => Vec::new(),
            Self::Scalar(place) => vec![*place],
            Self::Record(fields) => fields.iter().flat_map(Self::places).collect(),
            Self::List(element) | Self::Set(element) => element.places(),
        }
    }

    /// Replaces each scalar for which `rename` returns another one.
    pub(super) fn renamed(&self, value: &Value, rename: &impl Fn(PlaceNumber, &Value) -> Option<Value>) -> Value {
        match (self, value) {
            (Self::Scalar(place), _) => rename(*place, value).unwrap_or_else(|| value.clone()),
            (Self::Record(_), Value::Record(fields)) => {
                let fields = fields.iter().enumerate();
                let renamed = fields.map(|(index, field)| Some(self.field(index).renamed(field.as_ref()?, rename)));
                Value::Record(renamed.collect())
            }
            (Self::List(element) | Self::Set(element), Value::List(items)) => {
                let mut items: Vec<Value> = items.iter().map(|item| element.renamed(item, rename)).collect();
                if matches!(self, Self::Set(_)) {
                    items.sort();
                }
                Value::List(items.into())
            }
            _ => value.clone(),
        }
    }

    /// Calls `visit` with the place and the value of each scalar.
    pub(super) fn visit_scalars(&self, value: &Value, mut visit: impl FnMut(PlaceNumber, &Value)) {
        self.visit(value, 0, &mut |place, scalar, _| visit(place, scalar));
    }

    /// Calls `visit` with the place and the value of each scalar, and with its *role*: a hash of `role` and of the way
    /// to the scalar. No renaming changes a role, because all elements of a set have the same.
    pub(super) fn visit(&self, value: &Value, role: u64, visit: &mut impl FnMut(PlaceNumber, &Value, u64)) {
        match (self, value) {
            (Self::Scalar(place), _) => visit(*place, value, role),
            (Self::Record(shapes), Value::Record(fields)) => {
                for (index, (shape, field)) in shapes.iter().zip(fields.iter()).enumerate() {
                    if let Some(field) = field {
                        shape.visit(field, hash((role, index)), visit);
                    }
                }
            }
            (Self::List(element), Value::List(items)) => {
                items.iter().enumerate().for_each(|(index, item)| element.visit(item, hash((role, index)), visit));
            }
            (Self::Set(element), Value::List(items)) => items.iter().for_each(|item| element.visit(item, role, visit)),
            _ => {}
        }
    }
}

/// Converts a row to a record: the key, the fields, and the state.
pub(super) fn row_to_record(row: &Row) -> Value {
    let state = Some(Value::Variant(row.state.0));
    Value::Record([Some(row.key.clone())].into_iter().chain(row.fields.iter().cloned()).chain([state]).collect())
}

/// Reverses [`row_to_record`].
pub(super) fn record_to_row(record: &Value) -> Row {
    match record {
        Value::Record(all) if let [Some(key), fields @ .., Some(Value::Variant(state))] = &**all => {
            Row { key: key.clone(), state: StateId(*state), fields: fields.to_vec() }
        }
        _ => unreachable!("the record was a row"),
    }
}
