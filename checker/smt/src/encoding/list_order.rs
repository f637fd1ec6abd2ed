//! The order of a list: `(item id index)` is the element at an index of the list with an identifier.
//!
//! Each edit has a law that gives the items of its result by those of its base. A value that occurs in a list is the item at
//! some index, and each item occurs. A script has none of this until a condition reads an index.

use super::lists::{FIRST, ListTerm};
use super::text::SmtText;

const ITEM: &str = "item";

/// The variable for an index in a law. It captures nothing, since no term has it as a free name.
const INDEX: &str = "any";

/// The laws about order that a script has not needed so far.
#[derive(Clone, Default)]
pub(super) struct ListOrder {
    is_read: bool,
    postponed: Vec<Occurrence>,
}

/// A value that may occur in a list.
#[derive(Clone)]
pub(super) struct Occurrence {
    pub(super) id: String,
    pub(super) list: ListTerm,
    pub(super) value: String,
}

impl ListOrder {
    pub(super) fn is_read(&self) -> bool {
        self.is_read
    }

    /// Declares the function, and asserts what was postponed. A finite script has no law with a quantifier.
    pub(super) fn begin_to_read(&mut self, text: &mut SmtText, has_quantifiers: bool) {
        self.is_read = true;
        *text += &format!("(declare-fun {ITEM} (Int Int) Int)\n");
        if has_quantifiers {
            text.assert(&format!(
                "(forall (({INDEX} Int)) (! (= ({FIRST} {INDEX}) {}) :pattern (({FIRST} {INDEX}))))",
                item(INDEX, "0")
            ));
        }
        std::mem::take(&mut self.postponed).into_iter().for_each(|occurrence| self.note(text, occurrence));
    }

    /// Asserts that a value has an index if it occurs. No term of the occurrence may have a bound variable.
    pub(super) fn note(&mut self, text: &mut SmtText, occurrence: Occurrence) {
        if !self.is_read {
            return self.postponed.push(occurrence);
        }
        let Occurrence { id, list, value } = &occurrence;
        let index = text.constant();
        text.assert(&format!(
            "(=> {} (and {} (= {} {value})))",
            list.contains(value),
            is_index(&index, &list.length),
            item(id, &index)
        ));
    }
}

pub(super) fn item(id: &str, index: &str) -> String {
    format!("({ITEM} {id} {index})")
}

pub(super) fn is_index(index: &str, length: &str) -> String {
    format!("(and (<= 0 {index}) (< {index} {length}))")
}

/// The identifier and the length of a list that an edit changes.
pub(super) struct EditedList<'a> {
    pub(super) id: &'a str,
    pub(super) length: &'a str,
}

impl EditedList<'_> {
    /// States that the list with the identifier `result` is this one, followed by some values.
    pub(super) fn appended(&self, result: &str, values: &[String]) -> String {
        let Self { id, length } = self;
        let new = values
            .iter()
            .enumerate()
            .map(|(index, value)| format!(" (= {} {value})", item(result, &format!("(+ {length} {index})"))));
        format!("(and {}{})", has_items(result, length, &item(id, INDEX)), new.collect::<String>())
    }

    /// States that it is this one without the item at an index, or unchanged if that is no index.
    pub(super) fn without_index(&self, result: &str, removed: &str) -> String {
        let Self { id, length } = self;
        let is_removed = is_index(removed, length);
        let source = format!("(ite (and {is_removed} (<= {removed} {INDEX})) (+ {INDEX} 1) {INDEX})");
        has_items(result, &format!("(- {length} (ite {is_removed} 1 0))"), &item(id, &source))
    }

    /// States that an index is the first of a value if that `occurs`, and else is negative.
    pub(super) fn is_first_index(&self, index: &str, value: &str, occurs: &str) -> String {
        let Self { id, length } = self;
        let earlier = item(id, INDEX);
        let is_first = format!(
            "(forall (({INDEX} Int)) (! (=> {} (distinct {earlier} {value})) :pattern ({earlier})))",
            is_index(INDEX, index)
        );
        format!(
            "(ite {occurs} (and {} (= {} {value}) {is_first}) (< {index} 0))",
            is_index(index, length),
            item(id, index)
        )
    }

    /// States that it is the beginning of this one, with some length.
    pub(super) fn truncated(&self, result: &str, length: &str) -> String {
        has_items(result, length, &item(self.id, INDEX))
    }
}

/// States that each item of a list is a term over [`INDEX`].
fn has_items(id: &str, length: &str, term: &str) -> String {
    let own = item(id, INDEX);
    format!("(forall (({INDEX} Int)) (! (=> {} (= {own} {term})) :pattern ({own})))", is_index(INDEX, length))
}

/// Limits a number to the range from 0 to `limit`.
pub(super) fn at_most(number: &str, limit: &str) -> String {
    format!("(let ((a {number}) (b {limit})) (ite (< a 0) 0 (ite (> a b) b a)))")
}
