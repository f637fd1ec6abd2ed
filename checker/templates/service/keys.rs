//! Reads the keys for tokens and webhooks from the environment. No error quotes a value, which could be a secret.

use base64::prelude::{BASE64_STANDARD, Engine};
use jsonwebtoken::crypto::{CryptoProvider, JwtVerifier, KeyUtils};
use jsonwebtoken::errors::ErrorKind;
use jsonwebtoken::jwk::{JwkSet, PublicKeyUse};
use jsonwebtoken::signature::{Error, Verifier};
use jsonwebtoken::{Algorithm, AlgorithmFamily, DecodingKey, DecodingKeyKind, Validation};
use ring::hmac;
use ring::signature::{self, RsaPublicKeyComponents, UnparsedPublicKey};
use selvedge_http::StartError;

pub(crate) struct Keys {
    /// Each public key of the issuer, with the rules for its tokens.
    pub(crate) tokens: Vec<(DecodingKey, Validation)>,
    pub(crate) webhooks: hmac::Key,
}

impl Keys {
    pub(crate) const VARIABLES: [&str; 4] = ["TOKEN_KEYS", "TOKEN_ISSUER", "TOKEN_AUDIENCE", "WEBHOOK_SECRET"];

    /// Returns `None` if none of the variables is set. With only some, a mistake must not switch the verification off.
    pub(crate) fn from_env() -> Result<Option<Self>, StartError> {
        if Self::VARIABLES.iter().all(|name| std::env::var_os(name).is_none()) {
            return Ok(None);
        }
        let [keys, issuer, audience, secret] = Self::VARIABLES.map(|name| {
            let value = std::env::var(name).ok().filter(|value| !value.trim().is_empty());
            value.ok_or_else(|| {
                StartError::new(format!("read `{name}`"), format!("set all of {}", Self::VARIABLES.join(", ")))
            })
        });

        let mut rules = Validation::default();
        rules.set_issuer(&[issuer?.trim()]);
        rules.set_audience(&[audience?.trim()]);
        rules.set_required_spec_claims(&["exp", "iss", "aud", "sub"]);
        rules.validate_nbf = true;
        // The seconds by which the issuer's clock may differ.
        rules.leeway = 5;

        // This fails only if the program has chosen a provider already.
        let _ = RING.install_default();
        Ok(Some(Self { tokens: token_keys(&keys?, &rules)?, webhooks: webhook_key(&secret?)? }))
    }
}

fn token_keys(json: &str, rules: &Validation) -> Result<Vec<(DecodingKey, Validation)>, StartError> {
    let mut keys = Vec::new();
    for jwk in serde_json::from_str::<JwkSet>(json).map(|set| set.keys).unwrap_or_default() {
        if jwk.common.public_key_use != Some(PublicKeyUse::Encryption)
            && let Ok(key) = DecodingKey::from_jwk(&jwk)
            && let Some(algorithm) = algorithm_of(&key)
            && jwk.common.key_algorithm.is_none_or(|named| named == algorithm.into())
        {
            keys.push((key, Validation { algorithms: vec![algorithm], ..rules.clone() }));
        }
    }

    if keys.is_empty() {
        let remedy =
            "give it the JSON at the issuer's `jwks_uri`, with a key for RS256 (2048 bits or more), ES256 or EdDSA";
        return Err(StartError::new("use `TOKEN_KEYS`", remedy));
    }
    Ok(keys)
}

/// The key chooses the algorithm, and never the token.
fn algorithm_of(key: &DecodingKey) -> Option<Algorithm> {
    match (key.family(), key.kind()) {
        (_, DecodingKeyKind::RsaModulusExponent { n, .. }) if (256..=1024).contains(&n.len()) => Some(Algorithm::RS256),
        (AlgorithmFamily::Ec, DecodingKeyKind::SecretOrDer(point)) if point.len() == 65 => Some(Algorithm::ES256),
        (AlgorithmFamily::Ed, DecodingKeyKind::SecretOrDer(point)) if point.len() == 32 => Some(Algorithm::EdDSA),
        _ => None,
    }
}

fn webhook_key(secret: &str) -> Result<hmac::Key, StartError> {
    match BASE64_STANDARD.decode(secret.trim().trim_start_matches("whsec_")) {
        Ok(bytes) if bytes.len() >= 24 => Ok(hmac::Key::new(hmac::HMAC_SHA256, &bytes)),
        _ => Err(StartError::new("use `WEBHOOK_SECRET`", "give it `whsec_` and at least 24 bytes in Base64")),
    }
}

/// Lets `jsonwebtoken` use `ring`, which TLS needs anyway. Its own providers would compile a second library of cryptography.
static RING: CryptoProvider = CryptoProvider {
    signer_factory: |_, _| Err(ErrorKind::InvalidAlgorithm.into()),
    verifier_factory: |algorithm, key| Ok(Box::new(PublicKey(*algorithm, key.clone()))),
    key_utils: KeyUtils::new_unimplemented(),
};

struct PublicKey(Algorithm, DecodingKey);

impl JwtVerifier for PublicKey {
    fn algorithm(&self) -> Algorithm {
        self.0
    }
}

impl Verifier<Vec<u8>> for PublicKey {
    fn verify(&self, message: &[u8], signed: &Vec<u8>) -> Result<(), Error> {
        let result = match (self.0, self.1.kind()) {
            (Algorithm::RS256, DecodingKeyKind::RsaModulusExponent { n, e }) => {
                RsaPublicKeyComponents { n, e }.verify(&signature::RSA_PKCS1_2048_8192_SHA256, message, signed)
            }
            (Algorithm::ES256, DecodingKeyKind::SecretOrDer(point)) => {
                UnparsedPublicKey::new(&signature::ECDSA_P256_SHA256_FIXED, point).verify(message, signed)
            }
            (Algorithm::EdDSA, DecodingKeyKind::SecretOrDer(point)) => {
                UnparsedPublicKey::new(&signature::ED25519, point).verify(message, signed)
            }
            _ => return Err(Error::new()),
        };
        result.map_err(|_| Error::new())
    }
}
