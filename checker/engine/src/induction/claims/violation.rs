//! States that a step, or the passing of time, breaks a claim.
//!
//! A *claim* is a statement that the induction proves, and a *step* is an outcome of a command. The claim is proved if
//! the solver finds none of these formulas satisfiable. So each formula must admit every real way to break the claim,
//! and `None` may be returned only if there is no such way.
//!
//! Take the claim `all a in Account: a.balance >= 0`, and three steps:
//! - A step that changes only orders is not even among the `steps` of the claim.
//! - A step that sets the name of an account has no `violation`, since the claim reads nothing that it writes.
//! - A step that sets the balance has the violation "the changed account has a negative balance after the step".

use super::{ClaimBody, InductiveClaim, StepId, steps_of};
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::ir::{EntityId, Expr, OutcomeId, System};
use selvedge_spec::places::ValuePlaces;

impl InductiveClaim<'_> {
    /// Lists the steps that may break the claim: those that change an entity which it reads.
    pub(in crate::induction) fn steps(&self, system: &System) -> Vec<StepId> {
        // A claim about steps reads no fixed entities, and any step may break it.
        let Some(read) = self.entities() else { return steps_of(system).collect() };

        let changes_what_is_read = |(command, outcome): &StepId| {
            let command = system.command(*command);
            let outcome = command.outcome(*outcome);
            outcome.changes_rows() && outcome.changes(command.entity).any(|change| read.contains(&change.entity))
        };
        steps_of(system).filter(changes_what_is_read).collect()
    }

    /// Extends a script to ask for a step that breaks the claim, from any world; `None` if the step cannot break it.
    pub(in crate::induction) fn broken_by<'s>(&self, mut script: SmtScript<'s>, step: StepId) -> Option<SmtScript<'s>> {
        let (_, outcome) = step;
        let scope = script.step(step);

        // The step may write a value that has no encoding. That matters only if the claim reads what the step writes,
        // so the script is marked as unsupported again only after the step has turned out to concern the claim.
        let unsupported_in_step = script.gaps.unsupported.take();
        let broken = self.violation(&mut script, outcome, &scope)?;
        script.gaps.unsupported = script.gaps.unsupported.or(unsupported_in_step);

        script.assert(&broken);
        script.assert_answers(outcome, &scope);
        Some(script)
    }

    /// States that the step which a script has encoded breaks the claim; `None` if the step cannot break it.
    pub(in crate::induction) fn violation(
        &self,
        script: &mut SmtScript<'_>,
        outcome: OutcomeId,
        scope: &TermScope,
    ) -> Option<String> {
        match &self.body {
            ClaimBody::World { condition, value } => {
                script.if_affected(|script| loses_value(script, condition, *value))
            }
            ClaimBody::Types(entity) => script.if_affected(|script| script.breaks_types(*entity)),
            ClaimBody::Facts(entity) => script.if_affected(|script| breaks_facts(script, *entity)),
            ClaimBody::Step(rule) => script.breaks(rule, outcome, scope),
            ClaimBody::TimersAdvance => script.stays_due(outcome, scope),
        }
    }

    /// Returns true if the encoding only approximates the claim, or what a step writes. The guards do not count.
    pub(in crate::induction) fn is_approximated(&self, places: &ValuePlaces<'_>, step: StepId) -> bool {
        let (_, outcome) = step;

        // The formulas are written only to see whether the script marks itself as approximate.
        let mut script = SmtScript::untyped(places, None);
        let scope = script.step(step);
        self.violation(&mut script, outcome, &scope);
        script.gaps.approximated.is_some()
    }

    /// Asks for a time after which the claim breaks without a command; `None` if the claim does not read the clock.
    pub(in crate::induction) fn broken_by_waiting<'s>(&self, world: &SmtScript<'s>) -> Option<SmtScript<'s>> {
        let ClaimBody::World { condition, value } = &self.body else { return None };
        if !condition.reads_clock() {
            return None;
        }

        let mut script = world.clone();
        let later = script.wait();
        let broken = script.condition(condition, !value, &later);
        script.assert(&broken);
        Some(script)
    }
}

/// States that after the step some row of an entity lacks a fact that the static analysis gives its state.
fn breaks_facts(script: &mut SmtScript<'_>, entity: EntityId) -> String {
    script.facts(entity, false, Moment::After)
}

/// States that a condition, which has `value` before the step, has the opposite value after it.
fn loses_value(script: &mut SmtScript<'_>, condition: &Expr, value: bool) -> String {
    // A claim about each row by itself can break only in a row that the step changes. Z3 often gives up on arithmetic
    // if it has to find that out by itself.
    if let Expr::Quantified { all, entity, body } = condition {
        let is_about_each_row = *all == value && !body.relates_rows();
        if is_about_each_row && let Some(broken) = script.in_changed_row(*entity, body, !value) {
            return broken;
        }
    }
    script.condition(condition, !value, &TermScope::world(Moment::After))
}
