//! Builds the engine's request for a new container.

use super::settings::with_value;
use super::{DockerEngine, Driver, Labels, Mounts};
use crate::{HostId, Limits, Order, Volume, WorkloadSpec};
use bollard::models::{
    ContainerCreateBody, EndpointSettings, HealthConfig, HostConfig, Mount, MountType, NetworkingConfig, PortBinding,
};
use std::collections::BTreeMap;

/// Nanoseconds in a second.
const SECOND: i64 = 1_000_000_000;

/// Nanoseconds of processor time for a thousandth of a processor.
const MILLI_CPU: i64 = 1_000_000;

/// The weight of one whole processor in the engine's API.
const SHARES: i64 = 1024;

/// Bytes in a mebibyte.
const MEBIBYTE: i64 = 1024 * 1024;

/// The seconds that a container has to show that it works, unless its workload says otherwise.
pub(super) const START_PERIOD: u32 = 120;

/// The body of the request. `mounts` are the volumes that only the image declares.
pub(super) fn body(order: &Order<'_>, mounts: &Mounts, driver: &Driver, host: Option<&HostId>) -> ContainerCreateBody {
    let spec = order.spec;
    let labels = &driver.labels;
    let network = driver.network.as_deref();
    ContainerCreateBody {
        image: Some(spec.image.to_string()),
        labels: Some(labels.of(order, host)),
        env: Some(spec.env.iter().filter_map(|variable| with_value(variable)).collect()),
        stop_timeout: spec.stop_timeout.map(i64::from),
        networking_config: aliases(spec, network),
        exposed_ports: spec.port.map(|port| vec![tcp(port)]),
        healthcheck: health_check(spec),
        host_config: Some(HostConfig {
            network_mode: network.map(str::to_owned),
            port_bindings: port_bindings(spec),
            binds: Some(binds(order, labels)),
            mounts: Some(mounts.iter().map(mount).collect()),
            ..limited(&spec.limits)
        }),
        ..ContainerCreateBody::default()
    }
}

fn mount((path, volume): (&String, &String)) -> Mount {
    Mount { typ: Some(MountType::VOLUME), source: Some(volume.clone()), target: Some(path.clone()), ..Mount::default() }
}

/// The host names of the container in its network. The engine's default networks do not support them.
fn aliases(spec: &WorkloadSpec, network: Option<&str>) -> Option<NetworkingConfig> {
    let network = network.filter(|network| DockerEngine::has_names(network) && !spec.hostnames.is_empty())?;
    let aliases = Some(spec.hostnames.iter().map(ToString::to_string).collect());
    let endpoint = EndpointSettings { aliases, ..EndpointSettings::default() };
    Some(NetworkingConfig { endpoints_config: Some([(network.to_owned(), endpoint)].into()) })
}

fn tcp(port: u16) -> String {
    format!("{port}/tcp")
}

/// The health check runs inside the container, which therefore needs `wget`.
fn health_check(spec: &WorkloadSpec) -> Option<HealthConfig> {
    let (Some(port), Some(path)) = (spec.port, &spec.health_check_path) else {
        // The engine takes each absent or zero setting from the image's check, if there is one. Its shortest time is 1 ms.
        let start_period = Some((i64::from(spec.start_period?) * SECOND).max(SECOND / 1000));
        return Some(HealthConfig { start_period, ..HealthConfig::default() });
    };

    // `-Y off` ignores the container's `http_proxy`; the `wget` of BusyBox does not read `no_proxy`.
    let test = ["CMD", "wget", "-q", "-Y", "off", "-O", "/dev/null", &format!("http://127.0.0.1:{port}{path}")];
    Some(HealthConfig {
        test: Some(test.map(str::to_owned).to_vec()),
        interval: Some(2 * SECOND),
        // The agent restarts unhealthy containers, so a busy host must not cause a failed check.
        timeout: Some(10 * SECOND),
        retries: Some(3),
        start_period: Some(i64::from(spec.start_period.unwrap_or(START_PERIOD)) * SECOND),
        ..HealthConfig::default()
    })
}

fn port_bindings(spec: &WorkloadSpec) -> Option<bollard::models::PortMap> {
    let host_ip = spec.publish_address.map(|address| address.to_string());
    let binding = PortBinding { host_ip, host_port: Some(spec.publish_port?.to_string()) };
    Some(BTreeMap::from([(tcp(spec.port?), Some(vec![binding]))]).into_iter().collect())
}

/// Each slot has its own volumes, so two containers never share one.
fn binds(order: &Order<'_>, labels: &Labels) -> Vec<String> {
    let bind = |volume: &Volume| format!("{}:{}", labels.volume(order, &volume.name), volume.target);
    order.spec.volumes.iter().map(bind).collect()
}

fn limited(limits: &Limits) -> HostConfig {
    let dropped = &limits.dropped_caps;
    HostConfig {
        memory: limits.memory_mb.map(|mebibytes| i64::from(mebibytes) * MEBIBYTE),
        // The engine supports weights instead of guaranteed time; the weight of a whole processor stands for a whole
        // processor.
        cpu_shares: limits.cpu_floor.map(|milli| (i64::from(milli) * SHARES / 1000).max(2)),
        nano_cpus: limits.cpu_burst.map(|milli| i64::from(milli) * MILLI_CPU),
        pids_limit: limits.pids_limit.map(i64::from),
        readonly_rootfs: Some(limits.read_only_rootfs),
        cap_drop: Some(dropped.iter().map(ToString::to_string).collect()),
        ..HostConfig::default()
    }
}
