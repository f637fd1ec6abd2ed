//! A Docker Engine in memory, with names, addresses, ports, volumes and time.

use super::instance::{Instance, START_PERIOD, Times, time};
use crate::promises::Seen;
use crate::promises::client::request_all;
use crate::promises::wish::Kind;
use selvedge_reconcile::docker::assess;
use selvedge_reconcile::docker::{Api, DockerError, Evidence, Inspected, Labels, Mounts};
use selvedge_reconcile::{Container, ContainerId, ContainerState, ImageRef, Order, Others, WorkloadSpec};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

/// A fault at the call with this number.
#[derive(Clone, Copy)]
pub(super) enum Fault {
    Refuse(usize),
    /// The agent is killed. Until then it runs as a service, which does not wait for slow calls.
    Kill(usize),
}

#[derive(Default)]
pub(super) struct Simulated {
    /// True if the network publishes no ports.
    pub(super) is_isolated: bool,
    /// The newest container comes first, as in the engine's listing.
    containers: RefCell<Vec<Instance>>,
    pub(super) volumes: BTreeMap<String, String>,
    /// The source of ids and start times.
    counter: Cell<usize>,
    now: Cell<usize>,
    /// The first wrong answer to a client that sends requests before every call.
    pub(super) complaint: RefCell<Option<String>>,
    /// The name of a healthy container that this agent has restarted, because its address changed.
    pub(super) readdressed: RefCell<Option<String>>,
    calls: Cell<usize>,
    fault: Cell<Option<Fault>>,
}

impl Simulated {
    /// Begins to serve a new agent.
    pub(super) fn connect(&self, fault: Option<Fault>) {
        self.calls.set(0);
        self.readdressed.take();
        self.fault.set(fault);
        for it in self.containers.borrow_mut().iter_mut() {
            it.inspected.is_stopping = false;
            it.is_doomed = false;
        }
    }

    pub(super) fn has_killed(&self) -> bool {
        matches!(self.fault.get(), Some(Fault::Kill(call)) if self.calls.get() > call)
    }

    /// Lets time pass. A tick is the time between two rounds.
    pub(super) fn pass(&self, ticks: usize) {
        let mut containers = self.containers.borrow_mut();
        containers.retain(|it| !it.is_doomed);
        self.now.set(self.now.get() + ticks);

        let is_store_up = containers
            .iter()
            .any(|it| it.inspected.container.workload.as_str() == "store" && it.inspected.container.serves());
        for it in containers.iter_mut().filter(|it| it.runs()) {
            if it.is_ending {
                it.set(ContainerState::Stopped, false);
            } else if it.age == 0 && !is_store_up && it.inspected.env.iter().any(|it| it == "NEEDS=store") {
                it.set(ContainerState::Crashed, false);
            } else {
                it.grow_older(ticks);
            }
        }
    }

    pub(super) fn look(&self) -> Vec<Seen> {
        let seen = |it: &Instance| {
            let Inspected { container, name, env, mounts, .. } = &it.inspected;
            Seen {
                id: container.id.to_string(),
                name: name.clone(),
                slot: it.has_labels.then(|| (container.workload.to_string(), container.replica)),
                env: env.clone(),
                running_since: (it.runs() && !it.is_ending).then(|| format!("{:06}", it.started)),
                is_named: it.is_named,
                volume: mounts.get("/data").cloned(),
            }
        };
        self.containers.borrow().iter().map(seen).collect()
    }

    pub(super) fn kill(&self, id: &str) {
        self.change(&id.into(), |it| it.set(ContainerState::Crashed, false));
    }

    pub(super) fn pause_briefly(&self, id: &str) {
        self.change(&id.into(), |it| it.was_paused = true);
    }

    pub(super) fn restart_by_hand(&self, id: &str) {
        self.change(&id.into(), |it| it.set(ContainerState::Stopped, false));
        self.launch(&id.into()).expect("it has run before");
    }

