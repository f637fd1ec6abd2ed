//! Three systems that are declared with Selvedge: a `LoomAgent`, a container, and a `WorkerDeployment`.

pub mod container;
pub mod loom_agent;
pub mod worker_deployment;
