//! The systems declared in Selvedge, and the daemons that run two of them. All are re-exported from other crates.

pub use selvedge_host as host;
pub use selvedge_host::worker_deployment;
pub use selvedge_lifecycles::{container, loom_agent};
pub use selvedge_reconcile as reconcile;
