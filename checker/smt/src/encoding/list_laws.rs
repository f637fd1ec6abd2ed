//! The laws of the lengths and the occurrences of all real lists. The solver cannot derive them, because it does not know that
//! a length is the sum of the occurrences.

use super::formula::Moment;
use super::lists::{ANY, ListTerm};
use super::sums::EncodedSum;
use super::text::SmtText;
use super::tuples::key_sort;
use super::world::Worlds;
use super::{KEY, and, apply, between};
use selvedge_spec::ir::{EntityId, Type};
use selvedge_spec::places::{PlaceId, ValueSort};

/// The maximum number of variants of an enum whose counts in a list are added up.
const MAX_VARIANTS: i128 = 16;

/// The maximum number of elements of an input in a finite script.
const MAX_INPUT_LENGTH: usize = 12;

/// The values that the laws of a list allow as its elements.
#[derive(Clone, Copy, PartialEq)]
enum ElementRange {
    Any,
    OfType,
}

/// Asserts the laws of the lists in rows and inputs.
pub(super) struct ListLaws<'s, 'a> {
    pub(super) text: &'s mut SmtText,
    pub(super) worlds: &'s mut Worlds<'a>,
}

impl ListLaws<'_, '_> {
    /// Asserts the laws of all stored lists. A row that does not exist has empty ones, which obey them too.
    pub(super) fn assert_for_stored_lists(&mut self) {
        let places = self.worlds.signature.places;
        for entity in (0..places.entities.len()).map(EntityId) {
            for place in places.entities[entity.0].iter() {
                if !self.worlds.signature.is_list(place) {
                    continue;
                }
                if self.worlds.domain.is_finite {
                    self.assert_laws_of_named_rows(entity, place);
                } else {
                    self.assert_laws_of_all_rows(entity, place);
                }
            }
        }
    }

    /// A finite script also assumes that the elements have their type, since it serves to find real worlds.
    fn assert_laws_of_named_rows(&mut self, entity: EntityId, place: PlaceId) {
        for key in self.worlds.domain.named[entity.0].clone() {
            let list = self.worlds.stored_list(entity, place, &key, Moment::Before);
            self.text.assert(&self.list_laws(place, &list, ElementRange::OfType));
        }
    }

    /// These laws serve the induction, which must prove the types of stored elements, and may not assume them.
    fn assert_laws_of_all_rows(&mut self, entity: EntityId, place: PlaceId) {
        let list = self.worlds.stored_list(entity, place, KEY, Moment::Before);
        let laws = self.list_laws(place, &list, ElementRange::Any);
        self.text.assert(&format!("(forall (({KEY} {})) {laws})", key_sort(self.worlds.signature.places, entity)));
        self.compare_lengths(entity, place);
    }

    /// Asserts the pigeonhole principle for the lists of one row: one is longer than another only if some value occurs more
    /// often in it.
    fn compare_lengths(&mut self, entity: EntityId, place: PlaceId) {
        let places = self.worlds.signature.places;
        let sort = key_sort(places, entity);
        for other in places.entities[entity.0].iter() {
            if other != place && places.element_type(other) == places.element_type(place) {
                let [one, other] = [place, other].map(|it| self.worlds.stored_list(entity, it, KEY, Moment::Before));
                let has_more = format!("(exists (({ANY} Int)) (> {} {}))", one.count(ANY), other.count(ANY));
                self.text
                    .assert(&format!("(forall (({KEY} {sort})) (or (<= {} {}) {has_more}))", one.length, other.length));
            }
        }
    }

    /// Declares the contents of a list in the input of the step, with their laws.
    pub(super) fn declare_input_list(&mut self, place: PlaceId) {
        let name = self.worlds.input_name(place, self.worlds.position.step());
        *self.text += &format!("(declare-const |{name} length| Int)\n(declare-fun |{name} occurrences| (Int) Int)\n");
        let list = self.worlds.input_list(place);
        self.assert_laws_of_input(place, &list);
        if self.worlds.domain.is_finite {
            self.assert_input_is_short(&list);
        }
    }

    /// Asserts the laws of lists for an input, and that its elements have their type. That is true of every real step,
    /// because the decoder and the interpreter refuse any other input.
    fn assert_laws_of_input(&mut self, place: PlaceId, list: &ListTerm) {
        self.text.assert(&self.list_laws(place, list, ElementRange::OfType));
    }

    /// Limits the length of an input. That loses the steps with longer ones, so only a finite script may do it.
    fn assert_input_is_short(&mut self, list: &ListTerm) {
        self.text.assert(&format!("(<= {} {MAX_INPUT_LENGTH})", list.length));
    }

    /// States what is true of every real list at a place.
    fn list_laws(&self, place: PlaceId, list: &ListTerm, allowed: ElementRange) -> String {
        if self.worlds.domain.is_finite {
            self.laws_over_named_elements(place, list, allowed)
        } else {
            self.laws_over_all_values(place, list, allowed)
        }
    }

    fn laws_over_named_elements(&self, place: PlaceId, list: &ListTerm, allowed: ElementRange) -> String {
        let mut laws: Vec<_> =
            self.worlds.domain.elements.iter().map(|value| self.laws_of_value(place, list, value, allowed)).collect();

        // The elements of a crowd have no names, and show only in the length.
        let order = if self.worlds.domain.crowd.is_some() { ">=" } else { "=" };
        let counts: Vec<_> = self.worlds.domain.elements.iter().map(|element| list.count(element)).collect();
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
        if let (ValueSort::Enum, (_, last_variant)) = self.worlds.signature.element_sort_and_range(place)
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
        let places = self.worlds.signature.places;
        let count = list.count(value);
        let mut laws = vec![format!("(<= 0 {count} {})", list.length)];

        if let Type::Set(_) = places.system.underlying_type(&places.all[place].ty) {
            laws.push(format!("(<= {count} 1)"));
        }

        let (sort, range) = self.worlds.signature.element_sort_and_range(place);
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
            let witness = self.text.constant();
            let occurs_more = format!("(> {} {})", list.count(&witness), sum.term_of(&witness));
            self.text.assert(&format!("(or (<= {} {}) {occurs_more})", list.length, sum.total()));
        }
    }

    /// Lists the lists in named rows whose elements are keys of an entity, before and after the step. There are none
    /// if the script does not encode the contents of lists, and lists of record keys are left out.
    fn lists_of_keys(&mut self, target: EntityId) -> Vec<ListTerm> {
        let places = self.worlds.signature.places;
        if !self.worlds.signature.has_lists || places.is_record(places.key(target)) {
            return Vec::new();
        }
        let is_key = |ty: &Type| places.system.are_interchangeable(ty, places.system.identity(target));

        let mut lists = Vec::new();
        for (entity, keys) in self.worlds.domain.named.clone().iter().enumerate() {
            for place in places.entities[entity].iter().filter(|it| places.element_type(*it).is_some_and(is_key)) {
                for key in keys {
                    let moments = [Moment::Before, Moment::After];
                    lists.extend(moments.map(|moment| self.worlds.stored_list(EntityId(entity), place, key, moment)));
                }
            }
        }
        // A list that the step leaves alone has the same text at both moments.
        lists.dedup_by(|one, other| one.length == other.length);
        lists
    }
}
