//! Principals and the Spaces that they may use (WD-11).

use super::clock::Clock;
use super::core::Host;
use super::journal::Journal;
use super::refusal::{Code, Refusal};
use selvedge_model::worker_deployment::Uid;
use std::collections::BTreeSet;

/// An authenticated client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Principal {
    name: String,
    spaces: BTreeSet<String>,
}

impl Principal {
    /// A principal that may use everything in these Spaces, and nothing else.
    #[must_use]
    pub fn new<S: Into<String>>(name: impl Into<String>, spaces: impl IntoIterator<Item = S>) -> Self {
        Self { name: name.into(), spaces: spaces.into_iter().map(Into::into).collect() }
    }

    /// The name. An idempotency key belongs to a principal with this name (HA-08).
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns true if the principal may use a Space.
    #[must_use]
    pub fn may_use(&self, space: &str) -> bool {
        self.spaces.contains(space)
    }

    /// Rejects access to a Space that the principal may not use.
    pub(super) fn uses(&self, space: &str) -> Result<(), Refusal> {
        if self.may_use(space) {
            return Ok(());
        }
        Err(Refusal::new(Code::Forbidden, format!("{:?} may not use the Space {space:?}", self.name)))
    }
}

impl<J: Journal, C: Clock> Host<J, C> {
    /// Checks that a principal may read a Deployment, an Operation, a Worker or a Version (WD-11). For an unknown UID
    /// the check succeeds, so that the caller can report that nothing has this UID. If an Operation and a Worker
    /// have the same UID, the Operation counts; [`admit`](Self::admit) checks new work.
    ///
    /// # Errors
    /// If it belongs to a Space that the principal may not use.
    pub fn permits(&self, principal: &Principal, uid: &str) -> Result<(), Refusal> {
        let uid = Uid::new(uid);
        let deployment = self.store.get_operation(&uid).map_or(&uid, |operation| operation.deployment());
        let record = self.records.deployments.get(deployment).map(|record| &record.space);
        record.or_else(|| self.records.spaces.get(&uid)).map_or(Ok(()), |space| principal.uses(space))
    }
}
