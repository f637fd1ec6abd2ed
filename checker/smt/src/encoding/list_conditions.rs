//! Encodes the conditions on the elements of a list, and the counts and sums over them.
//!
//! A list is encoded by its length and by the number of *occurrences* of each value. That decides `v in list`, `len`,
//! `all` and `some`. The order, nested fields of elements and most sums do not follow from these. Such a part gets an
//! *unknown result*, which the solver is free to choose, and so the real result is one of its choices.
//!
//! The value that a row stores for a list is its *identifier*, an integer that copies of the list share. If a part reads
//! nothing but the elements, its unknown result is a function of that identifier, so the copies share it too.
//!
//! A function that "states" something returns a formula as SMT-LIB text. In a *finite* script, lists hold only the few
//! values in [`SmtScript::elements`], so a quantifier over elements becomes a conjunction or a disjunction.

#![deny(clippy::wildcard_enum_match_arm)]

use super::element_exprs::{reads_inside_elements, reads_only_elements, sought_value};
use super::formula::{Moment, TermScope};
use super::lists::ListTerm;
use super::quantifiers::Quantifier;
use super::script::SmtScript;
use super::{and, has_value, or};
use selvedge_spec::ir::{Elements, Expr, IntRange, Lengths, ListQuery};
use selvedge_spec::places::PlaceId;

/// The names of what the encoding leaves out, for [`SmtScript::approximated`].
const FIELDS: &str = "the fields of elements of a list";
const ORDER: &str = "the order of a list";

/// The encoding of `all`, `some` or `first`, which depends on what their condition reads. A record is *flat* if each of its
/// fields is one value that is always present.
enum ElementsEncoding {
    /// It reads whole elements, as in `e > 0`. The occurrences decide it. If it limits all elements, it also gets the
    /// consequence for their sum, which the solver cannot derive: `all e: e <= 5` implies `sum <= 5 * length`.
    WholeElements,
    /// It reads fields of flat records and nothing else, as in `e.size > 0`. It gets both an unknown result and a formula
    /// over the occurrences. Each admits the real result, so their conjunction does.
    OnlyFlatFields,
    /// It reads fields of flat records and other values, as in `e.size > self.limit`. It gets only that formula.
    FlatFieldsAndMore,
    /// It reads other parts of elements, as in `e.owner.age > 0`. It gets only an unknown result.
    Unknown,
}

