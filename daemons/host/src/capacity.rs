//! Divides the running contexts among Spaces and Workers, so that none can take the capacity of another.

use super::clock::Clock;
use super::core::Host;
use super::journal::Journal;
use super::principal::Principal;
use super::refusal::{Code, Refusal};
use crate::worker_deployment::{DeploymentRow, DeploymentState, Uid};
use std::collections::BTreeMap;

/// The number of contexts that may run at once. Half of them are reserved for particular Workers, and half are shared.
pub const MOST_CONTEXTS: usize = 256;

impl<J: Journal, C: Clock> Host<J, C> {
    /// Checks that a principal may send new work to a Worker, and that the Worker has room for it.
    ///
    /// The reserved contexts are divided equally among the Spaces with Deployments, and within a Space among its Workers
    /// with Deployments; each Worker has at least one. A Worker that needs more takes shared ones while they last.
    ///
    /// # Errors
    /// If the Worker belongs to a Space that the principal may not use, or has no room.
    pub fn admit(&self, principal: &Principal, worker: &Uid) -> Result<(), Refusal> {
        // Not `permits`: an Operation of another Space can have the same UID as the Worker.
        self.space(worker).map_or(Ok(()), |space| principal.uses(space))?;
        let reserved = self.reserved();
        let Some(own) = reserved.get(worker) else { return Ok(()) };
        let mut running = BTreeMap::<&Uid, usize>::new();
        let known = self.store.running().filter_map(|row| self.store.get_deployment(&row.deployment));
        for worker in known.map(DeploymentRow::worker).chain(self.strays.values().filter_map(|it| self.worker_of(it))) {
            *running.entry(worker).or_default() += 1;
        }
        let beyond =
            |(worker, count): (&&Uid, &usize)| count.saturating_sub(reserved.get(worker).map_or(0, |own| *own));
        let shared: usize = running.iter().map(beyond).sum();
        if running.get(worker).is_none_or(|count| count < own) || shared < MOST_CONTEXTS / 2 {
            return Ok(());
        }
        let detail = format!("the Worker `{worker}` runs as many requests as it may: send it again later");
        Err(Refusal::new(Code::TooManyRequests, detail))
    }

    /// The number of reserved contexts of each Worker with a Deployment.
    fn reserved(&self) -> BTreeMap<&Uid, usize> {
        let mut spaces = BTreeMap::<_, Vec<&Uid>>::new();
        for row in self.store.iter_deployment().filter(|row| row.state() != DeploymentState::Gone) {
            spaces.entry(self.space(row.worker())).or_default().push(row.worker());
        }
        let mut reserved = BTreeMap::new();
        for workers in spaces.values() {
            let each = (MOST_CONTEXTS / 2 / spaces.len() / workers.len()).max(1);
            reserved.extend(workers.iter().map(|worker| (*worker, each)));
        }
        reserved
    }
}
