//! The operands of `&&` and of `||`.

use super::{Expr, Literal};
use std::ops::Deref;

/// The parts of an [`Expr::All`] or an [`Expr::Any`], in the order of their evaluation. It dereferences to them.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Chain {
    /// The conditions.
    pub parts: Vec<Expr>,
    /// What the author wrote.
    pub origin: ChainOrigin,
}

/// The written form from which a chain comes. It has no effect on the value of the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum ChainOrigin {
    /// `&&` or `||`, or a form that no tool needs to tell from them.
    Operator,
    /// `a == b` or `a != b` for two records. The parts compare their fields, in declared order.
    Records,
    /// A comparison with a built key by which a database selects rows. The only part compares one field of the key.
    KeyPart,
}

impl Expr {
    /// `&&` without parts, which is true. It stands for a condition that is not written.
    pub const ALWAYS: Self = Self::All(Chain::EMPTY);
    /// `||` without parts, which is false.
    pub const NEVER: Self = Self::Any(Chain::EMPTY);

    /// Returns the value of `true`, of `false` and of a chain without parts.
    #[must_use]
    pub fn as_truth(&self) -> Option<bool> {
        match self {
            Self::Literal(Literal::Bool(value)) => Some(*value),
            Self::All(parts) | Self::Any(parts) if parts.is_empty() => Some(matches!(self, Self::All(_))),
            _ => None,
        }
    }
}

impl Chain {
    const EMPTY: Self = Self { parts: Vec::new(), origin: ChainOrigin::Operator };

    /// Returns a chain of the same origin, in which `map` has replaced each part.
    #[must_use]
    pub fn map<'a>(&'a self, map: impl FnMut(&'a Expr) -> Expr) -> Self {
        Self { parts: self.parts.iter().map(map).collect(), origin: self.origin }
    }
}

impl From<Vec<Expr>> for Chain {
    fn from(parts: Vec<Expr>) -> Self {
        Self { parts, origin: ChainOrigin::Operator }
    }
}

impl Deref for Chain {
    type Target = [Expr];

    fn deref(&self) -> &[Expr] {
        &self.parts
    }
}

impl IntoIterator for Chain {
    type Item = Expr;
    type IntoIter = std::vec::IntoIter<Expr>;

    fn into_iter(self) -> Self::IntoIter {
        self.parts.into_iter()
    }
}

impl<'a> IntoIterator for &'a Chain {
    type Item = &'a Expr;
    type IntoIter = std::slice::Iter<'a, Expr>;

    fn into_iter(self) -> Self::IntoIter {
        self.parts.iter()
    }
}
