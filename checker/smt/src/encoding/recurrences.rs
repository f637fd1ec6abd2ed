//! Classifies an assignment by what it does to its field if it is repeated, once in each *round* of a loop.

use selvedge_spec::ir::operands;
use selvedge_spec::ir::{Arithmetic, Assignment, Expr, Path, Root, Slot, Step, ValueExpr};

/// The way in which an assignment changes its field from round to round.
#[derive(PartialEq)]
pub(super) enum Recurrence {
    /// It adds the same amount, perhaps up to a limit or around a ring: `min(self.tries + 1, 5)`.
    Stride,
    /// The last round decides the value: `input.size`.
    Overwrite,
    /// It depends on the earlier rounds in another way, such as `self.size * 2`. Such rounds cannot be skipped.
    Other,
}

impl Recurrence {
    pub(super) fn of(set: &Assignment) -> Self {
        let field = &assigned_field(set);
        match &set.value {
            ValueExpr::Number(value) if has_stride(value, field) => Self::Stride,
            ValueExpr::Number(value) if value.contains(|part| computes_from(part, field)) => Self::Other,
            // `base` is the list before its edits: a stored one, or the empty list. Edits of a stored one pile up over the rounds.
            ValueExpr::List(base, _) if !matches!(**base, ValueExpr::Literal(_)) => Self::Other,
            ValueExpr::Retained(_) => Self::Other,
            ValueExpr::If(_) if operands(&set.value).iter().any(|it| it.contains(|part| part == field)) => Self::Other,
            _ => Self::Overwrite,
        }
    }
}

fn assigned_field(set: &Assignment) -> Expr {
    Expr::Path(Path { root: Root::Row, steps: vec![Step::Slot(Slot::Field(set.field))] })
}

/// Returns true for `field + amount` and `field - amount`, also as the first operand of `min`, `max` or `%`.
fn has_stride(value: &Expr, field: &Expr) -> bool {
    match value {
        Expr::Convert(_, inner) => has_stride(inner, field),
        Expr::Arithmetic(operation, left, right) if !right.contains(|part| part == field) => match operation {
            Arithmetic::Add | Arithmetic::Sub => without_conversions(left) == field,
            Arithmetic::Min | Arithmetic::Max | Arithmetic::Rem => has_stride(left, field),
            Arithmetic::Mul | Arithmetic::Div | Arithmetic::Bits(..) => false,
        },
        _ => false,
    }
}

pub(super) fn without_conversions(value: &Expr) -> &Expr {
    if let Expr::Convert(_, inner) = value { without_conversions(inner) } else { value }
}

/// Returns true if an operation makes a new value from a field. `min` and `max` only select one of their operands, so
/// repeating them changes nothing.
fn computes_from(part: &Expr, field: &Expr) -> bool {
    let selects = matches!(part, Expr::Arithmetic(Arithmetic::Min | Arithmetic::Max, ..));
    matches!(part, Expr::Arithmetic(..) | Expr::Not(_)) && !selects && part.contains(|inner| inner == field)
}
