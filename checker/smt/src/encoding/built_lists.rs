//! Relates the sums, counts and tests over a list to the edits that built the list.
//!
//! Like a list function, the first element is a function of the identifier of a list. If `query0` is the sum and
//! `b = append(a, x)`, their law is `query0(b) = query0(a) + x`, apart from overflow.
//!
//! Built lists and functions turn up in any order, so each new one gets the laws for all known ones of the other kind.

#![deny(clippy::wildcard_enum_match_arm)]

use super::element_exprs::{part_of, with_element};
use super::formula::TermScope;
use super::list_functions::{ListFunction, ListFunctionId};
use super::list_order::{EditedList, item};
use super::list_sums::ListSums;
use super::lists::{FIRST, ListTerm};
use super::position::PathPosition;
use super::record_elements::record_id;
use super::translator::Translator;
use super::{INT, and, apply, between, clamped, integer, is_among, or};
use selvedge_spec::ir::{Expr, Literal};
use selvedge_spec::ir::{ListQuery, ValueExpr};
use selvedge_spec::places::{PlaceId, ValueSort};

/// A list that an outcome makes by editing another, its *base*.
#[derive(Clone)]
pub(super) struct BuiltList {
    pub(super) place: PlaceId,
    pub(super) id: String,
    pub(super) base_id: String,
    /// The length of the base, if the script encodes the contents of lists.
    pub(super) base_length: Option<String>,
    pub(super) edits: Vec<Edit>,
    pub(super) kind: EditKind,
    pub(super) scope: TermScope,
    /// The condition under which the outcome is taken.
    pub(super) taken: String,
    /// The position in a path of the step that builds the list.
    pub(super) position: PathPosition,
}

#[derive(Clone)]
pub(super) struct Edit {
    pub(super) element: EditedElement,
    /// The term for the change of the length by this edit: 1, 0 or -1.
    pub(super) length_change: String,
}

/// The element that an edit adds or removes.
#[derive(Clone)]
pub(super) enum EditedElement {
    Value(ValueExpr),
    /// The item of the base at the index with this term.
    At(String),
}

/// The kind of the edits of a built list, which decides the laws that it has.
#[derive(Clone)]
pub(super) enum EditKind {
    /// Each edit is an `append`, or there is none.
    Appends,
    /// Each edit is a `remove`. The term is the list after them.
    Removals(ListTerm),
    /// There is an `insert`, or there are edits of both other kinds. The term is the list after them.
    Mixed(ListTerm),
}

/// The built lists of a script.
#[derive(Clone, Default)]
pub(super) struct BuiltLists {
    lists: Vec<BuiltList>,
    /// True once a condition has read the first element of some list. Until then, the laws of first elements are left out.
    reads_first_elements: bool,
}

impl BuiltLists {
    /// Returns the term for the first element of the list with an identifier, unless the script has said nothing about
    /// first elements.
    pub(super) fn known_first_element(&self, id: &str) -> Option<String> {
        if self.reads_first_elements { Some(format!("({FIRST} {id})")) } else { None }
    }
}

/// The contribution of one edit to a list function.
struct EditContribution {
    /// The formula that the element of the edit satisfies the condition of the function.
    test: String,
    /// The term for the amount that the edit adds to a count or a sum.
    amount: String,
}

/// Asserts the laws of a new function for all lists that are built so far.
pub(super) fn assert_laws_for_built_lists(translator: &mut Translator<'_, '_>, function: ListFunctionId) {
    for list in translator.aggregates.built_lists.lists.clone() {
        list.assert_law(translator, |translator| list.law_of_edits(translator, function));
    }
}

/// Asserts the laws of order for all lists that are built so far.
pub(super) fn assert_laws_of_order(translator: &mut Translator<'_, '_>) {
    for list in translator.aggregates.built_lists.lists.clone() {
        list.assert_law(translator, |translator| list.law_of_order(translator));
    }
}

/// Returns the term for the first element of the list with an identifier.
pub(super) fn first_element(translator: &mut Translator<'_, '_>, id: &str) -> String {
    if !translator.aggregates.built_lists.reads_first_elements {
        translator.aggregates.built_lists.reads_first_elements = true;
        for list in translator.aggregates.built_lists.lists.clone() {
            list.assert_law(translator, |translator| list.law_of_first_element(translator));
        }
    }
    format!("({FIRST} {id})")
}

