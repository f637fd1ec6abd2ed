//! Encodes records as wholes: as the keys of rows, and in comparisons.
//!
//! A record is the list of its *components*, which are integers: one for each value in it, and one for the presence of
//! each optional field. An absent value counts as the least of its type, so two records are equal exactly if their
//! components are, and each component has its type. A key that is a record is a tuple of its components, of an algebraic
//! data type. Any other key is an integer.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A *built key* is a record that
//! a condition writes out in order to look up a row.

use super::formula::TermScope;
use super::script::{RowFunction, SmtScript};
use super::{and, has_value, integer, or};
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

    /// Builds a key from its components.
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

    /// Returns the presence and the value at the place `wanted`, within a part of a built key whose place is `whole`.
    pub(crate) fn in_built_key(
        &mut self,
        whole: PlaceId,
        part: &Expr,
        wanted: PlaceId,
        scope: &TermScope,
    ) -> (String, String) {
        let places = self.places;
        match part {
            Expr::Record(_, fields) => {
                for (index, field) in fields.iter().enumerate() {
                    let place = places.record_field(whole, index);
                    if places.with_fields(place).contains(wanted) {
                        return match field {
                            Some(field) => self.in_built_key(place, field, wanted, scope),
                            None => (or(&[]), if_absent(places, RowFunction::At(wanted))),
                        };
                    }
                }
                // The record itself is wanted. Its value is never compared, only those of its fields.
                (and(&[]), integer(0))
            }
            Expr::Path(path) if places.is_record(whole) && self.record_at(path, scope).is_none() => {
                (and(&[]), self.refuse("lists of keys that are records"))
            }
            Expr::Path(path) if wanted != whole => self.path(path, wanted.offset_from(whole), scope),
            // The static analysis has proved that the path leads to a value.
            Expr::Path(path) => (and(&[]), self.value_at(path, scope)),
            value => (and(&[]), self.operand(value, scope)),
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

        let part = written_part(key, index)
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
            let tests: Vec<_> = enclosing.map(|inner| self.path(path, inner.offset_from(whole), scope).0).collect();
            let is_present = and(&tests);

            let value = match function {
                RowFunction::Has(_) => "1".to_owned(),
                _ => self.path(path, place.offset_from(whole), scope).1,
            };
            if is_present == and(&[]) {
                components.push(value);
            } else {
                components.push(format!("(ite {is_present} {value} {})", if_absent(places, function)));
            }
        }
        components
    }
}

/// Returns a component of a key that is written as a tuple. One key then has one text, and is named only once.
fn written_part(key: &str, index: usize) -> Option<&str> {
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
    key.strip_prefix("(tuple")?.strip_suffix(')')?.split(separates).nth(index + 1)
}
