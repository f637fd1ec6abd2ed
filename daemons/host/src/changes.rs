//! Records the rows that a step changes. The journal stores the new rows, so later releases need not repeat the
//! commands.

use super::journal::{Entry, Unwritten};
use super::records::{Record, Records, number_of};
use selvedge::Store;
use selvedge::wire::WireError;
use selvedge_model::worker_deployment::{Command, ContextRow, ContextState, Reply, Uid, WorkerDeploymentStore};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The number of finished contexts that the host keeps. It deletes the oldest ones first.
pub(super) const FINISHED_CONTEXTS: usize = 1_000;

/// An entity of the declaration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Entity {
    Worker,
    Version,
    Provision,
    Demand,
    Deployment,
    Share,
    Context,
    Operation,
}

/// The rows that changed since the last stored step, and the finished contexts.
#[derive(Clone, Debug, Default)]
pub(super) struct Changes {
    changed: BTreeSet<(Entity, Uid)>,
    /// Sorted by number. The newest one is deleted last, because the next number follows from it.
    finished: BTreeSet<(i64, Uid)>,
}

impl Changes {
    /// Executes a command, and records the rows that it may have changed.
    pub(super) fn execute(&mut self, store: &mut WorkerDeploymentStore, command: Command) -> Reply {
        let touched = touched(store, &command);
        let reply = store.execute(command);
        if !reply.outcome.is_rejection() {
            self.changed.extend(touched);
        }
        reply
    }

    /// Records a row that was changed without a command.
    pub(super) fn touch(&mut self, entity: Entity, uid: Uid) {
        self.changed.insert((entity, uid));
    }

    /// Forgets the recorded changes, because the step is undone.
    pub(super) fn discard(&mut self) {
        self.changed.clear();
    }

    /// Deletes the oldest finished contexts from the store.
    fn forget_contexts(&mut self, store: &mut WorkerDeploymentStore) {
        let contexts = self.changed.iter().filter(|(entity, _)| *entity == Entity::Context);
        let finished = contexts.filter_map(|(_, uid)| store.get_context(uid)).filter(|row| is_finished(row));
        self.finished.extend(finished.map(|row| numbered(row.context())));
        while self.finished.len() > FINISHED_CONTEXTS {
            if let Some((_, oldest)) = self.finished.pop_first() {
                store.remove_context(&oldest);
                self.changed.insert((Entity::Context, oldest));
            }
        }
    }

    /// Loads the content of a journal: rows, or the commands of a journal that commit 0068c49 wrote.
    pub(super) fn restore(
        &mut self,
        store: &mut WorkerDeploymentStore,
        records: &mut Records,
        entry: Entry,
    ) -> Result<(), Unwritten> {
        if !entry.has_rows() {
            for command in entry.commands {
                let reply = self.execute(store, command.clone());
                if reply.outcome.is_rejection() {
                    let detail = format!("{command:?} is refused here ({})", reply.outcome.name());
                    return Err(Unwritten(format!("the journal was written by a build with other rules: {detail}")));
                }
            }
        }

        for record in entry.records {
            let Record::Row { entity, uid, row } = record else {
                records.put(record);
                continue;
            };
            let put = put_row(store, &entity, &uid, row.as_ref());
            put.map_err(|error| Unwritten(format!("the snapshot in the journal: {entity}: {error}")))?;
            if let ("Context", Some(uid)) = (entity.as_str(), row.as_ref().and_then(|row| row["context"].as_str())) {
                self.touch(Entity::Context, Uid::new(uid));
            }
        }

        for (_, context) in self.changed.iter().filter(|(entity, _)| *entity == Entity::Context) {
            records.passed("ctx-", context);
        }
        self.forget_contexts(store);
        self.discard();
        Ok(())
    }

    /// The changed rows as records.
    pub(super) fn take(&mut self, store: &mut WorkerDeploymentStore) -> Vec<Record> {
        self.forget_contexts(store);
        let changed = std::mem::take(&mut self.changed).into_iter();
        changed
            .map(|(entity, uid)| Record::Row {
                entity: format!("{entity:?}"),
                uid: uid.clone(),
                row: row(store, entity, &uid),
            })
            .collect()
    }
}

/// Stores a loaded row, or deletes the row if a step deleted it.
fn put_row(store: &mut WorkerDeploymentStore, entity: &str, uid: &Uid, row: Option<&Value>) -> Result<(), WireError> {
    match (row, entity) {
        (Some(row), _) => return store.load_unchecked(entity, row),
        (None, "Worker") => drop(store.remove_worker(uid)),
        (None, "Version") => drop(store.remove_version(uid)),
        (None, "Provision") => drop(store.remove_provision(uid)),
        (None, "Demand") => drop(store.remove_demand(uid)),
        (None, "Deployment") => drop(store.remove_deployment(uid)),
        (None, "Share") => drop(store.remove_share(uid)),
        (None, "Context") => drop(store.remove_context(uid)),
        (None, "Operation") => drop(store.remove_operation(uid)),
        (None, _) => return Err(WireError::new("no entity has this name")),
    }
    Ok(())
}

