//! Writes keys as SMT-LIB terms, and takes such terms apart.
//!
//! A key that is a record is a tuple of integers, its components (see `records.rs`). Any other key is one integer.
//!
//! | for two components | text |
//! |---|---|
//! | the sort | `Tuple2` |
//! | a key | `(tuple2 7 20)` |
//! | the first component of the key `k` | `(part0of2 k)` |

use super::records::{Component, components, components_of, if_absent};
use super::signature::RowFunction;
use super::text::SmtText;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::{PlaceId, ValuePlaces};
use std::collections::BTreeSet;

/// Returns the sort of the keys of an entity.
pub(super) fn key_sort(places: &ValuePlaces<'_>, entity: EntityId) -> String {
    let key = places.key(entity);
    if places.is_record(key) { format!("Tuple{}", components_of(places, key).len()) } else { "Int".to_owned() }
}

/// Declares the sorts of the keys that are records.
pub(super) fn declare_tuples(text: &mut SmtText, places: &ValuePlaces<'_>) {
    let keys = places.entities.iter().map(|entity| entity.start).filter(|key| places.is_record(*key));
    let widths: BTreeSet<usize> = keys.map(|key| components_of(places, key).len()).collect();

    for width in widths {
        let selectors: String = (0..width).map(|index| format!(" (part{index}of{width} Int)")).collect();
        *text += &format!("(declare-datatype Tuple{width} ((tuple{width}{selectors})))\n");
    }
}

/// Declares a new key.
pub(super) fn new_key(text: &mut SmtText, places: &ValuePlaces<'_>, entity: EntityId) -> String {
    let components = components_of(places, places.key(entity));
    let components: Vec<_> = components.iter().map(|_| text.constant()).collect();
    key_from(places, entity, &components)
}

/// Returns a constant key.
pub(super) fn key_literal(text: &mut SmtText, places: &ValuePlaces<'_>, entity: EntityId, key: &Value) -> String {
    let whole = places.key(entity);
    let values = places.flatten_value(whole, key);
    let value_at = |place: PlaceId| values[place.offset_from(whole)].as_ref();

    let mut terms = Vec::new();
    for component in components(places, whole) {
        terms.push(match component {
            Component::Presence(place) => u8::from(value_at(place).is_some()).to_string(),
            Component::Value(place) => match value_at(place) {
                Some(value) => text.literal(value),
                None => if_absent(places, component),
            },
        });
    }
    key_from(places, entity, &terms)
}

/// Builds a key from its components. [`written_component`] takes this text apart again.
pub(super) fn key_from(places: &ValuePlaces<'_>, entity: EntityId, components: &[String]) -> String {
    match components {
        [only] if !places.is_record(places.key(entity)) => only.clone(),
        [] => "tuple0".to_owned(),
        _ => format!("(tuple{} {})", components.len(), components.join(" ")),
    }
}

/// Returns the value of a row's function as a term over its `key`; `None` if it is no component of the key.
///
/// `At` is the value of a field, and gives a term such as `(part0of2 k)`. `Has` says whether an optional field is
/// present. Its component is 0 or 1, so it gives a formula such as `(= (part0of2 k) 1)`.
pub(super) fn part_of_key(
    places: &ValuePlaces<'_>,
    entity: EntityId,
    function: RowFunction,
    key: &str,
) -> Option<String> {
    let (RowFunction::Has(place) | RowFunction::At(place)) = function else { return None };
    let key_place = places.key(entity);
    if !places.with_fields(key_place).contains(place) {
        return None;
    }

    let components = components_of(places, key_place);
    let index = components.iter().position(|component| *component == function)?;
    if !places.is_record(key_place) {
        return Some(key.to_owned());
    }

    let part = match written_component(key, index) {
        Some(written) => written.to_owned(),
        None => format!("(part{index}of{} {key})", components.len()),
    };
    Some(if matches!(function, RowFunction::Has(_)) { format!("(= {part} 1)") } else { part })
}

/// Cuts a component out of the text that [`key_from`] has written: component 1 of `(tuple2 c1 (+ c2 1))` is
/// `(+ c2 1)`. Returns `None` for any other term, such as a variable.
///
/// A selector would mean the same. But named keys are compared by their texts, so a key that is taken apart and built
/// again would be named twice.
fn written_component(key: &str, index: usize) -> Option<&str> {
    let mut depth = 0;
    let mut is_quoted = false;
    let separates = |letter| {
        match letter {
            '|' => is_quoted = !is_quoted,
            '(' if !is_quoted => depth += 1,
            ')' if !is_quoted => depth -= 1,
            _ => {}
        }
        letter == ' ' && depth == 0 && !is_quoted
    };
    let (_width, components) = key.strip_prefix("(tuple")?.strip_suffix(')')?.split_once(' ')?;
    components.split(separates).nth(index)
}
