//! The systems declared in Selvedge. The daemons that run two of them are crates of their own, and are re-exported.
//!
//! `worker_deployment.rs` in this folder is only a link, for saved reports and command lines that name that path.

pub mod container;
pub mod loom_agent;

pub use selvedge_host as host;
pub use selvedge_host::worker_deployment;
pub use selvedge_reconcile as reconcile;
