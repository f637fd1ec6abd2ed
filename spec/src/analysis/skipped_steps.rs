//! The lints `skipped_deletion` and `skipped_creation`: a rule over steps that such a step can escape.
//!
//! `before in Paid implies after in Paid` reads the row after the step, so it is not evaluated if the step deletes that
//! row. The author may mean that a paid row is never deleted, or only that it stays paid while it exists. Likewise,
//! `after in Shipped implies before in Paid` says nothing of a row that is created in `Shipped`.

use super::scope::GlobalScope;
use crate::ast::{Context, RuleBodyDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{
    Command, CommandId, Effect, Expr, Literal, OutcomeId, Root, RuleBody, RuleKind, StateId, StepBody, System, Target,
};

/// An outcome that can create or delete a row in some state.
struct OneSidedStep {
    /// The name of the outcome, after that of its command.
    outcome: String,
    state: StateId,
}

impl OneSidedStep {
    fn new(command: &Command, outcome: OutcomeId, state: StateId) -> Self {
        Self { outcome: format!("{}.{}", command.name, command.outcome(outcome).name), state }
    }
}

pub(super) fn check(context: &Context, system: &System, scope: &GlobalScope<'_>) {
    for decl in context.rules.iter().filter(|decl| matches!(decl.body, RuleBodyDecl::Step(_))) {
        let Some(rule) = system.rules.iter().find(|rule| rule.name.text == decl.name.text) else { continue };
        let RuleBody::Step(body) = &rule.body else { continue };
        let harmless = match rule.kind {
            RuleKind::Always => true,
            RuleKind::Never => false,
            RuleKind::Reach | RuleKind::Hazard | RuleKind::Eventually => continue,
        };

        let entity = system.entity(body.entity);
        let lint = |code, step: OneSidedStep, [verb, steps, side]: [&str; 3]| {
            let state = &entity.state(step.state).name;
            let message = format!("`{}` skips `{}`, which can {verb} a row in `{state}`", rule.name, step.outcome);
            let help = format!(
                "to judge {steps} too, write `every step of {}`, and test `{side} is some` before you read a field",
                entity.name
            );
            scope.lint(&decl.attributes, Diagnostic::new(code, rule.name.at, message).help(help));
        };
        if let Some(step) = escaping_deletion(system, body, harmless) {
            lint(Code::SkippedDeletion, step, ["delete", "deletions", "after"]);
        }
        if let Some(step) = escaping_creation(system, body, harmless) {
            lint(Code::SkippedCreation, step, ["create", "creations", "before"]);
        }
    }
}

/// Finds a skipped deletion in which the condition need not have the value `harmless`.
fn escaping_deletion(system: &System, body: &StepBody, harmless: bool) -> Option<OneSidedStep> {
    // A rule that reads only `after`, in the steps of all commands, speaks of the rows that exist.
    let is_about_change = body.needs.before || body.command.is_some();
    if !body.needs.after || !is_about_change {
        return None;
    }

    selected_outcomes(system, body).find_map(|(command, id)| {
        let outcome = command.outcome(id);
        let deletes_addressed = |state: StateId| {
            command.entity == body.entity
                && matches!(outcome.effect, Effect::Delete)
                && command.answers.at(Some(state)).contains(&id)
        };
        let deletes_other = |state: StateId| {
            let mut deleting = outcome.also.iter().filter(|also| matches!(also.effect, Effect::Delete));
            deleting.any(|also| also.entity() == body.entity && may_select(&also.target, state))
        };
        let escapes = |&state: &StateId| {
            (deletes_addressed(state) || (covers_other_rows(body) && deletes_other(state)))
                && KnownRow { root: &Root::Before, state }.truth(&body.condition) != Some(harmless)
        };
        system.entity(body.entity).state_ids().find(escapes).map(|state| OneSidedStep::new(command, id, state))
    })
}

/// Finds a skipped creation that the rule seems to speak of. Each row has a creation, and a rule such as
/// `after.total >= before.total` is plainly not about it. So the states have to break the rule, or it has to read the
/// input of the command.
fn escaping_creation(system: &System, body: &StepBody, harmless: bool) -> Option<OneSidedStep> {
    if !body.needs.before || !body.needs.after {
        return None;
    }

    selected_outcomes(system, body).find_map(|(command, id)| {
        let outcome = command.outcome(id);
        let related = if covers_other_rows(body) { &outcome.also[..] } else { &[] };
        let related = related.iter().map(|also| (also.entity(), &also.effect));
        let changes = related.chain([(command.entity, &outcome.effect)]);
        let own = changes.filter(|(entity, _)| *entity == body.entity);
        let escapes = |&state: &StateId| {
            let truth = KnownRow { root: &Root::After, state }.truth(&body.condition);
            truth.map_or(body.condition.reads_input(), |truth| truth != harmless)
        };
        let mut states = own.filter_map(|(_, effect)| effect.created_state());
        states.find(escapes).map(|state| OneSidedStep::new(command, id, state))
    })
}

/// Lists the outcomes in whose steps a rule is evaluated.
fn selected_outcomes<'s>(system: &'s System, body: &StepBody) -> impl Iterator<Item = (&'s Command, OutcomeId)> {
    let commands = (0..).map(CommandId).zip(&system.commands).filter(|(id, _)| body.command.is_none_or(|it| it == *id));
    let outcomes = commands.flat_map(|(_, command)| command.outcome_ids().map(move |id| (command, id)));
    outcomes.filter(|(_, id)| body.outcome.is_none_or(|only| only == *id))
}

fn covers_other_rows(body: &StepBody) -> bool {
    body.command.is_none() && !body.reads_basis()
}

fn may_select(target: &Target, state: StateId) -> bool {
    match target {
        Target::One(_) => true,
        Target::Each { condition, .. } => KnownRow { root: &Root::Bound(0), state }.truth(condition) != Some(false),
    }
}

/// A row that exists on one side of a step. Only its state is known.
struct KnownRow<'a> {
    root: &'a Root,
    state: StateId,
}

impl KnownRow<'_> {
    /// Evaluates a condition in three-valued logic; `None` is unknown. On the other side, the row is in no state.
    fn truth(&self, condition: &Expr) -> Option<bool> {
        match condition {
            Expr::Literal(Literal::Bool(value)) => Some(*value),
            Expr::In(root, states) if root == self.root => Some(states.contains(&self.state)),
            Expr::In(Root::Before | Root::After, _) => Some(false),
            Expr::Not(operand) => self.truth(operand).map(|value| !value),
            Expr::All(parts) => chain(false, parts.iter().map(|part| self.truth(part))),
            Expr::Any(parts) => chain(true, parts.iter().map(|part| self.truth(part))),
            Expr::Implies(premise, claim) => chain(true, [self.truth(premise).map(|value| !value), self.truth(claim)]),
            _ => None,
        }
    }
}

/// Evaluates a conjunction, whose `decisive` value is false, or a disjunction.
fn chain(decisive: bool, parts: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    let mut result = Some(!decisive);
    for part in parts {
        match part {
            Some(value) if value == decisive => return part,
            Some(_) => {}
            None => result = None,
        }
    }
    result
}
