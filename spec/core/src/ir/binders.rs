//! Tracks the variables that are in scope, and moves expressions into the scope of one more.
//!
//! A variable is named by its depth, so the same expression means different things at different depths: in
//! `count(y in E: y.a > 0)` outside all quantifiers, `y` is the row of depth 0, and inside `also each x` that is `x`.
//! Before two expressions are compared, both must therefore be at one depth.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{CommandId, EntityId, Expr, ListQuery, Path, Root};

/// The meaning of the roots of paths. A checked condition uses only those that its position gives it.
#[derive(Clone, Debug)]
pub struct PathRoots {
    /// The entity of `self`, `before`, `after` and `basis`.
    pub entity: EntityId,
    /// The command of `input`.
    pub command: CommandId,
    /// The entities of the bound rows, outermost first.
    pub bound: Vec<EntityId>,
}

impl PathRoots {
    /// Creates the roots outside all quantifiers.
    #[must_use]
    pub fn new(entity: Option<EntityId>, command: Option<CommandId>) -> Self {
        Self { entity: entity.unwrap_or(EntityId(0)), command: command.unwrap_or(CommandId(0)), bound: Vec::new() }
    }

    /// Binds another row, as a quantifier does. `None` binds nothing.
    #[must_use]
    pub fn bind(&self, entity: impl Into<Option<EntityId>>) -> Self {
        let mut inner = self.clone();
        inner.bound.extend(entity.into());
        inner
    }

    /// Returns the entity of a row or a key. The result has no meaning for an input or an element.
    #[must_use]
    pub fn entity_of(&self, root: &Root) -> EntityId {
        match root {
            Root::Bound(depth) => self.bound[*depth],
            Root::Other(lookup) => lookup.entity,
            Root::Key(entity, _) => *entity,
            Root::Input | Root::Element(_) | Root::Row | Root::Before | Root::After | Root::Basis => self.entity,
        }
    }
}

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
            Expr::Position(depth) => *depth += usize::from(matches!(self, Self::Element(new) if *depth >= new)),
            Expr::Literal(_) | Expr::Gone => {}
            Expr::Path(path) | Expr::Is(path, _) => self.shift_root(&mut path.root),
            Expr::In(root, _) | Expr::Exists(root, _) => self.shift_root(root),
            Expr::Compare(_, left, right) | Expr::Implies(left, right) | Expr::Arithmetic(_, left, right) => {
                self.shift(left);
                self.shift(right);
            }
            Expr::Not(inner) | Expr::Quantified { body: inner, .. } | Expr::Convert(_, inner) => self.shift(inner),
            Expr::All(chain) | Expr::Any(chain) => chain.parts.iter_mut().for_each(|part| self.shift(part)),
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
            (
                Root::Input | Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) | Root::Element(_),
                _,
            ) => {}
        }
    }
}
