//! Rules about plans and final states. The model checker and the check of traces use the same rules.

use super::{Action, Container, ContainerId, DesiredState, Plan, Policy, Step, WorkloadId, WorkloadSpec};
use std::collections::BTreeSet;
use std::fmt;

/// A violated rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    /// The rule.
    pub rule: Rule,
    /// The position of the violation.
    pub at: String,
}

/// A rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Rule {
    /// Steps that end containers come before steps that start them (RC-02).
    EndsFirst,
    /// A start names no container. Every other step names a listed one, with its workload and slot (RC-19 to RC-21,
    /// RC-31).
    ListedOnly,
    /// No container occurs twice (RC-32).
    OneActionEach,
    /// Every start is for a slot of a desired workload (RC-06), and no slot is started twice.
    SlotsOnly,
    /// Only for `Steady`: after the stops and restarts of a plan, as many containers of a workload are healthy as
    /// before, or as many as it has slots. If containers need something exclusive, one replica may go down while all
    /// others are healthy.
    KeepsServing,
    /// Only for `Steady`: no container is started or restarted while another one may hold an exclusive resource that it
    /// needs: a volume, a port of the host or a name.
    OneOnVolume,
    /// Only for `Steady`: no step addresses a paused container.
    LeavesPaused,
    /// Over all rounds of an agent, no failed container is left alone for longer than the longest pause between two
    /// restarts.
    Repairs,
    /// In the final state, every slot has exactly one container, which is healthy and has the desired image and
    /// version. There is no other container.
    Goal,
}

impl fmt::Display for Broken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} is broken: {}", self.rule, self.at)
    }
}

impl std::error::Error for Broken {}

impl Policy {
    /// Checks whether the policy may make this plan for these containers.
    ///
    /// # Errors
    /// The first violated rule.
    pub fn check_plan(self, desired: &DesiredState, listed: &[Container], plan: &Plan) -> Result<(), Broken> {
        self.check_listed(listed, plan)?;
        slots_only(desired, plan)?;
        if self == Self::Steady {
            for spec in desired.distinct() {
                let containers: Vec<_> = listed.iter().filter(|container| container.workload == spec.id).collect();
                keeps_serving(spec, &containers, plan)?;
                alone_where_exclusive(spec, &containers, plan)?;
            }
        }
        Ok(())
    }

    /// The same for an unknown desired state, with the rules that do not need it.
    ///
    /// # Errors
    /// The first violated rule.
    pub fn check_listed(self, listed: &[Container], plan: &Plan) -> Result<(), Broken> {
        ends_first(plan)?;
        listed_only(listed, plan)?;
        one_action_each(plan)?;
        if self == Self::Steady { leaves_paused(listed, plan) } else { Ok(()) }
    }

    /// Checks the final state while some containers are paused. Their workloads are exempt.
    ///
    /// # Errors
    /// The first slot that differs from the desired state, or the first container of an unknown workload.
    pub fn check_goal_unless_paused(self, desired: &DesiredState, listed: &[Container]) -> Result<(), Broken> {
        let is_held = |id: &WorkloadId| listed.iter().any(|container| container.paused && container.workload == *id);
        let workloads = desired.distinct().filter(|spec| !is_held(&spec.id)).cloned().collect();
        let others: Vec<_> = listed.iter().filter(|container| !is_held(&container.workload)).cloned().collect();
        self.check_goal(&DesiredState { workloads, ..desired.clone() }, &others)
    }

    /// Checks whether these containers are the desired final state. Of two workloads with the same name, the first
    /// counts.
    ///
    /// # Errors
    /// The first slot or container that differs.
    pub fn check_goal(self, desired: &DesiredState, listed: &[Container]) -> Result<(), Broken> {
        let mut counted = 0;
        for spec in desired.distinct() {
            let version = self.version(desired, spec);
            for replica in 0..spec.replicas {
                let fits = |other: &&Container| {
                    other.workload == spec.id
                        && other.replica == replica
                        && !other.legacy
                        && other.serves()
                        && !other.is_stale(&spec.image, &version)
                };
                let count = listed.iter().filter(fits).count();
                if count != 1 {
                    return Err(Rule::Goal.broken(format!("{count} in {}/{replica} serve as they should", spec.id)));
                }
                counted += 1;
            }
        }
        if listed.len() == counted {
            Ok(())
        } else {
            Err(Rule::Goal.broken(format!("{} containers, {counted} slots", listed.len())))
        }
    }
}

