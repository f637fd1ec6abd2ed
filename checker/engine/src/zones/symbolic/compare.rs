//! Reduces each comparison that depends on time to `<=` between sums, which the current case decides.

use super::Symbolic;
use crate::zones::cases::NoValue;
use crate::zones::linear::LinearSum;
use crate::zones::placeholder::Placeholder;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::Comparison;

impl Symbolic<'_, '_> {
    /// Returns true if no two of these values are equal.
    pub(super) fn are_distinct(&mut self, values: &[Value]) -> Result<bool, NoValue> {
        for (index, later) in values.iter().enumerate() {
            for earlier in &values[..index] {
                if self.compare_values(Comparison::Eq, earlier, later)? {
                    return Ok(false);
                }
            }
        }
        Ok(true)
    }

    /// Compares values that may be placeholders.
    pub(super) fn compare_values(
        &mut self,
        comparison: Comparison,
        left: &Value,
        right: &Value,
    ) -> Result<bool, NoValue> {
        if !Placeholder::is_in(left) && !Placeholder::is_in(right) {
            return Ok(comparison.holds(left.cmp(right)));
        }

        for side in [left, right] {
            match side {
                Value::Record(_) | Value::List(_) => {
                    return Err(NoValue::Undecidable("it compares whole values that depend on the clock"));
                }
                Value::Timestamp(instant) if instant.subsec_nanosecond() % 1_000_000 != 0 => {
                    return Err(NoValue::Undecidable("it compares an instant that is no whole millisecond"));
                }
                Value::Bool(_)
                | Value::Int(_)
                | Value::Text(_)
                | Value::Timestamp(_)
                | Value::Json(_)
                | Value::Variant(_) => {}
            }
        }
        self.compare_numbers(comparison, &self.as_number(left)?, &self.as_number(right)?)
    }

    pub(super) fn compare_numbers(
        &mut self,
        comparison: Comparison,
        left: &LinearSum,
        right: &LinearSum,
    ) -> Result<bool, NoValue> {
        match comparison {
            Comparison::Le => self.case.is_at_most(left, right),
            Comparison::Ge => self.case.is_at_most(right, left),
            Comparison::Eq => Ok(self.case.is_at_most(left, right)? && self.case.is_at_most(right, left)?),
            Comparison::Lt | Comparison::Gt | Comparison::Ne => {
                Ok(!self.compare_numbers(comparison.negated(), left, right)?)
            }
        }
    }
}
