//! Checks the trace of an agent of any release against the rules.

use super::TraceError;
use super::line::{Called, Line, LoggedCall};
use crate::{Broken, Container, ContainerId, DesiredState, Memory, Plan, Policy, Rule, Step, WorkloadSpec};
use std::collections::BTreeMap;
use std::io::BufRead;

/// The result of the check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Judged {
    /// The number of started agents.
    pub agents: usize,
    /// The number of started rounds.
    pub rounds: usize,
    /// The number of calls.
    pub calls: usize,
    /// The number of failed calls.
    pub failed: usize,
    /// The number of rounds with an unknown desired state, for which only some rules could be checked.
    pub undecided: usize,
    /// The violated rules, each with the line on which the round started.
    pub broken: Vec<(usize, Broken)>,
    /// The last listing.
    pub end: Vec<Container>,
}

/// Checks a trace against the rules about plans. The calls of each round count as its plan.
///
/// A trace of format 1 does not contain the desired states; `desired` can supply them.
///
/// # Errors
/// The first line that does not belong to a trace.
pub fn judge(trace: impl BufRead, desired: &[DesiredState]) -> Result<Judged, TraceError> {
    let known = desired.iter().map(|state| (state.version.to_string(), state.clone())).collect();
    let mut judge = Judge { known, policy: None, round: None, neglected: BTreeMap::new(), judged: Judged::default() };
    for (line, text) in (1..).zip(trace.lines()) {
        let text = text.map_err(|error| TraceError { line, message: error.to_string() })?;
        let read = selvedge_json::from_str(&text).map_err(|error| error.to_string());
        read.and_then(|read| judge.take(line, read)).map_err(|message| TraceError { line, message })?;
    }
    judge.end_round();
    Ok(judge.judged)
}

struct Judge {
    /// The desired states by version.
    known: BTreeMap<String, DesiredState>,
    policy: Option<Policy>,
    round: Option<LoggedRound>,
    /// The number of consecutive rounds in which a failed container was left alone.
    neglected: BTreeMap<ContainerId, usize>,
    judged: Judged,
}

/// A round as far as it has been read.
struct LoggedRound {
    line: usize,
    desired: Option<DesiredState>,
    listed: Vec<Container>,
    calls: Vec<LoggedCall>,
}

impl Judge {
    fn take(&mut self, line: usize, read: Line) -> Result<(), String> {
        if !matches!(read, Line::Called(..)) {
            self.end_round();
        }
        match read {
            Line::Agent { policy, .. } => {
                self.policy = Some(policy);
                self.neglected.clear();
                self.judged.agents += 1;
            }
            Line::Desired(desired) => {
                let desired = DesiredState::from(desired);
                self.known.insert(desired.version.to_string(), desired);
            }
            Line::Listed { .. } if self.policy.is_none() => return Err("no agent has started".to_owned()),
            Line::Listed { desired, containers } => {
                self.judged.rounds += 1;
                let desired = self.known.get(desired.as_str()).cloned();
                self.round = Some(LoggedRound { line, desired, listed: containers, calls: Vec::new() });
            }
            Line::Unlisted { .. } => {}
            Line::Called(Called { call, error }) => {
                self.judged.calls += 1;
                self.judged.failed += usize::from(error.is_some());
                self.round.as_mut().ok_or("no round has begun")?.calls.push(call);
            }
        }
        Ok(())
    }

    fn end_round(&mut self) {
        let (Some(policy), Some(round)) = (self.policy, self.round.take()) else { return };
        let plan = round.plan();
        let checked = match &round.desired {
            Some(desired) => policy.check_plan(desired, &round.listed, &plan),
            None => policy.check_listed(&round.listed, &plan),
        };
        self.judged.undecided += usize::from(round.desired.is_none());
        let neglected = self.neglected(&round, &plan);
        let broken = checked.err().into_iter().chain(neglected);
        self.judged.broken.extend(broken.map(|broken| (round.line, broken)));
        self.judged.end = round.listed;
    }

    /// Finds a failed container that is alone in its slot and was left alone for longer than the longest pause.
    fn neglected(&mut self, round: &LoggedRound, plan: &Plan) -> Option<Broken> {
        let is_alone = |one: &Container| {
            let of_slot = |other: &&Container| (&other.workload, other.replica) == (&one.workload, one.replica);
            round.listed.iter().filter(of_slot).count() == 1
        };
        let is_left = |one: &&Container| {
            one.failed() && is_alone(one) && !plan.steps.iter().any(|step| step.container.as_ref() == Some(&one.id))
        };
        let left = round.listed.iter().filter(is_left).map(|one| one.id.clone());
        self.neglected = left.map(|id| (id.clone(), self.neglected.get(&id).map_or(1, |rounds| rounds + 1))).collect();
        let longest = usize::from(Memory::LONGEST_PAUSE) + 1;
        let (id, _) = self.neglected.iter().find(|(_, rounds)| **rounds == longest)?;
        Some(Broken {
            rule: Rule::Repairs,
            at: format!("{id} has failed, and nothing was done about it in {longest} rounds"),
        })
    }
}

impl LoggedRound {
    /// The steps that these calls carry out.
    fn plan(&self) -> Plan {
        let about = |id: &ContainerId, step: fn(&Container) -> Step| {
            // A container that was not listed violates a rule, whatever its workload is.
            let unlisted = || Container::created(id.clone(), &WorkloadSpec::new("", "", 0), &"".into(), 0);
            step(&self.listed.iter().find(|one| one.id == *id).cloned().unwrap_or_else(unlisted))
        };
        let restart = |container: &Container| Step { action: crate::Action::Restart, ..Step::stop(container) };
        let steps = self.calls.iter().filter_map(|call| match call {
            // A start that ended early.
            LoggedCall::EnsureImage { .. } => None,
            LoggedCall::Create { workload, replica } => {
                Some(Step::start(&WorkloadSpec::new(workload.as_str(), "", 1), *replica))
            }
            LoggedCall::Stop { container } => Some(about(container, Step::stop)),
            LoggedCall::Drain { container } => Some(about(container, Step::roll)),
            LoggedCall::Restart { container } => Some(about(container, restart)),
        });
        Plan { steps: steps.collect() }
    }
}
