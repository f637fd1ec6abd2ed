//! Splits a safety rule into the claims that it joins, so that each needs only its own fields.
//!
//! `always all x in E: p implies q && r` has the claims `all x in E: p implies q` and `all x in E: p implies r`. A world
//! breaks the rule just if it breaks one of them, and meets the rule's premise just if it meets one of theirs.

use selvedge_spec::ir::{Expr, Rule, RuleBody, RuleKind, StepBody};

/// Lists the claims of a rule, each as a rule of its own. Any other than `always` and `never` stays whole.
pub(super) fn claims_of(rule: &Rule) -> Vec<Rule> {
    let holds = match rule.kind {
        RuleKind::Always => true,
        RuleKind::Never => false,
        _ => return vec![rule.clone()],
    };
    let bodies: Vec<_> = match &rule.body {
        RuleBody::World(condition) => split(condition, holds).into_iter().map(RuleBody::World).collect(),
        RuleBody::Step(step) => {
            let with = |condition| RuleBody::Step(StepBody { condition, ..step.clone() });
            split(&step.condition, holds).into_iter().map(with).collect()
        }
        other => vec![other.clone()],
    };
    bodies.into_iter().map(|body| Rule { body, ..rule.clone() }).collect()
}

/// Returns conditions that all have the value `holds` just if this one has.
fn split(condition: &Expr, holds: bool) -> Vec<Expr> {
    let each = |inner: &Expr, holds: bool, wrap: &dyn Fn(Box<Expr>) -> Expr| {
        split(inner, holds).into_iter().map(|part| wrap(Box::new(part))).collect()
    };
    match (condition, holds) {
        (Expr::All(parts), true) | (Expr::Any(parts), false) => parts.iter().flat_map(|it| split(it, holds)).collect(),
        (Expr::Not(inner), _) => each(inner, !holds, &Expr::Not),
        (Expr::Implies(premise, conclusion), true) => each(conclusion, true, &|it| Expr::Implies(premise.clone(), it)),
        (Expr::Quantified { all, entity, body }, _) if *all == holds => {
            each(body, holds, &|body| Expr::Quantified { all: *all, entity: *entity, body })
        }
        _ => vec![condition.clone()],
    }
}
