//! The adapter to the Docker Engine.
//!
//! Managed containers have labels with a common prefix. The agent reads their slot, version and image from the labels,
//! so a new agent knows as much as the one that created them.

mod background;
mod connection;
mod create;
mod error;
mod images;
mod labels;
mod state;

pub use error::DockerError;
pub use labels::Labels;

use super::{Call, Container, ContainerId, Engine, HostId, ImageRef, Order, Others};
use background::Background;
use bollard::models::ContainerSummary;
use bollard::query_parameters::{
    CreateContainerOptionsBuilder, ListContainersOptionsBuilder, RemoveContainerOptionsBuilder,
};
use connection::{Client, Connection};
use error::{found, gone_or};
use futures_util::future::join_all;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// A Docker Engine behind a local socket.
#[derive(Debug)]
pub struct DockerEngine {
    connection: Connection,
    settings: Settings,
}

/// The settings for calls to the engine.
#[derive(Debug)]
struct Settings {
    labels: Labels,
    network: Option<String>,
    host: Option<HostId>,
    logins: Option<PathBuf>,
    background: Background,
    warnings: Mutex<BTreeSet<String>>,
}

impl DockerEngine {
    /// Creates the adapter. The socket and the engine need not exist yet.
    ///
    /// # Errors
    /// If the system cannot provide the threads for asynchronous calls.
    pub fn new(socket: &Path, labels: Labels) -> io::Result<Self> {
        let settings = Settings {
            labels,
            network: None,
            host: None,
            logins: None,
            background: Background::default(),
            warnings: Mutex::default(),
        };
        Ok(Self { connection: Connection::new(socket)?, settings })
    }

    /// Creates containers in this network (`none`: without one) instead of the engine's default one.
    #[must_use]
    pub fn in_network(mut self, network: Option<String>) -> Self {
        self.settings.network = network;
        self
    }

    /// Fetches images with the logins that `docker login` has stored in this file.
    #[must_use]
    pub fn with_logins(mut self, file: Option<PathBuf>) -> Self {
        self.settings.logins = file;
        self
    }

    /// Returns true if containers have host names in this network, which the engine's default networks do not support.
    #[must_use]
    pub fn has_names(network: &str) -> bool {
        !matches!(network, "none" | "host" | "bridge" | "default") && !network.starts_with("container:")
    }

    /// Limits the time to wait for images, and for containers to stop. A call that takes longer fails as [in
    /// progress](DockerError::is_in_progress) and continues in the background; the same call later returns its result.
    #[must_use]
    pub fn with_patience(mut self, patience: Duration) -> Self {
        self.settings.background.patience = Some(patience);
        self
    }

    /// From now on, labels new containers with this host.
    pub fn works_for(&mut self, host: &HostId) {
        self.settings.host = Some(host.clone());
    }

    /// The hosts in the labels of the managed containers.
    ///
    /// # Errors
    /// If the engine does not answer.
    pub fn hosts(&mut self) -> Result<BTreeSet<HostId>, DockerError> {
        let client = self.connection.client()?;
        let summaries = self.connection.runtime.block_on(self.settings.summaries(&client, vec![]))?;
        Ok(summaries.iter().filter_map(|summary| self.settings.labels.host(summary.labels.as_ref()?)).collect())
    }

    /// Returns true if a call that was in progress has ended.
    #[must_use]
    pub fn has_news(&self) -> bool {
        self.settings.background.has_ended()
    }

