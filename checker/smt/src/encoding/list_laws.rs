//! The laws of the lengths and the occurrences of all real lists. The solver cannot derive them, because it does not know that
//! a length is the sum of the occurrences.
//!
//! A list is encoded by its length and by the number of *occurrences* of each value. A *law* is an axiom about these,
//! and a false law would give false proofs. A *place* is a key, a field or an input, with records taken apart into
//! their fields. In a *finite* script, only a few named keys have rows and a few named values are elements.

use super::formula::Moment;
use super::lists::ListTerm;
use super::records::key_sort;
use super::script::{KEY, SmtScript};
use super::{and, apply, between};
use selvedge_spec::internal::places::{PlaceId, ValueSort, sort_of};
use selvedge_spec::ir::{EntityId, Type};

/// The maximum number of variants of an enum whose counts in a list are added up.
const MAX_VARIANTS: i128 = 16;

impl SmtScript<'_> {
    /// Asserts the laws of all stored lists. A row that does not exist has empty ones, which obey them too.
    pub(crate) fn assert_list_laws(&mut self) {
        for entity in (0..self.places.entities.len()).map(EntityId) {
            for place in self.places.entities[entity.0].iter() {
                if self.is_list(place) && self.is_finite {
                    self.assert_laws_of_named_rows(entity, place);
                } else if self.is_list(place) {
                    self.assert_laws_of_all_rows(entity, place);
                }
            }
        }
    }

    /// A finite script also assumes that the elements have their type, since it serves to find real worlds.
    fn assert_laws_of_named_rows(&mut self, entity: EntityId, place: PlaceId) {
        for key in self.named[entity.0].clone() {
            let list = self.stored_list(entity, place, &key, Moment::Before);
            self.assert(&self.list_laws(place, &list, true));
        }
    }

    /// These laws serve the induction, which must prove the types of stored elements, and may not assume them.
    fn assert_laws_of_all_rows(&mut self, entity: EntityId, place: PlaceId) {
        let list = self.stored_list(entity, place, KEY, Moment::Before);
        let laws = self.list_laws(place, &list, false);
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
                let has_more = format!("(exists ((any Int)) (> {} {}))", one.count("any"), other.count("any"));
                self.assert(&format!("(forall (({KEY} {sort})) (or (<= {} {}) {has_more}))", one.length, other.length));
            }
        }
    }

    /// States what is true of every real list: no count is negative or exceeds the length, in a set none exceeds 1, and one is
    /// positive if the length is. The counts of all variants add up to it, since a Rust enum has no other values.
    /// If `is_typed`, each element is also within the range of its type.
    pub(super) fn list_laws(&self, place: PlaceId, list: &ListTerm, is_typed: bool) -> String {
        let system = self.places.system;
        let is_set = matches!(system.underlying_type(&self.places.all[place].ty), Type::Set(_));
        let (sort, range) = self.element_sort(place);
        let law = |element: &str| {
            let count = list.count(element);
            let mut parts = vec![format!("(<= 0 {count} {})", list.length)];
            if is_set {
                parts.push(format!("(<= {count} 1)"));
            }
            if is_typed && !matches!(sort, ValueSort::Unordered | ValueSort::Record) {
                parts.push(format!("(=> (> {count} 0) {})", between(element, range)));
            }
            and(&parts)
        };
        if self.is_finite {
            let counts: Vec<_> = self.elements.iter().map(|element| list.count(element)).collect();
            let mut parts: Vec<_> = self.elements.iter().map(|element| law(element)).collect();
            // A finite script may have a *crowd*: any number of further rows and elements without names. Such elements
            // show only in the length of a list.
            let order = if self.crowd.is_some() { ">=" } else { "=" };
            parts.push(format!("({order} {} {})", list.length, apply("+", "0", &counts)));
            return and(&parts);
        }
        let has_element = format!("(or (= {} 0) (exists ((any Int)) {}))", list.length, list.contains("any"));
        let mut parts = vec![
            between(&list.length, (0, i64::MAX.into())),
            format!("(forall ((any Int)) {})", law("any")),
            has_element,
        ];
        if sort == ValueSort::Enum && range.1 < MAX_VARIANTS {
            let counts: Vec<_> = (0..=range.1).map(|variant| list.count(&variant.to_string())).collect();
            parts.push(format!("(= {} {})", apply("+", "0", &counts), list.length));
        }
        and(&parts)
    }

    /// Asserts the pigeonhole principle for a sum over an entity, and each list of its keys in a named row:
    /// `length > sum implies some key: occurrences(key) > term(key)`. That is true because a length is the sum of all
    /// occurrences. For example, if a queue of tickets is longer than `count(t in Ticket: t in Waiting)`, it has some
    /// ticket twice, or one that is not waiting.
    ///
    /// `sum` is the index of the sum. For the index 0, `sums.rs` declares its value `sum0`, and the function `term0`
    /// for what the row with a key adds to it.
    pub(crate) fn limit_lengths(&mut self, sum: usize, summed: EntityId) {
        let places = self.places;
        if !self.has_lists || places.is_record(places.key(summed)) {
            return;
        }
        let is_key = |ty: &Type| places.system.are_interchangeable(ty, places.system.identity(summed));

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

        for list in lists {
            let witness = self.constant();
            let occurs_more = format!("(> {} (term{sum} {witness}))", list.count(&witness));
            self.assert(&format!("(or (<= {} sum{sum}) {occurs_more})", list.length));
        }
    }

    /// States that a stored list has an element below 0, or above a small limit of its type. The laws of sums need that
    /// much of the type.
    ///
    /// Returns `None` unless the place is a required field of the row with a list of natural numbers. It also does in a
    /// finite script, whose laws of lists include the types.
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
        let (ValueSort::Int, (0.., _)) = self.element_sort(place) else { return None };

        let list = self.stored_list(entity, place, key, moment);
        let limit = self.small_limit(self.places.element_type(place)?);
        let is_illegal = limit.map_or_else(|| "(< any 0)".to_owned(), |limit| format!("(not (<= 0 any {limit}))"));
        Some(format!("(exists ((any Int)) (and {is_illegal} {}))", list.contains("any")))
    }

    /// Returns the greatest value of a type of elements, if it is small enough to say something about their sum.
    pub(super) fn small_limit(&self, element: &Type) -> Option<i128> {
        match sort_of(self.places.system, element) {
            (ValueSort::Int, (0.., high)) if high <= u16::MAX.into() => Some(high),
            _ => None,
        }
    }
}
