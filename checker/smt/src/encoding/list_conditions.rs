//! Encodes the conditions on the elements of a list, and the counts and sums over them.
//!
//! The contents of a list decide `v in list`, `len`, `all` and `some`. The order, nested fields of elements and most
//! sums do not follow from these. Such a part gets an *unknown result*, which the solver is free to choose, and so the
//! real result is one of its choices. If the part reads nothing but the elements, that result is a list function, so
//! the copies of a list share it.

#![deny(clippy::wildcard_enum_match_arm)]

use super::TRUE;
use super::built_lists::assert_laws_of_order;
use super::built_lists::{assert_laws_for_built_lists, first_element};
use super::element_exprs::{compared_position, reads_own_position};
use super::element_exprs::{
    limit_of_elements, reads_inside_elements, reads_only_elements, sought_value, whole_element,
};
use super::formula::{Moment, TermScope};
use super::list_functions::{FunctionLaws, ListFunction, ListFunctionId};
use super::list_order::{Occurrence, at_most, is_index, item};
use super::list_sums::sum_keeps_limit;
use super::lists::ListTerm;
use super::quantifiers::Quantifier;
use super::record_elements::FlatRecord;
use super::translator::{TermSite, Translator};
use super::world::Worlds;
use super::{and, has_value, or};
use selvedge_spec::ir::{Comparison, Path, Root};
use selvedge_spec::ir::{Elements, Expr, IntRange, Lengths, ListQuery};
use selvedge_spec::places::PlaceId;

/// The names of what the encoding leaves out, for `Gaps::approximated`.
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

/// An `all`, `some`, `first`, count or sum over the elements of a list, in the scope that it stands in.
#[derive(Clone, Copy)]
pub(super) struct ListCondition<'e> {
    pub(super) elements: &'e Elements,
    pub(super) scope: &'e TermScope,
}

