//! Hands the runs that fall due during an update to the new schedule.
//!
//! Kubernetes starts the latest run that fell due after a `CronJob`'s `status.lastScheduleTime`, or without one after
//! its creation. A new `CronJob` is created only once the earlier run has ended, so it would drop a run that fell due
//! meanwhile. The operator therefore gives it the time up to which its predecessors have served. A status cannot be
//! part of a creation, so the time is an annotation first, from which any operator can complete the step.

use crate::api::{ApiError, Kind, Server};
use crate::children::{self, DUE_AFTER, STOPPED_AT};
use crate::reconcile::Pass;
use crate::survey::Survey;
use jiff::Timestamp;
use serde_json::{Value, json};

/// The annotation in which Kubernetes, from version 1.28, gives a Job the time for which it was scheduled.
const SCHEDULED_FOR: &str = "batch.kubernetes.io/cronjob-scheduled-timestamp";

/// The time after which the runs belong to a new `CronJob`; `None` if it interrupts no earlier one.
pub(crate) fn due_after(cron_job: &Value, survey: &Survey) -> Option<Timestamp> {
    // A schedule that the user has suspended owes no runs.
    let stopped = survey.objects.iter().filter(|(kind, it)| *kind == Kind::CronJob && children::stop_of(it).is_some());
    let served = stopped.filter_map(|(_, earlier)| served_until(earlier, cron_job)).max()?;

    // The status of a `CronJob` lacks a run that began just as it was paused, and that run must not be repeated.
    let jobs = survey.history.iter().chain(survey.objects.iter().map(|(_, object)| object));
    let started = jobs.filter_map(|job| time(&job["metadata"]["annotations"][SCHEDULED_FOR]));
    started.chain([served]).max()
}

/// The time up to which a stopped `CronJob` leaves no run to its successor.
fn served_until(earlier: &Value, successor: &Value) -> Option<Timestamp> {
    let metadata = &earlier["metadata"];
    let has_same_times =
        ["schedule", "timeZone"].iter().all(|field| earlier["spec"][field] == successor["spec"][field]);
    if !has_same_times {
        // The new times were not in force before the update.
        return time(&metadata["annotations"][STOPPED_AT]);
    }

    time(&earlier["status"]["lastScheduleTime"])
        .or_else(|| time(&metadata["annotations"][DUE_AFTER]))
        .or_else(|| time(&metadata["creationTimestamp"]))
}

fn time(value: &Value) -> Option<Timestamp> {
    value.as_str()?.parse().ok()
}

impl<S: Server> Pass<'_, S> {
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
