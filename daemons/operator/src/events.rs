//! Publishes events on agents, for `kubectl describe` and `kubectl events`.

use crate::NAME;
use crate::agent::AgentMetadata;
use crate::api::{ApiError, Kind, Namespace, Server};
use crate::children::shortened;
use crate::decide;
use crate::reconcile::Pass;
use crate::status::{Notice, now};
use kube::Client;
use kube::core::ObjectMeta;
use selvedge_model::loom_agent::{Event, ResourceName};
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

    /// Publishes the declared events, once the status that they lead to is stored.
    pub(crate) async fn publish_declared(&self) {
        for event in &self.events {
            let is_warning =
                matches!(event, Event::LoomAgentFailed(_) | Event::LoomAgentRefused(_) | Event::LoomAgentDegraded(_));
            self.publish(&declared(event), is_warning, &self.agent.metadata.resource_version).await;
        }
    }

    async fn create_event(&self, identity: u64, notice: &Notice, is_warning: bool) -> Result<(), ApiError> {
        create(self.namespace, &self.agent.metadata, identity, notice, is_warning).await
    }
}

/// Publishes the event of an agent that a watch has reported as deleted.
pub(crate) async fn publish_deletion(client: Client, agent: ObjectMeta) {
    let namespace = Namespace { client, name: agent.namespace.unwrap_or_default() };
    let agent = AgentMetadata {
        name: agent.name.unwrap_or_default(),
        uid: agent.uid.unwrap_or_default(),
        generation: agent.generation.unwrap_or_default(),
        ..AgentMetadata::default()
    };

    if let Some(event) = decide::delete(ResourceName::new(agent.name.as_str()), agent.generation) {
        let _ = create(&namespace, &agent, fingerprint(&agent.uid), &declared(&event), false).await;
    }
}

/// An event of the declaration, with its fields in the wire format. Shortening the message would break its JSON.
fn declared(event: &Event) -> Notice {
    Notice { reason: event.name().to_owned(), message: json!(event)[event.name()].to_string() }
}

async fn create(
    namespace: &Namespace<impl Server>,
    agent: &AgentMetadata,
    identity: u64,
    Notice { reason, message }: &Notice,
    is_warning: bool,
) -> Result<(), ApiError> {
    let mut object = agent.reference();
    object["namespace"] = namespace.name.clone().into();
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
    let created = namespace.create(Kind::Event, &event).await;

    let namespace = &namespace.name;
    let AgentMetadata { name: agent, generation, .. } = agent;
    match created {
        Ok(()) => tracing::info!(namespace, agent, generation, reason, detail = message, "event"),
        Err(error) if error.is_conflict() => {}
        Err(error) => {
            tracing::warn!(namespace, agent, reason, detail = message, %error, "cannot publish an event");
            return Err(error);
        }
    }
    Ok(())
}
