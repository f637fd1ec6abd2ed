//! Collects all constants of a bounded system.

use crate::ir::{Bound, Expr, Literal, Outcome, Path, RuleBody, System, Target, ValueExpr, constants_in};

/// Calls `found` for each constant of a bounded system. Newtypes are unwrapped.
pub(super) fn visit(system: &System, bound: &Bound, found: &mut impl FnMut(&Literal)) {
    for literal in bound.keys.iter().flatten().chain(bound.inputs.iter().flatten().flatten().flatten()) {
        scalars(literal, found);
    }
    for row in bound.start.iter().flat_map(|start| &start.rows) {
        row.fields.iter().flatten().flatten().for_each(|literal| scalars(literal, found));
    }
    for command in &system.commands {
        for outcome in &command.outcomes {
            outcome_literals(outcome, found);
        }
    }
    for rule in &system.rules {
        match &rule.body {
            RuleBody::World(body) => expr(body, found),
            RuleBody::Step(body) => expr(&body.condition, found),
            // Rules over runs are not exported.
            RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
        }
    }
}

/// Visits the constants in a value of a bound. JSON values are not exported.
fn scalars(literal: &Literal, found: &mut impl FnMut(&Literal)) {
    match literal.base() {
        Literal::Record(_, fields) => fields.iter().flatten().for_each(|field| scalars(field, found)),
        Literal::List(items) => items.iter().for_each(|item| scalars(item, found)),
        Literal::Json(_) => {}
        scalar => found(scalar),
    }
}

/// Visits the constants of an outcome, except those in events and errors, which are not exported.
fn outcome_literals(outcome: &Outcome, found: &mut impl FnMut(&Literal)) {
    if let Some(guard) = &outcome.guard {
        expr(guard, found);
    }
    for also in &outcome.also {
        match &also.target {
            Target::One(lookup) => key(&lookup.key, found),
            Target::Each { condition, .. } => expr(condition, found),
        }
    }
    for assignment in outcome.sets.iter().chain(outcome.also.iter().flat_map(|also| &also.sets)) {
        source(&assignment.value, found);
    }
}

fn source(value: &ValueExpr, found: &mut impl FnMut(&Literal)) {
    match value {
        ValueExpr::Literal(literal) => scalars(literal, found),
        ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Retained(_) | ValueExpr::If(_) => {
            value.parts().into_iter().for_each(|part| source(part, found));
        }
        ValueExpr::Number(computed) => {
            expr(computed, found);
            if computed.is_condition() {
                found(&Literal::Bool(false));
                found(&Literal::Bool(true));
            }
        }
        ValueExpr::Path(path) => key(path, found),
        ValueExpr::Absent => {}
    }
}

fn expr(condition: &Expr, found: &mut impl FnMut(&Literal)) {
    constants_in(&[condition], &[]).iter().for_each(|literal| scalars(literal, found));
}

/// Visits the constants in a path's key, such as that of `Room[1]`.
fn key(path: &Path, found: &mut impl FnMut(&Literal)) {
    if let Some(key) = path.root.computed_key() {
        expr(key, found);
    }
}
