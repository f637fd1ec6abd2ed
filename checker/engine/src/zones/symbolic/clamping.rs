//! Keeps the instants that a step computes within the range of `Timestamp`.
//!
//! The language *clamps* an instant beyond that range: it stores the nearest end instead. For example, a command that
//! sets `due = self.due + 1d` again and again would reach the year 9999, and `due` would then stay there.
//!
//! Testing for that splits a step into two cases, which is useless for most commands. So a step at first only lists the
//! instants that it has *shifted*, such as `due + 1d`. From these lists the module `drift` finds the commands that may
//! really pass an end, and only their steps get the test.

use super::Symbolic;
use crate::zones::cases::NoValue;
use crate::zones::drift::{Drifts, LAST_CLOCK, MAX_SHIFT, RangeEnd};
use crate::zones::linear::LinearSum;
use crate::zones::zone::{NOW, Offset, ZERO, ZoneVariable};
use selvedge_spec::ir::{CommandId, Comparison};

/// The clamping of the instants that one step stores.
pub(in crate::zones) struct Clamping {
    /// The ends of the range that the command may pass.
    ends: Vec<RangeEnd>,
    /// True if an instant was replaced by one of these ends.
    pub(in crate::zones) is_clamped: bool,
    /// The instants that were computed from stored values, and were not replaced.
    pub(in crate::zones) shifted: Vec<Offset>,
}

impl Clamping {
    /// Prepares for a step of a command. `drifts` has each command that may pass an end, with that end.
    pub(in crate::zones) fn new(command: CommandId, drifts: &Drifts) -> Self {
        let ends = drifts.iter().filter(|(drifting, _)| *drifting == command).map(|(_, end)| *end);
        Self { ends: ends.collect(), is_clamped: false, shifted: Vec::new() }
    }

    /// Returns the value that is stored for a computed instant.
    pub(super) fn within_range(
        &mut self,
        symbolic: &mut Symbolic<'_, '_>,
        instant: LinearSum,
    ) -> Result<LinearSum, NoValue> {
        if instant.constant().abs() > MAX_SHIFT.into() {
            return Err(NoValue::Undecidable("it computes an instant that is more than 1,000 years away"));
        }

        // The instant as `variable + by`. The variable is `ZERO` for the start of the clock, `NOW`, a stored value, or
        // an intermediate result such as that of `months`.
        let offset = symbolic.case.offset(&instant)?;
        let is_intermediate = offset.variable >= symbolic.shape.size();
        let is_copy = offset.by == 0 && !is_intermediate;
        let is_near_clock = matches!(offset.variable, ZERO | NOW);
        // A copy is as far within the range as its source. The clock, and its start, are more than `MAX_SHIFT` from
        // both ends.
        if is_copy || is_near_clock {
            return Ok(instant);
        }

        for &end in &self.ends {
            if symbolic.is_clamped_to(end, &instant, offset.variable)? {
                self.is_clamped = true;
                return Ok(end.instant().into());
            }
        }
        self.shifted.push(offset);
        Ok(instant)
    }
}

impl Symbolic<'_, '_> {
    /// Returns true if an instant that was computed from `source` is stored as this end of the range.
    fn is_clamped_to(&mut self, end: RangeEnd, instant: &LinearSum, source: ZoneVariable) -> Result<bool, NoValue> {
        if !self.is_beyond(instant, end)? {
            return Ok(false);
        }

        // A verdict covers no run in which a stored instant is already outside the range, or the clock is beyond
        // `LAST_CLOCK`. Any value will do there, so the instant is not clamped.
        if self.shape.is_instant(source) && self.is_beyond(&LinearSum::variable(source), end)? {
            return Ok(false);
        }
        self.case.is_at_most(&LinearSum::variable(NOW), &LAST_CLOCK.into())
    }

    fn is_beyond(&mut self, instant: &LinearSum, end: RangeEnd) -> Result<bool, NoValue> {
        let comparison = if end == RangeEnd::First { Comparison::Lt } else { Comparison::Gt };
        self.compare_numbers(comparison, instant, &end.instant().into())
    }
}
