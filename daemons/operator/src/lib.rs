//! The Kubernetes operator of `LoomAgent`. `docs/operator.md` describes how to use it.
//!
//! ```text
//! watch -> reconcile: agent (read) -> provision (check, children) -> observe -> decide -> status (write) -> events
//! ```
//!
//! Any number of operators may run at once, and each may be killed at any time. The name of a child follows from the uid
//! and the generation of its agent, so only one creation succeeds. A status is written only over the version of the agent
//! from which it was computed.

mod agent;
pub mod api;
mod check;
pub mod children;
pub mod decide;
mod endpoints;
mod events;
pub mod manifests;
mod metrics;
mod observe;
mod operator;
mod pod;
mod provision;
mod reconcile;
mod status;
pub mod watch;

pub use operator::{Settings, run};

/// The name of the program, of its field manager, and of the objects that install it.
pub const NAME: &str = "selvedge-operator";
