//! The places at which values occur, with records and lists taken apart, and the sorts that they form.
//!
//! A *sort* is a set of places between which the declaration copies or compares values. A renaming treats all places of
//! a sort alike. It permutes the values of the sort that the declaration does not tell apart. (The checks without a
//! bound have places of their own, which lack the elements of lists.)
//!
//! For example, `Book` stores its input `seat` in `Booking.seat`, and looks up `Seat[seat]`. The input, the field and
//! the key of `Seat` are three places of one sort. The key of `Booking` is of another, even if it has the same type.

use crate::rules::facts::is_one_of;
use crate::support::fast_map::hash;
use selvedge_spec::interpret::{Row, Value, admits};
use selvedge_spec::ir::{Fact, Field, Known, StateId, System, Type, TypeKind};
use std::sync::Arc;

/// The number of a place. A sort has the number of its first place.
pub(super) type PlaceNumber = usize;

/// The maximum number of places. Nested records can double their number with each level; further ones are
/// [`ValueShape::Fixed`].
const MAX_PLACES: usize = 100_000;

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

    /// Calls `visit` with the place and the value of each scalar, and with its *role*: a hash of `role` and of the way to
    /// the scalar. No renaming changes a role, because all elements of a set have the same.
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

/// The type of a place, and the uses that restrict its renaming.
struct PlaceData {
    /// An earlier place of the same sort, or this one if it is the first.
    earlier: PlaceNumber,
    ty: Type,
    /// The values that the static analysis allows here, for each state that has such a fact.
    facts: Vec<Known>,
    /// The expression that may tell any two values apart.
    fixed_by: Option<String>,
    /// The constants that get here or are compared with this place, each with its expression.
    constants: Vec<(Value, String)>,
}

/// The places of a system, and their sorts as a union-find structure.
#[derive(Default)]
pub(super) struct Sorts {
    places: Vec<PlaceData>,
    /// The types whose places are being added. A record that contains itself is [`ValueShape::Fixed`] there.
    open: Vec<Type>,
}

/// Everything in the declaration that tells values of one sort apart.
pub(super) struct SortLimits<'a>(Vec<&'a PlaceData>);

impl Sorts {
    /// Adds places for a record with these fields.
    pub(super) fn add_record<'f>(
        &mut self,
        system: &System,
        fields: impl IntoIterator<Item = &'f Field>,
    ) -> ValueShape {
        ValueShape::Record(fields.into_iter().map(|field| self.add(system, &field.ty)).collect())
    }

    fn add(&mut self, system: &System, ty: &Type) -> ValueShape {
        let place = self.places.len();
        if place >= MAX_PLACES || self.open.contains(ty) {
            return ValueShape::Fixed;
        }
        // A record or a Boolean takes a place too, so that it counts for the limit.
        let data = PlaceData { earlier: place, ty: ty.clone(), facts: vec![], fixed_by: None, constants: vec![] };
        self.places.push(data);

        self.open.push(ty.clone());
        let shape = match (system.underlying_type(ty), system.underlying_kind(ty)) {
            (_, Some(TypeKind::Record(fields))) => self.add_record(system, fields),
            (Type::List(element), _) => ValueShape::List(Arc::new(self.add(system, element))),
            (Type::Set(element), _) => ValueShape::Set(Arc::new(self.add(system, element))),
            (Type::Int | Type::String | Type::Timestamp | Type::Json, _)
            | (_, Some(TypeKind::Enum(_) | TypeKind::External(_))) => ValueShape::Scalar(place),
            _ => ValueShape::Fixed,
        };
        self.open.pop();
        shape
    }

    /// Returns the sort of a place.
    pub(super) fn sort(&self, mut place: PlaceNumber) -> PlaceNumber {
        while self.places[place].earlier != place {
            place = self.places[place].earlier;
        }
        place
    }

    /// Records that values are copied between two shapes, or compared for equality.
    pub(super) fn join(&mut self, left: &ValueShape, right: &ValueShape, expression: &dyn Fn() -> String) {
        match (left, right) {
            (ValueShape::Scalar(left), ValueShape::Scalar(right)) => {
                let left = self.sort(*left);
                let right = self.sort(*right);
                self.places[left.max(right)].earlier = left.min(right);
            }
            (ValueShape::Record(left), ValueShape::Record(right)) if left.len() == right.len() => {
                left.iter().zip(right.iter()).for_each(|(left, right)| self.join(left, right, expression));
            }
            (ValueShape::List(left), ValueShape::List(right)) | (ValueShape::Set(left), ValueShape::Set(right)) => {
                self.join(left, right, expression);
            }
            // The places do not correspond, so no renaming is known to treat both sides alike.
            _ => {
                self.fix(left, expression);
                self.fix(right, expression);
            }
        }
    }

    /// Records that an expression may tell any two values apart.
    pub(super) fn fix(&mut self, shape: &ValueShape, expression: &dyn Fn() -> String) {
        for place in shape.places() {
            self.places[place].fixed_by.get_or_insert_with(expression);
        }
    }

    /// Records that a constant is copied to a shape, or compared with it.
    pub(super) fn pin(&mut self, shape: &ValueShape, constant: &Value, expression: &dyn Fn() -> String) {
        shape.visit(constant, 0, &mut |place, value, _| {
            self.places[place].constants.push((value.clone(), expression()));
        });
    }

    /// Records a fact that the rule `facts_hold` tests.
    pub(super) fn add_fact(&mut self, shape: &ValueShape, fact: &Fact) {
        match (shape, &fact.value) {
            (_, Known::Any) => {}
            (_, Known::Record(facts)) => {
                facts.iter().enumerate().for_each(|(index, fact)| self.add_fact(shape.field(index), fact));
            }
            (_, known) => shape.places().into_iter().for_each(|place| self.places[place].facts.push(known.clone())),
        }
    }

    /// Replaces each place of a shape by its sort.
    pub(super) fn resolved(&self, shape: &ValueShape) -> ValueShape {
        match shape {
            ValueShape::Fixed => ValueShape::Fixed,
            ValueShape::Scalar(place) => ValueShape::Scalar(self.sort(*place)),
            ValueShape::Record(fields) => ValueShape::Record(fields.iter().map(|field| self.resolved(field)).collect()),
            ValueShape::List(element) => ValueShape::List(Arc::new(self.resolved(element))),
            ValueShape::Set(element) => ValueShape::Set(Arc::new(self.resolved(element))),
        }
    }

    /// Returns the limits of each sort, by its number.
    pub(super) fn limits(&self) -> Vec<SortLimits<'_>> {
        let mut limits: Vec<_> = self.places.iter().map(|_| SortLimits(Vec::new())).collect();
        self.places.iter().enumerate().for_each(|(place, data)| limits[self.sort(place)].0.push(data));
        limits
    }
}

impl SortLimits<'_> {
    /// Returns the expression that may tell a value from all others, if there is one.
    pub(super) fn expression_about(&self, value: &Value) -> Option<&str> {
        let fixed_by = self.0.iter().find_map(|place| place.fixed_by.as_deref());
        let mut constants = self.0.iter().flat_map(|place| &place.constants);
        fixed_by.or_else(|| constants.find(|(constant, _)| constant == value).map(|(_, text)| text.as_str()))
    }

    /// Returns true if each range and each fact allows both values, or neither.
    pub(super) fn allows_alike(&self, system: &System, left: &Value, right: &Value) -> bool {
        self.0.iter().all(|PlaceData { ty, facts, .. }| {
            admits(system, ty, left) == admits(system, ty, right)
                && facts.iter().all(|fact| is_one_of(fact, left) == is_one_of(fact, right))
        })
    }
}
