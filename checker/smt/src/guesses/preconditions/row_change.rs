//! Carries conditions backwards through the assignments to one row, as in a weakest precondition.
//!
//! Suppose that a command has `set { used = self.used + 1 }` for the row `Lot[input.id]`. If `a` is that row, then
//! `a.used <= a.limit` after the step is `self.used + 1 <= Lot[input.id].limit` before it. The results only suggest
//! invariants, so a condition that cannot be carried back is left out.

use super::shared_rows::out_of_quantifiers;
use crate::guesses::substitution::{Substitution, renamed, roots_in};
use crate::guesses::terms::{column, lookup};
use selvedge_spec::ir::{Aggregate, Change, EntityId, Expr, Path, Root, Slot, ValueExpr};

/// The change of one row.
pub(super) struct RowChange {
    pub entity: EntityId,
    /// The key of the row, as the command gives it: `input.id`.
    pub key: Path,
    /// The lookup of that key: `Lot[input.id]`.
    pub row: Root,
    pub creates: bool,
    /// The new value of each written column; `None` if it is absent or has no expression.
    values: Vec<(Slot, Option<Expr>)>,
}

impl RowChange {
    /// Describes a change of the row with a key, outside any `also each`.
    pub(super) fn of_one_row(change: &Change<'_>, key: Path) -> Self {
        Self::new(change, key, &[])
    }

    /// Describes a change of the row with a key. `each_row` is empty, except for `also each c`. It then has one free
    /// variable, which stands for any of the changed rows, and replaces `c` in the assigned values.
    pub(super) fn new(change: &Change<'_>, key: Path, each_row: &[Root]) -> Self {
        let mut values = vec![(Slot::Key, Some(Expr::Path(key.clone())))];
        for set in change.sets {
            let value = movable_value(&set.value).map(|value| out_of_quantifiers(&value, each_row));
            values.push((Slot::Field(set.field), value));
        }
        values.extend(change.clears.iter().map(|field| (Slot::Field(*field), None)));
        Self { entity: change.entity, row: lookup(change.entity, &key), key, creates: change.effect.creates(), values }
    }

    /// Rewrites conditions on the world after the step into conditions on the world before it. `root` is their name
    /// for the changed row: `a` in the example above.
    pub(super) fn undo_in(&self, atoms: &[Expr], root: &Root) -> Vec<Expr> {
        let mut assignments = Substitution::default();
        for (slot, value) in &self.values {
            let path = column(root.clone(), *slot);
            match value {
                Some(value) => assignments.insert(path, value.clone()),
                None => assignments.insert_unknown(path),
            }
        }

        // With `set { note = input.text }`, `a.note is some` would become `input.text is some`. That is not a valid
        // condition unless the input is optional too.
        let tests_presence_of_written = |atom: &Expr| matches!(atom, Expr::Is(path, _) if assignments.replaces(path));
        let kept = atoms.iter().filter(|atom| !tests_presence_of_written(atom));
        kept.filter_map(|atom| assignments.apply(atom)).map(|atom| renamed(&atom, root, &self.row)).collect()
    }
}

/// Returns a value as an expression that means the same inside any quantifier. A count, a sum or a query on a list
/// gives `None`, because it has variables of its own, which are numbered by their depth.
pub(super) fn movable_value(value: &ValueExpr) -> Option<Expr> {
    let expr = match value {
        ValueExpr::Literal(literal) => Expr::Literal(literal.clone()),
        ValueExpr::Path(path) => Expr::Path(path.clone()),
        ValueExpr::Number(number) if !number.is_condition() => (**number).clone(),
        ValueExpr::Number(_)
        | ValueExpr::Retained(_)
        | ValueExpr::Record(..)
        | ValueExpr::Absent
        | ValueExpr::List(..)
        | ValueExpr::If(_) => return None,
    };
    let counts_or_sums = expr.contains(Aggregate::is_number);
    let reads_list_element = roots_in(&expr).iter().any(|root| matches!(root, Root::Element(_)));
    if counts_or_sums || reads_list_element { None } else { Some(expr) }
}
