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
//! | module | command |
//! |---|---|
//! | [`cli`] | the command line itself |
//! | [`conform`] | `selvedge conform`: another implementation against the declaration |
//! | [`controller`] | `selvedge check reconcile`: a controller in the loop with its system |
//! | [`diff`] | `selvedge diff`: two declarations compared |
//! | [`logs`] | `selvedge trace`: logs of running systems against the declaration |
//! | [`lsp`] | `selvedge lsp`: the language server |
//! | [`migrate`] | `selvedge migrate`: the rules of a new version on the rows of the old one |
//! | [`replay`] | `selvedge replay`: saved paths executed again |
//! | [`init`] | `selvedge init`: new crates |
//! | [`mutants`] | `selvedge mutants`: faults planted in a system, which the rules must find |
//! | [`explorer`] | `selvedge explore`: interactive exploration in a browser |

pub mod cli;
pub mod conform;
pub mod diff;
pub mod explorer;
pub mod init;
mod inputs;
pub mod lsp;
pub mod migrate;
pub mod mutants;
mod pairing;
mod sync;

#[doc(hidden)]
pub use selvedge_engine as engine;
#[doc(inline)]
pub use selvedge_systems::{check, controller, replay, systems};
#[doc(inline)]
pub use selvedge_trace::logs;

/// Creates a [`NamedSystem`](crate::systems::NamedSystem) for [`cli::run`](crate::cli::run) in the crate that declares
/// it, from a name for the command line, the store that `lifecycle!` generated, and the declaring file relative to the
/// crate's root.
///
/// ```
/// use selvedge_checker::{system, systems::NamedSystem};
///
/// const AGENTS: NamedSystem = system!("agents", selvedge_model::loom_agent::LoomAgents, "../model/src/loom_agent.rs");
/// AGENTS.assert_holds("s");
/// ```
#[macro_export]
macro_rules! system {
    ($name:literal, $store:path, $file:literal) => {
        $crate::systems::NamedSystem::new($crate::engine::system!($name, $store, $file))
    };
}
