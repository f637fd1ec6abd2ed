//! Decides whether a rule may tell the keys of two rows apart, so that symmetry reduction must not swap these rows.
//!
//! For example, `a.number != b.number` has the same value after any swap of doors, but `a.number < b.number` and
//! `a.number == 1` do not.

use selvedge_spec::ir::{Comparison, EntityId, Expr, Path, PathRoots, Read, Root, Slot, Step};

/// Returns true if a condition may distinguish identities. A needless `true` only costs the reduction; a wrong
/// `false` is unsound.
///
/// A swap exchanges whole keys within one entity, and each entity separately. So it keeps only whether two rows of one
/// entity have the same key: not whether a key equals that of another entity, nor anything about a field of a key.
pub(super) fn distinguishes_keys(condition: &Expr) -> bool {
    without_identity_tests(condition, &PathRoots::new(None, None)).has_read(depends_on_key)
}

/// Replaces each test whether two rows of one entity have the same key by a condition that reads nothing.
fn without_identity_tests(expr: &Expr, roots: &PathRoots) -> Expr {
    if let Expr::Compare(Comparison::Eq | Comparison::Ne, left, right) = expr
        && whole_key(left, roots).is_some_and(|entity| whole_key(right, roots) == Some(entity))
    {
        return selvedge_spec::ir::build::all([]);
    }
    expr.map_children(|child, role| without_identity_tests(child, &roots.bind(role.bound)))
}

/// Returns the entity of the bound row whose whole key a value is.
fn whole_key(value: &Expr, roots: &PathRoots) -> Option<EntityId> {
    let Expr::Path(Path { root: row @ Root::Bound(_), steps }) = value else { return None };
    if *steps == [Step::Slot(Slot::Key)] { Some(roots.entity_of(row)) } else { None }
}

/// Returns true for a read of a key or a part of one, and for that of a row which a key selects.
fn depends_on_key(read: Read<'_>) -> bool {
    matches!(read, Read::Slot(Slot::Key, _)) || read.lookup().is_some()
}
