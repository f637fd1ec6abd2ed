//! Reads a desired state from JSON, strictly and with the published names.

mod values;

use super::relaxed::relaxed;
use super::{BlobId, DesiredState, EggId, HostId, ImageRef, Limits, Version, Volume, WorkloadId, WorkloadSpec};
use selvedge::wire::WireError;
use serde::Deserialize;
use std::sync::Arc;
use values::{ADDRESSES, Env, Filled, Flag, Image, Label, Limit, NamePart, Number, Path, Port, PublishAddress};

/// The maximum number of replicas. A larger number is probably a typing error.
const MAX_REPLICAS: i32 = 10_000;

impl DesiredState {
    /// Reads a desired state from a file in UTF-8, or in UTF-16 with a byte order mark.
    ///
    /// # Errors
    /// As [`from_json`](Self::from_json), and if the file is no text.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, WireError> {
        Self::from_json(&selvedge_json::text_of(bytes)?)
    }

    /// Reads a desired state from JSON, which may contain comments and commas after the last item.
    ///
    /// Negative replicas are an error, although a plan counts them as 0 (RC-05).
    ///
    /// # Errors
    /// If the text is invalid JSON, such as an incomplete file, is no desired state, or is one that no host can run.
    /// The error contains the path to the wrong value.
    pub fn from_json(text: &str) -> Result<Self, WireError> {
        let file: DesiredFile = selvedge_json::from_str(&relaxed(text))?;

        let mut workloads = Vec::new();
        for (index, entry) in file.workloads.into_iter().enumerate() {
            entry.check().map_err(|error| error.at_index(index).under("workloads"))?;
            workloads.push(entry.into());
        }

        let state = Self { host: HostId::new(file.host), version: Version::new(file.version), workloads };
        state.check()?;
        Ok(state)
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DesiredFile {
    host: Filled,
    version: Label,
    workloads: Vec<WorkloadEntry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct WorkloadEntry {
    id: NamePart,
    egg: Option<Filled>,
    blob: Option<Filled>,
    image: Image,
    replicas: Number<i32>,
    port: Option<Port>,
    publish_port: Option<Port>,
    publish_address: Option<PublishAddress>,
    #[serde(default)]
    hostnames: Vec<Filled>,
    #[serde(default)]
    env: Env,
    health_check_path: Option<Path>,
    #[serde(default)]
    limits: LimitsEntry,
    #[serde(default)]
    volumes: Vec<VolumeEntry>,
    container_name: Option<NamePart>,
    stop_timeout: Option<Number<u32>>,
    start_period: Option<Number<u32>>,
    revision: Option<Label>,
}

impl WorkloadEntry {
    /// Checks the fields that need each other, and the number of replicas.
    fn check(&self) -> Result<(), WireError> {
        let refuse = |field, message: &str| Err(WireError::new(message).under(field));

        if self.port.is_none() && self.publish_port.is_some() {
            return refuse("publishPort", "needs a `port` beside it");
        }
        if self.port.is_none() && self.health_check_path.is_some() {
            return refuse("healthCheckPath", "needs a `port` beside it");
        }
        if self.publish_port.is_some() && self.publish_address.is_none() {
            return refuse("publishPort", &format!("needs a `publishAddress` beside it: {ADDRESSES}"));
        }
        if self.publish_port.is_none() && self.publish_address.is_some() {
            return refuse("publishAddress", "needs a `publishPort` beside it");
        }
        if self.replicas.0 > MAX_REPLICAS {
            return refuse("replicas", &format!("more than {MAX_REPLICAS} replicas"));
        }
        Ok(())
    }
}

impl From<WorkloadEntry> for WorkloadSpec {
    fn from(entry: WorkloadEntry) -> Self {
        let id: Arc<str> = entry.id.into();
        Self {
            egg: EggId::new(entry.egg.map_or_else(|| Arc::clone(&id), Into::into)),
            blob: BlobId::new(entry.blob.map_or_else(|| Arc::clone(&id), Into::into)),
            id: WorkloadId::new(id),
            image: ImageRef::new(entry.image),
            replicas: entry.replicas.0,
            port: entry.port.map(|port| port.0),
            publish_port: entry.publish_port.map(|port| port.0),
            publish_address: entry.publish_address.and_then(|address| address.0),
            hostnames: entry.hostnames.into_iter().map(Into::into).collect(),
            env: entry.env.0,
            health_check_path: entry.health_check_path.map(Into::into),
            limits: entry.limits.into(),
            volumes: entry.volumes.into_iter().map(Into::into).collect(),
            container_name: entry.container_name.map(Into::into),
            stop_timeout: entry.stop_timeout.map(|seconds| seconds.0),
            start_period: entry.start_period.map(|seconds| seconds.0),
            revision: entry.revision.map(Into::into),
        }
    }
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct LimitsEntry {
    memory_mb: Option<Limit>,
    cpu_floor: Option<Limit>,
    cpu_burst: Option<Limit>,
    pids_limit: Option<Limit>,
    read_only_rootfs: Option<Flag>,
    #[serde(default)]
    dropped_caps: Vec<Filled>,
}

impl From<LimitsEntry> for Limits {
    fn from(entry: LimitsEntry) -> Self {
        Self {
            memory_mb: entry.memory_mb.map(|limit| limit.0),
            cpu_floor: entry.cpu_floor.map(|limit| limit.0),
            cpu_burst: entry.cpu_burst.map(|limit| limit.0),
            pids_limit: entry.pids_limit.map(|limit| limit.0),
            read_only_rootfs: entry.read_only_rootfs.is_some_and(|flag| flag.0),
            dropped_caps: entry.dropped_caps.into_iter().map(Into::into).collect(),
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct VolumeEntry {
    name: NamePart,
    target: Path,
}

impl From<VolumeEntry> for Volume {
    fn from(entry: VolumeEntry) -> Self {
        Self { name: entry.name.into(), target: entry.target.into() }
    }
}
