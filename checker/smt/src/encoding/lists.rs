//! Encodes lists and sets by their lengths, and by the number of times that each value occurs in them.
//!
//! A list is a pair of SMT-LIB terms, a [`ListTerm`]. Its `occurrences` has [`ELEMENT`] as a free variable, which
//! [`ListTerm::count`] binds. The list `[4, 7]` has the length `2` and the occurrences
//! `(+ (ite (= element 4) 1 0) (ite (= element 7) 1 0))`. The order of the elements is not part of this pair.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A *finite* script has only a few
//! rows, and its lists hold only the *named* elements, [`SmtScript::elements`]. Any other script must assert only what is
//! true of every real list, or a proof would miss some steps.

#![deny(clippy::wildcard_enum_match_arm)]

use super::apply;
use super::formula::{Moment, TermScope};
use super::list_laws::ElementRange;
use super::operands::{FieldOffset, RootRow};
use super::script::{KEY, RowFunction, SmtScript, TermSite, is_among};
use super::tuples::key_sort;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, ListEdit, Path, Root, ValueExpr};
use selvedge_spec::places::{PlaceId, ValueSort, sort_of};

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

/// The maximum number of elements of an input in a script with finitely many rows.
const MAX_INPUT_LENGTH: usize = 12;

/// A list or a set.
#[derive(Clone)]
pub struct ListTerm {
    pub(crate) length: String,
    /// The number of occurrences of [`ELEMENT`].
    pub(crate) occurrences: String,
}

impl ListTerm {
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

