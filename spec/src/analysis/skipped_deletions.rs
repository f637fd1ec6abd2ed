//! The lint `skipped_deletion`: a rule over steps that a deletion can escape.
//!
//! `before in Paid implies after in Paid` reads the row after the step, so it is not evaluated if the step deletes that
//! row. The author may mean that a paid row is never deleted, or only that it stays paid while it exists.

use super::scope::GlobalScope;
use crate::ast::{Context, RuleBodyDecl};
use crate::code::Code;
use crate::diagnostics::Problem;
use crate::ir::{CommandId, Effect, Expr, Literal, Root, RuleBody, RuleKind, StateId, StepBody, System, Target};

/// An outcome that can delete a row in some state.
struct Deletion {
    /// The name of the outcome, after that of its command.
    outcome: String,
    state: StateId,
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
        // A rule that reads only `after`, in the steps of all commands, speaks of the rows that exist.
        let is_about_change = body.needs.before || body.command.is_some();
        if !body.needs.after || !is_about_change {
            continue;
        }

        let escapes = |deletion: &Deletion| {
            let row = KnownRow { root: &Root::Before, state: deletion.state };
            row.truth(&body.condition) != Some(harmless)
        };
        let Some(deletion) = deletions(system, body).into_iter().find(escapes) else { continue };

        let entity = system.entity(body.entity);
        let state = &entity.state(deletion.state).name;
        let message = format!("`{}` skips `{}`, which can delete a row in `{state}`", rule.name, deletion.outcome);
        let help = format!(
            "to judge deletions too, write `every step of {}`, and test `after is some` before you read a field",
            entity.name
        );
        scope.lint(&decl.attributes, Problem::new(Code::SkippedDeletion, rule.name.at, message).help(help));
    }
}

/// Lists the deletions among the steps that a rule selects.
fn deletions(system: &System, body: &StepBody) -> Vec<Deletion> {
    let is_about_addressed_row = body.command.is_some() || body.reads_basis();
    let mut found = Vec::new();
    for (id, command) in (0..).map(CommandId).zip(&system.commands) {
        for outcome_id in command.outcome_ids() {
            if body.command.is_some_and(|only| only != id) || body.outcome.is_some_and(|only| only != outcome_id) {
                continue;
            }

            let outcome = command.outcome(outcome_id);
            let deletes_addressed = |state: StateId| {
                command.entity == body.entity
                    && matches!(outcome.effect, Effect::Delete)
                    && command.answers.at(Some(state)).contains(&outcome_id)
            };
            let deletes_other = |state: StateId| {
                let mut deleting = outcome.also.iter().filter(|also| matches!(also.effect, Effect::Delete));
                deleting.any(|also| also.entity() == body.entity && may_select(&also.target, state))
            };
            for state in system.entity(body.entity).state_ids() {
                if deletes_addressed(state) || (!is_about_addressed_row && deletes_other(state)) {
                    found.push(Deletion { outcome: format!("{}.{}", command.name, outcome.name), state });
                }
            }
        }
    }
    found
}

fn may_select(target: &Target, state: StateId) -> bool {
    match target {
        Target::One(_) => true,
        Target::Each { condition, .. } => KnownRow { root: &Root::Bound(0), state }.truth(condition) != Some(false),
    }
}

/// A row that a step is about to delete. Only its state is known.
struct KnownRow<'a> {
    root: &'a Root,
    state: StateId,
}

impl KnownRow<'_> {
    /// Evaluates a condition in three-valued logic; `None` is unknown. A deleted row is in no state.
    fn truth(&self, condition: &Expr) -> Option<bool> {
        match condition {
            Expr::Literal(Literal::Bool(value)) => Some(*value),
            Expr::In(root, states) if root == self.root => Some(states.contains(&self.state)),
            Expr::In(Root::After, _) => Some(false),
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
