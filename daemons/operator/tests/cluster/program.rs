//! Options, endpoints, signals and rights.

use crate::cluster::{Cluster, PROGRAM, RUNTIME, await_text};
use crate::process::Process;
use crate::relay::Relay;
use crate::tenant::{CRD, MANIFESTS, operated, text};
use http::{StatusCode, Uri};
use selvedge_operator::api::{Kind, items};
use serde_json::json;
use std::process::Command;
use tokio::net::TcpListener;
use tokio::sync::watch;

#[test]
fn wrong_options_are_reported_with_a_remedy() {
    for (arguments, words) in [
        (&["run", "--kubeconfig", "missing"][..], "pass a valid `--kubeconfig`"),
        (&["run", "--kubeconfig", "Cargo.toml"], "pass a valid `--kubeconfig`"),
        (&["manifests", "--image", "a", "--namespace", "A/b"], "small letters"),
        (&["manifests"], "--image"),
        (&["manifests", "--image", "a", "--agent-default", "user"], "write `KEY=VALUE`"),
        (&["run", "--agent-default", "user=root"], "write a whole number"),
    ] {
        let output = Command::new(PROGRAM).args(arguments).env_clear().output().expect("it runs");
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(2) && error.contains(words), "{arguments:?}: {error}");
    }
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn it_serves_health_and_metrics_and_stops_on_a_signal() {
    let Some((tenant, mut operator)) = operated("program") else { return };
    tenant.agent("a", json!({}), "Running Starting");
    let deployment = tenant.get(Kind::Deployment, "selvedge-operator");
    let container = &deployment["spec"]["template"]["spec"]["containers"][0];
    for probe in ["livenessProbe", "readinessProbe"] {
        await_text("200 OK", || operator.get(text(&container[probe]["httpGet"]["path"])));
    }
    // The program accepts the arguments of its Deployment, and gets as far as the missing file.
    let output = Command::new(PROGRAM).args(items(&container["args"]).map(text)).arg("--kubeconfig=missing").output();
    assert!(output.expect("it runs").stderr.starts_with(b"error: no cluster is configured"));
    await_text("selvedge_operator_agents{state=\"Running\"} 1", || operator.get("/metrics"));
    await_text("selvedge_operator_reconciliations_total{result=\"done\"}", || operator.get("/metrics"));
    assert_eq!(operator.stop("TERM"), Some(0));
    assert!(operator.records().iter().any(|line| line["agent"] == "a" && line["reason"] == "ChildCreated"));
    let relay = Relay::new(tenant.config.clone());
    relay.set_cut(true);
    let mut operator = Process::start(&relay.config, "program");
    await_text("selvedge_operator_watch_errors_total{kind=\"Job\"}", || operator.get("/metrics"));
    assert!(operator.get("/readyz").contains("503") && operator.get("/healthz").contains("200 OK"));
    assert_eq!(operator.stop("INT"), Some(0));
    for action in ["list secrets -n program", "patch loomagents -n program", "create jobs -n default"] {
        let script = format!("kubectl auth can-i {action} --as system:serviceaccount:program:selvedge-operator");
        assert!(tenant.cluster.attempt(&script).is_err_and(|answer| answer.starts_with("no")), "{action}");
    }
}

#[test]
fn an_operator_is_not_ready_while_it_cannot_list_a_watched_kind() {
    let (forbid, forbidden) = watch::channel(Kind::Secret);
    // A server without objects. As in Kubernetes, its watches outlive the right to them.
    let answer = move |uri: Uri| {
        let is_forbidden = uri.path().ends_with(&format!("/{}", forbidden.borrow().resource().plural));
        async move {
            if uri.query().is_some_and(|query| query.contains("watch=true")) {
                std::future::pending::<()>().await;
            }
            if is_forbidden {
                (StatusCode::FORBIDDEN, json!({ "status": "Failure", "code": 403 }).to_string())
            } else {
                (StatusCode::OK, json!({ "metadata": { "resourceVersion": "1" }, "items": [] }).to_string())
            }
        }
    };
    let listener = RUNTIME.block_on(TcpListener::bind("127.0.0.1:0")).expect("a port");
    let server = format!("http://{}", listener.local_addr().expect("an address"));
    RUNTIME.spawn(async move { axum::serve(listener, axum::Router::new().fallback(answer)).await });
    let config = json!({
        "clusters": [{ "name": "it", "cluster": { "server": server } }],
        "users": [{ "name": "it", "user": {} }],
        "contexts": [{ "name": "it", "context": { "cluster": "it", "user": "it" } }],
        "current-context": "it",
    });
    let operator = Process::start(&config, "empty");
    for kind in [Kind::LoomAgent, Kind::Deployment, Kind::Job, Kind::CronJob, Kind::ConfigMap] {
        await_text("200 OK", || operator.get("/readyz"));
        forbid.send_replace(kind);
        let response = await_text(&format!("answers 403 to a list of {kind}s"), || operator.get("/readyz"));
        assert!(response.contains("503 Service Unavailable"), "{response}");
        forbid.send_replace(Kind::Secret);
    }
}

#[test]
fn the_manifests_of_a_namespace_stay_within_it() {
    let arguments = ["manifests", "--image", "a", "--namespace", "mine", "--agent-default", "limits=cpu=1,memory=1Gi"];
    let output = Command::new(PROGRAM).args(arguments).output().expect("it runs").stdout;
    let list: serde_json::Value = serde_json::from_slice(&output).expect("JSON");
    assert!(items(&list["items"]).all(|object| object["metadata"]["namespace"] == "mine"), "{list}");
    assert!(list.to_string().contains("\"--agent-default=limits=cpu=1,memory=1Gi\""));
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn removing_an_operator_leaves_all_agents_and_ends_its_readiness() {
    let Some((leaving, operator)) = operated("leaving") else { return };
    let Some((staying, _operator)) = operated("staying") else { return };
    let agents = [&leaving, &staying].map(|tenant| tenant.agent("a", json!({}), "Running Starting"));
    await_text("200 OK", || operator.get("/readyz"));
    leaving.cluster.run("kubectl delete rolebinding selvedge-operator --namespace leaving");
    await_text("answers 403", || operator.get("/readyz"));
    leaving.cluster.run(&format!("{MANIFESTS} --namespace leaving | kubectl delete --ignore-not-found -f -"));
    assert_eq!([&leaving, &staying].map(|tenant| tenant.get(Kind::LoomAgent, "a")), agents);
    staying.agent("b", json!({}), "Running Starting");
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn removing_the_operator_of_a_whole_cluster_leaves_all_agents() {
    let Some(cluster) = Cluster::start(&["--controllers"]) else { return };
    cluster.install(CRD);
    cluster.run(&format!("{MANIFESTS} | kubectl apply --warnings-as-errors -f -"));
    let agent = r#"{"apiVersion": "VERSION", "kind": "LoomAgent", "metadata": {"name": "a"}, "spec": {"routes": {}}}"#;
    let agent = agent.replace("VERSION", &Kind::LoomAgent.resource().api_version);
    for namespace in ["default", "selvedge-system"] {
        cluster.run(&format!("echo '{agent}' | kubectl create --namespace {namespace} -f -"));
    }

    cluster.run(&format!("{MANIFESTS} | kubectl delete -f -"));
    assert_eq!(cluster.run("kubectl get deployments --all-namespaces --output name"), "");
    assert_eq!(cluster.run("kubectl get loomagents --all-namespaces --output name").lines().count(), 2);
}
