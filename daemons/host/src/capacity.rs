//! Divides the running contexts among Spaces, Workers and Versions, so that none can take the capacity of another.

use super::clock::Clock;
use super::core::Host;
use super::journal::Journal;
use super::principal::Principal;
use super::refusal::{Code, Refusal};
use selvedge_model::worker_deployment::{DeploymentState, ShareState, Uid};
use std::collections::BTreeMap;

/// The number of contexts that may run at once. Half of them are reserved for Versions with weight, and half are shared.
/// A Version gets its reserve even while the contexts of an earlier allocation exceed theirs (WD-53).
pub const MOST_CONTEXTS: usize = 256;

impl<J: Journal, C: Clock> Host<J, C> {
    /// Checks that a principal may send new work to a Worker, and that each of its Versions with weight has room for it.
    ///
    /// The reserved contexts are divided equally among the Spaces with Deployments, their Workers with Deployments, and
    /// their Versions with weight; each has at least one. A Version that needs more takes shared ones while they last.
    ///
    /// # Errors
    /// If the Worker belongs to a Space that the principal may not use, or has no room.
    pub fn admit(&self, principal: &Principal, worker: &Uid) -> Result<(), Refusal> {
        // Not `permits`: an Operation of another Space can have the same UID as the Worker.
        self.space(worker).map_or(Ok(()), |space| principal.uses(space))?;
        let shares = self.store.iter_share().filter(|row| row.worker() == worker);
        shares.filter(|row| row.state() == ShareState::Weighted).try_for_each(|row| self.has_room(row.version()))
    }

    /// Checks that a Version has room for another context.
    pub(super) fn has_room(&self, version: &Uid) -> Result<(), Refusal> {
        let mut running = BTreeMap::<Uid, usize>::new();
        let strays = self.strays.values().map(|stray| stray.version.clone());
        for version in self.store.running().map(|row| row.version).chain(strays).flatten() {
            *running.entry(version).or_default() += 1;
        }

        let reserved = self.reserved();
        let reserve = |version: &Uid| reserved.get(version).copied().unwrap_or(0);
        let shared: usize = running.iter().map(|(version, count)| count.saturating_sub(reserve(version))).sum();
        if running.get(version).is_none_or(|count| *count < reserve(version)) || shared < MOST_CONTEXTS / 2 {
            return Ok(());
        }
        Err(full(version))
    }

    /// The number of reserved contexts of each Version with weight.
    fn reserved(&self) -> BTreeMap<&Uid, usize> {
        let mut spaces = BTreeMap::<_, Vec<&Uid>>::new();
        for row in self.store.iter_deployment().filter(|row| row.state() != DeploymentState::Gone) {
            spaces.entry(self.space(row.worker())).or_default().push(row.deployment());
        }

        let mut reserved = BTreeMap::new();
        for deployments in spaces.values() {
            for selection in deployments.iter().filter_map(|deployment| self.selections.get(deployment)) {
                let each = MOST_CONTEXTS / 2 / spaces.len() / deployments.len() / selection.versions().count();
                reserved.extend(selection.versions().map(|(version, _)| (version, each.max(1))));
            }
        }
        reserved
    }
}

/// The refusal of work for a Version without room.
pub(super) fn full(version: &Uid) -> Refusal {
    let detail = format!("the Version `{version}` runs as many requests as it may: send it again later");
    Refusal::new(Code::TooManyRequests, detail)
}