    pub(super) fn copy(&self, id: &str, name: &str) {
        let mut copy = self.change(&id.into(), |it| it.clone()).expect("it exists");
        copy.inspected.container.id = self.next().to_string().as_str().into();
        copy.inspected.container.published_port = None;
        copy.inspected.port = None;
        copy.is_named = None;
        copy.address = 0;
        name.clone_into(&mut copy.inspected.name);
        "snapshot".clone_into(&mut copy.inspected.image);
        copy.inspected.mounts.clear();
        self.containers.borrow_mut().insert(0, copy);
    }

    pub(super) fn run_foreign(&self, name: &str, publish_port: Option<u16>) {
        let spec = WorkloadSpec { publish_port, ..WorkloadSpec::new("other", "app:1", 1) };
        let id = self.add(&order(&spec), name, Mounts::new());
        self.change(&id, |it| {
            it.has_labels = false;
            it.set(ContainerState::Running, true);
        });
    }

    pub(super) fn run_as_earlier_agent(&self, spec: &WorkloadSpec) {
        let id = self.add(&order(spec), &format!("dev.selvedge-{}-0", spec.id), Mounts::new());
        self.change(&id, |it| {
            it.inspected.labelled_name = None;
            it.set(ContainerState::Starting, false);
        });
        self.pass(START_PERIOD);
    }

    fn add(&self, order: &Order<'_>, name: &str, mut mounts: Mounts) -> ContainerId {
        let labels = Labels::default();
        let spec = order.spec;
        let id = ContainerId::new(self.next().to_string());
        mounts.extend(spec.volumes.iter().map(|it| (it.target.to_string(), labels.volume(order, &it.name))));
        for path in volumes_of(&spec.image) {
            mounts.entry(path).or_insert_with(|| format!("anonymous{id}"));
        }

        let has_image_volumes = !volumes_of(&spec.image).is_empty();
        let env: Vec<_> = spec.env.iter().filter(|it| it.contains('=')).map(ToString::to_string).collect();
        let kind = Kind::of(&env);
        let inspected = Inspected {
            container: Container {
                has_image_volumes,
                published_port: spec.publish_port.filter(|_| !self.is_isolated),
                ..Container::created(id.clone(), spec, &order.version, order.replica)
            },
            name: name.to_owned(),
            labelled_name: Some(labels.name(order)),
            host: None,
            image: spec.image.to_string(),
            mounts,
            env,
            network: None,
            port: spec.publish_port,
            stop_timeout: None,
            is_stopping: false,
            evidence: Evidence::None,
            is_inherited: false,
        };

        let added = Instance {
            inspected,
            has_labels: true,
            has_check: spec.health_check_path.is_some(),
            kind,
            started: 0,
            age: 0,
            is_ending: false,
            is_doomed: false,
            was_paused: false,
            is_named: (!spec.hostnames.is_empty()).then_some(true),
            address: 0,
            times: Times { created: self.now.get(), ..Times::default() },
        };
        self.containers.borrow_mut().insert(0, added);
        id
    }

    fn next(&self) -> usize {
        self.counter.replace(self.counter.get() + 1)
    }

    fn change<T>(&self, id: &ContainerId, change: impl FnOnce(&mut Instance) -> T) -> Option<T> {
        self.containers.borrow_mut().iter_mut().find(|it| it.inspected.container.id == *id).map(change)
    }

    /// Counts a call, and injects the fault.
    fn call(&self) -> Result<(), DockerError> {
        let is_exposed = |it: &Instance| it.kind == Some(Kind::NeverHealthy) && it.is_named == Some(true);
        if self.containers.borrow().iter().any(is_exposed)
            && let Err(complaint) = request_all(&self.look())
        {
            self.complaint.borrow_mut().get_or_insert(complaint);
        }

        let number = self.calls.replace(self.calls.get() + 1);
        match self.fault.get() {
            Some(Fault::Kill(call)) if number >= call => Err(DockerError::unanswered("the agent was killed")),
            Some(Fault::Refuse(call)) if number == call => Err(DockerError::refused("an injected fault")),
            _ => Ok(()),
        }
    }

