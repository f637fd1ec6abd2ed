//! Encodes a row as a status, with the conditions that clients wait for.

use crate::agent::{Agent, ROW_FIELDS};
use crate::api::{Kind, condition, items};
use selvedge_model::loom_agent::{LoomAgentRow, LoomAgentState, conditions};
use serde_json::{Value, json};

/// The condition that records that the children of a generation were created. A child that is missing afterwards was
/// deleted.
const PROVISIONED: &str = "Provisioned";
/// Conditions that exist only while they are true, as `kstatus` defines them for Flux and other tools.
const RECONCILING: &str = "Reconciling";
const STALLED: &str = "Stalled";

/// The reasons of the obstacles that only a new spec removes.
pub(crate) const ROLLED_BACK: &str = "RolledBack";
pub(crate) const CHECK_FAILED: &str = "CheckFailed";

/// The reason and the message of a condition or an event.
#[derive(Clone, Hash)]
pub(crate) struct Notice {
    pub(crate) reason: String,
    pub(crate) message: String,
}

impl Notice {
    pub(crate) fn new(reason: &str, message: impl Into<String>) -> Self {
        // Messages quote the spec, whose strings may be longer than a condition or an event allows.
        let mut message = message.into();
        if message.len() > 1000 {
            message.replace_range(
                message.floor_char_boundary(600)..message.ceil_char_boundary(message.len() - 390),
                "...",
            );
        }
        Self { reason: reason.to_owned(), message }
    }
}

/// The facts about a generation that its row does not contain.
#[derive(Default)]
pub(crate) struct Progress {
    pub(crate) workload: Option<Kind>,
    pub(crate) is_provisioned: bool,
    /// The reason why a child cannot be created now.
    pub(crate) obstacle: Option<Notice>,
}

/// The current time in whole seconds, as Kubernetes writes it.
pub(crate) fn now() -> String {
    format!("{:.0}", jiff::Timestamp::now())
}

pub(crate) fn is_provisioned(agent: &Agent) -> bool {
    let provisioned = condition(&agent.status, PROVISIONED);
    provisioned["status"] == "True" && provisioned["observedGeneration"] == agent.metadata.generation
}

/// Returns true if a stored condition contradicts the stored row. An operator always writes both together.
pub(crate) fn is_edited(status: &Value, row: &LoomAgentRow) -> bool {
    items(&json!(conditions(row))).any(|derived| {
        let stored = condition(status, derived["type"].as_str().unwrap_or_default());
        !stored.is_null()
            && (stored["status"] != derived["status"] || stored["observedGeneration"] != row.observed_generation())
    })
}

/// Returns the reason for the condition `Ready`, and the condition that is true instead if the agent is not ready.
pub(crate) fn summary(row: &LoomAgentRow, progress: &Progress) -> (Notice, Option<&'static str>) {
    if let Some(obstacle) = &progress.obstacle {
        let needs_new_spec = [ROLLED_BACK, CHECK_FAILED].contains(&obstacle.reason.as_str());
        return (obstacle.clone(), Some(if needs_new_spec { STALLED } else { RECONCILING }));
    }
    let [checked, available, completed, _] = conditions(row).map(|it| Notice::new(&it.reason, it.message));
    match (row.state(), progress.workload) {
        (LoomAgentState::Pending, _) => (checked, Some(RECONCILING)),
        (LoomAgentState::Refused, _) => (checked, Some(STALLED)),
        (LoomAgentState::Degraded, _) => (available, Some(RECONCILING)),
        (LoomAgentState::Completed, _) => (completed, None),
        (LoomAgentState::Failed, _) => (completed, Some(STALLED)),
        (_, Some(Kind::CronJob)) => (Notice::new("Scheduled", "the CronJob exists"), None),
        (_, Some(Kind::Job)) => (Notice::new("RunActive", "the Job has not ended yet"), Some(RECONCILING)),
        _ if row.deployment().is_some() => (available, None),
        _ => (Notice::new("Starting", "the Deployment is not available yet"), Some(RECONCILING)),
    }
}

/// Computes the next status. It keeps the fields and conditions of other writers, and the order of conditions.
pub(crate) fn status(before: &Value, row: &LoomAgentRow, progress: &Progress) -> Value {
    let mut status = before.as_object().cloned().unwrap_or_default();
    let encoded = json!(row);
    for field in ROW_FIELDS {
        match encoded.get(field) {
            Some(value) => status.insert(field.to_owned(), value.clone()),
            None => status.remove(field),
        };
    }
    let own = own_conditions(row, progress);
    let is_obsolete = |stored: &Value| {
        (stored["type"] == RECONCILING || stored["type"] == STALLED)
            && own.iter().all(|it| it["type"] != stored["type"])
    };
    let mut all: Vec<Value> = items(&before["conditions"]).filter(|stored| !is_obsolete(stored)).cloned().collect();
    for mut next in own {
        let stored = all.iter_mut().find(|stored| stored["type"] == next["type"]);
        let unchanged = stored.as_ref().filter(|stored| stored["status"] == next["status"]);
        next["lastTransitionTime"] = unchanged.map_or_else(|| now().into(), |it| it["lastTransitionTime"].clone());
        next["observedGeneration"] = row.observed_generation().into();
        match stored {
            Some(stored) => *stored = next,
            None => all.push(next),
        }
    }
    status.insert("conditions".to_owned(), all.into());
    status.into()
}

fn own_conditions(row: &LoomAgentRow, progress: &Progress) -> Vec<Value> {
    let condition = |name: &str, holds: bool, Notice { reason, message }: &Notice| json!({ "type": name, "status": if holds { "True" } else { "False" }, "reason": reason, "message": message });
    let provisioned = if progress.is_provisioned {
        Notice::new("ChildrenCreated", "the children of this generation were created")
    } else {
        Notice::new("NoChildren", "the children of this generation were not created")
    };
    let (notice, instead) = summary(row, progress);
    let mut all = conditions(row).map(|derived| json!(derived)).to_vec();
    all.push(condition(PROVISIONED, progress.is_provisioned, &provisioned));
    all.push(condition("Ready", instead.is_none(), &notice));
    all.extend(instead.map(|name| condition(name, true, &notice)));
    all
}

/// Removes the reasons and messages of conditions, in which two versions of the operator may differ.
pub(crate) fn without_wording(status: &Value) -> Value {
    let mut status = status.clone();
    let conditions = status.get_mut("conditions").and_then(Value::as_array_mut).into_iter().flatten();
    for condition in conditions.filter_map(Value::as_object_mut) {
        condition.retain(|key, _| key != "reason" && key != "message");
    }
    status
}
