//! The properties of a pod for which the spec has no field. They come from annotations of the agent, and otherwise from
//! the options of the operator.

use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// The prefix of the annotations.
pub(crate) const PREFIX: &str = "pod.loom.beyond10x.dev/";

/// The options of an agent's pods. `daemons/operator/operator.md` describes each.
#[derive(Default)]
pub(crate) struct PodOptions {
    pub(crate) user: Option<u32>,
    pub(crate) requests: Option<Value>,
    pub(crate) limits: Option<Value>,
    pub(crate) readiness_probe: Option<Value>,
    pub(crate) min_ready_seconds: Option<u32>,
    pub(crate) deadline_seconds: Option<u32>,
}

impl PodOptions {
    /// Combines the operator's defaults, each of the form `KEY=VALUE`, with the annotations of an agent.
    pub(crate) fn new(defaults: &[String], annotations: &BTreeMap<String, String>) -> Result<Self, String> {
        let mut options = Self::default();
        for default in defaults {
            let (key, value) = default.split_once('=').ok_or("write `KEY=VALUE`, such as `user=1000`")?;
            options.set(key, value)?;
        }
        for (name, value) in annotations {
            if let Some(key) = name.strip_prefix(PREFIX) {
                options.set(key, value).map_err(|error| format!("the annotation `{name}`: {error}"))?;
            }
        }
        Ok(options)
    }

    /// Sets an option. An empty value removes it.
    fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        let value = Some(value.trim()).filter(|value| !value.is_empty());
        match key {
            "user" => self.user = value.map(|value| number(value, 1, i32::MAX.unsigned_abs())).transpose()?,
            "requests" => self.requests = value.map(resources).transpose()?,
            "limits" => self.limits = value.map(resources).transpose()?,
            "readiness-probe" => self.readiness_probe = value.map(probe).transpose()?,
            "min-ready-seconds" => self.min_ready_seconds = value.map(|value| number(value, 0, 86_400)).transpose()?,
            "deadline-seconds" => self.deadline_seconds = value.map(|value| number(value, 1, u32::MAX)).transpose()?,
            _ => {
                let known = "user, requests, limits, readiness-probe, min-ready-seconds or deadline-seconds";
                return Err(format!("`{key}` is unknown: write {known}"));
            }
        }
        Ok(())
    }
}

fn number(text: &str, least: u32, most: u32) -> Result<u32, String> {
    let number = text.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| format!("`{text}` is not allowed: write a whole number from {least} to {most}"))
}

/// Parses `cpu=100m,memory=64Mi`. The API server checks the names and the units.
fn resources(text: &str) -> Result<Value, String> {
    let mut amounts = Map::new();
    for part in text.split(',') {
        let (name, amount) = part.split_once('=').map_or(("", ""), |(name, amount)| (name.trim(), amount.trim()));
        let is_amount = amount.starts_with(|c: char| c.is_ascii_digit() || c == '.');
        if name.is_empty() || !is_amount || amounts.insert(name.to_owned(), amount.into()).is_some() {
            return Err(format!("`{part}` is not allowed: name each resource once, as in `cpu=100m,memory=64Mi`"));
        }
    }
    Ok(amounts.into())
}

/// Parses `8080`, a port that must accept connections, or `8080/ready`, a path that must answer.
fn probe(text: &str) -> Result<Value, String> {
    let (port, path) = text.split_at(text.find('/').unwrap_or(text.len()));
    let port = number(port, 1, u16::MAX.into())
        .map_err(|_| format!("`{text}` is not allowed: write a port and an optional path, such as `8080/ready`"))?;
    Ok(match path {
        "" => json!({ "tcpSocket": { "port": port } }),
        _ => json!({ "httpGet": { "port": port, "path": path } }),
    })
}
