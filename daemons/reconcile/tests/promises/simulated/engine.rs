//! A Docker Engine in memory, with names, ports, volumes and time.

use crate::promises::Seen;
use crate::promises::wish::Kind;
use selvedge_reconcile::docker::{Api, DockerError, Inspected, Labels, Mounts};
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
    /// The newest container comes first, as in the engine's listing.
    containers: RefCell<Vec<Instance>>,
    pub(super) volumes: BTreeMap<String, String>,
    /// The source of ids and start times.
    counter: Cell<usize>,
    calls: Cell<usize>,
    fault: Cell<Option<Fault>>,
}

#[derive(Clone)]
struct Instance {
    inspected: Inspected,
    has_labels: bool,
    kind: Option<Kind>,
    started: usize,
    /// The ticks since its start.
    age: usize,
    /// True if it is removed once it has stopped.
    is_doomed: bool,
}

impl Instance {
    fn set(&mut self, state: ContainerState, healthy: bool) {
        self.inspected.container.state = state;
        self.inspected.container.healthy = healthy;
        self.inspected.is_stopping &= self.inspected.container.runs();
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
    }

    pub(super) fn has_killed(&self) -> bool {
        matches!(self.fault.get(), Some(Fault::Kill(call)) if self.calls.get() > call)
    }

    /// Lets the time between two rounds pass.
    pub(super) fn tick(&self) {
        self.finish_stops();
        for it in self.containers.borrow_mut().iter_mut().filter(|it| it.runs()) {
            it.age += 1;
            match (it.kind, it.age) {
                (Some(Kind::Crashes), _) => it.set(ContainerState::Crashed, false),
                (Some(Kind::StartsSlowly | Kind::NeverHealthy), ..4) | (_, ..2) => {}
                (kind, _) => it.set(ContainerState::Running, kind != Some(Kind::NeverHealthy)),
            }
        }
    }

    pub(super) fn finish_stops(&self) {
        let mut containers = self.containers.borrow_mut();
        containers.retain(|it| !it.is_doomed);
        containers
            .iter_mut()
            .filter(|it| it.inspected.is_stopping)
            .for_each(|it| it.set(ContainerState::Stopped, false));
    }

    pub(super) fn look(&self) -> Vec<Seen> {
        let seen = |it: &Instance| {
            let Inspected { container, name, env, mounts, .. } = &it.inspected;
            Seen {
                id: container.id.to_string(),
                name: name.clone(),
                slot: it.has_labels.then(|| (container.workload.to_string(), container.replica)),
                env: env.clone(),
                running_since: it.runs().then(|| it.started.to_string()),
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
        name.clone_into(&mut copy.inspected.name);
        "snapshot".clone_into(&mut copy.inspected.image);
        copy.inspected.mounts.clear();
        self.containers.borrow_mut().insert(0, copy);
    }

    pub(super) fn run_foreign(&self, name: &str) {
        let id = self.add(&order(&WorkloadSpec::new("other", "app:1", 1)), name, Mounts::new());
        self.change(&id, |it| {
            it.has_labels = false;
            it.set(ContainerState::Running, true);
        });
    }

    pub(super) fn run_as_earlier_agent(&self, spec: &WorkloadSpec) {
        let id = self.add(&order(spec), &format!("dev.selvedge-{}-0", spec.id), Mounts::new());
        self.change(&id, |it| {
            it.inspected.labelled_name = None;
            it.set(ContainerState::Running, true);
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
        let env: Vec<_> = spec.env.iter().map(ToString::to_string).collect();
        let kind = Kind::of(&env);
        let inspected = Inspected {
            container: Container {
                has_image_volumes,
                ..Container::created(id.clone(), spec, &order.version, order.replica)
            },
            name: name.to_owned(),
            labelled_name: Some(labels.name(order)),
            host: None,
            image: spec.image.to_string(),
            mounts,
            env,
            network: None,
            stop_timeout: None,
            is_stopping: false,
        };
        let added = Instance { inspected, has_labels: true, kind, started: 0, age: 0, is_doomed: false };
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
            it.set(ContainerState::Starting, false);
        });
        Ok(())
    }

    fn halt(&self, id: &ContainerId, is_doomed: bool) -> Result<(), DockerError> {
        let is_impatient = matches!(self.fault.get(), Some(Fault::Kill(_)));
        let halt = |it: &mut Instance| {
            it.is_doomed |= is_doomed;
            if it.runs() && it.kind == Some(Kind::StopsSlowly) && is_impatient {
                it.inspected.is_stopping = true;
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

    async fn restart(&self, container: &ContainerId, _: Option<u32>) -> Result<(), DockerError> {
        self.call()?;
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
