//! An explicit-state model checker for lifecycles declared with `selvedge::lifecycle!`.
//!
//! Suppose that the file `doc/order.life` of your crate has this declaration:
//!
//! ```text
#![doc = include_str!("../doc/order.life")]
//! ```
//!
//! One line in a test checks its rule and the generated code. If a rule is violated, it panics with a path that shows it.
//!
//! ```
//! mod order {
//!     selvedge::lifecycle!(file = "doc/order.life");
//! }
//!
//! selvedge_engine::system!("order", order::OrderStore, "doc/order.life").assert_all_hold();
//! ```
//!
//! | feature | effect |
//! |---|---|
//! | `solver` (default) | adds proofs by induction, which use the program Z3 if it is installed |
//! | `shared-spec` | lets the macro and the checker share one build of the parser, so the first `cargo test` is faster |
//! | `stateright` | adds the module `model` |
//!
//! Starting from an empty store, the checker executes every command of a *bound* (a finite set of identities and input
//! values) in every reachable system state. It executes each step with the generated code and with an independent
//! interpreter of the declaration, reports any difference, and evaluates the built-in rules and the declared ones.
//! Reports call a system state a *world*, because *state* means the lifecycle state of one row.
//!
//! The modules form layers, and each imports only those above it in this table.
//!
//! | layer | modules | content |
//! |---|---|---|
//! | steps | [`subject`] | the system under check: generated code, or the interpreter alone |
//! | | [`state_graph`] | the worlds found, with their shortest paths |
//! | | [`rules`], `step` | the built-in rules; one step in lock-step, and the evaluation of every rule on it |
//! | | `liveness` | rules over infinite runs: fair cycles, lasso counterexamples |
//! | | [`checklist`], [`verdict`], [`report`] | the result, and its formats |
//! | within a bound | [`search`] | breadth-first search, and two faster searches that use how rows depend on each other |
//! | | `zones` | the search for declarations with time |
//! | without a bound | `simulation`, `evidence` | runs on the interpreter; the record that the next three share |
//! | | `runs`, `cutoff`, `induction` | random runs; proofs by a few rows; proofs by a solver |
//! | | `derived_bounds` | bounds that the user has not declared |
//! | plan | [`check`], [`unbounded`] | the order of the methods, and the verdict from their evidence |
//! | other uses | `comparison` | the test that generated code does what its declaration says |
//! | | [`interactive`] | a session in which a person chooses the steps |
//! | | `model` | a generated store as a model of stateright (feature `stateright`) |
//! | | [`random_testing`] | generated code driven by random commands, beyond every bound |

mod bounded;
pub mod check;
mod comparison;
mod cutoff;
mod derived_bounds;
mod engines;
mod entity_reads;
mod evidence;
mod explored;
mod generated_system;
#[cfg(feature = "solver")]
mod induction;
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
mod runs;
pub mod search;
mod simulation;
pub mod state_graph;
mod step;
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
