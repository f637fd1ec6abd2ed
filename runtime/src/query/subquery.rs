//! The description of `some` and `all` in a query.

use super::layout::{Comparison, RelatedTest};

/// The test that an SQL view has a certain row, or has none.
#[derive(Debug)]
pub struct Subquery {
    /// The index of the query.
    pub query: usize,
    /// The number of the [`RelatedTest::Column`] that stands for this test.
    pub number: usize,
    /// The SQL view. Its columns continue the numbers of the query's own view.
    pub sql_view: &'static str,
    /// True if there must be such a row.
    pub exists: bool,
    /// The condition on the row.
    pub test: RelatedTest,
    /// The parts of that condition which read both rows.
    pub correlations: &'static [Correlation],
}

/// The comparison of a value of a searched row with one of the query's row.
#[derive(Debug)]
pub struct Correlation {
    /// The number of the [`RelatedTest::Column`] that stands for it.
    pub number: usize,
    /// The index of the left operand among the values of the query.
    pub searched: usize,
    /// The operator.
    pub comparison: Comparison,
    /// The index of the right operand.
    pub own: usize,
}
