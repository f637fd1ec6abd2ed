//! Lists and sets of single values. Each has one column for each element that it can hold. The elements fill the first
//! columns, those of a set in ascending order, so that equal lists are equal columns.

use super::Unexportable;
use super::lower::LoweringScope;
use super::symbolic::{Symbolic, Term, Test};
use crate::analysis::{Range, longest_list};
use crate::ir::{Arithmetic, Bound, Comparison, Elements, ListEdit, ListQuery, Literal, System, ValueExpr};

/// The greatest number of columns of a list or a set.
pub(super) const MAX_ELEMENTS: usize = 32;

/// The greatest number of edits in one value, apart from leading constants. Each multiplies the size of the terms.
const MAX_EDITS: usize = 3;

/// Returns the length of the longest list within a bound. `integers` is the range of all its numbers.
pub(super) fn capacity(system: &System, bound: &Bound, integers: Range) -> Result<usize, Unexportable> {
    let first = bound.start.iter().flat_map(|start| &start.rows).flat_map(|row| &row.fields);
    let mut longest = bound.inputs.iter().flatten().chain(first).flatten().flatten().map(length).max().unwrap_or(0);
    for command in &system.commands {
        for id in command.outcome_ids() {
            let Ok(length @ 0..=MAX_ELEMENTS) = usize::try_from(longest_list(system, command, id, integers)) else {
                let words =
                    format!("a list may grow beyond {MAX_ELEMENTS} elements here: limit its `len(...)` by a guard");
                return Err(Unexportable::new(format!("{}.{}", command.name, command.outcome(id).name), words));
            };
            longest = longest.max(length);
        }
    }
    Ok(longest)
}

fn length(literal: &Literal) -> usize {
    match literal.base() {
        Literal::List(items) => items.len(),
        Literal::Record(_, fields) => fields.iter().flatten().map(length).max().unwrap_or(0),
        _ => 0,
    }
}

impl Symbolic {
    /// A list with these columns.
    pub(super) fn list(presence: Term, columns: impl IntoIterator<Item = Term>) -> Self {
        let element = |term| if term == Term::Absent { Self::Nothing } else { Self::Single(term) };
        Self::Record(presence, columns.into_iter().map(element).collect())
    }

    /// The columns of a list.
    pub(super) fn columns(self) -> Vec<Term> {
        if let Self::Record(_, elements) = self {
            elements.into_iter().map(Self::presence).collect()
        } else {
            Vec::new()
        }
    }
}

impl LoweringScope<'_> {
    /// For each column of a list: the test that it holds an element, and the scope that binds the element.
    fn each_element(&self, elements: &Elements) -> Result<Vec<(Test, Self)>, Unexportable> {
        let bind = |column: Term| {
            let mut inner = self.clone();
            inner.elements.push(column.clone());
            (Test::there(column, true), inner)
        };
        Ok(self.path(&elements.list)?.columns().into_iter().map(bind).collect())
    }

    /// Translates `all`, `some` or `first`.
    pub(super) fn test_elements(&self, elements: &Elements) -> Result<Test, Unexportable> {
        let is_all = elements.query == ListQuery::All;
        let most = if elements.query == ListQuery::First { 1 } else { usize::MAX };
        let mut tests = Vec::new();
        for (there, inner) in self.each_element(elements)?.into_iter().take(most) {
            let holds = inner.test(&elements.condition)?;
            tests.push(if is_all { Test::any([Test::not(there), holds]) } else { Test::all([there, holds]) });
        }
        Ok(if is_all { Test::all(tests) } else { Test::any(tests) })
    }

    /// Translates `len`, `count` or `sum`.
    pub(super) fn sum_elements(&self, elements: &Elements) -> Result<Term, Unexportable> {
        if let Symbolic::Single(text) = self.path(&elements.list)? {
            let is = |literal| Test::compare(Comparison::Eq, text.clone(), self.constant(literal));
            let choose = |rest, (literal, length)| Term::choose(is(literal), Term::Amount(length), rest);
            return Ok(self.constants.texts().fold(Term::Amount(0), choose));
        }

        let mut terms = Vec::new();
        for (there, inner) in self.each_element(elements)? {
            let summand = elements.summand().map_or(Ok(Term::Amount(1)), |path| inner.integer(path))?;
            terms.push(Term::choose(Test::all([there, inner.test(&elements.condition)?]), summand, Term::Amount(0)));
        }
        let add = |sum, term| Term::Arithmetic(Arithmetic::Add, Box::new(sum), Box::new(term));
        Ok(terms.into_iter().reduce(add).unwrap_or(Term::Amount(0)))
    }

    pub(super) fn edited(&self, list: &ValueExpr, edits: &[(ListEdit, ValueExpr)]) -> Result<Symbolic, Unexportable> {
        let mut columns = if matches!(list, ValueExpr::Literal(_)) { Vec::new() } else { self.source(list)?.columns() };
        for (index, (edit, element)) in edits.iter().enumerate() {
            let Symbolic::Single(element) = self.source(element)? else {
                return Err(self.refuse("a list of records or of lists"));
            };
            if edits.len() - index > MAX_EDITS && columns.iter().chain([&element]).any(|term| term.code().is_none()) {
                return Err(self.refuse(&format!("a value with more than {MAX_EDITS} edits of a list")));
            }
            let count = columns.len() + usize::from(*edit != ListEdit::Remove);
            columns = (0..count).map(|index| column_after(*edit, &columns, &element, index)).collect();
        }
        Ok(Symbolic::list(Term::There, columns))
    }
}

/// The content of one column after an edit.
fn column_after(edit: ListEdit, columns: &[Term], element: &Term, index: usize) -> Term {
    let column = |index: usize| columns.get(index).cloned().unwrap_or(Term::Absent);
    let is = |index, comparison| Test::compare(comparison, column(index), element.clone());
    let is_found = Test::any((0..=index).map(|index| is(index, Comparison::Eq)));
    // An element stays in its column if it comes before the new one.
    let precedes = |index| {
        let is_less = if edit == ListEdit::Insert { is(index, Comparison::Lt) } else { Test::Decided(true) };
        Test::all([Test::there(column(index), true), is_less])
    };
    let shifted = index
        .checked_sub(1)
        .map_or(element.clone(), |left| Term::choose(precedes(left), element.clone(), column(left)));
    match edit {
        ListEdit::Append => Term::choose(precedes(index), column(index), shifted),
        ListEdit::Insert => Term::choose(Test::any([precedes(index), is_found]), column(index), shifted),
        ListEdit::Remove => Term::choose(is_found, column(index + 1), column(index)),
    }
}
