//! The lifecycles of a `LoomAgent` and of a container, without the daemons that `selvedge-model` adds.

// `worker_deployment.rs` in this folder is not compiled. Saved reports and command lines name that path.
pub mod container;
pub mod loom_agent;
