//! The functions by which a script describes the rows of a declaration.

use super::{TRUE, between};
use selvedge_spec::ir::{EntityId, Type};
use selvedge_spec::places::{PlaceId, ValuePlaces, ValueSort, sort_of};
use selvedge_spec::proof_scope::has_list_operations;

/// A function from the keys of an entity.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RowFunction {
    Exists,
    State,
    /// The presence of the value at a place.
    Has(PlaceId),
    /// The value at a place. It is arbitrary if the value is absent.
    At(PlaceId),
    /// The length of the list at a place.
    Length(PlaceId),
    /// The number of times that a value occurs in that list. This function has the value as a second argument.
    Occurrences(PlaceId),
}

impl RowFunction {
    pub fn sort(self) -> &'static str {
        if matches!(self, Self::Exists | Self::Has(_)) { "Bool" } else { "Int" }
    }
}

/// The parts of a declaration that a script encodes. They do not change while it is written.
#[derive(Clone, Copy)]
pub struct Signature<'a> {
    pub places: &'a ValuePlaces<'a>,
    /// True if the script encodes the contents of lists.
    pub has_lists: bool,
    /// True if it encodes time.
    pub has_clock: bool,
    pub(super) months: Months,
}

/// The encoding of `months` in a script.
#[derive(Clone, Copy)]
pub(super) enum Months {
    /// An uninterpreted function, of which the real calendar is one meaning.
    Uninterpreted,
    /// Each month has 31 days, after which a timer is due in the calendar too. Such a script proves nothing.
    Longest,
}

impl<'a> Signature<'a> {
    pub(super) fn new(places: &'a ValuePlaces<'a>, months: Months) -> Self {
        Self { places, has_lists: has_list_operations(places.system), has_clock: places.system.uses_time(), months }
    }

    /// Lists the functions that describe the rows of an entity, beyond what their keys say.
    pub fn functions(&self, entity: EntityId) -> Vec<RowFunction> {
        let mut functions = vec![RowFunction::Exists, RowFunction::State];
        let key = self.places.with_fields(self.places.key(entity));
        for place in self.places.entities[entity.0].iter() {
            if !key.contains(place) {
                if self.places.all[place].optional {
                    functions.push(RowFunction::Has(place));
                }
                if !self.places.is_record(place) {
                    functions.push(RowFunction::At(place));
                }
            }
            // A key gives the presence and the value of its places, but not the length or the elements of a list.
            if self.is_list(place) {
                functions.extend([RowFunction::Length(place), RowFunction::Occurrences(place)]);
            }
        }
        functions
    }

    /// States that a term is in the range of a place.
    pub(super) fn typed(&self, place: PlaceId, term: &str) -> String {
        let place = &self.places.all[place];
        if matches!(place.sort, ValueSort::Unordered | ValueSort::Record) {
            TRUE.to_owned()
        } else {
            between(term, place.range)
        }
    }

    /// Returns true if the script encodes the contents of the value at a place.
    pub fn is_list(&self, place: PlaceId) -> bool {
        self.has_lists && self.places.element_type(place).is_some()
    }

    pub(super) fn element_sort(&self, place: PlaceId) -> ValueSort {
        let (sort, _) = self.element_sort_and_range(place);
        sort
    }

    pub(super) fn element_sort_and_range(&self, place: PlaceId) -> (ValueSort, (i128, i128)) {
        sort_of(self.places.system, self.places.element_type(place).expect("the place of a list"))
    }

    /// Returns the greatest value of a type of elements, if it is small enough to say something about their sum.
    pub(super) fn small_limit(&self, element: &Type) -> Option<i128> {
        match sort_of(self.places.system, element) {
            (ValueSort::Int, (0.., high)) if high <= u16::MAX.into() => Some(high),
            _ => None,
        }
    }
}
