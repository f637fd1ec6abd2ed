//! Takes records apart, so that they can be compared and can be the keys of rows.
//!
//! A record is the list of its *components*, which are integers: one for each value in it, and one for the presence of
//! each optional field. An absent value counts as the least of its type, so two records are equal exactly if their
//! components are, and each component has its type. A key that is a record is a tuple of its components, of an algebraic
//! data type. Any other key is an integer.
//!
//! For example, a key with the fields `room` and `day`, of which `day` is optional, has three components. Room 7 on day
//! 20 is `(tuple3 7 1 20)`. Room 7 without a day is `(tuple3 7 0 0)`, if the days begin at 0.

use super::integer;
use super::signature::RowFunction;
use selvedge_spec::places::{PlaceId, ValuePlaces};

/// One integer of a record.
#[derive(Clone, Copy)]
pub(super) enum Component {
    /// 1 if an optional field is present, and else 0.
    Presence(PlaceId),
    Value(PlaceId),
}

/// Lists the components of the value at a place. A value that is no record is its only component.
pub(super) fn components(places: &ValuePlaces<'_>, whole: PlaceId) -> Vec<Component> {
    let mut components = Vec::new();
    for place in places.with_fields(whole).iter() {
        if place != whole && places.all[place].optional {
            components.push(Component::Presence(place));
        }
        if !places.is_record(place) {
            components.push(Component::Value(place));
        }
    }
    components
}

/// Lists the same components as the functions by which a row is asked for them.
pub fn components_of(places: &ValuePlaces<'_>, whole: PlaceId) -> Vec<RowFunction> {
    let function = |component| match component {
        Component::Presence(place) => RowFunction::Has(place),
        Component::Value(place) => RowFunction::At(place),
    };
    components(places, whole).into_iter().map(function).collect()
}

/// Returns what a component is if its value is absent.
pub(super) fn if_absent(places: &ValuePlaces<'_>, component: Component) -> String {
    match component {
        Component::Presence(_) => integer(0),
        Component::Value(place) => {
            let (least, _) = places.all[place].range;
            integer(least)
        }
    }
}
