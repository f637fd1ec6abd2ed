//! Divides the places at which values occur into sorts, and records what tells the values of each sort apart.
//!
//! A renaming treats all places of a sort alike. It permutes the values of the sort that the declaration does not tell
//! apart.
//!
//! For example, `Book` stores its input `seat` in `Booking.seat`, and looks up `Seat[seat]`. The input, the field and
//! the key of `Seat` are three places of one sort. The key of `Booking` is of another, even if it has the same type.

use super::shapes::{PlaceNumber, ValueShape};
use crate::rules::facts::is_one_of;
use selvedge_spec::flow::Partition;
use selvedge_spec::interpret::{Value, admits};
use selvedge_spec::ir::{Fact, Field, Known, System, Type, TypeKind};
use std::sync::Arc;

/// The maximum number of places. Nested records can double their number with each level; further values get no place,
/// and are [`ValueShape::Fixed`]: no renaming changes them.
const MAX_PLACES: usize = 100_000;

/// The type of a place, and the uses that restrict its renaming.
struct PlaceData {
    ty: Type,
    /// The values that the static analysis allows here, for each state that has such a fact.
    facts: Vec<Known>,
    /// The expression that may tell any two values apart.
    fixed_by: Option<String>,
    constants: Vec<NamedConstant>,
}

/// A constant that is copied to a place, or compared with it.
struct NamedConstant {
    value: Value,
    /// The expression that names it.
    expression: String,
}

/// The places of a system, and their sorts.
#[derive(Default)]
pub(super) struct Sorts {
    places: Vec<PlaceData>,
    partition: Partition<PlaceNumber>,
    /// The types whose places are being added. A record that contains itself is [`ValueShape::Fixed`] there.
    enclosing_types: Vec<Type>,
}

/// Everything in the declaration that tells values of one sort apart.
pub(super) struct SortLimits<'a> {
    places: Vec<&'a PlaceData>,
}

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
        if place >= MAX_PLACES || self.enclosing_types.contains(ty) {
            return ValueShape::Fixed;
        }
        // A record or a Boolean takes a place too, so that it counts towards `MAX_PLACES`.
        let data = PlaceData { ty: ty.clone(), facts: vec![], fixed_by: None, constants: vec![] };
        self.places.push(data);

        self.enclosing_types.push(ty.clone());
        let shape = match (system.underlying_type(ty), system.underlying_kind(ty)) {
            (_, Some(TypeKind::Record(fields))) => self.add_record(system, fields),
            (Type::List(element), _) => ValueShape::List(Arc::new(self.add(system, element))),
            (Type::Set(element), _) => ValueShape::Set(Arc::new(self.add(system, element))),
            (Type::Int | Type::String | Type::Timestamp | Type::Json, _)
            | (_, Some(TypeKind::Enum(_) | TypeKind::External(_))) => ValueShape::Scalar(place),
            _ => ValueShape::Fixed,
        };
        self.enclosing_types.pop();
        shape
    }

    /// Returns the sort of a place, as the number of its first place.
    pub(super) fn sort(&self, place: PlaceNumber) -> PlaceNumber {
        self.partition.leader(place)
    }

    /// Records that values are copied between two shapes, or compared for equality.
    pub(super) fn join(&mut self, left: &ValueShape, right: &ValueShape, expression: &dyn Fn() -> String) {
        match (left, right) {
            (ValueShape::Scalar(left), ValueShape::Scalar(right)) => self.partition.join(*left, *right),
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
        shape.visit_scalars(constant, |place, value| {
            self.places[place].constants.push(NamedConstant { value: value.clone(), expression: expression() });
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

    /// Collects what tells the values of each sort apart. The index is [`Self::sort`]; other entries are empty.
    pub(super) fn limits(&self) -> Vec<SortLimits<'_>> {
        let mut limits: Vec<_> = self.places.iter().map(|_| SortLimits { places: Vec::new() }).collect();
        self.places.iter().enumerate().for_each(|(place, data)| limits[self.sort(place)].places.push(data));
        limits
    }
}

impl SortLimits<'_> {
    /// Returns the expression that may tell a value from all others, if there is one.
    pub(super) fn expression_about(&self, value: &Value) -> Option<&str> {
        if let Some(expression) = self.places.iter().find_map(|place| place.fixed_by.as_deref()) {
            return Some(expression);
        }
        let mut constants = self.places.iter().flat_map(|place| &place.constants);
        constants.find(|constant| constant.value == *value).map(|constant| constant.expression.as_str())
    }

    /// Returns true if each range and each fact allows both values, or neither.
    pub(super) fn allows_alike(&self, system: &System, left: &Value, right: &Value) -> bool {
        self.places.iter().all(|PlaceData { ty, facts, .. }| {
            admits(system, ty, left) == admits(system, ty, right)
                && facts.iter().all(|fact| is_one_of(fact, left) == is_one_of(fact, right))
        })
    }
}
