//! Relates the sums, counts and tests over a list to the edits that built the list.
//!
//! Each list has an *identifier*, an integer of the solver's choice. A sum, a count or a test that reads only the elements
//! is an uninterpreted function of that identifier, a [`ListFunction`]. So is the first element. A *law* is an axiom about
//! such a function. If `query0` is the sum and `b = append(a, x)`, it says `query0(b) = query0(a) + x`, apart from overflow.
//!
//! Each law must be true of all real lists. A missing law leaves the solver more choices, and can only lose a proof.
//! Built lists and functions turn up in any order, so each new one gets the laws for all known ones of the other kind.

#![deny(clippy::wildcard_enum_match_arm)]

use super::element_exprs::{part_of, with_element};
use super::formula::TermScope;
use super::list_edits::{BuiltList, Edit, EditKind};
use super::list_functions::{ListFunction, ListFunctionId};
use super::lists::FIRST;
use super::script::{SmtScript, is_among};
use super::{INT, and, apply, between, clamped, integer, or};
use selvedge_spec::ir::{ListEdit, ListQuery, ValueExpr};
use selvedge_spec::places::{PlaceId, ValueSort};

/// The built lists of a script.
#[derive(Clone, Default)]
pub(super) struct BuiltLists {
    lists: Vec<BuiltList>,
    /// True once a condition has read the first element of some list. Until then, the laws of first elements are left out.
    reads_first_elements: bool,
}

/// The contribution of one edit to a list function.
struct EditContribution {
    /// The formula that the element of the edit satisfies the condition of the function.
    test: String,
    /// The term for the amount that the edit adds to a count or a sum.
    amount: String,
}

