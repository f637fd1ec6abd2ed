//! Arithmetic on computed numbers.

use super::{EvalError, Scope, Value, time};
use crate::ir::{Arithmetic, BitOperation, Expr, Time, timestamps_of_max};

/// Evaluates a number. `read` returns the value of its parts: paths, constants, counts, sums and `now`.
pub(super) fn evaluate<E>(number: &Expr, read: &impl Fn(&Expr) -> Result<i128, E>) -> Result<i128, E> {
    match number {
        Expr::Time(instant) => {
            time::evaluate(instant, &|operand| evaluate(operand, read), &|| read(&Expr::Time(Time::Now)))
                .map(i128::from)
        }
        Expr::Arithmetic(operator, left, right) => Ok(apply(*operator, evaluate(left, read)?, evaluate(right, read)?)),
        Expr::Convert(_, inner) => evaluate(inner, read),
        part => read(part),
    }
}

/// The analysis guarantees that results have at most 128 bits, and that divisors are positive.
fn apply(operator: Arithmetic, left: i128, right: i128) -> i128 {
    match operator {
        // A division of 64 bits is several times faster.
        Arithmetic::Div if let (Ok(left), Ok(right)) = (u64::try_from(left), u64::try_from(right)) => {
            (left / right).into()
        }
        Arithmetic::Rem if let (Ok(left), Ok(right)) = (u64::try_from(left), u64::try_from(right)) => {
            (left % right).into()
        }
        Arithmetic::Add => left + right,
        Arithmetic::Sub => left - right,
        Arithmetic::Mul => left * right,
        Arithmetic::Div => left.div_euclid(right),
        Arithmetic::Rem => left.rem_euclid(right),
        Arithmetic::Min => left.min(right),
        Arithmetic::Max => left.max(right),
        Arithmetic::Bits(operation, width) => {
            let [left, right] = [left, right].map(|operand| operand.rem_euclid(1 << width));
            match operation {
                BitOperation::And => left & right,
                BitOperation::Or => left | right,
                BitOperation::Xor => left ^ right,
            }
        }
    }
}

/// Returns true if an operand is computed, so that it can exceed 64 bits.
pub(super) fn is_computed(operand: &Expr) -> bool {
    matches!(operand, Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Time(_))
}

impl Scope<'_> {
    /// Evaluates a number exactly. An instant is its milliseconds since the Unix epoch.
    ///
    /// # Errors
    /// Returns an error if the number reads an absent value, or `now` in a scope without an instant.
    pub fn exact(&self, number: &Expr) -> Result<i128, EvalError> {
        evaluate(number, &|part| self.millis(part))
    }

    /// Evaluates a constant or computed key. A number beyond 64 bits is no key.
    pub(super) fn key(&self, key: &Expr) -> Result<Option<Value>, EvalError> {
        match key {
            Expr::Literal(literal) => Ok(Some(Value::from(literal))),
            Expr::Record(..) => Ok(Some(self.operand(key)?.into_owned())),
            number => Ok(Value::integer(self.exact(number)?)),
        }
    }

    /// Evaluates a number that is stored or sent.
    pub(super) fn stored_number(&self, number: &Expr) -> Result<Value, EvalError> {
        let value = self.exact(number)?;
        if matches!(number, Expr::Time(Time::Instant(_))) {
            let mut instant = Value::instant(value);
            for operand in timestamps_of_max(number) {
                instant = instant.max(self.operand(operand)?.into_owned());
            }
            return Ok(instant);
        }
        Value::integer(value).ok_or_else(|| EvalError::new(format!("{value} does not fit into 64 bits")))
    }
}
