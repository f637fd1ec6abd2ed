//! The single calls of a real engine.

use super::api::{Api, DEFAULT_STOP_TIMEOUT, Inspected, Mounts};
use super::connection::Client;
use super::error::{found, gone_or};
use super::{DockerEngine, DockerError, create, images, network, state};
use crate::{ContainerId, ImageRef, Order};
use bollard::models::{ContainerStateStatusEnum, PortSummary, PortSummaryTypeEnum};
use bollard::query_parameters::{
    CreateContainerOptionsBuilder, InspectImageOptions, ListContainersOptionsBuilder, RemoveContainerOptionsBuilder,
    RenameContainerOptions, RestartContainerOptions, StopContainerOptions,
};
use futures_util::StreamExt;
use futures_util::future::join_all;
use jiff::Timestamp;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::pin::pin;
use std::time::Duration;

/// An engine with an open connection.
pub(super) struct Calls<'a> {
    engine: &'a DockerEngine,
    client: Client,
    /// The containers of the last listing that lack their host names.
    unnamed: RefCell<BTreeSet<ContainerId>>,
}

impl<'a> Calls<'a> {
    pub(super) fn new(engine: &'a DockerEngine, client: Client) -> Self {
        Self { engine, client, unnamed: RefCell::default() }
    }

    async fn ensure_network(&self, container: &ContainerId) -> Result<(), DockerError> {
        if self.lacks_hostnames(container) {
            network::rejoin(&self.client, &self.engine.driver.labels, container).await?;
        }
        Ok(())
    }
}

