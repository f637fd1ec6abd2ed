//! Hands the runs that fall due during an update to the new schedule.
//!
//! Kubernetes starts the latest run that fell due after a `CronJob`'s `status.lastScheduleTime`, or without one after
//! its creation. A new `CronJob` is created only once the earlier run has ended, so it would drop a run that fell due
//! meanwhile. The operator therefore gives it the time up to which its predecessors have served. A status cannot be
//! part of a creation, so the time is an annotation first, from which any operator can complete the step.
//!
//! Several updates may follow each other meanwhile, and a spec that waits has no workload. So the earlier `CronJob`s
//! record since when the current times are wanted, and which of their runs never started.

use crate::api::{ApiError, Kind, Server, items};
use crate::children::{self, DUE_AFTER, UNSTARTED, WANTED_SINCE, WANTED_TIMES};
use crate::reconcile::Pass;
use crate::succession::Stop;
use crate::survey::Survey;
use jiff::{SignedDuration, Timestamp};
use selvedge_model::loom_agent::LoomAgentSpec;
use serde::de::IgnoredAny;
use serde_json::{Value, json};

/// The annotation in which Kubernetes, from version 1.28, gives a Job the time for which it was scheduled.
const SCHEDULED_FOR: &str = "batch.kubernetes.io/cronjob-scheduled-timestamp";

/// The time after which the runs belong to a new `CronJob`; `None` if it interrupts no earlier one.
pub(crate) fn due_after(survey: &Survey) -> Option<Timestamp> {
    let schedules = survey.objects.iter().filter(|(kind, _)| *kind == Kind::CronJob);
    let served = schedules.filter_map(|(_, earlier)| served_until(earlier)).max()?;

    // The status of a `CronJob` lacks a run that began just as it was paused, and that run must not be repeated.
    let jobs = survey.history.iter().chain(survey.objects.iter().map(|(_, object)| object));
    let started = jobs.filter_map(|job| time(&job["metadata"]["annotations"][SCHEDULED_FOR]));
    started.chain([served]).max()
}

/// The time up to which an idle `CronJob` leaves no run to its successor.
fn served_until(earlier: &Value) -> Option<Timestamp> {
    let metadata = &earlier["metadata"];
    let annotations = &metadata["annotations"];
    if let Some(since) = time(&annotations[WANTED_SINCE]) {
        return Some(since);
    }

    let last = time(&earlier["status"]["lastScheduleTime"])
        .or_else(|| time(&annotations[DUE_AFTER]))
        .or_else(|| time(&metadata["creationTimestamp"]))?;
    if time(&annotations[UNSTARTED]) == Some(last) {
        return last.checked_sub(SignedDuration::from_secs(1)).ok();
    }
    Some(last)
}

/// The times that were wanted when an operator last looked at an idle `CronJob`.
fn last_wanted(earlier: &Value) -> String {
    let spec = &earlier["spec"];
    match earlier["metadata"]["annotations"][WANTED_TIMES].as_str() {
        Some(times) => times.to_owned(),
        // The user has suspended it.
        None if children::stop_of(earlier).is_none() => String::new(),
        None => times(&spec["schedule"], &spec["timeZone"]),
    }
}

/// A value of the annotation [`WANTED_TIMES`].
fn times(cron: &Value, time_zone: &Value) -> String {
    json!([cron, time_zone]).to_string()
}

fn time(value: &Value) -> Option<Timestamp> {
    value.as_str()?.parse().ok()
}

impl<S: Server> Pass<'_, S> {
    /// Records a change of the wanted times on the idle `CronJob`s of a survey.
    pub(crate) async fn note_times(&self, spec: &LoomAgentSpec, survey: &mut Survey) -> Result<(), ApiError> {
        // Its own `CronJob` is created at once, and shows that no runs are wanted.
        if children::is_suspended(spec) {
            return Ok(());
        }

        let wanted = spec.schedule.as_ref().map(|it| times(&json!(it.cron), &json!(it.time_zone))).unwrap_or_default();

        // A schedule that was given up has missed the time in which the incumbent ran again, so the incumbent decides.
        let is_retired = |it: &Value| children::stop_of(it) == Some(Stop::Retired);
        let has_incumbent = survey.objects.iter().any(|(kind, it)| *kind == Kind::CronJob && !is_retired(it));

        for (kind, earlier) in &mut survey.objects {
            let decides = *kind == Kind::CronJob && !(has_incumbent && is_retired(earlier));
            if decides && children::is_idle(earlier) && last_wanted(earlier) != wanted {
                let annotations = json!({ WANTED_TIMES: wanted, WANTED_SINCE: format!("{:.0}", self.context.now) });
                let version = &earlier["metadata"]["resourceVersion"];
                let patch = json!({ "metadata": { "resourceVersion": version, "annotations": annotations } });
                *earlier = self.namespace.patch(*kind, children::name_of(earlier), &patch).await?;
            }
        }
        Ok(())
    }

    /// Records that a scheduled run is still owed, before its Job is deleted. If the Job starts after all and stays,
    /// [`due_after`] counts it.
    pub(crate) async fn note_unstarted(&self, job: &Value) -> Result<(), ApiError> {
        let metadata = &job["metadata"];
        let schedule = items(&metadata["ownerReferences"]).find(|owner| owner["kind"] == "CronJob");
        let Some(name) = schedule.and_then(|owner| owner["name"].as_str()) else { return Ok(()) };
        let Some(due) = metadata["annotations"].get(SCHEDULED_FOR) else { return Ok(()) };

        let patch = json!({ "metadata": { "annotations": { UNSTARTED: due } } });
        self.namespace.patch::<IgnoredAny>(Kind::CronJob, name, &patch).await.map(drop)
    }

    /// Copies the annotation of the current `CronJob` to its status, unless that has a time already.
    pub(crate) async fn catch_up(&mut self) -> Result<(), ApiError> {
        let Some((Kind::CronJob, cron_job)) = &self.workload else { return Ok(()) };
        let Some(due_after) = time(&cron_job["metadata"]["annotations"][DUE_AFTER]) else { return Ok(()) };
        if !cron_job["status"]["lastScheduleTime"].is_null() {
            return Ok(());
        }

        // The version keeps the patch from overwriting the time of a run that has just begun.
        let patch = json!({
            "metadata": { "resourceVersion": cron_job["metadata"]["resourceVersion"] },
            "status": { "lastScheduleTime": format!("{due_after:.0}") },
        });
        let path = format!("{}/status", children::name_of(cron_job));
        match self.namespace.patch::<Value>(Kind::CronJob, &path, &patch).await {
            Ok(patched) => self.workload = Some((Kind::CronJob, patched)),
            Err(error) if error.is_denial() => {
                let message = format!(
                    "a run that fell due during the update cannot start: apply the manifests of this operator: {error}"
                );
                self.warn("StatusRefused", message).await;
            }
            Err(error) => return Err(error),
        }
        Ok(())
    }
}
