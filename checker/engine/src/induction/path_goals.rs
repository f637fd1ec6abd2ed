//! The goals of a path as formulas about its last step.
//!
//! A *goal* is something that the check still lacks a path to, such as an outcome or the violation of a rule. The
//! solver chooses the command and the outcome of the last step. Each choice is a *possible answer*, so most formulas
//! are a disjunction: "the step is this answer, and then reaches the goal, or it is that answer, and ...".

use super::claims::StepId;
use crate::evidence::PathGoal;
use crate::rules::premise;
use crate::rules::row_liveness::RowLiveness;
use crate::waiting::{DeadEnd, WaitingRule};
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::paths::{PossibleAnswer, SymbolicStep};
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::{and, or};
use selvedge_spec::ir::{
    Effect, EntityId, Expr, MoveId, Outcome, Root, Rule, RuleBody, RuleKind, System, Target, rule_conditions,
};

/// Lists the conditions of the rules among some goals.
pub(super) fn conditions_of<'s>(system: &'s System, goals: &[PathGoal]) -> Vec<&'s Expr> {
    let mut conditions = Vec::new();
    for goal in goals {
        if let PathGoal::Decision(rule) | PathGoal::Premise(rule) | PathGoal::DeadEnd(rule, _) = goal {
            conditions.extend(rule_conditions(&system.rules[*rule]));
        }
    }
    conditions
}

/// States that a step reaches a goal.
pub(super) fn reaches(script: &mut SmtScript<'_>, goal: PathGoal, step: &SymbolicStep) -> String {
    let system = script.places.system;
    match goal {
        PathGoal::Decision(rule) => decides(script, &system.rules[rule], step),
        PathGoal::Premise(rule) => decides(script, &premise_as_rule(system, rule), step),
        PathGoal::DeadEnd(rule, time) => {
            let condition = WaitingRule::of(system, rule).and_then(|rule| DeadEnd::of(rule).goal(time));
            script.condition(&condition.unwrap_or(Expr::NEVER), true, &TermScope::world(Moment::After))
        }
        PathGoal::Outcome(command, outcome) => answers_with(script, step, (command, outcome), &always()),
        // A cell is an outcome for a row in one state, or for a key without a row.
        PathGoal::Cell((command, state, outcome)) => {
            let is_in_state = state.map_or(Expr::Exists(Root::Row, false), |state| Expr::In(Root::Row, [state].into()));
            answers_with(script, step, (command, outcome), &is_in_state)
        }
        // Only the moves of an `also` are such goals. A move of the addressed row is part of an outcome.
        PathGoal::Move(entity, taken) => for_some_answer(step, |answer| {
            let outcome = system.command(answer.command).outcome(answer.outcome);
            let condition = moves_other_row(outcome, entity, taken)?;
            Some(script.condition(&condition, true, &answer.scope))
        }),
    }
}

/// States that a step decides a rule: it breaks an `always` or a `never`, or is the example that a `reach` asks for.
/// So the condition of an `always` has to be false, and that of the others true.
fn decides(script: &mut SmtScript<'_>, rule: &Rule, step: &SymbolicStep) -> String {
    if let RuleBody::World(condition) = &rule.body {
        // Time can pass after the step, and the solver chooses how much. The condition is read at the end of that wait.
        let after_wait = TermScope { clock: step.until.clone(), ..TermScope::world(Moment::After) };
        return script.condition(condition, rule.kind != RuleKind::Always, &after_wait);
    }

    // `breaks` treats a `reach` like a `never`, whose violation is just the wanted example.
    for_some_answer(step, |answer| script.breaks(rule, answer.outcome, &answer.scope))
}

/// States that a step has a certain outcome, and that a condition holds before it.
fn answers_with(script: &mut SmtScript<'_>, step: &SymbolicStep, wanted: StepId, condition: &Expr) -> String {
    for_some_answer(step, |answer| {
        let is_wanted = (answer.command, answer.outcome) == wanted;
        if is_wanted { Some(script.condition(condition, true, &answer.scope)) } else { None }
    })
}

/// States that a step is one of its possible answers, and satisfies the formula for that answer. An answer without a
/// formula is left out.
fn for_some_answer(step: &SymbolicStep, mut formula_for: impl FnMut(&PossibleAnswer) -> Option<String>) -> String {
    let mut cases = Vec::new();
    for answer in &step.answers {
        if let Some(formula) = formula_for(answer) {
            cases.push(and(&[answer.is_taken.clone(), formula]));
        }
    }
    or(&cases)
}

/// Returns the condition under which an `also` of an outcome takes a move; `None` if the outcome has no such `also`.
fn moves_other_row(outcome: &Outcome, entity: EntityId, taken: MoveId) -> Option<Expr> {
    let mut changes = outcome.also.iter();
    let also = changes.find(|it| it.entity() == entity && matches!(it.effect, Effect::Move(id) if id == taken))?;
    Some(match &also.target {
        Target::One(_) => always(),
        Target::Each { condition, .. } => Expr::Quantified { all: false, entity, body: condition.clone().into() },
    })
}

/// Returns the condition that is always true.
fn always() -> Expr {
    Expr::ALWAYS
}

/// Returns a `reach` rule that asks for an example of the premise of the declared rule with an index.
fn premise_as_rule(system: &System, index: usize) -> Rule {
    let rule = &system.rules[index];
    let mut example = Rule { kind: RuleKind::Reach, ..rule.clone() };
    if let Some(liveness) = RowLiveness::of_leads_to(system, index) {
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
