//! The systems that are compiled into the command `selvedge`, their checks, and the replay of their paths.
//!
//! Use these modules through `selvedge-checker`. Only its paths are stable.

mod causes;
pub mod check;
pub mod controller;
pub mod examples;
pub mod replay;
pub mod systems;
