//! Translates a spec to the pod that runs its program. An absent field becomes `null`, which the API server ignores.

use crate::api::Kind;
use crate::children::workload_kind;
use crate::options::PodOptions;
use selvedge_model::loom_agent::LoomAgentSpec;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The directory in which the program finds its configuration.
pub(crate) const CONFIG_DIRECTORY: &str = "/etc/loom";
/// The name of the program's container. Admission webhooks may add other containers.
pub(crate) const CONTAINER: &str = "agent";
/// The prefix of the keys of `configFiles`. A key cannot contain the `/` of their paths.
const FILE_PREFIX: &str = "files.";

/// The content of the agent's `ConfigMap`.
pub(crate) fn config(spec: &LoomAgentSpec) -> BTreeMap<String, String> {
    let fixed = [
        ("agent.json", spec.agent.as_ref().map(|agent| json!(agent).to_string())),
        ("routes.json", Some(json!(spec.routes).to_string())),
        ("boundary.json", spec.boundary.as_ref().map(|boundary| json!(boundary).to_string())),
        ("connectors", spec.connectors_config.clone()),
        ("input", spec.schedule.as_ref().and_then(|schedule| schedule.input.as_ref()?.text.clone())),
    ];
    let fixed = fixed.into_iter().filter_map(|(key, content)| Some((key.to_owned(), content?)));
    let files = spec.config_files.iter().flatten();
    fixed.chain(files.map(|file| (format!("{FILE_PREFIX}{}", file.name), file.content.clone()))).collect()
}

/// One part of a boundary.
pub(crate) struct Upstream<'a> {
    pub(crate) name: &'static str,
    pub(crate) address: &'a str,
    pub(crate) audience: &'a str,
}

pub(crate) fn upstreams(spec: &LoomAgentSpec) -> impl Iterator<Item = Upstream<'_>> {
    let each = spec.boundary.iter().flat_map(|boundary| {
        [
            boundary.model.as_ref().map(|it| ("model", &it.upstream, &it.audience)),
            boundary.connectors.as_ref().map(|it| ("connectors", &it.upstream, &it.audience)),
            boundary.git.as_ref().map(|it| ("git", &it.upstream, &it.audience)),
        ]
    });
    each.flatten().map(|(name, address, audience)| Upstream { name, address, audience })
}

/// The spec of the pod. `config_map` names the `ConfigMap` with the content of [`config`].
pub(crate) fn pod(spec: &LoomAgentSpec, options: &PodOptions, image: &str, config_map: &str) -> Value {
    let is_server = workload_kind(spec) == Kind::Deployment;
    let mut volumes = vec![json!({ "name": "config", "projected": { "sources": sources(spec, config_map) } })];
    let mut mounts = vec![json!({ "name": "config", "mountPath": CONFIG_DIRECTORY, "readOnly": true })];
    if let Some(workspace) = &spec.workspace {
        volumes.push(match &workspace.claim_name {
            Some(claim) => json!({ "name": "workspace", "persistentVolumeClaim": { "claimName": claim } }),
            None => json!({ "name": "workspace", "emptyDir": {} }),
        });
        mounts.push(json!({ "name": "workspace", "mountPath": workspace.mount_path }));
    }
    if let Some(files) = &spec.secret_files {
        volumes.push(json!({ "name": "secrets", "secret": { "secretName": files.name } }));
        mounts.push(json!({ "name": "secrets", "mountPath": files.mount_path, "readOnly": true }));
    }
    let words = |words: &Vec<String>| words.iter().map(|word| literal(word)).collect::<Vec<_>>();
    let env = spec.env.iter().flatten().map(|it| json!({ "name": it.name, "value": literal(&it.value) }));
    let seccomp = spec.seccomp_profile.as_ref().map_or(json!({ "type": "RuntimeDefault" }), |profile| json!(profile));
    let mut security = json!({ "seccompProfile": seccomp });
    // Before version 1.30, the API server refuses this field even if it is `null`.
    if let Some(profile) = &spec.app_armor_profile {
        security["appArmorProfile"] = json!(profile);
    }
    if let Some(user) = options.user {
        security["runAsNonRoot"] = true.into();
        security["runAsUser"] = user.into();
        // Without a group that owns the volumes, the user could not write to a claim.
        security["fsGroup"] = user.into();
        security["fsGroupChangePolicy"] = "OnRootMismatch".into();
    }
    json!({
        "restartPolicy": if is_server { "Always" } else { "Never" },
        "serviceAccountName": "default",
        "automountServiceAccountToken": false,
        "enableServiceLinks": false,
        "securityContext": security,
        "volumes": volumes,
        "containers": [{
            "name": CONTAINER,
            "image": image,
            "command": spec.command.as_ref().and_then(|command| command.entrypoint.as_ref()).map(words),
            "args": spec.command.as_ref().and_then(|command| command.args.as_ref()).map(words),
            "env": env.collect::<Vec<_>>(),
            "envFrom": spec.secret_ref.as_ref().map(|secret| json!([{ "secretRef": { "name": secret.name } }])),
            "workingDir": spec.workspace.as_ref().map(|workspace| &workspace.mount_path),
            "volumeMounts": mounts,
            "resources": { "requests": options.requests, "limits": options.limits },
            "readinessProbe": options.readiness_probe.as_ref().filter(|_| is_server),
            "securityContext": { "allowPrivilegeEscalation": false, "capabilities": { "drop": ["ALL"] } },
        }],
    })
}

/// The sources of the files in [`CONFIG_DIRECTORY`].
fn sources(spec: &LoomAgentSpec, config_map: &str) -> Vec<Value> {
    let item = |key: &String| json!({ "key": key, "path": key.replacen(FILE_PREFIX, "files/", 1) });
    let items: Vec<Value> = config(spec).keys().map(item).collect();
    let mut sources = vec![json!({ "configMap": { "name": config_map, "items": items } })];
    if let Some(input) = spec.schedule.as_ref().and_then(|it| it.input.as_ref()?.config_map_key_ref.as_ref()) {
        sources.push(json!({ "configMap": { "name": input.name, "items": [{ "key": input.key, "path": "input" }] } }));
    }
    for Upstream { name, audience, .. } in upstreams(spec) {
        sources.push(json!({ "serviceAccountToken": { "audience": audience, "path": format!("tokens/{name}") } }));
    }
    sources
}

/// Escapes a string, in which the kubelet would replace `$(NAME)` by a variable and `$$` by `$`.
fn literal(text: &str) -> String {
    text.replace('$', "$$")
}
