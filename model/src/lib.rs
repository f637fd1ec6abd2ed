//! The systems declared in Selvedge. The daemons that run two of them are crates of their own, and are re-exported.

pub mod container;
pub mod loom_agent;

pub use selvedge_host as host;
pub use selvedge_host::worker_deployment;
pub use selvedge_reconcile as reconcile;
