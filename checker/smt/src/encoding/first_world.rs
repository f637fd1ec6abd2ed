//! Declares the world at the start of a path, which has only a few rows.
//!
//! The script is finite, and its named keys and elements are all that the whole path can use.
//! [`FirstWorld::name_domain`] names them, and [`FirstWorld::start_in`] fixes the values of the rows. The engine
//! executes each path that the solver finds, so a restriction here cannot cause a false verdict.

#![deny(clippy::wildcard_enum_match_arm)]

use super::formula::Moment;
use super::lists::{FIRST, ListTerm};
use super::records::{Component, components};
use super::signature::RowFunction;
use super::text::SmtText;
use super::tuples::{key_from, key_literal};
use super::world::Worlds;
use super::{and, has_value, integer, or};
use selvedge_spec::interpret::{Row, Value, World};
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::{PlaceId, ValuePlaces, ValueSort};

/// The integer that encodes the first fixed string key. String literals are numbered from 0, below it.
const FIRST_KEY: usize = 1_000_000;

/// Tells if nothing depends on the integers at a place but whether they are equal.
pub(super) type IsOpaque<'f> = &'f dyn Fn(PlaceId) -> bool;

/// Describes the world before the first step of a path.
pub(super) struct FirstWorld<'s, 'a> {
    pub(super) text: &'s mut SmtText,
    pub(super) worlds: &'s mut Worlds<'a>,
}

impl FirstWorld<'_, '_> {
    /// Names the keys and the elements of the `first` worlds, and the number of `further_keys` for each entity.
    pub(super) fn name_domain(&mut self, further_keys: &[usize], first: &[World], is_opaque: IsOpaque<'_>) {
        let signature = self.worlds.signature;
        // Lists can contain one value of the solver's choice, even if there are no further keys.
        let free_element =
            if signature.has_lists { Some(self.worlds.domain.name_new_element(self.text)) } else { None };

        self.name_keys_of(first);
        self.name_further_keys(further_keys, first, is_opaque);

        if let Some(free_element) = free_element {
            self.name_elements_of(first, &free_element);
        }
        // Allow a further value in lists for each new key of the largest entity.
        self.worlds.domain.name_new_elements(self.text, signature, *further_keys.iter().max().unwrap_or(&0));
    }

    fn name_keys_of(&mut self, worlds: &[World]) {
        for (entity, row) in worlds.iter().flat_map(World::all_rows) {
            let key = key_literal(self.text, self.worlds.signature.places, entity, &row.key);
            if !self.worlds.domain.named[entity.0].contains(&key) {
                self.worlds.domain.named[entity.0].push(key);
            }
        }
    }

    /// Names this many further keys for each entity. Each is a fixed key if there is one that is not named yet, and
    /// otherwise the solver chooses it.
    fn name_further_keys(&mut self, counts: &[usize], first: &[World], is_opaque: IsOpaque<'_>) {
        let places = self.worlds.signature.places;
        let tenant = self.only_tenant(first);
        for entity in (0..places.entities.len()).map(EntityId) {
            for index in 0..counts[entity.0] {
                match self.fixed_key(entity, index, &tenant, is_opaque) {
                    Some(key) if !self.worlds.domain.named[entity.0].contains(&key) => {
                        self.worlds.domain.named[entity.0].push(key);
                    }
                    Some(_) | None => self.worlds.domain.name_new_key(self.text, places, entity),
                }
            }
        }
    }

    /// Returns the tenant of the fixed keys: that of a first row, or else a new one.
    fn only_tenant(&mut self, first: &[World]) -> String {
        let places = self.worlds.signature.places;
        let mut values =
            first.iter().flat_map(World::all_rows).flat_map(|(entity, row)| values_of(places, entity, row));
        match values.find(|(place, _)| places.system.is_tenant(&places.all[*place].ty)) {
            Some((_, Some(tenant))) => self.text.literal(&tenant),
            Some((_, None)) | None => FIRST_KEY.to_string(),
        }
    }

    /// Returns the key with an index, if the keys of an entity are one string or one opaque integer, perhaps with a tenant.
    /// These have no order and tenants are kept apart, so fixing such keys loses few paths, and saves the solver many cases.
    ///
    /// For the key `{ tenant, id: String }` and the tenant 1000000, the index 2 gives the pair of 1000000 and 1000002.
    fn fixed_key(&self, entity: EntityId, index: usize, tenant: &str, is_opaque: IsOpaque<'_>) -> Option<String> {
        let places = self.worlds.signature.places;
        let key = places.key(entity);
        let mut parts = Vec::new();
        for component in components(places, key) {
            match component {
                Component::Value(place) => parts.push(place),
                Component::Presence(_) => return None,
            }
        }

        // If the whole key is a tenant, it has to differ from row to row like any other key.
        let is_tenant_field = |place: &PlaceId| *place != key && places.system.is_tenant(&places.all[*place].ty);
        let (tenant_parts, own_parts): (Vec<_>, Vec<_>) = parts.iter().copied().partition(is_tenant_field);
        let [own_part] = own_parts[..] else { return None };
        let are_tenants_strings = tenant_parts.iter().all(|place| places.all[*place].sort == ValueSort::Unordered);
        if !are_tenants_strings {
            return None;
        }

        let own_value = self.fixed_part_of_key(own_part, index, is_opaque)?;
        let value_of = |place: &PlaceId| if *place == own_part { own_value.clone() } else { tenant.to_owned() };
        Some(key_from(places, entity, &parts.iter().map(value_of).collect::<Vec<_>>()))
    }

