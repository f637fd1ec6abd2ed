//! Adapts the container agent to the controller check. Listed rows become the model's containers, the model's own code
//! carries out the plans, and a recorder turns its engine calls into commands.
//!
//! A *workload* has one *slot* for each desired replica. The *engine* is the container engine, such as Docker.

use super::super::{Controller, Decision, Step};
use selvedge_model::container::{
    self, Command, Containers, ContainersRow, CreateContainer, DrainContainer, RestartContainer, StartContainer,
    StopContainer,
};
use selvedge_model::reconcile::{
    self, Container, ContainerId, ContainerState, DesiredState, Engine, ImageRef, Memory, Order, Plan, Policy,
    WorkloadSpec,
};
use std::fmt;

/// A source of plans: one of the model's policies, or a modified planner that tests compare with them.
pub struct Planner {
    /// The policy that carries out the plans and whose rules apply.
    pub policy: Policy,
    /// Makes a plan.
    #[allow(clippy::type_complexity, reason = "the signature of `Policy::plan`, in full")]
    pub plan: Box<dyn Fn(&DesiredState, &[Container], &Memory) -> (Plan, Memory)>,
}

impl Planner {
    /// The planner of this policy.
    #[must_use]
    pub fn of(policy: Policy) -> Self {
        Self { policy, plan: Box::new(move |desired, actual, memory| policy.plan(desired, actual, memory)) }
    }
}

