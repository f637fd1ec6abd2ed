//! Evaluates the declared rules on a real run.

use super::run::{Moment, Run, Step};
use selvedge_spec::interpret::{Scope, Value, World};
use selvedge_spec::ir::{Expr, Rule, RuleBody, RuleKind, RunBody, StepBody};
use std::collections::BTreeSet;

/// Returns true if the run shows that a rule does not hold.
pub(super) fn breaks(run: &Run, rule: &Rule) -> bool {
    match &rule.body {
        RuleBody::World(_) => run.moments.iter().any(|moment| is_broken_in(run, &moment.world, moment.now, rule)),
        RuleBody::Step(_) => run.steps.iter().any(|step| is_broken_by(run, step, rule)),
        RuleBody::Run(body) => is_left_unfulfilled(run, body),
        RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => false,
    }
}

/// Returns true if a step, or the world after it, breaks a safety rule.
pub(super) fn is_broken_by(run: &Run, step: &Step, rule: &Rule) -> bool {
    match &rule.body {
        RuleBody::Step(body) => values_at(run, step, body).into_iter().any(|value| is_forbidden(rule, value)),
        _ => is_broken_in(run, &step.after, step.at, rule),
    }
}

fn is_broken_in(run: &Run, world: &World, now: i64, rule: &Rule) -> bool {
    let RuleBody::World(condition) = &rule.body else { return false };
    is_forbidden(rule, Scope::world(&run.system, world).at(now).holds(condition).unwrap())
}

/// Returns true if a rule forbids its condition to have this value.
fn is_forbidden(rule: &Rule, value: bool) -> bool {
    rule.kind == if value { RuleKind::Never } else { RuleKind::Always }
}

/// The value of a rule over steps for each row that it applies to.
fn values_at(run: &Run, step: &Step, body: &StepBody) -> Vec<bool> {
    let result = &step.result;
    let mut rows = Vec::new();
    if body.command.is_none_or(|it| it == result.command) && body.outcome.is_none_or(|it| it == result.outcome) {
        rows.push((result.entity, &result.key));
    }
    if body.command.is_none() && !body.reads_basis() {
        rows.extend(result.others.iter().map(|other| (other.entity, &other.key)));
    }

    let value = |(entity, key)| {
        let before = step.before.row(entity, key);
        let after = step.after.row(entity, key);
        let is_covered = (before.is_some() || !body.needs.before) && (after.is_some() || !body.needs.after);
        if entity != body.entity || !is_covered {
            return None;
        }

        let scope = Scope::step(&run.system, &step.after, entity, before, after);
        let scope = scope.with_command(run.system.command(result.command), &step.input);
        Some(scope.with_basis(before, false).at(step.at).holds(&body.condition).unwrap())
    };
    rows.into_iter().filter_map(value).collect()
}

/// Returns true if the run is at rest, and an obligation is still open. At rest only the workers are fair, and the
/// clock goes on, so the run says nothing about a rule that relies on clients or reads the clock.
fn is_left_unfulfilled(run: &Run, body: &RunBody) -> bool {
    if !run.is_at_rest || !body.fair.is_empty() || !body.nested.is_empty() || body.conditions().any(Expr::reads_clock) {
        return false;
    }
    let Some(entity) = body.entity else { return is_open(run, body, None) };
    let keys: BTreeSet<&Value> = run.world.rows(entity).map(|row| &row.key).collect();
    keys.into_iter().any(|key| is_open(run, body, Some(key)))
}

/// Returns true if the obligation of the world, or that of the row with this key, is open after the last moment.
fn is_open(run: &Run, body: &RunBody, key: Option<&Value>) -> bool {
    let mut is_started = body.premise.is_none();
    let mut is_open = is_started;

    for Moment { world, .. } in &run.moments {
        let mut scope = Scope::world(&run.system, world);
        if let Some((entity, key)) = body.entity.zip(key) {
            let Some(row) = world.row(entity, key) else {
                is_started = false;
                is_open = false;
                continue;
            };
            scope = scope.with_bound_row(entity, row);
        }

        let starts = body.premise.as_ref().is_some_and(|premise| scope.holds(premise).unwrap());
        is_started |= starts;
        let is_owed = if body.forever { is_started } else { is_open || starts };
        is_open = is_owed && !scope.holds(&body.goal).unwrap();
    }
    is_open
}
