//! The examples that are compiled into the command `selvedge`, the checker of controllers, and the replay of paths.
//!
//! It is a part of `selvedge-checker`, and its paths may change in any release.

mod built_in;
mod causes;
pub mod controller;
pub mod example;
pub mod replay;

pub use built_in::EXAMPLES;
