//! Deletes records after their retention time, so that the size of a host depends on its current state and not on its
//! past.

use super::changes::Entity;
use super::clock::{Clock, Moment};
use super::core::Host;
use super::journal::{Journal, Unwritten};
use super::operations::is_final;
use super::records::Record;
use selvedge::Store;
use selvedge_model::worker_deployment::{DeploymentState, OperationRow, Uid};
use serde_json::json;
use std::collections::BTreeMap;

/// The time between two searches for expired records, in milliseconds.
const INTERVAL: i64 = 60_000;

/// The expired Operations of one Deployment. Of a deleted Deployment, all can be expired.
struct Expired {
    deployment: Uid,
    forgotten: Vec<Uid>,
    /// The remaining ones, by generation.
    left: Vec<OperationRow>,
}

impl<J: Journal, C: Clock> Host<J, C> {
    /// Deletes Operations after their retention time (HA-10), and deleted Deployments without Operations. The last
    /// Operation of an existing Deployment remains, because it determines the phase.
    ///
    /// The HTTP server calls this once a minute.
    ///
    /// # Errors
    /// If the change cannot be stored.
    pub fn forget(&mut self) -> Result<(), Unwritten> {
        self.usable()?;
        let now = self.clock.now();
        if now < self.forgets_at {
            return Ok(());
        }
        self.forgets_at = now.plus(INTERVAL);
        for expired in self.expired(now) {
            self.forget_operations(&expired);
        }
        self.commit()
    }

    /// Finds all expired Operations in one pass.
    fn expired(&self, now: Moment) -> Vec<Expired> {
        let mut operations = BTreeMap::<&Uid, Vec<&OperationRow>>::new();
        for row in self.store.iter_operation() {
            operations.entry(row.deployment()).or_default().push(row);
        }
        let is_expired = |row: &&&OperationRow| {
            let record = self.records.operations.get(row.operation());
            is_final(row.state()) && record.is_some_and(|record| record.retain_until < now)
        };
        let expired = operations.into_iter().map(|(deployment, mut operations)| {
            operations.sort_by_key(|row| row.expected());
            let is_gone = self.store.get_deployment(deployment).is_some_and(|row| row.state() == DeploymentState::Gone);
            let count = operations.iter().take_while(is_expired).count();
            let count = if is_gone { count } else { count.min(operations.len() - 1) };
            let left: Vec<OperationRow> = operations.split_off(count).into_iter().cloned().collect();
            let forgotten = operations.into_iter().map(|row| row.operation().clone()).collect();
            Expired { deployment: deployment.clone(), forgotten, left }
        });
        expired.filter(|expired| !expired.forgotten.is_empty()).collect()
    }

    /// The number of deleted Operations of a Deployment.
    pub(super) fn forgotten(&self, deployment: &Uid) -> i64 {
        self.records.deployments.get(deployment).map_or(0, |record| record.forgotten)
    }

    fn forget_operations(&mut self, Expired { deployment, forgotten, left }: &Expired) {
        self.note_newest();
        for operation in forgotten {
            self.store.remove_operation(operation);
            self.changes.touch(Entity::Operation, operation.clone());
            self.dispatched.remove(operation);
            self.note(Record::Forgotten { uid: operation.clone() });
        }
        if left.is_empty() {
            self.store.remove_deployment(deployment);
            self.changes.touch(Entity::Deployment, deployment.clone());
            self.note(Record::Forgotten { uid: deployment.clone() });
        } else {
            self.count_anew(deployment, left, i64::try_from(forgotten.len()).unwrap_or(i64::MAX));
        }
    }

    /// Stores the newest number, so that numbers continue after it even if nothing with that number remains.
    fn note_newest(&mut self) {
        for prefix in ["op-", "wd-"].map(Uid::new) {
            if let Some(number) = self.records.newest.get(&prefix).copied() {
                self.note(Record::Newest { uid: prefix, number });
            }
        }
    }

    /// Renumbers the remaining Operations of a Deployment from 0, because the declaration counts the existing ones. The
    /// record stores the number of deleted ones.
    fn count_anew(&mut self, deployment: &Uid, left: &[OperationRow], forgotten: i64) {
        for row in left {
            let mut value = json!(row);
            value["expected"] = (row.expected() - forgotten).into();
            let loaded = self.store.load_unchecked("Operation", &value);
            debug_assert!(loaded.is_ok(), "a smaller number is as good: {loaded:?}");
            self.changes.touch(Entity::Operation, row.operation().clone());
        }
        if let Some(mut record) = self.records.deployments.get(deployment).cloned() {
            record.forgotten += forgotten;
            self.note(Record::Deployment { uid: deployment.clone(), record });
        }
    }
}
