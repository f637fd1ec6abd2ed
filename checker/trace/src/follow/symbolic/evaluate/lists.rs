//! Operations on lists and sets. Terms have no operators for them, so the result for an unknown list is unknown.

use super::{Term, TermEvaluator};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::Arithmetic;
use selvedge_spec::ir::{Elements, ListEdit, ListQuery, ValueExpr};

impl TermEvaluator<'_> {
    /// Evaluates a query over the elements of a list. The length of a text is such a query too.
    pub(super) fn over_elements(&self, over: &Elements) -> Term {
        let list = self.path(&over.list);
        // A variable for a text has a second variable for its length.
        if let Term::Variable(text) = list
            && let Some(length) = text.length()
        {
            return Term::Variable(length);
        }

        let Some(items) = list.value().and_then(|list| list.elements()) else { return Term::Unknown };
        let results = (0..).zip(items.iter()).map(|item| {
            let inner = TermEvaluator { elements: &[self.elements, &[item]].concat(), ..*self };
            let holds = inner.holds(&over.condition);
            if holds == Term::Unknown || !over.is_number() {
                return holds;
            }
            let summand = over.summand().map_or(Term::Int(1), |path| inner.path(path));
            holds.choose(summand, Term::Int(0))
        });
        match over.query {
            ListQuery::All => Term::all(results),
            ListQuery::Some => Term::any(results),
            ListQuery::First => Term::any(results.take(1)),
            ListQuery::Sum(_) if over.is_item() => {
                results.fold(Term::Int(0), |sum, it| Term::compute(Arithmetic::Add, sum, it))
            }
            ListQuery::Count | ListQuery::Sum(_) => Term::sum(results),
        }
    }

    /// Returns the elements that satisfy a condition. The result is unknown unless that is decided for each of them.
    pub(super) fn retained(&self, kept: &Elements) -> Term {
        let Some(items) = self.path(&kept.list).value().and_then(|list| list.elements()) else { return Term::Unknown };
        let mut retained = Vec::new();
        for (index, item) in (0..).zip(items.iter()) {
            let inner = TermEvaluator { elements: &[self.elements, &[(index, item)]].concat(), ..*self };
            let Term::Bool(is_kept) = inner.holds(&kept.condition) else { return Term::Unknown };
            if is_kept {
                retained.push(item.clone());
            }
        }
        Term::Constant(Value::List(retained.into()))
    }

    /// Applies edits to a list. The result is unknown unless the list and all elements are constants.
    pub(super) fn edited(&self, list: &ValueExpr, edits: &[(ListEdit, ValueExpr)]) -> Term {
        let mut known_edits = Vec::new();
        for (edit, element) in edits {
            let Some(element) = self.value_of(element).value() else { return Term::Unknown };
            known_edits.push((*edit, element));
        }

        let Some(list) = self.value_of(list).value() else { return Term::Unknown };
        list.edited(known_edits).map_or(Term::Unknown, Term::Constant)
    }

    /// The condition on the element under which one edit of a known list gives the observed result.
    pub(super) fn when_edit_gives(
        &self,
        list: &ValueExpr,
        edit: ListEdit,
        element: &ValueExpr,
        result: &Value,
    ) -> Term {
        let Some(list) = self.value_of(list).value() else { return Term::Unknown };
        let Value::List(before) = &list else { return Term::Unknown };
        let Value::List(after) = result else { return Term::Unknown };

        let element_equals = |item: &Value| self.when_gives(element, Some(item));
        let is_member = || Term::any(before.iter().map(element_equals));
        let longer = match edit {
            ListEdit::Insert if before == after => return is_member(),
            ListEdit::Remove if before == after => return is_member().negated(),
            ListEdit::Append | ListEdit::Insert => after,
            ListEdit::Remove => before,
        };

        // The element can only be the one at which the lists first differ. The edit with it confirms the rest.
        let common_length = before.iter().zip(after.iter()).take_while(|(old, new)| old == new).count();
        let Some(candidate) = longer.get(common_length) else { return Term::Bool(false) };
        let gives_result = list.edited([(edit, candidate.clone())]).as_ref() == Some(result);
        if gives_result { element_equals(candidate) } else { Term::Bool(false) }
    }
}
