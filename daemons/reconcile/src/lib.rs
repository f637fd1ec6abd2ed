//! A host agent that compares the desired workloads with the existing containers, and converges.
//!
//! [`Policy::plan`] is the comparison, a pure function. Its [`Plan`] lists the containers to start, stop, restart or
//! roll. [`diff`] is the policy `Published`, which follows the published description of the agent. Numbers such as
//! RC-07 refer to the agent's rules; each rule has a test with its number in the name. RD-1 to RD-9 are defects of that
//! description. [`Policy::apply`] carries out a plan on an [`Engine`], and [`Agent::converge`] executes a whole round.

mod agent;
mod apply;
mod blob_id;
mod container;
mod desired;
mod diff;
#[cfg(feature = "docker")]
pub mod docker;
mod engine;
mod failure;
#[cfg(feature = "docker")]
mod feasible;
#[cfg(feature = "docker")]
mod file;
mod grouping;
mod memory;
mod names;
mod plan;
mod policy;
#[cfg(feature = "docker")]
pub mod program;
#[cfg(feature = "docker")]
mod relaxed;
mod remarks;
mod rules;
mod steady;
pub mod trace;
mod version;

pub use agent::{Agent, Round};
pub use blob_id::BlobId;
pub use container::{Container, ContainerState};
pub use desired::{DesiredState, Limits, Volume, WorkloadSpec};
pub use diff::diff;
pub use engine::{Call, Engine, Order, Others};
pub use failure::{Failures, RoundError, StepFailure};
pub use memory::Memory;
pub use names::{ContainerId, EggId, HostId, ImageRef, Version, WorkloadId};
pub use plan::{Action, Plan, Step};
pub use policy::Policy;
pub use remarks::Remark;
pub use rules::{Broken, Rule};
