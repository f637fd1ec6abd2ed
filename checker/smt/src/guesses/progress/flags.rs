//! Guesses the flags for a proof that one row makes progress.
//!
//! A *flag* is an expression with few values, such as `retries < limit`, by which the proof tells rows apart. A poor
//! choice can only lose a proof. The declaration reads the row as `self`, which is `Root::Row`. The results read it as
//! the variable of a quantifier, which is `ROW`.

use crate::guesses::terms::{ROW, add_new, column, compare, conjunction};
use selvedge_spec::ir::{
    Arithmetic, Assignment, Comparison, Entity, EntityId, Expr, FieldId, Path, Presence, Root, Slot, Step, System,
    ValueExpr, add_fields,
};
use selvedge_spec::places::{ValueSort, sort_of};
use std::collections::BTreeSet;

/// The maximum number of combinations of the values of flags.
const MAX_FLAG_VALUES: i128 = 64;

/// An expression that may become a flag.
struct FlagCandidate {
    flag: Expr,
    value_count: i128,
}

impl FlagCandidate {
    fn of_condition(condition: Expr) -> Self {
        Self { flag: condition, value_count: 2 }
    }
}

/// Lists expressions with few values that may decide what a row does next: those of the fields in `read` that are
/// small or optional, and then some conditions.
pub fn flags(system: &System, entity: EntityId, read: &BTreeSet<FieldId>, conditions: Vec<Expr>) -> Vec<Expr> {
    let mut candidates = Vec::new();
    for field in read {
        let declared = system.entity(entity).field(*field);
        let path = column(ROW, Slot::Field(*field));
        if declared.optional {
            // The data of a state divides no state.
            let value_count = if state_decides_presence(system.entity(entity), *field) { 1 } else { 2 };
            candidates.push(FlagCandidate { flag: Expr::Is(path, true), value_count });
        } else if let (ValueSort::Bool | ValueSort::Enum, (low, high)) = sort_of(system, &declared.ty) {
            candidates.push(FlagCandidate { flag: Expr::Path(path), value_count: high - low + 1 });
        }
    }
    candidates.extend(conditions.into_iter().map(FlagCandidate::of_condition));

    let mut flags = Vec::new();
    let mut combinations = 1;
    for FlagCandidate { flag, value_count } in candidates {
        if combinations * value_count <= MAX_FLAG_VALUES {
            combinations *= value_count;
            flags.push(flag);
        }
    }
    flags
}

fn state_decides_presence(entity: &Entity, field: FieldId) -> bool {
    entity.facts.iter().flatten().all(|facts| facts.fields[field.0].presence != Presence::Either)
}

/// Lists comparisons of the numbers of a row. Each is false in a row that lacks one of its numbers. They are:
///
/// 1. those in the guards and in the goal,
/// 2. for each computed assignment, that its field has that value already,
/// 3. for each simple equation among these, an order of its sides.
pub fn row_comparisons(system: &System, entity: EntityId, goal: Option<&Expr>) -> Vec<Expr> {
    let declared = comparisons_on_self(system, entity, goal);

    let mut comparisons = Vec::new();
    for comparison in &declared {
        if !mirrored_equation(comparison).is_some_and(|mirrored| comparisons.contains(&mirrored)) {
            add_new(&mut comparisons, comparison.clone());
        }
    }
    let mut orders = Vec::new();
    for order in declared.iter().filter_map(order_of_sides) {
        add_new(&mut orders, order);
    }
    comparisons.iter().chain(&orders).map(|it| if_present(system.entity(entity), with_root(it, ROW))).collect()
}

/// Puts a test before a comparison for each optional field that it reads.
fn if_present(entity: &Entity, comparison: Expr) -> Expr {
    let mut read = BTreeSet::new();
    add_fields(&comparison, &ROW, &mut read);
    read.retain(|field| entity.field(*field).optional);

    let tests = read.into_iter().map(|field| Expr::Is(column(ROW, Slot::Field(field)), true));
    conjunction(tests.chain([comparison]).collect())
}

