//! The instant at which a check starts its clock, and the constants that lie beyond its end.
//!
//! A declaration that names no instant behaves alike whenever it starts, so [`CLOCK_START`] does for it. One that names
//! an instant may behave differently before it, and a run that starts earlier can wait for any later start.

use super::{Arithmetic, CLOCK_START, Expr, Literal, Outcome, Root, System, Target, Time, Type, TypeDef, ValueExpr};
use crate::ir::{CLOCK_END, constants_in, outcome_conditions, rule_conditions};
use selvedge_instant::Instant;

const DAY: i64 = 86_400_000;

/// Four years. From 1901 to 2099, exactly one of them is a leap year.
const LEAP_CYCLE: i64 = 1_461 * DAY;

/// `1972-01-01T00:00:00Z`. Earlier constants, such as the Unix epoch, stand for "long ago", and no clock shows them.
const EARLIEST_START: i64 = CLOCK_START - 14 * LEAP_CYCLE;

/// The time from the latest start of the clock to its end.
const CLOCK_SPAN: i64 = CLOCK_END - CLOCK_START;

impl Literal {
    /// Returns the earliest instant in a constant, in milliseconds since the Unix epoch.
    #[doc(hidden)]
    #[must_use]
    pub fn earliest_instant(&self) -> Option<i64> {
        match self {
            Self::Timestamp(text) => i64::try_from(Instant::read(text)?.nanoseconds().div_euclid(1_000_000)).ok(),
            Self::Newtype(_, base) => base.earliest_instant(),
            Self::Record(_, fields) => fields.iter().flatten().filter_map(Self::earliest_instant).min(),
            Self::List(items) => items.iter().filter_map(Self::earliest_instant).min(),
            Self::Bool(_) | Self::Int(_) | Self::Text(_) | Self::Variant(..) | Self::Json(_) => None,
        }
    }
}

/// The facts about a declaration that decide the start of its clock.
#[derive(Default)]
struct NamedInstants {
    earliest: Option<i64>,
    /// The sum of the constant durations that are added to instants or compared with their differences.
    shift: i64,
    reads_clock: bool,
    uses_months: bool,
}

impl NamedInstants {
    fn add_constant(&mut self, constant: &Literal) {
        self.earliest = self.earliest.into_iter().chain(constant.earliest_instant()).min();
    }

    fn add_expr(&mut self, expr: &Expr) {
        self.reads_clock |= expr.reads_clock();
        self.shift = self.shift.saturating_add(shift(expr));

        expr.visit(&mut |part| match part {
            Expr::Literal(constant) => self.add_constant(constant),
            Expr::Time(Time::Months(..)) => self.uses_months = true,
            _ => {}
        });
    }

    fn add_key(&mut self, root: &Root) {
        if let Some(key) = root.computed_key() {
            self.add_expr(key);
        }
    }

    fn add_value(&mut self, value: &ValueExpr) {
        match value {
            ValueExpr::Literal(constant) => self.add_constant(constant),
            ValueExpr::Number(number) => self.add_expr(number),
            ValueExpr::Path(path) => self.add_key(&path.root),
            ValueExpr::Record(..)
            | ValueExpr::List(..)
            | ValueExpr::Retained(_)
            | ValueExpr::If(_)
            | ValueExpr::Absent => {
                value.parts().into_iter().for_each(|part| self.add_value(part));
            }
        }
    }

    /// The guard of `not_due` has the expressions of a timer.
    fn add_outcome(&mut self, outcome: &Outcome) {
        outcome.guard.iter().for_each(|guard| self.add_expr(guard));
        outcome.sources().for_each(|value| self.add_value(value));

        for also in &outcome.also {
            match &also.target {
                Target::One(lookup) => self.add_key(&lookup.key.root),
                Target::Each { condition, .. } => self.add_expr(condition),
            }
        }
    }
}

/// Returns the sum of the constant durations in the computations with instants of an expression.
fn shift(expr: &Expr) -> i64 {
    if matches!(expr, Expr::Compare(..) | Expr::Time(_)) && expr.uses_time() {
        return magnitude(expr);
    }

    sum_over_children(expr, shift)
}