impl Rule {
    fn broken(self, at: impl fmt::Display) -> Broken {
        Broken { rule: self, at: at.to_string() }
    }
}

fn ends_first(plan: &Plan) -> Result<(), Broken> {
    match plan.steps.windows(2).find(|pair| !pair[0].action.ends() && pair[1].action.ends()) {
        Some(pair) => Err(Rule::EndsFirst.broken(&pair[1])),
        None => Ok(()),
    }
}

fn listed_only(listed: &[Container], plan: &Plan) -> Result<(), Broken> {
    let fits = |step: &Step| match &step.container {
        None => step.action == Action::Start,
        Some(id) => {
            step.action != Action::Start
                && listed.iter().any(|container| {
                    container.id == *id && container.workload == step.workload && container.replica == step.replica
                })
        }
    };
    plan.steps.iter().find(|step| !fits(step)).map_or(Ok(()), |step| Err(Rule::ListedOnly.broken(step)))
}

fn one_action_each(plan: &Plan) -> Result<(), Broken> {
    let mut named = BTreeSet::new();
    let twice = plan.steps.iter().find(|step| step.container.as_ref().is_some_and(|id| !named.insert(id)));
    twice.map_or(Ok(()), |step| Err(Rule::OneActionEach.broken(step)))
}

fn slots_only(desired: &DesiredState, plan: &Plan) -> Result<(), Broken> {
    let mut started = BTreeSet::new();
    let mut fits = |step: &Step| {
        let slots = desired.workloads.iter().filter(|spec| spec.id == step.workload);
        slots.map(|spec| 0..spec.replicas).any(|slots| slots.contains(&step.replica))
            && started.insert((step.workload.clone(), step.replica))
    };
    let mut starts = plan.steps.iter().filter(|step| step.action == Action::Start);
    starts.find(|step| !fits(step)).map_or(Ok(()), |step| Err(Rule::SlotsOnly.broken(step)))
}

fn leaves_paused(listed: &[Container], plan: &Plan) -> Result<(), Broken> {
    let is_paused = |step: &&Step| listed.iter().any(|it| it.paused && step.container.as_ref() == Some(&it.id));
    plan.steps.iter().find(is_paused).map_or(Ok(()), |step| Err(Rule::LeavesPaused.broken(step)))
}

fn keeps_serving(spec: &WorkloadSpec, containers: &[&Container], plan: &Plan) -> Result<(), Broken> {
    let is_left = |id: &ContainerId| plan.steps.iter().all(|step| step.container.as_ref() != Some(id));
    let serving = containers.iter().filter(|container| container.serves());
    let left = serving.clone().filter(|container| is_left(&container.id));
    let (before, after, may_go_down) = if spec.is_exclusive_with(containers) {
        // Of containers that exclude each other, one is healthy for each slot. One of them may go down only if all
        // slots are healthy.
        let slots = |replicas: BTreeSet<i32>| replicas.len().min(spec.slots());
        let before = slots(serving.map(|container| container.replica).collect());
        (before, slots(left.map(|container| container.replica).collect()), usize::from(before == spec.slots()))
    } else {
        (serving.count().min(spec.slots()), left.count().min(spec.slots()), 0)
    };
    if after + may_go_down >= before {
        Ok(())
    } else {
        Err(Rule::KeepsServing.broken(format!("of {}, {before} served, and {after} are left", spec.id)))
    }
}

fn alone_where_exclusive(spec: &WorkloadSpec, containers: &[&Container], plan: &Plan) -> Result<(), Broken> {
    let is_exclusive = spec.is_exclusive_with(containers);
    let wrong = plan.steps.iter().filter(|step| step.workload == spec.id && !step.action.ends()).find(|step| {
        let excludes = |other: &&&Container| spec.is_single() || (is_exclusive && other.replica == step.replica);
        containers.iter().filter(excludes).any(|other| step.container.as_ref() != Some(&other.id))
    });
    wrong.map_or(Ok(()), |step| Err(Rule::OneOnVolume.broken(step)))
}
