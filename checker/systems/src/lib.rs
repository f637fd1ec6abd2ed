//! The systems that are compiled into the command `selvedge`, their checks, and the replay of their paths.
//!
//! Use these modules through `selvedge-checker`. Only its paths are stable.

mod causes;
pub mod check;
pub mod controller;
#[doc(hidden)]
pub mod internal;
pub mod replay;
pub mod systems;
