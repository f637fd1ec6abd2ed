//! Decides whether a rule may tell the keys of two rows apart, so that symmetry reduction must not swap these rows.
//!
//! For example, `a.number != b.number` has the same value after any swap of doors, but `a.number < b.number` and
//! `a.number == 1` do not.

#![deny(clippy::wildcard_enum_match_arm)]

use selvedge_spec::ir::{Comparison, EntityId, Expr, Path, Root, Slot, Step};

/// Returns true if a condition may distinguish identities. `bound` has the entities of the rows in scope. A needless
/// `true` only costs the reduction; a wrong `false` is unsound.
///
/// A swap exchanges whole keys within one entity, and each entity separately. So it keeps only whether two rows of one
/// entity have the same key: not whether a key equals that of another entity, nor anything about a field of a key.
pub(super) fn distinguishes_keys(condition: &Expr, bound: &[EntityId]) -> bool {
    let inside = |entity: EntityId, body: &Expr| distinguishes_keys(body, &[bound, &[entity]].concat());
    match condition {
        Expr::Compare(Comparison::Eq | Comparison::Ne, left, right) if are_keys_of_one_entity(left, right, bound) => {
            false
        }
        Expr::Path(path) | Expr::Is(path, _) => reads_key(path),
        Expr::Compare(_, left, right) | Expr::Implies(left, right) | Expr::Arithmetic(_, left, right) => {
            distinguishes_keys(left, bound) || distinguishes_keys(right, bound)
        }
        Expr::Convert(_, inner) | Expr::Not(inner) => distinguishes_keys(inner, bound),
        Expr::Quantified { entity, body, .. } => inside(*entity, body),
        Expr::All(parts) | Expr::Any(parts) => parts.iter().any(|part| distinguishes_keys(part, bound)),
        Expr::Count(rows) => inside(rows.entity, &rows.condition),
        Expr::Elements(elements) => elements.paths().any(reads_key) || distinguishes_keys(&elements.condition, bound),
        Expr::Sum(path, rows) | Expr::Unique(path, rows) => reads_key(path) || inside(rows.entity, &rows.condition),
        // A key selects the row of a lookup.
        Expr::In(root, _) | Expr::Exists(root, _) => root.is_other(),
        Expr::Time(time) => time.operands().any(|operand| distinguishes_keys(operand, bound)),
        Expr::Record(..) => true,
        Expr::Literal(_) | Expr::Gone => false,
    }
}

fn are_keys_of_one_entity(left: &Expr, right: &Expr, bound: &[EntityId]) -> bool {
    whole_key(left, bound).is_some_and(|entity| whole_key(right, bound) == Some(entity))
}

/// Returns the entity of the bound row whose whole key a value is.
fn whole_key(value: &Expr, bound: &[EntityId]) -> Option<EntityId> {
    match value {
        Expr::Path(Path { root: Root::Bound(depth), steps }) if *steps == [Step::Slot(Slot::Key)] => {
            Some(bound[*depth])
        }
        Expr::Literal(_)
        | Expr::Path(_)
        | Expr::Compare(..)
        | Expr::Is(..)
        | Expr::In(..)
        | Expr::Exists(..)
        | Expr::Gone
        | Expr::Not(_)
        | Expr::All(_)
        | Expr::Any(_)
        | Expr::Implies(..)
        | Expr::Quantified { .. }
        | Expr::Count(_)
        | Expr::Sum(..)
        | Expr::Unique(..)
        | Expr::Arithmetic(..)
        | Expr::Convert(..)
        | Expr::Elements(_)
        | Expr::Time(_)
        | Expr::Record(..) => None,
    }
}

/// Returns true if the value at a path may depend on a key. That of a looked-up row does, because a key selects the
/// row.
fn reads_key(path: &Path) -> bool {
    leads_to_key(path) || path.root.is_other()
}

fn leads_to_key(path: &Path) -> bool {
    path.steps.first() == Some(&Step::Slot(Slot::Key))
}
