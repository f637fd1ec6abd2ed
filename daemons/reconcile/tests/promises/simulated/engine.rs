//! A Docker Engine in memory, with names, ports, volumes and time.

use crate::promises::Seen;
use crate::promises::wish::Kind;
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
    calls: Cell<usize>,
    fault: Cell<Option<Fault>>,
}

/// The start period in ticks.
const START_PERIOD: usize = 1000;

#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
struct Instance {
    inspected: Inspected,
    has_labels: bool,
    has_check: bool,
    kind: Option<Kind>,
    started: usize,
    /// The ticks since its start.
    age: usize,
    /// True if it has received SIGTERM, and still runs. The engine does not show that.
    is_ending: bool,
    /// True if it is removed once it has stopped.
    is_doomed: bool,
}

impl Instance {
    fn set(&mut self, state: ContainerState, healthy: bool) {
        self.inspected.container.state = state;
        self.inspected.container.healthy = healthy;
        self.inspected.is_stopping &= self.runs();
        self.is_ending &= self.runs();
    }

    fn grow_older(&mut self, ticks: usize) {
        self.age += ticks;
        match (self.kind, self.age) {
            (Some(Kind::Crashes), _) => return self.set(ContainerState::Crashed, false),
            (_, age) if age < if self.has_check { 4 } else { 2 } => return,
            (kind, _) => self.set(ContainerState::Running, kind != Some(Kind::NeverHealthy)),
        }
        self.inspected.evidence = match self.age {
            _ if self.kind == Some(Kind::NeverHealthy) => Evidence::None,
            _ if self.has_check => Evidence::PassedCheck,
            ..START_PERIOD => Evidence::ShortRun,
            _ => Evidence::LongRun,
        };
    }

    /// The oracle cannot see signals, so this part of promise 1 is checked here.
    fn expect_no_stop_of_an_earlier_agent(&self) {
        assert!(
            !self.is_ending || self.inspected.is_stopping,
            "promise 1: {} gets a second SIGTERM",
            self.inspected.name
        );
    }

    fn runs(&self) -> bool {
        self.inspected.container.runs()
    }
}

impl Simulated {
    /// Begins to serve a new agent.
    pub(super) fn connect(&self, fault: Option<Fault>) {
        self.calls.set(0);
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
        for it in containers.iter_mut().filter(|it| it.runs()) {
            if it.is_ending { it.set(ContainerState::Stopped, false) } else { it.grow_older(ticks) }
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
                running_since: (it.runs() && !it.is_ending).then(|| it.started.to_string()),
                volume: mounts.get("/data").cloned(),
            }
        };
        self.containers.borrow().iter().map(seen).collect()
    }

    pub(super) fn kill(&self, id: &str) {
        self.change(&id.into(), |it| it.set(ContainerState::Crashed, false));
    }

    pub(super) fn copy(&self, id: &str, name: &str) {
        let mut copy = self.change(&id.into(), |it| it.clone()).expect("it exists");
        copy.inspected.container.id = self.next().to_string().as_str().into();
        copy.inspected.container.published_port = None;
        copy.inspected.port = None;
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
            it.grow_older(START_PERIOD);
        });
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
        self.change(id, |it| {
            it.started = self.next();
            it.age = 0;
            if it.inspected.evidence != Evidence::PassedCheck {
                it.inspected.evidence = Evidence::None;
            }
            it.set(ContainerState::Starting, false);
        });
        Ok(())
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

impl Api for Simulated {
    async fn list(&self) -> Result<Vec<Inspected>, DockerError> {
        self.call()?;
        Ok(self.containers.borrow().iter().filter(|it| it.has_labels).map(|it| it.inspected.clone()).collect())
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
}

fn volumes_of(image: &ImageRef) -> Vec<String> {
    if image.as_str().starts_with("db:") { vec!["/data".to_owned()] } else { Vec::new() }
}

fn order(spec: &WorkloadSpec) -> Order<'_> {
    Order { spec, version: spec.version(), replica: 0, others: Others::Replace }
}
