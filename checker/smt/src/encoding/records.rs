//! Encodes records as wholes: as the keys of rows, and in comparisons.
//!
//! A record is the list of its *components*, which are integers: one for each value in it, and one for the presence of
//! each optional field. An absent value counts as the least of its type, so two records are equal exactly if their
//! components are, and each component has its type. A key that is a record is a tuple of its components, of an algebraic
//! data type. Any other key is an integer.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A *built key* is a record that
//! a condition writes out in order to look up a row.
//!
//! For example, a key with the fields `room` and `day`, of which `day` is optional, has three components. Room 7 on day
//! 20 is `(tuple3 7 1 20)`. Room 7 without a day is `(tuple3 7 0 0)`, if the days begin at 0.

use super::formula::{PlaceTerms, TermScope};
use super::script::{RowFunction, SmtScript};
use super::{FALSE, TRUE, and, has_value, integer};
use selvedge_spec::internal::places::PlaceId;
use selvedge_spec::internal::places::ValuePlaces;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Expr, Path, Root};
use std::collections::BTreeSet;

/// Lists the components of the value at a place. A value that is no record is its only component.
pub fn components_of(places: &ValuePlaces<'_>, whole: PlaceId) -> Vec<RowFunction> {
    let mut components = Vec::new();
    for place in places.with_fields(whole).iter() {
        if place != whole && places.all[place].optional {
            components.push(RowFunction::Has(place));
        }
        if !places.is_record(place) {
            components.push(RowFunction::At(place));
        }
    }
    components
}

/// Returns what a component is if its value is absent.
fn if_absent(places: &ValuePlaces<'_>, component: RowFunction) -> String {
    if let RowFunction::At(place) = component { integer(places.all[place].range.0) } else { integer(0) }
}

/// Returns the sort of the keys of an entity.
pub(crate) fn key_sort(places: &ValuePlaces<'_>, entity: EntityId) -> String {
    let key = places.key(entity);
    if places.is_record(key) { format!("Tuple{}", components_of(places, key).len()) } else { "Int".to_owned() }
}

