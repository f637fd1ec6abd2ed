//! The command `selvedge` and its tools, on top of the model checker in [`selvedge_engine`].
//!
//! The tests of a crate that declares a lifecycle need only `selvedge-engine`. With this crate it also gets the whole
//! command line for its own systems:
//!
//! ```no_run
//! use selvedge_checker::{cli, system};
//! use std::process::ExitCode;
//!
//! fn main() -> ExitCode {
//!     let agents = system!("agents", selvedge_model::loom_agent::LoomAgents, "../model/src/loom_agent.rs");
//!     cli::run(&[agents], std::env::args_os())
//! }
//! ```
//!
//! [`cli::run`] and [`system!`] are all that this crate exports.

#[doc(hidden)]
pub mod __private;
pub mod cli;
mod conform;
mod diff;
mod explorer;
mod init;
mod inputs;
mod lsp;
mod migrate;
mod mutants;
mod pairing;
mod sync;

#[doc(inline)]
pub use selvedge_engine::system;
