//! Publishes events on agents, for `kubectl describe` and `kubectl events`.

use crate::NAME;
use crate::api::{ApiError, Kind, Server};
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

impl<S: Server> Pass<'_, S> {
    /// Publishes a warning about a lasting problem, once for each generation.
    pub(crate) async fn warn(&self, reason: &str, message: String) {
        self.publish(&Notice::new(reason, message), true, "").await;
    }

    /// Publishes and logs an event. Its name follows from its content and its `occasion`, so the API server refuses
    /// repetitions by any operator. A failure to publish does not fail the reconciliation.
    pub(crate) async fn publish(&self, notice: &Notice, is_warning: bool, occasion: &str) {
        let _ = self.create_event(self.identity(notice, occasion), notice, is_warning).await;
    }

    /// Publishes the obstacle, also if the status has it already: its writer may have been killed before the event.
    pub(crate) async fn announce_obstacle(&mut self) {
        let Some(notice) = &self.progress.obstacle else { return };
        let identity = self.identity(notice, "");
        if self.memory.announced != Some(identity) && self.create_event(identity, notice, true).await.is_ok() {
            self.memory.announced = Some(identity);
        }
    }

    fn identity(&self, notice: &Notice, occasion: &str) -> u64 {
        fingerprint((&self.agent.metadata.uid, self.agent.metadata.generation, notice, occasion))
    }

    /// Publishes the one event about the end of the Job with this uid. The Job may be deleted afterwards, so a failure
    /// fails the reconciliation. If events are forbidden, the log has to do.
    pub(crate) async fn publish_end(&self, job: &str, notice: &Notice, is_warning: bool) -> Result<(), ApiError> {
        match self.create_event(fingerprint(job), notice, is_warning).await {
            Err(error) if matches!(error.code, Some(400 | 403 | 422)) => Ok(()),
            result => result,
        }
    }

    async fn create_event(&self, identity: u64, notice: &Notice, is_warning: bool) -> Result<(), ApiError> {
        let (agent, Notice { reason, message }) = (&self.agent.metadata, notice);
        let mut object = self.agent.reference();
        object["namespace"] = self.namespace.name.clone().into();
        let now = now();
        let event = json!({
            "metadata": { "name": format!("{}.{identity:016x}", shortened(&agent.name, 200)) },
            "involvedObject": object,
            "type": if is_warning { "Warning" } else { "Normal" },
            "reason": reason,
            "message": message,
            "source": { "component": NAME },
            "firstTimestamp": now,
            "lastTimestamp": now,
            "count": 1,
        });
        let (namespace, generation, agent) = (&self.namespace.name, agent.generation, &agent.name);
        match self.namespace.create(Kind::Event, &event).await {
            Ok(()) => tracing::info!(namespace, agent, generation, reason, detail = message, "event"),
            Err(error) if error.is_conflict() => {}
            Err(error) => {
                tracing::warn!(namespace, agent, reason, detail = message, %error, "cannot publish an event");
                return Err(error);
            }
        }
        Ok(())
    }
}
