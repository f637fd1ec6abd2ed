//! Encodes what is known of every row without a rule: its types, and the facts of its state.
//!
//! A row has two terms for a place: `Has` says whether there is a value, and `At` gives it. `has_value(formula, false)`
//! is the negation of a formula.

use super::formula::Moment;
use super::lists::ANY;
use super::signature::RowFunction;
use super::world::Worlds;
use super::{TRUE, and, between, has_value, is_among, or};
use selvedge_spec::ir::{EntityId, Fact, FieldId, Known, Presence};
use selvedge_spec::places::{PlaceId, ValueSort};

/// A row in one world.
#[derive(Clone, Copy)]
pub(super) struct RowTerm<'k> {
    pub(super) entity: EntityId,
    pub(super) key: &'k str,
    pub(super) moment: Moment,
}

impl RowTerm<'_> {
    fn read(self, worlds: &mut Worlds<'_>, function: RowFunction) -> String {
        worlds.read(self.entity, function, self.key, self.moment)
    }

    /// States that the row has its types.
    ///
    /// This restricts absent values too. It excludes no real world: nothing reads them, and no range is empty.
    pub(super) fn types(self, worlds: &mut Worlds<'_>) -> String {
        let signature = worlds.signature;
        let states = signature.places.system.entity(self.entity).states.len() as i128;
        let mut parts = vec![between(&self.read(worlds, RowFunction::State), (0, states - 1))];
        for place in signature.places.entities[self.entity.0].iter() {
            let value = self.read(worlds, RowFunction::At(place));
            parts.push(signature.typed(place, &value));
            parts.extend(self.has_illegal_element(worlds, place).map(|it| has_value(it, false)));
        }
        and(&parts)
    }

    /// States that the row has a key or a value outside its type. A state is always a declared one, because steps write
    /// only those.
    pub(super) fn breaks_types(self, worlds: &mut Worlds<'_>) -> String {
        let signature = worlds.signature;
        let mut cases = Vec::new();
        for place in signature.places.entities[self.entity.0].iter() {
            let value = self.read(worlds, RowFunction::At(place));
            let mut parts = vec![has_value(signature.typed(place, &value), false)];
            // A value is present only if the records around it are.
            let mut enclosing = Some(place);
            while let Some(place) = enclosing {
                parts.push(self.read(worlds, RowFunction::Has(place)));
                enclosing = signature.places.all[place].parent;
            }
            cases.push(and(&parts));
            cases.extend(self.has_illegal_element(worlds, place));
        }
        or(&cases)
    }

    /// States that a stored list of natural numbers has an element below 0, or above the `small_limit` of its
    /// type. For a list of `u8`, the laws of sums give `0 <= sum <= 255 * length` only if there is no such element.
    ///
    /// Returns `None` for any other place, and for a list that is optional or inside a record. A finite script needs no
    /// such statement either, because its laws of lists include the types.
    fn has_illegal_element(self, worlds: &mut Worlds<'_>, place: PlaceId) -> Option<String> {
        let places = worlds.signature.places;
        let field = &places.all[place];
        if worlds.domain.is_finite || !worlds.signature.is_list(place) || field.optional || field.parent.is_some() {
            return None;
        }
        let (sort, (least, _)) = worlds.signature.element_sort_and_range(place);
        if sort != ValueSort::Int || least < 0 {
            return None;
        }

        let list = worlds.stored_list(self.entity, place, self.key, self.moment);
        let limit = worlds.signature.small_limit(places.element_type(place)?);
        let is_illegal = match limit {
            Some(limit) => format!("(not (<= 0 {ANY} {limit}))"),
            None => format!("(< {ANY} 0)"),
        };
        Some(list.some_element(&is_illegal))
    }

    /// States that the row satisfies the facts of its state.
    pub(super) fn facts(self, worlds: &mut Worlds<'_>) -> String {
        let places = worlds.signature.places;
        let first_field = places.field(self.entity, FieldId(0));

        let state = self.read(worlds, RowFunction::State);
        let mut cases = Vec::new();
        for (index, facts) in places.system.entity(self.entity).facts.iter().enumerate() {
            // A state in which no row can be has no facts. It gets no case, so the formula excludes it.
            if let Some(facts) = facts {
                cases.push(and(&[
                    format!("(= {state} {index})"),
                    self.facts_of_fields(worlds, first_field, &facts.fields),
                ]));
            }
        }
        or(&cases)
    }

    /// States a fact for each field of a row or a record. `first` is the place of its first field.
    fn facts_of_fields(self, worlds: &mut Worlds<'_>, first: PlaceId, facts: &[Fact]) -> String {
        let places = worlds.signature.places;
        let mut parts = Vec::new();
        for (index, fact) in facts.iter().enumerate() {
            let place = places.sibling(first, index);
            let has = self.read(worlds, RowFunction::Has(place));
            let value = self.read(worlds, RowFunction::At(place));
            let known = match &fact.value {
                Known::Any => TRUE.to_owned(),
                Known::Bool(known) => format!("(= {value} {})", u8::from(*known)),
                Known::Int(set) => {
                    let in_ranges = set.ranges.iter().map(|&(low, high)| between(&value, (low, high)));
                    or(&in_ranges.collect::<Vec<_>>())
                }
                Known::Enum(variants) => is_among(&value, &variants.iter().map(usize::to_string).collect::<Vec<_>>()),
                Known::Record(fields) => self.facts_of_fields(worlds, places.record_field(place, 0), fields),
            };
            parts.push(match fact.presence {
                Presence::Absent => has_value(has, false),
                Presence::Present => and(&[has, known]),
                Presence::Either => format!("(=> {has} {known})"),
            });
        }
        and(&parts)
    }
}
