//! Reads the workloads of earlier generations, and finds out how well each works.

use crate::api::{ApiError, Kind, Server};
use crate::children::{self, GENERATION, RECORDED, UID, is_controlled_by, workload_kind};
use crate::observe::{Start, has_been_available, has_ended, is_restarted, serves};
use crate::reconcile::Pass;
use crate::succession::{Earlier, Health, Needs, Role, Stop};
use selvedge_model::loom_agent::LoomAgentSpec;
use serde_json::Value;

/// The workloads of earlier generations, as the API server has them now.
#[derive(Default)]
pub(crate) struct Survey {
    pub(crate) workloads: Vec<Earlier>,
    /// The object of each workload.
    pub(crate) objects: Vec<(Kind, Value)>,
    /// The Jobs of earlier schedules whose ends are reported.
    pub(crate) history: Vec<Value>,
    /// The Jobs of the current schedule.
    pub(crate) current_runs: Vec<Value>,
}

/// The evidence that the runs of a schedule give about it.
pub(crate) enum Trial<'a> {
    /// The program of a run has started.
    Passed,
    Open,
    /// No program has started, and that of this Job cannot, for this cause.
    Failed(&'a Value, String),
}

impl<S: Server> Pass<'_, S> {
    /// Reads the workloads from the API server: a cache may not have a run that has just begun.
    pub(crate) async fn survey(&self, spec: Option<&LoomAgentSpec>) -> Result<Survey, ApiError> {
        let mut survey = Survey::default();
        let mut found = Vec::new();
        // Each schedule with its generation, and whether an operator has stopped it for good.
        let mut schedules: Vec<(String, i64, bool)> = Vec::new();
        let agent = &self.agent.metadata;
        // Jobs are read after their schedules, so a schedule that is seen suspended has no further Jobs.
        for (kind, role) in
            [(Kind::Deployment, Role::Server), (Kind::CronJob, Role::Schedule), (Kind::Job, Role::Command)]
        {
            let is_unknown = self.progress.workload == Some(kind) && self.workload.is_none();
            for object in self.namespace.list(kind, &format!("{UID}={}", agent.uid)).await? {
                let schedule = schedules.iter().find(|(uid, ..)| is_controlled_by(&object, uid));
                match (schedule, self.agent.generation_of(&object)) {
                    _ if !object["metadata"]["deletionTimestamp"].is_null() => {}
                    // The run of a schedule that was given up is in the way of the workload that is to come back.
                    (Some(&(_, generation, is_retired)), _) if kind == Kind::Job => {
                        if generation == agent.generation && (!is_retired || has_ended(&object)) {
                            survey.current_runs.push(object);
                        } else if object["metadata"]["annotations"].get(RECORDED).is_some() {
                            survey.history.push(object);
                        } else {
                            found.push((kind, Role::ScheduledRun, generation, object));
                        }
                    }
                    // Another operator is ahead of this pass, and the two must not undo each other's steps.
                    (_, Some(generation))
                        if generation > agent.generation || (generation == agent.generation && is_unknown) =>
                    {
                        return Err(ApiError::outdated());
                    }
                    (_, Some(generation)) => {
                        if role == Role::Schedule {
                            let is_retired = children::stop_of(&object) == Some(Stop::Retired);
                            schedules.push((children::uid_of(&object).to_owned(), generation, is_retired));
                        }
                        if generation < agent.generation {
                            found.push((kind, role, generation, object));
                        }
                    }
                    _ => {}
                }
            }
        }
        let successor = spec.filter(|spec| !children::is_suspended(spec)).map(needs_of);
        for (kind, role, generation, object) in &found {
            let jobs = survey.history.iter().chain(found.iter().map(|(.., job)| job));
            let jobs: Vec<_> = jobs.filter(|job| is_controlled_by(job, children::uid_of(object))).collect();
            let is_scheduled = matches!(role, Role::Schedule | Role::ScheduledRun);
            let needs = Needs { is_scheduled, claim: children::claim_of(object).map(str::to_owned) };
            survey.workloads.push(Earlier {
                role: *role,
                generation: *generation,
                health: self.health(*kind, object, &jobs).await?,
                stop: children::stop_of(object),
                is_idle: children::is_idle(object),
                is_reserved: self.is_reserved(object),
                has_jobs: !jobs.is_empty(),
                conflicts: successor.as_ref().is_some_and(|successor| successor.exclude(&needs)),
                needs,
            });
        }
        survey.objects = found.into_iter().map(|(kind, .., object)| (kind, object)).collect();
        Ok(survey)
    }

    /// Judges a schedule by its Jobs. Those that it has inherited say nothing about it.
    pub(crate) async fn trial<'a>(&self, cron_job: &Value, jobs: &[&'a Value]) -> Result<Trial<'a>, ApiError> {
        let generation = &cron_job["metadata"]["annotations"][GENERATION];
        let mut trial = Trial::Open;
        for job in jobs.iter().filter(|job| job["metadata"]["annotations"][GENERATION] == *generation) {
            match self.start_of_run(job).await? {
                Start::Done => return Ok(Trial::Passed),
                Start::Pending => {}
                Start::Stuck(_) if matches!(trial, Trial::Failed(earlier, _) if has_ended(earlier)) => {}
                Start::Stuck(cause) => trial = Trial::Failed(job, cause),
            }
        }
        Ok(trial)
    }

    async fn health(&self, kind: Kind, object: &Value, jobs: &[&Value]) -> Result<Health, ApiError> {
        let stop = children::stop_of(object);
        Ok(match kind {
            // It is meant to start nothing.
            Kind::CronJob if children::is_idle(object) && stop.is_none() => Health::Working,
            Kind::CronJob => match self.trial(object, jobs).await? {
                Trial::Passed => Health::Working,
                // It was the best when it was paused.
                _ if stop == Some(Stop::Paused) => Health::Interrupted,
                Trial::Open => Health::Untried,
                Trial::Failed(..) => Health::Stuck,
            },
            Kind::Job if has_ended(object) => Health::Ended,
            Kind::Deployment if stop.is_some() => Health::Interrupted,
            Kind::Deployment if serves(object) => Health::Working,
            Kind::Deployment if has_been_available(object) => Health::Interrupted,
            Kind::Deployment if is_restarted(object) && children::claim_of(object).is_some() => Health::Restarting,
            _ => match self.start(kind, object).await? {
                Start::Done => Health::Working,
                Start::Pending => Health::Starting,
                Start::Stuck(_) => Health::Stuck,
            },
        })
    }
}

pub(crate) fn needs_of(spec: &LoomAgentSpec) -> Needs {
    let claim = spec.workspace.as_ref().and_then(|workspace| workspace.claim_name.clone());
    Needs { is_scheduled: workload_kind(spec) == Kind::CronJob, claim }
}
