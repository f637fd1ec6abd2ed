//! Operations on lists and sets.

use super::{Comparison, Root};
use super::{Expr, Path, ValueExpr};

/// A condition or a number over the elements of a list or a set.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Elements {
    /// The kind of result.
    pub query: ListQuery,
    /// The list or the set; in [`Elements::length`] also a text, whose elements are its characters.
    /// It is always present when it is evaluated.
    pub list: Path,
    /// The condition. It reads the element as [`Root::Element`](super::Root::Element) of the current depth.
    pub condition: Expr,
}

/// The result of [`Elements`].
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum ListQuery {
    /// `all x in list: condition`
    All,
    /// `some x in list: condition`, and `value in list`.
    Some,
    /// `first x in list: condition`. It is false for an empty list.
    First,
    /// `count(x in list: condition)`, and `len(list)`.
    Count,
    /// `sum(x.field for x in list: condition)`. A sum beyond 64 bits is the nearest 64-bit integer.
    Sum(Path),
}

impl Elements {
    /// Returns true for `list[index]` as a number: the sum of the one element at an index. Unlike other sums, it has no limit of
    /// its own, so it can be a `u64`.
    #[must_use]
    pub fn is_item(&self) -> bool {
        let (Some(Path { root: root @ Root::Element(own), .. }), Expr::Compare(Comparison::Eq, position, index)) =
            (self.summand(), &self.condition)
        else {
            return false;
        };
        let mut reads_element = index.contains(|part| *part == Expr::Position(*own));
        index.visit_paths(&mut |path| reads_element |= path.root == *root);
        **position == Expr::Position(*own) && !reads_element
    }

    /// Creates `len(list)`.
    #[must_use]
    pub fn length(list: Path) -> Self {
        Self { query: ListQuery::Count, list, condition: Expr::ALWAYS }
    }

    /// Returns true for a number, and false for a condition.
    #[must_use]
    pub fn is_number(&self) -> bool {
        matches!(self.query, ListQuery::Count | ListQuery::Sum(_))
    }

    /// The value that a sum reads for each element.
    #[must_use]
    pub fn summand(&self) -> Option<&Path> {
        if let ListQuery::Sum(path) = &self.query { Some(path) } else { None }
    }

    /// The paths outside the condition: the list and the summand.
    pub fn paths(&self) -> impl Iterator<Item = &Path> {
        std::iter::once(&self.list).chain(self.summand())
    }
}

impl From<Elements> for Expr {
    fn from(elements: Elements) -> Self {
        Self::Elements(Box::new(elements))
    }
}

/// A change of a list or a set by one element.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ListEdit {
    /// Adds the element at the end of a list.
    Append,
    /// Adds the element to a set that lacks it.
    Insert,
    /// Removes the first equal element, if there is one.
    Remove,
}

impl ListEdit {
    /// The name of the function.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Append => "append",
            Self::Insert => "insert",
            Self::Remove => "remove",
        }
    }
}

/// The elements of a list that satisfy a condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Retained {
    /// The list, and the count of those elements. A walk over [`ValueExpr::parts`] reads both.
    pub(super) parts: [ValueExpr; 2],
}

impl Retained {
    /// The count of the elements that stay. Its condition has no quantifier, and does not test the state of the addressed row.
    #[must_use]
    pub fn count(&self) -> &Expr {
        let ValueExpr::Number(count) = &self.parts[1] else { unreachable!("`ValueExpr::retained` stores a count") };
        count
    }

    /// The list with that condition.
    #[must_use]
    pub fn kept(&self) -> &Elements {
        let Expr::Elements(kept) = self.count() else { unreachable!("`ValueExpr::retained` stores a count") };
        kept
    }

    /// The list as a value.
    #[must_use]
    pub fn list(&self) -> &ValueExpr {
        &self.parts[0]
    }
}

impl ValueExpr {
    /// Creates the list of the elements that a count includes.
    #[must_use]
    pub fn retained(kept: Elements) -> Self {
        Self::Retained(Box::new(Retained {
            parts: [Self::Path(kept.list.clone()), Self::Number(Box::new(kept.into()))],
        }))
    }
}
