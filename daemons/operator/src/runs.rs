//! Reports the end of each run: in an event, and for the current schedule in `lastRun`.

use crate::api::{ApiError, Kind, Server};
use crate::children::{self, GENERATION, RECORDED};
use crate::observe::run_end;
use crate::reconcile::Pass;
use crate::status::Notice;
use crate::watch::Watched;
use kube::ResourceExt;
use selvedge_model::loom_agent::{LastRun, RunPhase};
use serde::de::IgnoredAny;
use serde_json::{Value, json};
use std::collections::BTreeMap;

impl<S: Server> Pass<'_, S> {
    /// Observes the Jobs of the current schedule. Returns the latest end up to the earliest that is not recorded yet;
    /// marking that Job causes the pass for the next one.
    pub(crate) async fn observe_schedule(&mut self, cron_job: &Value) -> Result<Option<LastRun>, ApiError> {
        let last = self.row.row().last_run().cloned();
        let generation = self.agent.metadata.generation.to_string();
        let mut recorded = Vec::new();
        let mut unrecorded = Vec::new();
        for (kind, cached) in self.context.cached {
            // A rebuilt row needs the recorded runs again, except those that were inherited from earlier generations.
            let is_own = cached.annotations().get(GENERATION) == Some(&generation);
            let is_needed = (last.is_none() && is_own) || !cached.annotations().contains_key(RECORDED);
            if *kind == Kind::Job
                && is_needed
                && cached.is_owned_by(children::uid_of(cron_job))
                && let Some(job) = self.namespace.get::<Value>(*kind, &cached.name_any()).await?
            {
                match run_end(self.namespace, &job).await? {
                    None => {
                        self.has_active_run = true;
                        self.watch_start(*kind, &job).await?;
                    }
                    Some(end) if job["metadata"]["annotations"].get(RECORDED).is_none() => unrecorded.push((job, end)),
                    Some(end) => recorded.extend(is_own.then_some(end)),
                }
            }
        }
        self.scheduled_run =
            unrecorded.into_iter().min_by_key(|(job, end)| (end.finished_at, children::name_of(job).to_owned()));
        let last = last.or_else(|| recorded.into_iter().max_by_key(|end| end.finished_at));
        let next = self.scheduled_run.as_ref().map(|(_, end)| end.clone());
        // A run that is reported late gets its event, but does not replace a later one.
        Ok(last.into_iter().chain(next).max_by_key(|end| end.finished_at))
    }

    /// Reports the end of a run of an earlier schedule, which cannot change the status.
    pub(crate) async fn record_scheduled_run(&self, job: &Value) -> Result<(), ApiError> {
        match run_end(self.namespace, job).await? {
            Some(end) => self.mark_scheduled_run(job, &end).await,
            None => Ok(()),
        }
    }

    pub(crate) async fn mark_scheduled_run(&self, job: &Value, end: &LastRun) -> Result<(), ApiError> {
        self.report_end("ScheduledRun", job, end).await?;
        let mark = json!({ "metadata": { "annotations": { RECORDED: "true" } } });
        self.namespace.patch::<IgnoredAny>(Kind::Job, children::name_of(job), &mark).await.map(drop)
    }

    /// Reports the end of the command of an earlier generation, unless the status that this pass has read shows it.
    pub(crate) async fn report_earlier_command(&self, job: &Value) -> Result<(), ApiError> {
        let is_shown = self.agent.generation_of(job) == Some(self.agent.observed_generation())
            && self.agent.status["run"].is_object();
        if !is_shown && let Some(end) = run_end(self.namespace, job).await? {
            self.report_end("EarlierRun", job, &end).await?;
        }
        Ok(())
    }

    async fn report_end(&self, subject: &str, job: &Value, end: &LastRun) -> Result<(), ApiError> {
        let has_failed = end.phase == RunPhase::Failed;
        let reason = format!("{subject}{}", if has_failed { "Failed" } else { "Succeeded" });
        let code = end.exit_code.map_or("an unknown exit code".to_owned(), |code| format!("exit code {code}"));
        let notice = Notice::new(&reason, format!("the Job `{}` ended with {code}", children::name_of(job)));
        self.publish_end(children::uid_of(job), &notice, has_failed).await
    }

    /// Reports the scheduled runs that have disappeared without a recorded end since the last pass.
    pub(crate) async fn report_deleted_runs(&mut self) -> Result<(), ApiError> {
        let mut unrecorded = BTreeMap::new();
        let mut vanished = self.memory.runs.clone();
        for (_, job) in self.context.cached.iter().filter(|(kind, job)| *kind == Kind::Job && self.is_scheduled(job)) {
            let uid = job.uid().unwrap_or_default();
            vanished.remove(&uid);
            if !job.annotations().contains_key(RECORDED) {
                unrecorded.insert(uid, job.name_any());
            }
        }
        for (uid, name) in vanished {
            let message = format!("the Job `{name}` was deleted before its end was recorded");
            self.publish_end(&uid, &Notice::new("ScheduledRunDeleted", message), true).await?;
        }
        self.memory.runs = unrecorded;
        Ok(())
    }

    fn is_scheduled(&self, job: &Watched) -> bool {
        let generation = job.annotations().get(GENERATION).and_then(|text| text.parse().ok());
        generation.is_some_and(|generation| {
            let schedule = self.agent.child_name_of(generation);
            job.owner_references().iter().any(|owner| owner.name == schedule)
        })
    }
}
