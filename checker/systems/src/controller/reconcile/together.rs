//! Tests that workloads are independent, which allows the check to explore them one by one: the plan for several
//! workloads has to consist of their separate plans, with all ends before all starts. The test runs on the planner
//! under check.
//!
//! An *observation* ([`Met`]) is an input that the planner got in the search. Observations of different workloads for
//! the same desired state of the host can be merged into one host. There are too many combinations, so each observation
//! is merged only with *representatives*: the first observations that led to each distinct plan. The test is thus no
//! proof.

use super::super::{AllMet, Met, Parts, Tried};
use super::agent::{Agent, Planner};
use super::hosts;
use super::listing::containers;
use selvedge_reconcile::{Container, ContainerId, DesiredState, Memory, Plan, Step, WorkloadId};
use std::collections::BTreeMap;

/// Lets the search explore each workload of a host by itself.
pub(super) fn part_for_each_workload() -> Parts<Agent> {
    Parts {
        count: u8::try_from(hosts::NAMES.len()).unwrap_or(u8::MAX),
        says: "The plan, its order and the memory for a workload do not depend on the other workloads of the host, and the goal \
               holds if it holds for each workload.",
        try_together,
    }
}

/// Lets the search explore all workloads at once. An observation is then a whole host already, and is tested as it is.
pub(super) fn single_part() -> Parts<Agent> {
    Parts { count: 1, ..part_for_each_workload() }
}

/// The input of a planner.
#[derive(Clone)]
struct Host {
    desired: DesiredState,
    actual: Vec<Container>,
    memory: Memory,
}

/// Merges each observation with those of other workloads, and compares the plans up to the first difference.
fn try_together(agent: &Agent, observations: &dyn AllMet<Agent>) -> Tried {
    let representatives = Representatives::among(observations, &agent.planner);
    let mut comparisons = 0;
    for index in 0..observations.count() {
        for host in representatives.merged_with(index, &observations.get(index)) {
            comparisons += 1;
            if let Some(difference) = host.difference_from_separate_plans(&agent.planner) {
                return Tried { count: comparisons, says: String::new(), departs: Some((index, difference)) };
            }
        }
    }

    let summary = format!(
        "{comparisons} plans for all workloads at once, of {} observations with {} plans",
        observations.count(),
        representatives.count()
    );
    Tried { count: comparisons, says: summary, departs: None }
}

/// The observations of one workload for one desired state of the host. Both are numbered from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Group {
    desired_state: u8,
    workload: u8,
}

impl Group {
    fn of(observation: &Met<'_, Agent>) -> Self {
        Self { desired_state: observation.number, workload: observation.part }
    }

    fn can_merge_with(self, other: Self) -> bool {
        self.desired_state == other.desired_state && self.workload != other.workload
    }
}

/// The first observation of its group that led to a plan.
struct Representative {
    /// Its index among all observations.
    index: usize,
    host: Host,
}

struct Representatives {
    by_group: BTreeMap<Group, Vec<Representative>>,
}

impl Representatives {
    fn among(observations: &dyn AllMet<Agent>, planner: &Planner) -> Self {
        let mut by_plan = BTreeMap::new();
        for index in 0..observations.count() {
            let observation = observations.get(index);
            let host = Host::of(&observation);
            let (plan, _) = host.plan(planner);
            by_plan.entry((Group::of(&observation), plan)).or_insert(Representative { index, host });
        }

        let mut by_group: BTreeMap<Group, Vec<Representative>> = BTreeMap::new();
        for ((group, _), representative) in by_plan {
            by_group.entry(group).or_default().push(representative);
        }
        Self { by_group }
    }

    fn count(&self) -> usize {
        self.by_group.values().map(Vec::len).sum()
    }

    /// The hosts in which the observation with this index is tested. Each has one representative of every other
    /// workload.
    ///
    /// The representatives take turns, and the index says whose turn it is. If the other workload has the
    /// representatives A and B, observation 6 is merged with A, and observation 7 with B. An observation that is itself
    /// a representative meets them all: number 7 would be merged with B, and then with A.
    fn merged_with(&self, index: usize, observation: &Met<'_, Agent>) -> impl Iterator<Item = Host> {
        let own_group = Group::of(observation);
        let other_groups = self.by_group.iter().filter(|(group, _)| own_group.can_merge_with(**group));
        let other_groups: Vec<&[Representative]> = other_groups.map(|(_, members)| members.as_slice()).collect();

        let is_representative = self.by_group[&own_group].iter().any(|member| member.index == index);
        let turns =
            if is_representative { other_groups.iter().map(|members| members.len()).max().unwrap_or(1) } else { 1 };

        let own_host = Host::of(observation);
        (index..index + turns).map(move |turn| {
            let companions = other_groups.iter().map(|members| &members[turn % members.len()].host);
            companions.fold(own_host.clone(), Host::merged)
        })
    }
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
        let memory = self.memory.renamed(|id| if has(id) { Some(id.clone()) } else { None });
        Self { desired: hosts::alone(&self.desired, workload.as_str()), actual, memory }
    }

    /// Describes a difference between the plan for all workloads and the plans for each of them.
    ///
    /// These comparisons cover both results of a planner, the plan and the memory, and also the goal. They leave free
    /// only how the steps of different workloads interleave:
    ///
    /// 1. The steps of each desired workload are those of its own plan, in the same order.
    /// 2. There is no further step.
    /// 3. All ends come before all other steps.
    /// 4. The memory is the separate memories, joined.
    /// 5. The goal holds exactly if it holds for each workload.
    fn difference_from_separate_plans(&self, planner: &Planner) -> Option<String> {
        let (plan, next) = self.plan(planner);
        let policy = planner.policy;

        let mut unmatched_steps = plan.steps.len();
        let mut memory = Memory::default();
        let mut is_goal = true;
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
        if is_met != is_goal {
            return Some("the goal for the host differs from the goals of its workloads".to_owned());
        }
        None
    }
}

fn listed<S: std::fmt::Display>(steps: impl IntoIterator<Item = S>) -> String {
    let steps: Vec<String> = steps.into_iter().map(|step| step.to_string()).collect();
    if steps.is_empty() { "nothing".to_owned() } else { steps.join(", ") }
}
