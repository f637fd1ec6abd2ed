//! The agent with its state between rounds.

use super::{
    Action, Container, ContainerId, ContainerState, DesiredState, Engine, Memory, Plan, Policy, RoundError, Step,
    Version, WorkloadSpec,
};
use std::collections::BTreeSet;

/// An agent: its policy, and its memory between rounds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Agent {
    policy: Policy,
    memory: Memory,
    applied: Option<Version>,
    /// The listed containers that have ever failed.
    failed: BTreeSet<ContainerId>,
    /// True if the last round was the first to see one of them fail.
    has_new_failure: bool,
}

/// The result of a round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round<E> {
    /// The containers on which the plan is based.
    pub listed: Vec<Container>,
    /// The plan; empty if the containers could not be listed.
    pub plan: Plan,
    /// Success, or the errors of the round.
    pub result: Result<(), RoundError<E>>,
}

impl<E> Round<E> {
    /// The steps of the plan that were carried out without an error.
    pub fn done(&self) -> impl Iterator<Item = &Step> {
        let failures = match &self.result {
            Err(RoundError::Apply(failures)) => failures.as_slice(),
            _ => &[],
        };
        self.plan.steps.iter().filter(|step| !failures.iter().any(|it| it.step == **step || it.prevents(step)))
    }
}

impl Agent {
    /// Creates an agent without memory.
    #[must_use]
    pub fn new(policy: Policy) -> Self {
        Self { policy, ..Self::default() }
    }

    /// The agent's memory of earlier rounds.
    #[must_use]
    pub fn memory(&self) -> &Memory {
        &self.memory
    }

    /// The version of the desired state that was last applied without an error.
    #[must_use]
    pub fn applied(&self) -> Option<&Version> {
        self.applied.as_ref()
    }

    /// Returns true if the round observed the desired state.
    #[must_use]
    pub fn has_converged<E>(&self, desired: &DesiredState, round: &Round<E>) -> bool {
        round.result.is_ok() && self.policy.differences(desired, &round.listed) == 0
    }

    /// Returns true if another round soon after this one, the agent's last, can get further: the round changed
    /// something, a container of a desired workload is still starting, or one has just failed, which may have undone an
    /// update. A container that has failed twice does not count.
    #[must_use]
    pub fn is_busy<E>(&self, desired: &DesiredState, round: &Round<E>) -> bool {
        let has_hope = |id: &ContainerId| self.memory.restarts(id).0 <= 1;
        let is_progress = |step: &Step| step.action != Action::Restart || step.container.as_ref().is_some_and(has_hope);
        let is_awaited = |it: &Container| {
            let is_planned = round.plan.steps.iter().any(|step| step.container.as_ref() == Some(&it.id));
            let is_current = |spec: &WorkloadSpec| spec.id == it.workload && !it.is_stale(&spec.image, &spec.version());
            let is_starting = it.state == ContainerState::Starting && has_hope(&it.id);
            // An outdated one counts too: while it cannot be replaced, its failure brings its predecessor back.
            (is_starting && desired.distinct().any(|spec| spec.id == it.workload))
                || (!is_planned && self.memory.is_stuck(&it.id) && desired.distinct().any(is_current))
        };
        self.has_new_failure || round.done().any(is_progress) || round.listed.iter().any(is_awaited)
    }

    /// Executes one round: lists the containers, plans, and carries the plan out (RC-28).
    ///
    /// A round can be interrupted at any point and repeated. If the containers cannot be listed, nothing changes.
    pub fn converge<E: Engine>(&mut self, desired: &DesiredState, engine: &mut E) -> Round<E::Error> {
        self.converge_after(desired, engine, |_| {})
    }

    /// The same, and calls a function with the plan before it is carried out.
    pub fn converge_after<E: Engine>(
        &mut self,
        desired: &DesiredState,
        engine: &mut E,
        show: impl FnOnce(&Plan),
    ) -> Round<E::Error> {
        self.has_new_failure = false;
        let listed = match engine.begin_round(desired) {
            Ok(listed) => listed,
            Err(error) => {
                return Round { listed: Vec::new(), plan: Plan::default(), result: Err(RoundError::List(error)) };
            }
        };
        self.failed.retain(|id| listed.iter().any(|it| it.id == *id));
        for failed in listed.iter().filter(|it| it.failed()) {
            self.has_new_failure |= self.failed.insert(failed.id.clone());
        }
        let (plan, memory) = self.policy.plan(desired, &listed, &self.memory);
        self.memory = memory;
        show(&plan);
        let result = self.policy.apply(&plan, desired, engine).map_err(RoundError::Apply);
        if result.is_ok() {
            self.applied = Some(desired.version.clone());
        }
        Round { listed, plan, result }
    }
}
