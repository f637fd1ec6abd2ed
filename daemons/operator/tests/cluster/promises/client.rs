//! The clients of an agent: one writes to its claim through every program that runs, and one reads only its events.

use super::objects::{has_claim, is_idle, uid};
use super::world::{WORKLOADS, World};
use crate::tenant::{name, text};
use selvedge_operator::api::{Kind, Request, items};
use selvedge_operator::children::AGENT;
use serde_json::{Value, json};

impl World {
    /// Checks that a request which has taken effect starts no writer while the last one is still stopping.
    pub(super) fn judge_writers(&self, kind: Kind, request: Request<'_>, workload: &Value) -> Result<(), String> {
        let starts = match request {
            Request::Create(object) => !is_idle(object),
            Request::Patch(_, patch) => patch["spec"]["replicas"] == 1 || patch["spec"]["suspend"] == false,
            _ => false,
        };
        if !starts || !WORKLOADS.contains(&kind) || !has_claim(workload) {
            return Ok(());
        }

        let is_writer = |pod: &&Value| {
            pod["metadata"]["annotations"][AGENT] == workload["metadata"]["annotations"][AGENT]
                && items(&pod["spec"]["volumes"]).any(|volume| volume["persistentVolumeClaim"].is_object())
        };
        match self.store.terminating.iter().find(is_writer) {
            Some(pod) => Err(format!("client: {} starts while the pod {} writes", name(workload), name(pod))),
            None => Ok(()),
        }
    }
}

/// Checks that the declared events of an undisturbed pass lead from the row that it read to the one that it stored.
pub(super) fn judge_events(before: &Value, events: &[Value], after: &Value) -> Result<(), String> {
    let mut status = before["status"].clone();
    for event in events {
        let Some(reason) = text(&event["reason"]).strip_prefix("LoomAgent") else { continue };
        let mut fields: Value = serde_json::from_str(text(&event["message"])).expect("the message is JSON");
        assert_eq!(fields.as_object_mut().and_then(|it| it.remove("name")), Some(name(before).into()));
        assert_eq!(event["involvedObject"]["uid"], uid(before));
        assert_eq!(event["type"] == "Warning", matches!(reason, "Failed" | "Refused" | "Degraded"), "{event}");

        let earlier = status.clone();
        follow(&mut status, reason, &fields);
        if status == earlier && reason != "RunObserved" {
            return Err(format!("client: the event {reason} reports nothing new"));
        }
    }

    let fields = ["state", "observedGeneration", "check", "deployment", "variant", "run", "lastRun"];
    match fields.into_iter().find(|field| status[field] != after["status"][field]) {
        Some(field) => {
            Err(format!("client: the events make `{field}` {}, not {}", status[field], after["status"][field]))
        }
        None => Ok(()),
    }
}

fn follow(status: &mut Value, event: &str, fields: &Value) {
    let in_camel_case = |(key, value): (&String, &Value)| (key.replace("_c", "C").replace("_a", "A"), value.clone());
    let fields: Value = fields.as_object().expect("an object").iter().map(in_camel_case).collect();

    match event {
        "Applied" => *status = json!({ "state": "Pending", "observedGeneration": fields["generation"] }),
        "Running" | "Refused" => {
            status["check"] = json!({ "exitCode": fields["exitCode"], "message": fields["message"] });
            status["variant"] = fields["variant"].clone();
        }
        "Degraded" | "Recovered" | "Observed" => status["deployment"] = fields,
        "Completed" | "Failed" => status["run"] = fields,
        "LastRunObserved" => status["lastRun"] = fields,
        _ => assert_eq!(event, "RunObserved"),
    }
    match event {
        "Running" | "Refused" | "Degraded" | "Completed" | "Failed" => status["state"] = event.into(),
        "Recovered" => status["state"] = "Running".into(),
        _ => {}
    }
}
