//! Messages for operators about containers that differ from the desired state.

use super::{Container, ContainerId, ContainerState, DesiredState, Memory, Policy, WorkloadId, WorkloadSpec};
use std::fmt;

/// A problem that keeps a workload from its desired state. Each round reports it until it is solved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// The workload.
    pub workload: WorkloadId,
    /// The slot.
    pub replica: i32,
    /// The container.
    pub container: ContainerId,
    /// A description.
    pub text: String,
    /// True if a user may have to act. Otherwise the problem solves itself.
    pub is_problem: bool,
}

impl fmt::Display for Remark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{} ({:.12}) {}", self.workload, self.replica, self.container, self.text)
    }
}

impl Policy {
    /// Lists the problems that the plan of this round does not solve. `memory` is the one returned with the plan.
    #[must_use]
    pub fn remarks(self, desired: &DesiredState, listed: &[Container], memory: &Memory) -> Vec<Remark> {
        let mut remarks = Vec::new();
        for spec in desired.distinct() {
            let of_workload: Vec<_> = listed.iter().filter(|container| container.workload == spec.id).collect();
            let version = spec.version();
            for container in &of_workload {
                let is_old = container.legacy || container.is_stale(&spec.image, &version);
                let beside = of_workload.iter().filter(|other| other.id != container.id);
                let serves_beside = beside.clone().any(|other| other.replica == container.replica && other.serves());
                let text = self.remark(spec, container, is_old, memory);
                let text = text.map(|text| match (is_old, serves_beside) {
                    (false, true) => format!("{text}; the update waits for it, and the old container serves on"),
                    _ => text,
                });
                remarks.extend(text.map(|text| Remark {
                    workload: spec.id.clone(),
                    replica: container.replica,
                    container: container.id.clone(),
                    text,
                    is_problem: container.trouble.is_some()
                        || !matches!(container.state, ContainerState::Starting | ContainerState::Running)
                        || container.failed()
                        || !is_old && container.serves(),
                }));
            }
        }
        remarks
    }

    fn remark(self, spec: &WorkloadSpec, container: &Container, is_old: bool, memory: &Memory) -> Option<String> {
        let trouble = container.trouble.as_ref().map_or(String::new(), |trouble| format!(": {trouble}"));
        if container.paused {
            return Some("is paused, and left alone until somebody resumes it".to_owned());
        }
        match container.state {
            ContainerState::Pending if self == Self::Published && !is_old => {
                Some("was created and never started; the policy `published` leaves it so: remove it by hand".to_owned())
            }
            ContainerState::Starting => Some(format!("does not serve yet{trouble}")),
            _ if container.failed() => {
                let what = if container.state == ContainerState::Running { "is unhealthy" } else { "has ended" };
                let next = match memory.restarts(&container.id) {
                    (0, _) => String::new(),
                    (count, 0) => format!("; restarts of late: {count}"),
                    (count, pause) => {
                        format!("; restarts of late: {count}, the next one in {pause} rounds at the earliest")
                    }
                };
                Some(format!("{what}{trouble}{next}"))
            }
            ContainerState::Running if is_old && container.serves() && self == Self::Steady => {
                Some("is of an earlier version, and serves until it can be replaced".to_owned())
            }
            ContainerState::Running if spec.publish_port != container.published_port && !is_old => {
                let port = spec.publish_port?;
                Some(format!("serves, but the port {port} of the host does not lead to it: its network publishes none"))
            }
            _ => None,
        }
    }
}
