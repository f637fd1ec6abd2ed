//! Moves expressions into the scope of one more variable.
//!
//! A variable is named by its depth, so the same expression means different things at different depths: in
//! `count(y in E: y.a > 0)` outside all quantifiers, `y` is the row of depth 0, and inside `also each x` that is `x`.
//! Before two expressions are compared, both must therefore be at one depth.

use super::{Expr, ListQuery, Path, Root};

/// A new variable, with its depth.
#[derive(Clone, Copy)]
pub enum Binder {
    /// A row.
    Row(usize),
    /// An element of a list.
    Element(usize),
}

impl Binder {
    /// Returns the expression that means, inside the scope of this variable, what `outer` means just outside it.
    #[must_use]
    pub fn expr(self, outer: &Expr) -> Expr {
        let mut inner = outer.clone();
        self.shift(&mut inner);
        inner
    }

    /// Renumbers the variables that an expression binds itself.
    fn shift(self, expr: &mut Expr) {
        match expr {
            Expr::Literal(_) | Expr::Gone => {}
            Expr::Path(path) | Expr::Is(path, _) => self.shift_root(&mut path.root),
            Expr::In(root, _) | Expr::Exists(root, _) => self.shift_root(root),
            Expr::Compare(_, left, right) | Expr::Implies(left, right) | Expr::Arithmetic(_, left, right) => {
                self.shift(left);
                self.shift(right);
            }
            Expr::Not(inner) | Expr::Quantified { body: inner, .. } | Expr::Convert(_, inner) => self.shift(inner),
            Expr::All(parts) | Expr::Any(parts) => parts.iter_mut().for_each(|part| self.shift(part)),
            Expr::Record(_, fields) => fields.iter_mut().flatten().for_each(|field| self.shift(field)),
            Expr::Time(time) => *time = time.map_operands(|operand| self.expr(operand)),
            Expr::Count(rows) => self.shift(&mut rows.condition),
            Expr::Sum(path, rows) | Expr::Unique(path, rows) => {
                self.shift_root(&mut path.root);
                self.shift(&mut rows.condition);
            }
            Expr::Elements(elements) => {
                if let ListQuery::Sum(Path { root, .. }) = &mut elements.query {
                    self.shift_root(root);
                }
                self.shift_root(&mut elements.list.root);
                self.shift(&mut elements.condition);
            }
        }
    }

    /// Does the same as [`Binder::expr`] for the start of a path, in place.
    pub fn shift_root(self, root: &mut Root) {
        match (root, self) {
            (Root::Bound(depth), Self::Row(new)) | (Root::Element(depth), Self::Element(new)) if *depth >= new => {
                *depth += 1;
            }
            (Root::Other(lookup), _) => self.shift_root(&mut lookup.key.root),
            (Root::Key(_, key), _) => self.shift(key),
            _ => {}
        }
    }
}
