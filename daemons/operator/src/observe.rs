//! Translates the status of Deployments, Jobs and pods to the inputs of commands.

use crate::api::{ApiError, Kind, Namespace, condition, items};
use crate::children::is_controlled_by;
use crate::pod::CONTAINER;
use selvedge_model::loom_agent::{DeploymentAvailability, LastRun, RunPhase};
use serde_json::Value;

/// The availability of a Deployment; `None` during its first start, and while its status is out of date.
pub(crate) fn availability(deployment: &Value, was_observed: bool) -> Option<DeploymentAvailability> {
    let (metadata, status) = (&deployment["metadata"], &deployment["status"]);
    // Kubernetes calls a Deployment with 0 replicas available.
    let serves = condition(status, "Available")["status"] == "True" && status["availableReplicas"].as_i64() > Some(0);
    if serves && metadata["deletionTimestamp"].is_null() {
        return (status["observedGeneration"] == metadata["generation"]).then_some(DeploymentAvailability::Available);
    }
    let cannot_start = condition(status, "Progressing")["status"] == "False"
        || condition(status, "ReplicaFailure")["status"] == "True";
    (was_observed || cannot_start).then_some(DeploymentAvailability::Unavailable)
}

/// Reads the end of a Job's run; `None` while it is active. Without its pod, the exit code is unknown.
pub(crate) async fn run_end(namespace: &Namespace, job: &Value) -> Result<Option<LastRun>, ApiError> {
    let ends = [(RunPhase::Succeeded, "Complete"), (RunPhase::Failed, "Failed")];
    let mut ends = ends.into_iter().map(|(phase, name)| (phase, condition(&job["status"], name)));
    let Some((phase, job_end)) = ends.find(|(_, end)| end["status"] == "True") else { return Ok(None) };
    let uid = job["metadata"]["uid"].as_str().unwrap_or_default();
    let pods = namespace.list(Kind::Pod, &format!("batch.kubernetes.io/controller-uid={uid}")).await?;
    let program_end = pods
        .iter()
        .filter(|pod| is_controlled_by(pod, uid))
        .flat_map(|pod| items(&pod["status"]["containerStatuses"]))
        .filter(|container| container["name"] == CONTAINER)
        .filter_map(|container| container["state"].get("terminated"))
        .max_by_key(|end| end["finishedAt"].as_str())
        .unwrap_or(&Value::Null);
    let either = |of_program: &str, of_job: &str| program_end[of_program].as_str().or(job_end[of_job].as_str());
    Ok(Some(LastRun {
        phase,
        exit_code: program_end["exitCode"].as_i64(),
        finished_at: either("finishedAt", "lastTransitionTime").and_then(|time| time.parse().ok()),
        reason: either("reason", "reason").map(str::to_owned),
    }))
}
