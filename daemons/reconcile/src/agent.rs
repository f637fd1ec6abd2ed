//! The agent with its state between rounds.

use super::{Container, DesiredState, Engine, Memory, Plan, Policy, RoundError, Version};

/// An agent: its policy, and its memory between rounds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Agent {
    policy: Policy,
    memory: Memory,
    applied: Option<Version>,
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
        let listed = match engine.list() {
            Ok(listed) => listed,
            Err(error) => {
                return Round { listed: Vec::new(), plan: Plan::default(), result: Err(RoundError::List(error)) };
            }
        };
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
