//! The settings of a server, as the file with Workers has them.

use crate::GRACE;
use axum::http::uri::PathAndQuery;
use serde::de::Error;
use serde::{Deserialize, Deserializer};

/// The settings of a Version that is a server.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(crate) struct Settings {
    /// The path that succeeds once the server is ready. Without one, any response to `GET /` is enough.
    #[serde(deserialize_with = "path")]
    pub(crate) ready_path: Option<String>,
    #[serde(deserialize_with = "seconds")]
    pub(crate) start_seconds: i64,
    /// The time from SIGTERM to SIGKILL.
    #[serde(deserialize_with = "seconds")]
    pub(crate) stop_seconds: i64,
}

impl Default for Settings {
    fn default() -> Self {
        Self { ready_path: None, start_seconds: 60, stop_seconds: GRACE / 1000 }
    }
}

fn path<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<String>, D::Error> {
    let text = String::deserialize(deserializer)?;
    if text.starts_with('/') && text.parse::<PathAndQuery>().is_ok_and(|path| path == text) {
        return Ok(Some(text));
    }
    Err(Error::custom("expected the path of a URL, such as \"/healthz\""))
}

/// Deserializes a time limit. It stays below the 15 minutes that a context without weight may run.
fn seconds<'de, D: Deserializer<'de>>(deserializer: D) -> Result<i64, D::Error> {
    match i64::deserialize(deserializer)? {
        seconds @ 1..=600 => Ok(seconds),
        _ => Err(Error::custom("expected 1 to 600 seconds")),
    }
}
