//! The reasons for which an analysis ends without an invariant.

/// The reason for which an analysis at one precision is given up.
pub(super) enum Failure {
    /// The rows that seem reachable include one that breaks the rule to prove.
    GoalMayBreak,
    /// The analysis has used up the work that it is allowed.
    OutOfWork,
    /// The rows fall into too many cells.
    TooManyCells,
    /// A number does not fit into 64 bits.
    Overflow,
    /// A set of rows from which the analysis has to start is empty.
    NoRows,
}
