//! The host's state: rows, records and the journal, which change together or not at all.

use super::attachments::Attachment;
use super::changes::Changes;
use super::clock::{Clock, Moment};
use super::journal::{Entry, Journal, Snapshot, SnapshotRow, Unwritten};
use super::records::{Record, Records};
use super::refusal::{Code, Refusal};
use super::selection::Selection;
use super::strays::Stray;
use fastrand::Rng;
use selvedge::Store;
use selvedge_model::worker_deployment::{
    Command, LoseReply, OperationState, Reply, ShareState, Uid, WorkerDeploymentStore,
};
use std::collections::{BTreeMap, BTreeSet};

/// The minimum number of entries between two snapshots.
const FEWEST: usize = 1_000;

/// A host of Deployments.
///
/// Each change is one entry of the journal, which the host writes before it acts or answers. If an entry cannot be
/// written, it is unknown whether the journal contains it. The host then rejects all further requests until it is
/// opened again.
#[derive(Debug)]
pub struct Host<J, C> {
    pub(super) store: WorkerDeploymentStore,
    pub(super) records: Records,
    journal: J,
    pub(super) clock: C,
    pub(super) rng: Rng,
    /// The changes of the current step, which are not stored yet.
    pending: Entry,
    pub(super) changes: Changes,
    /// The reason why the last entry could not be written.
    sealed: Option<Unwritten>,
    /// The number of entries until the next snapshot.
    left: usize,
    /// The selection tables of the allocations in force, by Deployment.
    pub(super) selections: BTreeMap<Uid, Selection>,
    /// The Operations dispatched to the backend since the host was opened.
    pub(super) dispatched: BTreeSet<Uid>,
    /// The times at which contexts were asked to stop, since the host was opened.
    pub(super) stop_requested: BTreeMap<Uid, Moment>,
    /// The reasons why Versions are not ready, as reported by the runtime.
    pub(super) unready: BTreeMap<Uid, String>,
    /// The running contexts that the store does not know.
    pub(super) strays: BTreeMap<Uid, Stray>,
    /// The attachments that are wanted, and cannot be attached yet.
    pub(super) waiting: Vec<Attachment>,
    /// The time of the next search for expired records.
    pub(super) forgets_at: Moment,
}

impl<J: Journal, C: Clock> Host<J, C> {
    /// Opens a host with its journal, and continues from the stored state (WD-55, HA-16). It asks for the results of
    /// unfinished Operations and for the state of running contexts.
    ///
    /// # Errors
    /// If the journal cannot be read or written, or if this release rejects a command in it.
    pub fn open(journal: J, clock: C) -> Result<Self, Unwritten> {
        let (mut store, mut records, mut changes) =
            (WorkerDeploymentStore::new(), Records::default(), Changes::default());
        let mut entries = 0;
        journal.restore(&mut |entry| {
            entries += 1;
            changes.restore(&mut store, &mut records, entry)
        })?;

        let mut host = Self {
            store,
            records,
            journal,
            clock,
            rng: Rng::new(),
            pending: Entry::default(),
            changes,
            sealed: None,
            left: 0,
            selections: BTreeMap::new(),
            dispatched: BTreeSet::new(),
            stop_requested: BTreeMap::new(),
            unready: BTreeMap::new(),
            strays: BTreeMap::new(),
            waiting: Vec::new(),
            forgets_at: Moment(i64::MIN),
        };

        host.left = host.entries_until_snapshot().saturating_sub(entries).max(1);
        if host.journal.is_outdated() {
            host.checkpoint()?;
        }

        let deployments: Vec<Uid> = host.store.iter_deployment().map(|row| row.deployment().clone()).collect();
        deployments.iter().for_each(|deployment| host.select_anew(deployment));
        host.lose_replies()?;
        Ok(host)
    }

    /// The rows of the declaration. Of the finished contexts, the newest 1,000 are kept.
    #[must_use]
    pub const fn store(&self) -> &WorkerDeploymentStore {
        &self.store
    }

    /// The journal.
    #[must_use]
    pub const fn journal(&self) -> &J {
        &self.journal
    }

    /// From now on, uses this random generator to select Versions, for reproducible tests.
    pub fn draw_with(&mut self, rng: Rng) {
        self.rng = rng;
    }

    /// Returns the journal.
    pub fn into_journal(self) -> J {
        self.journal
    }

