//! Admission control, pods that cannot start, and the options of pods.

use crate::cluster::eventually;
use crate::tenant::{Tenant, operated, owned_by, text};
use selvedge_operator::api::Kind::{CronJob, Deployment, Job, LoomAgent, Pod, Secret};
use selvedge_operator::api::condition;
use serde_json::{Value, json};

fn annotate(tenant: &Tenant, agent: &str, key: &str, value: Option<&str>) {
    let annotations = json!({ format!("pod.loom.beyond10x.dev/{key}"): value });
    tenant.patch(LoomAgent, agent, &json!({ "metadata": { "annotations": annotations } }));
}

/// Waits until an agent is not ready for this reason, with these words in the message, and has a warning event.
#[track_caller]
fn complains(tenant: &Tenant, agent: &str, reason: &str, words: &str) {
    let ready = |status: &Value| condition(status, "Ready").clone();
    let says = |ready: Value| {
        ready["status"] == "False" && ready["reason"] == reason && text(&ready["message"]).contains(words)
    };
    let status = &tenant.until(agent, |status| says(ready(status)))["status"];
    tenant.event(agent, &format!("{reason}: {}", text(&ready(status)["message"])));
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn annotations_let_agents_run_under_pod_security_and_quotas() {
    let Some((tenant, _operator)) = operated("restricted") else { return };
    tenant.cluster.run(
        "kubectl label namespace restricted pod-security.kubernetes.io/enforce=restricted
         kubectl create quota cpu --hard requests.cpu=2 --namespace restricted
         kubectl patch quota cpu -n restricted --subresource status -p 'status: {hard: {requests.cpu: 2}, used: {requests.cpu: 0}}'",
    );
    for (agent, kind, spec) in [
        ("server", Deployment, json!({})),
        ("command", Job, json!({ "command": {} })),
        ("schedule", CronJob, json!({ "schedule": { "cron": "@daily" } })),
    ] {
        tenant.try_agent(agent, spec).expect("a valid agent");
        complains(&tenant, agent, "CreateFailed", "set the annotation `pod.loom.beyond10x.dev/user`");
        annotate(&tenant, agent, "user", Some("1000"));
        complains(&tenant, agent, "CreateFailed", "must specify requests.cpu");
        annotate(&tenant, agent, "requests", Some("cpu=3"));
        complains(&tenant, agent, "CreateFailed", "exceeded quota");
        annotate(&tenant, agent, "readiness-probe", Some("8080/ready"));
        annotate(&tenant, agent, "deadline-seconds", Some("60"));
        annotate(&tenant, agent, "requests", Some("cpu=100m, memory=64Mi"));
        let workload = tenant.child(kind, &tenant.until(agent, |status| status["state"] == "Running"));
        let spec = &workload["spec"].get("jobTemplate").unwrap_or(&workload)["spec"];
        let probe = &spec["template"]["spec"]["containers"][0]["readinessProbe"];
        let found = json!([probe["httpGet"]["path"], spec["minReadySeconds"], spec["activeDeadlineSeconds"]]);
        assert_eq!(found, if kind == Deployment { json!(["/ready", 10, null]) } else { json!([null, null, 60]) });
    }
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn a_wrong_annotation_refuses_no_generation() {
    let Some((tenant, _operator)) = operated("annotations") else { return };
    tenant.agent("a", json!({ "secretRef": { "name": "it" } }), "Pending MissingSecret");
    for (key, value, reason, words) in [
        ("users", "1", "InvalidAnnotation", "`users` is unknown"),
        ("user", "0", "InvalidAnnotation", "from 1 to"),
        ("requests", "cpu", "InvalidAnnotation", "name each resource once"),
        ("readiness-probe", "/ready", "InvalidAnnotation", "write a port"),
        ("requests", "cpu=1q", "CreateFailed", "quantities must match"),
        ("limits", "cores=1", "CreateFailed", "resources.limits[cores]"),
    ] {
        annotate(&tenant, "a", key, Some(value));
        complains(&tenant, "a", reason, words);
        annotate(&tenant, "a", key, None);
    }
    tenant.create(Secret, &json!({ "metadata": { "name": "it" } }));
    tenant.reaches("a", "Running Starting");
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn a_schedule_is_not_ready_while_a_quota_refuses_its_jobs() {
    let Some((tenant, _operator)) = operated("jobless") else { return };
    let agent = tenant.agent("a", json!({ "schedule": { "cron": "@daily" } }), "Running Scheduled");
    tenant.cluster.run(
        "kubectl create quota jobs --hard count/jobs.batch=0 --namespace jobless
         kubectl patch quota jobs -n jobless --subresource status -p 'status: {hard: {count/jobs.batch: 0}, used: {count/jobs.batch: 0}}'",
    );
    // Any change causes a pass, which would otherwise come after five minutes.
    let mut changes = 0..;
    eventually(|| {
        tenant.patch(
            LoomAgent,
            "a",
            &json!({ "metadata": { "labels": { "change": changes.next().map(|it| format!("{it}")) } } }),
        );
        let status = &tenant.get(LoomAgent, "a")["status"];
        if condition(status, "Ready")["status"] == "False" { Ok(()) } else { Err(status.to_string()) }
    });
    complains(&tenant, "a", "CreateFailed", "exceeded quota: jobs");
    tenant.change("a", &json!({ "routes": 2 }));
    tenant.reaches("a", "Pending CreateFailed");
    assert_ne!(tenant.child(CronJob, &agent)["spec"]["suspend"], true);
    tenant.cluster.run("kubectl delete quota jobs --namespace jobless");
    tenant.reaches("a", "Running Scheduled");
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn the_denial_of_a_policy_is_retried() {
    let Some((tenant, _operator)) = operated("frozen") else { return };
    let object = |kind: &str, spec: Value| json!({ "apiVersion": "admissionregistration.k8s.io/v1", "kind": kind, "metadata": { "name": "freeze" }, "spec": spec });
    let constraints = json!({
        "namespaceSelector": { "matchLabels": { "kubernetes.io/metadata.name": "frozen" } },
        "resourceRules": [{ "apiGroups": ["apps"], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["deployments"] }],
    });
    let validations = json!([{ "expression": "false", "message": "no releases today" }]);
    let policy =
        object("ValidatingAdmissionPolicy", json!({ "matchConstraints": constraints, "validations": validations }));
    let binding =
        object("ValidatingAdmissionPolicyBinding", json!({ "policyName": "freeze", "validationActions": ["Deny"] }));
    tenant.cluster.run(&format!("echo '{policy}{binding}' | kubectl create -f -"));
    eventually(|| {
        tenant.cluster.attempt("! kubectl create deployment probe --image a --namespace frozen --dry-run=server")
    });
    tenant.agent("a", json!({}), "Pending CreateFailed");
    complains(&tenant, "a", "CreateFailed", "no releases today");
    tenant.cluster.run("kubectl delete validatingadmissionpolicybinding freeze");
    tenant.reaches("a", "Running Starting");
}

/// No watch reports these changes, so the test also shows that the operator looks again by itself.
#[test]
#[ignore = "slow: needs Kubernetes"]
fn a_pod_that_cannot_start_shows_in_the_status() {
    let Some((tenant, _operator)) = operated("stuck") else { return };
    let server = tenant.child(Deployment, &tenant.agent("server", json!({}), "Running Starting"));
    let command = tenant.child(Job, &tenant.agent("command", json!({ "command": {} }), "Running RunActive"));
    let schedule = tenant.agent("schedule", json!({ "schedule": { "cron": "@daily" } }), "Running Scheduled");
    let unscheduled =
        json!({ "conditions": [{ "type": "PodScheduled", "status": "False", "reason": "Unschedulable" }] });
    let waiting =
        json!({ "containerStatuses": [{ "name": "agent", "state": { "waiting": { "reason": "ErrImagePull" } } }] });
    for (kind, workload, status) in [(Deployment, server, unscheduled), (Job, command, waiting)] {
        let (mut pod, uid) = (workload["spec"]["template"].clone(), text(&workload["metadata"]["uid"]));
        pod["metadata"]["name"] = uid.into();
        pod["metadata"]["ownerReferences"] = owned_by(kind, &workload);
        tenant.create(Pod, &pod);
        tenant.set_status(Pod, uid, &status);
    }
    tenant.cluster.run("kubectl label namespace stuck pod-security.kubernetes.io/enforce=restricted");
    tenant.start_scheduled_run(&tenant.child(CronJob, &schedule), "refused");
    for (agent, cause) in
        [("server", "Unschedulable"), ("command", "ErrImagePull"), ("schedule", "violates PodSecurity")]
    {
        complains(&tenant, agent, "PodCannotStart", cause);
    }
}
