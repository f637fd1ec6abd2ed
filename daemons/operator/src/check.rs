//! The part of the spec check that needs no cluster. The API server checks the rest when it validates the children.

use crate::api::Kind;
use crate::pod::{CONFIG_DIRECTORY, Upstream, upstreams};
use selvedge_model::loom_agent::LoomAgentSpec;
use serde_json::json;
use std::collections::BTreeSet;
use std::path::Path;

/// An object that a spec refers to.
pub(crate) struct Reference<'a> {
    pub(crate) field: &'static str,
    pub(crate) kind: Kind,
    pub(crate) name: &'a str,
    /// The key that a `ConfigMap` must have.
    pub(crate) key: Option<&'a str>,
}

/// Lists the objects without which the pod cannot start.
pub(crate) fn references(spec: &LoomAgentSpec) -> impl Iterator<Item = Reference<'_>> {
    let input = spec.schedule.as_ref().and_then(|schedule| schedule.input.as_ref()?.config_map_key_ref.as_ref());
    let claim = spec.workspace.as_ref().and_then(|workspace| workspace.claim_name.as_ref());
    let key = input.map(|input| input.key.as_str());
    let all = [
        ("secretRef.name", Kind::Secret, spec.secret_ref.as_ref().map(|secret| &secret.name), None),
        ("secretFiles.name", Kind::Secret, spec.secret_files.as_ref().map(|files| &files.name), None),
        ("workspace.claimName", Kind::PersistentVolumeClaim, claim, None),
        ("schedule.input.configMapKeyRef.name", Kind::ConfigMap, input.map(|input| &input.name), key),
    ];
    all.into_iter().filter_map(|(field, kind, name, key)| Some(Reference { field, kind, name: name?, key }))
}

/// Returns the first error of a spec, with its field and its remedy.
pub(crate) fn check(spec: &LoomAgentSpec) -> Result<(), String> {
    mounts(spec)?;
    if let Some(Reference { field, kind, name, .. }) = references(spec).find(|it| !is_object_name(it.name)) {
        return Err(format!("{field}: `{name}` cannot name a {kind}: use small letters, digits, `-` and `.`"));
    }
    unique("env", spec.env.iter().flatten().map(|variable| &variable.name))?;
    let mut files = spec.config_files.iter().flatten().map(|file| &file.name);
    unique("configFiles", files.clone())?;
    if let Some(name) = files.find(|name| !is_file_name(name)) {
        return Err(format!("configFiles: `{name}` is no file name: use letters, digits, `-`, `_` and `.`"));
    }
    let is_word = |text: &str| !text.is_empty() && !text.contains(char::is_whitespace);
    if spec.image.as_ref().is_some_and(|image| !is_word(&image.repository) || !is_word(&image.tag)) {
        return Err("image: set `repository` and `tag`, both without spaces".to_owned());
    }
    if let Some(image) = spec.image.as_ref().filter(|image| !is_tag(&image.tag)) {
        return Err(format!("image.tag: `{}` is no tag: use at most 128 letters, digits, `_`, `.` and `-`", image.tag));
    }
    if spec.agent.as_ref().is_some_and(|agent| !json!(agent).is_object()) {
        return Err("agent: it is no object: write the fields of an AgentSpec".to_owned());
    }
    if let Some(Upstream { name, .. }) = upstreams(spec).find(|upstream| !is_word(upstream.address)) {
        return Err(format!("boundary.{name}.upstream: it is empty or has spaces: write the address of the upstream"));
    }
    // A token without an audience would be one for the API server.
    if let Some(Upstream { name, .. }) = upstreams(spec).find(|upstream| upstream.audience.is_empty()) {
        return Err(format!("boundary.{name}.audience: it is empty: name the audience that the upstream expects"));
    }
    let input = spec.schedule.as_ref().and_then(|schedule| schedule.input.as_ref());
    if input.is_some_and(|input| input.text.is_some() == input.config_map_key_ref.is_some()) {
        return Err("schedule.input: set either `text` or `configMapKeyRef`".to_owned());
    }
    Ok(())
}

fn mounts(spec: &LoomAgentSpec) -> Result<(), String> {
    let secrets = spec.secret_files.as_ref().map(|files| ("secretFiles", &files.mount_path));
    let workspace = spec.workspace.as_ref().map(|workspace| ("workspace", &workspace.mount_path));
    // A container runtime cannot create a mount point within a read-only volume.
    let mut read_only = vec![CONFIG_DIRECTORY];
    for (field, path) in [secrets, workspace].into_iter().flatten() {
        if !path.starts_with('/') {
            return Err(format!("{field}.mountPath: `{path}` is no absolute path: begin it with `/`"));
        }
        if Path::new(path).parent().is_none() || path.split('/').any(|part| part == "..") {
            return Err(format!("{field}.mountPath: `{path}` is the root or contains `..`: name a directory"));
        }
        if let Some(other) = read_only.iter().find(|other| Path::new(path).starts_with(other)) {
            return Err(format!("{field}.mountPath: `{path}` is within the volume at `{other}`: choose another path"));
        }
        read_only.push(path);
    }
    Ok(())
}

fn unique<'a>(field: &str, mut names: impl Iterator<Item = &'a String>) -> Result<(), String> {
    let mut seen = BTreeSet::new();
    let twice = names.find(|name| !seen.insert(*name));
    twice.map_or(Ok(()), |name| Err(format!("{field}: `{name}` occurs twice: remove one")))
}

/// Returns true for a DNS subdomain, which most objects need as their name.
pub(crate) fn is_object_name(name: &str) -> bool {
    let is_alphanumeric = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let is_label = |label: &str| {
        label.starts_with(is_alphanumeric)
            && !label.ends_with('-')
            && label.chars().all(|c| is_alphanumeric(c) || c == '-')
    };
    name.len() <= 253 && name.split('.').all(is_label)
}

/// Returns true for the tag of an image, which a digest may follow.
fn is_tag(text: &str) -> bool {
    let (tag, digest) = text.split_once('@').map_or((text, None), |(tag, digest)| (tag, Some(digest)));
    let is_digest = |digest: &str| {
        digest.split_once(':').is_some_and(|(algorithm, hash)| is_file_name(algorithm) && is_file_name(hash))
    };
    tag.len() <= 128 && is_file_name(tag) && !tag.starts_with(['.', '-']) && digest.is_none_or(is_digest)
}

fn is_file_name(name: &str) -> bool {
    !matches!(name, "" | "." | "..") && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
}
