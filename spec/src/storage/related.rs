//! The condition of a query on other rows, divided between its SQL view and the statement that reads a page. A view
//! has no parameters, so it offers values and truths as columns, and the statement compares and combines them.

use crate::ir::{Comparison, Expr, Path, Root, Slot, Step};

/// A condition without negations. So `NULL` acts as false in it.
#[derive(Clone, Debug)]
pub enum RelatedTest<'a> {
    /// All parts hold.
    All(Vec<Self>),
    /// Some part holds.
    Any(Vec<Self>),
    /// A condition that reads no parameter has this value.
    Is(&'a Expr, bool),
    /// A parameter is present (true) or absent (false).
    Given(&'a Path, bool),
    /// A single stored value is compared with a parameter, never by `!=`.
    Compares(&'a Path, Comparison, &'a Path),
}

impl<'a> RelatedTest<'a> {
    /// The test that a condition has this value. Fails with a part that uses a parameter in another way.
    pub(crate) fn of(condition: &'a Expr, truth: bool) -> Result<Self, &'a Expr> {
        let chain = |is_all: bool, parts| if is_all == truth { Self::All(parts) } else { Self::Any(parts) };
        let each = |parts: &'a [Expr]| parts.iter().map(|part| Self::of(part, truth)).collect::<Result<_, _>>();

        Ok(match condition {
            _ if !condition.reads_input() => Self::Is(condition, truth),
            Expr::Not(inner) => Self::of(inner, !truth)?,
            Expr::All(parts) => chain(true, each(parts)?),
            Expr::Any(parts) => chain(false, each(parts)?),
            Expr::Implies(premise, conclusion) => {
                chain(false, vec![Self::of(premise, !truth)?, Self::of(conclusion, truth)?])
            }
            Expr::Is(parameter, is_some) => Self::Given(parameter, *is_some == truth),
            Expr::Compare(comparison, left, right) => {
                Self::comparison(if truth { *comparison } else { comparison.negated() }, left, right)
                    .ok_or(condition)?
            }
            _ => return Err(condition),
        })
    }

    fn comparison(comparison: Comparison, left: &'a Expr, right: &'a Expr) -> Option<Self> {
        let (Expr::Path(value), Expr::Path(parameter)) = (left, right) else { return None };
        let compares = |comparison| Self::Compares(value, comparison, parameter);

        match (&value.root, &parameter.root) {
            (Root::Input, Root::Input) => None,
            (Root::Input, _) => Self::comparison(comparison.mirrored(), right, left),
            _ if value.steps == [Step::Slot(Slot::State)] => None,
            // Every single value has an order in a query.
            _ if comparison == Comparison::Ne => Some(Self::Any([Comparison::Lt, Comparison::Gt].map(compares).into())),
            _ => Some(compares(comparison)),
        }
    }

    fn atoms(&self) -> Vec<&Self> {
        match self {
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(Self::atoms).collect(),
            Self::Is(..) | Self::Given(..) | Self::Compares(..) => vec![self],
        }
    }

    /// Each stored value that is compared, with its parameter.
    #[must_use]
    pub fn comparisons(&self) -> Vec<(&'a Path, &'a Path)> {
        let compared =
            |atom: &Self| if let Self::Compares(value, _, parameter) = *atom { Some((value, parameter)) } else { None };
        self.atoms().into_iter().filter_map(compared).collect()
    }

    /// The conditions without parameters. The SQL view has that of index `n` as `selvedge_test_n`.
    #[must_use]
    pub fn conditions(&self) -> Vec<(&'a Expr, bool)> {
        let tested = |atom: &Self| if let Self::Is(condition, truth) = *atom { Some((condition, truth)) } else { None };
        self.atoms().into_iter().filter_map(tested).collect()
    }
}
