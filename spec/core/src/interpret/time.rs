//! Instants and timers. An instant is a number of milliseconds since the Unix epoch.

use super::{EvalError, Row, Scope, Value, World};
use crate::ir::{CommandId, Expr, System, Time};
use jiff::tz::TimeZone;
use jiff::{Span, Timestamp};

/// `0000-01-01T00:00:00Z`. Earlier instants cannot be written in RFC 3339.
pub(super) const FIRST: Timestamp = Timestamp::constant(-62_167_219_200, 0);

impl Value {
    /// The `Timestamp` that is nearest to a number of milliseconds.
    #[must_use]
    pub fn instant(millis: i128) -> Self {
        Self::Timestamp(timestamp(millis))
    }

    /// An integer, or the [milliseconds](Self::millis) of a `Timestamp`.
    #[must_use]
    pub fn number(&self) -> Option<i128> {
        if let Self::Int(number) = self { Some(*number) } else { self.millis().map(i128::from) }
    }

    /// The milliseconds of a `Timestamp`, rounded up, or those of a duration.
    #[must_use]
    pub fn millis(&self) -> Option<i64> {
        match self {
            Self::Timestamp(instant) => Some(nearest(-(-instant.as_nanosecond()).div_euclid(1_000_000))),
            Self::Int(millis) => i64::try_from(*millis).ok(),
            _ => None,
        }
    }
}

fn timestamp(millis: i128) -> Timestamp {
    let within = millis.clamp(FIRST.as_millisecond().into(), Timestamp::MAX.as_millisecond().into());
    Timestamp::from_nanosecond(within * 1_000_000).unwrap_or(FIRST)
}

/// The instant that is nearest to a number.
fn nearest(millis: i128) -> i64 {
    timestamp(millis).as_millisecond()
}

/// Returns the instant from which a command is due for a row, or `None` if the row has no such timer.
///
/// # Errors
/// Returns an error if the timer reads an absent value.
pub fn due_at(system: &System, command: CommandId, row: &Row) -> Result<Option<i64>, EvalError> {
    let command = system.command(command);
    let Some(due) = &command.due else { return Ok(None) };
    let world = World::empty(system);
    let scope = Scope::row(system, &world, command.entity, row);
    let instant = || scope.holds(&due.condition)?.then(|| scope.exact(&due.instant).map(nearest)).transpose();
    instant().map_err(|error: EvalError| error.at(|| command.name.text.clone()))
}

/// Evaluates an instant. `number` evaluates its operands, and `now` reads the clock.
pub(super) fn evaluate<E>(
    time: &Time,
    number: &dyn Fn(&Expr) -> Result<i128, E>,
    now: &dyn Fn() -> Result<i128, E>,
) -> Result<i64, E> {
    Ok(match time {
        Time::Now => i64::try_from(now()?).unwrap_or(i64::MAX),
        Time::Millis(inner) | Time::Instant(inner) => nearest(number(inner)?),
        Time::Months(anchor, count) => add_months(timestamp(number(anchor)?), number(count)?),
        Time::Next(anchor, period) => {
            let anchor = i128::from(nearest(number(anchor)?));
            let period = number(period)?;
            let now = now()?;
            // The analysis guarantees that the period is positive.
            let since_last = (now - anchor).checked_rem(period).unwrap_or(0);
            nearest(if now < anchor { anchor } else { (now - since_last).saturating_add(period) })
        }
    })
}

fn add_months(anchor: Timestamp, count: i128) -> i64 {
    let end = || {
        let months = Span::new().try_months(i64::try_from(count).ok()?).ok()?;
        Some(anchor.to_zoned_datetime(TimeZone::UTC).checked_add(months).ok()?.timestamp().as_millisecond().into())
    };
    nearest(end().unwrap_or(if count < 0 { i128::MIN } else { i128::MAX }))
}
