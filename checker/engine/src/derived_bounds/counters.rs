//! Keeps a derived bound small although clients can raise a number or lengthen a list again and again.
//!
//! Take `edited otherwise => set { generation = self.generation + 1 }`, and a run in which `generation` is 1. The clients of
//! the bound stop once `generation > 2`, so they can still edit twice.

use crate::rules::compiled::sent_for_certain;
use selvedge_spec::internal::places::{ValueSort, number, sort_of};
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{
    CommandId, Comparison, Elements, EntityId, Expr, Field, FieldId, Literal, Path, Root, Slot, Step, System, ValueExpr,
};
use std::collections::BTreeSet;

/// A counter with fewer values is not the reason why a search has no end.
const MANY_VALUES: i128 = 255;

/// Returns the condition at which clients stop: a field that one of the `commands` computes lies more than 1 outside
/// the range that it has in `worlds`. Returns `None` if there is no such field.
pub(super) fn counter_beyond(system: &System, commands: &BTreeSet<CommandId>, worlds: &[World]) -> Option<Expr> {
    let counters = counters_of(system, commands).into_iter();
    let conditions: Vec<_> =
        counters.filter_map(|(entity, field)| field_beyond(system, entity, field, worlds)).collect();
    any_of(conditions)
}

/// Names the counters with many values of the commands that a bound cannot stop: the fair ones, timers and messages.
pub(crate) fn endless_counters(system: &System) -> Vec<String> {
    let counters = counters_of(system, &sent_for_certain(system)).into_iter();
    let fields = counters.map(|(entity, field)| (system.entity(entity), system.entity(entity).field(field)));
    let is_wide = |field: &Field| match sort_of(system, &field.ty) {
        (ValueSort::Int, (low, high)) => high - low >= MANY_VALUES,
        (sort, _) => sort == ValueSort::Unordered,
    };
    fields
        .filter(|(_, field)| is_wide(field))
        .map(|(entity, field)| format!("`{}.{}`", entity.name, field.name))
        .collect()
}

/// Lists the fields of existing rows in which some commands store the result of a computation, or an edited list.
fn counters_of(system: &System, commands: &BTreeSet<CommandId>) -> BTreeSet<(EntityId, FieldId)> {
    let mut counters = BTreeSet::new();
    for command in commands.iter().map(|id| system.command(*id)) {
        let changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
        for change in changes.filter(|change| !change.effect.creates()) {
            let computed = change.sets.iter().filter(|set| is_computed(&set.value));
            counters.extend(computed.map(|set| (change.entity, set.field)));
        }
    }
    counters
}

fn is_computed(value: &ValueExpr) -> bool {
    match value {
        ValueExpr::Number(number) => number.contains(|part| matches!(part, Expr::Arithmetic(..))),
        other => matches!(other, ValueExpr::List(..)),
    }
}

/// Returns the condition that, in some row, a number or the length of a list lies more than 1 outside its range in
/// `worlds`.
fn field_beyond(system: &System, entity: EntityId, field: FieldId, worlds: &[World]) -> Option<Expr> {
    let declared = system.entity(entity).field(field);
    let path = Path { root: Root::Bound(0), steps: vec![Step::Slot(Slot::Field(field))] };
    let (size, (lowest, highest)) = match sort_of(system, &declared.ty) {
        (ValueSort::Int, range) => (Expr::Path(path.clone()), range),
        (ValueSort::Unordered, _) => (Elements::length(path.clone()).into(), (0, i128::MAX)),
        _ => return None,
    };

    let rows = worlds.iter().flat_map(|world| world.rows(entity));
    let seen: BTreeSet<_> = rows.filter_map(|row| magnitude(row.fields[field.0].as_ref()?)).collect();
    let low = seen.first().copied().unwrap_or(lowest.max(0)) - 1;
    let high = seen.last().copied().unwrap_or(lowest.max(0)) + 1;

    let mut sides = Vec::new();
    for (order, limit) in [(Comparison::Lt, low), (Comparison::Gt, high)] {
        // No value can pass a limit at the end of its type.
        if lowest < limit && limit < highest {
            let limit = Expr::Literal(Literal::Int(limit.try_into().ok()?));
            sides.push(Expr::Compare(order, size.clone().into(), limit.into()));
        }
    }

    let beyond = any_of(sides)?;
    let body = if declared.optional { Expr::All(vec![Expr::Is(path, true), beyond]) } else { beyond };
    Some(Expr::Quantified { all: false, entity, body: body.into() })
}

/// Returns a number, or the length of a list.
fn magnitude(value: &Value) -> Option<i128> {
    if let Value::List(elements) = value { elements.len().try_into().ok() } else { number(value) }
}

fn any_of(mut conditions: Vec<Expr>) -> Option<Expr> {
    if conditions.len() > 1 { Some(Expr::Any(conditions)) } else { conditions.pop() }
}
