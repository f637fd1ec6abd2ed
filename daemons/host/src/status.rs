//! The status of Deployments and Operations. Reading it changes nothing (HA-15).

use super::clock::{Clock, Moment};
use super::core::Host;
use super::forms::DEPLOYMENT_FORMS;
use super::journal::{Journal, Unwritten};
use super::refusal::{Code, Refusal};
use selvedge_model::worker_deployment::{
    Action, DeploymentRow, DeploymentState, Effect, OperationRow, OperationState, ShareState, Uid, VersionState, Weight,
};
use serde_json::{Value, json};

/// The phase of a Resource. An idle Resource is not necessarily ready (HA-06).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// A request about it is unfinished.
    Pending,
    /// No request is unfinished.
    Idle,
    /// It is being deleted.
    Deleting,
    /// The last request failed. Another request with the same UID can recover the Resource.
    Error,
}

/// The confirmed state of a Deployment (WD-38).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observed {
    /// True if it can be activated, because all its Versions are ready (WD-40).
    pub ready: bool,
    /// True if its Worker gets new work by this allocation (WD-39).
    pub active: bool,
    /// The allocation in force.
    pub selected_versions: Vec<(Uid, Weight)>,
}

/// The status of a Deployment (WD-45).
#[derive(Clone, Debug, PartialEq)]
pub struct Resource {
    /// Its UID.
    pub uid: Uid,
    /// The exact URL of its Form.
    pub form: &'static str,
    /// Its Space.
    pub space: String,
    /// Its name.
    pub name: String,
    /// The number of accepted requests about it (HA-05).
    pub generation: i64,
    /// Its phase.
    pub phase: Phase,
    /// The spec of the last accepted request.
    pub spec: Value,
    /// The confirmed state; `None` before the first confirmation (WD-37).
    pub observed: Option<Observed>,
    /// The last confirmed generation; 0 if there is none.
    pub observed_generation: i64,
    /// The time of that confirmation.
    pub observed_at: Option<Moment>,
}

/// The status of an Operation (HA-02).
#[derive(Clone, Debug, PartialEq)]
pub struct Status {
    /// Its id.
    pub id: Uid,
    /// The Deployment.
    pub resource_uid: Uid,
    /// The requested action.
    pub action: Action,
    /// The generation that results from it.
    pub generation: i64,
    /// Its state.
    pub state: OperationState,
    /// Its known effect.
    pub effect: Effect,
    /// The time of its acceptance.
    pub created_at: Moment,
    /// The time of its last change.
    pub updated_at: Moment,
    /// The end of its minimum retention time.
    pub retain_until: Moment,
    /// The input for which it waits.
    pub input_required: Option<Value>,
}

impl<J: Journal, C: Clock> Host<J, C> {
    /// Returns the status of a Deployment while its record exists (WD-46).
    ///
    /// # Errors
    /// If the Deployment never existed or is deleted, or if the host could not store its last change.
    pub fn deployment(&self, uid: &str) -> Result<Resource, Refusal> {
        self.usable()?;
        let uid = Uid::new(uid);
        let found = self.store.get_deployment(&uid).zip(self.records.deployments.get(&uid));
        let Some((row, record)) = found else {
            return Err(Refusal::new(Code::NotFound, format!("there is no `{uid}`")));
        };
        if row.state() == DeploymentState::Gone {
            return Err(Refusal::new(Code::Gone, format!("`{uid}` was deleted")));
        }
        Ok(Resource {
            form: DEPLOYMENT_FORMS.iter().find(|(_, form)| *form == row.form()).map_or("", |(url, _)| url),
            space: record.space.clone(),
            name: record.name.clone(),
            generation: record.forgotten + self.of(&uid).map(|row| row.expected() + 1).max().unwrap_or(0),
            phase: self.phase(row),
            spec: record.spec.clone(),
            observed: (record.observed_generation > 0).then(|| self.observed(row)),
            observed_generation: record.observed_generation,
            observed_at: record.observed_at,
            uid,
        })
    }

    /// The UIDs of all existing Deployments, in ascending order (HA-14).
    ///
    /// # Errors
    /// If the host could not store its last change.
    pub fn deployments(&self) -> Result<impl Iterator<Item = &Uid>, Unwritten> {
        self.usable()?;
        let there = self.store.iter_deployment().filter(|row| row.state() != DeploymentState::Gone);
        Ok(there.map(DeploymentRow::deployment))
    }

