//! Comparisons of records, and keys that are built of their fields.
//!
//! The analysis expands `a == b` to the comparisons of the fields, so every consumer of conditions can evaluate it without
//! knowing of it. Their chain has the origin [`ChainOrigin::Records`], so the printer and the storage can treat it as
//! one comparison.
//!
//! Only a built key has a form of its own: as a search over rows, it could not give a value or create a row.

use super::{Chain, ChainOrigin, Comparison, Expr, Path, Root, Step};

/// `left == right` or `left != right`, for two records that are present.
#[derive(Debug, PartialEq, Eq)]
pub struct RecordComparison {
    /// `==` or `!=`.
    pub comparison: Comparison,
    /// The record before the operator.
    pub left: Path,
    /// The record after it.
    pub right: Path,
}

impl Expr {
    /// Joins the comparisons of fields: all must be equal for `==`, and one must differ for `!=`.
    #[must_use]
    pub fn of_field_comparisons(comparison: Comparison, parts: Vec<Self>, origin: ChainOrigin) -> Self {
        let chain = Chain { parts, origin };
        if comparison == Comparison::Eq { Self::All(chain) } else { Self::Any(chain) }
    }

    /// The two records that this condition compares. Returns `None` for any other condition, also for a seeded fault
    /// that has changed the comparison of one field.
    #[must_use]
    pub fn as_record_comparison(&self) -> Option<RecordComparison> {
        let (Self::All(fields) | Self::Any(fields)) = self else { return None };
        if fields.origin != ChainOrigin::Records {
            return None;
        }

        let comparison = if matches!(self, Self::All(_)) { Comparison::Eq } else { Comparison::Ne };
        let mut wholes = fields.iter().enumerate().map(|(index, field)| field.records_of_field(index));
        let first = wholes.next()??;
        (first.comparison == comparison && wholes.all(|whole| whole.as_ref() == Some(&first))).then_some(first)
    }

    /// The operator and the operands of a comparison as it was written, of scalars or of records.
    #[must_use]
    pub fn as_comparison(&self) -> Option<(Comparison, [Self; 2])> {
        if let Self::Compare(comparison, left, right) = self {
            return Some((*comparison, [(**left).clone(), (**right).clone()]));
        }
        self.as_record_comparison().map(|it| (it.comparison, [it.left, it.right].map(Self::Path)))
    }

    /// The two records whose fields with this index the condition compares.
    fn records_of_field(&self, index: usize) -> Option<RecordComparison> {
        let (comparison, [Self::Path(mut left), Self::Path(mut right)]) = self.as_comparison()? else { return None };
        let last_steps = [left.steps.pop(), right.steps.pop()];
        (last_steps == [Some(Step::Field(index)); 2]).then_some(RecordComparison { comparison, left, right })
    }
}

impl Path {
    /// The fields of the key, if the path stands for an [`Expr::Record`].
    #[must_use]
    pub fn built_key(&self) -> Option<&[Option<Expr>]> {
        match &self.root {
            Root::Key(_, key) if let Expr::Record(_, fields) = &**key => Some(fields),
            _ => None,
        }
    }
}
