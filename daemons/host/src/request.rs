//! Requests that change something, and the comparison of requests with the same key (HA-08).

use super::canonical::canonical;
use super::principal::Principal;
use super::refusal::{Code, Refusal};
use super::spec::id;
use selvedge::Json;
use selvedge::wire;
use selvedge_model::worker_deployment::Digest;
use serde::{Deserialize, Deserializer};
use serde_json::{Value, json};

/// The HTTP method of a request that changes something.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    /// Creates a Resource.
    Post,
    /// Replaces the whole spec of a Resource.
    Put,
    /// Deletes a Resource.
    Delete,
}

/// A request to create, update or delete a Deployment, by an authenticated client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request<'a> {
    /// The client. An idempotency key belongs to one principal.
    pub principal: &'a Principal,
    /// The `Idempotency-Key`.
    pub key: &'a str,
    /// The `Takoform-Expected-Generation`, which updates and deletions require.
    pub expected: Option<i64>,
    /// The body; empty for a deletion.
    pub body: &'a str,
}

impl Request<'_> {
    /// Reads the key and the body as far as the first checks need them (HA-09).
    pub(super) fn read(&self, method: Method, path: &str) -> Result<(Digest, Value), Refusal> {
        if !is_key(self.key) {
            let detail = format!(
                "{:?} cannot be an Idempotency-Key: expected a letter or digit, then 15 to 127 of letters, digits, `.`, `_`, `:`, `-`",
                self.key
            );
            return Err(Refusal::new(Code::InvalidRequest, detail));
        }
        let body = match (method, self.body) {
            (Method::Delete, "") => Value::Null,
            // Some clients always send a body.
            (Method::Delete, text) if text_of(text).is_ok_and(|body| body == json!({})) => Value::Null,
            (Method::Delete, _) => return Err(Refusal::new(Code::InvalidRequest, "a deletion has no body, or `{}`")),
            (_, text) => text_of(text)?,
        };
        let generation = self.expected.map_or(String::new(), |expected| expected.to_string());
        Ok((Digest::new(format!("{method:?} {path} {generation} {}", canonical(&body))), body))
    }

    /// The expected generation. If it is missing, returns one that no Resource ever has.
    pub(super) fn generation(&self) -> i64 {
        self.expected.unwrap_or(-1)
    }
}

/// Parses JSON without duplicate keys.
fn text_of(text: &str) -> Result<Value, Refusal> {
    let json: Json = wire::from_str(text).map_err(|error| Refusal::of_text(Code::InvalidRequest, &error))?;
    Ok(json.0)
}

fn is_key(key: &str) -> bool {
    (16..=128).contains(&key.len())
        && key.starts_with(|first: char| first.is_ascii_alphanumeric())
        && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._:-".contains(&byte))
}

/// The body of a request to create a Resource. Its spec is parsed after its Form is known.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Envelope {
    /// The exact URL of the Form (WD-01).
    pub form: String,
    /// The Space of the Resource and of everything to which it refers (WD-11).
    #[serde(deserialize_with = "id")]
    pub space: String,
    /// The name, which is unique in the Space (HA-12).
    #[serde(deserialize_with = "id")]
    pub name: String,
    /// The spec.
    #[serde(deserialize_with = "any_json")]
    pub spec: Value,
}

impl Envelope {
    /// Parses the body of a request to create a Resource.
    pub(super) fn of_create(body: &Value) -> Result<Self, Refusal> {
        selvedge_json::from_value(body).map_err(|error| Refusal::of_text(Code::InvalidRequest, &error))
    }

    /// Parses the body of a request to replace a spec. Returns the spec.
    pub(super) fn of_update(body: &Value) -> Result<Value, Refusal> {
        let update = selvedge_json::from_value::<Update>(body);
        update.map(|update| update.spec.0).map_err(|error| Refusal::of_text(Code::InvalidRequest, &error))
    }
}

/// The body of a request to replace a spec.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Update {
    spec: Json,
}

/// Deserializes a value as it is written. [`Value`] gives one key a meaning of its own, for raw JSON.
fn any_json<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Value, D::Error> {
    Json::deserialize(deserializer).map(|json| json.0)
}
