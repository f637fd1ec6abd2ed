//! Applies the file with Workers, at the start of the host and whenever it reads the file again.

use crate::http::{HostThread, SharedHost};
use crate::program::workers::{Attachment, Worker, Workers};
use crate::worker_deployment::{DemandRow, Uid, VersionRow, VersionState};
use crate::{Code, Refusal};
use tracing::{info, warn};

impl Workers {
    /// Adds new Workers, Versions and attachments. A Version that the file no longer lists gets no new work (WD-36). If
    /// the file contradicts what the host already knows, the host changes nothing.
    pub(crate) fn apply(&self, thread: &mut HostThread) -> Result<(), Refusal> {
        self.check(&thread.host)?;
        thread.processes.replace_programs(self.programs());
        for worker in &self.0 {
            if thread.host.store().get_worker(&worker.uid).is_none() {
                thread.host.create_worker(&worker.space, &worker.uid)?;
            }
            for version in &worker.versions {
                if thread.host.store().get_version(&version.uid).is_none() {
                    let provides: Vec<&str> = version.provides.iter().map(String::as_str).collect();
                    thread.host.publish_version(&version.uid, &worker.uid, version.form, &provides)?;
                    info!(worker = %worker.uid, version = %version.uid, "published");
                }
                thread.host.define_version(&version.uid, &version.definition(), &version.provides)?;
            }
        }
        let versions = thread.host.store().iter_version().filter(|row| row.state() != VersionState::VersionDeleted);
        thread.watch(versions.map(|row| row.version().clone()).collect())?;
        self.attach(&mut thread.host)
    }

    /// Checks that the file does not change anything that the host already knows.
    fn check(&self, host: &SharedHost) -> Result<(), Refusal> {
        let refuse = |detail| Err(Refusal::new(Code::DependencyConflict, detail));
        for Worker { uid, space, versions, .. } in &self.0 {
            match host.space(uid) {
                Some(_) if host.store().get_worker(uid).is_none() => {
                    return refuse(format!("the uid `{uid}` already belongs to a Version, not to a Worker"));
                }
                Some(known) if known != space => {
                    return refuse(format!("the Worker `{uid}` cannot leave the Space `{known}`"));
                }
                _ => {}
            }
            for version in versions {
                let known = host.store().get_version(&version.uid);
                if let Some(other) = known.map(VersionRow::worker).filter(|worker| *worker != uid) {
                    return refuse(format!("the Version `{}` cannot leave the Worker `{other}`", version.uid));
                }
                if known.is_none() && host.space(&version.uid).is_some() {
                    return refuse(format!("the uid `{}` already belongs to a Worker", version.uid));
                }
                host.keeps_definition(&version.uid, &version.definition())?;
            }
        }
        Ok(())
    }

    /// Attaches new attachments and detaches removed ones. An attachment that a Version with weight cannot serve is
    /// skipped (WD-29), and tried again when the file is read again.
    fn attach(&self, host: &mut SharedHost) -> Result<(), Refusal> {
        let wanted = || self.0.iter().flat_map(|worker| worker.attachments.iter().map(|one| (&worker.uid, one)));
        let is_same = |row: &DemandRow, worker: &Uid, one: &Attachment| {
            (row.demand(), row.worker(), row.kind(), row.need().as_str())
                == (&one.uid, worker, one.kind, one.need.as_str())
        };
        let gone = host.store().iter_demand().filter(|row| !wanted().any(|(worker, one)| is_same(row, worker, one)));
        for uid in gone.map(|row| row.demand().clone()).collect::<Vec<_>>() {
            host.detach(&uid)?;
            info!(attachment = %uid, "detached");
        }
        for (worker, Attachment { uid, kind, need }) in wanted() {
            if host.store().get_demand(uid).is_some() {
                continue;
            }
            match host.attach(uid, worker, *kind, need) {
                Ok(()) => {
                    host.settle_attachment(uid)?;
                    info!(attachment = %uid, %worker, need, "attached");
                }
                Err(refusal) if refusal.code == Code::Unavailable => return Err(refusal),
                Err(_) => {
                    warn!(attachment = %uid, %worker, need, "not attached: a Version with weight does not provide it, or is not ready");
                }
            }
        }
        Ok(())
    }
}
