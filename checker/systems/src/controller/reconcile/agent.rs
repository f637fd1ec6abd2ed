//! Adapts the container agent to the controller check.
//!
//! The check knows the rows and commands of the *declaration* `selvedge_model::container`. The agent, in
//! `selvedge_reconcile`, has types of its own. So `listing` converts rows to the agent's containers, the agent's
//! own code makes a plan and carries it out, and `recorder` converts its calls of the engine back to commands.
//!
//! A *workload* has one *slot* for each desired replica. The *engine* is the container engine, such as Docker.

use super::super::{Controller, Decision, Step};
use super::listing::containers;
use super::recorder::{FreeId, Recorder};
use selvedge_model::container::{Command, ContainerState as DeclaredState, Containers, ContainersRow};
use selvedge_reconcile::{
    Container, ContainerState, DesiredState, Memory, Plan, Policy, Step as AgentStep, WorkloadSpec,
};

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
        let mut engine = Recorder::new(self.free_ids(&actual, &plan));
        let steps = plan.steps.iter().map(|step| self.step(wanted, step, &mut engine)).collect();
        let broken_rule_of_policy = checked.err().map(|broken| broken.to_string());
        Decision { steps, memory, breaks: broken_rule_of_policy }
    }

    /// Returns whether the engine certainly issues this command in the end. A starting container does become healthy,
    /// but a running one that has become unhealthy need not recover. The store has only the row that the command
    /// addresses.
    fn is_sure(&self, one_row: &Containers, command: &Command) -> bool {
        let is_unhealthy = |row: ContainersRow| row.state == DeclaredState::Running && !row.healthy;
        let is_recovery = matches!(command, Command::BecomeHealthy(_)) && one_row.view().any(is_unhealthy);
        !is_recovery
    }

    /// Lists what no other container can have at the same time. A container holds its name while it exists, and a port
    /// of the host while it runs. The store has only that container's row, or is empty.
    fn holds(&self, one_row: &Containers) -> Vec<String> {
        let Some(container) = containers(one_row).pop() else { return Vec::new() };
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
        let port = if has_port { spec.publish_port.map(|port| format!("port {port}")) } else { None };
        std::iter::once(slot).chain(name).chain(port).collect()
    }
}

impl Agent {
    /// Ids for new containers: those that no container has, then those of containers that the plan ends.
    fn free_ids(&self, actual: &[Container], plan: &Plan) -> Vec<FreeId> {
        let is_listed = |id: &str| actual.iter().any(|container| container.id.as_str() == id);
        let ends = |id: &str| {
            let ending = plan.steps.iter().filter(|step| step.action.ends());
            ending.filter_map(|step| step.container.as_ref()).any(|ended| ended.as_str() == id)
        };

        let all = || self.ids.iter().flat_map(|&(workload, ids)| ids.iter().map(move |id| FreeId { workload, id }));
        let unused = all().filter(|free| !is_listed(free.id));
        let released = all().filter(|free| is_listed(free.id) && ends(free.id));
        unused.chain(released).collect()
    }

    /// Converts one step of a plan, with the commands that carry it out.
    fn step(&self, wanted: &DesiredState, step: &AgentStep, engine: &mut Recorder) -> Step<Command> {
        let alone = Plan { steps: vec![step.clone()] };
        // A start without a free id gets no command.
        let _no_room = self.planner.policy.apply(&alone, wanted, engine);
        let done = Step::new(step.to_string(), engine.take_commands());

        // The check also needs to know which row the step concerns, and whether the step ends that row.
        match &step.container {
            Some(id) if step.action.ends() => done.on(id.as_str()).ending(),
            Some(id) => done.on(id.as_str()),
            None => done,
        }
    }
}
