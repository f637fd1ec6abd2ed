//! Guesses for a proof that one row makes progress towards the goal of a liveness rule.
//!
//! | module | job |
//! |---|---|
//! | `measures` | the numbers that may fall while the row waits, such as `total - done` |
//! | `flags` | the expressions with few values by which the proof tells rows apart |
//! | `facts` | the conditions that may be true of each reachable row |
//! | `row_sets` | the sets of other rows for which it may wait |
//! | `instants` | the limits of its stored instants |
//!
//! The solver tests each guess, but `measures` is trusted to leave out the numbers that grow with the clock.

mod facts;
mod flags;
mod instants;
mod measures;
mod row_sets;

pub use facts::{facts, facts_of_rows};
pub use flags::{flags, row_comparisons};
pub use instants::instants_until;
pub use measures::{Measure, measures};
pub use row_sets::{RowSet, row_sets};
