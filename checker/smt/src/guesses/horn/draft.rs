//! Collects the variables and the formulas of a Horn clause while it is written.
//!
//! A clause says: if a reachable row satisfies the body, the row in the head is reachable too. For `when input.amount >
//! 0 => set { total = self.total + input.amount }`, the body has `amount > 0`, and the head has `total +
//! amount` in the place of `total`.

use super::{Formula, HornClause, Number};
use selvedge_spec::ir::Expr;
use std::collections::BTreeMap;

/// A clause that lacks only its head.
#[derive(Clone)]
pub(super) struct ClauseDraft {
    /// False if the outcome creates the row.
    has_row: bool,
    /// The number of variables so far: those of the row, and the unknowns.
    variable_count: usize,
    /// The unknown for each expression that has one.
    unknowns: BTreeMap<Expr, Number>,
    /// The ranges and the proved invariants of the row.
    known: Vec<Formula>,
    body: Vec<Formula>,
}

impl ClauseDraft {
    /// Starts a clause about an existing row with `width` variables.
    pub(super) fn from_row(width: usize) -> Self {
        Self { has_row: true, variable_count: width, unknowns: BTreeMap::new(), known: Vec::new(), body: Vec::new() }
    }

    /// Starts a clause in which such a row is created.
    pub(super) fn from_no_row(width: usize) -> Self {
        Self { has_row: false, ..Self::from_row(width) }
    }

    /// Adds a fact that holds of every row.
    pub(super) fn add_known_fact(&mut self, fact: Formula) {
        self.known.push(fact);
    }

    /// Adds a condition to the body.
    pub(super) fn add_to_body(&mut self, condition: Formula) {
        self.body.push(condition);
    }

    /// Adds an unknown that stands for no particular expression.
    pub(super) fn any_number(&mut self) -> Number {
        self.variable_count += 1;
        Number::Variable(self.variable_count - 1)
    }

    /// Returns the unknown for an expression, which is the same wherever that stands in the clause. The body limits a
    /// new unknown to the `range`, if there is one.
    pub(super) fn unknown(&mut self, expr: &Expr, range: Option<(i128, i128)>) -> Number {
        if let Some(variable) = self.unknowns.get(expr) {
            return variable.clone();
        }

        let variable = self.any_number();
        self.unknowns.insert(expr.clone(), variable.clone());
        if let Some(range) = range {
            self.add_to_body(variable.clone().between(range));
        }
        variable
    }

    /// Returns the clause that a row is reachable if the body holds.
    pub(super) fn leading_to(self, row: Vec<Number>) -> HornClause {
        self.finish(Some(row))
    }

    /// Returns the clause that the body never holds while the goal is false. The negated goal is its last conjunct.
    pub(super) fn violating(mut self, goal: Formula) -> HornClause {
        self.add_to_body(goal.has_value(false));
        self.finish(None)
    }

    fn finish(self, head: Option<Vec<Number>>) -> HornClause {
        let Self { has_row, variable_count, known, body, .. } = self;
        HornClause { has_row, variable_count, known, body: Formula::All(body), head }
    }
}
