//! `until`, `impossible` and `every step`.

use crate::ir::{
    CommandId, Effect, Expr, Literal, Name, Outcome, OutcomeId, Root, Rule, RuleBody, RuleKind, Sides, StepBody, System,
};

/// The part after the dot in the name of the rule for an `until`.
const UNTIL: &str = "until";

/// The written form from which a rule comes.
#[derive(Clone, Copy, Debug)]
pub enum RuleOrigin<'a> {
    /// The rule that it is.
    Declared,
    /// `until` in a bound, with the condition at which its runs end. The rule says that some run gets there.
    Until(&'a Expr),
    /// `=> impossible`. The rule says that the outcome never answers, so it is not vacuous if it applies to no step.
    Impossible,
}

impl<'a> RuleOrigin<'a> {
    /// Returns the origin of a rule.
    #[must_use]
    pub fn of(rule: &'a Rule) -> Self {
        let Some((_, last)) = rule.name.text.split_once('.') else { return Self::Declared };
        match &rule.body {
            RuleBody::World(end) if last == UNTIL => Self::Until(end),
            RuleBody::Step(_) => Self::Impossible,
            RuleBody::World(_)
            | RuleBody::Run(_)
            | RuleBody::EveryOutcome
            | RuleBody::EveryMove
            | RuleBody::EveryState => Self::Declared,
        }
    }
}

/// Returns true for the rule against an `impossible` outcome.
#[must_use]
pub fn forbids_outcome(rule: &Rule) -> bool {
    match RuleOrigin::of(rule) {
        RuleOrigin::Impossible => true,
        RuleOrigin::Declared | RuleOrigin::Until(_) => false,
    }
}

/// Returns the name that marks a rule as the `until` of a bound.
#[must_use]
pub fn until_name(bound: &Name) -> String {
    format!("{bound}.{UNTIL}")
}

/// Creates `never Command.outcome: every step of Entity by Command.outcome: true`.
#[must_use]
pub fn impossible_rule(system: &System, id: CommandId, outcome: OutcomeId) -> Rule {
    let command = system.command(id);
    let Outcome { name, docs, .. } = command.outcome(outcome);
    let condition = every_step_condition(RuleKind::Never, certain_existence(None), Expr::Literal(Literal::Bool(true)));

    Rule {
        name: Name { text: format!("{}.{name}", command.name), at: name.at },
        docs: if docs.is_empty() { "The outcome is declared as impossible.".to_owned() } else { docs.clone() },
        kind: RuleKind::Never,
        within: Vec::new(),
        body: RuleBody::Step(StepBody {
            entity: command.entity,
            command: Some(id),
            outcome: Some(outcome),
            needs: Sides::NEITHER,
            condition,
        }),
    }
}

/// The written form from which a condition on steps comes.
#[derive(Clone, Copy, Debug)]
pub enum StepOrigin<'a> {
    /// `step of`.
    Step,
    /// `every step of`, with the condition after it.
    EveryStep(&'a Expr),
}

impl<'a> StepOrigin<'a> {
    /// Returns the origin of a condition on steps.
    #[must_use]
    pub fn of(body: &'a StepBody) -> Self {
        let condition = &body.condition;
        if !condition.contains(|part| matches!(part, Expr::Exists(Root::Before | Root::After, _))) {
            return Self::Step;
        }

        if let Expr::Implies(_, claim) = condition {
            Self::EveryStep(claim)
        } else if let Expr::All(parts) = condition
            && let [_, claim] = &parts[..]
        {
            Self::EveryStep(claim)
        } else {
            Self::EveryStep(condition)
        }
    }
}

/// States on which sides the row exists in all steps of some outcomes, as their effects show. `None` is any outcome.
#[must_use]
pub fn certain_existence(outcomes: Option<&[Outcome]>) -> Expr {
    let before = existence(Root::Before, outcomes, |effect| matches!(effect, Effect::Delete));
    Expr::All(vec![before, existence(Root::After, outcomes, Effect::creates)])
}

fn existence(side: Root, outcomes: Option<&[Outcome]>, needs_row: fn(&Effect) -> bool) -> Expr {
    let has_row = |it: &Outcome| matches!(it.effect, Effect::Move(_) | Effect::Update) || needs_row(&it.effect);
    if outcomes.is_some_and(|outcomes| outcomes.iter().all(has_row)) {
        Expr::Exists(side, true)
    } else {
        Expr::Any(vec![Expr::Exists(side.clone(), true), Expr::Exists(side, false)])
    }
}

/// Marks a claim as one over every step. `given` comes from [`certain_existence`], so it is true in each selected step,
/// and the result has the value of the claim.
#[must_use]
pub fn every_step_condition(kind: RuleKind, given: Expr, claim: Expr) -> Expr {
    if kind == RuleKind::Always { Expr::Implies(given.into(), claim.into()) } else { Expr::All(vec![given, claim]) }
}
