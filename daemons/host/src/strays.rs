//! Continues after a restore. A backup knows neither the contexts that started after it, nor the UIDs issued since.

use super::clock::{Clock, Moment};
use super::contexts::{GRACE, RETIREMENT};
use super::core::Host;
use super::journal::{Journal, Unwritten};
use super::records::{Record, number_of};
use selvedge_model::worker_deployment::{DeploymentRow, DeploymentState, Uid, VersionRow};

/// The prefixes of the UIDs that clients keep.
const ISSUED: [&str; 2] = ["op-", "wd-"];

/// A running context that the store does not know. The rules for contexts apply to it all the same: a deletion stops it
/// and waits for it (WD-58), and it has 15 minutes once its Version has no weight (WD-52).
#[derive(Clone, Debug)]
pub(super) struct Stray {
    pub(super) version: Option<Uid>,
    /// The decision of its supervisor, which applies those rules to a server.
    pub(super) must_stop: Option<bool>,
    /// The time that it has to stop before it is killed, in milliseconds.
    pub(super) grace: i64,
    deadline: Option<Moment>,
}

impl<J: Journal, C: Clock> Host<J, C> {
    /// Takes over a context that the runtime has found, with its Version if that is known. Nothing changes if the store
    /// has it as running.
    pub fn adopt(&mut self, context: &Uid, version: Option<Uid>) {
        self.records.passed("ctx-", context);
        if self.store.running().all(|row| row.context != *context) {
            self.strays.insert(context.clone(), Stray { version, must_stop: None, grace: GRACE, deadline: None });
        }
    }

    /// The newest UIDs of an Operation and a Deployment. Kept outside the store, they survive a restore.
    #[must_use]
    pub fn newest(&self) -> Vec<Uid> {
        let newest = |prefix| Some(Uid::new(format!("{prefix}{}", self.records.newest.get(&Uid::new(prefix))?)));
        ISSUED.into_iter().filter_map(newest).collect()
    }

    /// Makes sure that new UIDs follow [these](Self::newest) (HA-12).
    ///
    /// # Errors
    /// If the change cannot be stored.
    pub fn count_on_from(&mut self, newest: &[Uid]) -> Result<(), Unwritten> {
        self.usable()?;
        for prefix in ISSUED {
            let number = newest.iter().map(|uid| number_of(prefix, uid)).max().unwrap_or(0);
            if number >= number_of(prefix, &self.records.next(prefix)) {
                self.note(Record::Newest { uid: Uid::new(prefix), number });
            }
        }
        self.commit()
    }

    pub(super) fn worker_of(&self, stray: &Stray) -> Option<&Uid> {
        self.store.get_version(stray.version.as_ref()?).map(VersionRow::worker)
    }

    /// Returns true if a stray context may belong to the Worker of this Deployment.
    pub(super) fn has_strays(&self, deployment: &Uid) -> bool {
        let worker = self.store.get_deployment(deployment).map(DeploymentRow::worker);
        self.strays.values().any(|stray| self.worker_of(stray).is_none_or(|own| Some(own) == worker))
    }

    pub(super) fn has_stray_of(&self, version: &Uid) -> bool {
        self.strays.values().any(|stray| stray.version.as_ref() == Some(version))
    }

    /// Keeps sweeps from stopping a stray context.
    #[cfg(feature = "http")]
    pub(super) fn keep_stray(&mut self, context: &Uid) {
        if let Some(stray) = self.strays.get_mut(context) {
            stray.must_stop = Some(false);
        }
    }

    /// Has the next sweep stop a stray context, which then gets this many milliseconds.
    #[cfg(feature = "http")]
    pub(super) fn stop_stray(&mut self, context: &Uid, grace: i64) {
        if let Some(stray) = self.strays.get_mut(context) {
            stray.must_stop = Some(true);
            stray.grace = grace;
        }
    }

    /// Returns true if a stray context has to stop.
    pub(super) fn is_stray_due(&mut self, context: &Uid, now: Moment) -> bool {
        let Some(stray) = self.strays.get(context) else { return false };
        let worker = self.worker_of(stray);
        let is_closing = self
            .store
            .iter_deployment()
            .any(|row| Some(row.worker()) == worker && row.state() == DeploymentState::Closing);
        let has_weight = stray.version.as_ref().is_some_and(|version| self.has_weight(version));
        let deadline = (!has_weight).then(|| stray.deadline.unwrap_or(now.plus(RETIREMENT)));
        self.strays.entry(context.clone()).and_modify(|stray| stray.deadline = deadline);
        is_closing || deadline.is_some_and(|end| now > end)
    }
}
