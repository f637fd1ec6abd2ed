//! Changes the connection of a container to its network: for its host names, and after the network was created again.

use super::connection::Client;
use super::error::found;
use super::{DockerEngine, DockerError, Labels};
use crate::ContainerId;
use bollard::models::{ContainerInspectResponse, EndpointSettings, NetworkConnectRequest, NetworkDisconnectRequest};
use tracing::warn;

/// The network and the host names that a container was created with; `None` if it has no names.
fn hostnames<'a>(labels: &Labels, inspected: &'a ContainerInspectResponse) -> Option<(&'a str, Vec<String>)> {
    let network = inspected.host_config.as_ref()?.network_mode.as_deref()?;
    let label = labels.get(inspected.config.as_ref()?.labels.as_ref()?, "hostnames")?;
    let names: Vec<String> = serde_json::from_str(label).ok()?;
    (DockerEngine::has_names(network) && !names.is_empty()).then_some((network, names))
}

/// The container's endpoint in the network with this name or id.
fn endpoint<'a>(inspected: &'a ContainerInspectResponse, network: &str) -> Option<&'a EndpointSettings> {
    let endpoints = inspected.network_settings.as_ref()?.networks.as_ref()?;
    let has_id = |it: &&EndpointSettings| it.network_id.as_ref().is_some_and(|id| id.starts_with(network));
    endpoints.get(network).or_else(|| endpoints.values().find(has_id))
}

pub(super) fn lacks_hostnames(labels: &Labels, inspected: &ContainerInspectResponse) -> bool {
    hostnames(labels, inspected).is_some_and(|(network, names)| {
        let aliases = endpoint(inspected, network).and_then(|it| it.aliases.as_deref()).unwrap_or_default();
        names.iter().any(|name| !aliases.contains(name))
    })
}

/// A container of an earlier release keeps its names, because it has no label from which they could be restored.
pub(super) async fn withhold_hostnames(client: &Client, labels: &Labels, id: &ContainerId) -> Result<(), DockerError> {
    let Some(inspected) = client.inspect(id).await? else { return Ok(()) };
    let Some((network, _)) = hostnames(labels, &inspected) else { return Ok(()) };

    disconnect(client, &inspected, network).await?;
    connect(client, id, network, None).await
}

/// Connects a container that a killed agent has left without its network. It might never become healthy otherwise.
pub(super) async fn rejoin(client: &Client, labels: &Labels, id: &ContainerId) -> Result<(), DockerError> {
    let Some(inspected) = client.inspect(id).await? else { return Ok(()) };
    match hostnames(labels, &inspected) {
        Some((network, _)) if endpoint(&inspected, network).is_none() => connect(client, id, network, None).await,
        _ => Ok(()),
    }
}

/// The engine changes the names of a container only by connecting it anew, with the lowest free address. If that is
/// another one, the connections of its program hang without an error. So it is restarted instead, and stays without
/// its names until it is healthy again.
///
/// To ask for the old address is no way out. That needs a network with `--subnet`, and binds the container to an address
/// that another one can take while it is stopped.
pub(super) async fn grant_hostnames(client: Client, labels: Labels, id: ContainerId) -> Result<(), DockerError> {
    let Some(before) = client.inspect(&id).await? else { return Ok(()) };
    let Some((network, names)) = hostnames(&labels, &before) else { return Ok(()) };

    // The first attempt has no names, so that no request reaches a container that is about to be restarted.
    if keeps_address(&client, &id, network, None).await? {
        if keeps_address(&client, &id, network, Some(names)).await? {
            return Ok(());
        }
        withhold_hostnames(&client, &labels, &id).await?;
    }

    let name = before.name.as_deref().unwrap_or_default().trim_start_matches('/');
    warn!(container = %id, "restarting {name} before it gets its host names: the engine gave it another address");
    let client = client.waiting(before.config.as_ref().and_then(|it| it.stop_timeout?.try_into().ok()));
    client.convert(client.docker.restart_container(id.as_str(), None).await)
}

/// Connects a container anew, with these names. Returns false if it runs with another address then.
async fn keeps_address(
    client: &Client,
    id: &ContainerId,
    network: &str,
    names: Option<Vec<String>>,
) -> Result<bool, DockerError> {
    let Some(before) = client.inspect(id).await? else { return Ok(true) };
    disconnect(client, &before, network).await?;
    connect(client, id, network, names).await?;

    let Some(after) = client.inspect(id).await? else { return Ok(true) };
    let addresses = |it| endpoint(it, network).map(|it| (&it.ip_address, &it.global_ipv6_address));
    let runs = after.state.as_ref().is_some_and(|state| state.running == Some(true));
    Ok(!runs || addresses(&before) == addresses(&after))
}

async fn disconnect(client: &Client, inspected: &ContainerInspectResponse, network: &str) -> Result<(), DockerError> {
    if endpoint(inspected, network).is_none() {
        return Ok(());
    }
    let request = NetworkDisconnectRequest { container: inspected.id.clone().unwrap_or_default(), force: None };
    client.convert(client.docker.disconnect_network(network, request).await)
}

async fn connect(
    client: &Client,
    id: &ContainerId,
    network: &str,
    aliases: Option<Vec<String>>,
) -> Result<(), DockerError> {
    let endpoint_config = Some(EndpointSettings { aliases, ..EndpointSettings::default() });
    let request = NetworkConnectRequest { container: id.to_string(), endpoint_config };
    client.convert(client.docker.connect_network(network, request).await)
}

/// Takes the result of starting a container. If the start was refused and a network of the container has a new id,
/// connects the container to it, and starts it once more. The engine keeps the old id of a stopped container.
pub(super) async fn retry_start(
    client: &Client,
    container: &ContainerId,
    started: Result<(), DockerError>,
) -> Result<(), DockerError> {
    let error = match started {
        Err(error) if !error.is_unanswered() => error,
        result => return result,
    };

    match reconnect(client, container).await {
        Ok(true) => client.convert(client.docker.start_container(container.as_str(), None).await.map(drop)),
        Ok(false) => Err(error),
        Err(later) => Err(error.followed_by(Some(later))),
    }
}

/// Connects a container to those of its networks that have a new id. Returns true if there was one.
async fn reconnect(client: &Client, container: &ContainerId) -> Result<bool, DockerError> {
    let inspected = client.inspect(container).await?;
    let endpoints = inspected.and_then(|it| it.network_settings?.networks).unwrap_or_default();

    let mut has_changed = false;
    for (name, endpoint) in endpoints {
        // A container that has never run knows only the name.
        let Some(known) = endpoint.network_id.filter(|id| !id.is_empty()) else { continue };
        let network = found(client.convert(client.docker.inspect_network(&name, None).await))?;
        if network.and_then(|it| it.id).is_none_or(|id| id == known) {
            continue;
        }

        // This replaces the endpoint in one call, so a killed agent cannot lose the container's host names.
        connect(client, container, &name, endpoint.aliases).await?;
        has_changed = true;
    }
    Ok(has_changed)
}
