//! Gives the constants of an invariant their units, so that it is a valid rule.
//!
//! Guesses treat a duration as an integer, but a rule may compare it only with durations. So if `a.wait` is one, the
//! 5000 in `a.wait <= 5000` becomes 5000 milliseconds, and a count in its place is multiplied by 1 millisecond.

use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Expr, Literal, PathRoots, Root, Type, TypeId};
use selvedge_spec::places::ValuePlaces;

/// Returns the same condition, in which a duration is compared only with durations. `roots` has the entities of the
/// rows that the enclosing quantifiers bind.
pub fn with_units(places: &ValuePlaces<'_>, condition: &Expr, roots: &PathRoots) -> Expr {
    let inner = condition.map_children(|child, role| with_units(places, child, &roots.bind(role.bound)));
    let Expr::Compare(_, left, right) = &inner else { return inner };
    match duration_type(places, left, roots).or_else(|| duration_type(places, right, roots)) {
        Some(ty) => inner.map_children(|side, _| as_duration(side, ty)),
        None => inner,
    }
}

/// Returns the type of a duration from which a number is computed without a conversion.
fn duration_type(places: &ValuePlaces<'_>, number: &Expr, roots: &PathRoots) -> Option<TypeId> {
    let place = match number {
        Expr::Arithmetic(_, left, right) => {
            return duration_type(places, left, roots).or_else(|| duration_type(places, right, roots));
        }
        // An invariant reads the fields of rows that it quantifies over (`Bound`) or looks up by key (`Other`).
        Expr::Path(path) if matches!(path.root, Root::Bound(_) | Root::Other(_)) => places.of_path(path, roots),
        Expr::Sum(path, rows) => places.of_path(path, &roots.bind(rows.entity)),
        _ => None,
    };
    match &places.all[place?].ty {
        ty @ Type::Named(id) if places.system.is_duration(ty) => Some(*id),
        _ => None,
    }
}

/// Turns the constants and counts in one side of a comparison into durations of the type `ty`.
fn as_duration(number: &Expr, ty: TypeId) -> Expr {
    use Arithmetic::{Add, Div, Max, Min, Mul, Rem, Sub};
    let millis = |count| Expr::Literal(Literal::Newtype(ty, Literal::Int(count).into()));
    match number {
        Expr::Literal(Literal::Int(count)) => millis(*count),
        Expr::Arithmetic(operation, ..) => match operation {
            Add | Sub | Min | Max => number.map_children(|part, _| as_duration(part, ty)),
            // The 2 in `2 * a.wait` or `a.wait / 2` has no unit.
            Mul | Div | Rem | Arithmetic::Bits(..) => number.clone(),
        },
        Expr::Count(_) => compute(Mul, number.clone(), millis(1)),
        _ => number.clone(),
    }
}
