//! The steps of the lifecycle, as pure functions over typed states: an illegal command does not compile.

use selvedge_model::loom_agent::{
    AgentVariant, AnyLoomAgent, ApplyLoomAgent, Degraded, DeploymentAvailability, LastRun, LoomAgent, LoomAgents,
    ObserveDeployment, ObserveRun, ObserveScheduledRun, Pending, RecordCheck, ResourceName, Running, absent, degraded,
    pending, running,
};

/// The observed child of an agent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Observed {
    /// The Deployment of an agent that serves.
    Deployment(DeploymentAvailability),
    /// The run of an agent's command. The caller sets the fields that identify the row.
    Run(ObserveRun),
    /// A finished run of a schedule.
    ScheduledRun(LastRun),
}

/// Applies this generation of the spec to the agent. Returns the agent unchanged if the generation is already applied,
/// or older.
pub fn applied(agent: Option<AnyLoomAgent>, name: &ResourceName, generation: i64) -> AnyLoomAgent {
    let input = ApplyLoomAgent { name: name.clone(), generation };
    let Some(agent) = agent else {
        let absent::ApplyLoomAgentOutcome::Created { loom_agent, .. } = absent::apply_loom_agent(input);
        return loom_agent.into();
    };
    // The command is legal in every state, so the dispatcher can execute it. Only the resulting row matters, not the
    // reply.
    let mut store = LoomAgents::new();
    store.insert(agent.clone());
    let _ = store.execute(input.into());
    store.remove(name).unwrap_or(agent)
}

/// Records an observation, if the state of the agent has a command for it.
pub fn observed(agent: AnyLoomAgent, observed: &Observed) -> AnyLoomAgent {
    match (agent, observed) {
        (AnyLoomAgent::Running(agent), Observed::Deployment(availability)) => served(agent, *availability),
        (AnyLoomAgent::Running(agent), Observed::Run(run)) => ran(agent, run),
        (AnyLoomAgent::Running(agent), Observed::ScheduledRun(run)) => ran_on_schedule(agent, run.clone()),
        (AnyLoomAgent::Degraded(agent), Observed::Deployment(availability)) => recovered(agent, *availability),
        // A refused, completed or failed agent changes only with a new generation.
        (agent, _) => agent,
    }
}

/// Records the result of the spec check.
pub fn checked(agent: LoomAgent<Pending>, variant: AgentVariant, result: Result<(), String>) -> AnyLoomAgent {
    let (exit_code, message) = match result {
        Ok(()) => (0, "the spec is sound".to_owned()),
        Err(problem) => (1, problem),
    };
    let (name, generation) = (agent.name().clone(), agent.observed_generation());
    match agent.record_check(RecordCheck { name, generation, exit_code, message, variant }) {
        Ok(pending::RecordCheckOutcome::Running { loom_agent, .. }) => loom_agent.into(),
        Ok(pending::RecordCheckOutcome::Refused { loom_agent, .. }) => loom_agent.into(),
        // The observation belongs to another generation, so the agent is returned unchanged.
        Err(stale) => stale.subject.into(),
    }
}

fn served(agent: LoomAgent<Running>, availability: DeploymentAvailability) -> AnyLoomAgent {
    let name = agent.name().clone();
    match agent.observe_deployment(ObserveDeployment { name, availability }) {
        running::ObserveDeploymentOutcome::Degraded { loom_agent, .. } => loom_agent.into(),
        running::ObserveDeploymentOutcome::StillRunning { loom_agent, .. } => loom_agent.into(),
    }
}

fn recovered(agent: LoomAgent<Degraded>, availability: DeploymentAvailability) -> AnyLoomAgent {
    let name = agent.name().clone();
    match agent.observe_deployment(ObserveDeployment { name, availability }) {
        degraded::ObserveDeploymentOutcome::Recovered { loom_agent, .. } => loom_agent.into(),
        degraded::ObserveDeploymentOutcome::StillDegraded { loom_agent, .. } => loom_agent.into(),
    }
}

fn ran(agent: LoomAgent<Running>, run: &ObserveRun) -> AnyLoomAgent {
    let name = agent.name().clone();
    match agent.observe_run(ObserveRun { name, ..run.clone() }) {
        running::ObserveRunOutcome::StillActive { loom_agent, .. } => loom_agent.into(),
        running::ObserveRunOutcome::Completed { loom_agent, .. } => loom_agent.into(),
        running::ObserveRunOutcome::Failed { loom_agent, .. } => loom_agent.into(),
    }
}

fn ran_on_schedule(agent: LoomAgent<Running>, run: LastRun) -> AnyLoomAgent {
    let (name, LastRun { phase, exit_code, finished_at, reason }) = (agent.name().clone(), run);
    match agent.observe_scheduled_run(ObserveScheduledRun { name, phase, exit_code, finished_at, reason }) {
        running::ObserveScheduledRunOutcome::LastRunSucceeded { loom_agent, .. }
        | running::ObserveScheduledRunOutcome::LastRunFailed { loom_agent, .. }
        | running::ObserveScheduledRunOutcome::RunActive { loom_agent, .. } => loom_agent.into(),
    }
}
