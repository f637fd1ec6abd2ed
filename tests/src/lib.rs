//! The harness and the fixtures that the tests of several crates share.

pub mod compiled;
mod expected;
pub mod generator;
mod process;
mod programs;
pub mod rounds;
pub mod schedules;
mod scratch;
pub mod systems;
mod variables;

pub use expected::{assert_expected, is_blessing};
pub use process::{Ran, Running, command, send_signal};
pub use programs::{OptionalProgram, ask_for, skip};
pub use scratch::Scratch;
pub use variables::{first_seed, is_long_run, scaled};
