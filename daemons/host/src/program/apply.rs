//! Applies the file with Workers, at the start of the host and whenever it reads the file again.

use super::workers::{Version, Worker, Workers, is_handler};
use crate::http::HostThread;
use crate::worker_deployment::{Uid, VersionState};
use crate::{Clock, Code, Host, Journal, Refusal, Selection};
use std::collections::BTreeSet;
use tracing::info;

impl Workers {
    /// Adds new Workers and Versions to a host, and sets its attachments.
    ///
    /// # Errors
    /// If the file contradicts what the host already knows; then nothing has changed. If a change cannot be stored.
    pub fn apply<J: Journal, C: Clock>(&self, host: &mut Host<J, C>) -> Result<(), Refusal> {
        // Whatever the host would refuse halfway, its copy refuses first.
        self.publish(&mut host.copy()?)?;
        self.publish(host)
    }

    /// Lists the Versions that have weight in a host and that this file lacks. Their share of the work would be refused.
    #[doc(hidden)]
    pub fn missing_versions<J: Journal, C: Clock>(&self, host: &Host<J, C>) -> BTreeSet<Uid> {
        let programs = self.programs();
        let weighted = host.selections.values().flat_map(Selection::versions).map(|(version, _)| version);
        weighted.filter(|version| !programs.contains_key(*version)).cloned().collect()
    }

    /// Applies the file to a served host, which then runs the programs of the file. A Version that the file no longer lists
    /// gets no new work (WD-36).
    pub(super) fn serve(&self, thread: &mut HostThread) -> Result<(), Refusal> {
        let known: BTreeSet<Uid> = thread.host.store().iter_version().map(|row| row.version().clone()).collect();
        self.apply(&mut thread.host)?;
        for row in thread.host.store().iter_version().filter(|row| !known.contains(row.version())) {
            info!(worker = %row.worker(), version = %row.version(), "published");
        }
        thread.processes.replace_programs(self.programs());
        let versions = thread.host.store().iter_version().filter(|row| row.state() != VersionState::VersionDeleted);
        thread.watch(versions.map(|row| row.version().clone()).collect())?;
        Ok(thread.settle()?)
    }

    fn publish<J: Journal, C: Clock>(&self, host: &mut Host<J, C>) -> Result<(), Refusal> {
        for worker in &self.0 {
            let Worker { uid, space, .. } = worker;
            match host.space(uid) {
                None => host.create_worker(space, uid)?,
                Some(_) if host.store().get_worker(uid).is_none() => {
                    return refuse(format!("the uid `{uid}` already belongs to a Version, not to a Worker"));
                }
                Some(known) if known != space => {
                    return refuse(format!("the Worker `{uid}` cannot leave the Space `{known}`"));
                }
                Some(_) => {}
            }
            worker.versions.iter().try_for_each(|version| version.publish(uid, host))?;
        }
        host.want_attachments(self.attachments())
    }
}

impl Version {
    fn publish<J: Journal, C: Clock>(&self, worker: &Uid, host: &mut Host<J, C>) -> Result<(), Refusal> {
        let uid = &self.uid;
        match host.store().get_version(uid) {
            Some(known) if known.worker() != worker => {
                return refuse(format!("the Version `{uid}` cannot leave the Worker `{}`", known.worker()));
            }
            Some(known) if known.form() != self.form => {
                return refuse(format!(
                    "the Version `{uid}` had another form before, and a Version never changes: give the new one another uid"
                ));
            }
            // Its handlers are not checked: it cannot be corrected, and a host that an earlier release ran has to start.
            Some(_) => {}
            None if host.space(uid).is_some() => return refuse(format!("the uid `{uid}` already belongs to a Worker")),
            None => {
                let provides: Vec<&str> = self.provides.iter().map(String::as_str).collect();
                if let Some(unknown) = provides.iter().find(|handler| !is_handler(handler)) {
                    return refuse(format!(
                        "the Version `{uid}` provides {unknown:?}: expected `fetch`, `scheduled`, `queue`, `actor CLASS` or `workflow CLASS`"
                    ));
                }
                host.publish_version(uid, worker, self.form, &provides)?;
            }
        }
        host.define_version(uid, &self.definition(), &self.provides)
    }
}

fn refuse(detail: String) -> Result<(), Refusal> {
    Err(Refusal::new(Code::DependencyConflict, detail))
}