    /// Returns the status of an Operation.
    ///
    /// # Errors
    /// If the Operation does not exist, or if the host could not store its last change.
    pub fn operation(&self, id: &str) -> Result<Status, Refusal> {
        self.usable()?;
        let id = Uid::new(id);
        let Some((row, record)) = self.store.get_operation(&id).zip(self.records.operations.get(&id)) else {
            return Err(Refusal::new(Code::NotFound, format!("there is no Operation `{id}`")));
        };
        Ok(Status {
            resource_uid: row.deployment().clone(),
            action: row.action(),
            generation: self.generation(row),
            state: row.state(),
            effect: row.effect(),
            created_at: record.created_at,
            updated_at: record.updated_at,
            retain_until: record.retain_until,
            input_required: record.input_required.clone(),
            id,
        })
    }

    /// The generation that results from an Operation.
    pub(super) fn generation(&self, operation: &OperationRow) -> i64 {
        self.forgotten(operation.deployment()) + operation.expected() + 1
    }

    fn of(&self, deployment: &Uid) -> impl Iterator<Item = &OperationRow> {
        self.store.iter_operation().filter(move |row| row.deployment() == deployment)
    }

    fn phase(&self, row: &DeploymentRow) -> Phase {
        let last = self.of(row.deployment()).max_by_key(|operation| operation.expected());
        match row.state() {
            DeploymentState::Waiting | DeploymentState::Changing => Phase::Pending,
            DeploymentState::Closing | DeploymentState::Gone => Phase::Deleting,
            DeploymentState::Failed => Phase::Error,
            DeploymentState::Active if last.is_some_and(|last| last.state() == OperationState::FailedOperation) => {
                Phase::Error
            }
            DeploymentState::Active => Phase::Idle,
        }
    }

    fn observed(&self, row: &DeploymentRow) -> Observed {
        let shares = self.store.iter_share();
        let shares =
            shares.filter(|share| share.state() == ShareState::Weighted && share.deployment() == row.deployment());
        let selected_versions: Vec<(Uid, Weight)> =
            shares.map(|share| (share.version().clone(), share.weight())).collect();
        let ready = |(version, _): &(Uid, Weight)| {
            self.store.get_version(version).is_some_and(|row| row.state() == VersionState::Ready)
        };
        Observed {
            ready: !selected_versions.is_empty() && selected_versions.iter().all(ready),
            active: matches!(row.state(), DeploymentState::Active | DeploymentState::Changing),
            selected_versions,
        }
    }
}

impl Resource {
    /// The status as JSON.
    #[must_use]
    pub fn to_value(&self) -> Value {
        let mut value = json!({
            "uid": self.uid, "form": self.form, "space": self.space, "name": self.name, "generation": self.generation,
            "phase": self.phase.name(), "spec": self.spec, "observed": {}, "observedGeneration": self.observed_generation,
            "output": {}
        });
        if let Some(observed) = &self.observed {
            let versions = observed.selected_versions.iter();
            let versions: Vec<Value> =
                versions.map(|(uid, weight)| json!({ "resourceUid": uid, "weight": weight })).collect();
            value["observed"] =
                json!({ "ready": observed.ready, "active": observed.active, "selectedVersions": versions });
        }
        if let Some(at) = self.observed_at {
            value["observedAt"] = at.to_string().into();
        }
        value
    }
}

impl Phase {
    /// The name in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Idle => "idle",
            Self::Deleting => "deleting",
            Self::Error => "error",
        }
    }
}

impl Status {
    /// Returns true if the Operation is settled (HA-03).
    #[must_use]
    pub const fn is_settled(&self) -> bool {
        matches!(self.state, OperationState::Succeeded | OperationState::FailedOperation)
    }

    /// The status as JSON. It contains an error exactly if the Operation failed (HA-04).
    #[must_use]
    pub fn to_value(&self) -> Value {
        let action = match self.action {
            Action::Create => "create",
            Action::Update => "update",
            Action::Delete => "delete",
        };
        let effect = match self.effect {
            Effect::Nothing => "none",
            Effect::Unknown => "unknown",
            Effect::Partial => "partial",
            Effect::Complete => "complete",
        };
        let mut value = json!({
            "id": self.id, "resourceUid": self.resource_uid, "action": action, "generation": self.generation,
            "status": status(self.state), "effect": effect, "createdAt": self.created_at.to_string(),
            "updatedAt": self.updated_at.to_string(), "retainUntil": self.retain_until.to_string()
        });
        if let Some(input) = &self.input_required {
            value["inputRequired"] = input.clone();
        }
        if self.state == OperationState::FailedOperation {
            value["error"] =
                json!({ "code": "backend_failed", "detail": format!("it was not carried out; left behind: {effect}") });
        }
        value
    }
}

/// The name of an Operation's state in JSON (HA-03).
const fn status(state: OperationState) -> &'static str {
    match state {
        OperationState::Queued => "queued",
        OperationState::Running => "running",
        OperationState::WaitingInput => "waiting_input",
        OperationState::Reconciling => "reconciling",
        OperationState::Succeeded => "succeeded",
        OperationState::FailedOperation => "failed",
    }
}
