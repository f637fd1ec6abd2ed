//! The instants at which a command is tried: at each point where one of its comparisons *turns*, which means that its
//! two sides are equal, and next to that point.
//!
//! The guard `now >= self.deadline` turns at the stored deadline. So the command is tried then, a millisecond earlier and
//! a millisecond later, and also at the *usual* instant, shortly after the latest stored one.

use selvedge_spec::interpret::{self, Input, Scope, StepResult, Value, World};
use selvedge_spec::ir::{Command, CommandId, EntityId, Expr, System, Target};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The instants that a test vector may have, from 1970 to the year 9000. The implementation that gets the vector may be
/// in another language, and the libraries of those have all of them.
const USABLE: RangeInclusive<i64> = 0..=221_845_392_000_000;

/// The milliseconds from the latest stored instant to the usual one of a step. So `now` equals no stored value.
const PAUSE: i64 = 1_234;

/// A step with its instant.
pub(super) struct TimedStep {
    pub(super) step: StepResult,
    pub(super) now: i64,
    /// Tells steps at different instants apart: the number of the comparison that turns, and the milliseconds from its
    /// turn (-1, 0 or 1). Empty for the usual instant.
    pub(super) instant_class: Vec<i64>,
}

/// Executes a command at each instant that is worth a test vector. `has_time` caches the slow `System::reads_clock`.
///
/// An instant at which the interpreter fails is left out, because there is no answer to expect.
pub(super) fn steps(system: &System, has_time: bool, world: &World, id: CommandId, input: &Input) -> Vec<TimedStep> {
    let instants = if has_time {
        instants_to_try(system, world, system.command(id), input)
    } else {
        vec![TriedInstant { now: system.clock_start, class: Vec::new() }]
    };

    let executed = instants.into_iter().filter_map(|TriedInstant { now, class }| {
        let step = interpret::step_at(system, world, id, input, now).ok()?;
        Some(TimedStep { step, now, instant_class: class })
    });
    executed.collect()
}

struct TriedInstant {
    now: i64,
    /// See [`TimedStep::instant_class`].
    class: Vec<i64>,
}

/// The usual instant, and three around each turn.
fn instants_to_try(system: &System, world: &World, command: &Command, input: &Input) -> Vec<TriedInstant> {
    let latest = stored_instants(world).into_iter().rfind(|stored| USABLE.contains(&(stored + PAUSE)));
    let usual = latest.map_or(system.clock_start, |latest| latest + PAUSE);

    let mut instants = vec![TriedInstant { now: usual, class: Vec::new() }];
    for ComparisonTurn { comparison, instant } in Turns::of(system, world, command, input, usual) {
        for offset in -1..=1 {
            instants.push(TriedInstant { now: instant.saturating_add(offset), class: vec![comparison, offset] });
        }
    }
    instants.retain(|instant| USABLE.contains(&instant.now));
    instants
}

/// The rows with each instant replaced by its rank: 9:00, 9:30 and 17:00 become 0, 1 and 2. A search continues from
/// only one world of each such shape, because each step can store a new instant.
pub(super) fn shape(system: &System, world: &World) -> World {
    fn ranked(value: &Value, instants: &BTreeSet<i64>) -> Value {
        match (value, value.millis()) {
            (Value::Timestamp(_), Some(own)) => {
                let earlier_count = instants.range(..own).map(|_| 1).sum();
                Value::instant(earlier_count)
            }
            (Value::Record(fields), _) => {
                Value::Record(fields.iter().map(|field| field.as_ref().map(|it| ranked(it, instants))).collect())
            }
            (Value::List(items), _) => Value::List(items.iter().map(|item| ranked(item, instants)).collect()),
            _ => value.clone(),
        }
    }

    let instants = stored_instants(world);
    if instants.is_empty() {
        return world.clone();
    }

    let mut shape = World::empty(system);
    for (entity, row) in world.all_rows() {
        let mut row = row.clone();
        row.fields.iter_mut().flatten().for_each(|value| *value = ranked(value, &instants));
        shape.put(entity, row);
    }
    shape
}

