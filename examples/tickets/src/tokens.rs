//! Verifies bearer tokens (JWT), and reads their claims where the settings say.

use super::credentials::{Claims, header, optional, required};
use super::key_cache::KeyCache;
use super::keys::TokenKey;
use axum::http::{HeaderMap, StatusCode};
use jsonwebtoken::Algorithm;
use jsonwebtoken::errors::{Error, ErrorKind};
use selvedge_http::{Problem, StartError};
use serde_json::Value;

/// Microsoft Entra has an issuer for each tenant, and writes this in its place.
const TENANT_PLACEHOLDER: &str = "{tenantid}";

pub(crate) struct Issuer {
    name: String,
    audience: String,
    audience_claim: String,
    user_claim: String,
    roles_claim: String,
    tenant: TenantSource,
    keys: KeyCache,
}

enum TenantSource {
    Claim(String),
    Fixed(String),
}

impl Issuer {
    pub(crate) async fn from_env() -> Result<Self, StartError> {
        let setting = |name, default: &str| optional(name).unwrap_or_else(|| default.to_owned());
        let tenant = match (optional("TOKEN_TENANT"), optional("TOKEN_TENANT_CLAIM")) {
            (Some(_), Some(_)) => {
                return Err(StartError::new("use `TOKEN_TENANT`", "set either it or `TOKEN_TENANT_CLAIM`"));
            }
            (Some(tenant), None) => TenantSource::Fixed(tenant),
            (None, claim) => TenantSource::Claim(claim.unwrap_or_else(|| "tenant".to_owned())),
        };

        Ok(Self {
            name: required("TOKEN_ISSUER")?,
            audience: required("TOKEN_AUDIENCE")?,
            audience_claim: setting("TOKEN_AUDIENCE_CLAIM", "aud"),
            user_claim: setting("TOKEN_USER_CLAIM", "sub"),
            roles_claim: setting("TOKEN_ROLES_CLAIM", "roles"),
            tenant,
            keys: KeyCache::from_env().await?,
        })
    }

    pub(crate) async fn claims(&self, headers: &HeaderMap) -> Result<Claims, Problem> {
        let token = bearer_token(headers).map_err(refused)?;
        if let Some(claims) = self.verify(token, &self.keys.known().keys).map_err(refused)? {
            return Ok(claims);
        }

        let claims = match self.keys.refreshed().await {
            // The token may be of a new key, and a client would take 401 for a bad login.
            Some(set) if set.is_stale => {
                let detail = "the keys of the token's issuer are unavailable: repeat the request";
                return Err(Problem::new(StatusCode::SERVICE_UNAVAILABLE, detail));
            }
            Some(set) => self.verify(token, &set.keys).map_err(refused)?,
            None => None,
        };
        claims.ok_or_else(|| refused("no key of TOKEN_KEYS has signed it"))
    }

    /// Returns `None` if none of the keys has signed the token.
    fn verify(&self, token: &str, keys: &[TokenKey]) -> Result<Option<Claims>, &'static str> {
        for key in keys {
            return match jsonwebtoken::decode::<Value>(token, &key.public, &key.rules).map_err(Error::into_kind) {
                Ok(verified) => self.read_claims(&verified.claims, key).map(Some),
                Err(ErrorKind::InvalidSignature | ErrorKind::InvalidAlgorithm) => continue,
                Err(ErrorKind::ExpiredSignature) => Err("it has expired"),
                Err(ErrorKind::ImmatureSignature) => Err("it is not valid yet"),
                Err(ErrorKind::MissingRequiredClaim(_)) => Err("it lacks `exp`"),
                Err(_) => Err("it is malformed"),
            };
        }
        Ok(None)
    }

    fn read_claims(&self, claims: &Value, key: &TokenKey) -> Result<Claims, &'static str> {
        let tenant = match &self.tenant {
            TenantSource::Fixed(tenant) => tenant,
            TenantSource::Claim(name) => {
                only_tenant(claim(claims, name)).ok_or("it has not exactly one tenant in TOKEN_TENANT_CLAIM")?
            }
        };

        let own = claims["iss"].as_str().map(canonical_issuer);
        let is_from = |issuer: &str, tenant| own == Some(canonical_issuer(&issuer.replace(TENANT_PLACEHOLDER, tenant)));
        if !is_from(&self.name, tenant) {
            return Err("its `iss` is not TOKEN_ISSUER");
        }
        if key.issuer.as_ref().is_some_and(|issuer| !is_from(issuer, claims["tid"].as_str().unwrap_or(tenant))) {
            return Err("its key belongs to another issuer");
        }
        if !texts(claim(claims, &self.audience_claim)).contains(&self.audience) {
            return Err("it lacks TOKEN_AUDIENCE in TOKEN_AUDIENCE_CLAIM");
        }

        let user = claim(claims, &self.user_claim).as_str().ok_or("it has no text in TOKEN_USER_CLAIM")?;
        // Issuers leave the claim out for a user without roles.
        let roles = texts(claim(claims, &self.roles_claim));
        if roles.is_empty() {
            tracing::info!("a token has no role in TOKEN_ROLES_CLAIM");
        }
        Ok(Claims { tenant: tenant.to_owned(), user: user.to_owned(), roles })
    }
}

fn bearer_token(headers: &HeaderMap) -> Result<&str, &'static str> {
    let token = match header(headers, "authorization").and_then(|value| value.split_once(' ')) {
        Some((scheme, token)) if scheme.eq_ignore_ascii_case("bearer") => token.trim(),
        _ => return Err("the request has no bearer token"),
    };

    match jsonwebtoken::decode_header(token).map(|header| header.alg) {
        Ok(Algorithm::RS256 | Algorithm::ES256 | Algorithm::EdDSA) => Ok(token),
        Ok(_) => Err("its algorithm is not supported: let the issuer sign with RS256, ES256 or EdDSA"),
        Err(_) => Err("it is malformed, unsigned or of an unknown algorithm"),
    }
}

/// Logs a refusal. The reason is a fixed text, because an error of the library can quote a part of the token.
fn refused(reason: &'static str) -> Problem {
    tracing::info!("refused a token: {reason}");
    Problem::unauthorized("Bearer")
}

/// Microsoft Entra has two names for the issuer of a tenant: in tokens of version 1.0, its default, and of version 2.0.
fn canonical_issuer(name: &str) -> String {
    match name.strip_prefix("https://sts.windows.net/") {
        Some(tenant_and_slash) => format!("https://login.microsoftonline.com/{tenant_and_slash}v2.0"),
        None => name.to_owned(),
    }
}

/// Finds a claim by its name, which may contain dots and slashes, or by a JSON Pointer such as `/realm_access/roles`.
fn claim<'a>(claims: &'a Value, name: &str) -> &'a Value {
    claims.pointer(name).unwrap_or(&claims[name])
}

/// Reads a text, or a list of texts.
fn texts(claim: &Value) -> Vec<String> {
    let items = claim.as_array().map_or(std::slice::from_ref(claim), Vec::as_slice);
    items.iter().filter_map(Value::as_str).map(str::to_owned).collect()
}

/// Keycloak gives the organizations of a user as a list, or as the keys of an object.
fn only_tenant(claim: &Value) -> Option<&str> {
    match claim {
        Value::Array(names) if names.len() == 1 => names[0].as_str(),
        Value::Object(details) if details.len() == 1 && details.values().all(Value::is_object) => {
            details.keys().next().map(String::as_str)
        }
        _ => claim.as_str(),
    }
}
