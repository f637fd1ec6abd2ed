//! The policies of the agent.

use super::diff::published;
use super::steady::steady;
use super::{Container, DesiredState, Memory, Plan, Version, WorkloadSpec};
use serde::{Deserialize, Serialize};

/// The rules by which the agent plans.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Policy {
    /// The agent as first published: it stops a container and then starts its successor.
    // The traces of release 0068c49 have the alias.
    #[serde(alias = "seed")]
    Published,
    /// Keeps a workload available. It starts a new container while the old one still runs, and drains the old one once
    /// the new one is healthy. If both need something exclusive (a port, a volume, a name), the old one ends first, one
    /// replica at a time. Of several containers in a slot it keeps a healthy one. It removes containers that were never
    /// started, and leaves paused ones alone.
    #[default]
    Steady,
}

impl Policy {
    /// Both policies.
    pub const ALL: [Self; 2] = [Self::Published, Self::Steady];

    /// The name on the command line and in traces.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Published => "published",
            Self::Steady => "steady",
        }
    }

    /// The policy with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|policy| policy.name() == name)
    }

    /// The policy's disadvantages in one sentence.
    #[must_use]
    pub fn cost(self) -> &'static str {
        match self {
            Self::Published => {
                "an update stops all containers of the workload before their successors start, so it is down for that time"
            }
            Self::Steady => {
                "during an update a workload has up to twice its containers; one with a port, volume or name is down one \
                 replica at a time"
            }
        }
    }

    /// Plans how to reach the desired state. Returns the plan, and the memory for the next round.
    ///
    /// The function is pure: the same arguments in the same order give the same result (RC-01).
    #[must_use]
    pub fn plan(self, desired: &DesiredState, actual: &[Container], memory: &Memory) -> (Plan, Memory) {
        match self {
            Self::Published => published(desired, actual, memory),
            Self::Steady => steady(desired, actual, memory),
        }
    }

    /// The version in the labels of a workload's containers. It depends only on the workload, so a change of one
    /// workload replaces no container of another (RD-4).
    #[must_use]
    pub fn version(self, _: &DesiredState, spec: &WorkloadSpec) -> Version {
        spec.version()
    }
}
