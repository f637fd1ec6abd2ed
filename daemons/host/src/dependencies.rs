//! Workers, Versions and attachments, on which Deployments depend, as far as this host needs to know them.

use super::changes::Entity;
use super::clock::Clock;
use super::core::Host;
use super::journal::Journal;
use super::records::Record;
use super::refusal::{Code, Refusal};
use super::runtime::{NotStarted, Runtime};
use selvedge::Store;
use selvedge_model::worker_deployment::{
    Command, CreateDemand, CreateWorker, DeleteVersion, DeleteWorker, DemandKind, LoseReadiness, Need, PublishVersion,
    RemoveDemand, SettleDemand, StateProvision, Uid, VerifyVersion, VersionForm, VersionRow, VersionState,
};
use serde_json::{Value, json};

impl<J: Journal, C: Clock> Host<J, C> {
    /// Adds a Worker of a Space.
    ///
    /// # Errors
    /// If it already exists, or cannot be stored.
    pub fn create_worker(&mut self, space: &str, worker: &Uid) -> Result<(), Refusal> {
        self.is_new(worker)?;
        self.note(Record::Space { uid: worker.clone(), space: space.into() });
        self.run_single(CreateWorker { worker: worker.clone() })
    }

    /// Deletes a Worker.
    ///
    /// # Errors
    /// If it does not exist or is still in use, or if the change cannot be stored.
    pub fn delete_worker(&mut self, worker: &Uid) -> Result<(), Refusal> {
        self.run_single(DeleteWorker { worker: worker.clone() })
    }

    /// Adds a Version of a Worker with the handlers and classes that it declares and exports. It gets no work before it
    /// is [verified](Self::verify_version).
    ///
    /// # Errors
    /// If it already exists, if the Worker does not, or if the change cannot be stored.
    pub fn publish_version(
        &mut self,
        version: &Uid,
        worker: &Uid,
        form: VersionForm,
        provides: &[&str],
    ) -> Result<(), Refusal> {
        self.is_new(version)?;
        let Some(space) = self.records.spaces.get(worker).cloned() else {
            return Err(Refusal::new(Code::NotFound, format!("there is no Worker `{worker}`")));
        };
        let publish = self.run(PublishVersion { version: version.clone(), worker: worker.clone(), form });
        if let Some(error) = publish.error {
            self.discard();
            return Err(error.into());
        }
        for (index, need) in provides.iter().enumerate() {
            let provision = Uid::new(format!("{version}-{index}"));
            let _ = self.run(StateProvision { provision, version: version.clone(), need: Need::new(*need) });
        }
        self.note(Record::Space { uid: version.clone(), space });
        Ok(self.commit()?)
    }

    /// Stores the definition of a Version: its program and all other settings. If the store does not contain its
    /// handlers yet, which is the case for stores of commit 0068c49, they are taken from the definition.
    ///
    /// # Errors
    /// If the stored definition differs, or if the change cannot be stored.
    pub fn define_version(&mut self, version: &Uid, definition: &Value, provides: &[String]) -> Result<(), Refusal> {
        self.usable()?;
        self.keeps_definition(version, definition)?;
        if self.records.definitions.contains_key(version) {
            return Ok(());
        }
        let before = self.store.iter_provision().filter(|row| row.version() == version);
        for provision in before.map(|row| row.provision().clone()).collect::<Vec<_>>() {
            self.store.remove_provision(&provision);
            self.changes.touch(Entity::Provision, provision);
        }
        for (index, need) in provides.iter().enumerate() {
            let provision = Uid::new(format!("{version}-{index}"));
            let row = json!({ "provision": provision, "version": version, "need": need, "state": "Stated" });
            let loaded = self.store.load("Provision", &row);
            loaded.map_err(|error| Refusal::new(Code::Internal, error.to_string()))?;
            self.changes.touch(Entity::Provision, provision);
        }
        self.note(Record::Definition { uid: version.clone(), definition: definition.clone() });
        Ok(self.commit()?)
    }

    /// Checks that the definition of a Version is unchanged, because Versions are immutable.
    ///
    /// # Errors
    /// If the stored definition differs.
    pub fn keeps_definition(&self, version: &Uid, definition: &Value) -> Result<(), Refusal> {
        match self.records.definitions.get(version) {
            Some(known) if known != definition => {
                let detail = format!(
                    "the Version `{version}` was {known} before, and a Version never changes: give the new one another uid"
                );
                Err(Refusal::new(Code::DependencyConflict, detail))
            }
            _ => Ok(()),
        }
    }

    /// The Space of a Worker or a Version.
    #[must_use]
    pub fn space(&self, uid: &Uid) -> Option<&str> {
        self.records.spaces.get(uid).map(String::as_str)
    }

    /// The directories that may contain the events of running contexts.
    #[must_use]
    pub fn event_directories(&self) -> &[String] {
        &self.records.event_directories
    }

    /// Stores these directories, so that the events are found even after the store has moved.
    ///
    /// # Errors
    /// If the change cannot be stored.
    pub fn keep_event_directories(&mut self, directories: Vec<String>) -> Result<(), Refusal> {
        self.usable()?;
        if self.records.event_directories != directories {
            self.note(Record::event_directories(directories));
        }
        Ok(self.commit()?)
    }