/// Lists the comparisons of the first two kinds of [`row_comparisons`], with repeats. They read the row as `self`.
fn comparisons_on_self(system: &System, entity: EntityId, goal: Option<&Expr>) -> Vec<Expr> {
    let outcomes = || system.commands_on(entity).flat_map(|(_, command)| &command.outcomes);
    let guards = outcomes().filter_map(|outcome| outcome.guard.clone());
    let goal = goal.filter(|goal| !goal.relates_rows()).map(|goal| with_root(goal, Root::Row));
    let assignments = outcomes().flat_map(|outcome| &outcome.sets).filter_map(unchanged_by);

    let mut comparisons = Vec::new();
    for condition in guards.chain(goal).chain(assignments) {
        condition.visit(&mut |part| {
            if matches!(part, Expr::Compare(..)) && is_total_arithmetic(system, entity, part) {
                comparisons.push(part.clone());
            }
        });
    }
    comparisons
}

/// Returns true if an expression only computes with constants and integers of `self`, and divides only by
/// constants. It then has a value in every row that has these integers.
fn is_total_arithmetic(system: &System, entity: EntityId, expr: &Expr) -> bool {
    let is_own_integer = |path: &Path| match (&path.root, &path.steps[..]) {
        (Root::Row, [Step::Slot(Slot::Field(field))]) => {
            sort_of(system, &system.entity(entity).field(*field).ty).0 == ValueSort::Int
        }
        _ => false,
    };
    let is_allowed = |part: &Expr| match part {
        Expr::Path(path) => is_own_integer(path),
        Expr::Arithmetic(Arithmetic::Div | Arithmetic::Rem, _, divisor) => matches!(**divisor, Expr::Literal(_)),
        Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Literal(_) => true,
        _ => false,
    };
    !expr.contains(|part| !is_allowed(part))
}

/// Returns `b == a` for `a == b`, and `b != a` for `a != b`.
fn mirrored_equation(comparison: &Expr) -> Option<Expr> {
    let Expr::Compare(order @ (Comparison::Eq | Comparison::Ne), left, right) = comparison else { return None };
    Some(compare(*order, right, left))
}

/// Returns a `<` between the sides of an `==` or `!=` of a field with a field or a constant. With the guard
/// `cursor == mark`, a cursor that runs in a circle is first on one side of the mark, and then on the other.
fn order_of_sides(comparison: &Expr) -> Option<Expr> {
    let Expr::Compare(Comparison::Eq | Comparison::Ne, left, right) = comparison else { return None };
    let (Expr::Path(_), Expr::Path(_) | Expr::Literal(_)) = (&**left, &**right) else { return None };
    // The sides are sorted as expressions, so that `a == b` and `b == a` give the same result.
    Some(compare(Comparison::Lt, left.min(right), left.max(right)))
}

/// Returns the condition that an assignment would change nothing, if it computes a number from other fields.
/// `set { width = self.columns * 8 }` makes progress only until `width == columns * 8`.
fn unchanged_by(set: &Assignment) -> Option<Expr> {
    let value = match &set.value {
        ValueExpr::Path(path) => Expr::Path(path.clone()),
        ValueExpr::Number(number) if !number.is_condition() => (**number).clone(),
        _ => return None,
    };
    let mut read = BTreeSet::new();
    add_fields(&value, &Root::Row, &mut read);

    let field = Expr::Path(column(Root::Row, Slot::Field(set.field)));
    if read.is_empty() || read.contains(&set.field) { None } else { Some(compare(Comparison::Eq, &field, &value)) }
}

/// Lets each path of an expression begin at one root.
fn with_root(expr: &Expr, root: Root) -> Expr {
    match expr {
        Expr::Path(path) => Expr::Path(Path { root, steps: path.steps.clone() }),
        _ => expr.map_children(|child, _| with_root(child, root.clone())),
    }
}
