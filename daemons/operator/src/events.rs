//! Publishes events on agents, for `kubectl describe` and `kubectl events`.

use crate::NAME;
use crate::api::Kind;
use crate::children::shortened;
use crate::reconcile::Pass;
use crate::status::{Notice, now};
use serde_json::json;
use std::hash::{DefaultHasher, Hash, Hasher};

/// A hash that is equal in all processes of one build.
pub(crate) fn fingerprint(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

impl Pass<'_> {
    /// Publishes a warning about a lasting problem, once for each generation.
    pub(crate) async fn warn(&self, reason: &str, message: String) {
        self.publish(&Notice::new(reason, message), true, "").await;
    }

    /// Publishes and logs an event. Its name follows from its content and its `occasion`, so the API server refuses
    /// repetitions by any operator. A failure to publish does not fail the reconciliation.
    pub(crate) async fn publish(&self, notice: &Notice, is_warning: bool, occasion: &str) {
        let (agent, Notice { reason, message }) = (&self.agent.metadata, notice);
        let fingerprint = fingerprint((&agent.uid, agent.generation, notice, occasion));
        let mut object = self.agent.reference();
        object["namespace"] = self.namespace.name.clone().into();
        let event = json!({
            "metadata": { "name": format!("{}.{fingerprint:016x}", shortened(&agent.name, 200)) },
            "involvedObject": object,
            "type": if is_warning { "Warning" } else { "Normal" },
            "reason": reason,
            "message": message,
            "source": { "component": NAME },
            "firstTimestamp": now(),
            "lastTimestamp": now(),
            "count": 1,
        });
        let (namespace, generation, agent) = (&self.namespace.name, agent.generation, &agent.name);
        match self.namespace.create(Kind::Event, &event).await {
            Ok(()) => tracing::info!(namespace, agent, generation, reason, detail = message, "event"),
            Err(error) if error.is_conflict() => {}
            Err(error) => tracing::warn!(namespace, agent, reason, detail = message, %error, "cannot publish an event"),
        }
    }
}