impl SmtScript<'_> {
    /// Returns the identifier of the list that some edits make of a `base` list, and asserts its laws.
    pub(crate) fn built_list(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> String {
        // If no law can describe the edits, the solver chooses any identifier for each changed row.
        let Some(list) = self.declare_built_list(place, base, edits, scope) else {
            return self.any_for_each_row(place);
        };

        for function in self.list_functions.ids() {
            self.assert_law(&list, |script| script.law_of_edits(function, &list));
        }
        if self.built_lists.reads_first_elements {
            self.assert_law(&list, |script| script.law_of_first_element(&list));
        }

        let id = list.id.clone();
        self.built_lists.lists.push(list);
        id
    }

    /// Asserts the laws of a new function for all lists that are built so far.
    pub(super) fn assert_laws_for_built_lists(&mut self, function: ListFunctionId) {
        for list in self.built_lists.lists.clone() {
            self.assert_law(&list, |script| script.law_of_edits(function, &list));
        }
    }

    /// Returns the term for the first element of the list with an identifier.
    pub(super) fn first_element(&mut self, id: &str) -> String {
        if !self.built_lists.reads_first_elements {
            self.built_lists.reads_first_elements = true;
            for list in self.built_lists.lists.clone() {
                self.assert_law(&list, |script| script.law_of_first_element(&list));
            }
        }
        format!("({FIRST} {id})")
    }

    /// Returns that term, unless the script has said nothing about first elements.
    pub fn known_first_element(&self, id: &str) -> Option<String> {
        if self.built_lists.reads_first_elements { Some(format!("({FIRST} {id})")) } else { None }
    }

    /// Asserts a law of a list, if there is one and it has an encoding. It applies only if the outcome that builds
    /// the list is `taken`. In a path, the law reads the inputs and the rows of that step.
    fn assert_law(&mut self, list: &BuiltList, law: impl FnOnce(&mut Self) -> Option<String>) {
        let encoded = self.at_position(list.position.clone(), |script| script.attempt(law).flatten());
        if let Some(law) = encoded {
            self.assert(&format!("(=> {} {law})", list.taken));
        }
    }

    /// Returns the law that `append` keeps the first element unless there was none, and `remove` unless it takes that value.
    /// There is none for mixed edits, or if the script does not encode the length of the base.
    fn law_of_first_element(&mut self, list: &BuiltList) -> Option<String> {
        let was_empty = format!("(= {} 0)", list.base_length.as_ref()?);
        let mut values = Vec::new();
        for Edit { element, .. } in &list.edits {
            values.push(if self.element_sort(list.place) == ValueSort::Record {
                self.record_id(list.place, element, &list.scope)?
            } else {
                self.operand(&part_of(element, &[])?, &list.scope)
            });
        }

        let [before, after] = [&list.base_id, &list.id].map(|id| format!("({FIRST} {id})"));
        match &list.kind {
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
    fn law_of_edits(&mut self, id: ListFunctionId, list: &BuiltList) -> Option<String> {
        let function = self.list_functions.get(id).clone();
        if function.element.as_ref() != self.places.element_type(list.place) {
            return None;
        }

        let contributions = self.contributions(&function, list)?;
        match function.query {
            ListQuery::All | ListQuery::Some | ListQuery::First => {
                law_of_test(id, &function.query, list, contributions)
            }
            ListQuery::Count | ListQuery::Sum(_) => Some(self.law_of_total(id, list, contributions)),
        }
    }

    /// Lists the contribution of each edit to a function; `None` if there is no expression for what the function reads of
    /// some element.
    fn contributions(&mut self, function: &ListFunction, list: &BuiltList) -> Option<Vec<EditContribution>> {
        let mut contributions = Vec::new();
        for Edit { element, length_change } in &list.edits {
            // The condition has no quantifier, so its formula is false exactly if it is.
            let test = self.condition(&with_element(&function.condition, element)?, true, &list.scope);
            let summand = if let ListQuery::Sum(path) = &function.query {
                // The first step of the path is the element itself, and the others select a field of it.
                self.operand(&part_of(element, &path.steps[1..])?, &list.scope)
            } else {
                integer(1)
            };
            let signed = match list.kind {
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
    fn law_of_total(&self, function: ListFunctionId, list: &BuiltList, edits: Vec<EditContribution>) -> String {
        let [before, after] = [&list.base_id, &list.id].map(|id| function.applied_to(id));
        let amounts: Vec<_> = edits.into_iter().map(|edit| edit.amount).collect();
        let total = clamped(&format!("(+ {before} {})", apply("+", "0", &amounts)), INT);
        let [low, high] = [INT.0, INT.1].map(integer);
        let at_most = format!("(or (= {before} {high}) (<= {after} {total}))");
        let at_least = format!("(or (= {before} {low}) (>= {after} {total}))");
        let mut parts = vec![between(&before, INT), at_most, at_least];

        // The result is a real list too, so it obeys the laws of every sum of whole elements. If it contains 5 and nothing
        // negative, an unfiltered sum gets `after >= 5`, which the subtraction does not give. For a count, this is `true`. A
        // finite script has only a few rows and seeks an example instead of a proof, so it does without this part.
        if !self.is_finite
            && let EditKind::Removals(edited) | EditKind::Mixed(edited) = &list.kind
        {
            parts.push(self.law_of_sum(function, edited, &after));
        }
        // Without a new element, all elements come from the base and have their declared types. So the sum of `e.size`
        // gets `after >= 0` if `size` is unsigned. A count, or any other sum, gets nothing here.
        if matches!(list.kind, EditKind::Removals(_)) || list.edits.is_empty() {
            parts.extend(self.sign_of_sum(function, list.place, &after));
        }
        and(&parts)
    }
}

/// Returns the law of `all`, `some` or `first`, whose result is 1 if it is true. There is one only for appended elements:
/// `all` is true of `append(a, x)` exactly if it is true of `a` and `x` satisfies the condition.
fn law_of_test(
    function: ListFunctionId,
    query: &ListQuery,
    list: &BuiltList,
    edits: Vec<EditContribution>,
) -> Option<String> {
    let EditKind::Appends = list.kind else { return None };
    let [of_base, of_result] = [&list.base_id, &list.id].map(|id| format!("(= 1 {})", function.applied_to(id)));
    let of_appended: Vec<_> = edits.into_iter().map(|edit| edit.test).collect();

    let expected = match query {
        ListQuery::All => and(&[of_appended, vec![of_base]].concat()),
        ListQuery::Some => or(&[of_appended, vec![of_base]].concat()),
        ListQuery::First => {
            let if_base_is_empty = of_appended.first().unwrap_or(&of_base);
            format!("(ite (= {} 0) {if_base_is_empty} {of_base})", list.base_length.as_ref()?)
        }
        ListQuery::Count | ListQuery::Sum(_) => return None,
    };
    Some(format!("(= {of_result} {expected})"))
}
