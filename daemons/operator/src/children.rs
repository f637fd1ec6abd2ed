//! The children of one generation of an agent: a `ConfigMap`, and a workload (Deployment, Job or `CronJob`).

use crate::NAME;
use crate::agent::Agent;
use crate::api::{Kind, items};
use crate::options::PodOptions;
use crate::pod;
use crate::succession::Stop;
use selvedge_model::loom_agent::LoomAgentSpec;
use serde_json::{Value, json};

/// The annotation with the name of the agent, which may be too long for a label.
pub const AGENT: &str = "loom.beyond10x.dev/agent";
/// The label with the uid of the agent.
pub const UID: &str = "loom.beyond10x.dev/uid";
/// The label and annotation with the generation for which a child was created.
pub const GENERATION: &str = "loom.beyond10x.dev/generation";
/// The annotation on a Job of a schedule whose end is recorded.
pub const RECORDED: &str = "loom.beyond10x.dev/recorded";

/// The annotation on a workload that an operator has stopped.
pub(crate) const STOPPED: &str = "loom.beyond10x.dev/stopped";
/// The annotation on an idle `CronJob` with the times that a later spec asks for; empty if that asks for no runs.
pub const WANTED_TIMES: &str = "loom.beyond10x.dev/wanted-times";
/// The annotation with the time at which an operator first saw a spec ask for those times.
pub(crate) const WANTED_SINCE: &str = "loom.beyond10x.dev/wanted-since";
/// The annotation on a `CronJob` with the time of a run that an operator has deleted because it could not start.
pub(crate) const UNSTARTED: &str = "loom.beyond10x.dev/unstarted";
/// The annotation on a `CronJob` that replaces another: the runs that fall due after this time are its own.
pub(crate) const DUE_AFTER: &str = "loom.beyond10x.dev/due-after";
/// The annotation with the reason why an operator has given up a workload.
pub(crate) const CAUSE: &str = "loom.beyond10x.dev/cause";
/// The annotation on a paused workload, with the time at which an operator began to create its successor.
pub const RESERVED: &str = "loom.beyond10x.dev/reserved";

/// The time for which a server must be ready before it counts as available, unless an option sets another.
const MIN_READY_SECONDS: u32 = 10;
/// The time that Kubernetes gives a Deployment to become ready.
pub(crate) const PROGRESS_SECONDS: u32 = 600;
/// The longest name of a `CronJob`.
const NAME_LENGTH: usize = 52;

/// The name of the children of a generation.
#[must_use]
pub fn name(agent: &str, uid: &str, generation: i64) -> String {
    let suffix = format!("-{}-{generation}", shortened(uid, 8));
    shortened(agent, NAME_LENGTH - suffix.len()).replace('.', "-") + &suffix
}

/// Shortens a name so that it stays valid.
pub(crate) fn shortened(name: &str, length: usize) -> &str {
    name[..name.floor_char_boundary(length)].trim_end_matches(['-', '.'])
}

/// Returns true if the object with this uid controls the child.
pub(crate) fn is_controlled_by(child: &Value, uid: &str) -> bool {
    items(&child["metadata"]["ownerReferences"]).any(|owner| owner["controller"] == true && owner["uid"] == uid)
}

pub(crate) fn name_of(object: &Value) -> &str {
    object["metadata"]["name"].as_str().unwrap_or_default()
}

pub(crate) fn uid_of(object: &Value) -> &str {
    object["metadata"]["uid"].as_str().unwrap_or_default()
}

/// The value of the annotation [`STOPPED`].
pub(crate) fn stop_text(stop: Stop) -> &'static str {
    match stop {
        Stop::Paused => "paused",
        Stop::Retired => "retired",
    }
}

pub(crate) fn stop_of(workload: &Value) -> Option<Stop> {
    let text = &workload["metadata"]["annotations"][STOPPED];
    [Stop::Paused, Stop::Retired].into_iter().find(|stop| text == stop_text(*stop))
}

/// The template of the pods of a Deployment, a Job or a `CronJob`.
pub(crate) fn pod_template(workload: &Value) -> &Value {
    &workload["spec"].get("jobTemplate").unwrap_or(workload)["spec"]["template"]
}

/// The claim that the pods of a workload mount.
pub(crate) fn claim_of(workload: &Value) -> Option<&str> {
    claim_of_pod(pod_template(workload))
}

pub(crate) fn claim_of_pod(pod: &Value) -> Option<&str> {
    items(&pod["spec"]["volumes"]).find_map(|it| it["persistentVolumeClaim"]["claimName"].as_str())
}

