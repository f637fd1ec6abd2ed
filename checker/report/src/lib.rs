//! The input and the result of a check: a declaration with its text, verdicts, and the report with its text.
//!
//! This code runs once for a check, so a release build of the command does not optimise it. Only the few functions that
//! searches call in every step are `#[inline]`, so that they are compiled with the engine.
//!
//! It is a part of `selvedge-engine`, and its own paths may change in any release.

pub mod checklist;
pub mod declaration;
mod engine_choice;
pub mod numbers;
pub mod report;
pub mod rules;
pub mod steps;
pub mod stop;
pub mod verdict;

pub use engine_choice::EngineChoice;