impl BuiltList {
    /// Adds the list to the script, with its laws for the functions so far.
    pub(super) fn declare(self, translator: &mut Translator<'_, '_>) {
        for function in translator.aggregates.list_functions.ids() {
            self.assert_law(translator, |translator| self.law_of_edits(translator, function));
        }
        if translator.aggregates.built_lists.reads_first_elements {
            self.assert_law(translator, |translator| self.law_of_first_element(translator));
        }
        if translator.aggregates.list_order.is_read() {
            self.assert_law(translator, |translator| self.law_of_order(translator));
        }
        translator.aggregates.built_lists.lists.push(self);
    }

    /// Asserts a law of a list, if there is one and it has an encoding. It applies only if the outcome that builds
    /// the list is `taken`. In a path, the law reads the inputs and the rows of that step.
    fn assert_law(
        &self,
        translator: &mut Translator<'_, '_>,
        law: impl FnOnce(&mut Translator<'_, '_>) -> Option<String>,
    ) {
        let encoded =
            translator.at_position(self.position.clone(), |translator| translator.try_encoding(law).ok().flatten());
        if let Some(law) = encoded {
            translator.text.assert(&format!("(=> {} {law})", self.taken));
        }
    }

    /// Returns the terms for the elements of the edits; `None` if one has none.
    fn values(&self, translator: &mut Translator<'_, '_>) -> Option<Vec<String>> {
        let is_record = translator.worlds.signature.element_sort(self.place) == ValueSort::Record;
        let value = |Edit { element, .. }: &Edit| match element {
            EditedElement::At(index) => Some(item(&self.base_id, index)),
            EditedElement::Value(element) if is_record => record_id(translator, self.place, element, &self.scope),
            EditedElement::Value(element) => Some(translator.operand(&part_of(element, &[])?, &self.scope)),
        };
        self.edits.iter().map(value).collect()
    }

    /// Returns the law that gives the items by those of the base. There is one for appended elements, and for one that is removed.
    fn law_of_order(&self, translator: &mut Translator<'_, '_>) -> Option<String> {
        let base = EditedList { id: &self.base_id, length: self.base_length.as_ref()? };
        match (&self.kind, &self.edits[..]) {
            _ if translator.worlds.domain.is_finite => None,
            (EditKind::Appends, _) => Some(base.appended(&self.id, &self.values(translator)?)),
            (EditKind::Removals(_), [Edit { element: EditedElement::At(index), .. }]) => {
                Some(base.without_index(&self.id, index))
            }
            (EditKind::Removals(_), [removal]) => {
                let value = self.values(translator)?.pop()?;
                let index = translator.text.constant();
                let occurs = format!("(< {} 0)", removal.length_change);
                Some(and(&[base.is_first_index(&index, &value, &occurs), base.without_index(&self.id, &index)]))
            }
            (EditKind::Removals(_) | EditKind::Mixed(_), _) => None,
        }
    }

    /// Returns the law that `append` keeps the first element unless there was none, and `remove` unless it takes that value.
    /// There is none for mixed edits, or if the script does not encode the length of the base.
    fn law_of_first_element(&self, translator: &mut Translator<'_, '_>) -> Option<String> {
        let was_empty = format!("(= {} 0)", self.base_length.as_ref()?);
        let values = self.values(translator)?;
        let [before, after] = [&self.base_id, &self.id].map(|id| format!("({FIRST} {id})"));
        match &self.kind {
            EditKind::Appends => Some(format!("(= {after} (ite {was_empty} {} {before}))", values.first()?)),
            EditKind::Removals(shortened) => {
                let remains = format!("(and (> {} 0) (= {after} {before}))", shortened.length);
                Some(or(&[was_empty, is_among(&before, &values), remains]))
            }
            EditKind::Mixed(_) => None,
        }
    }

    /// Returns the law that derives the result of a function for a built list from its result for the base; `None` if the
    /// function is about other lists, or there is no such law.
    fn law_of_edits(&self, translator: &mut Translator<'_, '_>, id: ListFunctionId) -> Option<String> {
        let function = translator.aggregates.list_functions.get(id).clone();
        if function.element.as_ref() != translator.places.element_type(self.place) {
            return None;
        }

        let contributions = self.contributions(translator, &function)?;
        match function.query {
            ListQuery::All | ListQuery::Some | ListQuery::First => self.law_of_test(id, &function.query, contributions),
            ListQuery::Count | ListQuery::Sum(_) => {
                let sums =
                    ListSums { worlds: translator.worlds, list_functions: &translator.aggregates.list_functions };
                Some(self.law_of_total(&sums, id, contributions))
            }
        }
    }

