//! What a check without a bound reads of a declaration. Its searches and its encoding for a solver must agree on that.

#![deny(clippy::wildcard_enum_match_arm)]

use crate::ir::{Expr, Outcome, Rule, RuleBody, System, Target, ValueExpr};

/// Returns the condition of a rule that a search can decide. A rule that names bounds claims nothing beyond them.
#[must_use]
pub fn searched_condition(rule: &Rule) -> Option<&Expr> {
    match &rule.body {
        _ if !rule.within.is_empty() => None,
        RuleBody::World(body) => Some(body),
        RuleBody::Step(body) => Some(&body.condition),
        RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => None,
    }
}

/// Returns true if a command, a view or a rule reads or edits the elements of a list or a set.
#[must_use]
pub fn has_list_operations(system: &System) -> bool {
    let mut sources = system.commands.iter().flat_map(|command| &command.outcomes).flat_map(Outcome::sources);
    sources.any(|source| has_part(source, &|part| matches!(part, ValueExpr::List(..))))
        || behaviour_reads_elements(system)
        || system.rules.iter().filter_map(searched_condition).any(Expr::reads_elements)
}

/// Returns true if a command or a view reads the elements of a list or a set.
#[must_use]
pub fn behaviour_reads_elements(system: &System) -> bool {
    system.commands.iter().flat_map(|command| &command.outcomes).any(reads_elements)
        || system.views.iter().filter_map(|view| view.filter.as_ref()).any(Expr::reads_elements)
}

fn reads_elements(outcome: &Outcome) -> bool {
    let selects = outcome.also.iter().any(|also| match &also.target {
        Target::Each { condition, .. } => condition.reads_elements(),
        Target::One(lookup) => Expr::Path(lookup.key.clone()).reads_elements(),
    });
    let reads = |value: &ValueExpr| match value {
        ValueExpr::Number(number) => number.reads_elements(),
        ValueExpr::Path(path) => path.root.computed_key().is_some_and(Expr::reads_elements),
        ValueExpr::Literal(_)
        | ValueExpr::Record(..)
        | ValueExpr::Absent
        | ValueExpr::List(..)
        | ValueExpr::If(_)
        | ValueExpr::Retained(_) => false,
    };
    selects || outcome.guard.iter().any(Expr::reads_elements) || outcome.sources().any(|it| has_part(it, &reads))
}

fn has_part(value: &ValueExpr, test: &dyn Fn(&ValueExpr) -> bool) -> bool {
    test(value) || value.parts().into_iter().any(|part| has_part(part, test))
}
