//! Keeps the issuer's keys current. One task fetches them, so no number of requests can flood the issuer.

use super::credentials::{optional, required};
use super::endpoint::Endpoint;
use super::keys::{TokenKey, token_keys};
use selvedge_http::StartError;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Notify, watch};

/// The least time between two fetches for tokens that no known key has signed.
const PAUSE: Duration = Duration::from_secs(5);

type Failure = Box<dyn std::error::Error + Send + Sync>;

/// The keys that are in force.
#[derive(Clone)]
pub(crate) struct KeySet {
    pub(crate) keys: Arc<[TokenKey]>,
    /// The last fetch has failed, so the issuer may have further keys.
    pub(crate) is_stale: bool,
}

pub(crate) struct KeyCache {
    /// It is marked as changed after each fetch. Fixed keys have no sender.
    keys: watch::Receiver<KeySet>,
    wanted: Arc<Notify>,
}

impl KeyCache {
    pub(crate) async fn from_env() -> Result<Self, StartError> {
        let setting = required("TOKEN_KEYS")?;
        let unusable = |cause: Failure| StartError::new("use `TOKEN_KEYS`", cause);
        let wanted = Arc::new(Notify::new());
        if !setting.starts_with("http") {
            let keys = token_keys(&setting).map_err(|remedy| unusable(remedy.into()))?;
            return Ok(Self { keys: watch::channel(KeySet { keys, is_stale: false }).1, wanted });
        }

        let period = refresh_period()?;
        let source = KeySource(Endpoint::new(&setting).map_err(|remedy| unusable(remedy.into()))?);
        let (sender, keys) = watch::channel(source.fetch().await.map_err(unusable)?);
        tokio::spawn(source.follow(period, wanted.clone(), sender));
        Ok(Self { keys, wanted })
    }

    pub(crate) fn known(&self) -> KeySet {
        self.keys.borrow().clone()
    }

    /// Waits for the next fetch. Refusing at once during the pause would let forged tokens lock out those of a new key.
    pub(crate) async fn refreshed(&self) -> Option<KeySet> {
        let mut keys = self.keys.clone();
        keys.mark_unchanged();
        self.wanted.notify_one();
        keys.changed().await.ok()?;
        Some(self.known())
    }
}

/// The time after which a key that the issuer has withdrawn stops working.
fn refresh_period() -> Result<Duration, StartError> {
    match optional("TOKEN_KEYS_REFRESH_MS").map_or(Ok(300_000), |text| text.parse()) {
        Ok(millis @ 100..=86_400_000) => Ok(Duration::from_millis(millis)),
        _ => Err(StartError::new("use `TOKEN_KEYS_REFRESH_MS`", "write a number from 100 to 86400000")),
    }
}

/// The issuer's `jwks_uri`.
struct KeySource(Endpoint);

impl KeySource {
    async fn fetch(&self) -> Result<KeySet, Failure> {
        let request = self.0.agent.get(&self.0.url);
        let json = tokio::task::spawn_blocking(move || request.call()?.body_mut().read_to_string()).await?;
        let json = json.map_err(|error| format!("{error}: check that the issuer answers at this `jwks_uri`"))?;
        Ok(KeySet { keys: token_keys(&json)?, is_stale: false })
    }

    async fn follow(self, period: Duration, wanted: Arc<Notify>, keys: watch::Sender<KeySet>) {
        let mut pause = Duration::ZERO;
        loop {
            let demand = async {
                tokio::time::sleep(pause).await;
                wanted.notified().await;
            };
            let _ = tokio::time::timeout(period, demand).await;

            let current = self.fetch().await.unwrap_or_else(|cause| {
                tracing::warn!("cannot refresh TOKEN_KEYS, so the known keys stay in force: {cause}");
                KeySet { is_stale: true, ..keys.borrow().clone() }
            });
            keys.send_replace(current);
            pause = PAUSE;
        }
    }
}
