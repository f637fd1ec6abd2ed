//! The adapter to the Docker Engine.
//!
//! Managed containers have labels with a common prefix. The agent reads their slot, version and image from the labels,
//! and the progress of a replacement from their names, so a new agent knows as much as the one that created them.
//!
//! [`DockerEngine`] joins two parts: the [`Driver`] decides which single calls carry out a step, and an [`Api`] makes
//! them. The driver does no input or output of its own, so tests run it on a simulated engine.

mod api;
mod background;
mod calls;
mod connection;
mod create;
mod driver;
mod error;
mod hostnames;
mod images;
mod inherit;
mod labels;
mod network;
mod obstacles;
mod occupants;
mod retries;
mod settings;
mod slot;
mod state;
mod volumes;

pub use api::{Api, Evidence, Inspected, Mounts};
pub use driver::Driver;
pub use error::DockerError;
pub use labels::Labels;
pub use state::{Runs, assess};

use crate::{Call, Container, ContainerId, DesiredState, Engine, HostId, ImageRef, Order};
use background::Background;
use calls::Calls;
use connection::Connection;
use driver::Repair;
use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// A Docker Engine behind a local socket.
#[derive(Debug)]
pub struct DockerEngine {
    connection: Connection,
    driver: Driver,
    host: Option<HostId>,
    logins: Option<PathBuf>,
    background: Background,
}

impl DockerEngine {
    /// Creates the adapter. The socket and the engine need not exist yet.
    ///
    /// # Errors
    /// If the system cannot provide the threads for asynchronous calls.
    pub fn new(socket: &Path, labels: Labels) -> io::Result<Self> {
        Ok(Self {
            connection: Connection::new(socket)?,
            driver: Driver::new(labels, None),
            host: None,
            logins: None,
            background: Background::default(),
        })
    }

    /// Creates containers in this network (`none`: without one) instead of the engine's default one.
    #[must_use]
    pub fn in_network(mut self, network: Option<String>) -> Self {
        self.driver.network = network;
        self
    }

    /// Fetches images with the logins that `docker login` has stored in this file.
    #[must_use]
    pub fn with_logins(mut self, file: Option<PathBuf>) -> Self {
        self.logins = file;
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
        self.background.patience = Some(patience);
        self
    }

    /// Limits the time to wait for an answer of the engine, by default two minutes. A call that stops a container gets
    /// the container's time to stop in addition.
    #[must_use]
    pub fn with_timeout(mut self, timeout: Duration) -> Self {
        self.connection.timeout = timeout;
        self
    }

    /// From now on, labels new containers with this host.
    pub fn works_for(&mut self, host: &HostId) {
        self.host = Some(host.clone());
    }

    /// The hosts in the labels of the managed containers.
    ///
    /// # Errors
    /// If the engine does not answer.
    pub fn hosts(&mut self) -> Result<BTreeSet<HostId>, DockerError> {
        self.ask(async |driver, calls| {
            Ok(calls.list().await?.into_iter().filter(|it| driver.labels.owns(it)).filter_map(|it| it.host).collect())
        })
    }

    /// Lists the containers as a round for this state would, and changes nothing.
    ///
    /// # Errors
    /// If the engine does not answer.
    pub fn preview(&mut self, desired: &DesiredState) -> Result<Vec<Container>, DockerError> {
        self.driver.wants(desired);
        self.list()
    }

    /// Executes a round without a desired state: see [`Driver::keep_running`].
    pub(crate) fn keep_running(&mut self) -> Result<Vec<Repair>, DockerError> {
        self.background.begin_round();
        self.ask(async |driver, calls| driver.keep_running(calls).await)
    }

    /// Returns true if a call that was in progress has ended since the last round began.
    #[must_use]
    pub fn has_news(&self) -> bool {
        self.background.has_news()
    }

    /// Returns the warnings since the last call.
    pub fn warnings(&mut self) -> BTreeSet<String> {
        self.driver.warnings()
    }

    /// Connects to the engine, and waits for the result of a function.
    fn ask<T>(
        &mut self,
        call: impl AsyncFnOnce(&Driver, &Calls<'_>) -> Result<T, DockerError>,
    ) -> Result<T, DockerError> {
        let client = self.connection.client()?;
        self.connection.runtime.block_on(call(&self.driver, &Calls::new(self, client)))
    }

    fn make_one(&mut self, call: Call<'_>) -> Result<(), DockerError> {
        self.make_all(&[call]).into_iter().collect()
    }
}

impl Engine for DockerEngine {
    type Error = DockerError;

    fn list(&mut self) -> Result<Vec<Container>, DockerError> {
        self.ask(async |driver, calls| driver.list(calls).await)
    }

    fn begin_round(&mut self, desired: &DesiredState) -> Result<Vec<Container>, DockerError> {
        self.driver.wants(desired);
        self.background.begin_round();
        self.ask(async |driver, calls| driver.begin_round(calls).await)
    }

    fn ensure_image(&mut self, image: &ImageRef) -> Result<(), DockerError> {
        self.ask(async |_, calls| calls.ensure_image(image).await)
    }

    fn create(&mut self, order: &Order<'_>) -> Result<ContainerId, DockerError> {
        self.ask(async |driver, calls| driver.create(calls, order).await)
    }

    fn stop(&mut self, container: &ContainerId) -> Result<(), DockerError> {
        self.make_one(Call::Stop(container))
    }

    fn drain(&mut self, container: &ContainerId) -> Result<(), DockerError> {
        self.stop(container)
    }

    fn restart(&mut self, container: &ContainerId) -> Result<(), DockerError> {
        self.make_one(Call::Restart(container))
    }

    /// Makes the calls of different slots concurrently.
    fn make_all(&mut self, calls: &[Call<'_>]) -> Vec<Result<(), DockerError>> {
        let made = self.ask(async |driver, api| Ok(driver.make_all(api, calls).await));
        made.unwrap_or_else(|error| vec![Err(error); calls.len()])
    }
}
