//! Guesses that a field keeps the value that an outcome assigns to it.
//!
//! A [`Viewpoint`] rewrites the assigned value so that it reads only the row `a`.

use super::viewpoint::Viewpoint;
use crate::guesses::terms::{ROW, column, compare, millis};
use selvedge_spec::ir::build::implies;
use selvedge_spec::ir::{Assignment, Comparison, Expr, Slot, Time, ValueExpr};

/// The number of quantifiers around an assigned value.
const NO_QUANTIFIERS: usize = 0;

/// Lists the guesses for the assignments of one outcome to the row of a viewpoint.
pub(super) fn guesses_from_assignments(viewpoint: &Viewpoint, sets: &[Assignment]) -> Vec<Expr> {
    let mut guesses = Vec::new();
    for set in sets {
        let field = field_of(set);
        match &set.value {
            ValueExpr::If(_) => guesses.extend(guesses_from_assignments(viewpoint, &set.alternatives())),
            // `set { tries = 0 }` suggests `a.tries == 0`.
            ValueExpr::Literal(literal) => {
                guesses.push(compare(Comparison::Eq, &field, &Expr::Literal(literal.clone())));
            }
            // `set { is_full = self.used >= self.limit }` suggests that each side implies the other.
            ValueExpr::Number(condition) if condition.is_condition() => {
                let Some(condition) = viewpoint.rewrite(condition, NO_QUANTIFIERS) else { continue };
                guesses.extend([implies(field.clone(), condition.clone()), implies(condition, field)]);
            }
            // `set { width = self.columns * 8 }` suggests `a.width == a.columns * 8`.
            ValueExpr::Number(number) => {
                let Some(value) = viewpoint.rewrite(number, NO_QUANTIFIERS) else { continue };
                guesses.push(compare(Comparison::Eq, &field, &value));
                guesses.extend(relative_to_stored_now(set, &value, sets));
            }
            ValueExpr::Path(_)
            | ValueExpr::Retained(_)
            | ValueExpr::Record(..)
            | ValueExpr::Absent
            | ValueExpr::List(..) => {}
        }
    }
    guesses
}

/// Relates an instant that is computed from `now` to each other field that stores `now`. `value` is the rewritten value
/// of `set`. `set { issued = now, ends = now + 8h }` suggests `a.ends == a.issued + 8h`.
fn relative_to_stored_now(set: &Assignment, value: &Expr, sets: &[Assignment]) -> Vec<Expr> {
    let Expr::Time(Time::Instant(instant)) = value else { return Vec::new() };
    if !value.reads_clock() {
        return Vec::new();
    }

    let field = millis(field_of(set));
    let storing_now = sets.iter().filter(|other| other.field != set.field && is_now(&other.value));
    storing_now.map(|other| compare(Comparison::Eq, &field, &with_now(instant, &millis(field_of(other))))).collect()
}

fn field_of(set: &Assignment) -> Expr {
    Expr::Path(column(ROW, Slot::Field(set.field)))
}

fn is_now(value: &ValueExpr) -> bool {
    matches!(value, ValueExpr::Number(number) if **number == Expr::Time(Time::Instant(Expr::Time(Time::Now).into())))
}

/// Replaces `now` by another instant.
pub(super) fn with_now(expr: &Expr, instant: &Expr) -> Expr {
    if *expr == Expr::Time(Time::Now) {
        instant.clone()
    } else {
        expr.map_children(|child, _| with_now(child, instant))
    }
}
