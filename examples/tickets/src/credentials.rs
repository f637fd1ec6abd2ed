//! Establishes who sends a request: a caller by a bearer token (JWT), and the provider by the signature of Standard Webhooks.

use super::keys::Keys;
use axum::http::HeaderMap;
use base64::prelude::{BASE64_STANDARD, Engine};
use selvedge_http::{Problem, StartError};
use serde_json::Value;
use std::net::SocketAddr;

/// The seconds by which the timestamp of a webhook may differ from the clock.
const WEBHOOK_TOLERANCE: u64 = 300;

pub(crate) enum Trust {
    Signatures(Box<Keys>),
    /// The headers `x-tenant`, `x-user` and `x-role`, which anybody can send.
    Headers,
}

pub(crate) struct Claims {
    pub(crate) tenant: String,
    pub(crate) user: String,
    pub(crate) roles: Vec<String>,
}

impl Trust {
    pub(crate) fn from_env() -> Result<Self, StartError> {
        if let Some(keys) = Keys::from_env()? {
            return Ok(Self::Signatures(Box::new(keys)));
        }
        // A subcommand serves nobody.
        if std::env::args_os().len() > 1 {
            return Ok(Self::Headers);
        }

        // The default address is a loopback one.
        if let Ok(address) = std::env::var("ADDRESS")
            && !address.parse::<SocketAddr>().is_ok_and(|address| address.ip().is_loopback())
        {
            let remedy =
                format!("use a loopback address such as 127.0.0.1:3000, or set {}", Keys::VARIABLES.join(", "));
            return Err(StartError::new(format!("listen on `{address}` without keys"), remedy));
        }
        tracing::warn!(
            "without keys, the headers x-tenant, x-user and x-role are trusted: let no proxy forward to this address"
        );
        Ok(Self::Headers)
    }

    pub(crate) fn caller(&self, headers: &HeaderMap) -> Result<Claims, Problem> {
        match self {
            Self::Signatures(keys) => claims_of_token(keys, headers).ok_or_else(|| Problem::unauthorized("Bearer")),
            Self::Headers => claims_of_headers(headers).ok_or_else(|| Problem::unauthorized("Gateway")),
        }
    }

    /// Succeeds if the provider has sent this body.
    pub(crate) fn provider(&self, headers: &HeaderMap, body: &str) -> Result<(), Problem> {
        match (self, header(headers, "x-role")) {
            (Self::Signatures(keys), _) => {
                verify_webhook(keys, headers, body).ok_or_else(|| Problem::unauthorized("Signature"))
            }
            (Self::Headers, Some("provider")) => Ok(()),
            (Self::Headers, Some(_)) => Err(Problem::forbidden("this route is for the events of the provider")),
            (Self::Headers, None) => Err(Problem::unauthorized("Gateway")),
        }
    }
}

fn header<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

fn claims_of_token(keys: &Keys, headers: &HeaderMap) -> Option<Claims> {
    let (scheme, token) = header(headers, "authorization")?.split_once(' ')?;
    if !scheme.eq_ignore_ascii_case("bearer") {
        return None;
    }
    let verified =
        keys.tokens.iter().find_map(|(key, rules)| jsonwebtoken::decode::<Value>(token.trim(), key, rules).ok());
    let claims = verified?.claims;

    // Your issuer may have other names for the tenant and the roles.
    let text = |value: &Value| value.as_str().map(str::to_owned);
    let roles = claims["roles"].as_array()?.iter().map(text).collect::<Option<_>>()?;
    Some(Claims { tenant: text(&claims["tenant"])?, user: text(&claims["sub"])?, roles })
}

fn claims_of_headers(headers: &HeaderMap) -> Option<Claims> {
    let roles = header(headers, "x-role")?.split(',').map(|role| role.trim().to_owned()).collect();
    Some(Claims { tenant: header(headers, "x-tenant")?.to_owned(), user: header(headers, "x-user")?.to_owned(), roles })
}

/// A repeat within the tolerance does no harm: the checker lets each event of the provider come twice.
fn verify_webhook(keys: &Keys, headers: &HeaderMap, body: &str) -> Option<()> {
    let timestamp = header(headers, "webhook-timestamp")?;
    if jsonwebtoken::get_current_timestamp().abs_diff(timestamp.parse().ok()?) > WEBHOOK_TOLERANCE {
        return None;
    }

    // A provider that changes its secret signs with both. Each try hashes the body, so a stranger gets only a few.
    let signed = format!("{}.{timestamp}.{body}", header(headers, "webhook-id")?);
    header(headers, "webhook-signature")?.split(' ').take(8).find_map(|signature| {
        let tag = BASE64_STANDARD.decode(signature.strip_prefix("v1,")?).ok()?;
        ring::hmac::verify(&keys.webhooks, signed.as_bytes(), &tag).ok()
    })
}
