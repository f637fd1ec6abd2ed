//! The operator reports bad specs, statuses and children on their agent, and continues.

use crate::cluster::{await_text, eventually};
use crate::tenant::{child_name, operated, owned_by, text};
use selvedge_operator::api::Kind::{ConfigMap, Job, LoomAgent, PersistentVolumeClaim, Secret};
use selvedge_operator::children;
use serde_json::json;

#[test]
#[ignore = "slow: needs Kubernetes"]
fn a_spec_that_cannot_run_is_refused_with_the_cause() {
    let Some((tenant, _operator)) = operated("refused") else { return };

    let cases = [
        (json!({ "schedule": { "cron": "61 * * * *" } }), "above maximum (59)"),
        (json!({ "schedule": { "cron": "@daily", "timeZone": "Mars/Base" } }), "unknown time zone"),
        (json!({ "workspace": { "mountPath": "/etc/loom/w" } }), "within the volume at `/etc/loom`"),
        (json!({ "secretRef": { "name": "a/b?c" } }), "secretRef.name: `a/b?c` cannot name a Secret"),
        (json!({ "secretRef": { "name": "\u{e4}".repeat(40_000) } }), "cannot name a Secret"),
        (json!({ "configFiles": [{ "name": "../a", "content": "" }] }), "is no file name"),
        (json!({ "env": [{ "name": "A=B", "value": "" }] }), "env[0].name"),
        (json!({ "image": { "repository": "a", "tag": "" } }), "image: set"),
        (json!({ "boundary": { "model": { "upstream": "u", "audience": "" } } }), "boundary.model.audience"),
        (json!({ "image": { "repository": "a", "tag": "a:b/c" } }), "image.tag: `a:b/c` is no tag"),
        (json!({ "image": { "repository": "a", "tag": "-1" } }), "is no tag"),
        (json!({ "image": { "repository": "a", "tag": "1@sha256" } }), "is no tag"),
        (json!({ "agent": 42 }), "agent: it is no object"),
        (json!({ "agent": ["a"] }), "agent: it is no object"),
        (json!({ "boundary": { "model": { "upstream": "", "audience": "a" } } }), "boundary.model.upstream"),
        (json!({ "connectorsConfig": "a".repeat(1_100_000) }), "Too long"),
    ];

    for (index, (spec, words)) in cases.into_iter().enumerate() {
        let agent = tenant.agent(&format!("a{index}"), spec, "Refused CheckFailed");
        let message = text(&agent["status"]["check"]["message"]);
        assert!(message.contains(words), "`{words}` is missing in {message}");
        tenant.event(&format!("a{index}"), "CheckFailed");
    }
    tenant.has_children(ConfigMap, &[]);

    let image =
        json!({ "repository": "registry.example:5000/a", "tag": format!("v1.0_a-b@sha256:{}", "0".repeat(64)) });
    tenant.agent("pinned", json!({ "image": image }), "Running Starting");
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn an_agent_waits_for_the_objects_that_it_needs() {
    let Some((tenant, operator)) = operated("missing") else { return };
    let schedule = json!({ "cron": "@daily", "input": { "configMapKeyRef": { "name": "it", "key": "k" } } });
    let claim = json!({ "accessModes": ["ReadWriteOnce"], "resources": { "requests": { "storage": "1" } } });
    tenant.agent("secret", json!({ "secretRef": { "name": "it" } }), "Pending MissingSecret");
    await_text("\"retry_seconds\":1.0", || operator.log());
    let pauses: Vec<_> = operator.records().iter().filter_map(|line| line.get("retry_seconds").cloned()).collect();
    assert_eq!(pauses[..2], [0.25, 0.5]);
    tenant.create(Secret, &json!({ "metadata": { "name": "it" } }));
    tenant.agent(
        "claim",
        json!({ "workspace": { "mountPath": "/w", "claimName": "it" } }),
        "Pending MissingPersistentVolumeClaim",
    );
    tenant.create(PersistentVolumeClaim, &json!({ "metadata": { "name": "it" }, "spec": claim }));
    tenant.create(ConfigMap, &json!({ "metadata": { "name": "it" } }));
    tenant.agent("input", json!({ "schedule": schedule }), "Pending MissingConfigMap");
    tenant.patch(ConfigMap, "it", &json!({ "data": { "k": "" } }));
    for name in ["secret", "claim", "input"] {
        tenant.until(name, |status| status["state"] == "Running");
    }
    tenant.cluster.run("kubectl create quota none --hard count/jobs.batch=0 --namespace missing
        kubectl patch quota none --namespace missing --subresource status --patch 'status: {hard: {count/jobs.batch: 0}}'");
    let probe = "kubectl create job probe --image a --namespace missing --dry-run=server";
    eventually(|| tenant.cluster.attempt(&format!("! {probe}")));
    tenant.agent("quota", json!({ "command": {} }), "Pending CreateFailed");
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn a_deeply_nested_spec_stops_no_other_agent() {
    let Some((tenant, operator)) = operated("deep") else { return };
    let nested = |depth| json!({ "routes": (0..depth).fold(json!(1), |inner, _| json!({ "a": inner })) });
    tenant.try_agent("watched", nested(200)).expect("the server accepts it");
    tenant.event("watched", "CheckFailed: the spec cannot be read: it has more than 127 levels");
    drop(operator);
    tenant.try_agent("listed", nested(125)).expect("the server accepts it");
    let _operator = tenant.operator();
    tenant.event("listed", "Starting");
    tenant.agent("plain", json!({}), "Running Starting");
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn a_status_that_somebody_changed_is_rebuilt_without_a_second_run() {
    let Some((tenant, _operator)) = operated("edited") else { return };
    let agent = tenant.agent("a", json!({ "command": {} }), "Running RunActive");
    let job = tenant.child(Job, &agent);

    for (edit, cause) in [
        (json!({ "state": "Completed", "run": { "exitCode": 0 } }), "its fields contradict"),
        (json!({ "state": "Failed", "run": {}, "conditions": null }), "its run contradicts"),
        (json!({ "observedGeneration": 99 }), "it names generation 99"),
        (json!({ "state": "Failed", "run": { "finishedAt": "9999-12-31T23:59:59Z" } }), "at `run.finishedAt`"),
    ] {
        tenant.set_status(LoomAgent, "a", &edit);
        tenant.event("a", &format!("StatusRebuilt: somebody else changed the status: {cause}"));
        tenant.reaches("a", "Running RunActive");
    }

    tenant.finish(&job, 3, 1);
    tenant.reaches("a", "Failed RunFailed");
    for edit in [json!({ "run": { "exitCode": 4 } }), json!({ "state": "Completed", "conditions": null }), json!(null)]
    {
        tenant.set_status(LoomAgent, "a", &edit);
        tenant.until("a", |status| status["state"] == "Failed" && status["run"]["exitCode"] == 3);
    }
    assert_eq!(tenant.child(Job, &agent)["metadata"]["uid"], job["metadata"]["uid"]);

    tenant.agent("server", json!({}), "Running Starting");
    for mut edit in
        [json!({ "state": "Completed", "run": {} }), json!({ "state": "Refused", "check": { "exitCode": 1 } })]
    {
        edit["conditions"] = json!([]);
        tenant.set_status(LoomAgent, "server", &edit);
        tenant.reaches("server", "Running Starting");
    }
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn the_jobs_of_others_are_reported_and_end_no_run() {
    let Some((tenant, _operator)) = operated("foreign") else { return };
    let agent = tenant.agent("a", json!({ "command": {} }), "Running RunActive");
    let next = children::name("a", text(&agent["metadata"]["uid"]), 2);
    let pod = json!({ "spec": { "restartPolicy": "Never", "containers": [{ "name": "agent", "image": "a" }] } });
    for (name, owners) in [("a", json!([])), ("owned", owned_by(LoomAgent, &agent)), (&next, json!([]))] {
        let job = json!({ "metadata": { "name": name, "ownerReferences": owners }, "spec": { "template": pod } });
        tenant.finish(&tenant.create(Job, &job), 0, 1);
    }
    tenant.event("a", "ForeignChild: the operator did not create the Job `a`");
    tenant.event("a", "ForeignChild: the operator did not create the Job `owned`");
    tenant.reaches("a", "Running RunActive");
    tenant.change("a", &json!({ "routes": 2 }));
    tenant.reaches("a", "Pending ForeignChild");
    tenant.delete(Job, &next);
    assert_eq!(child_name(&tenant.reaches("a", "Running RunActive")), next);
    assert!(tenant.get(Job, "a").is_object() && tenant.get(Job, "owned").is_object());
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn a_configuration_is_adopted_only_if_it_has_the_content_of_the_spec() {
    let Some((tenant, _operator)) = operated("forged") else { return };
    let agent = tenant.agent("a", json!({}), "Running Starting");
    for (generation, routes, is_immutable) in [(2, "0", true), (3, "3", false), (4, "4", true)] {
        let name = children::name("a", text(&agent["metadata"]["uid"]), generation);
        let metadata = json!({ "name": name, "ownerReferences": owned_by(LoomAgent, &agent) });
        let data = json!({ "routes.json": routes });
        tenant.create(ConfigMap, &json!({ "metadata": metadata, "immutable": is_immutable, "data": data }));
        tenant.change("a", &json!({ "routes": generation }));
        tenant.reaches("a", if generation == 4 { "Running Starting" } else { "Pending ForeignChild" });
    }
}