/// Returns true if `kubectl rollout restart` would run two pods of this Deployment on one claim, as the default strategy
/// does.
pub(crate) fn may_share_claim(deployment: &Value) -> bool {
    claim_of(deployment).is_some() && deployment["spec"]["strategy"]["type"] != "Recreate"
}

/// Returns true if a workload starts no pods, whoever caused that.
pub(crate) fn is_idle(workload: &Value) -> bool {
    workload["spec"]["suspend"] == true || workload["spec"]["replicas"] == 0
}

pub(crate) fn is_suspended(spec: &LoomAgentSpec) -> bool {
    spec.schedule.as_ref().is_some_and(|schedule| schedule.suspend == Some(true))
}

/// The kind of workload that runs a spec.
pub(crate) fn workload_kind(spec: &LoomAgentSpec) -> Kind {
    match (&spec.schedule, &spec.command) {
        (Some(_), _) => Kind::CronJob,
        (None, Some(_)) => Kind::Job,
        (None, None) => Kind::Deployment,
    }
}

impl Agent {
    /// The name of the children of the current generation.
    pub(crate) fn child_name(&self) -> String {
        self.child_name_of(self.metadata.generation)
    }

    pub(crate) fn child_name_of(&self, generation: i64) -> String {
        name(&self.metadata.name, &self.metadata.uid, generation)
    }

    /// The generation for which an operator created this child; `None` if it is no child of the agent.
    pub(crate) fn generation_of(&self, child: &Value) -> Option<i64> {
        let generation = child["metadata"]["annotations"][GENERATION].as_str()?.parse().ok()?;
        let is_child = name_of(child) == self.child_name_of(generation) && is_controlled_by(child, &self.metadata.uid);
        is_child.then_some(generation)
    }

    /// A pod as this workload would create it, for a dry run.
    pub(crate) fn trial_pod(&self, workload: &Value) -> Value {
        json!({ "metadata": self.child_metadata(), "spec": pod_template(workload)["spec"] })
    }

    /// A Job as this `CronJob` would create it, for a dry run.
    pub(crate) fn trial_job(&self, cron_job: &Value) -> Value {
        json!({ "metadata": self.child_metadata(), "spec": cron_job["spec"]["jobTemplate"]["spec"] })
    }

    pub(crate) fn config_map(&self, spec: &LoomAgentSpec) -> Value {
        json!({ "metadata": self.child_metadata(), "immutable": true, "data": pod::config(spec) })
    }

    pub(crate) fn workload(&self, spec: &LoomAgentSpec, options: &PodOptions, image: &str) -> Value {
        let pod = pod::pod(spec, options, image, &self.child_name());
        let template = json!({ "metadata": self.template_metadata(), "spec": pod });
        // A run is one attempt, so that it has one exit code.
        let job =
            || json!({ "backoffLimit": 0, "activeDeadlineSeconds": options.deadline_seconds, "template": template });
        let min_ready = options.min_ready_seconds.unwrap_or(MIN_READY_SECONDS);
        let workload = match (&spec.schedule, &spec.command) {
            (Some(schedule), _) => json!({
                "schedule": schedule.cron,
                "timeZone": schedule.time_zone,
                "suspend": schedule.suspend,
                "startingDeadlineSeconds": schedule.starting_deadline_seconds,
                "concurrencyPolicy": "Forbid",
                "successfulJobsHistoryLimit": 10,
                "failedJobsHistoryLimit": 10,
                "jobTemplate": { "metadata": self.template_metadata(), "spec": job() },
            }),
            (None, Some(_)) => job(),
            (None, None) => json!({
                "selector": { "matchLabels": { UID: self.metadata.uid, GENERATION: self.metadata.generation.to_string() } },
                "template": template,
                "minReadySeconds": min_ready,
                "progressDeadlineSeconds": min_ready + PROGRESS_SECONDS,
            }),
        };

        let mut workload = json!({ "metadata": self.child_metadata(), "spec": workload });
        if workload_kind(spec) == Kind::Deployment && may_share_claim(&workload) {
            workload["spec"]["strategy"] = json!({ "type": "Recreate" });
        }
        workload
    }

    fn template_metadata(&self) -> Value {
        let generation = self.metadata.generation.to_string();
        json!({
            "labels": {
                "app.kubernetes.io/managed-by": NAME,
                "app.kubernetes.io/name": shortened(&self.metadata.name, 63),
                UID: self.metadata.uid,
                GENERATION: generation,
            },
            "annotations": { AGENT: self.metadata.name, GENERATION: generation },
        })
    }

    fn child_metadata(&self) -> Value {
        let (mut metadata, mut owner) = (self.template_metadata(), self.metadata.reference());
        owner["controller"] = true.into();
        metadata["name"] = self.child_name().into();
        metadata["ownerReferences"] = json!([owner]);
        metadata
    }
}