    /// Returns the engine's warnings since the last call.
    pub fn warnings(&mut self) -> BTreeSet<String> {
        std::mem::take(&mut self.settings.warnings.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Makes one call and waits for its result.
    fn ask<'a, T, F>(&'a mut self, call: impl FnOnce(Client, &'a Settings) -> F) -> Result<T, DockerError>
    where
        F: Future<Output = Result<T, DockerError>>,
    {
        let client = self.connection.client()?;
        self.connection.runtime.block_on(call(client, &self.settings))
    }
}

impl Settings {
    /// The managed containers with these labels, in the engine's order.
    async fn summaries(&self, client: &Client, labels: Vec<String>) -> Result<Vec<ContainerSummary>, DockerError> {
        let filters = BTreeMap::from([("label", [labels, vec![self.labels.managed()]].concat())]);
        let options = ListContainersOptionsBuilder::new().all(true).filters(&filters.into_iter().collect()).build();
        client.convert(client.docker.list_containers(Some(options)).await)
    }

    async fn list(&self, client: &Client) -> Result<Vec<Container>, DockerError> {
        let ids = self.summaries(client, vec![]).await?.into_iter().filter_map(|summary| summary.id);
        let inspected = ids.map(async |id| {
            // The container may have been removed since the listing.
            let inspected = found(client.convert(client.docker.inspect_container(&id, None).await))?;
            Ok(inspected.map(|inspected| state::container(&self.labels, inspected)))
        });
        join_all(inspected).await.into_iter().filter_map(Result::transpose).collect()
    }

    async fn ensure_image(&self, client: &Client, image: &ImageRef) -> Result<(), DockerError> {
        let (client, name, logins) = (client.clone(), image.to_string(), self.logins.clone());
        let what = format!("image `{name}` is being fetched");
        self.background.run(&what, async move { images::ensure(&client, &name, logins).await }).await
    }

    /// Stops a container, with the time limit that was set at its creation, and removes it with its anonymous volumes.
    async fn remove(&self, client: &Client, container: &ContainerId) -> Result<(), DockerError> {
        let (client, id) = (client.clone(), container.clone());
        let remove = async move {
            gone_or(client.convert(client.docker.stop_container(id.as_str(), None).await))?;
            let options = RemoveContainerOptionsBuilder::new().force(true).v(true).build();
            gone_or(client.convert(client.docker.remove_container(id.as_str(), Some(options)).await))
        };
        self.background.run(&format!("{container:.12} is being stopped"), remove).await
    }

    async fn restart(&self, client: &Client, container: &ContainerId) -> Result<(), DockerError> {
        let (client, id) = (client.clone(), container.clone());
        let restart = async move { gone_or(client.convert(client.docker.restart_container(id.as_str(), None).await)) };
        self.background.run(&format!("{container:.12} is being restarted"), restart).await
    }

    /// Creates and starts a container, or starts an existing one.
    async fn create(&self, client: &Client, order: &Order<'_>) -> Result<ContainerId, DockerError> {
        let summaries = self.summaries(client, self.labels.of_slot(order)).await?;
        let labelled = |summary: ContainerSummary| Some(self.labels.container(summary.id?, &summary.labels?));
        let of_slot: Vec<_> = summaries.into_iter().filter_map(labelled).collect();
        if let Some(existing) = of_slot.iter().find(|container| order.is_met_by(container)) {
            self.start(client, &existing.id).await?;
            return Ok(existing.id.clone());
        }
        if order.others == Others::Replace {
            for other in &of_slot {
                self.remove(client, &other.id).await?;
            }
        }
        self.create_fresh(client, order).await
    }

    /// Starts an existing container. Succeeds if it already runs.
    async fn start(&self, client: &Client, container: &ContainerId) -> Result<(), DockerError> {
        client.convert(client.docker.start_container(container.as_str(), None).await)
    }

    async fn create_fresh(&self, client: &Client, order: &Order<'_>) -> Result<ContainerId, DockerError> {
        let options = CreateContainerOptionsBuilder::new().name(&self.labels.name(order)).build();
        let body = create::body(order, &self.labels, self.network.as_deref(), self.host.as_ref());
        let created = client.convert(client.docker.create_container(Some(options), body).await)?;
        let warnings = created.warnings.iter().map(|warning| format!("{}/{}: {warning}", order.spec.id, order.replica));
        self.warnings.lock().unwrap_or_else(PoisonError::into_inner).extend(warnings);
        let id = ContainerId::new(created.id);
        if let Err(error) = self.start(client, &id).await {
            // Otherwise the container would remain without ever being started. The error to report is the failed start.
            let _ = self.remove(client, &id).await;
            return Err(error);
        }
        Ok(id)
    }

    async fn make(&self, client: &Client, call: &Call<'_>) -> Result<(), DockerError> {
        match call {
            Call::Start(order) => {
                self.ensure_image(client, &order.spec.image).await?;
                self.create(client, order).await.map(drop)
            }
            Call::Roll { container, image, .. } => {
                if let Some(image) = image {
                    self.ensure_image(client, image).await?;
                }
                self.remove(client, container).await
            }
            Call::Stop(container) => self.remove(client, container).await,
            Call::Restart(container) => self.restart(client, container).await,
        }
    }
}

impl Engine for DockerEngine {
    type Error = DockerError;

    fn list(&mut self) -> Result<Vec<Container>, DockerError> {
        self.ask(async |client, settings| settings.list(&client).await)
    }

    fn ensure_image(&mut self, image: &ImageRef) -> Result<(), DockerError> {
        self.ask(async |client, settings| settings.ensure_image(&client, image).await)
    }

    fn create(&mut self, order: &Order<'_>) -> Result<ContainerId, DockerError> {
        self.ask(async |client, settings| settings.create(&client, order).await)
    }

    fn stop(&mut self, container: &ContainerId) -> Result<(), DockerError> {
        self.ask(async |client, settings| settings.remove(&client, container).await)
    }

    fn drain(&mut self, container: &ContainerId) -> Result<(), DockerError> {
        self.stop(container)
    }

    fn restart(&mut self, container: &ContainerId) -> Result<(), DockerError> {
        self.ask(async |client, settings| settings.restart(&client, container).await)
    }

    /// Makes all calls concurrently.
    fn make_all(&mut self, calls: &[Call<'_>]) -> Vec<Result<(), DockerError>> {
        match self.connection.client() {
            Ok(client) => {
                let made = calls.iter().map(|call| self.settings.make(&client, call));
                self.connection.runtime.block_on(join_all(made))
            }
            Err(error) => calls.iter().map(|_| Err(error.clone())).collect(),
        }
    }
}
