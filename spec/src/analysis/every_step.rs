//! Rules over every step, also those in which the row is absent: `every step of` and `=> impossible`.

use crate::ir::build::{all, any};
use crate::ir::{
    CommandId, Effect, Expr, Literal, Name, Outcome, OutcomeId, Root, Rule, RuleBody, RuleKind, RuleOrigin, Sides,
    StepBody, System,
};

/// Creates `never Command.outcome: every step of Entity by Command.outcome: true`.
pub(super) fn impossible_rule(system: &System, id: CommandId, outcome: OutcomeId) -> Rule {
    let command = system.command(id);
    let Outcome { name, docs, .. } = command.outcome(outcome);
    let condition = every_step_condition(RuleKind::Never, certain_existence(None), Expr::Literal(Literal::Bool(true)));

    Rule {
        name: Name { text: format!("{}.{name}", command.name), at: name.at },
        docs: if docs.is_empty() { "The outcome is declared as impossible.".to_owned() } else { docs.clone() },
        origin: RuleOrigin::Impossible,
        kind: RuleKind::Never,
        within: Vec::new(),
        body: RuleBody::Step(StepBody {
            entity: command.entity,
            command: Some(id),
            outcome: Some(outcome),
            needs: Sides::NEITHER,
            covers_absent: true,
            condition,
        }),
    }
}

/// States on which sides the row exists in all steps of some outcomes, as their effects show. `None` is any outcome.
pub(super) fn certain_existence(outcomes: Option<&[Outcome]>) -> Expr {
    let before = existence(Root::Before, outcomes, |effect| matches!(effect, Effect::Delete));
    all([before, existence(Root::After, outcomes, Effect::creates)])
}

fn existence(side: Root, outcomes: Option<&[Outcome]>, needs_row: fn(&Effect) -> bool) -> Expr {
    let has_row = |it: &Outcome| matches!(it.effect, Effect::Move(_) | Effect::Update) || needs_row(&it.effect);
    if outcomes.is_some_and(|outcomes| outcomes.iter().all(has_row)) {
        Expr::Exists(side, true)
    } else {
        any([Expr::Exists(side.clone(), true), Expr::Exists(side, false)])
    }
}

/// Lets a claim over every step read its row. `given` comes from [`certain_existence`], so it is true in each selected
/// step, and the result has the value of the claim.
pub(super) fn every_step_condition(kind: RuleKind, given: Expr, claim: Expr) -> Expr {
    if kind == RuleKind::Always { Expr::Implies(given.into(), claim.into()) } else { all([given, claim]) }
}
