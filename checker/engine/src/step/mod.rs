//! One step of a run, which the system under check and the interpreter execute in lock-step.
//!
//! All methods execute their steps here, and this module evaluates the rules on them. So a method only chooses steps.

mod actions;
mod asynchronous;
pub(crate) mod clock;
mod lockstep;

pub use lockstep::Lockstep;
pub(crate) use lockstep::Successor;
