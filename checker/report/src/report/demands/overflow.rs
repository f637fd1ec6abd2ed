//! The outcomes that only keep a number within its type, such as `full when self.count == 4294967295 => keep`.
//!
//! The language demands such an outcome, and its author seldom expects a run to get that far.

use selvedge_spec::ir::{Command, Expr, Literal, OutcomeId, System, ValueExpr};
use selvedge_spec::places::{ValueSort, sort_of};

/// The minimum magnitude of a *far end*, a limit of a type that only prevents overflow. A smaller limit is part of the
/// design, such as the number of seats, so a path has to reach it.
const FAR: i128 = i8::MAX as i128;

/// Returns true if an outcome has no effect, and is chosen by a comparison with a far end of a field that its command
/// computes.
pub(super) fn guards_against_overflow(system: &System, command: &Command, id: OutcomeId) -> bool {
    let outcome = command.outcome(id);
    if outcome.changes_rows() || !outcome.emits.is_empty() {
        return false;
    }

    // `otherwise` answers where the guards before it fail.
    let deciding = if outcome.guard.is_some() { id.0..id.0 + 1 } else { 0..id.0 };
    let ends = far_ends(system, command);
    let mut guards = command.outcomes[deciding].iter().filter_map(|outcome| outcome.guard.as_ref());
    guards.any(|guard| guard.contains(|part| ends.iter().any(|end| end.is_tested_by(part))))
}

/// The least or the greatest value of a field, and the number that a command stores there.
struct FarEnd<'a> {
    value: i128,
    stored: &'a Expr,
}

impl FarEnd<'_> {
    /// Returns true if a condition compares the end, or a neighbour, with something that the stored number reads.
    fn is_tested_by(&self, condition: &Expr) -> bool {
        let Expr::Compare(_, left, right) = condition else { return false };
        [(left, right), (right, left)].into_iter().any(|(limit, tested)| self.is_near(limit) && self.depends_on(tested))
    }

    fn is_near(&self, limit: &Expr) -> bool {
        let Expr::Literal(literal) = limit else { return false };
        matches!(literal.base(), Literal::Int(number) if self.value.abs_diff(*number) <= 1)
    }

    fn depends_on(&self, tested: &Expr) -> bool {
        tested.contains(|part| matches!(part, Expr::Path(_)) && self.stored.contains(|operand| operand == part))
    }
}

/// Lists the far ends of the types of the fields that a command computes.
fn far_ends<'a>(system: &System, command: &'a Command) -> Vec<FarEnd<'a>> {
    let mut ends = Vec::new();
    for change in command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity)) {
        for (set, value) in change.sets.iter().flat_map(|set| std::iter::repeat(set).zip(set.value.alternatives())) {
            if let ValueExpr::Number(stored) = value
                && let (ValueSort::Int, (low, high)) =
                    sort_of(system, &system.entity(change.entity).field(set.field).ty)
            {
                let far = [low, high].into_iter().filter(|value| value.abs() >= FAR);
                ends.extend(far.map(|value| FarEnd { value, stored }));
            }
        }
    }
    ends
}
