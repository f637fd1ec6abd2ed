//! The status of each rule in one world or on one step.

use crate::rules::{Builtin, Kind, RuleId, RuleRef, TimerRule, rules_of};
use crate::state_graph::{StateGraph, Witness};
use selvedge_spec::ir::{RuleBody, System};

/// The status of a rule at one world or step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RuleStatus {
    /// The rule was exercised and holds.
    Holds,
    /// The rule is violated, with the reason if one is known.
    Broken(String),
    /// The rule was not exercised.
    NotExercised,
    /// The searched condition of a `reach` or `hazard` rule is satisfied.
    Reached,
    /// The rule is evaluated elsewhere: on steps instead of worlds, or on the whole state space.
    Elsewhere,
}

/// The part of the state space on which a rule is evaluated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RuleScope {
    /// One world.
    World,
    /// One step.
    Step,
    /// The whole state space, as for rules about coverage.
    Whole,
}

/// The scope of the rule with this index, in the order of [`rules_of`](crate::rules::rules_of).
#[must_use]
fn scope_of_rule(system: &System, rule: usize) -> RuleScope {
    match TimerRule::of(system, RuleId(rule)) {
        Some(TimerRule::TimersAdvance) => return RuleScope::Step,
        Some(TimerRule::TimePasses) => return RuleScope::Whole,
        None => {}
    }
    match RuleId(rule).rule() {
        RuleRef::Declared(declared) => match system.rules[declared].body {
            RuleBody::World(_) => RuleScope::World,
            RuleBody::Step(..) => RuleScope::Step,
            RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => RuleScope::Whole,
        },
        RuleRef::Builtin(rule) => match rule {
            Builtin::FactsHold | Builtin::ReadYourWrites | Builtin::EventualViewsConverge | Builtin::WireAsDeclared => {
                RuleScope::World
            }
            Builtin::RowsComeBack
            | Builtin::EveryOutcomeReached
            | Builtin::EveryMoveReached
            | Builtin::EveryStateReached
            | Builtin::EveryCellReached => RuleScope::Whole,
            _ => RuleScope::Step,
        },
    }
}

/// The status of each rule of this scope, from a graph that contains a single world or step.
pub(super) fn rule_statuses(system: &System, graph: &StateGraph, scope: RuleScope) -> Vec<RuleStatus> {
    let rules = rules_of(system);
    rules.iter().enumerate().map(|(index, rule)| rule_status(system, graph, scope, index, rule.kind)).collect()
}

/// The status of one rule. Its record has at most two witnesses: `unevaluable`, where the rule cannot be evaluated, and
/// `decided`, which is an example for a `reach` or a `hazard` (`is_search`) and a violation for any other rule.
fn rule_status(system: &System, graph: &StateGraph, scope: RuleScope, index: usize, kind: Kind) -> RuleStatus {
    let record = graph.record(index);
    // The graph of a step also has the worlds before and after it, whose findings do not belong to the step.
    let is_here = |witness: &Witness| witness.action.is_some() == (scope == RuleScope::Step);
    let decided = record.decided.as_ref().is_some_and(is_here);
    if record.unevaluable.as_ref().is_some_and(is_here) {
        RuleStatus::Broken(record.detail.clone())
    } else if decided && kind.is_search() {
        RuleStatus::Reached
    } else if decided {
        RuleStatus::Broken(record.detail.clone())
    } else if scope_of_rule(system, index) != scope {
        RuleStatus::Elsewhere
    } else if record.exercised > 0 && !kind.is_search() {
        RuleStatus::Holds
    } else {
        RuleStatus::NotExercised
    }
}
