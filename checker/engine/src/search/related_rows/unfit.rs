//! The error that ends one attempt to search. It can arise at any depth of calls, and `attempts` handles it.

use crate::search::related_rows::identities::RowKey;
use crate::search::related_rows::symmetry::SymmetryMode;

/// The reason why the search cannot go on.
#[derive(Debug)]
pub(super) enum Unfit {
    /// A step created rows whose identities the search does not know. It can start again with them.
    NewIdentities(Vec<RowKey>),
    /// The system breaks an assumption of the search, or has too many identities. The engine then searches without a
    /// cache.
    System,
    /// The search has to start again with another use of symmetry reduction.
    Symmetry(SymmetryMode),
}
