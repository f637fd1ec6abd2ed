//! Translates the conditions and the numbers of a declaration to formulas over the integer variables of a Horn clause.
//!
//! The row has a variable for its state and for each number or flag, and two for a list: its length and its sum. An
//! unknown condition holds if its variable is at least 1. Equal expressions share their unknown within a clause.

use super::draft::ClauseDraft;
use super::scope::{NamedRow, Scope};
use super::{Formula, Number, RowPart};
use crate::encoding::element_exprs::{LimitOfElements, limit_of_elements};
use crate::guesses::terms::{compare, element, over, sought_element};
use selvedge_spec::ir::{Arithmetic, Comparison, Elements, Expr, ListQuery, Path};
use selvedge_spec::places::number;

/// The condition that is always true, with which a count or a sum covers a whole list.
const EVERY_ELEMENT: Expr = Expr::ALWAYS;

/// Translates the expressions of one scope, and adds their unknowns to a clause.
pub(super) struct HornTranslator<'a> {
    pub(super) scope: &'a Scope<'a>,
    pub(super) draft: &'a mut ClauseDraft,
}

impl HornTranslator<'_> {
    pub(super) fn condition(&mut self, condition: &Expr) -> Formula {
        match condition {
            Expr::All(parts) => Formula::All(parts.iter().map(|part| self.condition(part)).collect()),
            Expr::Any(parts) => Formula::Any(parts.iter().map(|part| self.condition(part)).collect()),
            Expr::Not(inner) => self.condition(inner).has_value(false),
            Expr::Implies(premise, conclusion) => {
                Formula::Any(vec![self.condition(premise).has_value(false), self.condition(conclusion)])
            }
            // The condition says that the row is present if `exists`, and else that it is absent.
            Expr::Exists(root, exists) => match self.scope.row(root) {
                NamedRow::Own { .. } => Formula::constant(*exists),
                NamedRow::NotYetCreated => Formula::constant(!*exists),
                NamedRow::Other => self.unknown(condition).into_flag(),
            },
            Expr::In(root, states) => match self.scope.row(root) {
                NamedRow::Own { state } => {
                    Formula::Any(states.iter().map(|it| state.clone().compared(Comparison::Eq, it.0 as i128)).collect())
                }
                NamedRow::NotYetCreated => Formula::constant(false),
                NamedRow::Other => self.unknown(condition).into_flag(),
            },
            // `path is none` is the negation of `path is some`, which has `true` here.
            Expr::Is(path, false) => self.condition(&Expr::Is(path.clone(), true)).has_value(false),
            Expr::Is(path, true) if self.scope.is_required(path) => Formula::constant(true),
            // An optional field of the row has a variable for its presence. Any other presence is an unknown.
            Expr::Is(_, true) => self.number(condition).into_flag(),
            Expr::Compare(order, left, right) => {
                Formula::Compare(*order, [self.number(left), self.number(right)].into())
            }
            _ if let Some((list, value)) = sought_element(condition) => self.membership(condition, list, value),
            Expr::Elements(elements) if let Some(of_sum) = self.implied_limit_of_sum(elements) => {
                self.limited_elements(condition, &elements.query, of_sum)
            }
            other => self.number(other).into_flag(),
        }
    }

    /// Translates a condition that finds a value in a list: `value in list`, or `first x in list: x == value`.
    ///
    /// The condition is an unknown, joined with what follows from it. Suppose that all elements are known to be at least
    /// 32, and that `u` is the unknown for `value in list`.
    ///
    /// - `value in list` becomes `u && u && length > 0 && value >= 32`.
    /// - The form with `first` has an unknown `f` of its own, and becomes `f && u && length > 0 && value >= 32`.
    fn membership(&mut self, condition: &Expr, list: &Path, value: &Expr) -> Formula {
        let holds = self.unknown(condition).into_flag();
        // `updates.rs` shortens the list for `remove(list, value)` only if `u` holds. So a guard with `first` has to imply
        // `u`, or the removal after it might seem to have no effect.
        let is_in_list = self.unknown(&contains(list, value)).into_flag();
        let length = self.number(&over(ListQuery::Count, list, EVERY_ELEMENT));

        let mut parts = vec![holds, is_in_list, length.compared(Comparison::Gt, 0)];
        for limit in self.scope.limits_of(list) {
            parts.push(limit.of_element(self.number(value)));
        }
        Formula::All(parts)
    }

    /// Returns `sum >= 32 * length` for `all e in list: e >= 32`, and also for its opposite `some e in list: e < 32`.
    /// Returns `None` unless the elements of a list of the row are compared with a constant in such a way.
    fn implied_limit_of_sum(&self, elements: &Elements) -> Option<Formula> {
        // A condition limits every element if it is an `all` that holds, or a `some` that does not.
        let assumed_truth = elements.query == ListQuery::All;
        let LimitOfElements { order, limit } = limit_of_elements(elements, assumed_truth)?;
        let sum = self.scope.variable(&elements.list, RowPart::Sum)?;
        let length = self.scope.variable(&elements.list, RowPart::Length)?;
        let total = Number::Computed(Arithmetic::Mul, [Number::Constant(limit), length].into());
        Some(Formula::Compare(order, [sum, total].into()))
    }

    /// Translates a condition that compares the elements of a list with a limit, given the limit that follows for the
    /// sum.
    ///
    /// The unknown says that all elements are within the limit. So `all e in list: e >= 32` becomes
    /// `unknown && sum >= 32 * length`, and `some e in list: e < 32` becomes the negation of such a formula.
    fn limited_elements(&mut self, condition: &Expr, query: &ListQuery, of_sum: Formula) -> Formula {
        let all_are_within = Formula::All(vec![self.unknown(condition).into_flag(), of_sum]);
        if *query == ListQuery::All { all_are_within } else { Formula::Not(all_are_within.into()) }
    }

    pub(super) fn number(&mut self, operand: &Expr) -> Number {
        let encoded = match operand {
            Expr::Literal(literal) => number(&literal.into()).map(Number::Constant),
            Expr::Path(path) => self.scope.variable(path, RowPart::Value),
            Expr::Is(path, true) => self.scope.variable(path, RowPart::Presence),
            Expr::Convert(_, inner) => Some(self.number(inner)),
            Expr::Arithmetic(operation, left, right) => {
                Some(Number::Computed(*operation, [self.number(left), self.number(right)].into()))
            }
            Expr::Elements(elements) if elements.condition == EVERY_ELEMENT => match &elements.query {
                ListQuery::Count => self.scope.variable(&elements.list, RowPart::Length),
                ListQuery::Sum(_) => self.scope.variable(&elements.list, RowPart::Sum),
                _ => None,
            },
            _ => None,
        };
        encoded.unwrap_or_else(|| self.unknown(operand))
    }

    /// Returns the unknown for an expression, which is new unless an equal expression has one. That of an input is limited
    /// to the range of its type.
    fn unknown(&mut self, expr: &Expr) -> Number {
        let range = if let Expr::Path(path) = expr { self.scope.range_of_input(path) } else { None };
        self.draft.unknown(expr, range)
    }
}

/// Returns the condition `value in list`.
pub(super) fn contains(list: &Path, value: &Expr) -> Expr {
    over(ListQuery::Some, list, compare(Comparison::Eq, &Expr::Path(element(0)), value))
}