    fn name_is_free(&self, name: &str) -> Result<(), DockerError> {
        let is_taken = self.containers.borrow().iter().any(|it| it.inspected.name == name);
        if is_taken { Err(DockerError::refused("the name is in use")) } else { Ok(()) }
    }

    fn launch(&self, id: &ContainerId) -> Result<(), DockerError> {
        let this = self.change(id, |it| it.clone()).ok_or_else(|| DockerError::refused("no such container"))?;
        if this.runs() {
            return Ok(());
        }
        let running: Vec<_> =
            self.containers.borrow().iter().filter(|it| it.runs()).map(|it| it.inspected.clone()).collect();
        let port = this.inspected.container.published_port;
        if this.kind == Some(Kind::MissingProgram)
            || running.iter().any(|it| port.is_some() && it.container.published_port == port)
        {
            return Err(DockerError::refused("it cannot start"));
        }
        // The oracle looks only between two runs, so this part of promise 1 is checked here too.
        let volume = this.inspected.mounts.get("/data");
        assert!(
            volume.is_none() || running.iter().all(|it| it.mounts.get("/data") != volume),
            "promise 1: {volume:?} is shared"
        );
        let address = self.lowest_address_for(id);
        self.change(id, |it| {
            it.address = address;
            it.started = self.next();
            it.age = 0;
            it.times.started = self.now.get();
            it.set(ContainerState::Starting, false);
        });
        Ok(())
    }

    /// Addresses begin at 1. A container with 0 is in another network.
    fn lowest_address_for(&self, id: &ContainerId) -> usize {
        let containers = self.containers.borrow();
        let others = containers.iter().filter(|it| it.runs() && it.inspected.container.id != *id);
        let taken: Vec<usize> = others.map(|it| it.address).collect();
        (1..=taken.len() + 1).find(|address| !taken.contains(address)).expect("one is free")
    }

    /// Returns true if no update is under way, and no container is about to free its address.
    pub(super) fn is_at_rest(&self) -> bool {
        let is_settled = |it: &Instance| match it.is_named {
            Some(false) => it.inspected.name.ends_with("-failed"),
            _ => !it.runs() || (it.inspected.container.serves() && !it.is_ending),
        };
        self.containers.borrow().iter().all(is_settled)
    }

    fn halt(&self, id: &ContainerId, is_doomed: bool) -> Result<(), DockerError> {
        let is_impatient = matches!(self.fault.get(), Some(Fault::Kill(_)));
        let halt = |it: &mut Instance| {
            it.expect_no_stop_of_an_earlier_agent();
            it.is_doomed |= is_doomed;
            if it.runs() && it.kind == Some(Kind::StopsSlowly) && is_impatient {
                it.inspected.is_stopping = true;
                it.is_ending = true;
                return Err(DockerError::in_progress("it is being stopped"));
            }
            if it.runs() {
                it.set(ContainerState::Stopped, false);
            }
            Ok(())
        };
        self.change(id, halt).unwrap_or(Ok(()))
    }
}

#[expect(clippy::unused_async_trait_impl, reason = "a simulated call answers at once")]
impl Api for Simulated {
    async fn list(&self) -> Result<Vec<Inspected>, DockerError> {
        self.call()?;
        let containers = self.containers.borrow();
        let all: Vec<_> =
            containers.iter().filter(|it| it.has_labels).map(|it| (it.inspected.clone(), it.describe())).collect();
        Ok(assess(&all, &Labels::default(), time(self.now.get())))
    }

    async fn has_name(&self, name: &str) -> Result<bool, DockerError> {
        self.call().map(|()| self.name_is_free(name).is_err())
    }

