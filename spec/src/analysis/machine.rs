//! The parts of the short form that need more than the parser knows.

use super::scope::GlobalScope;
use crate::code::Code;
use crate::diagnostics::Problem;
use crate::extras::ShortForm;
use crate::internal::{add_fields, all, any, compare, influencing_fields};
use crate::ir::{
    Comparison, Elements, EntityId, Expr, FieldId, FirstRow, Literal, Path, Root, RuleBody, Slot, Step, System,
    ValueExpr,
};
use std::collections::BTreeSet;

/// The only entity of a machine.
const MACHINE: EntityId = EntityId(0);

/// The variable as which a rule reads the machine.
const ROW: Root = Root::Bound(0);

/// Reports transitions that read other rows. A typed row cannot reach them.
pub(super) fn check(system: &System, scope: &GlobalScope<'_>) {
    for command in &system.commands {
        for outcome in &command.outcomes {
            if outcome.relates_rows() {
                let problem = Problem::new(Code::BadEffect, outcome.name.at, "a machine cannot read other machines");
                scope.report(problem.help("declare a `context` with an entity and commands"));
            }
        }
    }
}

/// Gives each `eventually ...: Q` the premise that the machine is as it began: new, or as a row of a `start`.
///
/// The parser has written `it in Idle leads to Q`. But a machine that is back in `Idle` after `Q`, with a flag that
/// says so, owes nothing, and a first row owes `Q` in any state. A row that differs from a beginning only in fields without
/// an influence has the runs of that beginning, so it may owe `Q` again.
pub(super) fn start_at_creation(short: &ShortForm, system: &mut System) {
    for index in 0..system.rules.len() {
        let rule = &system.rules[index];
        if let RuleBody::Run(body) = &rule.body
            && let Some(is_initial) = &body.premise
            && short.rules_from_creation.contains(&rule.name.text)
        {
            let premise = is_at_beginning(system, is_initial, &body.goal);
            if let RuleBody::Run(body) = &mut system.rules[index].body {
                body.premise = Some(premise);
            }
        }
    }
}

fn is_at_beginning(system: &System, is_initial: &Expr, goal: &Expr) -> Expr {
    let fields = &influencing_fields(system, MACHINE, &[goal]);
    let mut cases = vec![if has_waited_since_creation(system, goal) {
        is_initial.clone()
    } else {
        is_new(system, is_initial, fields)
    }];
    for first in system.bounds.iter().flat_map(|bound| &bound.start).flat_map(|start| &start.rows) {
        let case = is_like_first_row(system, first, fields);
        if !cases.contains(&case) {
            cases.push(case);
        }
    }
    joined(cases, any)
}

/// Returns true if each machine in the initial state has always been there, and the goal has had the same value all that time.
fn has_waited_since_creation(system: &System, goal: &Expr) -> bool {
    let entity = system.entity(MACHINE);
    let can_return = entity.moves.iter().any(|it| entity.initial_states().any(|state| state == it.to));
    let mut read = BTreeSet::new();
    add_fields(goal, &ROW, &mut read);
    !can_return && read.is_empty()
}

/// Returns the condition that a machine is as its constructor can leave it.
fn is_new(system: &System, is_initial: &Expr, fields: &BTreeSet<FieldId>) -> Expr {
    let constructor = &system.commands[0].outcomes[0];
    let mut parts = vec![is_initial.clone()];
    for field in fields {
        parts.extend(match constructor.sets.iter().find(|set| set.field == *field).map(|set| &set.value) {
            None | Some(ValueExpr::Absent) => has_value(system, *field, None),
            Some(ValueExpr::Literal(value)) => has_value(system, *field, Some(value)),
            Some(ValueExpr::List(base, edits)) if let (ValueExpr::Literal(empty), []) = (&**base, &edits[..]) => {
                has_value(system, *field, Some(empty))
            }
            Some(_) => None,
        });
    }
    joined(parts, all)
}

fn is_like_first_row(system: &System, first: &FirstRow, fields: &BTreeSet<FieldId>) -> Expr {
    let mut parts = vec![Expr::In(ROW, first.states.iter().copied().collect())];
    for field in fields {
        let cases: Option<Vec<_>> =
            first.fields[field.0].iter().map(|value| has_value(system, *field, value.as_ref())).collect();
        parts.extend(cases.map(|cases| joined(cases, any)));
    }
    joined(parts, all)
}

/// Returns the condition that a field has a value, or is absent. Returns `None` for a value that no condition can name.
/// Leaving its field out only lets more rows owe the goal.
fn has_value(system: &System, field: FieldId, value: Option<&Literal>) -> Option<Expr> {
    let path = Path { root: ROW, steps: vec![Step::Slot(Slot::Field(field))] };
    let Some(value) = value else { return Some(Expr::Is(path, false)) };

    let mut base = value;
    while let Literal::Newtype(_, inner) = base {
        base = inner;
    }
    let is_equal = match base {
        Literal::List(items) if items.is_empty() => {
            compare(Comparison::Eq, Elements::length(path.clone()).into(), Expr::Literal(Literal::Int(0)))
        }
        Literal::List(_) | Literal::Record(..) | Literal::Json(_) => return None,
        _ => compare(Comparison::Eq, Expr::Path(path.clone()), Expr::Literal(value.clone())),
    };
    let is_optional = system.entity(MACHINE).field(field).optional;
    Some(if is_optional { all([Expr::Is(path, true), is_equal]) } else { is_equal })
}

/// Joins conditions, unless there is only one.
fn joined(mut parts: Vec<Expr>, join: fn(Vec<Expr>) -> Expr) -> Expr {
    if parts.len() == 1 { parts.remove(0) } else { join(parts) }
}