impl SmtScript<'_> {
    /// States that `all`, `some` or `first` has a truth value. Like [`SmtScript::condition`], the result may be weaker.
    pub(crate) fn over_elements(&mut self, elements: &Elements, value: bool, scope: &TermScope) -> String {
        match self.encoding_of(elements, scope) {
            ElementsEncoding::WholeElements => {
                let mut parts = vec![self.over_occurrences(elements, value, scope)];
                parts.extend(self.limit_of_sum(elements, value, scope));
                and(&parts)
            }
            ElementsEncoding::OnlyFlatFields => {
                let unknown = self.unknown_truth(elements, value, scope);
                self.mark_approximated(FIELDS);
                and(&[unknown, self.over_occurrences(elements, value, scope)])
            }
            ElementsEncoding::FlatFieldsAndMore => {
                self.mark_approximated(FIELDS);
                self.over_occurrences(elements, value, scope)
            }
            ElementsEncoding::Unknown => self.unknown_truth(elements, value, scope),
        }
    }

    fn encoding_of(&self, elements: &Elements, scope: &TermScope) -> ElementsEncoding {
        if !reads_inside_elements(elements) {
            ElementsEncoding::WholeElements
        } else if self.flat_record_of(elements, scope).is_none() {
            ElementsEncoding::Unknown
        } else if is_function_of_list(elements, scope) {
            ElementsEncoding::OnlyFlatFields
        } else {
            ElementsEncoding::FlatFieldsAndMore
        }
    }

    /// States that `all`, `some` or `first` has a value, in terms of the values that occur in the list.
    fn over_occurrences(&mut self, elements: &Elements, value: bool, scope: &TermScope) -> String {
        let list = self.list_at(&elements.list, scope);
        // `some e: e == sought` is `sought in list`, and needs no quantifier.
        if let Some(sought) = sought_value(elements, scope)
            && elements.query == ListQuery::Some
        {
            return has_value(list.contains(&self.operand(sought, scope)), value);
        }
        if elements.query == ListQuery::First {
            return self.of_first_element(elements, &list, value, scope);
        }

        // A true `all` and a false `some` speak of every element. The other cases need only a witness.
        let speaks_of_every_element = (elements.query == ListQuery::All) == value;
        if speaks_of_every_element {
            self.quantify_values(Quantifier::All, &|script, element| {
                format!("(=> {} {})", list.contains(element), script.for_element(elements, element, value, scope))
            })
        } else {
            self.quantify_values(Quantifier::Some, &|script, element| {
                script.is_witness(elements, &list, element, value, scope)
            })
        }
    }

    /// States that all values that a list could contain, or some value, satisfy a formula.
    fn quantify_values(&mut self, quantifier: Quantifier, instance: &dyn Fn(&mut Self, &str) -> String) -> String {
        if self.is_finite {
            let instances: Vec<_> = self.elements.clone().iter().map(|element| instance(self, element)).collect();
            quantifier.over_instances(&instances)
        } else if self.can_name_witness(quantifier) {
            // The witness of a `some` outside all variables depends on nothing, so a new constant can stand for it.
            let witness = self.constant();
            instance(self, &witness)
        } else {
            self.with_variable(quantifier, "Int", instance)
        }
    }

    /// States that the condition on elements has a value for `element`.
    fn for_element(&mut self, elements: &Elements, element: &str, value: bool, scope: &TermScope) -> String {
        let mut inner = scope.clone();
        inner.elements.push(element.to_owned());
        self.condition(&elements.condition, value, &inner)
    }

    /// States that the list has an element, and that the condition on elements has a value for that element.
    ///
    /// For a flat record, it adds the axiom that the element is the only record with its fields:
    /// `e == Job { size: e.size }`. An edit that removes a record with these fields then removes this very element. The
    /// axiom is true of every real element, so stating it only for witnesses can at worst lose a proof.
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

    /// States that `first` has a value. The first element is a function of the identifier of the list, and the solver can
    /// choose any function whose result is in the list.
    fn of_first_element(&mut self, elements: &Elements, list: &ListTerm, value: bool, scope: &TermScope) -> String {
        self.mark_approximated(ORDER);
        let identifier = self.value_at(&elements.list, scope);
        let first = self.first_element(&identifier);
        let of_element = self.is_witness(elements, list, &first, value, scope);
        // `first` is also false for an empty list.
        if value { of_element } else { or(&[format!("(= {} 0)", list.length), of_element]) }
    }

    /// Encodes a count or a sum over elements.
    pub(crate) fn count_or_sum_of_elements(&mut self, elements: &Elements, scope: &TermScope) -> String {
        if elements.query == ListQuery::Count && !reads_inside_elements(elements) {
            let place = self.places.of_path(&elements.list, &scope.roots).expect("a list is no state");
            // The length of a text is a count too, but a text has no type of elements.
            let is_text = self.places.element_type(place).is_none();
            if is_text {
                return self.length_of_text(elements, place, scope);
            }

            let list = self.list_at(&elements.list, scope);
            let counts_every_element = elements.condition == Expr::ALWAYS;
            if counts_every_element {
                return list.length;
            }
            // With the condition `e == sought`, the count is the number of occurrences of that value.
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

    /// States that the unknown result of `all`, `some` or `first` is a truth value. The result 1 means true.
    fn unknown_truth(&mut self, elements: &Elements, value: bool, scope: &TermScope) -> String {
        has_value(format!("(= 1 {})", self.any_value(elements, FIELDS, scope)), value)
    }

    /// Returns the unknown result of a part that has no encoding, and notes `construct` as approximated. The term is a
    /// function of the identifier of the list if possible, like `(query0 list)`, and otherwise a new constant.
    fn any_value(&mut self, elements: &Elements, construct: &'static str, scope: &TermScope) -> String {
        self.mark_approximated(construct);
        if is_function_of_list(elements, scope) {
            return self.apply_list_function(elements, scope);
        }

        // A constant cannot stand for a part that depends on a variable.
        if self.has_bound_variable() {
            self.mark_unsupported(construct);
        }
        // The prover skips a claim that reads nothing which the step changes. A function of the list notes such a reading
        // when it reads the identifier. A constant reads nothing, so assume that its part reads a change.
        if scope.moment == Moment::After {
            self.note_read_of_change();
        }
        self.constant()
    }
}

/// Returns true if a part reads only the elements of its own list, and is not nested in a condition on another list.
fn is_function_of_list(elements: &Elements, scope: &TermScope) -> bool {
    scope.elements.is_empty() && reads_only_elements(elements)
}
