//! Fixtures that the tests of several crates share.

mod programs;
pub mod schedules;
pub mod systems;

pub use programs::{is_installed, skip};