fn stored_instants(world: &World) -> BTreeSet<i64> {
    let mut instants = BTreeSet::new();
    let mut values: Vec<&Value> = world.all_rows().flat_map(|(_, row)| row.fields.iter().flatten()).collect();
    while let Some(value) = values.pop() {
        match value {
            Value::Timestamp(_) => instants.extend(value.millis()),
            Value::Record(fields) => values.extend(fields.iter().flatten()),
            Value::List(items) => values.extend(items.iter()),
            _ => {}
        }
    }
    instants
}

/// An instant at which the two sides of a comparison are equal.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ComparisonTurn {
    /// An index of `Turns::comparisons`.
    comparison: i64,
    instant: i64,
}

/// Collects the turns of all comparisons of a command.
struct Turns<'a> {
    world: &'a World,
    usual: i64,
    /// The comparisons that read the clock, in the order in which they were met.
    comparisons: Vec<&'a Expr>,
    found: BTreeSet<ComparisonTurn>,
}

impl<'a> Turns<'a> {
    fn of(
        system: &'a System,
        world: &'a World,
        command: &'a Command,
        input: &'a Input,
        usual: i64,
    ) -> BTreeSet<ComparisonTurn> {
        let row = input.0[command.key_input].as_ref().and_then(|key| world.row(command.entity, key));
        let scope = Scope::guard(system, world, command, input, row);
        let mut turns = Self { world, usual, comparisons: Vec::new(), found: BTreeSet::new() };

        for outcome in &command.outcomes {
            if let Some(guard) = &outcome.guard {
                turns.add(&scope, guard);
            }
            for also in &outcome.also {
                if let Target::Each { entity, condition } = &also.target {
                    turns.add_for_rows(&scope, *entity, condition);
                }
            }
        }
        turns.found
    }

    fn add(&mut self, scope: &Scope<'a>, expr: &'a Expr) {
        match expr {
            _ if !expr.reads_clock() => {}
            Expr::Quantified { entity, body, .. } => self.add_for_rows(scope, *entity, body),
            Expr::Count(rows) | Expr::Sum(_, rows) | Expr::Unique(_, rows) => {
                self.add_for_rows(scope, rows.entity, &rows.condition);
            }
            Expr::Elements(over) => {
                // Only a list has elements to bind. The path may also have no value here, or lead to a text.
                let Ok(Some(Cow::Borrowed(Value::List(items)))) = scope.find(&over.list) else { return };
                for (index, item) in items.iter().enumerate() {
                    self.add(&scope.clone().with_element(index, item), &over.condition);
                }
            }
            _ => {
                if let Expr::Compare(_, left, right) = expr {
                    self.add_comparison(scope, expr, left, right);
                }
                expr.for_each_child(|child, _| self.add(scope, child));
            }
        }
    }

    fn add_for_rows(&mut self, scope: &Scope<'a>, entity: EntityId, condition: &'a Expr) {
        let world = self.world;
        for row in world.rows(entity) {
            self.add(&scope.clone().with_bound_row(entity, row), condition);
        }
    }

    fn add_comparison(&mut self, scope: &Scope<'a>, comparison: &'a Expr, left: &Expr, right: &Expr) {
        let number = self.register(comparison);
        if let Ok(comparison) = i64::try_from(number)
            && let Some(instant) = meeting_instant(scope, left, right, self.usual)
        {
            self.found.insert(ComparisonTurn { comparison, instant });
        }
    }

    /// Adds a comparison unless it was met before, as for another row, and returns its index. Equal comparisons at
    /// different places of the declaration count separately.
    fn register(&mut self, comparison: &'a Expr) -> usize {
        if let Some(known) = self.comparisons.iter().position(|other| std::ptr::eq(*other, comparison)) {
            return known;
        }
        self.comparisons.push(comparison);
        self.comparisons.len() - 1
    }
}

/// The instant at which two numbers are equal, extrapolated from their difference at `from` and a millisecond later. If
/// that is not linear in `now`, the result is some other instant, which gives a valid vector too.
fn meeting_instant(scope: &Scope<'_>, left: &Expr, right: &Expr, from: i64) -> Option<i64> {
    let first = difference_at(scope, left, right, from)?;
    let slope = difference_at(scope, left, right, from + 1)?.checked_sub(first)?;
    from.checked_sub(first.checked_div(slope)?)
}

fn difference_at(scope: &Scope<'_>, left: &Expr, right: &Expr, now: i64) -> Option<i64> {
    let scope = scope.clone().at(now);
    scope.number(left).ok()?.checked_sub(scope.number(right).ok()?)
}
