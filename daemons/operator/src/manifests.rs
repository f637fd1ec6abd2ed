//! The objects that install the operator.

use crate::api::Kind;
use crate::watch::CHILDREN;
use crate::{NAME, Settings};
use selvedge_model::loom_agent::{GROUP, SOURCE};
use selvedge_spec::ir::EntityId;
use selvedge_spec::{declare, export, source};
use serde_json::{Value, json};

/// The namespace of an operator that manages the whole cluster.
const SYSTEM_NAMESPACE: &str = "selvedge-system";
const PORT: u16 = 8080;
const RBAC: &str = "rbac.authorization.k8s.io";

/// Lists the objects that outlast every operator of a cluster: the CRD, the rights of users to agents, and the namespace
/// of an operator for the whole cluster. Deleting the first or the last deletes agents.
#[must_use]
pub fn shared() -> Value {
    // The built-in role `admin` includes `edit`, which includes `view`.
    let aggregated = |role: &str, verbs: &[&str]| {
        let labels = json!({ format!("{RBAC}/aggregate-to-{role}"): "true" });
        json!({
            "apiVersion": format!("{RBAC}/v1"),
            "kind": "ClusterRole",
            "metadata": { "name": format!("loomagents-{role}"), "labels": labels },
            "rules": [right(Kind::LoomAgent, "", verbs)],
        })
    };
    let labels = json!({ "pod-security.kubernetes.io/enforce": "restricted" });
    let items = [
        definition(),
        aggregated("view", &["get", "list", "watch"]),
        aggregated("edit", &["create", "update", "patch", "delete", "deletecollection"]),
        json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": SYSTEM_NAMESPACE, "labels": labels } }),
    ];
    json!({ "apiVersion": "v1", "kind": "List", "items": items })
}

/// Lists the operator's rights and its Deployment, for `kubectl apply`. They need the [`shared`] objects, but contain
/// none of them, so that deleting them deletes no agent.
#[must_use]
pub fn manifests(image: &str, settings: &Settings) -> Value {
    let namespace = settings.namespace.as_deref().unwrap_or(SYSTEM_NAMESPACE);
    let metadata = json!({ "name": NAME, "namespace": namespace });
    let (role, role_metadata) = if settings.namespace.is_some() {
        ("Role", metadata.clone())
    } else {
        ("ClusterRole", json!({ "name": NAME }))
    };
    let items = [
        json!({ "apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata }),
        json!({ "apiVersion": format!("{RBAC}/v1"), "kind": role, "metadata": role_metadata, "rules": rights() }),
        json!({
            "apiVersion": format!("{RBAC}/v1"),
            "kind": format!("{role}Binding"),
            "metadata": role_metadata,
            "roleRef": { "apiGroup": RBAC, "kind": role, "name": NAME },
            "subjects": [{ "kind": "ServiceAccount", "name": NAME, "namespace": namespace }],
        }),
        json!({ "apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": deployment(image, settings) }),
    ];
    json!({ "apiVersion": "v1", "kind": "List", "items": items })
}

/// The exported CRD, with rules for the spec and with columns for the condition `Ready`.
fn definition() -> Value {
    let tokens = source::lifecycles(SOURCE).expect("the compiler has read the file").remove(0);
    let (system, _) = declare(tokens).into_valid().expect("the macro has checked the declaration");
    let rules = serde_json::from_str(include_str!("../spec-rules.json")).expect("the file is JSON");
    let mut crd = export::crd_with_spec_rules(&system, EntityId(0), GROUP, &rules).expect("the rules fit the spec");
    let version = &mut crd["spec"]["versions"][0];
    let ready = |field: &str| format!(".status.conditions[?(@.type==\"Ready\")].{field}");
    version["additionalPrinterColumns"] = json!([
        { "name": "State", "type": "string", "jsonPath": ".status.state" },
        { "name": "Ready", "type": "string", "jsonPath": ready("status") },
        { "name": "Reason", "type": "string", "jsonPath": ready("reason") },
        { "name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp" },
        { "name": "Message", "type": "string", "jsonPath": ready("message"), "priority": 1 },
    ]);
    // Flux considers an object without a status healthy. Removing a status restores this default, so the rules that
    // compare with the former status must permit it.
    let status = &mut version["schema"]["openAPIV3Schema"]["properties"]["status"];
    status["default"] = json!({ "state": "Pending", "observedGeneration": 0 });
    for validation in status["x-kubernetes-validations"].as_array_mut().into_iter().flatten() {
        if let Some(rule) = validation["rule"].as_str().filter(|rule| rule.contains("oldSelf")) {
            validation["rule"] = format!("self.observedGeneration == 0 || {rule}").into();
        }
    }
    crd
}

fn right(kind: Kind, subresource: &str, verbs: &[&str]) -> Value {
    let resource = kind.resource();
    json!({ "apiGroups": [resource.group], "resources": [resource.plural + subresource], "verbs": verbs })
}

fn rights() -> Vec<Value> {
    let mut rights = vec![
        right(Kind::LoomAgent, "", &["get", "list", "watch"]),
        right(Kind::LoomAgent, "/status", &["patch"]),
        right(Kind::Deployment, "", &["patch"]),
        right(Kind::Job, "", &["patch"]),
        right(Kind::CronJob, "", &["patch"]),
        right(Kind::CronJob, "/status", &["patch"]),
        // Pods are created only in dry runs, which have no verb of their own.
        right(Kind::Pod, "", &["list", "create"]),
        right(Kind::Secret, "", &["get"]),
        right(Kind::PersistentVolumeClaim, "", &["get"]),
        right(Kind::Event, "", &["create"]),
    ];
    rights.extend(CHILDREN.map(|kind| right(kind, "", &["get", "list", "watch", "create", "delete"])));
    rights
}

fn deployment(image: &str, settings: &Settings) -> Value {
    let mut args = vec!["run".to_owned(), format!("--listen=0.0.0.0:{PORT}"), "--log-format=json".to_owned()];
    args.extend(settings.namespace.as_ref().map(|name| format!("--namespace={name}")));
    args.extend(settings.agent_image.as_ref().map(|image| format!("--agent-image={image}")));
    args.extend(settings.agent_defaults.iter().map(|default| format!("--agent-default={default}")));
    let labels = json!({ "app.kubernetes.io/name": NAME });
    let probe = |path: &str| json!({ "httpGet": { "path": path, "port": "http" }, "timeoutSeconds": 5 });
    let container = json!({
        "name": "operator",
        "image": image,
        "args": args,
        "ports": [{ "name": "http", "containerPort": PORT }],
        "livenessProbe": probe("/healthz"),
        "readinessProbe": probe("/readyz"),
        "resources": { "requests": { "cpu": "10m", "memory": "64Mi" } },
        "securityContext": {
            "allowPrivilegeEscalation": false,
            "capabilities": { "drop": ["ALL"] },
            "readOnlyRootFilesystem": true,
            "runAsNonRoot": true,
            "seccompProfile": { "type": "RuntimeDefault" },
        },
    });
    json!({
        "selector": { "matchLabels": labels },
        "template": { "metadata": { "labels": labels }, "spec": { "serviceAccountName": NAME, "containers": [container] } },
    })
}
