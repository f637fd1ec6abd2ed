//! Checks that a trace comes from an agent of this release.

use super::line::{Called, Line, LoggedCall};
use crate::{Action, Container, DesiredState, Memory, Plan, Policy, Step};
use std::collections::VecDeque;
use std::fmt;

/// The content of a valid trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checked {
    /// The number of started rounds.
    pub rounds: usize,
    /// The number of rounds that ended early, because the agent ended.
    pub broken_off: usize,
    /// The number of calls.
    pub calls: usize,
    /// The last listing.
    pub end: Vec<Container>,
    /// The last plan.
    pub last_plan: Plan,
}

/// The reason why a trace is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceError {
    /// The line, counted from 1.
    pub line: usize,
    /// A description.
    pub message: String,
}

impl fmt::Display for TraceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {} of the trace: {}", self.line, self.message)
    }
}

impl std::error::Error for TraceError {}

/// Checks a trace of one or several consecutive agents against the desired states.
///
/// For each listing, the function plans again with the agent's memory, and the plan must satisfy the rules of its
/// policy ([`Policy::check_plan`]). The recorded calls must be those of the plan, step by step: all of them if the same
/// agent started another round, or the first ones if the agent ended. This is true only for agents of this release; use
/// [`judge`](super::judge()) for others.
///
/// # Errors
/// The first invalid line.
pub fn check(trace: &str, desired: &[DesiredState]) -> Result<Checked, TraceError> {
    let mut checker = Checker::new(desired);
    for (line, text) in (1..).zip(trace.lines()) {
        let read = selvedge_json::from_str(text).map_err(|error| error.to_string());
        read.and_then(|read| checker.take(read)).map_err(|message| TraceError { line, message })?;
    }
    Ok(checker.checked)
}

struct Checker<'a> {
    desired: &'a [DesiredState],
    /// The running agent, and its memory.
    agent: Option<(Policy, Memory)>,
    /// The remaining steps of the round.
    ahead: VecDeque<Step>,
    checked: Checked,
}

impl<'a> Checker<'a> {
    fn new(desired: &'a [DesiredState]) -> Self {
        let checked = Checked { rounds: 0, broken_off: 0, calls: 0, end: Vec::new(), last_plan: Plan::default() };
        Self { desired, agent: None, ahead: VecDeque::new(), checked }
    }

    fn take(&mut self, line: Line) -> Result<(), String> {
        match line {
            Line::Desired(_) => Ok(()),
            Line::Agent { policy, .. } => {
                self.checked.broken_off += usize::from(!self.ahead.is_empty());
                self.ahead.clear();
                self.agent = Some((policy, Memory::default()));
                Ok(())
            }
            Line::Listed { desired, containers } => {
                self.all_done()?;
                let desired = self.desired.iter().find(|state| state.version == desired);
                self.plan(desired.ok_or("this version was never desired")?, containers)
            }
            Line::Unlisted { .. } => self.all_done(),
            Line::Called(Called { call, error }) => self.call(&call, error.is_some()),
        }
    }

    fn all_done(&self) -> Result<(), String> {
        match self.ahead.front() {
            Some(step) => Err(format!("`{step}` was planned and not done")),
            None => Ok(()),
        }
    }

    fn plan(&mut self, desired: &DesiredState, containers: Vec<Container>) -> Result<(), String> {
        let (policy, memory) = self.agent.as_mut().ok_or("no agent has started")?;
        let (plan, next) = policy.plan(desired, &containers, memory);
        *memory = next;
        policy.check_plan(desired, &containers, &plan).map_err(|broken| broken.to_string())?;
        self.ahead = plan.steps.iter().cloned().collect();
        self.checked.rounds += 1;
        (self.checked.end, self.checked.last_plan) = (containers, plan);
        Ok(())
    }

    fn call(&mut self, call: &LoggedCall, failed: bool) -> Result<(), String> {
        let (policy, _) = self.agent.as_ref().ok_or("no agent has started")?;
        let step = self.ahead.pop_front().ok_or("nothing more was planned")?;
        self.checked.calls += 1;
        if failed && step.action == Action::Roll {
            // A container that could not be ended gets no successor.
            let is_successor =
                |next: &Step| !next.action.ends() && (&next.workload, next.replica) == (&step.workload, step.replica);
            self.ahead.retain(|next| !is_successor(next));
        }
        let fits = match (call, step.action) {
            (LoggedCall::Create { workload, replica }, Action::Start) => {
                (workload, replica) == (&step.workload, &step.replica)
            }
            (LoggedCall::Stop { container }, Action::Stop) | (LoggedCall::Restart { container }, Action::Restart) => {
                Some(container) == step.container.as_ref()
            }
            (LoggedCall::Stop { container }, Action::Roll) => {
                *policy == Policy::Published && Some(container) == step.container.as_ref()
            }
            (LoggedCall::Drain { container }, Action::Roll) => {
                *policy == Policy::Steady && Some(container) == step.container.as_ref()
            }
            _ => false,
        };
        if fits { Ok(()) } else { Err(format!("`{step}` was to be done, and not this")) }
    }
}
