//! Starts a container whose network was removed and created again.
//!
//! The engine keeps the id of a stopped container's network, and does not start it once that id is gone.

use super::DockerError;
use super::connection::Client;
use super::error::found;
use crate::ContainerId;
use bollard::models::{EndpointSettings, NetworkConnectRequest};

/// Takes the result of starting a container. If the start was refused and a network of the container has a new id,
/// connects the container to it, and starts it once more.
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
        Ok(true) => client.convert(client.docker.start_container(container.as_str(), None).await),
        Ok(false) => Err(error),
        Err(later) => Err(error.followed_by(Some(later))),
    }
}

/// Connects a container to those of its networks that have a new id. Returns true if there was one.
async fn reconnect(client: &Client, container: &ContainerId) -> Result<bool, DockerError> {
    let inspected = found(client.convert(client.docker.inspect_container(container.as_str(), None).await))?;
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
        let endpoint = EndpointSettings { aliases: endpoint.aliases, ..EndpointSettings::default() };
        let request =
            NetworkConnectRequest { container: container.as_str().to_owned(), endpoint_config: Some(endpoint) };
        client.convert(client.docker.connect_network(&name, request).await)?;
        has_changed = true;
    }
    Ok(has_changed)
}