    /// Returns the value with an index for a string or an opaque integer; `None` for any other place, or if the range of
    /// the integer has too few values.
    fn fixed_part_of_key(&self, place: PlaceId, index: usize, is_opaque: IsOpaque<'_>) -> Option<String> {
        let places = self.worlds.signature.places;
        let (low, high) = places.all[place].range;
        let number = low.max(0) + index as i128;
        match places.all[place].sort {
            // This is the sort of strings.
            ValueSort::Unordered => Some((FIRST_KEY + index).to_string()),
            ValueSort::Int if is_opaque(place) && number <= high => Some(integer(number)),
            ValueSort::Int | ValueSort::Bool | ValueSort::Enum | ValueSort::Instant | ValueSort::Record => None,
        }
    }

    /// Lets lists contain the values that they have in some worlds.
    ///
    /// Named elements must be distinct. An element that the solver chooses is asserted to differ from those named before
    /// it. `free_element` is the only one that is named before these values, so it needs an assertion for each of them.
    fn name_elements_of(&mut self, worlds: &[World], free_element: &str) {
        for value in worlds.iter().flat_map(World::all_rows).flat_map(|(_, row)| row.fields.iter().flatten()) {
            let Value::List(items) = value else { continue };
            for item in items.iter() {
                let element = self.text.literal(item);
                if !self.worlds.domain.elements.contains(&element) {
                    self.text.assert(&format!("(distinct {free_element} {element})"));
                    self.worlds.domain.elements.push(element);
                }
            }
        }
    }

    /// Asserts that the world is one of some worlds. Returns the term for its index.
    pub(super) fn start_in(&mut self, worlds: &[World]) -> String {
        let start = self.text.constant();
        let mut cases = Vec::new();
        for (index, world) in worlds.iter().enumerate() {
            cases.push(and(&[format!("(= {start} {index})"), self.world_equals(world)]));
        }
        self.text.assert(&or(&cases));
        start
    }

    /// States that the world before the step is exactly this one.
    fn world_equals(&mut self, world: &World) -> String {
        let places = self.worlds.signature.places;
        let mut parts = Vec::new();
        for entity in (0..places.entities.len()).map(EntityId) {
            let keys: Vec<_> = world.rows(entity).map(|row| key_literal(self.text, places, entity, &row.key)).collect();
            for key in self.worlds.domain.named[entity.0].clone() {
                let exists = self.worlds.read(entity, RowFunction::Exists, &key, Moment::Before);
                parts.push(has_value(exists, keys.contains(&key)));
            }

            for (row, key) in world.rows(entity).zip(&keys) {
                parts.extend(self.row_equals(entity, key, row));
            }
        }
        and(&parts)
    }

    /// Lists the equations which say that a key has exactly this row.
    fn row_equals(&mut self, entity: EntityId, key: &str, row: &Row) -> Vec<String> {
        let places = self.worlds.signature.places;
        let state = self.worlds.read(entity, RowFunction::State, key, Moment::Before);
        let mut equations = vec![format!("(= {state} {})", row.state.0)];

        for (place, value) in values_of(places, entity, row) {
            if places.all[place].optional {
                let has = self.worlds.read(entity, RowFunction::Has(place), key, Moment::Before);
                equations.push(has_value(has, value.is_some()));
            }
            // The fields of a record have places of their own.
            if let Some(value) = value
                && !places.is_record(place)
            {
                equations.extend(self.stores(entity, key, place, &value));
            }
        }
        equations
    }

    /// Lists the equations which say that a row has a value at a place.
    fn stores(&mut self, entity: EntityId, key: &str, place: PlaceId, value: &Value) -> Vec<String> {
        let stored = self.worlds.read(entity, RowFunction::At(place), key, Moment::Before);
        let mut equations = vec![format!("(= {stored} {})", self.text.literal(value))];
        let Value::List(items) = value else { return equations };
        if !self.worlds.signature.is_list(place) {
            return equations;
        }

        if let Some(first) = items.first() {
            equations.push(format!("(= ({FIRST} {stored}) {})", self.text.literal(first)));
        }
        let stored_list = self.worlds.stored_list(entity, place, key, Moment::Before);
        let given = ListTerm::constant(self.text, value);
        equations.push(format!("(= {} {})", stored_list.length, given.length));
        for element in &self.worlds.domain.elements {
            equations.push(format!("(= {} {})", stored_list.count(element), given.count(element)));
        }
        equations
    }
}

/// Lists the places of a row, each with its value unless that is absent.
fn values_of(places: &ValuePlaces<'_>, entity: EntityId, row: &Row) -> Vec<(PlaceId, Option<Value>)> {
    // The places of a row are consecutive, from its key onwards.
    places.key(entity).onwards().zip(places.flatten(entity, row)).collect()
}
