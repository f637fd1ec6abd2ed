//! The principals, by the digests of their bearer tokens (WD-11).
//!
//! The programs of Versions run as the host's user, and can read its files. So no file contains a token.

use super::super::principal::Principal;
use super::super::refusal::{Code, Refusal};
use super::super::spec::is_id;
use axum::http::HeaderMap;
use axum::http::header::AUTHORIZATION;
use selvedge::wire::{self, Decode, Doc, Fields, WireError};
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
        wire::from_str(text)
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

impl Decode for Tokens {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let known: Vec<TokenEntry> = Fields::read(doc, &["principals"])?.required("principals")?;
        let (mut names, mut digests) = (BTreeSet::new(), BTreeSet::new());
        for (index, TokenEntry { principal, digest }) in known.iter().enumerate() {
            let twice = match (names.insert(principal.name()), digests.insert(digest)) {
                (false, _) => "name",
                (_, false) => "tokenSha256",
                _ => continue,
            };
            let error = WireError::new(format!("two principals have the same {twice}"));
            return Err(error.under(twice).at_index(index).under("principals"));
        }
        let known = known.into_iter().map(|TokenEntry { principal, digest }| (Arc::new(principal), digest));
        Ok(Self(Arc::new(RwLock::new(known.collect()))))
    }
}

/// The error about a text that is no name.
fn unusable(text: &str) -> WireError {
    let form = "a letter or digit, then at most 127 of letters, digits, `.`, `_`, `-`";
    WireError::new(format!("{text:?} cannot be used: expected {form}"))
}

const DIGEST: &str = r#"the 64 digits that `printf %s "$TOKEN" | sha256sum` prints"#;

struct TokenEntry {
    principal: Principal,
    digest: String,
}

impl Decode for TokenEntry {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let mut fields = Fields::read(doc, &["name", "tokenSha256", "spaces", "token"])?;
        if fields.optional::<String>("token")?.is_some() {
            let message = format!("the programs of Versions could read it: replace it by `tokenSha256`, {DIGEST}");
            return Err(WireError::new(message).under("token"));
        }

        let name: String = fields.required("name")?;
        let digest = fields.required::<String>("tokenSha256")?.to_ascii_lowercase();
        let spaces: Vec<String> = fields.required("spaces")?;
        if digest.len() != 64 || !digest.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return Err(WireError::new(format!("expected {DIGEST}")).under("tokenSha256"));
        }
        if !is_id(&name) {
            return Err(unusable(&name).under("name"));
        }
        if let Some((index, space)) = spaces.iter().enumerate().find(|(_, space)| !is_id(space)) {
            return Err(unusable(space).at_index(index).under("spaces"));
        }
        Ok(Self { principal: Principal::new(name, spaces), digest })
    }
}
