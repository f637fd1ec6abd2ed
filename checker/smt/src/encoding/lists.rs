//! Encodes lists and sets by their lengths, and by the number of times that each value occurs in them.
//!
//! That decides `v in list`, `len`, `all` and `some`, and each edit. The order, nested fields of elements and most sums
//! are not encoded: such a part gets a value that the solver is free to choose, of which the real one is a choice.
//! If the part reads nothing but the elements, it has the same value for every copy of a list, and
//! the module `built_lists` follows it through edits.
//!
//! A list is a pair of SMT-LIB terms, a [`ListTerm`]. Its `occurrences` has [`ELEMENT`] as a free variable, which
//! [`ListTerm::count`] binds. In a script with finitely many rows, only the named elements occur, and a quantifier over
//! elements becomes a conjunction or a disjunction. Any other script must assert only what is true of every real list, or
//! a proof would miss some steps.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. The value at the place of a
//! list is its *number*, an integer that identifies the list.

#![deny(clippy::wildcard_enum_match_arm)]

use super::element_exprs::{reads_inside_elements, sought_value};
use super::formula::{Moment, TermScope};
use super::records::key_sort;
use super::script::{KEY, RowFunction, SmtScript, is_among};
use super::{and, apply, has_value, or};
use selvedge_spec::internal::Lengths;
use selvedge_spec::internal::places::PlaceId;
use selvedge_spec::internal::places::{ValueSort, sort_of};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Elements, EntityId, Expr, IntRange, ListEdit, ListQuery, Path, Root, ValueExpr};

/// The variable for the value in the number of its occurrences.
pub const ELEMENT: &str = "element";

/// The function from the number of a list to its first element.
pub(super) const FIRST: &str = "first_element";

/// The names of what the encoding leaves out, for [`SmtScript::approximated`].
const FIELDS: &str = "the fields of elements of a list";
const ORDER: &str = "the order of a list";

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
            ListEdit::Remove => Self {
                length: format!("(- {length} (ite {} 1 0))", self.contains(value)),
                occurrences: format!("(let ((n {occurrences})) (ite (and {is_it} (> n 0)) (- n 1) n))"),
            },
        }
    }
}

