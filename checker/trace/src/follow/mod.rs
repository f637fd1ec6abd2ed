//! Follows the lines of a log, and keeps the runs of the declaration that explain them so far.
//!
//! An *explanation* is a way in which the declared system may have produced the lines so far. A line that fits none is
//! *unexplained*, and *accuses* the logged program. Considering too many explanations can only miss a fault, whereas
//! losing the true one would accuse a correct program. So a search that may have lost it reports a doubt instead.
//!
//! ```text
//! search, order (the possible explanations) -> track (one of them, with its knowledge of the rows)
//!        explain, whole_step (steps that lead to a row) -> symbolic
//!        judge, standing (the declared rules) -> index
//!        why (the reason for an unexplained line)
//! chronology, timeline, messages (instants that go back, timers and deliveries)
//! ```

pub(crate) mod chronology;
pub(crate) mod explain;
mod finding;
pub(crate) mod index;
pub(crate) mod judge;
pub(crate) mod knowledge;
pub(crate) mod messages;
pub(crate) mod moves;
mod order;
pub(crate) mod search;
pub(crate) mod standing;
pub(crate) mod symbolic;
pub(crate) mod timeline;
pub(crate) mod track;
mod whole_step;
pub(crate) mod why;

pub use finding::Broken;
pub(crate) use finding::LogFinding;
