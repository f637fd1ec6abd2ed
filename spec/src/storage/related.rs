//! The filter after the index of a query, divided between SQL views and the statement that reads a page. A view has no
//! parameters, so it offers values and truths as columns, and the statement compares and combines them.

use super::conjuncts;
use crate::ir::build::not;
use crate::ir::{Aggregate, Comparison, EntityId, Expr, Path, Root, Slot, Step, System, View};
use crate::print::Printer;

/// A condition without negations. So `NULL` acts as false in it.
#[derive(Clone, Debug)]
pub enum RelatedTest<'a> {
    /// All parts hold.
    All(Vec<Self>),
    /// Some part holds.
    Any(Vec<Self>),
    /// A condition that reads no parameter, and not both `self` and a searched row, has this value.
    Is(&'a Expr, bool),
    /// A parameter is present (true) or absent (false).
    Given(&'a Path, bool),
    /// A single stored value is compared with a parameter, never by `!=`.
    Compares(&'a Path, Comparison, &'a Path),
    /// A single value of a searched row is compared with one of `self`, never by `!=`.
    Correlates(&'a Path, Comparison, &'a Path),
    /// `some` or `all`.
    Search(Box<Search<'a>>),
}

/// The test that an entity has a certain row, or has none.
#[derive(Clone, Debug)]
pub struct Search<'a> {
    /// The entity.
    pub entity: EntityId,
    /// True if there must be such a row.
    pub exists: bool,
    /// The condition as written.
    pub body: &'a Expr,
    /// The test of the row, which contains no search. For `all`, it finds an exception.
    pub test: RelatedTest<'a>,
}

impl<'a> Search<'a> {
    /// The comparisons that each found row satisfies with a value of its own, so that an index can serve them.
    #[must_use]
    pub fn indexed(&self) -> Vec<(&'a Path, Comparison)> {
        let mut found = Vec::new();
        let mut open = vec![&self.test];
        while let Some(test) = open.pop() {
            match test {
                RelatedTest::All(parts) => open.extend(parts.iter().rev()),
                RelatedTest::Compares(value, comparison, _) | RelatedTest::Correlates(value, comparison, _)
                    if matches!(value.root, Root::Bound(_)) =>
                {
                    found.push((*value, *comparison));
                }
                _ => {}
            }
        }
        found
    }
}

impl<'a> RelatedTest<'a> {
    /// The test that a condition has this value. Fails with a part that has none of these forms.
    pub(crate) fn of(condition: &'a Expr, truth: bool) -> Result<Self, &'a Expr> {
        let chain = |is_all: bool, parts| if is_all == truth { Self::All(parts) } else { Self::Any(parts) };
        let each = |parts: &'a [Expr]| parts.iter().map(|part| Self::of(part, truth)).collect::<Result<_, _>>();

        Ok(match condition {
            _ if is_column(condition) => Self::Is(condition, truth),
            Expr::Quantified { all, entity, body } if !has_aggregate(body) => {
                let test = Self::of(body, !all)?;
                Self::Search(Box::new(Search { entity: *entity, exists: *all != truth, body, test }))
            }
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
        let (Expr::Path(value), Expr::Path(other)) = (left, right) else { return None };
        let compares = |comparison| {
            if other.root == Root::Input {
                Self::Compares(value, comparison, other)
            } else {
                Self::Correlates(value, comparison, other)
            }
        };

        match (&value.root, &other.root) {
            (Root::Input, Root::Input) => None,
            _ if value.root == Root::Input || (is_searched(&other.root) && !is_searched(&value.root)) => {
                Self::comparison(comparison.mirrored(), right, left)
            }
            _ if value.steps == [Step::Slot(Slot::State)] => None,
            // Every single value has an order in a query.
            _ if comparison == Comparison::Ne => Some(Self::Any([Comparison::Lt, Comparison::Gt].map(compares).into())),
            _ => Some(compares(comparison)),
        }
    }

    /// All parts but chains. Those of a search follow it.
    fn atoms(&self) -> Vec<&Self> {
        match self {
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(Self::atoms).collect(),
            Self::Search(search) => [vec![self], search.test.atoms()].concat(),
            Self::Is(..) | Self::Given(..) | Self::Compares(..) | Self::Correlates(..) => vec![self],
        }
    }

    /// Each stored value that is compared with a parameter, and that parameter.
    #[must_use]
    pub fn comparisons(&self) -> Vec<(&'a Path, &'a Path)> {
        let compared =
            |atom: &Self| if let Self::Compares(value, _, parameter) = *atom { Some((value, parameter)) } else { None };
        self.atoms().into_iter().filter_map(compared).collect()
    }

    /// The stored values that the statement compares.
    pub(super) fn values(&self) -> Vec<&'a Path> {
        let values = |atom: &Self| match *atom {
            Self::Compares(value, ..) => vec![value],
            Self::Correlates(searched, _, own) => vec![searched, own],
            _ => Vec::new(),
        };
        self.atoms().into_iter().flat_map(values).collect()
    }

    /// The searches.
    #[must_use]
    pub fn searches(&self) -> Vec<&Search<'a>> {
        let atoms = self.atoms().into_iter();
        atoms.filter_map(|atom| if let Self::Search(search) = atom { Some(&**search) } else { None }).collect()
    }

    /// The parts to which generated code refers by their index here. An SQL view has an [`Is`](Self::Is) of index `n`
    /// as `selvedge_test_n`.
    #[must_use]
    pub fn numbered(&self) -> Vec<&Self> {
        let is_numbered = |atom: &&Self| matches!(atom, Self::Is(..) | Self::Correlates(..) | Self::Search(_));
        self.atoms().into_iter().filter(is_numbered).collect()
    }
}

/// Returns true for the row that a search binds, and for those to which it refers.
#[must_use]
pub fn is_searched(root: &Root) -> bool {
    if let Root::Other(lookup) = root { is_searched(&lookup.key.root) } else { matches!(root, Root::Bound(_)) }
}

/// Returns true if a condition reads the row that a search binds.
#[must_use]
pub fn reads_searched_row(condition: &Expr) -> bool {
    condition.reads_root(&Root::Bound(0))
}

fn has_aggregate(condition: &Expr) -> bool {
    condition.contains(|part| Aggregate::of(part).is_some())
}

/// Returns true if one SQL view can compute a condition.
fn is_column(condition: &Expr) -> bool {
    let is_correlated = condition.reads_root(&Root::Row) && reads_searched_row(condition);
    !(condition.reads_input() || has_aggregate(condition) || is_correlated)
}

/// Conditions that all hold exactly if this one does, in the order of their evaluation.
pub(crate) fn parts(condition: &Expr) -> Vec<Expr> {
    let mut found = Vec::new();
    conjuncts(condition, true, &mut found);
    found.into_iter().map(|(part, truth)| if truth { part.clone() } else { not(part.clone()) }).collect()
}

/// One sentence for each query of which an index serves only a part. It names both parts.
#[must_use]
pub fn filter_notes(system: &System) -> Vec<String> {
    system.views.iter().filter_map(|view| filter_note(system, view)).collect()
}

fn filter_note(system: &System, view: &View) -> Option<String> {
    let query = view.query.as_ref()?;
    let tested = parts(query.related.as_ref()?);
    let printer = Printer::new(system).on(view.entity).with_inputs(&query.parameters);
    let quoted = |part: &Expr| format!("`{}`", printer.expr(part));

    let mut served = Vec::from_iter(query.tenant.map(|_| "the tenant".to_owned()));
    served.extend(parts(query.condition.as_ref()?).iter().filter(|part| !tested.contains(part)).map(quoted));
    let served = if served.is_empty() { "only".to_owned() } else { served.join(", ") + " and" };
    Some(format!(
        "the index of `{}` serves {served} the order; each row that it finds is tested for {}",
        view.name,
        tested.iter().map(quoted).collect::<Vec<_>>().join(" and ")
    ))
}