    /// Marks a Version as ready: everything that it needs is verified (WD-23).
    ///
    /// # Errors
    /// If the Version does not exist, or if the change cannot be stored.
    pub fn verify_version(&mut self, version: &Uid) -> Result<(), Refusal> {
        self.run_single(VerifyVersion { version: version.clone() })?;
        Ok(self.attach_waiting()?)
    }

    /// Marks a Version as ready if the runtime can start it, and as not ready otherwise (WD-23, WD-36). Returns the
    /// change, if there is one.
    ///
    /// # Errors
    /// If the change cannot be stored.
    pub fn check_version(
        &mut self,
        version: &Uid,
        runtime: &mut impl Runtime,
    ) -> Result<Option<Result<(), NotStarted>>, Refusal> {
        let Some(state) = self.store.get_version(version).map(VersionRow::state) else { return Ok(None) };
        let checked = runtime.check(version);
        match (&checked, state) {
            (Ok(()), VersionState::Preparing | VersionState::Broken) => {
                self.unready.remove(version);
                self.verify_version(version)?;
            }
            (Err(NotStarted(reason)), VersionState::Preparing | VersionState::Ready) => {
                self.unready.insert(version.clone(), reason.clone());
                self.lose_readiness(version)?;
            }
            (Err(NotStarted(reason)), VersionState::Broken) => {
                self.unready.insert(version.clone(), reason.clone());
                return Ok(None);
            }
            _ => return Ok(None),
        }
        Ok(Some(checked))
    }

    /// Marks a Version as not ready, because it has lost something that it needs (WD-36).
    ///
    /// # Errors
    /// If the Version does not exist, or if the change cannot be stored.
    pub fn lose_readiness(&mut self, version: &Uid) -> Result<(), Refusal> {
        self.run_single(LoseReadiness { version: version.clone() })
    }

    /// Deletes a Version.
    ///
    /// # Errors
    /// If it has weight, or a context that has not ended (WD-54); or if the change cannot be stored.
    pub fn delete_version(&mut self, version: &Uid) -> Result<(), Refusal> {
        if self.has_stray_of(version) {
            return Err(Refusal::new(Code::DependencyConflict, format!("`{version}` is in use")));
        }
        self.run_single(DeleteVersion { version: version.clone() })
    }

    /// Creates a deleted Worker or Version again as it was, so that an earlier file with Workers stays valid.
    #[cfg(feature = "http")]
    pub(super) fn undelete(&mut self, uid: &Uid) -> Result<(), Refusal> {
        use selvedge_model::worker_deployment::WorkerState;

        if self.store.get_worker(uid).is_some_and(|row| row.state() == WorkerState::WorkerDeleted) {
            self.store.remove_worker(uid);
            return self.run_single(CreateWorker { worker: uid.clone() });
        }

        let deleted = self.store.get_version(uid).filter(|row| row.state() == VersionState::VersionDeleted);
        let Some(row) = deleted else { return Ok(()) };
        let publish = PublishVersion { version: uid.clone(), worker: row.worker().clone(), form: row.form() };
        self.store.remove_version(uid);
        self.run_single(publish)
    }

    /// Accepts an attachment, a namespace or a workflow of a Worker, with the handler or class that it needs of each
    /// reachable Version.
    ///
    /// # Errors
    /// If a Version with weight does not provide it (WD-29) or is not ready; or if the change cannot be stored.
    pub fn attach(&mut self, demand: &Uid, worker: &Uid, kind: DemandKind, need: &str) -> Result<(), Refusal> {
        self.run_single(CreateDemand { demand: demand.clone(), worker: worker.clone(), kind, need: Need::new(need) })
    }

    /// Puts an attachment into force.
    ///
    /// # Errors
    /// If it does not exist, or if the change cannot be stored.
    pub fn settle_attachment(&mut self, demand: &Uid) -> Result<(), Refusal> {
        self.run_single(SettleDemand { demand: demand.clone() })
    }

    /// Deletes an attachment.
    ///
    /// # Errors
    /// If it does not exist, or if the change cannot be stored.
    pub fn detach(&mut self, demand: &Uid) -> Result<(), Refusal> {
        self.usable()?;
        if let Some(error) = self.run(RemoveDemand { demand: demand.clone() }).error {
            self.discard();
            return Err(error.into());
        }
        // Afterwards, another attachment can have the same name.
        self.store.remove_demand(demand);
        Ok(self.commit()?)
    }

    /// Executes a step that consists of one command.
    fn run_single(&mut self, command: impl Into<Command>) -> Result<(), Refusal> {
        self.usable()?;
        match self.run(command).error {
            Some(error) => {
                self.discard();
                Err(error.into())
            }
            None => Ok(self.commit()?),
        }
    }

    /// Checks that a UID was never used before (HA-12).
    fn is_new(&self, uid: &Uid) -> Result<(), Refusal> {
        self.usable()?;
        if self.records.spaces.contains_key(uid) || self.records.deployments.contains_key(uid) {
            return Err(Refusal::new(Code::NameConflict, format!("`{uid}` was used already: choose another uid")));
        }
        Ok(())
    }
}
