//! Who is known by which bearer token (WD-11).

use super::super::principal::Principal;
use super::super::refusal::{Code, Refusal};
use super::super::spec::is_id;
use axum::http::HeaderMap;
use axum::http::header::AUTHORIZATION;
use selvedge::wire::{self, Decode, Doc, Fields, WireError};
use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};
use subtle::ConstantTimeEq;

/// The length of the shortest token.
const SHORTEST: usize = 16;

/// The principals of a host. Copies of one value stay equal, also if others [take their place](Tokens::replace).
#[derive(Clone)]
pub struct Tokens(Arc<RwLock<Known>>);

/// Each principal with its token.
type Known = Vec<(Arc<Principal>, String)>;

impl Tokens {
    /// Reads `{"principals": [{"name": ..., "token": ..., "spaces": [...]}]}`.
    ///
    /// # Errors
    /// If the text is anything else, a token is shorter than 16 letters or holds more than visible ASCII, or two principals share
    /// a name or a token. No error tells a token.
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
            Some(_) => "this host knows no such token",
        };
        let principals = self.known();
        let known = shown.and_then(|shown| principals.iter().find(|(_, token)| token.as_bytes().ct_eq(shown).into()));
        known.map(|(principal, _)| principal.clone()).ok_or_else(|| Refusal::new(Code::Unauthorized, detail))
    }
}

impl fmt::Debug for Tokens {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.known().iter().map(|(principal, _)| principal)).finish()
    }
}

impl Decode for Tokens {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let known: Vec<TokenEntry> = Fields::read(doc, &["principals"])?.required("principals")?;
        let (mut names, mut tokens) = (BTreeSet::new(), BTreeSet::new());
        for (index, TokenEntry { principal, token }) in known.iter().enumerate() {
            let twice = match (names.insert(principal.name()), tokens.insert(token)) {
                (false, _) => "name",
                (_, false) => "token",
                _ => continue,
            };
            let error = WireError::new(format!("two principals have the same {twice}"));
            return Err(error.under(twice).at_index(index).under("principals"));
        }
        let known = known.into_iter().map(|TokenEntry { principal, token }| (Arc::new(principal), token));
        Ok(Self(Arc::new(RwLock::new(known.collect()))))
    }
}

/// The error about a text that is no name.
fn unusable(text: &str) -> WireError {
    let form = "a letter or digit, then at most 127 of letters, digits, `.`, `_`, `-`";
    WireError::new(format!("{text:?} cannot be used: expected {form}"))
}

struct TokenEntry {
    principal: Principal,
    token: String,
}

impl Decode for TokenEntry {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let mut fields = Fields::read(doc, &["name", "token", "spaces"])?;
        let (name, token): (String, String) = (fields.required("name")?, fields.required("token")?);
        let spaces: Vec<String> = fields.required("spaces")?;
        if token.len() < SHORTEST || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
            let message = format!("a token has at least {SHORTEST} letters, all of them visible ASCII");
            return Err(WireError::new(message).under("token"));
        }
        if !is_id(&name) {
            return Err(unusable(&name).under("name"));
        }
        if let Some((index, space)) = spaces.iter().enumerate().find(|(_, space)| !is_id(space)) {
            return Err(unusable(space).at_index(index).under("spaces"));
        }
        Ok(Self { principal: Principal::new(name, spaces), token })
    }
}
