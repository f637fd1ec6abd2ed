//! The outcomes that only keep a number within its type, such as `full when self.count == 4294967295 => keep`.
//!
//! The language demands such an outcome, and its author seldom expects a run to get that far.

use super::forbidden::bare;
use selvedge_spec::internal::places::{ValueSort, sort_of};
use selvedge_spec::ir::{Command, Expr, Literal, OutcomeId, System, ValueExpr};

/// The end of a type that is nearer to zero than this is a limit of the design, such as the number of seats.
const FAR: i128 = i8::MAX as i128;

/// Returns true for an outcome that changes nothing, and answers at the end of the type of a number which its command computes.
pub(super) fn guards_against_overflow(system: &System, command: &Command, id: OutcomeId) -> bool {
    let outcome = command.outcome(id);
    if outcome.changes_rows() {
        return false;
    }

    // `otherwise` answers where the guards before it fail.
    let deciding = if outcome.guard.is_some() { id.0..id.0 + 1 } else { 0..id.0 };
    let ends = far_ends(system, command);
    let mut guards = command.outcomes[deciding].iter().filter_map(|outcome| outcome.guard.as_ref());
    guards.any(|guard| guard.contains(|part| compares_with_end(part, &ends)))
}

/// Lists the far ends of the types of the fields that a command computes.
fn far_ends(system: &System, command: &Command) -> Vec<i128> {
    let mut ends = Vec::new();
    for change in command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity)) {
        for set in change.sets.iter().filter(|set| matches!(set.value, ValueExpr::Number(_))) {
            if let (ValueSort::Int, (low, high)) = sort_of(system, &system.entity(change.entity).field(set.field).ty) {
                ends.extend([low, high].into_iter().filter(|end| end.abs() >= FAR));
            }
        }
    }
    ends
}

fn compares_with_end(condition: &Expr, ends: &[i128]) -> bool {
    let Expr::Compare(_, left, right) = condition else { return false };
    [left, right].into_iter().any(|operand| match &**operand {
        Expr::Literal(literal) if let Literal::Int(number) = bare(literal) => {
            ends.iter().any(|end| end.abs_diff(i128::from(*number)) <= 1)
        }
        _ => false,
    })
}
