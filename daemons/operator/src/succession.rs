//! Decides what becomes of the workloads of earlier generations. The function [`plan`] is pure, and the operator stops
//! or deletes a workload only if it says so.
//!
//! The *successor* is the workload of the current generation. Until it works, the earlier workload that works best
//! stays: the *incumbent*. If the two cannot run at once, the incumbent is paused, which can be undone. A run of a
//! schedule is never interrupted, and no Job is deleted before its end is reported.

/// The purpose of a workload.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    Server,
    Command,
    Schedule,
    /// A Job that a schedule has started.
    ScheduledRun,
}

/// The degree to which a workload works, from the worst to the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Health {
    /// A run is over.
    Ended,
    /// It has never worked, and its pod cannot start.
    Stuck,
    Starting,
    /// A server that is not available now, but has been.
    Interrupted,
    /// A server is available, the program of a run has started, or a schedule exists.
    Working,
}

/// The way in which an operator has stopped a workload.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stop {
    /// It starts again if its successor fails.
    Paused,
    /// It never starts again.
    Retired,
}

/// A workload of an earlier generation.
#[derive(Clone, Copy)]
pub(crate) struct Earlier {
    pub(crate) role: Role,
    pub(crate) generation: i64,
    pub(crate) health: Health,
    pub(crate) stop: Option<Stop>,
    /// True if it starts no pods: it is suspended or has no replicas, whoever caused that.
    pub(crate) is_idle: bool,
    /// True if it must not run at the same time as the successor.
    pub(crate) conflicts: bool,
}

/// The state of the successor.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Successor {
    /// It is refused, waits for something, or was given up.
    Absent,
    /// Only a full quota prevents it.
    NeedsRoom,
    /// It has passed its dry runs or exists, but does not work yet.
    Starting,
    Working,
}

/// A change of an earlier workload.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    Stop(Stop),
    Resume,
    /// Reports the end of a run.
    Record,
    Delete,
}

/// Returns the next step, or none, for each earlier workload. Scheduled runs whose ends are reported are not among them.
pub(crate) fn plan(successor: Successor, all: &[Earlier]) -> Vec<Option<Step>> {
    let can_stay =
        |it: &&Earlier| it.role != Role::ScheduledRun && it.health != Health::Ended && it.stop != Some(Stop::Retired);
    let best = all.iter().filter(can_stay).max_by_key(|it| (it.health, it.generation));
    let incumbent = best.filter(|_| successor != Successor::Working).map(|it| it.generation);
    let has_runs =
        |it: &Earlier| all.iter().any(|run| run.role == Role::ScheduledRun && run.generation == it.generation);
    let waits_for_a_run = all.iter().any(|it| it.is_run() && it.blocks());
    let step = |it: &Earlier| {
        let is_incumbent = incumbent == Some(it.generation);
        let must_yield = it.conflicts && successor == Successor::Starting;
        match it.role {
            Role::ScheduledRun if it.health == Health::Ended => Some(Step::Record),
            // It does nothing, and may hold the room or the turn that the successor needs.
            _ if it.health == Health::Stuck && successor != Successor::Absent => Some(Step::Delete),
            Role::ScheduledRun => None,
            // Its Jobs would be deleted with it, so it first stops creating them, and then waits for them.
            Role::Schedule if !is_incumbent && it.stop != Some(Stop::Retired) => Some(Step::Stop(Stop::Retired)),
            // Only a successor that exists can inherit the finished Jobs.
            Role::Schedule if !is_incumbent => {
                (successor == Successor::Working && !has_runs(it)).then_some(Step::Delete)
            }
            _ if !is_incumbent => Some(Step::Delete),
            // A run cannot be paused, so the successor waits for its end.
            Role::Command => None,
            _ if it.stop == Some(Stop::Paused) => (!must_yield).then_some(Step::Resume),
            _ if !must_yield || it.is_idle => None,
            // Kubernetes calls a Deployment without replicas complete, so it would afterwards seem to have worked.
            Role::Server if it.health == Health::Starting => Some(Step::Delete),
            Role::Server if waits_for_a_run => None,
            _ => Some(Step::Stop(Stop::Paused)),
        }
    };
    all.iter().map(step).collect()
}

impl Earlier {
    pub(crate) fn is_run(&self) -> bool {
        matches!(self.role, Role::Command | Role::ScheduledRun)
    }

    /// Returns true if the successor must not be created yet.
    pub(crate) fn blocks(&self) -> bool {
        self.conflicts && if self.is_run() { self.health != Health::Ended } else { !self.is_idle }
    }
}
