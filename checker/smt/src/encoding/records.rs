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
use super::operands::FieldOffset;
use super::script::{RowFunction, SmtScript};
use super::{FALSE, TRUE, and, has_value, integer};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Expr, Path, Root};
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
fn if_absent(places: &ValuePlaces<'_>, component: Component) -> String {
    match component {
        Component::Presence(_) => integer(0),
        Component::Value(place) => {
            let (least, _) = places.all[place].range;
            integer(least)
        }
    }
}

impl SmtScript<'_> {
    /// Returns the key of an entity at the end of a path.
    pub(crate) fn key_at(&mut self, entity: EntityId, path: &Path, scope: &TermScope) -> String {
        // The element of a list is one number, whatever its type, so it cannot be a key with several components.
        if self.places.is_record(self.places.key(entity)) && self.record_at(path, scope).is_none() {
            return self.unsupported_term("lists of keys that are records");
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
                let field_places = (0..fields.len()).map(|index| places.record_field(part_place, index));
                let enclosing = field_places.zip(fields).find(|(place, _)| places.with_fields(*place).contains(wanted));
                match enclosing {
                    Some((field_place, Some(field))) => self.in_built_key(field_place, field, wanted, scope),
                    // The key leaves that optional field out.
                    Some((_, None)) => {
                        PlaceTerms { is_present: FALSE.to_owned(), value: if_absent(places, Component::Value(wanted)) }
                    }
                    // The record itself is wanted. Its value is never compared, only those of its fields.
                    None => PlaceTerms::present(integer(0)),
                }
            }
            Expr::Path(path) => {
                if places.is_record(part_place) && self.record_at(path, scope).is_none() {
                    // The record is an element of a list, so its fields have no places.
                    PlaceTerms::present(self.unsupported_term("lists of keys that are records"))
                } else if wanted == part_place {
                    // The static analysis has proved that the path leads to a value.
                    PlaceTerms::present(self.value_at(path, scope))
                } else {
                    self.terms_within(path, FieldOffset::of(wanted, part_place), scope)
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
        let value_at = |place: PlaceId| values[place.offset_from(whole)].as_ref();

        let mut terms = Vec::new();
        for component in components(places, whole) {
            terms.push(match component {
                Component::Presence(place) => u8::from(value_at(place).is_some()).to_string(),
                Component::Value(place) => match value_at(place) {
                    Some(value) => self.literal(value),
                    None => if_absent(places, component),
                },
            });
        }
        self.key_from(entity, &terms)
    }

    /// States that the values at the ends of two paths are equal, or that they differ if `expected` is false. They can
    /// be records.
    pub(crate) fn are_equal(&mut self, paths: [(&Path, &TermScope); 2], expected: bool) -> String {
        let [left, right] = paths.map(|(path, scope)| self.components_at(path, scope));
        let equations: Vec<_> = left.iter().zip(&right).map(|(left, right)| format!("(= {left} {right})")).collect();
        has_value(and(&equations), expected)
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
        let Some(whole) = self.record_at(path, scope) else {
            return vec![self.value_at(path, scope)];
        };

        let mut terms = Vec::new();
        for component in components(self.places, whole) {
            let (Component::Presence(place) | Component::Value(place)) = component;
            let is_present = self.is_present_in_record(path, whole, place, scope);
            let if_present = match component {
                Component::Presence(_) => integer(1),
                Component::Value(_) => self.terms_within(path, FieldOffset::of(place, whole), scope).value,
            };
            if is_present == TRUE {
                terms.push(if_present);
            } else {
                terms.push(format!("(ite {is_present} {if_present} {})", if_absent(self.places, component)));
            }
        }
        terms
    }

    /// States that a field of the record at the end of a path is present, and so is each record between the two.
    fn is_present_in_record(&mut self, path: &Path, record: PlaceId, field: PlaceId, scope: &TermScope) -> String {
        let places = self.places;
        let outwards = std::iter::successors(Some(field), |inner| places.all[*inner].parent);
        let mut tests = Vec::new();
        for place in outwards.take_while(|place| *place != record) {
            tests.push(self.terms_within(path, FieldOffset::of(place, record), scope).is_present);
        }
        and(&tests)
    }
}
