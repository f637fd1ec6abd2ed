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
    /// A schedule that has had no occasion to start a run.
    Untried,
    /// A server with a claim that a user has restarted. Its pod ends before the next one starts, and until that is
    /// available, Kubernetes no longer shows whether the server has worked.
    Restarting,
    /// A server that is not available now, but has been, or a paused schedule without a run.
    Interrupted,
    /// A server is available, the program of a run has started, or that of one of a schedule's runs has.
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

/// The things of a workload that another one may need too.
pub(crate) struct Needs {
    /// True for a schedule and its runs. An agent has one scheduled run at a time.
    pub(crate) is_scheduled: bool,
    /// The claim that it mounts, which may admit only one pod.
    pub(crate) claim: Option<String>,
}

impl Needs {
    /// Returns true if the two workloads must not run at the same time.
    pub(crate) fn exclude(&self, other: &Self) -> bool {
        (self.is_scheduled && other.is_scheduled) || (self.claim.is_some() && self.claim == other.claim)
    }
}

/// A workload of an earlier generation, or a run of a current schedule that was given up.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct Earlier {
    pub(crate) role: Role,
    pub(crate) generation: i64,
    pub(crate) health: Health,
    pub(crate) stop: Option<Stop>,
    /// True if it starts no pods: it is suspended or has no replicas, whoever caused that.
    pub(crate) is_idle: bool,
    /// True if an operator may be creating a successor for which it was paused.
    pub(crate) is_reserved: bool,
    /// True for a schedule that has Jobs, active or not.
    pub(crate) has_jobs: bool,
    pub(crate) needs: Needs,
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
    // The first run of a schedule may be days away. Until then, a spec that cannot run is no reason to go back to the
    // incumbent. Once that run is starting, even a successor waits for the result.
    let awaits_trial = |it: &Earlier| {
        incumbent < Some(it.generation)
            && match successor {
                Successor::Absent | Successor::NeedsRoom => true,
                Successor::Starting => has_runs(it),
                Successor::Working => false,
            }
    };
    let step = |it: &Earlier| {
        let is_incumbent = incumbent == Some(it.generation);
        let must_yield = it.conflicts && successor == Successor::Starting;
        match it.role {
            Role::ScheduledRun if it.health == Health::Ended => Some(Step::Record),
            // It does nothing, and may hold the room or the turn that the successor needs.
            Role::Server | Role::Command | Role::ScheduledRun
                if it.health == Health::Stuck && (successor != Successor::Absent || !is_incumbent) =>
            {
                Some(Step::Delete)
            }
            Role::ScheduledRun => None,
            Role::Schedule if it.health == Health::Untried && it.stop.is_none() && awaits_trial(it) => None,
            // Its Jobs would be deleted with it, so it first stops creating them, and then waits for them.
            Role::Schedule if !is_incumbent && it.stop != Some(Stop::Retired) => Some(Step::Stop(Stop::Retired)),
            // Only a successor that stays can inherit the finished Jobs.
            Role::Schedule if !is_incumbent => {
                (!it.has_jobs || (successor == Successor::Working && !has_runs(it))).then_some(Step::Delete)
            }
            _ if !is_incumbent => Some(Step::Delete),
            // A run cannot be paused, so the successor waits for its end.
            Role::Command => None,
            _ if it.stop == Some(Stop::Paused) => (!must_yield && !it.is_reserved).then_some(Step::Resume),
            _ if !must_yield || it.is_idle => None,
            // Kubernetes calls a Deployment without replicas complete, so it would afterwards seem to have worked.
            Role::Server if it.health == Health::Starting => Some(Step::Delete),
            Role::Server if waits_for_a_run => None,
            _ => Some(Step::Stop(Stop::Paused)),
        }
    };
    let mut steps: Vec<_> = all.iter().map(step).collect();
    // A workload is resumed only after everything that it excludes has gone. A schedule that is being stopped may still
    // start a run.
    let staying = all.iter().zip(&steps).filter(|(it, step)| it.is_live() && **step != Some(Step::Delete));
    let staying: Vec<_> = staying.map(|(it, _)| it).collect();
    for (it, step) in all.iter().zip(&mut steps) {
        let is_excluded =
            || staying.iter().any(|other| other.generation != it.generation && other.needs.exclude(&it.needs));
        if *step == Some(Step::Resume) && is_excluded() {
            *step = None;
        }
    }
    steps
}

impl Earlier {
    pub(crate) fn is_run(&self) -> bool {
        matches!(self.role, Role::Command | Role::ScheduledRun)
    }

    /// Returns true if the successor must not be created yet.
    pub(crate) fn blocks(&self) -> bool {
        self.conflicts && self.is_live()
    }

    /// Returns true if it has a pod, or may start one.
    fn is_live(&self) -> bool {
        if self.is_run() { self.health != Health::Ended } else { !self.is_idle }
    }
}
