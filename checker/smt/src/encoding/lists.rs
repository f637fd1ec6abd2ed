//! The terms for the contents of a list or a set.
//!
//! A list is a pair of SMT-LIB terms, a [`ListTerm`]. Its `occurrences` has [`ELEMENT`] as a free variable, which
//! [`ListTerm::count`] binds. The list `[4, 7]` has the length `2` and the occurrences
//! `(+ (ite (= element 4) 1 0) (ite (= element 7) 1 0))`. The order of the elements is not part of this pair.

#![deny(clippy::wildcard_enum_match_arm)]

use super::apply;
use super::text::SmtText;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::ListEdit;

/// The variable for the value in the number of its occurrences.
pub const ELEMENT: &str = "element";

/// The variable that names the occurrences before a removal, so that their text is written once. Its scope includes the
/// removed value. It captures nothing there, because no term has a free `n` (see the table of names in [`super`]).
const OLD_COUNT: &str = "n";

/// The variable with which a law quantifies over the values in a list. The terms for a list and for its sum never have it
/// as a free name, so it captures nothing in them.
pub(super) const ANY: &str = "any";

/// The function from the integer that identifies a list to its first element.
pub(super) const FIRST: &str = "first_element";

/// A list or a set.
#[derive(Clone)]
pub struct ListTerm {
    pub(super) length: String,
    /// The number of occurrences of [`ELEMENT`].
    pub(super) occurrences: String,
}

impl ListTerm {
    /// Returns a constant list.
    pub(super) fn constant(text: &mut SmtText, list: &Value) -> Self {
        let items: &[Value] = if let Value::List(items) = list { items } else { &[] };
        let ones: Vec<_> = items.iter().map(|item| format!("(ite (= {ELEMENT} {}) 1 0)", text.literal(item))).collect();
        Self { length: items.len().to_string(), occurrences: apply("+", "0", &ones) }
    }

    pub fn count(&self, value: &str) -> String {
        format!("(let (({ELEMENT} {value})) {})", self.occurrences)
    }

    pub(super) fn contains(&self, value: &str) -> String {
        format!("(> {} 0)", self.count(value))
    }

    /// States that some element satisfies a formula, which calls the element [`ANY`].
    pub(super) fn some_element(&self, formula: &str) -> String {
        format!("(exists (({ANY} Int)) (and {formula} {}))", self.contains(ANY))
    }

    /// States that all elements satisfy a formula, which calls the element [`ANY`].
    pub(super) fn all_elements(&self, formula: &str) -> String {
        format!("(forall (({ANY} Int)) (=> {} {formula}))", self.contains(ANY))
    }

    pub(super) fn edited(&self, edit: ListEdit, value: &str) -> Self {
        let Self { length, occurrences } = self;
        let is_it = format!("(= {ELEMENT} {value})");
        match edit {
            ListEdit::Append => {
                Self { length: format!("(+ {length} 1)"), occurrences: format!("(+ {occurrences} (ite {is_it} 1 0))") }
            }
            ListEdit::Insert => Self {
                length: format!("(+ {length} (ite {} 0 1))", self.contains(value)),
                occurrences: format!("(ite {is_it} 1 {occurrences})"),
            },
            ListEdit::Remove => {
                let new_count = format!("(ite (and {is_it} (> {OLD_COUNT} 0)) (- {OLD_COUNT} 1) {OLD_COUNT})");
                Self {
                    length: format!("(- {length} (ite {} 1 0))", self.contains(value)),
                    occurrences: format!("(let (({OLD_COUNT} {occurrences})) {new_count})"),
                }
            }
        }
    }
}
