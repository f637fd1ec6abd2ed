//! An explicit-state model checker for lifecycles declared with `selvedge::lifecycle!`.
//!
//! Starting from an empty store, the checker executes every command of a *bound* (a finite set of identities and input
//! values) in every reachable system state. It executes each step with the generated code and with an independent
//! interpreter of the declaration, reports any difference, and evaluates the built-in rules and the declared ones.
//! Reports call a system state a *world*, because *state* means the lifecycle state of one row.
//!
//! A test of the crate that declares the lifecycle is one line:
//!
//! ```
//! use selvedge_engine::system;
//!
//! system!("agents", selvedge_model::loom_agent::LoomAgents, "../../model/src/loom_agent.rs").assert_holds("s");
//! ```
//!
//! | module | content |
//! |---|---|
//! | [`check`] | the plan, which orders the methods and joins their evidence |
//! | [`subject`] | the system under check: generated code, or the interpreter alone |
//! | [`search`] | breadth-first search, and two faster searches that use how rows depend on each other |
//! | [`state_graph`] | the worlds found, with their shortest paths |
//! | [`rules`] | the built-in rules, and the evaluation of every rule on a world or a step |
//! | `liveness` | rules over infinite runs: fair cycles, lasso counterexamples |
//! | `zones` | the search for declarations with time |
//! | [`unbounded`] | checks for every value and any number of rows |
//! | [`checklist`], [`verdict`], [`report`] | the result, and its formats |
//! | `model` | a generated store as a model of stateright (feature `stateright`) |
//! | [`interactive`] | a session in which a person chooses the steps |
//! | [`random_testing`] | generated code driven by random commands, beyond every bound |

mod bounded;
pub mod check;
mod generated_system;
pub mod interactive;
#[doc(hidden)]
pub mod internal;
pub mod limits;
mod liveness;
pub mod memory;
#[cfg(feature = "stateright")]
pub mod model;
mod options;
mod plan;
pub mod progress;
pub mod random_testing;
mod random_values;
pub mod report;
pub mod rules;
pub mod search;
pub mod state_graph;
pub mod subject;
#[doc(hidden)]
pub mod support;
pub mod task;
pub mod unbounded;
mod zones;

pub use generated_system::GeneratedSystem;
#[doc(inline)]
pub use selvedge_report::{checklist, declaration, verdict};
#[cfg(feature = "stateright")]
pub use stateright;
