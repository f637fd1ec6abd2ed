//! The CRDs, and the conventions that other programs expect of a status.

use crate::cluster::eventually;
use crate::tenant::{Tenant, operated, text, time};
use selvedge_operator::api::Kind::{Job, LoomAgent};
use selvedge_operator::api::{condition, items};
use selvedge_tests::need;
use serde_json::{Value, json};

#[test]
#[ignore = "slow: needs Kubernetes"]
fn the_api_server_checks_specs() {
    let Some((tenant, _operator)) = operated("rules") else { return };
    let variable = json!({ "name": "A", "value": "" });
    for (spec, words) in [
        (json!({ "schedule": { "cron": "garbage" } }), "write five fields"),
        (json!({ "schedule": { "cron": "@daily", "input": {} } }), "set either"),
        (json!({ "schedule": { "cron": "@daily", "startingDeadlineSeconds": -1 } }), "0 or more"),
        (json!({ "workspace": { "mountPath": "here" } }), "begin the path"),
        (json!({ "secretFiles": { "name": "a", "mountPath": "here" } }), "begin the path"),
        (json!({ "seccompProfile": { "type": "Localhost" } }), "set `localhostProfile`"),
        (json!({ "appArmorProfile": { "type": "Unconfined", "localhostProfile": "p" } }), "set `localhostProfile`"),
        (json!({ "env": [variable, variable] }), "Duplicate value"),
    ] {
        let error = tenant.try_agent("a", spec).expect_err(words);
        assert!(error.message.contains(words), "{error}");
    }
    let agent = tenant.agent("a", json!({ "agent": null, "routes": null }), "Running Starting");
    assert_eq!(agent["spec"], json!({ "routes": null }));
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn the_template_exports_a_definition_with_spec_rules() {
    let Some((Tenant { cluster, .. }, _)) = operated("template") else { return };
    cluster.run(
        r#"cd && selvedge init --template resource mine && cd mine
        echo '{"image": {"rule": "size(self) > 0", "message": "name an image"}}' >rules.json
        selvedge export crd src/lifecycle.life --group example.org --spec-rules rules.json | kubectl apply --warnings-as-errors -f -"#,
    );
    let create = |image: &str| {
        let object = json!({ "apiVersion": "example.org/v1alpha1", "kind": "Resource", "metadata": { "name": "a" }, "spec": { "image": image } });
        cluster.attempt(&format!("echo '{object}' | kubectl create --dry-run=server -f -"))
    };
    eventually(|| create("a"));
    assert!(create("").is_err_and(|error| error.contains("name an image")));
}

fn lua(value: &Value) -> String {
    match value {
        Value::Array(items) => format!("{{{}}}", items.iter().map(|item| lua(item) + ",").collect::<String>()),
        Value::Object(fields) => {
            format!("{{{}}}", fields.iter().map(|(key, it)| format!("[{key:?}]={},", lua(it))).collect::<String>())
        }
        other => other.to_string(),
    }
}

/// The health according to the script for Argo CD, followed by the summary conditions that are true.
fn health(tenant: &Tenant, agent: &Value) -> String {
    let script =
        format!("lua5.1 - <<'END'\nobj = {}\nio.write(dofile('daemons/operator/health.lua').status)\nEND", lua(agent));
    let holds = |name: &&str| condition(&agent["status"], name)["status"] == "True";
    ["Ready", "Reconciling", "Stalled"]
        .into_iter()
        .filter(holds)
        .fold(tenant.cluster.run(&script), |all, it| all + " " + it)
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn conditions_follow_the_conventions() {
    need!(Lua);
    let Some((tenant, _)) = operated("conditions") else { return };
    tenant.try_agent("a", json!({ "command": {} })).expect("a valid agent");
    let unseen = tenant.get(LoomAgent, "a");
    assert_eq!(
        (health(&tenant, &unseen).as_str(), &unseen["status"]["observedGeneration"]),
        ("Progressing", &json!(0))
    );
    let _operator = tenant.operator();
    let agent = tenant.reaches("a", "Running RunActive");
    assert_eq!(health(&tenant, &agent), "Progressing Reconciling");
    let mut managers = items(&agent["metadata"]["managedFields"]);
    assert!(managers.any(|it| it["subresource"] == "status" && it["manager"] == "selvedge-operator"));
    let other = json!({ "type": "example.org/Audited", "status": "True", "reason": "R", "message": "", "lastTransitionTime": time(0) });
    let patch = json!([
        { "op": "add", "path": "/status/conditions/-", "value": other },
        { "op": "add", "path": "/status/conditions/0/lastTransitionTime", "value": time(0) },
    ]);
    tenant.patch(LoomAgent, "a/status", &patch);
    tenant.finish(&tenant.child(Job, &agent), 0, 1);
    let agent = tenant.reaches("a", "Completed RunSucceeded");
    assert_eq!(health(&tenant, &agent), "Healthy Ready");
    assert_eq!(condition(&agent["status"], "example.org/Audited"), &other);
    let since = |name| text(&condition(&agent["status"], name)["lastTransitionTime"]);
    assert_eq!((since("Checked"), since("Ready").len()), (time(0).as_str(), time(0).len()));
    tenant.change("a", &json!({ "workspace": { "mountPath": "/" } }));
    assert_eq!(health(&tenant, &tenant.reaches("a", "Refused CheckFailed")), "Degraded Stalled");
    // A successor that was rolled back is stalled in the state `Running`.
    let mut stalled = tenant.get(LoomAgent, "a");
    stalled["status"]["state"] = "Running".into();
    assert_eq!(health(&tenant, &stalled), "Degraded Stalled");
    let table = tenant.cluster.run("kubectl get loomagents --namespace conditions -o wide");
    assert!(table.contains("CheckFailed") && table.contains("workspace.mountPath"), "{table}");
}