impl SmtScript<'_> {
    /// Declares the sorts of the keys that are records.
    pub(crate) fn declare_tuples(&mut self) {
        let places = self.places;
        let keys = places.entities.iter().map(|entity| entity.start).filter(|key| places.is_record(*key));
        let widths: BTreeSet<usize> = keys.map(|key| components_of(places, key).len()).collect();

        for width in widths {
            let selectors: String = (0..width).map(|index| format!(" (part{index}of{width} Int)")).collect();
            self.text += &format!("(declare-datatype Tuple{width} ((tuple{width}{selectors})))\n");
        }
    }

    /// Declares a new key.
    pub(crate) fn new_key(&mut self, entity: EntityId) -> String {
        let components = components_of(self.places, self.places.key(entity));
        let components: Vec<_> = components.iter().map(|_| self.constant()).collect();
        self.key_from(entity, &components)
    }

    /// Builds a key from its components. [`written_component`] takes this text apart again.
    pub(crate) fn key_from(&self, entity: EntityId, components: &[String]) -> String {
        match components {
            [only] if !self.places.is_record(self.places.key(entity)) => only.clone(),
            [] => "tuple0".to_owned(),
            _ => format!("(tuple{} {})", components.len(), components.join(" ")),
        }
    }

    /// Returns the key of an entity at the end of a path.
    pub(crate) fn key_at(&mut self, entity: EntityId, path: &Path, scope: &TermScope) -> String {
        // The element of a list is one number, whatever its type.
        if self.places.is_record(self.places.key(entity)) && self.record_at(path, scope).is_none() {
            return self.refuse("lists of keys that are records");
        }

        let components = self.components_at(path, scope);
        self.key_from(entity, &components)
    }

    /// Returns the terms for the place `wanted` of a built key. `part` is the piece of that key which stands at
    /// `part_place`, and contains `wanted`.
    ///
    /// To find `day` in `{ room: 7, slot: { day: input.day } }`, `part` is first the whole key, then
    /// `{ day: input.day }`, and then `input.day`. In `{ room: 7, slot: input.slot }`, the search ends at `input.slot`,
    /// and reads `day` within that record.
    pub(crate) fn in_built_key(
        &mut self,
        part_place: PlaceId,
        part: &Expr,
        wanted: PlaceId,
        scope: &TermScope,
    ) -> PlaceTerms {
        let places = self.places;
        match part {
            Expr::Record(_, fields) => {
                for (index, field) in fields.iter().enumerate() {
                    let field_place = places.record_field(part_place, index);
                    if places.with_fields(field_place).contains(wanted) {
                        let Some(field) = field else {
                            let value = if_absent(places, RowFunction::At(wanted));
                            return PlaceTerms { is_present: FALSE.to_owned(), value };
                        };
                        return self.in_built_key(field_place, field, wanted, scope);
                    }
                }
                // The record itself is wanted. Its value is never compared, only those of its fields.
                PlaceTerms::present(integer(0))
            }
            Expr::Path(path) => {
                if places.is_record(part_place) && self.record_at(path, scope).is_none() {
                    // The record is an element of a list, so its fields have no places.
                    PlaceTerms::present(self.refuse("lists of keys that are records"))
                } else if wanted == part_place {
                    // The static analysis has proved that the path leads to a value.
                    PlaceTerms::present(self.value_at(path, scope))
                } else {
                    self.terms_within(path, wanted.offset_from(part_place), scope)
                }
            }
            value => PlaceTerms::present(self.operand(value, scope)),
        }
    }

    /// Returns a constant key.
    pub(crate) fn key_literal(&mut self, entity: EntityId, key: &Value) -> String {
        let places = self.places;
        let whole = places.key(entity);
        let values = places.flatten_value(whole, key);

        let component = |function| match function {
            RowFunction::Has(place) => u8::from(values[place.offset_from(whole)].is_some()).to_string(),
            RowFunction::At(place) if let Some(value) = &values[place.offset_from(whole)] => self.literal(value),
            _ => if_absent(places, function),
        };
        let components: Vec<_> = components_of(places, whole).into_iter().map(component).collect();
        self.key_from(entity, &components)
    }

    /// Reads a function from the key itself; `None` if it is no component of the key.
    pub(crate) fn part_of_key(&self, entity: EntityId, function: RowFunction, key: &str) -> Option<String> {
        let (RowFunction::Has(place) | RowFunction::At(place)) = function else { return None };
        let whole = self.places.key(entity);
        if !self.places.with_fields(whole).contains(place) {
            return None;
        }

        let components = components_of(self.places, whole);
        let index = components.iter().position(|component| *component == function)?;
        if !self.places.is_record(whole) {
            return Some(key.to_owned());
        }

        let part = written_component(key, index)
            .map_or_else(|| format!("(part{index}of{} {key})", components.len()), str::to_owned);
        Some(if matches!(function, RowFunction::Has(_)) { format!("(= {part} 1)") } else { part })
    }

    /// States that the values at the ends of two paths are equal, or that they differ. They can be records.
    pub(crate) fn are_equal(&mut self, paths: [(&Path, &TermScope); 2], value: bool) -> String {
        let [left, right] = paths.map(|(path, scope)| self.components_at(path, scope));
        let equations: Vec<_> = left.iter().zip(&right).map(|(left, right)| format!("(= {left} {right})")).collect();
        has_value(and(&equations), value)
    }

    /// Returns the place at which a path ends, if it has a record.
    pub(crate) fn record_at(&self, path: &Path, scope: &TermScope) -> Option<PlaceId> {
        if matches!(path.root, Root::Element(_)) {
            return None;
        }
        self.places.of_path(path, &scope.roots).filter(|place| self.places.is_record(*place))
    }

    /// Lists the terms for the components of the value at the end of a path.
    fn components_at(&mut self, path: &Path, scope: &TermScope) -> Vec<String> {
        let places = self.places;
        let Some(whole) = self.record_at(path, scope) else {
            return vec![self.value_at(path, scope)];
        };

        let mut components = Vec::new();
        for function in components_of(places, whole) {
            let (RowFunction::Has(place) | RowFunction::At(place)) = function else { continue };

            // A value is present only if the records around it are.
            let enclosing = std::iter::successors(Some(place), |inner| places.all[*inner].parent);
            let enclosing = enclosing.take_while(|inner| *inner != whole);
            let tests: Vec<_> =
                enclosing.map(|inner| self.terms_within(path, inner.offset_from(whole), scope).is_present).collect();
            let is_present = and(&tests);

            let value = match function {
                RowFunction::Has(_) => "1".to_owned(),
                _ => self.terms_within(path, place.offset_from(whole), scope).value,
            };
            if is_present == TRUE {
                components.push(value);
            } else {
                components.push(format!("(ite {is_present} {value} {})", if_absent(places, function)));
            }
        }
        components
    }
}

/// Cuts a component out of the text that [`SmtScript::key_from`] has written: component 1 of `(tuple2 c1 (+ c2 1))` is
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
