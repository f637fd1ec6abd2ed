//! Guesses the auxiliary invariants of a proof. No guess need be true: the engine tests and then proves each.

pub mod candidates;
pub mod equations;
pub mod merging;
pub mod restated;
pub mod templates;
pub mod terms;
pub mod units;