fn is_finished(row: &ContextRow) -> bool {
    matches!(row.state(), ContextState::Retired | ContextState::TurnedAway)
}

fn numbered(context: &Uid) -> (i64, Uid) {
    (number_of("ctx-", context), context.clone())
}

/// A row in its stored form; `None` if it does not exist.
fn row(store: &WorkerDeploymentStore, entity: Entity, uid: &Uid) -> Option<Value> {
    match entity {
        Entity::Worker => store.get_worker(uid).map(|row| json!(row)),
        Entity::Version => store.get_version(uid).map(|row| json!(row)),
        Entity::Provision => store.get_provision(uid).map(|row| json!(row)),
        Entity::Demand => store.get_demand(uid).map(|row| json!(row)),
        Entity::Deployment => store.get_deployment(uid).map(|row| json!(row)),
        Entity::Share => store.get_share(uid).map(|row| json!(row)),
        Entity::Context => store.get_context(uid).map(|row| json!(row)),
        Entity::Operation => store.get_operation(uid).map(|row| json!(row)),
    }
}

/// Every row that a command may change: the addressed one, and those that its outcomes change as well.
fn touched(store: &WorkerDeploymentStore, command: &Command) -> Vec<(Entity, Uid)> {
    let one = |entity, uid: &Uid| vec![(entity, uid.clone())];
    match command {
        Command::CreateWorker(command) => one(Entity::Worker, &command.worker),
        Command::DeleteWorker(command) => one(Entity::Worker, &command.worker),
        Command::PublishVersion(command) => one(Entity::Version, &command.version),
        Command::VerifyVersion(command) => one(Entity::Version, &command.version),
        Command::LoseReadiness(command) => one(Entity::Version, &command.version),
        Command::DeleteVersion(command) => one(Entity::Version, &command.version),
        Command::StateProvision(command) => one(Entity::Provision, &command.provision),
        Command::CreateDemand(command) => one(Entity::Demand, &command.demand),
        Command::SettleDemand(command) => one(Entity::Demand, &command.demand),
        Command::RemoveDemand(command) => one(Entity::Demand, &command.demand),
        Command::ProposeShare(command) => one(Entity::Share, &command.share),
        Command::WithdrawShare(command) => one(Entity::Share, &command.share),
        Command::CreateDeployment(command) => accepted(&command.deployment, &command.operation),
        Command::UpdateDeployment(command) => accepted(&command.deployment, &command.operation),
        Command::DeleteDeployment(command) => {
            let contexts = store.iter_context().filter(|row| row.deployment() == &command.deployment);
            let contexts = contexts.filter(|row| !is_finished(row)).map(|row| (Entity::Context, row.context().clone()));
            contexts.chain(accepted(&command.deployment, &command.operation)).collect()
        }
        Command::OfferContext(command) => one(Entity::Context, &command.context),
        Command::AcceptContext(command) => one(Entity::Context, &command.context),
        Command::CancelContext(command) => one(Entity::Context, &command.context),
        Command::RetireContext(command) => one(Entity::Context, &command.context),
        Command::StartOperation(command) => one(Entity::Operation, &command.operation),
        Command::DispatchOperation(command) => one(Entity::Operation, &command.operation),
        Command::AskForInput(command) => one(Entity::Operation, &command.operation),
        Command::SupplyInput(command) => one(Entity::Operation, &command.operation),
        Command::LoseReply(command) => one(Entity::Operation, &command.operation),
        Command::ResumeOperation(command) => one(Entity::Operation, &command.operation),
        Command::ConfirmOperation(command) => settled(store, &command.operation),
        Command::FailOperation(command) => settled(store, &command.operation),
    }
}

fn accepted(deployment: &Uid, operation: &Uid) -> Vec<(Entity, Uid)> {
    vec![(Entity::Deployment, deployment.clone()), (Entity::Operation, operation.clone())]
}

/// The rows that change when an Operation is settled: its Deployment and the whole allocation.
fn settled(store: &WorkerDeploymentStore, operation: &Uid) -> Vec<(Entity, Uid)> {
    let Some(row) = store.get_operation(operation) else { return Vec::new() };
    let shares =
        store.iter_share().filter(|share| share.deployment() == row.deployment() || share.operation() == operation);
    let shares = shares.map(|share| (Entity::Share, share.share().clone()));
    shares.chain(accepted(row.deployment(), operation)).collect()
}
