//! Takes conditions apart into atoms over free variables, and binds these variables again in a space of clauses.
//!
//! The shared row with the index `i` is written as `Root::Bound(FIRST_SHARED + i)`, and as `s0`, `s1`, ... in comments.
//!
//! `all a in Lot: a.size > 0 implies a.size <= a.limit` has the atoms `s0.size > 0` and `s0.size <= s0.limit`. The
//! [`ClauseSpace`] over `s0` reads that row as `Root::Bound(0)` again, and has both atoms and their negations as possible
//! premises and conclusions.

use crate::guesses::clauses::{ClauseSpace, NO_ROWS, negated};
use crate::guesses::substitution::{roots_in, with_roots};
use crate::guesses::terms::{add_new, compare};
use selvedge_spec::ir::{EntityId, Expr, Root, Slot, Step};
use std::collections::BTreeSet;

/// The maximum number of rows of a clause.
const MAX_ROWS: usize = 3;

/// The maximum number of premises of a clause.
const MAX_PREMISES: usize = 3;

/// The depth of the first row that atoms share. No quantifier within an atom is that deep, so none captures such a row.
const FIRST_SHARED: usize = 1 << 16;

/// The position of a condition within the formula that is to be proved.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Polarity {
    /// Under an even number of negations, so that an `all` is universal.
    Positive,
    /// Under an odd number of negations, as a premise is, so that a `some` is universal.
    Negative,
}

impl Polarity {
    /// Returns true if an `all`, or else a `some`, is universal in this position.
    fn makes_universal(self, is_all: bool) -> bool {
        match self {
            Self::Positive => is_all,
            Self::Negative => !is_all,
        }
    }

    fn flipped(self) -> Self {
        match self {
            Self::Positive => Self::Negative,
            Self::Negative => Self::Positive,
        }
    }
}

/// The entity of each shared row.
#[derive(Default)]
pub(super) struct SharedRows(Vec<EntityId>);

impl SharedRows {
    pub(super) fn add(&mut self, entity: EntityId) -> Root {
        self.0.push(entity);
        Root::Bound(FIRST_SHARED + self.0.len() - 1)
    }

    /// Returns the entity of a shared row, or of one that such rows name.
    pub(super) fn entity_of(&self, root: &Root) -> Option<EntityId> {
        match root {
            Root::Other(lookup) if self.entity_of(&lookup.key.root).is_some() => Some(lookup.entity),
            _ => shared_index(root).map(|index| self.0[index]),
        }
    }

    /// Lists the atoms of a condition. The variable of each universal quantifier becomes a new shared row, and any other
    /// quantifier is an atom as a whole.
    ///
    /// The polarity only decides which quantifiers are universal. Atoms keep no sign, because a space has both signs.
    pub(super) fn atoms(&mut self, condition: &Expr, polarity: Polarity) -> Vec<Expr> {
        self.atoms_within(condition, polarity, &[])
    }

    /// Lists the atoms of a condition inside some quantifiers. `bound` has the shared row for the variable of each.
    pub(super) fn atoms_within(&mut self, condition: &Expr, polarity: Polarity, bound: &[Root]) -> Vec<Expr> {
        match condition {
            // A comparison of two records is stored field by field. This arm keeps it as one atom, so it comes first.
            _ if let Some((order, [left, right])) = condition.as_comparison() => {
                vec![out_of_quantifiers(&compare(order, &left, &right), bound)]
            }
            Expr::Not(inner) => self.atoms_within(inner, polarity.flipped(), bound),
            Expr::All(parts) | Expr::Any(parts) => {
                parts.iter().flat_map(|it| self.atoms_within(it, polarity, bound)).collect()
            }
            Expr::Implies(premise, conclusion) => {
                [self.atoms_within(premise, polarity.flipped(), bound), self.atoms_within(conclusion, polarity, bound)]
                    .concat()
            }
            Expr::Quantified { all, entity, body } if polarity.makes_universal(*all) => {
                let inner = [bound, &[self.add(*entity)]].concat();
                self.atoms_within(body, polarity, &inner)
            }
            _ => vec![out_of_quantifiers(condition, bound)],
        }
    }

    /// Returns the space over the shared rows with some indices, with the atoms that read only these; `None` if there
    /// is no such atom, or there are too many rows.
    pub(super) fn space(&self, atoms: &[Expr], rows: &BTreeSet<usize>) -> Option<ClauseSpace> {
        let mut premises = Vec::new();
        for atom in atoms {
            // A clause has the states of its rows anyway.
            let is_state = matches!(atom, Expr::In(Root::Bound(_), _) | Expr::Exists(Root::Bound(_), _));
            let read = rows_of(std::slice::from_ref(atom));
            if !is_state && !read.is_empty() && read.is_subset(rows) {
                let atom = into_quantifiers(atom, rows);
                add_new(&mut premises, negated(atom.clone()));
                add_new(&mut premises, atom);
            }
        }
        if premises.is_empty() || rows.len() > MAX_ROWS {
            return None;
        }

        let entities = rows.iter().map(|index| self.0[*index]).collect();
        // `NO_ROWS` is `false`: a clause with this conclusion says that no rows satisfy its premises.
        // No budget limits the conclusions here, so the space is not cut.
        let conclusions = [&premises[..], &[NO_ROWS]].concat();
        Some(ClauseSpace { entities, premises, conclusions, max_premises: MAX_PREMISES, is_cut: false })
    }

    /// Writes `s0` for `Lot[s0.id]`, if `s0` is a lot.
    pub(super) fn simplify(&self, root: &mut Root) {
        if let Root::Other(row) = root
            && row.key.steps == [Step::Slot(Slot::Key)]
            && self.entity_of(&row.key.root) == Some(row.entity)
        {
            *root = row.key.root.clone();
        }
    }
}

/// Moves an expression out of its outermost quantifiers. `bound` has the shared row that replaces the variable of each.
/// The variables of inner quantifiers are renumbered from 0.
pub(super) fn out_of_quantifiers(expr: &Expr, bound: &[Root]) -> Expr {
    with_roots(expr, &mut |root| {
        if let Root::Bound(depth) = *root {
            *root = match bound.get(depth) {
                Some(shared_row) => shared_row.clone(),
                None => Root::Bound(depth - bound.len()),
            };
        }
    })
}

/// Moves an atom into quantifiers over some shared rows, which undoes [`out_of_quantifiers`]. With the shared rows 1
/// and 4, these become the variables 0 and 1, and the atom's own variables follow from 2 on.
fn into_quantifiers(atom: &Expr, rows: &BTreeSet<usize>) -> Expr {
    with_roots(atom, &mut |root| {
        if let Root::Bound(depth) = *root {
            let new_depth = match shared_index(root) {
                Some(index) => rows.iter().filter(|earlier| **earlier < index).count(),
                None => rows.len() + depth,
            };
            *root = Root::Bound(new_depth);
        }
    })
}

fn shared_index(root: &Root) -> Option<usize> {
    if let Root::Bound(depth) = root { depth.checked_sub(FIRST_SHARED) } else { None }
}

/// Collects the indices of the shared rows that some atoms read.
pub(super) fn rows_of(atoms: &[Expr]) -> BTreeSet<usize> {
    atoms.iter().flat_map(roots_in).filter_map(|root| shared_index(&root)).collect()
}
