//! Applies the file with Workers, at the start of the host and whenever it reads the file again.

use super::workers::{Version, Worker, Workers, is_handler};
use crate::http::HostThread;
use crate::{Attachment, Clock, Code, Host, Journal, Refusal, Selection};
use selvedge_model::worker_deployment::{DemandKind, Uid, VersionState, WorkerState};
use std::collections::BTreeSet;
use tracing::{info, warn};

/// The occasion on which a file is read.
#[derive(Clone, Copy, Debug)]
pub enum Occasion {
    /// Conflicts with the Deployments are only reported, because a host that does not start serves nobody.
    Start,
    /// A conflict with a Deployment refuses the whole file.
    Reload,
}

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
    pub fn missing_versions<J: Journal, C: Clock>(&self, host: &Host<J, C>) -> BTreeSet<Uid> {
        let programs = self.programs();
        let weighted = host.selections.values().flat_map(Selection::versions).map(|(version, _)| version);
        weighted.filter(|version| !programs.contains_key(*version)).cloned().collect()
    }

    /// Applies the file and deletes what it lacks, or changes nothing if that conflicts with a Deployment.
    ///
    /// # Errors
    /// If there is such a conflict, and as [`apply`](Self::apply).
    pub fn reload<J: Journal, C: Clock>(&self, host: &mut Host<J, C>) -> Result<(), Refusal> {
        let mut copy = host.copy()?;
        self.publish(&mut copy)?;
        let conflicts = [unfit_classes(&copy), self.delete_others(&mut copy)?].concat();
        if !conflicts.is_empty() {
            return refuse(format!("{}: {}", Code::DependencyConflict.name(), conflicts.join("; ")));
        }

        self.publish(host)?;
        self.delete_others(host).map(drop)
    }

    /// Deletes the Versions and then the Workers that the file lacks (WD-68). Describes those that are in use (WD-54).
    fn delete_others<J: Journal, C: Clock>(&self, host: &mut Host<J, C>) -> Result<Vec<String>, Refusal> {
        let is_refused = |deleted: Result<(), Refusal>| match deleted {
            Err(refusal) if refusal.code == Code::DependencyConflict => Ok(true),
            other => other.map(|()| false),
        };
        let mut conflicts = Vec::new();

        let listed = self.programs();
        let versions = host.store().iter_version().filter(|row| row.state() != VersionState::VersionDeleted);
        for uid in versions.map(|row| row.version().clone()).collect::<Vec<_>>() {
            if !listed.contains_key(&uid) && is_refused(host.delete_version(&uid))? {
                let has_share = host.store().iter_share().any(|row| *row.version() == uid);
                let until = if has_share { "a rollout has moved its weight" } else { "its work has ended" };
                conflicts.push(format!("keep the Version `{uid}` in the file until {until}"));
            }
        }

        let workers = host.store().iter_worker().filter(|row| row.state() == WorkerState::Present);
        for uid in workers.map(|row| row.worker().clone()).collect::<Vec<_>>() {
            if self.0.iter().all(|worker| worker.uid != uid) && is_refused(host.delete_worker(&uid))? {
                conflicts.push(format!("keep the Worker `{uid}` in the file until its Deployment is deleted"));
            }
        }
        Ok(conflicts)
    }

    /// Applies the file to a served host, which then runs the programs of the file.
    ///
    /// # Errors
    /// As [`apply`](Self::apply) at the start, and as [`reload`](Self::reload) later.
    pub fn serve(&self, thread: &mut HostThread, occasion: Occasion) -> Result<(), Refusal> {
        thread.sweep_now()?;
        let known: BTreeSet<Uid> = thread.host.store().iter_version().map(|row| row.version().clone()).collect();
        match occasion {
            Occasion::Reload => self.reload(&mut thread.host)?,
            Occasion::Start => {
                self.apply(&mut thread.host)?;
                for conflict in self.delete_others(&mut thread.host)? {
                    warn!(conflict, "the file lacks something that is in use");
                }
            }
        }
        for row in thread.host.store().iter_version().filter(|row| !known.contains(row.version())) {
            info!(worker = %row.worker(), version = %row.version(), "published");
        }

        thread.processes.replace_programs(self.programs());
        thread.servers.configure(self.servers(), &mut thread.host, &thread.processes);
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
                Some(_) => host.undelete(uid)?,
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
            Some(_) => host.undelete(uid)?,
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

/// Describes the namespaces and Workflows that the declaration has rejected (WD-29).
fn unfit_classes<J: Journal, C: Clock>(host: &Host<J, C>) -> Vec<String> {
    let has_class = |it: &&Attachment| matches!(it.kind, DemandKind::ActorNamespace | DemandKind::DurableWorkflow);
    let describe = |Attachment { uid, need, .. }: &Attachment| {
        format!("add `{uid}` only when each Version with weight is ready and provides `{need}`")
    };
    host.waiting_attachments().iter().filter(has_class).map(describe).collect()
}

fn refuse(detail: String) -> Result<(), Refusal> {
    Err(Refusal::new(Code::DependencyConflict, detail))
}
