//! The lines of a trace as JSON. They do not contain the internal identity of a workload's content (RC-22).

use crate::{Call, Container, ContainerId, DesiredState, ImageRef, Policy, Version, Volume, WorkloadId, WorkloadSpec};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};
use std::sync::Arc;

/// The current format. Format 1, of release 0068c49, has no number and does not contain desired states.
pub(super) const FORMAT: u32 = 2;

/// One line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub(super) enum Line {
    /// An agent started, without memory.
    Agent {
        policy: Policy,
        #[serde(default = "first_format", deserialize_with = "known_format")]
        format: u32,
    },
    /// The desired state for the following rounds.
    Desired(LoggedState),
    /// A round started with this listing.
    Listed { desired: Version, containers: Vec<Container> },
    /// The listing failed with this error, so no round started.
    Unlisted { error: String },
    /// A call has returned.
    Called(Called),
}

fn first_format() -> u32 {
    1
}

fn known_format<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
    let format = u32::deserialize(deserializer)?;
    if format > FORMAT {
        return Err(Error::custom(format!(
            "{format} is newer than {FORMAT}, the newest that this release reads: read it with a later one"
        )));
    }
    Ok(format)
}

/// A call, and its error if it failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Called {
    #[serde(flatten)]
    pub(super) call: LoggedCall,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) error: Option<String>,
}

/// A call that changes something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "call", deny_unknown_fields, rename_all = "camelCase")]
pub(super) enum LoggedCall {
    EnsureImage { image: ImageRef },
    Create { workload: WorkloadId, replica: i32 },
    Stop { container: ContainerId },
    Drain { container: ContainerId },
    Restart { container: ContainerId },
}

impl From<&Call<'_>> for LoggedCall {
    fn from(call: &Call<'_>) -> Self {
        match *call {
            Call::Start(ref order) => Self::Create { workload: order.spec.id.clone(), replica: order.replica },
            Call::Roll { container, drains: true, .. } => Self::Drain { container: container.clone() },
            Call::Roll { container, .. } | Call::Stop(container) => Self::Stop { container: container.clone() },
            Call::Restart(container) => Self::Restart { container: container.clone() },
        }
    }
}

/// The fields of a desired state that the rules about plans read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct LoggedState {
    version: Version,
    workloads: Vec<LoggedWorkload>,
}

impl From<&DesiredState> for LoggedState {
    fn from(state: &DesiredState) -> Self {
        Self { version: state.version.clone(), workloads: state.workloads.iter().map(Into::into).collect() }
    }
}

impl From<LoggedState> for DesiredState {
    fn from(logged: LoggedState) -> Self {
        let workloads = logged.workloads.into_iter().map(Into::into).collect();
        Self { host: "".into(), version: logged.version, workloads }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct LoggedWorkload {
    id: WorkloadId,
    image: ImageRef,
    replicas: i32,
    #[serde(skip_serializing_if = "Option::is_none")]
    publish_port: Option<u16>,
    #[serde(skip_serializing_if = "Option::is_none")]
    container_name: Option<Arc<str>>,
    /// The names of the volumes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    volumes: Vec<Arc<str>>,
}

impl From<&WorkloadSpec> for LoggedWorkload {
    fn from(spec: &WorkloadSpec) -> Self {
        Self {
            id: spec.id.clone(),
            image: spec.image.clone(),
            replicas: spec.replicas,
            publish_port: spec.publish_port,
            container_name: spec.container_name.clone(),
            volumes: spec.volumes.iter().map(|volume| Arc::clone(&volume.name)).collect(),
        }
    }
}

impl From<LoggedWorkload> for WorkloadSpec {
    fn from(logged: LoggedWorkload) -> Self {
        Self {
            publish_port: logged.publish_port,
            container_name: logged.container_name,
            volumes: logged.volumes.into_iter().map(|name| Volume { name, target: "".into() }).collect(),
            ..Self::new(logged.id.as_str(), logged.image.as_str(), logged.replicas)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Line;

    #[test]
    fn each_kind_of_line_is_written_as_it_is_read() {
        for text in [
            r#"{"agent":{"format":2,"policy":"published"}}"#,
            r#"{"desired":{"version":"1","workloads":[{"id":"a","image":"a:1","replicas":1}]}}"#,
            r#"{"desired":{"version":"1","workloads":[{"containerName":"n","id":"a","image":"a:1","publishPort":80,"replicas":1,"volumes":["v"]}]}}"#,
            r#"{"listed":{"containers":[{"egg":"e","healthy":false,"id":"c","legacy":true,"replica":0,"restartCount":0,"state":"pending","workload":"a"}],"desired":"1"}}"#,
            r#"{"listed":{"containers":[{"egg":"e","healthy":false,"id":"c","image":"a:1","imageVolumes":true,"legacy":false,"paused":true,"publishedPort":80,"replica":1,"restartCount":2,"state":"unknown","trouble":"t","version":"f","workload":"a"}],"desired":"1"}}"#,
            r#"{"unlisted":{"error":"down"}}"#,
            r#"{"called":{"call":"ensureImage","error":"none","image":"a:1"}}"#,
            r#"{"called":{"call":"create","replica":0,"workload":"a"}}"#,
            r#"{"called":{"call":"stop","container":"c"}}"#,
            r#"{"called":{"call":"drain","container":"c"}}"#,
            r#"{"called":{"call":"restart","container":"c"}}"#,
        ] {
            let line: Line = selvedge_json::from_str(text).unwrap();
            assert_eq!(serde_json::json!(line).to_string(), text);
            assert!(selvedge_json::from_str::<Line>(&text.replacen(":{", r#":{"other":1,"#, 1)).is_err(), "{text}");
        }
    }
}
