//! What the agent knows of the containers of one slot while it changes them. Nothing here calls the engine.

use super::DockerError;
use super::api::{Inspected, Role};
use crate::{Container, ContainerId, Order};

/// The agent's containers of one slot, with the changes since they were listed.
pub(super) struct Occupants(Vec<Inspected>);

impl Occupants {
    pub(super) fn new(listed: Vec<Inspected>) -> Self {
        Self(listed)
    }

    pub(super) fn all(&self) -> &[Inspected] {
        &self.0
    }

    pub(super) fn note_created(&mut self, created: Inspected) {
        self.0.push(created);
    }

    pub(super) fn note_renamed(&mut self, id: &ContainerId, name: &str) {
        self.0.iter_mut().filter(|it| it.id() == id).for_each(|it| name.clone_into(&mut it.name));
    }

    pub(super) fn note_removed(&mut self, id: &ContainerId) {
        self.0.retain(|it| it.id() != id);
    }

    pub(super) fn find(&self, role: Role, is_such: impl Fn(&Inspected) -> bool) -> Option<Inspected> {
        self.0.iter().find(|it| it.role() == role && is_such(it)).cloned()
    }

    /// The container that an order has or will have in service.
    pub(super) fn successor(&self, order: &Order<'_>) -> Option<Inspected> {
        self.find(Role::Live, |it| order.is_met_by(&it.container))
            .or_else(|| self.find(Role::Next, |it| it.fulfils(order)))
    }

    /// Returns true if the slot has a predecessor, and no container but the failed one is healthy or starting.
    pub(super) fn needs_predecessor(&self, failed: Option<&ContainerId>) -> bool {
        let is_up = |it: &Inspected| {
            Some(it.id()) != failed && it.container.runs() && !it.container.failed() && !it.is_marked()
        };
        self.0.iter().any(|it| it.role() == Role::Previous) && self.find(Role::Live, is_up).is_none()
    }

    /// Fails if the container of an order has been tried, and the update was undone.
    pub(super) fn has_not_failed(&self, order: &Order<'_>) -> Result<(), DockerError> {
        let Some(Inspected { container, name, .. }) = self.find(Role::Failed, |it| it.fulfils(order)) else {
            return Ok(());
        };
        Err(DockerError::refused(format!(
            "the update failed and was undone{}; to try it again, change the workload or run `docker rm {name}`",
            cause(&container)
        )))
    }

    /// The container to keep running if no desired state says which.
    pub(super) fn best_to_run(&self) -> Option<Inspected> {
        let rank = |it: &&Inspected| {
            let is_up = it.container.paused || it.container.runs();
            (it.role() == Role::Live, is_up, is_up && !it.container.failed(), it.evidence)
        };
        self.0.iter().filter(|it| it.may_run()).max_by_key(rank).cloned()
    }
}

/// The engine's reason for the failure of a container, as the end of a sentence.
pub(super) fn cause(container: &Container) -> String {
    container.trouble.as_ref().map_or(String::new(), |trouble| format!(": {trouble}"))
}
