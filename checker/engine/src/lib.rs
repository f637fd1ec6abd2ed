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
//! | `export` | adds the test that an exported file is up to date |
//! | `shared-spec` | lets the macro and the checker share one build of the parser, so the first `cargo test` is faster |
//! | `stateright` | adds the module `model` |
//!
//! Starting from an empty store, the checker executes every command of a *bound* (a finite set of identities and input
//! values) in every reachable system state. It executes each step with the generated code and with an independent
//! interpreter of the declaration, reports any difference, and evaluates the built-in rules and the declared ones.
//! Reports call a system state a *world*, because *state* means the lifecycle state of one row.
//!
//! | item | use |
//! |---|---|
//! | [`system!`], [`GeneratedSystem`] | the checks of a generated store, as assertions |
//! | [`machine!`] | the same for a standalone machine |
//! | [`CheckPlan`], [`Options`], [`Report`] | the same checks, with the result as a value |
//! | `model` | a generated store as a model of stateright |
//! | [`random_testing`] | generated code driven by random commands, beyond every bound |

#[doc(hidden)]
pub mod __private;
mod bounded;
mod check;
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
mod interactive;
mod ledger;
mod limits;
mod liveness;
mod memory;
#[cfg(feature = "stateright")]
pub mod model;
mod options;
mod plan;
mod probe;
mod progress;
pub mod random_testing;
mod random_values;
mod report;
mod rules;
mod runs;
mod search;
mod simulation;
mod state_graph;
mod step;
mod subject;
mod support;
mod task;
mod waiting;
mod zones;

pub use generated_system::GeneratedSystem;
pub use options::Options;
pub use plan::CheckPlan;
#[doc(inline)]
pub use selvedge_report::{report::Report, verdict::Verdict};
#[cfg(feature = "stateright")]
pub use stateright;

use selvedge_report::verdict;

/// A declaration with the text that it was read from.
pub mod declaration {
    #[doc(inline)]
    pub use selvedge_report::declaration::{CommandError, Declaration};
}