/// Returns the size that the constants of a computation can give its result.
fn magnitude(expr: &Expr) -> i64 {
    match expr {
        Expr::Literal(Literal::Int(number)) => i64::try_from(number.abs()).unwrap_or(i64::MAX),
        Expr::Literal(Literal::Newtype(_, base)) => magnitude(&Expr::Literal((**base).clone())),
        Expr::Arithmetic(Arithmetic::Mul, left, right) => {
            magnitude(left).max(1).saturating_mul(magnitude(right).max(1))
        }
        Expr::Time(Time::Months(anchor, count)) => {
            magnitude(count).saturating_mul(31 * DAY).saturating_add(magnitude(anchor))
        }
        _ => sum_over_children(expr, magnitude),
    }
}

fn sum_over_children(expr: &Expr, measure: fn(&Expr) -> i64) -> i64 {
    let mut sum = 0_i64;
    expr.for_each_child(|child, _| sum = sum.saturating_add(measure(child)));
    sum
}

/// Returns true if the constants of the commands or the bounds may put a deadline beyond the end of the clock.
#[must_use]
pub fn names_time_beyond_clock(system: &System) -> bool {
    let mut named = NamedInstants::default();
    let mut constants = Vec::new();
    for outcome in system.commands.iter().flat_map(|command| &command.outcomes) {
        named.add_outcome(outcome);
        let conditions: Vec<_> = outcome_conditions(outcome).collect();
        let values: Vec<_> = outcome.sources().collect();
        constants.extend(constants_in(&conditions, &values));
    }
    for bound in &system.bounds {
        let first_fields = bound.start.iter().flat_map(|start| &start.rows).flat_map(|row| &row.fields);
        constants.extend(bound.inputs.iter().flatten().chain(first_fields).flatten().flatten().cloned());
    }
    named.shift > CLOCK_SPAN || constants.iter().any(|constant| exceeds_clock(system, constant))
}

/// Returns true if a constant has an instant after the end of the clock, or a duration that leads there.
fn exceeds_clock(system: &System, constant: &Literal) -> bool {
    match constant {
        Literal::Timestamp(_) => constant.earliest_instant().is_some_and(|instant| instant >= CLOCK_END),
        Literal::Newtype(id, base) if let Literal::Int(number) = **base => {
            system.is_duration(&Type::Named(*id)) && number > CLOCK_SPAN.into()
        }
        Literal::Newtype(_, base) => exceeds_clock(system, base),
        Literal::Record(_, fields) => fields.iter().flatten().any(|field| exceeds_clock(system, field)),
        Literal::List(items) => items.iter().any(|item| exceeds_clock(system, item)),
        Literal::Bool(_) | Literal::Int(_) | Literal::Text(_) | Literal::Variant(..) | Literal::Json(_) => false,
    }
}

impl System {
    /// Returns the start of a leap year that lies before every instant which the commands, views and rules name, and
    /// before `also_named`. It is never later than [`CLOCK_START`].
    #[doc(hidden)]
    #[must_use]
    pub fn start_before_constants(&self, also_named: Option<i64>) -> i64 {
        let mut named = NamedInstants { earliest: also_named, ..NamedInstants::default() };
        self.commands.iter().flat_map(|command| &command.outcomes).for_each(|outcome| named.add_outcome(outcome));
        self.views.iter().filter_map(|view| view.filter.as_ref()).for_each(|filter| named.add_expr(filter));
        self.rules.iter().flat_map(rule_conditions).for_each(|condition| named.add_expr(condition));

        let Some(earliest) = named.earliest.filter(|_| named.reads_clock) else { return CLOCK_START };
        let mut limit = earliest.saturating_sub(named.shift).max(EARLIEST_START + 1);

        // Durations can come from inputs, and add up over many steps. Then no instant is too far away to matter, and
        // only a start before that of every real clock, in 2024, has all real runs.
        let has_durations = self.types.iter().any(TypeDef::is_duration);
        if has_durations || named.uses_months || named.shift > 0 {
            limit = limit.min(CLOCK_START);
        }

        let cycles = (limit - 1 - CLOCK_START).div_euclid(LEAP_CYCLE);
        CLOCK_START + cycles.min(0) * LEAP_CYCLE
    }
}