/// A workload, and the ids that its containers can have.
pub type Ids = (&'static str, &'static [&'static str]);

/// The agent, with the ids that containers can have.
pub struct Agent {
    /// The source of its plans.
    pub planner: Planner,
    /// The ids by workload.
    pub ids: &'static [Ids],
    /// The specs of all containers, to look up the resources that each one holds.
    pub specs: Vec<WorkloadSpec>,
}

impl Controller for Agent {
    type Store = Containers;
    type Wanted = DesiredState;
    type Memory = Memory;

    fn observe(&self, wanted: &DesiredState, listed: &Containers, memory: &Memory) -> Decision<Self> {
        let actual = containers(listed);
        let (plan, memory) = (self.planner.plan)(wanted, &actual, memory);
        let checked = self.planner.policy.check_plan(wanted, &actual, &plan);
        let mut engine = Recorder { free: self.free_ids(&actual, &plan), commands: Vec::new() };
        let steps = plan.steps.iter().map(|step| self.step(wanted, step, &mut engine)).collect();
        Decision { steps, memory, breaks: checked.err().map(|broken| broken.to_string()) }
    }

    /// A starting container becomes healthy. One that has become unhealthy need not recover.
    fn is_sure(&self, row: &Containers, command: &Command) -> bool {
        let is_unhealthy = |it: ContainersRow| it.state == container::ContainerState::Running && !it.healthy;
        !matches!(command, Command::BecomeHealthy(_)) || !row.view().any(is_unhealthy)
    }

    /// A container holds its name while it exists, and a port of the host while it runs.
    fn holds(&self, row: &Containers) -> Vec<String> {
        let Some(container) = containers(row).pop() else { return Vec::new() };
        let is_own_spec =
            |spec: &&WorkloadSpec| spec.id == container.workload && container.version == Some(spec.version());
        let Some(spec) = self.specs.iter().find(is_own_spec) else { return Vec::new() };
        let slot = format!("name {}/{}", container.workload, container.replica);
        let slot = match self.planner.policy {
            // This policy removes the old container of a slot before it creates another.
            Policy::Published => slot,
            Policy::Steady => format!("{slot}, version {}", spec.version()),
        };
        let name = spec.container_name.as_ref().map(|name| format!("name {name}"));
        let has_port =
            !matches!(container.state, ContainerState::Pending | ContainerState::Stopped | ContainerState::Crashed);
        let port = spec.publish_port.filter(|_| has_port).map(|port| format!("port {port}"));
        std::iter::once(slot).chain(name).chain(port).collect()
    }
}

impl Agent {
    /// Ids for new containers: those that no container has, then those of containers that the plan ends.
    fn free_ids(&self, actual: &[Container], plan: &Plan) -> Vec<(&'static str, &'static str)> {
        let is_listed = |id: &str| actual.iter().any(|container| container.id.as_str() == id);
        let ends = |id: &str| {
            let ending = plan.steps.iter().filter(|step| step.action.ends());
            ending.filter_map(|step| step.container.as_ref()).any(|ended| ended.as_str() == id)
        };
        let all = || self.ids.iter().flat_map(|(workload, ids)| ids.iter().map(move |id| (*workload, *id)));
        all().filter(|(_, id)| !is_listed(id)).chain(all().filter(|(_, id)| is_listed(id) && ends(id))).collect()
    }

    /// Converts one step of a plan, with the commands that carry it out.
    fn step(&self, wanted: &DesiredState, step: &reconcile::Step, engine: &mut Recorder) -> Step<Command> {
        let alone = Plan { steps: vec![step.clone()] };
        // A start without a free id gets no command.
        let _no_room = self.planner.policy.apply(&alone, wanted, engine);
        let done = Step::new(step.to_string(), std::mem::take(&mut engine.commands));
        match &step.container {
            Some(id) if step.action.ends() => done.on(id.as_str()).ending(),
            Some(id) => done.on(id.as_str()),
            None => done,
        }
    }
}

/// A fake engine that only records the calls.
struct Recorder {
    /// The workloads and the ids that new containers can take.
    free: Vec<(&'static str, &'static str)>,
    commands: Vec<Command>,
}

/// The error of a creation for which no id is free.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct NoRoom;

impl fmt::Display for NoRoom {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the bound has no room for another container")
    }
}

impl std::error::Error for NoRoom {}

impl Engine for Recorder {
    type Error = NoRoom;

    fn list(&mut self) -> Result<Vec<Container>, NoRoom> {
        Ok(Vec::new())
    }

    fn ensure_image(&mut self, _: &ImageRef) -> Result<(), NoRoom> {
        Ok(())
    }

    /// Records the creation and the start of a container. Image `b` has to be built first.
    fn create(&mut self, order: &Order<'_>) -> Result<ContainerId, NoRoom> {
        let fits = |(workload, _): &(&str, &str)| *workload == order.spec.id.as_str();
        let (_, id) = self.free.remove(self.free.iter().position(fits).ok_or(NoRoom)?);
        self.commands.push(Command::CreateContainer(CreateContainer {
            id: container::ContainerId::new(id),
            workload: container::WorkloadId::new(order.spec.id.as_str()),
            replica: order.replica.into(),
            image: container::ImageRef::new(order.spec.image.as_str()),
            version: container::Version::new(order.version.as_str()),
        }));
        let start = StartContainer { id: container::ContainerId::new(id), built: order.spec.image.as_str() != "b" };
        self.commands.push(Command::StartContainer(start));
        Ok(id.into())
    }

    fn stop(&mut self, container: &ContainerId) -> Result<(), NoRoom> {
        self.commands.push(Command::StopContainer(StopContainer { id: named(container) }));
        Ok(())
    }

    fn drain(&mut self, container: &ContainerId) -> Result<(), NoRoom> {
        self.commands.push(Command::DrainContainer(DrainContainer { id: named(container) }));
        Ok(())
    }

    fn restart(&mut self, container: &ContainerId) -> Result<(), NoRoom> {
        self.commands.push(Command::RestartContainer(RestartContainer { id: named(container) }));
        Ok(())
    }
}

fn named(container: &ContainerId) -> container::ContainerId {
    container::ContainerId::new(container.as_str())
}

/// Converts the listed rows to the model's containers.
pub(super) fn containers(listed: &Containers) -> Vec<Container> {
    listed.view().map(|row| listed_container(&row)).collect()
}

fn listed_container(row: &ContainersRow) -> Container {
    let workload = row.workload.as_ref().map_or("", |workload| workload.as_str());
    let replica = row.replica.and_then(|replica| i32::try_from(replica).ok());
    Container {
        id: row.id.as_str().into(),
        workload: workload.into(),
        egg: workload.into(),
        blob: workload.into(),
        image: row.image.as_ref().map(|image| image.as_str().into()),
        version: row.version.as_ref().map(|version| version.as_str().into()),
        state: state(row.state),
        healthy: row.healthy,
        restart_count: 0,
        replica: replica.unwrap_or(0),
        published_port: None,
        legacy: replica.is_none(),
        // In this loop, only paused containers are in state `Unknown`.
        paused: row.state == container::ContainerState::Unknown,
        trouble: None,
        has_image_volumes: false,
        drift: None,
    }
}

fn state(state: container::ContainerState) -> ContainerState {
    use container::ContainerState as Declared;
    match state {
        Declared::Pending => ContainerState::Pending,
        Declared::Building => ContainerState::Building,
        Declared::Starting => ContainerState::Starting,
        Declared::Running => ContainerState::Running,
        Declared::Stopped => ContainerState::Stopped,
        Declared::Crashed => ContainerState::Crashed,
        Declared::Unknown => ContainerState::Unknown,
    }
}
