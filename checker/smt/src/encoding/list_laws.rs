//! The laws of the lengths and the occurrences of all real lists. The solver cannot derive them, because it does not know that
//! a length is the sum of the occurrences.
//!
//! A list is encoded by its length and by the number of *occurrences* of each value. A *law* is an axiom about these,
//! and a false law would give false proofs. A *place* is a key, a field or an input, with records taken apart into
//! their fields. In a *finite* script, only a few named keys have rows and a few named values are elements.

use super::formula::Moment;
use super::lists::{ANY, ListTerm};
use super::script::{KEY, SmtScript};
use super::sums::EncodedSum;
use super::tuples::key_sort;
use super::{and, apply, between};
use selvedge_spec::ir::{EntityId, Type};
use selvedge_spec::places::{PlaceId, ValueSort, sort_of};

/// The maximum number of variants of an enum whose counts in a list are added up.
const MAX_VARIANTS: i128 = 16;

/// The values that the laws of a list allow as its elements.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum ElementRange {
    Any,
    OfType,
}

impl SmtScript<'_> {
    /// Asserts the laws of all stored lists. A row that does not exist has empty ones, which obey them too.
    pub(crate) fn assert_list_laws(&mut self) {
        for entity in (0..self.places.entities.len()).map(EntityId) {
            for place in self.places.entities[entity.0].iter() {
                if !self.is_list(place) {
                    continue;
                }
                if self.is_finite {
                    self.assert_laws_of_named_rows(entity, place);
                } else {
                    self.assert_laws_of_all_rows(entity, place);
                }
            }
        }
    }

    /// A finite script also assumes that the elements have their type, since it serves to find real worlds.
    fn assert_laws_of_named_rows(&mut self, entity: EntityId, place: PlaceId) {
        for key in self.named[entity.0].clone() {
            let list = self.stored_list(entity, place, &key, Moment::Before);
            self.assert(&self.list_laws(place, &list, ElementRange::OfType));
        }
    }

    /// These laws serve the induction, which must prove the types of stored elements, and may not assume them.
    fn assert_laws_of_all_rows(&mut self, entity: EntityId, place: PlaceId) {
        let list = self.stored_list(entity, place, KEY, Moment::Before);
        let laws = self.list_laws(place, &list, ElementRange::Any);
        self.assert(&format!("(forall (({KEY} {})) {laws})", key_sort(self.places, entity)));
        self.compare_lengths(entity, place);
    }

    /// Asserts the pigeonhole principle for the lists of one row: one is longer than another only if some value occurs more
    /// often in it.
    fn compare_lengths(&mut self, entity: EntityId, place: PlaceId) {
        let places = self.places;
        let sort = key_sort(places, entity);
        for other in places.entities[entity.0].iter() {
            if other != place && places.element_type(other) == places.element_type(place) {
                let [one, other] = [place, other].map(|it| self.stored_list(entity, it, KEY, Moment::Before));
                let has_more = format!("(exists (({ANY} Int)) (> {} {}))", one.count(ANY), other.count(ANY));
                self.assert(&format!("(forall (({KEY} {sort})) (or (<= {} {}) {has_more}))", one.length, other.length));
            }
        }
    }

    /// States what is true of every real list at a place.
    pub(super) fn list_laws(&self, place: PlaceId, list: &ListTerm, allowed: ElementRange) -> String {
        if self.is_finite {
            self.laws_over_named_elements(place, list, allowed)
        } else {
            self.laws_over_all_values(place, list, allowed)
        }
    }

    fn laws_over_named_elements(&self, place: PlaceId, list: &ListTerm, allowed: ElementRange) -> String {
        let mut laws: Vec<_> =
            self.elements.iter().map(|value| self.laws_of_value(place, list, value, allowed)).collect();

        // A *crowd* is any number of further rows and elements without names. Such elements show only in the length.
        let order = if self.crowd.is_some() { ">=" } else { "=" };
        let counts: Vec<_> = self.elements.iter().map(|element| list.count(element)).collect();
        laws.push(format!("({order} {} {})", list.length, apply("+", "0", &counts)));
        and(&laws)
    }

    fn laws_over_all_values(&self, place: PlaceId, list: &ListTerm, allowed: ElementRange) -> String {
        let has_legal_length = between(&list.length, (0, i64::MAX.into()));
        let of_each_value = format!("(forall (({ANY} Int)) {})", self.laws_of_value(place, list, ANY, allowed));
        let is_empty_or_has_element =
            format!("(or (= {} 0) (exists (({ANY} Int)) {}))", list.length, list.contains(ANY));
        let mut laws = vec![has_legal_length, of_each_value, is_empty_or_has_element];

        // The counts of all variants add up to the length, since a Rust enum has no other values.
        if let (ValueSort::Enum, (_, last_variant)) = self.element_sort_and_range(place)
            && last_variant < MAX_VARIANTS
        {
            let counts: Vec<_> = (0..=last_variant).map(|variant| list.count(&variant.to_string())).collect();
            laws.push(format!("(= {} {})", apply("+", "0", &counts), list.length));
        }
        and(&laws)
    }

    /// States how often one value can occur: at most as often as the list is long, once in a set, and never if it is not
    /// allowed.
    fn laws_of_value(&self, place: PlaceId, list: &ListTerm, value: &str, allowed: ElementRange) -> String {
        let count = list.count(value);
        let mut laws = vec![format!("(<= 0 {count} {})", list.length)];

        if let Type::Set(_) = self.places.system.underlying_type(&self.places.all[place].ty) {
            laws.push(format!("(<= {count} 1)"));
        }

        let (sort, range) = self.element_sort_and_range(place);
        let has_range = !matches!(sort, ValueSort::Unordered | ValueSort::Record);
        if allowed == ElementRange::OfType && has_range {
            laws.push(format!("(=> (> {count} 0) {})", between(value, range)));
        }
        and(&laws)
    }

    /// Asserts the pigeonhole principle for a sum over an entity, and each list of its keys in a named row:
    /// `length > sum implies some key: occurrences(key) > term(key)`. That is true because a length is the sum of all
    /// occurrences. For example, if a queue of tickets is longer than `count(t in Ticket: t in Waiting)`, it has some
    /// ticket twice, or one that is not waiting.
    pub(super) fn limit_lengths(&mut self, sum: &EncodedSum) {
        for list in self.lists_of_keys(sum.entity) {
            let witness = self.constant();
            let occurs_more = format!("(> {} {})", list.count(&witness), sum.term_of(&witness));
            self.assert(&format!("(or (<= {} {}) {occurs_more})", list.length, sum.total()));
        }
    }

    /// Lists the lists in named rows whose elements are keys of an entity, before and after the step. There are none
    /// if the script does not encode the contents of lists, and lists of record keys are left out.
    fn lists_of_keys(&mut self, target: EntityId) -> Vec<ListTerm> {
        let places = self.places;
        if !self.has_lists || places.is_record(places.key(target)) {
            return Vec::new();
        }
        let is_key = |ty: &Type| places.system.are_interchangeable(ty, places.system.identity(target));

        let mut lists = Vec::new();
        for (entity, keys) in self.named.clone().iter().enumerate() {
            for place in places.entities[entity].iter().filter(|it| places.element_type(*it).is_some_and(is_key)) {
                for key in keys {
                    let moments = [Moment::Before, Moment::After];
                    lists.extend(moments.map(|moment| self.stored_list(EntityId(entity), place, key, moment)));
                }
            }
        }
        // A list that the step leaves alone has the same text at both moments.
        lists.dedup_by(|one, other| one.length == other.length);
        lists
    }

    /// States that a stored list of natural numbers has an element below 0, or above the [`Self::small_limit`] of its
    /// type. For a list of `u8`, the laws of sums give `0 <= sum <= 255 * length` only if there is no such element.
    ///
    /// Returns `None` for any other place, and for a list that is optional or inside a record. A finite script needs no
    /// such statement either, because its laws of lists include the types.
    pub(crate) fn has_illegal_element(
        &mut self,
        entity: EntityId,
        place: PlaceId,
        key: &str,
        moment: Moment,
    ) -> Option<String> {
        let field = &self.places.all[place];
        if self.is_finite || !self.is_list(place) || field.optional || field.parent.is_some() {
            return None;
        }
        let (sort, (least, _)) = self.element_sort_and_range(place);
        if sort != ValueSort::Int || least < 0 {
            return None;
        }

        let list = self.stored_list(entity, place, key, moment);
        let limit = self.small_limit(self.places.element_type(place)?);
        let is_illegal = match limit {
            Some(limit) => format!("(not (<= 0 {ANY} {limit}))"),
            None => format!("(< {ANY} 0)"),
        };
        Some(list.some_element(&is_illegal))
    }

    /// Returns the greatest value of a type of elements, if it is small enough to say something about their sum.
    pub(super) fn small_limit(&self, element: &Type) -> Option<i128> {
        match sort_of(self.places.system, element) {
            (ValueSort::Int, (0.., high)) if high <= u16::MAX.into() => Some(high),
            _ => None,
        }
    }
}
