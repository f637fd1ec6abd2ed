//! Fixtures that the tests of several crates share.

pub mod generator;
mod programs;
mod released;
pub mod schedules;
pub mod systems;

pub use programs::{is_installed, skip};
pub use released::assert_takes_released_options;