impl SmtScript<'_> {
    /// Returns true if the script encodes the contents of the value at a place.
    pub fn is_list(&self, place: PlaceId) -> bool {
        self.has_lists && self.places.element_type(place).is_some()
    }

    /// Applies a function that counts the occurrences of [`ELEMENT`]. With finitely many rows, only the named elements
    /// occur.
    pub(crate) fn occurrences(&self, application: String) -> String {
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
        let occurrences = self.occurrences(format!("(|{name} occurrences| {ELEMENT})"));
        ListTerm { length: format!("|{name} length|"), occurrences }
    }

    pub(crate) fn declare_input_list(&mut self, place: PlaceId) {
        let name = self.input_name(place, self.position.step());
        self.text += &format!("(declare-const |{name} length| Int)\n(declare-fun |{name} occurrences| (Int) Int)\n");
        let list = self.input_list(place);
        // The decoder and the interpreter refuse an input with an element outside its type.
        let laws = self.list_laws(place, &list, true);
        self.assert(&laws);
        if self.is_finite {
            self.assert(&format!("(<= {} {MAX_INPUT_LENGTH})", list.length));
        }
    }

    pub(super) fn element_sort(&self, place: PlaceId) -> (ValueSort, (i128, i128)) {
        sort_of(self.places.system, self.places.element_type(place).expect("the place of a list"))
    }

    /// Returns the list at the place that is `offset` places after the end of a path.
    pub(crate) fn list_at(&mut self, path: &Path, offset: usize, scope: &TermScope) -> ListTerm {
        let place = self.places.of_path(path, &scope.roots).expect("a list is no state").plus(offset);
        if !self.has_lists {
            // Only a lemma can get here.
            self.refuse("a list that no command and no rule looks into");
        }
        if path.root == Root::Input {
            return self.input_list(place);
        }
        let (entity, key, moment) = self.row(&path.root, scope);
        self.stored_list(entity, place, &key, moment)
    }

    /// Returns a constant list.
    pub(crate) fn constant_list(&mut self, list: &Value) -> ListTerm {
        let items: &[Value] = if let Value::List(items) = list { items } else { &[] };
        let ones: Vec<_> = items.iter().map(|item| format!("(ite (= {ELEMENT} {}) 1 0)", self.literal(item))).collect();
        ListTerm { length: items.len().to_string(), occurrences: apply("+", "0", &ones) }
    }

    /// Returns the list that an assignment stores at a place.
    pub(crate) fn assigned_list(&mut self, place: PlaceId, source: &ValueExpr, scope: &TermScope) -> ListTerm {
        let (list, edits) = match source {
            ValueExpr::Path(path) => return self.list_at(path, 0, scope),
            ValueExpr::Literal(literal) => return self.constant_list(&literal.into()),
            ValueExpr::List(list, edits) => (list, edits),
            ValueExpr::Record(..) | ValueExpr::Number(_) | ValueExpr::Absent => unreachable!("the value is a list"),
        };
        let mut list = self.assigned_list(place, list, scope);
        for (edit, element) in edits {
            let (sort, _) = self.element_sort(place);
            let value = match element {
                _ if let Some(number) = self.record_number(place, element, scope) => number,
                // Think of all records as numbered: the solver can choose the number of this one.
                _ if sort == ValueSort::Record => self.any_for_each_row(place),
                ValueExpr::Literal(literal) => self.literal(&literal.into()),
                ValueExpr::Path(path) => self.value_at(path, scope),
                ValueExpr::Number(number) => self.operand(number, scope),
                ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Absent => self.any_for_each_row(place),
            };
            // With finitely many rows, lists hold only named elements. Records and nested lists are exempt.
            let is_solvers_choice = sort == ValueSort::Record || matches!(element, ValueExpr::List(..));
            if self.is_finite && !self.has_bound_variable() && !is_solvers_choice {
                self.assert_if_taken(&is_among(&value, &self.elements));
            }
            list = list.edited(*edit, &value);
            // The laws of the stored lists do not say that a list has another element if one value does not fill it.
            if *edit == ListEdit::Remove && !self.is_finite && !self.has_bound_variable() && sort == ValueSort::Int {
                let witness = self.constant();
                self.assert_if_taken(&format!("(or (= {} 0) {})", list.length, list.contains(&witness)));
            }
        }
        list
    }

    /// Returns a value for an assignment to a place, which the solver can choose for each changed row.
    pub(crate) fn any_for_each_row(&mut self, place: PlaceId) -> String {
        let entity = self.places.entities.iter().position(|places| places.contains(place));
        let sort = key_sort(self.places, EntityId(entity.expect("an assignment is to a field")));
        let name = self.new_name();
        self.text += &format!("(declare-fun {name} ({sort}) Int)\n");
        format!("({name} {KEY})")
    }

    /// Returns an integer of the solver's choice for a question about a list that has no encoding. If the question reads
    /// only the elements, that is a function of the list, and this may assert its laws.
    fn any_value(&mut self, elements: &Elements, construct: &'static str, scope: &TermScope) -> String {
        if !scope.elements.is_empty() || !reads_only_elements(elements) {
            self.approximate(construct, scope);
            return self.constant();
        }

        // Think of all lists as numbered: the real answer is a function of that number, and the solver can choose any.
        self.approximated = Some(construct);
        let index = self.list_function(elements, scope);
        let answer = format!("(query{index} {})", self.value_at(&elements.list, scope));

        // The lists before the step have their laws already. This one may be an input, or the result of the step.
        let is_list = self.places.of_path(&elements.list, &scope.roots).is_some_and(|place| self.is_list(place));
        if is_list && !self.has_bound_variable() && !self.is_finite {
            let list = self.list_at(&elements.list, 0, scope);
            let law = self.law_of_answer(index, &list, &answer);
            self.assert(&law);
        }
        answer
    }

    /// Notes that a part gets a constant of the solver's choice. That cannot stand for a part that depends on a variable.
    fn approximate(&mut self, construct: &'static str, scope: &TermScope) {
        if self.has_bound_variable() {
            self.unsupported = Some(construct);
        }
        self.approximated = Some(construct);
        // The part may read what the step changes.
        self.reads_changes |= scope.moment == Moment::After;
    }

    /// States that `all`, `some` or `first` has a value. Like [`SmtScript::condition`], the result may be weaker.
    pub(crate) fn over_elements(&mut self, elements: &Elements, value: bool, scope: &TermScope) -> String {
        if !reads_inside_elements(elements) {
            let mut parts = vec![self.over_occurrences(elements, value, scope)];
            parts.extend(self.limit_of_sum(elements, value, scope));
            return and(&parts);
        }

        // The fields of elements have two encodings: a free answer, and for flat records the occurrences. Both admit the
        // real answer, so their conjunction does.
        let is_flat = self.flat_record_of(elements, scope).is_some();
        let mut parts = Vec::new();
        if !is_flat || scope.elements.is_empty() && reads_only_elements(elements) {
            parts.push(has_value(format!("(= 1 {})", self.any_value(elements, FIELDS, scope)), value));
        }
        if is_flat {
            self.approximated = Some(FIELDS);
            parts.push(self.over_occurrences(elements, value, scope));
        }
        and(&parts)
    }

    /// States that `all`, `some` or `first` has a value, in terms of the values that occur in the list.
    fn over_occurrences(&mut self, elements: &Elements, value: bool, scope: &TermScope) -> String {
        let list = self.list_at(&elements.list, 0, scope);
        if let Some(sought) = sought_value(elements, scope)
            && elements.query == ListQuery::Some
        {
            return has_value(list.contains(&self.operand(sought, scope)), value);
        }
        if elements.query == ListQuery::First {
            return self.of_first_element(elements, &list, value, scope);
        }

        // A true `all` and a false `some` speak of every element. The other cases need only a witness.
        let is_universal = (elements.query == ListQuery::All) == value;
        let instance = |script: &mut Self, element: &str| {
            if is_universal {
                format!("(=> {} {})", list.contains(element), script.for_element(elements, element, value, scope))
            } else {
                script.is_witness(elements, &list, element, value, scope)
            }
        };
        if self.is_finite {
            let parts: Vec<_> = self.elements.clone().iter().map(|element| instance(self, element)).collect();
            if is_universal { and(&parts) } else { or(&parts) }
        } else if !is_universal && !self.has_bound_variable() {
            let witness = self.constant();
            instance(self, &witness)
        } else {
            self.with_variable(is_universal, "Int", &instance)
        }
    }

    /// States that the condition on elements has a value for `element`.
    fn for_element(&mut self, elements: &Elements, element: &str, value: bool, scope: &TermScope) -> String {
        let mut inner = scope.clone();
        inner.elements.push(element.to_owned());
        self.condition(&elements.condition, value, &inner)
    }

    /// States that the list has an element, and that the condition on elements has a value for that element.
    fn is_witness(
        &mut self,
        elements: &Elements,
        list: &ListTerm,
        element: &str,
        value: bool,
        scope: &TermScope,
    ) -> String {
        let mut parts = vec![list.contains(element), self.for_element(elements, element, value, scope)];
        parts.extend(self.flat_record_of(elements, scope).map(|record| record.is_determined(element)));
        and(&parts)
    }

    /// States that `first` has a value. Think of all lists as numbered: the first element is a function of that number, and
    /// the solver can choose any function whose result is in the list.
    fn of_first_element(&mut self, elements: &Elements, list: &ListTerm, value: bool, scope: &TermScope) -> String {
        self.approximated = Some(ORDER);
        let number = self.value_at(&elements.list, scope);
        let first = self.first_element(&number);
        let of_element = self.is_witness(elements, list, &first, value, scope);
        // `first` is also false for an empty list.
        if value { of_element } else { or(&[format!("(= {} 0)", list.length), of_element]) }
    }

    /// Encodes a count or a sum over elements.
    pub(crate) fn number_of_elements(&mut self, elements: &Elements, scope: &TermScope) -> String {
        if elements.query == ListQuery::Count && !reads_inside_elements(elements) {
            let place = self.places.of_path(&elements.list, &scope.roots).expect("a list is no state");
            if self.places.element_type(place).is_none() {
                return self.length_of_text(elements, place, scope);
            }

            let list = self.list_at(&elements.list, 0, scope);
            if elements.condition == Expr::All(Vec::new()) {
                return list.length;
            }
            if let Some(sought) = sought_value(elements, scope) {
                return list.count(&self.operand(sought, scope));
            }
        }
        self.any_value(elements, "sums and counts over the elements of a list", scope)
    }

    /// Encodes the length of a text as any function of the text, within the limits of its type. The real length is one
    /// of these functions, because only a decoder or a checked constant makes a text of that type.
    fn length_of_text(&mut self, elements: &Elements, place: PlaceId, scope: &TermScope) -> String {
        let IntRange { low, high } =
            self.places.system.text_length(&self.places.all[place].ty).unwrap_or(IntRange::ANY_LENGTH);
        let any = self.any_value(elements, "the lengths of texts", scope);
        format!("(ite (<= {low} {any} {high}) {any} {low})")
    }

    /// Names further values that the lists of a script with finitely many rows can contain, until there are `count`.
    pub(crate) fn name_elements(&mut self, count: usize) {
        while self.has_lists && self.elements.len() < count {
            let element = self.constant();
            self.assert(&format!("(not {})", is_among(&element, &self.elements)));
            self.elements.push(element);
        }
    }
}

/// Returns true if the answer to a question about a list depends on nothing but its elements.
fn reads_only_elements(elements: &Elements) -> bool {
    let is_element = |path: &Path| matches!(path.root, Root::Element(_));
    let reads_more = elements.condition.contains(|part| match part {
        Expr::Path(path) | Expr::Is(path, _) => !is_element(path),
        Expr::Literal(_)
        | Expr::Compare(..)
        | Expr::Not(_)
        | Expr::All(_)
        | Expr::Any(_)
        | Expr::Implies(..)
        | Expr::Arithmetic(..)
        | Expr::Convert(..) => false,
        Expr::In(..)
        | Expr::Exists(..)
        | Expr::Gone
        | Expr::Record(..)
        | Expr::Quantified { .. }
        | Expr::Count(_)
        | Expr::Sum(..)
        | Expr::Unique(..)
        | Expr::Elements(_)
        | Expr::Time(_) => true,
    });
    let adds_more = matches!(&elements.query, ListQuery::Sum(summand) if !is_element(summand));
    !reads_more && !adds_more
}
