//! Relates the sums, counts and tests over a list to the edits that built the list.
//!
//! Each list has an *identifier*, an integer of the solver's choice. A sum, a count or a test that reads only the elements
//! is an uninterpreted function of that identifier, a [`ListFunction`]. So is the first element. A *law* is an axiom about
//! such a function. If `query0` is the sum and `b = append(a, x)`, it says `query0(b) = query0(a) + x`, apart from overflow.
//!
//! Each law must be true of all real lists. A missing law leaves the solver more choices, and can only lose a proof.
//! Built lists and functions turn up in any order, so each new one gets the laws for all known ones of the other kind.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. The *contents* of a list are its
//! length and the number of occurrences of each value. A script may leave them out and have only the identifiers;
//! [`SmtScript::is_list`] is then false even for the place of a list.

#![deny(clippy::wildcard_enum_match_arm)]

use super::element_exprs::{part_of, with_element};
use super::formula::TermScope;
use super::list_functions::{ListFunction, ListFunctionId};
use super::lists::{FIRST, ListTerm};
use super::position::PathPosition;
use super::script::{SmtScript, is_among};
use super::{INT, and, apply, between, clamped, integer, or};
use selvedge_spec::internal::places::{PlaceId, ValueSort};
use selvedge_spec::ir::{ListEdit, ListQuery, ValueExpr};

/// The built lists of a script.
#[derive(Clone, Default)]
pub(super) struct BuiltLists {
    lists: Vec<BuiltList>,
    /// True once a condition has read the first element of some list. Until then, the laws of first elements are left out.
    reads_first_elements: bool,
}

/// A list that an outcome makes by editing another, its *base*.
#[derive(Clone)]
struct BuiltList {
    place: PlaceId,
    id: String,
    base_id: String,
    /// The length of the base, if the script encodes the contents of lists.
    base_length: Option<String>,
    /// The element of each edit, with the term for the change of the length by that edit: 1, 0 or -1.
    edits: Vec<(ValueExpr, String)>,
    kind: EditKind,
    scope: TermScope,
    /// The condition under which the outcome is taken.
    taken: String,
    /// The position in a path of the step that builds the list.
    position: PathPosition,
}

/// The kind of the edits of a built list, which decides the laws that it has.
#[derive(Clone)]
enum EditKind {
    /// Each edit is an `append`, or there is none.
    Appends,
    /// Each edit is a `remove`. The term is the list after them.
    Removals(ListTerm),
    /// There is an `insert`, or there are edits of both other kinds. The term is the list after them.
    Mixed(ListTerm),
}

/// The contribution of one edit to a list function.
struct EditContribution {
    /// The formula that the element of the edit satisfies the condition of the function.
    test: String,
    /// The term for the amount that the edit adds to a count or a sum.
    amount: String,
}

impl SmtScript<'_> {
    /// Returns the identifier of the list that some edits make, and asserts its laws.
    pub(crate) fn built_list(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> String {
        // If no law can describe the edits, the solver chooses any identifier.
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

    /// Collects what the laws need to know of some edits, and declares the identifier of their result; `None` if no law
    /// can describe them.
    fn declare_built_list(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> Option<BuiltList> {
        // An `also each` builds a list for each row, and one constant cannot identify them all.
        if self.has_bound_variable() {
            return None;
        }

        let are_all = |kind: ListEdit| edits.iter().all(|(edit, _)| *edit == kind);
        let (kind, changes, base_length) = if are_all(ListEdit::Append) {
            // Each `append` adds one element whatever the list holds, so this case can do without the contents.
            let has_contents = self.is_list(place);
            let base_length = if has_contents { Some(self.assigned_list(place, base, scope).length) } else { None };
            (EditKind::Appends, vec![integer(1); edits.len()], base_length)
        } else {
            let changes = self.changes_of_length(place, base, edits, scope)?;
            let base_length = self.assigned_list(place, base, scope).length;
            let result = self.after_edits(place, base, edits, scope);
            let kind = if are_all(ListEdit::Remove) { EditKind::Removals(result) } else { EditKind::Mixed(result) };
            (kind, changes, Some(base_length))
        };
        let base_id = match base {
            ValueExpr::Literal(literal) => self.literal(&literal.into()),
            ValueExpr::Path(path) => self.value_at(path, scope),
            ValueExpr::List(..) | ValueExpr::Record(..) | ValueExpr::Number(_) | ValueExpr::Absent => return None,
        };

        Some(BuiltList {
            place,
            id: self.constant(),
            base_id,
            base_length,
            edits: edits.iter().map(|(_, element)| element.clone()).zip(changes).collect(),
            kind,
            scope: scope.clone(),
            taken: self.taken().to_owned(),
            position: self.position.clone(),
        })
    }

    /// Returns the term for the change of the length by each edit. For `insert` and `remove`, that depends on whether the
    /// element is in the list. So the result is `None` if the script lacks the contents, or cannot compare the elements.
    fn changes_of_length(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> Option<Vec<String>> {
        let has_contents = self.is_list(place);
        if !has_contents {
            return None;
        }
        let are_comparable = self.element_sort(place).0 == ValueSort::Int
            || edits.iter().all(|(_, element)| self.record_id(place, element, scope).is_some());
        if !are_comparable {
            return None;
        }

        let lengths: Vec<_> =
            (0..=edits.len()).map(|count| self.after_edits(place, base, &edits[..count], scope).length).collect();
        Some(lengths.windows(2).map(|pair| format!("(- {} {})", pair[1], pair[0])).collect())
    }

    fn after_edits(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> ListTerm {
        self.assigned_list(place, &ValueExpr::List(base.clone().into(), edits.to_vec()), scope)
    }

    /// Asserts a law of a list, if there is one and it has an encoding. In a path, the law reads the inputs and the rows
    /// of the step that built the list.
    fn assert_law(&mut self, list: &BuiltList, law: impl FnOnce(&mut Self) -> Option<String>) {
        if let Some(law) = self.at_position(list.position.clone(), |script| script.attempt(law).flatten()) {
            self.assert(&format!("(=> {} {law})", list.taken));
        }
    }

    /// Returns the law that `append` keeps the first element unless there was none, and `remove` unless it takes that value.
    fn law_of_first_element(&mut self, list: &BuiltList) -> Option<String> {
        let was_empty = format!("(= {} 0)", list.base_length.as_ref()?);
        let mut values = Vec::new();
        for (element, _) in &list.edits {
            values.push(match self.element_sort(list.place) {
                (ValueSort::Record, _) => self.record_id(list.place, element, &list.scope)?,
                _ => self.operand(&part_of(element, &[])?, &list.scope),
            });
        }

        let [before, after] = [&list.base_id, &list.id].map(|id| format!("({FIRST} {id})"));
        match &list.kind {
            EditKind::Appends => Some(format!("(= {after} (ite {was_empty} {} {before}))", values.first()?)),
            EditKind::Removals(result) => {
                let remains = format!("(and (> {} 0) (= {after} {before}))", result.length);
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
        for (element, change) in &list.edits {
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
                    format!("(ite (= {change} 0) 0 (ite (> {change} 0) {summand} (- {summand})))")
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
            && let EditKind::Removals(result) | EditKind::Mixed(result) = &list.kind
        {
            parts.push(self.law_of_sum(function, result, &after));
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
