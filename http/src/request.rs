//! Reads the media type, the idempotency key and the query of a request.

use crate::Problem;
use axum::http::header::CONTENT_TYPE;
use axum::http::{HeaderMap, StatusCode};
use percent_encoding::percent_decode_str;
use std::borrow::Cow;

/// The longest idempotency key. The `OpenAPI` description states it too.
const MAX_KEY_BYTES: usize = 255;

/// Refuses a body that is not declared as JSON. So a form on another site cannot send a command with the user's cookies.
pub(crate) fn require_json(headers: &HeaderMap) -> Result<(), Problem> {
    let media_type = headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok()?.split(';').next());
    let media_type = media_type.unwrap_or_default().trim().to_ascii_lowercase();
    match media_type.strip_prefix("application/") {
        Some(subtype) if subtype == "json" || subtype.ends_with("+json") => Ok(()),
        _ => Err(Problem::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, "send `Content-Type: application/json`")),
    }
}

/// The header `Idempotency-Key`.
pub(crate) fn idempotency_key(headers: &HeaderMap) -> Result<Option<String>, Problem> {
    let mut values = headers.get_all("idempotency-key").iter();
    match (values.next().map(|value| value.to_str()), values.next()) {
        (None, _) => Ok(None),
        (Some(Ok(key)), None) if (1..=MAX_KEY_BYTES).contains(&key.len()) => Ok(Some(key.to_owned())),
        _ => Err(Problem::bad_request(format!(
            "send one `Idempotency-Key` with 1 to {MAX_KEY_BYTES} printable characters of ASCII"
        ))),
    }
}

/// The other way to write an idempotency key: as a String of structured fields (RFC 9651) if it is bare, and bare if it
/// is such a String. One whose content is empty or a String itself has no other.
pub(crate) fn other_spelling(key: &str) -> Option<String> {
    match unquoted(key) {
        Some(bare) => (!bare.is_empty() && unquoted(&bare).is_none()).then_some(bare),
        None => Some(format!("\"{}\"", key.replace('\\', r"\\").replace('"', "\\\""))),
    }
}

/// The content of a String of structured fields.
fn unquoted(text: &str) -> Option<String> {
    let mut letters = text.strip_prefix('"')?.strip_suffix('"')?.chars();
    let mut content = String::new();
    while let Some(letter) = letters.next() {
        content.push(match letter {
            '\\' => letters.next().filter(|escaped| matches!(escaped, '\\' | '"'))?,
            '"' => return None,
            _ => letter,
        });
    }
    Some(content)
}

/// The names and values of a query, in their order.
pub(crate) fn query_pairs(query: &str) -> Result<Vec<(String, String)>, Problem> {
    let decode = |text: &str| decoded(&text.replace('+', " ")).map(Cow::into_owned);
    let pairs = query.split('&').filter(|pair| !pair.is_empty());
    let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    pairs.map(|(name, value)| Ok((decode(name)?, decode(value)?))).collect()
}

/// Decodes a part of a URL. Decoders of forms replace wrong bytes, so that two texts would name one row.
fn decoded(text: &str) -> Result<Cow<'_, str>, Problem> {
    percent_decode_str(text).decode_utf8().map_err(|_| Problem::bad_request("the URL is not UTF-8"))
}
