//! A `LoomAgent` as the API server stores it. Spec and status are decoded separately, because either may be unreadable.

use crate::api::Kind;
use selvedge::wire::{WireError, from_value, from_value_unchecked};
use selvedge_model::loom_agent::{AgentVariant, AnyLoomAgent, LoomAgentSpec};
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// The fields of a status that store the row. A later version may add others.
pub(crate) const ROW_FIELDS: [&str; 7] =
    ["state", "observedGeneration", "check", "deployment", "variant", "run", "lastRun"];

#[derive(Deserialize)]
pub(crate) struct Agent {
    pub(crate) metadata: AgentMetadata,
    spec: Box<RawValue>,
    #[serde(default)]
    pub(crate) status: Value,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct AgentMetadata {
    pub(crate) name: String,
    pub(crate) uid: String,
    pub(crate) generation: i64,
    pub(crate) resource_version: String,
    pub(crate) deletion_timestamp: Option<String>,
    #[serde(default)]
    pub(crate) annotations: BTreeMap<String, String>,
}

/// The reason why a spec or a status cannot be decoded.
pub(crate) enum Unreadable {
    /// It has an unknown key or variant. The API server removes or refuses those, so its CRD is newer than this program.
    Newer(String),
    Invalid(String),
}

impl From<WireError> for Unreadable {
    fn from(error: WireError) -> Self {
        let text = error.to_string();
        if error.message.starts_with("unknown ") { Self::Newer(text) } else { Self::Invalid(text) }
    }
}

impl Agent {
    pub(crate) fn spec(&self) -> Result<LoomAgentSpec, Unreadable> {
        // The text is valid JSON, so only its depth can exceed what the parser accepts.
        let too_deep = |_| Unreadable::Invalid("it has more than 127 levels: flatten `routes` and `agent`".to_owned());
        Ok(from_value(&serde_json::from_str(self.spec.get()).map_err(too_deep)?)?)
    }

    /// The variant, which an unreadable spec has too.
    pub(crate) fn variant(&self) -> AgentVariant {
        let fields: BTreeMap<String, &RawValue> = serde_json::from_str(self.spec.get()).unwrap_or_default();
        if fields.contains_key("command") { AgentVariant::Command } else { AgentVariant::AgentServe }
    }

    pub(crate) fn row(&self) -> Result<AnyLoomAgent, Unreadable> {
        let stored = |field: &&str| Some(((*field).to_owned(), self.status.get(field)?.clone()));
        let mut row: Map<String, Value> = ROW_FIELDS.iter().filter_map(stored).collect();
        row.insert("name".to_owned(), self.metadata.name.clone().into());
        Ok(from_value_unchecked(&row.into())?)
    }

    /// The generation that the status describes; 0 without a status.
    pub(crate) fn observed_generation(&self) -> i64 {
        self.status["observedGeneration"].as_i64().unwrap_or_default()
    }
}

impl AgentMetadata {
    /// The reference to the agent in a child or an event.
    pub(crate) fn reference(&self) -> Value {
        let resource = Kind::LoomAgent.resource();
        json!({ "apiVersion": resource.api_version, "kind": resource.kind, "name": self.name, "uid": self.uid })
    }
}