    fn edited(&self, edit: ListEdit, value: &str) -> Self {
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

impl SmtScript<'_> {
    /// Returns true if the script encodes the contents of the value at a place.
    pub fn is_list(&self, place: PlaceId) -> bool {
        self.has_lists && self.places.element_type(place).is_some()
    }

    /// Restricts a term for the occurrences of [`ELEMENT`]: in a finite script, only the named elements occur.
    pub(crate) fn zero_unless_named(&self, application: String) -> String {
        if self.is_finite {
            format!("(ite {} {application} 0)", is_among(ELEMENT, &self.elements))
        } else {
            application
        }
    }

    pub fn stored_list(&mut self, entity: EntityId, place: PlaceId, key: &str, moment: Moment) -> ListTerm {
        ListTerm {
            length: self.read(entity, RowFunction::Length(place), key, moment),
            occurrences: self.read(entity, RowFunction::Occurrences(place), key, moment),
        }
    }

    pub fn input_list(&self, place: PlaceId) -> ListTerm {
        self.input_list_at(place, self.position.step())
    }

    /// Returns a list in the input of the step of a path that has this index.
    pub fn input_list_at(&self, place: PlaceId, step: usize) -> ListTerm {
        let name = self.input_name(place, step);
        let occurrences = self.zero_unless_named(format!("(|{name} occurrences| {ELEMENT})"));
        ListTerm { length: format!("|{name} length|"), occurrences }
    }

    pub(crate) fn declare_input_list(&mut self, place: PlaceId) {
        let name = self.input_name(place, self.position.step());
        self.text += &format!("(declare-const |{name} length| Int)\n(declare-fun |{name} occurrences| (Int) Int)\n");
        let list = self.input_list(place);
        self.assert_laws_of_input(place, &list);
        if self.is_finite {
            self.assert_input_is_short(&list);
        }
    }

    /// Asserts the laws of lists for an input, and that its elements have their type. That is true of every real step,
    /// because the decoder and the interpreter refuse any other input.
    fn assert_laws_of_input(&mut self, place: PlaceId, list: &ListTerm) {
        self.assert(&self.list_laws(place, list, ElementRange::OfType));
    }

    /// Limits the length of an input. That loses the steps with longer ones, so only a finite script may do it.
    fn assert_input_is_short(&mut self, list: &ListTerm) {
        self.assert(&format!("(<= {} {MAX_INPUT_LENGTH})", list.length));
    }

    pub(super) fn element_sort(&self, place: PlaceId) -> ValueSort {
        let (sort, _) = self.element_sort_and_range(place);
        sort
    }

    pub(super) fn element_sort_and_range(&self, place: PlaceId) -> (ValueSort, (i128, i128)) {
        sort_of(self.places.system, self.places.element_type(place).expect("the place of a list"))
    }

    /// Returns the list at the end of a path.
    pub(crate) fn list_at(&mut self, path: &Path, scope: &TermScope) -> ListTerm {
        self.list_within(path, FieldOffset::WHOLE, scope)
    }

    /// Returns the list in a field of the record at the end of a path. If the script does not encode the contents of
    /// lists, the result is a placeholder, and the script is marked as meaningless.
    pub(super) fn list_within(&mut self, path: &Path, field: FieldOffset, scope: &TermScope) -> ListTerm {
        let place = field.within(self.places.of_path(path, &scope.roots).expect("a list is no state"));
        if !self.has_lists {
            // A command or a rule that looks into a list sets `has_lists`. So only a lemma, an invariant that the user
            // states to help proofs, can get here.
            self.mark_unsupported("a list that no command and no rule looks into");
        }
        if path.root == Root::Input {
            return self.input_list(place);
        }
        let RootRow { entity, key, moment } = self.name_row(&path.root, scope);
        self.stored_list(entity, place, &key, moment)
    }

    /// Returns a constant list.
    pub(crate) fn constant_list(&mut self, list: &Value) -> ListTerm {
        let items: &[Value] = if let Value::List(items) = list { items } else { &[] };
        let ones: Vec<_> = items.iter().map(|item| format!("(ite (= {ELEMENT} {}) 1 0)", self.literal(item))).collect();
        ListTerm { length: items.len().to_string(), occurrences: apply("+", "0", &ones) }
    }

    /// Returns the list that an assignment stores at a place, and asserts what the script needs to know of each edit.
    pub(crate) fn assigned_list(&mut self, place: PlaceId, source: &ValueExpr, scope: &TermScope) -> ListTerm {
        let (base, edits) = match source {
            ValueExpr::Path(path) => return self.list_at(path, scope),
            ValueExpr::Literal(literal) => return self.constant_list(&literal.into()),
            ValueExpr::List(base, edits) => (base, edits),
            ValueExpr::Record(..) | ValueExpr::Number(_) | ValueExpr::Absent => unreachable!("the value is a list"),
        };

        let mut list = self.assigned_list(place, base, scope);
        for (edit, element) in edits {
            let term = self.element_term(place, element, scope);
            list = list.edited(*edit, &term);

            match self.term_site() {
                TermSite::UnderVariable => {}
                TermSite::FiniteScript => self.assert_element_is_named(place, element, &term),
                TermSite::UnboundedScript => match edit {
                    ListEdit::Remove => self.assert_witness_after_removal(place, &list),
                    ListEdit::Append | ListEdit::Insert => {}
                },
            }
        }
        list
    }

    /// Returns the integer that encodes an element which an edit adds to the list at a place, or removes from it.
    fn element_term(&mut self, place: PlaceId, element: &ValueExpr, scope: &TermScope) -> String {
        match self.exact_element_term(place, element, scope) {
            Some(term) => term,
            // The solver chooses the integer, and the real one is among its choices.
            None => self.any_for_each_row(place),
        }
    }

    /// Returns the integer that the expression of an element determines; `None` if the encoding has none.
    fn exact_element_term(&mut self, place: PlaceId, element: &ValueExpr, scope: &TermScope) -> Option<String> {
        if self.element_sort(place) == ValueSort::Record {
            return self.record_id(place, element, scope);
        }
        match element {
            ValueExpr::Literal(literal) => Some(self.literal(&literal.into())),
            ValueExpr::Path(path) => Some(self.value_at(path, scope)),
            ValueExpr::Number(number) => Some(self.operand(number, scope)),
            ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Absent => None,
        }
    }

    /// Asserts that the element of an edit is a named one, so that the lists of a finite script hold no others. That
    /// loses the steps with other elements, so only a finite script may do it.
    ///
    /// A record or an edited list is exempt, which only admits more steps: in a finite script it has no exact term.
    fn assert_element_is_named(&mut self, place: PlaceId, element: &ValueExpr, term: &str) {
        let is_exempt = self.element_sort(place) == ValueSort::Record || matches!(element, ValueExpr::List(..));
        if !is_exempt {
            self.assert_if_taken(&is_among(term, &self.elements));
        }
    }

    /// Asserts that a list of integers is empty after a removal, or has some element. That is true of every real list,
    /// and the witness is a new constant, which nothing else constrains.
    ///
    /// Of a stored list like `[1, 2]`, the axioms promise only one element, which may be the 1. After removing 1, the
    /// solver could then imagine a list with the length 1 in which no value occurs. Lists of other types do without
    /// this assertion, which can only lose a proof.
    fn assert_witness_after_removal(&mut self, place: PlaceId, list: &ListTerm) {
        if self.element_sort(place) == ValueSort::Int {
            let witness = self.constant();
            self.assert_if_taken(&format!("(or (= {} 0) {})", list.length, list.contains(&witness)));
        }
    }

    /// Returns a value for an assignment to a place, which the solver can choose for each changed row.
    pub(crate) fn any_for_each_row(&mut self, place: PlaceId) -> String {
        let entity = self.places.entities.iter().position(|places| places.contains(place));
        let sort = key_sort(self.places, EntityId(entity.expect("an assignment is to a field")));
        let name = self.new_name();
        self.text += &format!("(declare-fun {name} ({sort}) Int)\n");
        format!("({name} {KEY})")
    }
}
