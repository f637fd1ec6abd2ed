//! Keys. The *name* of a row is one constant: its key, or its position in the bound if the key has several parts.

use super::Unexportable;
use super::lower::LoweringScope;
use super::symbolic::{RowRef, RowSelector, Symbolic, Term, Test};
use crate::ir::{Expr, Lookup};

/// The name and the key of each row of an entity.
pub(super) type Keys = Vec<(Term, Symbolic)>;

impl LoweringScope<'_> {
    /// The key of a row.
    pub(super) fn key_of(&self, row: &RowRef) -> Symbolic {
        let name = Term::Key(row.clone());
        match &self.keys[row.table][..] {
            [(_, Symbolic::Single(_)), ..] => Symbolic::Single(name),
            keys => Symbolic::select(&name, keys),
        }
    }

    /// The row with a given key.
    pub(super) fn named(&self, lookup: &Lookup) -> Result<RowRef, Unexportable> {
        let table = lookup.entity.0;
        let name = match self.path(&lookup.key)? {
            Symbolic::Single(Term::Key(row)) if row.table == table => return Ok(row),
            key @ Symbolic::Record(..) => self.keys[table].iter().rev().fold(Term::Absent, |rest, (name, known)| {
                Term::choose(key.clone().equals(known.clone()), name.clone(), rest)
            }),
            key => key.presence(),
        };
        Ok(RowRef { table, which: RowSelector::Named(Box::new(name)) })
    }

    /// Tests that the bound has a row of this name.
    pub(super) fn has_row(&self, table: usize, name: &Term) -> Test {
        Test::any(self.keys[table].iter().map(|(known, _)| Test::equal(name.clone(), known.clone())))
    }

    /// Translates a key that is a constant, is computed, or is built of its fields.
    pub(super) fn built_key(&self, key: &Expr) -> Result<Symbolic, Unexportable> {
        match key {
            Expr::Literal(_) | Expr::Path(_) => self.operand(key),
            Expr::Record(_, fields) => {
                let fields = fields.iter().map(|it| it.as_ref().map_or(Ok(Symbolic::Nothing), |it| self.built_key(it)));
                Ok(Symbolic::Record(Term::There, fields.collect::<Result<_, _>>()?))
            }
            number => Ok(Symbolic::Single(self.ordinal(number)?)),
        }
    }
}