impl ListCondition<'_> {
    /// States that `all`, `some` or `first` has a truth value. Like [`Translator::condition`], the result may be weaker.
    pub(super) fn has_value(self, translator: &mut Translator<'_, '_>, value: bool) -> String {
        match self.encoding(translator.worlds) {
            ElementsEncoding::WholeElements => {
                let mut parts = vec![self.over_occurrences(translator, value)];
                parts.extend(self.limit_of_sum(translator, value));
                and(&parts)
            }
            ElementsEncoding::OnlyFlatFields => {
                let unknown = self.unknown_truth(translator, value);
                translator.gaps.mark_approximated(FIELDS);
                and(&[unknown, self.over_occurrences(translator, value)])
            }
            ElementsEncoding::FlatFieldsAndMore => {
                translator.gaps.mark_approximated(FIELDS);
                self.over_occurrences(translator, value)
            }
            ElementsEncoding::Unknown => self.unknown_truth(translator, value),
        }
    }

    fn encoding(self, worlds: &Worlds<'_>) -> ElementsEncoding {
        if !reads_inside_elements(self.elements) {
            ElementsEncoding::WholeElements
        } else if FlatRecord::in_condition(worlds, self.elements, self.scope).is_none() {
            ElementsEncoding::Unknown
        } else if self.is_function_of_list() {
            ElementsEncoding::OnlyFlatFields
        } else {
            ElementsEncoding::FlatFieldsAndMore
        }
    }

    /// States that `all`, `some` or `first` has a value, in terms of the values that occur in the list.
    fn over_occurrences(self, translator: &mut Translator<'_, '_>, value: bool) -> String {
        let list = translator.list_at(&self.elements.list, self.scope);
        if reads_own_position(&self.elements.condition, self.scope) && self.elements.query != ListQuery::First {
            return self.over_indices(translator, &list, value);
        }

        // `some e: e == sought` is `sought in list`, and needs no quantifier.
        if let Some(sought) = sought_value(self.elements, self.scope)
            && self.elements.query == ListQuery::Some
        {
            let sought = translator.operand(sought, self.scope);
            self.note_occurrence(translator, &list, &sought);
            return has_value(list.contains(&sought), value);
        }
        if self.elements.query == ListQuery::First {
            return self.of_first_element(translator, &list, value);
        }

        // A true `all` and a false `some` speak of every element. The other cases need only a witness.
        let speaks_of_every_element = (self.elements.query == ListQuery::All) == value;
        if speaks_of_every_element {
            Quantifier::All.over_values(translator, &|translator, element| {
                format!("(=> {} {})", list.contains(element), self.for_element(translator, element, None, value))
            })
        } else {
            Quantifier::Some.over_values(translator, &|translator, element| {
                self.note_occurrence(translator, &list, element);
                self.is_witness(translator, &list, element, None, value)
            })
        }
    }

    /// States that `all` or `some` has a value, in terms of the item at each index. A finite script leaves it to the solver.
    fn over_indices(self, translator: &mut Translator<'_, '_>, list: &ListTerm, value: bool) -> String {
        let id = read_order(translator, &self.elements.list, self.scope);
        let holds_at = |translator: &mut Translator<'_, '_>, index: &str| {
            self.is_witness(translator, list, &item(&id, index), Some(index), value)
        };
        let speaks_of_every_element = (self.elements.query == ListQuery::All) == value;
        if let (ListQuery::Some, Some(index)) = (&self.elements.query, self.only_index()) {
            let index = translator.operand(index, self.scope);
            let is_there = is_index(&index, &list.length);
            let holds = holds_at(translator, &index);
            return if value { and(&[is_there, holds]) } else { format!("(=> {is_there} {holds})") };
        }
        match (translator.worlds.domain.is_finite, speaks_of_every_element) {
            (true, _) => TRUE.to_owned(),
            (false, true) => Quantifier::All.over_values(translator, &|translator, index| {
                format!("(=> {} {})", is_index(index, &list.length), holds_at(translator, index))
            }),
            (false, false) => Quantifier::Some.over_values(translator, &|translator, index| {
                and(&[is_index(index, &list.length), holds_at(translator, index)])
            }),
        }
    }

    /// Returns the index of the one element that can satisfy the condition, as for `list[index]`.
    fn only_index(&self) -> Option<&Expr> {
        let first =
            if let Expr::All(parts) = &self.elements.condition { parts.first()? } else { &self.elements.condition };
        compared_position(first, self.scope)
            .filter(|(comparison, _)| *comparison == Comparison::Eq)
            .map(|(_, index)| index)
    }

    /// Encodes a count or a sum over the item at one index, if its condition has an exact formula.
    fn total_at_index(self, translator: &mut Translator<'_, '_>) -> Option<String> {
        let index = self.only_index()?;
        let has_quantifier =
            self.elements.condition.contains(|part| matches!(part, Expr::Elements(inner) if !inner.is_number()));
        if has_quantifier
            || self.elements.condition.relates_rows()
            || matches!(self.encoding(translator.worlds), ElementsEncoding::Unknown)
        {
            return None;
        }
        let index = translator.operand(index, self.scope);
        let list = translator.list_at(&self.elements.list, self.scope);
        let element = item(&read_order(translator, &self.elements.list, self.scope), &index);
        let is_there = is_index(&index, &list.length);
        if !translator.has_bound_variable() {
            translator.text.assert(&format!("(=> {is_there} {})", list.contains(&element)));
        }
        let inner = self.scope.with_element(&element, Some(&index));
        let holds = translator.condition(&self.elements.condition, true, &inner);
        let summand = self
            .elements
            .summand()
            .map_or_else(|| "1".to_owned(), |path| translator.operand(&Expr::Path(path.clone()), &inner));
        Some(format!("(ite (and {is_there} {holds}) {summand} 0)"))
    }

    /// Notes a value for the laws of order.
    fn note_occurrence(self, translator: &mut Translator<'_, '_>, list: &ListTerm, value: &str) {
        if translator.term_site() == TermSite::UnboundedScript && !matches!(self.elements.list.root, Root::Element(_)) {
            let id = translator.value_at(&self.elements.list, self.scope);
            translator
                .aggregates
                .list_order
                .note(translator.text, Occurrence { id, list: list.clone(), value: value.to_owned() });
        }
    }

    /// States that the condition on elements has a value for `element`.
    fn for_element(
        self,
        translator: &mut Translator<'_, '_>,
        element: &str,
        position: Option<&str>,
        value: bool,
    ) -> String {
        translator.condition(&self.elements.condition, value, &self.scope.with_element(element, position))
    }

    /// States that the list has an element, and that the condition on elements has a value for that element.
    ///
    /// For a flat record, it adds the axiom that the element is the only record with its fields:
    /// `e == Job { size: e.size }`. An edit that removes a record with these fields then removes this very element. The
    /// axiom is true of every real element, so stating it only for witnesses can at worst lose a proof.
    fn is_witness(
        self,
        translator: &mut Translator<'_, '_>,
        list: &ListTerm,
        element: &str,
        position: Option<&str>,
        value: bool,
    ) -> String {
        let mut parts = vec![list.contains(element), self.for_element(translator, element, position, value)];
        let record = FlatRecord::in_condition(translator.worlds, self.elements, self.scope);
        parts.extend(record.map(|record| record.is_determined(element)));
        and(&parts)
    }

    /// States that `first` has a value. The first element is a function of the identifier of the list, and the solver can
    /// choose any function whose result is in the list.
    fn of_first_element(self, translator: &mut Translator<'_, '_>, list: &ListTerm, value: bool) -> String {
        translator.gaps.mark_approximated(ORDER);
        let identifier = translator.value_at(&self.elements.list, self.scope);
        let first = first_element(translator, &identifier);
        let of_element = self.is_witness(translator, list, &first, Some("0"), value);
        // `first` is also false for an empty list.
        if value { of_element } else { or(&[format!("(= {} 0)", list.length), of_element]) }
    }

    /// Encodes a count or a sum over elements.
    pub(super) fn count_or_sum(self, translator: &mut Translator<'_, '_>) -> String {
        if let Some(total) = self.total_at_index(translator) {
            return total;
        }
        if self.elements.query == ListQuery::Count && !reads_inside_elements(self.elements) {
            let place = translator.places.of_path(&self.elements.list, &self.scope.roots).expect("a list is no state");
            // The length of a text is a count too, but a text has no type of elements.
            let is_text = translator.places.element_type(place).is_none();
            if is_text {
                return self.length_of_text(translator, place);
            }

            let list = translator.list_at(&self.elements.list, self.scope);
            let counts_every_element = self.elements.condition == Expr::ALWAYS;
            if counts_every_element {
                return list.length;
            }
            if let Some((Comparison::Lt, limit)) = compared_position(&self.elements.condition, self.scope) {
                return at_most(&translator.operand(limit, self.scope), &list.length);
            }
            // With the condition `e == sought`, the count is the number of occurrences of that value.
            if let Some(sought) = sought_value(self.elements, self.scope) {
                return list.count(&translator.operand(sought, self.scope));
            }
        }
        self.any_value(translator, "sums and counts over the elements of a list")
    }

    /// Encodes the length of a text as any function of the text, within the limits of its type. The real length is one
    /// of these functions, because only a decoder or a checked constant makes a text of that type.
    fn length_of_text(self, translator: &mut Translator<'_, '_>, place: PlaceId) -> String {
        let IntRange { low, high } =
            translator.places.system.text_length(&translator.places.all[place].ty).unwrap_or(IntRange::ANY_LENGTH);
        let any = self.any_value(translator, "the lengths of texts");
        format!("(ite (<= {low} {any} {high}) {any} {low})")
    }

    /// States that the unknown result of `all`, `some` or `first` is a truth value. The result 1 means true.
    fn unknown_truth(self, translator: &mut Translator<'_, '_>, value: bool) -> String {
        has_value(format!("(= 1 {})", self.any_value(translator, FIELDS)), value)
    }

    /// Returns the unknown result of a part that has no encoding, and notes `construct` as approximated. The term is a
    /// function of the identifier of the list if possible, like `(query0 list)`, and otherwise a new constant.
    fn any_value(self, translator: &mut Translator<'_, '_>, construct: &'static str) -> String {
        translator.gaps.mark_approximated(construct);
        if self.is_function_of_list() {
            return self.apply_list_function(translator);
        }

        // A constant cannot stand for a part that depends on a variable.
        if translator.has_bound_variable() {
            translator.gaps.mark_unsupported(construct);
        }
        // The prover skips a claim that reads nothing which the step changes. A function of the list notes such a reading
        // when it reads the identifier. A constant reads nothing, so assume that its part reads a change.
        if self.scope.moment == Moment::After {
            translator.worlds.note_read_of_change();
        }
        translator.text.constant()
    }

    /// States what `all e in list: e >= 32` implies for the sum of the list: `sum >= 32 * length`. It also handles upper
    /// limits, and a false `some`.
    ///
    /// A script can meet the sum and the condition in either order. If the sum comes first, this returns the formula. If
    /// the condition does, this only notes `>= 32`, and `ListSums` states the law with the sum.
    fn limit_of_sum(self, translator: &mut Translator<'_, '_>, is_true: bool) -> Option<String> {
        let is_nested = !self.scope.elements.is_empty();
        if is_nested || translator.worlds.domain.is_finite {
            return None;
        }

        let of_elements = limit_of_elements(self.elements, is_true)?;
        let element =
            translator.places.element_type(translator.places.of_path(&self.elements.list, &self.scope.roots)?).cloned();
        let plain_sum = ListFunction { element, query: ListQuery::Sum(whole_element()), condition: Expr::ALWAYS };
        let Some(function) = translator.aggregates.list_functions.find(&plain_sum) else {
            translator.aggregates.list_functions.element_limits.insert(of_elements);
            return None;
        };

        let list = translator.list_at(&self.elements.list, self.scope);
        let sum = function.applied_to(&translator.value_at(&self.elements.list, self.scope));
        Some(sum_keeps_limit(of_elements, &list, &sum))
    }

    /// Returns the term for a count, a sum or a test that reads only the elements of its list.
    fn apply_list_function(self, translator: &mut Translator<'_, '_>) -> String {
        let Self { elements, scope } = self;
        let place = translator.places.of_path(&elements.list, &scope.roots).expect("a list is no state");
        let function = self.list_function(translator, place);
        let result = function.applied_to(&translator.value_at(&elements.list, scope));

        if translator.term_site() == TermSite::UnboundedScript && translator.worlds.signature.is_list(place) {
            let list = translator.list_at(&elements.list, scope);
            laws_of(translator, function).assert_for_read_list(&list, &result);
        }
        result
    }

    /// Returns its function of the list at a place. If that is new, this declares it and asserts its laws.
    fn list_function(self, translator: &mut Translator<'_, '_>, place: PlaceId) -> ListFunctionId {
        let element = translator.places.element_type(place).cloned();
        let wanted =
            ListFunction { element, query: self.elements.query.clone(), condition: self.elements.condition.clone() };
        if let Some(known) = translator.aggregates.list_functions.find(&wanted) {
            return known;
        }

        let function = translator.aggregates.list_functions.declare(translator.text, wanted);
        laws_of(translator, function).assert_for_new_function();
        assert_laws_for_built_lists(translator, function);
        function
    }

    /// Returns true if it reads only the elements of its own list, and is not nested in a condition on another list.
    fn is_function_of_list(self) -> bool {
        self.scope.elements.is_empty() && reads_only_elements(self.elements)
    }
}

/// Adds the order of lists to the script if it lacks that, and returns the identifier of a list.
pub(super) fn read_order(translator: &mut Translator<'_, '_>, list: &Path, scope: &TermScope) -> String {
    translator.gaps.mark_approximated(ORDER);
    if !translator.aggregates.list_order.is_read() {
        let has_laws = !translator.worlds.domain.is_finite;
        translator.aggregates.list_order.begin_to_read(translator.text, has_laws);
        assert_laws_of_order(translator);
    }
    translator.value_at(list, scope)
}

fn laws_of<'s, 'a>(translator: &'s mut Translator<'_, 'a>, function: ListFunctionId) -> FunctionLaws<'s, 'a> {
    let Translator { text, worlds, aggregates, .. } = translator;
    FunctionLaws { text, worlds, list_functions: &aggregates.list_functions, function }
}