    /// Lists the contribution of each edit to a function; `None` if there is no expression for what the function reads of
    /// some element.
    fn contributions(
        &self,
        translator: &mut Translator<'_, '_>,
        function: &ListFunction,
    ) -> Option<Vec<EditContribution>> {
        let mut contributions = Vec::new();
        for Edit { element, length_change } in &self.edits {
            // The condition has no quantifier, so its formula is false exactly if it is.
            let summand = if let ListQuery::Sum(path) = &function.query { Some(path) } else { None };
            let (test, summand) = match element {
                EditedElement::Value(element) => {
                    // The first step of the path is the element itself, and the others select a field of it.
                    let summand = summand
                        .map_or(Some(Expr::Literal(Literal::Int(1))), |path| part_of(element, &path.steps[1..]))?;
                    (
                        translator.condition(&with_element(&function.condition, element)?, true, &self.scope),
                        translator.operand(&summand, &self.scope),
                    )
                }
                EditedElement::At(_) if translator.worlds.signature.element_sort(self.place) == ValueSort::Record => {
                    return None;
                }
                EditedElement::At(index) => {
                    let item = item(&self.base_id, index);
                    (
                        translator.condition(&function.condition, true, &self.scope.with_element(&item, None)),
                        summand.map_or(integer(1), |_| item),
                    )
                }
            };
            let signed = match self.kind {
                EditKind::Appends => summand,
                EditKind::Removals(_) | EditKind::Mixed(_) => {
                    format!("(ite (= {length_change} 0) 0 (ite (> {length_change} 0) {summand} (- {summand})))")
                }
            };
            contributions.push(EditContribution { amount: format!("(ite {test} {signed} 0)"), test });
        }
        Some(contributions)
    }

    /// Returns the law of a count or a sum: `after = before + amounts`, limited to the range of `Int`.
    ///
    /// A sum stops at the ends of that range. If the range ended at 100, `before = 100` could stand for a real sum of 130.
    /// After removing 50 the sum would be 80, and not 50. So at the upper end the law says only `after >= 50`, and at the
    /// lower end it keeps only the other half of the equation.
    fn law_of_total(&self, sums: &ListSums<'_, '_>, function: ListFunctionId, edits: Vec<EditContribution>) -> String {
        let [before, after] = [&self.base_id, &self.id].map(|id| function.applied_to(id));
        let amounts: Vec<_> = edits.into_iter().map(|edit| edit.amount).collect();
        let total = clamped(&format!("(+ {before} {})", apply("+", "0", &amounts)), INT);
        let [low, high] = [INT.0, INT.1].map(integer);
        let at_most = format!("(or (= {before} {high}) (<= {after} {total}))");
        let at_least = format!("(or (= {before} {low}) (>= {after} {total}))");
        let mut parts = vec![between(&before, INT), at_most, at_least];

        // The result is a real list too, so it obeys the laws of every sum of whole elements. If it contains 5 and nothing
        // negative, an unfiltered sum gets `after >= 5`, which the subtraction does not give. For a count, this is `true`. A
        // finite script has only a few rows and seeks an example instead of a proof, so it does without this part.
        if !sums.worlds.domain.is_finite
            && let EditKind::Removals(edited) | EditKind::Mixed(edited) = &self.kind
        {
            parts.push(sums.law_of_sum(function, edited, &after));
        }
        // Without a new element, all elements come from the base and have their declared types. So the sum of `e.size`
        // gets `after >= 0` if `size` is unsigned. A count, or any other sum, gets nothing here.
        if matches!(self.kind, EditKind::Removals(_)) || self.edits.is_empty() {
            parts.extend(sums.sign_of_sum(function, self.place, &after));
        }
        and(&parts)
    }

    /// Returns the law of `all`, `some` or `first`, whose result is 1 if it is true. There is one only for appended elements:
    /// `all` is true of `append(a, x)` exactly if it is true of `a` and `x` satisfies the condition.
    fn law_of_test(&self, function: ListFunctionId, query: &ListQuery, edits: Vec<EditContribution>) -> Option<String> {
        let EditKind::Appends = self.kind else { return None };
        let [of_base, of_result] = [&self.base_id, &self.id].map(|id| format!("(= 1 {})", function.applied_to(id)));
        let of_appended: Vec<_> = edits.into_iter().map(|edit| edit.test).collect();

        let expected = match query {
            ListQuery::All => and(&[of_appended, vec![of_base]].concat()),
            ListQuery::Some => or(&[of_appended, vec![of_base]].concat()),
            ListQuery::First => {
                let if_base_is_empty = of_appended.first().unwrap_or(&of_base);
                format!("(ite (= {} 0) {if_base_is_empty} {of_base})", self.base_length.as_ref()?)
            }
            ListQuery::Count | ListQuery::Sum(_) => return None,
        };
        Some(format!("(= {of_result} {expected})"))
    }
}
