//! Collects constants. Each tool chooses the parts of the declaration whose constants it needs.

use super::{Expr, Literal, Outcome, Rule, RuleBody, Target, ValueExpr};

/// Lists the constants of conditions in the order of the source, and then those of values.
#[must_use]
pub fn constants_in(conditions: &[&Expr], values: &[&ValueExpr]) -> Vec<Literal> {
    let mut found = Vec::new();
    for condition in conditions {
        condition.visit(&mut |part| {
            if let Expr::Literal(literal) = part {
                found.push(literal.clone());
            }
        });
    }

    for value in values {
        match value {
            ValueExpr::Literal(literal) => found.push(literal.clone()),
            ValueExpr::Number(number) => found.extend(constants_in(&[number], &[])),
            _ => found.extend(constants_in(&[], &value.parts())),
        }
    }
    found
}

/// Iterates over the guard of an outcome and the conditions of its `also each`.
pub fn outcome_conditions(outcome: &Outcome) -> impl Iterator<Item = &Expr> {
    outcome.guard.iter().chain(outcome.also.iter().filter_map(|also| match &also.target {
        Target::One(_) => None,
        Target::Each { condition, .. } => Some(condition),
    }))
}

/// Lists the conditions of a rule.
#[must_use]
pub fn rule_conditions(rule: &Rule) -> Vec<&Expr> {
    match &rule.body {
        RuleBody::World(condition) => vec![condition],
        RuleBody::Step(body) => vec![&body.condition],
        RuleBody::Run(body) => body.conditions().collect(),
        RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => Vec::new(),
    }
}
