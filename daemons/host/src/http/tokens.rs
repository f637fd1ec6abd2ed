//! The principals, by the digests of their bearer tokens (WD-11).
//!
//! The programs of Versions run as the host's user, and can read its files. So no file contains a token.

use super::super::principal::Principal;
use super::super::refusal::{Code, Refusal};
use super::super::spec::Id;
use axum::http::HeaderMap;
use axum::http::header::AUTHORIZATION;
use selvedge::wire::WireError;
use serde::de::Error;
use serde::{Deserialize, Deserializer};
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};
use subtle::ConstantTimeEq;

/// The length of the shortest token. Without a limit, the digest of an unset variable would let everybody in.
const SHORTEST: usize = 16;

/// The principals of a host. Copies of one value stay equal, also if others [take their place](Tokens::replace).
#[derive(Clone)]
pub struct Tokens(Arc<RwLock<Known>>);

/// Each principal with the SHA-256 digest of its token, in small hexadecimal digits.
type Known = Vec<(Arc<Principal>, String)>;

impl Tokens {
    /// Reads `{"principals": [{"name": ..., "tokenSha256": ..., "spaces": [...]}]}`.
    ///
    /// # Errors
    /// If the text is anything else, or two principals share a name or a token. No error tells a token.
    pub fn from_json(text: &str) -> Result<Self, WireError> {
        let file: TokenFile = selvedge_json::from_str(text)?;
        let mut known = Known::new();
        let mut names = BTreeSet::new();
        let mut digests = BTreeSet::new();

        for (index, entry) in file.principals.into_iter().enumerate() {
            let twice = |key| {
                WireError::new(format!("two principals have the same {key}"))
                    .under(key)
                    .at_index(index)
                    .under("principals")
            };
            let name = String::from(entry.name);
            if !names.insert(name.clone()) {
                return Err(twice("name"));
            }
            if !digests.insert(entry.digest.clone()) {
                return Err(twice("tokenSha256"));
            }
            known.push((Arc::new(Principal::new(name, entry.spaces.into_iter().map(String::from))), entry.digest));
        }
        Ok(Self(Arc::new(RwLock::new(known))))
    }

    /// From now on knows these principals, and no others.
    pub fn replace(&self, others: &Self) {
        let others = others.known().clone();
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = others;
    }

    fn known(&self) -> RwLockReadGuard<'_, Known> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// Who sends a request.
    pub(super) fn principal(&self, headers: &HeaderMap) -> Result<Arc<Principal>, Refusal> {
        let shown = headers.get(AUTHORIZATION).and_then(|value| value.to_str().ok()?.split_once(' '));
        let shown =
            shown.filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer")).map(|(_, token)| token.as_bytes());
        let detail = match shown {
            None => "show a bearer token: Authorization: Bearer ...",
            Some(token) if token.len() < SHORTEST => "a token has at least 16 characters",
            Some(_) => "this host knows no such token",
        };

        let shown = shown.filter(|token| token.len() >= SHORTEST).map(digest);
        let principals = self.known();
        let known =
            shown.and_then(|shown| principals.iter().find(|(_, it)| it.as_bytes().ct_eq(shown.as_bytes()).into()));
        known.map(|(principal, _)| principal.clone()).ok_or_else(|| Refusal::new(Code::Unauthorized, detail))
    }
}

fn digest(token: &[u8]) -> String {
    Sha256::digest(token).iter().map(|byte| format!("{byte:02x}")).collect()
}

impl fmt::Debug for Tokens {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.known().iter().map(|(principal, _)| principal)).finish()
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TokenFile {
    principals: Vec<TokenEntry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TokenEntry {
    name: Id,
    #[serde(rename = "tokenSha256", deserialize_with = "hexadecimal_digest")]
    digest: String,
    spaces: Vec<Id>,
    #[serde(rename = "token", default, deserialize_with = "refuse_token")]
    _token: (),
}

const DIGEST: &str = r#"the 64 digits that `printf %s "$TOKEN" | sha256sum` prints"#;

fn hexadecimal_digest<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    let digest = String::deserialize(deserializer)?;
    if digest.len() != 64 || !digest.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return Err(Error::custom(format!("expected {DIGEST}")));
    }
    Ok(digest.to_ascii_lowercase())
}

fn refuse_token<'de, D: Deserializer<'de>>(_: D) -> Result<(), D::Error> {
    Err(Error::custom(format!("the programs of Versions could read it: replace it by `tokenSha256`, {DIGEST}")))
}
