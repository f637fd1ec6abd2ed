//! Tests that workloads are independent, which allows the check to explore them one by one: the plan for several
//! workloads has to consist of their separate plans, with all ends before all starts. The test runs on the planner
//! under check.
//!
//! An *observation* ([`Met`]) is an input that the planner got in the search. Observations of different workloads
//! (`part`) with the same desired state of the host (`number`) can be merged into one host. The test samples these
//! combinations, so it is no proof.

use super::super::{AllMet, Met, Parts, Tried};
use super::agent::{Agent, Planner, containers};
use super::hosts;
use selvedge_model::reconcile::{Container, ContainerId, DesiredState, Memory, Plan, Step, WorkloadId};
use std::collections::BTreeMap;

/// The workloads of a host as parts.
pub(super) fn parts() -> Parts<Agent> {
    Parts {
        count: u8::try_from(hosts::NAMES.len()).unwrap_or(u8::MAX),
        says: "The plan, its order and the memory for a workload do not depend on the other workloads of the host, and the goal \
               holds if it holds for each workload.",
        try_together,
    }
}

/// The input of a planner.
#[derive(Clone)]
struct Host {
    desired: DesiredState,
    actual: Vec<Container>,
    memory: Memory,
}

/// Merges each observation with one representative of every other workload, and compares the plans.
///
/// The representatives take turns. An observation that is itself a representative gets enough turns to meet all those
/// of the other workloads. With only one part, an observation is a whole host already, and is compared as it is.
fn try_together(agent: &Agent, met: &dyn AllMet<Agent>) -> Tried {
    let representatives = representatives(&agent.planner, met);
    let mut count = 0;
    for place in 0..met.count() {
        let mine = met.get(place);
        let others = representatives.iter().filter(|((number, part), _)| *number == mine.number && *part != mine.part);
        let others: Vec<&[Representative]> = others.map(|(_, representatives)| representatives.as_slice()).collect();
        let is_representative =
            representatives[&(mine.number, mine.part)].iter().any(|representative| representative.place == place);
        let turns = if is_representative {
            others.iter().map(|representatives| representatives.len()).max().unwrap_or(1)
        } else {
            1
        };
        let host = Host::of(&mine);
        for turn in place..place + turns {
            let companions = others.iter().map(|representatives| &representatives[turn % representatives.len()].host);
            count += 1;
            if let Some(departs) = companions.fold(host.clone(), Host::merged).departs(&agent.planner) {
                return Tried { count, says: String::new(), departs: Some((place, departs)) };
            }
        }
    }
    let plans: usize = representatives.values().map(Vec::len).sum();
    let says = format!("{count} plans for all workloads at once, of {} observations with {plans} plans", met.count());
    Tried { count, says, departs: None }
}

/// The first observation that led to a plan.
struct Representative {
    place: usize,
    host: Host,
}

/// For each desired state and part, the first observation of each distinct plan.
fn representatives(planner: &Planner, met: &dyn AllMet<Agent>) -> BTreeMap<(u8, u8), Vec<Representative>> {
    let mut made = BTreeMap::new();
    for place in 0..met.count() {
        let mine = met.get(place);
        let host = Host::of(&mine);
        made.entry((mine.number, mine.part, host.plan(planner).0)).or_insert(Representative { place, host });
    }
    let mut representatives: BTreeMap<(u8, u8), Vec<Representative>> = BTreeMap::new();
    for ((number, part, _), representative) in made {
        representatives.entry((number, part)).or_default().push(representative);
    }
    representatives
}

impl Host {
    /// Renames the workload of an observation and its containers, so that no other workload has the same ids.
    fn of(met: &Met<'_, Agent>) -> Self {
        let host = Self { desired: met.wanted.clone(), actual: containers(&met.listed), memory: met.memory.clone() };
        let name = hosts::NAMES[usize::from(met.part)];
        // The search has used the first name for every workload.
        if name == hosts::NAMES[0] {
            return host;
        }
        let id = |id: &ContainerId| ContainerId::new(format!("{name}-{id}"));
        let actual = host.actual.into_iter().map(|it| Container {
            id: id(&it.id),
            workload: name.into(),
            egg: name.into(),
            blob: name.into(),
            ..it
        });
        Self {
            desired: hosts::renamed(&host.desired, name),
            actual: actual.collect(),
            memory: host.memory.renamed(|it| Some(id(it))),
        }
    }

    /// Merges two hosts. Their containers alternate in the listing.
    fn merged(mut self, other: &Self) -> Self {
        self.desired.workloads.extend(other.desired.workloads.iter().cloned());
        let mut others = other.actual.iter().cloned();
        let mut actual = Vec::new();
        for mine in self.actual {
            actual.extend(others.next());
            actual.push(mine);
        }
        actual.extend(others);
        Self { desired: self.desired, actual, memory: self.memory.joined(other.memory.clone()) }
    }

    fn plan(&self, planner: &Planner) -> (Plan, Memory) {
        (planner.plan)(&self.desired, &self.actual, &self.memory)
    }

    /// The host with only this workload.
    fn alone(&self, workload: &WorkloadId) -> Self {
        let actual: Vec<_> = self.actual.iter().filter(|it| it.workload == *workload).cloned().collect();
        let has = |id: &ContainerId| actual.iter().any(|it| it.id == *id);
        let memory = self.memory.renamed(|id| has(id).then(|| id.clone()));
        Self { desired: hosts::alone(&self.desired, workload.as_str()), actual, memory }
    }

    /// Describes a difference between the plan for all workloads and the plans for each of them.
    fn departs(&self, planner: &Planner) -> Option<String> {
        let (plan, next) = self.plan(planner);
        let policy = planner.policy;

        let (mut unmatched_steps, mut memory, mut is_goal) = (plan.steps.len(), Memory::default(), true);
        for spec in self.desired.distinct() {
            let alone = self.alone(&spec.id);
            let (expected, remembered) = alone.plan(planner);
            let found: Vec<&Step> = plan.steps.iter().filter(|step| step.workload == spec.id).collect();
            if found != expected.steps.iter().collect::<Vec<_>>() {
                return Some(format!(
                    "the plan for `{}` is {}, and without other workloads {}",
                    spec.id,
                    listed(&found),
                    listed(&expected.steps)
                ));
            }

            unmatched_steps -= found.len();
            memory = memory.joined(remembered);
            is_goal &= policy.check_goal(&alone.desired, &alone.actual).is_ok();
        }

        if unmatched_steps > 0 {
            return Some(format!("a step belongs to no desired workload: {}", listed(&plan.steps)));
        }
        if !plan.steps.is_sorted_by_key(|step| !step.action.ends()) {
            return Some(format!("the steps that end containers do not come first: {}", listed(&plan.steps)));
        }
        if memory != next {
            return Some(format!("the memory is {next:?}, and for separate workloads {memory:?}"));
        }

        let is_met = policy.check_goal(&self.desired, &self.actual).is_ok();
        (is_met != is_goal).then(|| "the goal for the host differs from the goals of its workloads".to_owned())
    }
}

fn listed<S: std::fmt::Display>(steps: impl IntoIterator<Item = S>) -> String {
    let steps: Vec<String> = steps.into_iter().map(|step| step.to_string()).collect();
    if steps.is_empty() { "nothing".to_owned() } else { steps.join(", ") }
}
