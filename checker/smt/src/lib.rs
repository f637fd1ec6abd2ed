//! Writes the questions that proofs ask an SMT solver, and guesses invariants.
//!
//! The solver needs far longer for a question than this code, so a release build of the command does not optimise it.
//! Only `selvedge-engine` uses this crate. All its items may change in any release.

#![doc(hidden)]
#![allow(
    clippy::must_use_candidate,
    clippy::return_self_not_must_use,
    reason = "only the engine calls these functions"
)]

pub mod encoding;
pub mod guesses;
