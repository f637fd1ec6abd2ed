//! Keeps a derived bound small although clients can raise a number or lengthen a list again and again.
//!
//! A *counter* is a field in which a command stores the result of a computation, or an edited list. Its *size* is that
//! number, or the length of that list.
//!
//! Take `edited otherwise => set { generation = self.generation + 1 }`, and a run in which `generation` is 1. The clients of
//! the bound stop once `generation > 2`, so they can still edit twice.

use crate::rules::compiled::sent_for_certain;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::build::{self, any};
use selvedge_spec::ir::{
    CommandId, Comparison, Elements, EntityId, Expr, Field, FieldId, Literal, Path, Root, Slot, Step, System, ValueExpr,
};
use selvedge_spec::places::{ValueSort, number, sort_of};
use std::collections::BTreeSet;

/// A counter with fewer values is not the reason why a search has no end.
const MANY_VALUES: i128 = 255;

/// The distance by which a size can leave those of the runs before the clients stop.
const MARGIN: i128 = 1;

/// Returns the condition at which clients stop: a counter of the `commands` has gone beyond its sizes in `worlds`.
/// Returns `None` if no counter can do that.
pub(super) fn counter_beyond(system: &System, commands: &BTreeSet<CommandId>, worlds: &[World]) -> Option<Expr> {
    let mut conditions = Vec::new();
    for counter in counters_of(system, commands) {
        let seen = counter.sizes_in(worlds);
        let allowed = CounterSizes { least: seen.least - MARGIN, greatest: seen.greatest + MARGIN };
        conditions.extend(counter.some_row_is_outside(allowed));
    }
    any_of(conditions)
}

/// Names the counters with many values of the commands that a bound cannot stop: the fair ones, timers and messages.
pub(crate) fn endless_counters(system: &System) -> Vec<String> {
    let mut names = Vec::new();
    for counter in counters_of(system, &sent_for_certain(system, |rule| rule.within.is_empty())) {
        let possible = counter.possible_sizes();
        if possible.greatest - possible.least >= MANY_VALUES {
            names.push(format!("`{}.{}`", system.entity(counter.entity).name, counter.declared.name));
        }
    }
    names
}

/// Lists the counters that some commands write in existing rows, in the order of the declaration.
fn counters_of<'s>(system: &'s System, commands: &BTreeSet<CommandId>) -> Vec<Counter<'s>> {
    let mut fields = BTreeSet::new();
    for command in commands.iter().map(|id| system.command(*id)) {
        for change in command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity)) {
            // A new row has no earlier value from which it could count on.
            if change.effect.creates() {
                continue;
            }
            for set in change.sets.iter().filter(|set| is_computed(&set.value)) {
                fields.insert((change.entity, set.field));
            }
        }
    }
    fields.into_iter().filter_map(|(entity, field)| Counter::new(system, entity, field)).collect()
}

fn is_computed(value: &ValueExpr) -> bool {
    match value {
        ValueExpr::Number(number) => number.contains(|part| matches!(part, Expr::Arithmetic(..))),
        ValueExpr::List(..) => true,
        ValueExpr::If(choice) => choice.branches().into_iter().any(is_computed),
        ValueExpr::Retained(_)
        | ValueExpr::Literal(_)
        | ValueExpr::Path(_)
        | ValueExpr::Record(..)
        | ValueExpr::Absent => false,
    }
}

/// A range of sizes, including both ends.
#[derive(Clone, Copy)]
struct CounterSizes {
    least: i128,
    greatest: i128,
}

enum CounterKind {
    Number { of_type: CounterSizes },
    List,
}

struct Counter<'s> {
    entity: EntityId,
    field: FieldId,
    declared: &'s Field,
    kind: CounterKind,
}

impl<'s> Counter<'s> {
    /// Takes a field that gets a computed value; `None` if it is neither an integer nor a list.
    fn new(system: &'s System, entity: EntityId, field: FieldId) -> Option<Self> {
        let declared = system.entity(entity).field(field);
        let (sort, (least, greatest)) = sort_of(system, &declared.ty);
        let kind = match sort {
            ValueSort::Int => CounterKind::Number { of_type: CounterSizes { least, greatest } },
            // Strings have this sort too, but no command computes one.
            ValueSort::Unordered => CounterKind::List,
            ValueSort::Bool | ValueSort::Enum | ValueSort::Instant | ValueSort::Record => return None,
        };
        Some(Self { entity, field, declared, kind })
    }

    fn possible_sizes(&self) -> CounterSizes {
        match self.kind {
            CounterKind::Number { of_type } => of_type,
            CounterKind::List => CounterSizes { least: 0, greatest: i128::MAX },
        }
    }

    /// Returns the range of the sizes in some worlds. If no row has a value, the counter is taken to start at 0, or
    /// where its type begins if that is higher.
    fn sizes_in(&self, worlds: &[World]) -> CounterSizes {
        let mut seen = BTreeSet::new();
        for row in worlds.iter().flat_map(|world| world.rows(self.entity)) {
            seen.extend(row.fields[self.field.0].as_ref().and_then(size_of_value));
        }

        if let (Some(&least), Some(&greatest)) = (seen.first(), seen.last()) {
            return CounterSizes { least, greatest };
        }
        let start = self.possible_sizes().least.max(0);
        CounterSizes { least: start, greatest: start }
    }

    /// Builds a condition such as `some r in Page: r.generation < -1 || r.generation > 2`; `None` if no size can be
    /// outside the `allowed` ones.
    fn some_row_is_outside(&self, allowed: CounterSizes) -> Option<Expr> {
        let is_below = self.passes_limit(Comparison::Lt, allowed.least);
        let is_above = self.passes_limit(Comparison::Gt, allowed.greatest);
        let mut body = any_of(is_below.into_iter().chain(is_above).collect())?;

        if self.declared.optional {
            let is_present = Expr::Is(self.path(), true);
            body = build::all([is_present, body]);
        }
        Some(Expr::Quantified { all: false, entity: self.entity, body: body.into() })
    }

    /// Compares the size with a limit; `None` if the limit is at or beyond an end of the type, where no size passes it.
    fn passes_limit(&self, order: Comparison, limit: i128) -> Option<Expr> {
        let possible = self.possible_sizes();
        if limit <= possible.least || limit >= possible.greatest {
            return None;
        }

        let size = match self.kind {
            CounterKind::Number { .. } => Expr::Path(self.path()),
            CounterKind::List => Elements::length(self.path()).into(),
        };
        let limit = Expr::Literal(Literal::Int(limit));
        Some(Expr::Compare(order, size.into(), limit.into()))
    }

    /// Returns the path to the counter in the row that the quantifier of [`Self::some_row_is_outside`] binds.
    fn path(&self) -> Path {
        Path { root: Root::Bound(0), steps: vec![Step::Slot(Slot::Field(self.field))] }
    }
}

fn size_of_value(value: &Value) -> Option<i128> {
    if let Value::List(elements) = value { elements.len().try_into().ok() } else { number(value) }
}

/// Joins some conditions by `||`; `None` if there are none.
fn any_of(mut conditions: Vec<Expr>) -> Option<Expr> {
    match conditions.len() {
        0 => None,
        1 => conditions.pop(),
        _ => Some(any(conditions)),
    }
}
