//! Other versions of the CRD and of the controller, and a restart of the API server.

use crate::cluster::{Cluster, RUNTIME, await_text, eventually};
use crate::process::Process;
use crate::relay::Relay;
use crate::tenant::{Tenant, child_name, text};
use futures_util::StreamExt;
use selvedge_example_controller::reconcile::{Context, run};
use selvedge_operator::api::Kind::{Deployment, Job, LoomAgent};
use selvedge_tests::need;
use serde_json::json;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// The steps share a cluster of their own, because they change what all namespaces have in common.
#[test]
#[ignore = "slow: needs Kubernetes"]
fn nobody_stops_during_an_upgrade() {
    need!(Jq);
    let Some(cluster) = Cluster::start(&[]) else { return };
    let tenant = Tenant::new(&cluster, "default");
    let operator = tenant.operator();
    await_text("are the manifests applied?", || operator.get("/readyz"));
    // The CRD of the first release permits only the declared conditions.
    cluster.install(r#"selvedge export crd loom_agent | jq '(.. | .conditions? | objects).items.properties.type.enum = ["Checked"]'"#);
    tenant.try_agent("early", json!({})).expect("a valid agent");
    tenant.event("early", "StatusRefused: apply the manifests");
    cluster.install("selvedge export crd loom_agent");
    tenant.reaches("early", "Running Starting");
    let agent = tenant.agent("relative", json!({ "workspace": { "mountPath": "w" } }), "Refused CheckFailed");
    assert!(text(&agent["status"]["check"]["message"]).contains("no absolute path"));
    tenant.agent("cron", json!({ "schedule": { "cron": "garbage" } }), "Refused CheckFailed");
    another_definition(&tenant);
    drop(operator);
    another_controller(&tenant);
    a_restart_of_the_server(&tenant);
}

/// The CRD gets new fields, and permits `agent: null` as that of the first release did.
fn another_definition(tenant: &Tenant) {
    tenant.cluster.install(
        r#"selvedge export crd loom_agent | jq '.spec.versions[0].schema.openAPIV3Schema.properties |=
        ((.spec, .status).properties.priority = {type: "integer"} | .spec.properties.agent.nullable = true)'"#,
    );
    eventually(|| tenant.try_agent("newer", json!({ "priority": 1 })).map_err(|error| error.message));
    tenant.reaches("newer", "Pending UnknownField");
    tenant.agent("null", json!({ "agent": null }), "Refused CheckFailed");
}

/// The example controller runs next to the operator, and the test writes as a newer operator would.
fn another_controller(tenant: &Tenant) {
    let check = json!({ "exitCode": 0, "message": "" });
    tenant.set_status(LoomAgent, "newer", &json!({ "state": "Running", "check": check, "variant": "AgentServe" }));
    let newer = tenant.get(LoomAgent, "newer");
    let context = Arc::new(Context { client: tenant.api.client.clone(), now: jiff::Timestamp::now });
    let example = RUNTIME.spawn(async move { run(&context).for_each(|_| async {}).await });
    tenant.try_agent("both", json!({ "command": {} })).expect("a valid agent");
    tenant.until("both", |status| status["state"] == "Running");
    let operator = tenant.operator();
    for generation in 2..5 {
        tenant.finish(&tenant.child(Job, &tenant.reaches("both", "Running RunActive")), generation, 1);
        tenant.until("both", |status| status["run"]["exitCode"] == generation);
        tenant.change("both", &json!({ "routes": generation }));
    }
    let agent = tenant.reaches("both", "Running RunActive");
    tenant.set_status(LoomAgent, "both", &json!({ "priority": 7 }));
    tenant.finish(&tenant.child(Job, &agent), 0, 1);
    assert_eq!(tenant.reaches("both", "Completed RunSucceeded")["status"]["priority"], 7);
    await_text("\"agent\":\"newer\"", || operator.log());
    assert_eq!(tenant.get(LoomAgent, "newer"), newer);
    assert!(!example.is_finished());
    example.abort();
}

/// The restart discards the history, so that no watch reports the deletion.
fn a_restart_of_the_server(tenant: &Tenant) {
    let relay = Relay::new(tenant.config.clone());
    let operator = Process::start(&relay.config, "default");
    let agent = tenant.agent("server", json!({}), "Running Starting");
    relay.set_cut(true);
    await_text("a watch failed", || operator.log());
    tenant.delete(Deployment, &child_name(&agent));
    tenant.cluster.run("daemons/operator/cluster.sh restart");
    relay.set_cut(false);
    let back = Instant::now();
    tenant.reaches("server", "Degraded DeploymentUnavailable");
    println!("the operator noticed the deletion after {:.1?}", back.elapsed());
    assert!(selvedge_operator::watch::WatchPause.take(100).all(|pause| pause < Duration::from_secs(2)));
}
