//! Evaluates the values that a step stores.
//!
//! A number that depends on the clock is stored as a placeholder, which names a sum of variables. For example,
//! `expires = now + 10s` appends `NOW + 10000` to the computed sums, and stores a placeholder with its index.

use super::{Clamping, Surroundings, Symbolic};
use crate::zones::cases::NoValue;
use crate::zones::linear::LinearSum;
use crate::zones::placeholder::{Placeholder, Referent};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Expr, ListEdit, Time, ValueExpr};

impl Symbolic<'_, '_> {
    /// Evaluates a value that a step stores; `None` if it is absent. A computed instant passes through `clamping`,
    /// which keeps it within the range of `Timestamp`.
    pub(in crate::zones) fn stored(
        &mut self,
        source: &ValueExpr,
        at: &Surroundings<'_>,
        clamping: &mut Clamping,
    ) -> Result<Option<Value>, NoValue> {
        Ok(match source {
            ValueExpr::Literal(literal) => Some(Value::from(literal)),
            ValueExpr::Retained(retained) => {
                let kept = retained.kept();
                let items = self.present(&kept.list, at)?.elements().ok_or(NoValue::Unevaluable)?;
                let mut list = Vec::new();
                for (index, item) in items.iter().enumerate() {
                    if self.holds(&kept.condition, &at.with_element(index, item))? {
                        list.push(item.clone());
                    }
                }
                Some(Value::List(list.into()))
            }
            ValueExpr::If(choice) => {
                let holds = self.holds(choice.condition(), at)?;
                self.stored(choice.branch(holds), at, clamping)?
            }
            ValueExpr::Absent => None,
            ValueExpr::Path(path) => self.find(path, at)?,
            ValueExpr::Record(_, fields) => {
                let values = fields.iter().map(|field| self.stored(field, at, clamping));
                Some(Value::Record(values.collect::<Result<_, _>>()?))
            }
            ValueExpr::Number(condition) if condition.is_condition() => Some(Value::Bool(self.holds(condition, at)?)),
            ValueExpr::Number(number) => Some(self.stored_number(number, at, clamping)?),
            ValueExpr::List(list, edits) => {
                let mut list = self.stored(list, at, clamping)?.ok_or(NoValue::Unevaluable)?;
                for (edit, element) in edits {
                    let element = self.stored(element, at, clamping)?.ok_or(NoValue::Unevaluable)?;
                    // The other edits compare elements, which the interpreter must not do with placeholders.
                    if *edit != ListEdit::Append && (Placeholder::is_in(&list) || Placeholder::is_in(&element)) {
                        return Err(NoValue::Undecidable("it inserts or removes a value that depends on the clock"));
                    }
                    list = list.edited([(*edit, element)]).ok_or(NoValue::Unevaluable)?;
                }
                Some(list)
            }
        })
    }

    /// Evaluates a computed number or instant.
    fn stored_number(
        &mut self,
        number: &Expr,
        at: &Surroundings<'_>,
        clamping: &mut Clamping,
    ) -> Result<Value, NoValue> {
        let sum = self.number(number, at)?;

        // Even a constant instant becomes a placeholder. Otherwise a deadline that a timer postpones again and again
        // would give ever new rows, and the search would not end.
        if matches!(number, Expr::Time(Time::Instant(_))) {
            let instant = clamping.within_range(self, sum)?;
            return Ok(Placeholder { referent: self.add_computed(instant), is_instant: true }.value());
        }

        match sum.as_constant() {
            Some(constant) => Value::integer(constant).ok_or(NoValue::Unevaluable),
            None => Ok(Placeholder { referent: self.add_computed(sum), is_instant: false }.value()),
        }
    }

    fn add_computed(&mut self, sum: LinearSum) -> Referent {
        self.computed.push(sum);
        Referent::Computed(self.computed.len() - 1)
    }
}