    /// At least as many entries as there are rows, so that opening the host takes time proportional to its state.
    fn entries_until_snapshot(&self) -> usize {
        FEWEST.max(self.store.iter_operation().count())
    }

    /// Replaces all entries so far by a snapshot. A host does this itself after 1,000 entries, or after as many as
    /// there are Operations, if the journal [needs it](Journal::needs_snapshots).
    ///
    /// # Errors
    /// If the snapshot cannot be written.
    pub fn checkpoint(&mut self) -> Result<(), Unwritten> {
        self.usable()?;
        self.left = self.entries_until_snapshot();
        let written = self.journal.checkpoint(&self.snapshot());
        self.sealed = written.clone().err();
        written
    }

    /// Checks that a change could be stored now.
    #[cfg(feature = "http")]
    pub(super) fn can_store(&self) -> Result<(), Unwritten> {
        self.usable()?;
        self.journal.check()
    }

    /// A host in memory with the same stored state, on which a change can be tried.
    #[cfg(feature = "http")]
    pub(super) fn copy(&self) -> Result<Host<super::MemoryJournal, super::WallClock>, Unwritten> {
        self.usable()?;
        let mut journal = super::MemoryJournal::default();
        journal.append(&self.snapshot().into_entry())?;
        Ok(Host { strays: self.strays.clone(), ..Host::open(journal, super::WallClock::new())? })
    }

    fn snapshot(&self) -> Snapshot {
        let rows =
            self.store.rows().into_iter().map(|(entity, row)| SnapshotRow { entity: entity.to_owned(), row }).collect();
        Snapshot { rows, records: self.records.all() }
    }

    /// Marks the Operations that were running when the host ended: their effect is unknown (WD-65).
    fn lose_replies(&mut self) -> Result<(), Unwritten> {
        let running = self.store.iter_operation().filter(|row| row.state() == OperationState::Running);
        let running: Vec<Uid> = running.map(|row| row.operation().clone()).collect();
        for operation in running {
            let _ = self.run(LoseReply { operation });
        }
        self.commit()
    }

    /// Executes a command as a part of this step.
    pub(super) fn run(&mut self, command: impl Into<Command>) -> Reply {
        let command = command.into();
        let reply = self.changes.execute(&mut self.store, command.clone());
        if !reply.outcome.is_rejection() {
            self.pending.commands.push(command);
        }
        reply
    }

    /// Adds a record to this step.
    pub(super) fn note(&mut self, record: Record) {
        self.records.put(record.clone());
        self.pending.records.push(record);
    }

    /// Stores a step.
    pub(super) fn commit(&mut self) -> Result<(), Unwritten> {
        let mut entry = std::mem::take(&mut self.pending);
        entry.records.extend(self.changes.take(&mut self.store));
        if entry == Entry::default() {
            return Ok(());
        }
        let written = self.journal.append(&entry);
        self.sealed = written.clone().err();
        written?;
        self.left -= 1;
        match self.left {
            0 if self.journal.needs_snapshots() => self.checkpoint(),
            0 => {
                self.left = FEWEST;
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// Undoes a step.
    pub(super) fn discard(&mut self) {
        self.pending = Entry::default();
        self.changes.discard();
    }

    /// Checks that the host can accept requests.
    pub(super) fn usable(&self) -> Result<(), Unwritten> {
        self.sealed.as_ref().map_or(Ok(()), |Unwritten(why)| {
            Err(Unwritten(format!("the last step could not be written down ({why}): open the host again")))
        })
    }

    pub(super) fn has_weight(&self, version: &Uid) -> bool {
        self.store.iter_share().any(|row| row.version() == version && row.state() == ShareState::Weighted)
    }

    /// Rebuilds the selection table of a Deployment.
    pub(super) fn select_anew(&mut self, deployment: &Uid) {
        let shares =
            self.store.iter_share().filter(|row| row.state() == ShareState::Weighted && row.deployment() == deployment);
        match Selection::new(shares.map(|row| (row.version().clone(), row.weight()))) {
            Some(selection) => self.selections.insert(deployment.clone(), selection),
            None => self.selections.remove(deployment),
        };
    }
}

impl From<Unwritten> for Refusal {
    fn from(unwritten: Unwritten) -> Self {
        Self::new(Code::Unavailable, unwritten.0)
    }
}
