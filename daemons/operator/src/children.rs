//! The children of one generation of an agent: a `ConfigMap`, and a workload (Deployment, Job or `CronJob`).

use crate::NAME;
use crate::agent::Agent;
use crate::api::{Kind, items};
use crate::pod;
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
        name(&self.metadata.name, &self.metadata.uid, self.metadata.generation)
    }

    pub(crate) fn config_map(&self, spec: &LoomAgentSpec) -> Value {
        json!({ "metadata": self.child_metadata(), "immutable": true, "data": pod::config(spec) })
    }

    pub(crate) fn workload(&self, spec: &LoomAgentSpec, image: &str) -> Value {
        let template = |restart_policy| json!({ "metadata": self.template_metadata(), "spec": pod::pod(spec, image, &self.child_name(), restart_policy) });
        // A run is one attempt, so that it has one exit code.
        let job = || json!({ "backoffLimit": 0, "template": template("Never") });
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
                "template": template("Always"),
            }),
        };
        json!({ "metadata": self.child_metadata(), "spec": workload })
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
        let (mut metadata, mut owner) = (self.template_metadata(), self.reference());
        owner["controller"] = true.into();
        metadata["name"] = self.child_name().into();
        metadata["ownerReferences"] = json!([owner]);
        metadata
    }
}