impl Api for Calls<'_> {
    async fn list(&self) -> Result<Vec<Inspected>, DockerError> {
        let Self { engine, client, .. } = self;
        let labels = &engine.driver.labels;
        let filters = BTreeMap::from([("label", vec![labels.managed()])]);
        let options = ListContainersOptionsBuilder::new().all(true).filters(&filters.into_iter().collect()).build();
        let summaries = client.convert(client.docker.list_containers(Some(options)).await)?;
        let inspected = summaries.into_iter().filter_map(|summary| summary.id).map(async |id| {
            let id = ContainerId::new(id);
            // Comes first, since a stop may end just after the engine has described the container as running.
            let is_stopping = [stopping(&id), removing(&id)].iter().any(|what| engine.background.is_running(what));
            let is_joining = engine.background.is_running(&joining(&id));
            // The container may have been removed since the listing.
            let Some(inspected) = client.inspect(&id).await? else { return Ok(None) };

            if network::lacks_hostnames(labels, &inspected) {
                self.unnamed.borrow_mut().insert(id);
            }
            let (found, mut runs) = state::inspected(labels, inspected);
            if is_joining {
                runs.state.status = Some(ContainerStateStatusEnum::RESTARTING);
            }
            Ok(Some((Inspected { is_stopping, ..found }, runs)))
        });

        self.unnamed.borrow_mut().clear();
        let all: Result<Vec<_>, DockerError> =
            join_all(inspected).await.into_iter().filter_map(Result::transpose).collect();
        Ok(state::assess(&all?, labels, Timestamp::now()))
    }

    async fn has_name(&self, name: &str) -> Result<bool, DockerError> {
        let inspected = found(self.client.convert(self.client.docker.inspect_container(name, None).await))?;
        // The engine also finds a container by the start of its id.
        Ok(inspected.and_then(|it| it.name).is_some_and(|other| other.trim_start_matches('/') == name))
    }

    async fn publishes_ports(&self, network: &str) -> Result<bool, DockerError> {
        if network.starts_with("container:") {
            return Ok(false);
        }
        let inspected = found(self.client.convert(self.client.docker.inspect_network(network, None).await))?;
        Ok(inspected.is_some_and(|it| {
            it.internal != Some(true) && !matches!(it.driver.as_deref(), Some("null" | "host" | "macvlan" | "ipvlan"))
        }))
    }

    async fn port_holders(&self, port: u16) -> Result<Vec<(ContainerId, String)>, DockerError> {
        let running = self.client.convert(self.client.docker.list_containers(None).await)?;
        let is_wanted = |it: &PortSummary| it.public_port == Some(port) && it.typ == Some(PortSummaryTypeEnum::TCP);

        let holders = running.into_iter().filter(|it| it.ports.iter().flatten().any(is_wanted));
        let named = holders.map(|it| {
            let name = it.names.iter().flatten().next().map_or("", |name| name.trim_start_matches('/'));
            (ContainerId::new(it.id.unwrap_or_default()), name.to_owned())
        });
        Ok(named.collect())
    }

    async fn ensure_image(&self, image: &ImageRef) -> Result<(), DockerError> {
        let (client, name, logins) = (self.client.clone(), image.to_string(), self.engine.logins.clone());
        let what = format!("image `{name}` is being fetched");
        self.engine.background.run(&what, async move { images::ensure(&client, &name, logins).await }).await
    }

    async fn image_volumes(&self, image: &ImageRef) -> Result<Vec<String>, DockerError> {
        let inspected =
            self.client.convert(self.client.docker.inspect_image(image.as_str(), None::<InspectImageOptions>).await)?;
        Ok(inspected.config.and_then(|config| config.volumes).unwrap_or_default())
    }

    async fn create(&self, order: &Order<'_>, name: &str, mounts: &Mounts) -> Result<ContainerId, DockerError> {
        let Self { engine, client, .. } = self;
        let options = CreateContainerOptionsBuilder::new().name(name).build();
        let body = create::body(order, mounts, &engine.driver, engine.host.as_ref());
        let created = client.convert(client.docker.create_container(Some(options), body).await)?;
        for warning in created.warnings {
            engine.driver.warn(format!("the engine warns: {}/{}: {warning}", order.spec.id, order.replica));
        }
        Ok(ContainerId::new(created.id))
    }

    async fn start(&self, container: &ContainerId) -> Result<(), DockerError> {
        self.ensure_network(container).await?;
        let started = self.client.convert(self.client.docker.start_container(container.as_str(), None).await.map(drop));
        network::retry_start(&self.client, container, started).await
    }

    async fn stop(&self, container: &ContainerId, seconds: Option<u32>) -> Result<(), DockerError> {
        if self.engine.background.is_running(&removing(container)) {
            return Err(DockerError::in_progress(removing(container)));
        }
        let stop = stop(self.client.waiting(seconds), container.clone(), seconds);
        self.engine.background.run(&stopping(container), stop).await
    }

    async fn finish_stop(&self, container: &ContainerId, seconds: Option<u32>) -> Result<(), DockerError> {
        let (client, id) = (self.client.waiting(seconds), container.clone());
        let time = Duration::from_secs(seconds.unwrap_or(DEFAULT_STOP_TIMEOUT).into());
        let finish = async move {
            // The stop is right whatever the result is: it has no effect on a container that has exited.
            let _ = tokio::time::timeout(time, pin!(client.docker.wait_container(id.as_str(), None)).next()).await;
            stop(client, id, seconds).await
        };
        self.engine.background.run(&stopping(container), finish).await
    }

    async fn restart(&self, container: &ContainerId, seconds: Option<u32>) -> Result<(), DockerError> {
        self.ensure_network(container).await?;

        let (client, id) = (self.client.waiting(seconds), container.clone());
        let options = RestartContainerOptions { t: signed(seconds), ..RestartContainerOptions::default() };
        let restart = async move {
            let restarted = client.convert(client.docker.restart_container(id.as_str(), Some(options)).await);
            gone_or(network::retry_start(&client, &id, restarted).await)
        };
        self.engine.background.run(&format!("{:.12} is being restarted", container.as_str()), restart).await
    }

    async fn remove(&self, container: &ContainerId, seconds: Option<u32>) -> Result<(), DockerError> {
        // A second stop would send a second SIGTERM, which many programs take as a demand to exit at once.
        if self.engine.background.is_running(&stopping(container)) {
            self.stop(container, seconds).await?;
        }
        let (client, id) = (self.client.waiting(seconds), container.clone());
        let remove = async move {
            stop(client.clone(), id.clone(), seconds).await?;
            let options = RemoveContainerOptionsBuilder::new().force(true).build();
            gone_or(client.convert(client.docker.remove_container(id.as_str(), Some(options)).await))
        };
        self.engine.background.run(&removing(container), remove).await
    }

    async fn rename(&self, container: &ContainerId, name: &str) -> Result<(), DockerError> {
        let options = RenameContainerOptions { name: name.to_owned() };
        self.client.convert(self.client.docker.rename_container(container.as_str(), options).await)
    }

    async fn withhold_hostnames(&self, container: &ContainerId) -> Result<(), DockerError> {
        network::withhold_hostnames(&self.client, &self.engine.driver.labels, container).await
    }

    fn lacks_hostnames(&self, container: &ContainerId) -> bool {
        self.unnamed.borrow().contains(container)
    }

    async fn grant_hostnames(&self, container: &ContainerId) -> Result<(), DockerError> {
        let grant = network::grant_hostnames(self.client.clone(), self.engine.driver.labels.clone(), container.clone());
        self.engine.background.run(&joining(container), grant).await
    }
}

async fn stop(client: Client, container: ContainerId, seconds: Option<u32>) -> Result<(), DockerError> {
    let options = StopContainerOptions { t: signed(seconds), ..StopContainerOptions::default() };
    gone_or(client.convert(client.docker.stop_container(container.as_str(), Some(options)).await.map(drop)))
}

fn signed(seconds: Option<u32>) -> Option<i32> {
    seconds.map(|seconds| i32::try_from(seconds).unwrap_or(i32::MAX))
}

fn stopping(container: &ContainerId) -> String {
    format!("{:.12} is being stopped", container.as_str())
}

fn joining(container: &ContainerId) -> String {
    format!("{:.12} is getting its host names", container.as_str())
}

fn removing(container: &ContainerId) -> String {
    format!("{:.12} is being stopped and removed", container.as_str())
}
