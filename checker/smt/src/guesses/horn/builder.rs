//! Assembles Horn clauses from the parts of a declaration.
//!
//! | clause | form |
//! |---|---|
//! | a step changes a row | `reachable(row) && known && body => reachable(head)` |
//! | a step creates a row, so `has_row` is false | `body => reachable(head)` |
//! | the goal is broken | `reachable(row) && known && body => false` |
//!
//! The body has the conditions of this one clause: the guards, and in a clause of the goal its negation as the last
//! part. The *known* facts hold for every existing row, such as the ranges of its fields. They are the same in all
//! clauses with a row, and are kept apart so that the engine can use them on their own.

use super::clauses::DeclaredChange;
use super::draft::ClauseDraft;
use super::scope::Scope;
use super::translator::HornTranslator;
use super::{ElementLimit, Formula, HornClause, Number, RowFacts, RowPart, RowTuple};
use selvedge_spec::ir::{Change, Comparison, Expr, Target, ValueExpr};

/// Returns the clause in which a row breaks a condition.
pub(super) fn violation_of_condition(tuple: &RowTuple<'_>, facts: &RowFacts, condition: &Expr) -> HornClause {
    let scope = Scope::of_invariant(tuple, &facts.limits);
    let mut draft = draft_with_facts(tuple, facts);
    let holds = HornTranslator { scope: &scope, draft: &mut draft }.condition(condition);
    draft.violating(holds)
}

/// The change of one row by one outcome, with the body that says when it happens. Each method that returns a clause
/// adds a different ending to that body.
#[derive(Clone)]
pub(super) struct GuardedStep<'t> {
    change: &'t Change<'t>,
    scope: Scope<'t>,
    draft: ClauseDraft,
}

impl<'t> GuardedStep<'t> {
    /// Translates the guards under which a change happens.
    pub(super) fn new(tuple: &'t RowTuple<'t>, facts: &'t RowFacts, declared: &'t DeclaredChange<'t>) -> Self {
        let DeclaredChange { outcome, ref change, target, .. } = *declared;
        let command = tuple.system.command(declared.command);
        let scope = Scope::of_command(tuple, &facts.limits, command, change, target);
        let draft = if scope.has_row {
            draft_with_facts(tuple, facts)
        } else {
            ClauseDraft::from_no_row(tuple.variables.len())
        };
        let mut step = Self { change, scope, draft };

        if let Some(Target::Each { condition, .. }) = target {
            step.require(condition, true);
        }
        // The first outcome whose guard holds answers the command.
        for earlier_guard in command.outcomes[..outcome.0].iter().filter_map(|earlier| earlier.guard.as_ref()) {
            step.require(earlier_guard, false);
        }
        if let Some(guard) = &command.outcome(outcome).guard {
            step.require(guard, true);
        }
        step
    }

    /// Returns the clause that leads to the row after the step.
    pub(super) fn into_transition(mut self) -> HornClause {
        let head = self.row_after();
        self.draft.leading_to(head)
    }

    /// Returns the clause in which the condition of a rule about this step does not have the `expected` value.
    pub(super) fn into_violation_of_rule(mut self, condition: &Expr, expected: bool) -> HornClause {
        let after = self.row_after();
        let scope = self.scope.of_rule_about_step(after);
        let holds = HornTranslator { scope: &scope, draft: &mut self.draft }.condition(condition).has_value(expected);
        self.draft.violating(holds)
    }

    /// Returns the clause in which an element that the step adds to a list breaks a limit.
    pub(super) fn into_violation_of_limit(mut self, limit: ElementLimit, element: &ValueExpr) -> HornClause {
        let holds = limit.of_element(self.translator().value(element));
        self.draft.violating(holds)
    }

    /// Adds to the body that a condition has a truth value.
    fn require(&mut self, condition: &Expr, value: bool) {
        let formula = self.translator().condition(condition);
        self.draft.add_to_body(formula.has_value(value));
    }

    fn row_after(&mut self) -> Vec<Number> {
        let change = self.change;
        self.translator().row_after(change)
    }

    fn translator(&mut self) -> HornTranslator<'_> {
        HornTranslator { scope: &self.scope, draft: &mut self.draft }
    }
}

/// Starts a clause about an existing row. It assumes the range of each variable, the laws of the sums of lists, and the
/// given facts.
fn draft_with_facts(tuple: &RowTuple<'_>, facts: &RowFacts) -> ClauseDraft {
    let mut draft = ClauseDraft::from_row(tuple.variables.len());
    for (index, variable) in tuple.variables.iter().enumerate() {
        draft.add_known_fact(Number::Variable(index).between(variable.range));
        if let RowPart::Sum(field) = variable.part
            && let Some(length) = tuple.index_of(RowPart::Length(field))
        {
            let [sum, length] = [index, length].map(Number::Variable);
            for limit in facts.limits.iter().filter(|limit| limit.field == field) {
                draft.add_known_fact(limit.of_sum(sum.clone(), length.clone()));
            }
            // An empty list has the sum 0.
            draft.add_known_fact(Formula::Any(vec![
                length.compared(Comparison::Gt, 0),
                sum.compared(Comparison::Eq, 0),
            ]));
        }
    }

    let scope = Scope::of_invariant(tuple, &facts.limits);
    for condition in &facts.conditions {
        let fact = HornTranslator { scope: &scope, draft: &mut draft }.condition(condition);
        draft.add_known_fact(fact);
    }
    draft
}
