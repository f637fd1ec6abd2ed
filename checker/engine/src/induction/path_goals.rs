//! The goals of a path as formulas about its last step.

use crate::evidence::PathGoal;
use crate::rules::premise;
use crate::rules::row_liveness::RowLiveness;
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::paths::{PossibleAnswer, SymbolicStep};
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::{and, or};
use selvedge_spec::internal::rule_conditions;
use selvedge_spec::ir::{CommandId, Effect, Expr, OutcomeId, Root, Rule, RuleBody, RuleKind, System, Target};

/// Lists the conditions of the rules among some goals.
pub(super) fn conditions_of<'s>(system: &'s System, goals: &[PathGoal]) -> Vec<&'s Expr> {
    let mut conditions = Vec::new();
    for goal in goals {
        if let PathGoal::Decision(rule) | PathGoal::Premise(rule) = goal {
            conditions.extend(rule_conditions(&system.rules[*rule]));
        }
    }
    conditions
}

/// States that a step reaches a goal.
pub(super) fn reaches(script: &mut SmtScript<'_>, goal: PathGoal, step: &SymbolicStep) -> String {
    let system = script.places.system;
    let rule = match goal {
        PathGoal::Decision(rule) => Some(system.rules[rule].clone()),
        PathGoal::Premise(rule) => Some(premise_as_rule(system, rule)),
        PathGoal::Outcome(..) | PathGoal::Cell(_) | PathGoal::Move(..) => None,
    };
    if let Some(Rule { body: RuleBody::World(condition), kind, .. }) = &rule {
        let later = TermScope { clock: step.until.clone(), ..TermScope::world(Moment::After) };
        return script.condition(condition, *kind != RuleKind::Always, &later);
    }
    let mut cases = Vec::new();
    for &PossibleAnswer { ref is_taken, command, outcome, ref scope } in &step.answers {
        let formula = match &rule {
            Some(rule) => script.breaks(rule, outcome, scope),
            None => covers(script, goal, (command, outcome), scope),
        };
        cases.extend(formula.map(|formula| and(&[is_taken.clone(), formula])));
    }
    or(&cases)
}

/// States that an outcome adds a goal to the coverage; `None` if it cannot.
fn covers(
    script: &mut SmtScript<'_>,
    goal: PathGoal,
    answer: (CommandId, OutcomeId),
    scope: &TermScope,
) -> Option<String> {
    let condition = match goal {
        PathGoal::Outcome(command, outcome) if (command, outcome) == answer => Expr::All(Vec::new()),
        PathGoal::Cell((command, state, outcome)) if (command, outcome) == answer => {
            state.map_or(Expr::Exists(Root::Row, false), |state| Expr::In(Root::Row, [state].into()))
        }
        PathGoal::Move(entity, taken) => {
            let (command, outcome) = answer;
            let mut changes = script.places.system.command(command).outcome(outcome).also.iter();
            let also =
                changes.find(|it| it.entity() == entity && matches!(it.effect, Effect::Move(id) if id == taken))?;
            match &also.target {
                Target::One(_) => Expr::All(Vec::new()),
                Target::Each { condition, .. } => {
                    Expr::Quantified { all: false, entity, body: condition.clone().into() }
                }
            }
        }
        _ => return None,
    };
    Some(script.condition(&condition, true, scope))
}

/// Returns the rule that asks for an example of the premise of the one with an index.
fn premise_as_rule(system: &System, index: usize) -> Rule {
    let rule = &system.rules[index];
    let mut example = Rule { kind: RuleKind::Reach, ..rule.clone() };
    if let Some(liveness) = RowLiveness::of(system, index) {
        return Rule { body: RuleBody::World(liveness.premise_of_some_row()), ..example };
    }

    let holds = rule.kind == RuleKind::Always;
    match &mut example.body {
        RuleBody::World(condition) => *condition = premise(condition, holds),
        RuleBody::Step(body) => body.condition = premise(&body.condition, holds),
        RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
    }
    example
}