    async fn publishes_ports(&self, _: &str) -> Result<bool, DockerError> {
        self.call().map(|()| !self.is_isolated)
    }

    async fn port_holders(&self, port: u16) -> Result<Vec<(ContainerId, String)>, DockerError> {
        self.call()?;
        let containers = self.containers.borrow();
        let holders = containers.iter().filter(|it| it.runs() && it.inspected.container.published_port == Some(port));
        Ok(holders.map(|it| (it.inspected.container.id.clone(), it.inspected.name.clone())).collect())
    }

    async fn ensure_image(&self, image: &ImageRef) -> Result<(), DockerError> {
        self.call()?;
        if image.as_str().ends_with("missing") { Err(DockerError::refused("no such image")) } else { Ok(()) }
    }

    async fn image_volumes(&self, image: &ImageRef) -> Result<Vec<String>, DockerError> {
        self.call().map(|()| volumes_of(image))
    }

    async fn create(&self, order: &Order<'_>, name: &str, mounts: &Mounts) -> Result<ContainerId, DockerError> {
        self.call()?;
        self.name_is_free(name)?;
        if order.spec.limits.memory_mb.is_some() {
            return Err(DockerError::refused("too little memory"));
        }
        Ok(self.add(order, name, mounts.clone()))
    }

    async fn start(&self, container: &ContainerId) -> Result<(), DockerError> {
        self.call()?;
        self.launch(container)
    }

    async fn stop(&self, container: &ContainerId, _: Option<u32>) -> Result<(), DockerError> {
        self.call()?;
        self.halt(container, false)
    }

    async fn finish_stop(&self, container: &ContainerId, _: Option<u32>) -> Result<(), DockerError> {
        self.call()?;
        self.change(container, |it| it.inspected.is_stopping = true);
        self.halt(container, false)
    }

    async fn restart(&self, container: &ContainerId, _: Option<u32>) -> Result<(), DockerError> {
        self.call()?;
        self.change(container, |it| it.expect_no_stop_of_an_earlier_agent());
        self.change(container, |it| it.set(ContainerState::Stopped, false)).map_or(Ok(()), |()| self.launch(container))
    }

    async fn remove(&self, container: &ContainerId, _: Option<u32>) -> Result<(), DockerError> {
        self.call()?;
        self.halt(container, true)?;
        self.containers.borrow_mut().retain(|it| it.inspected.container.id != *container);
        Ok(())
    }

    async fn rename(&self, container: &ContainerId, name: &str) -> Result<(), DockerError> {
        self.call()?;
        self.name_is_free(name)?;
        self.change(container, |it| name.clone_into(&mut it.inspected.name))
            .ok_or_else(|| DockerError::refused("no such container"))
    }

    async fn withhold_hostnames(&self, container: &ContainerId) -> Result<(), DockerError> {
        self.call()?;
        self.change(container, |it| it.is_named = Some(false));
        Ok(())
    }

    fn lacks_hostnames(&self, container: &ContainerId) -> bool {
        self.change(container, |it| it.is_named) == Some(Some(false))
    }

    async fn grant_hostnames(&self, container: &ContainerId) -> Result<(), DockerError> {
        self.call()?;
        let address = self.lowest_address_for(container);
        if self.change(container, |it| it.address == address) != Some(false) {
            self.change(container, |it| it.is_named = Some(true));
            return Ok(());
        }

        self.readdressed.replace(self.change(container, |it| it.inspected.name.clone()));
        self.change(container, |it| it.set(ContainerState::Stopped, false));
        self.launch(container)
    }
}

fn volumes_of(image: &ImageRef) -> Vec<String> {
    if image.as_str().starts_with("db:") { vec!["/data".to_owned()] } else { Vec::new() }
}

fn order(spec: &WorkloadSpec) -> Order<'_> {
    Order { spec, version: spec.version(), replica: 0, others: Others::Replace }
}
