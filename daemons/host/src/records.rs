//! The data that the host stores in addition to the rows of the declaration: names, keys, times, and requested specs.

use super::clock::Moment;
use selvedge_model::worker_deployment::Uid;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The data of a Deployment that its row does not contain.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct DeploymentRecord {
    /// The Space it is in (WD-11).
    pub space: String,
    /// Its name in the Space (HA-12).
    pub name: String,
    /// The spec of the last request, whatever its result was (HA-06).
    pub spec: Value,
    /// The last confirmed generation; 0 if there is none (HA-05).
    pub observed_generation: i64,
    /// The time of that confirmation.
    #[serde(rename = "at", skip_serializing_if = "Option::is_none")]
    pub observed_at: Option<Moment>,
    /// The number of its deleted Operations. Each of them has counted as a generation (HA-05, HA-10).
    #[serde(default, skip_serializing_if = "is_zero")]
    pub forgotten: i64,
}

fn is_zero(number: &i64) -> bool {
    *number == 0
}

/// The data of an Operation that its row does not contain.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct OperationRecord {
    /// The name of the principal that sent the request.
    pub principal: String,
    /// The Idempotency-Key.
    pub key: String,
    /// The time of its acceptance.
    pub created_at: Moment,
    /// The time of its last change.
    pub updated_at: Moment,
    /// The end of its minimum retention time (HA-10).
    pub retain_until: Moment,
    /// The input that it waits for (HA-02).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub input_required: Option<Value>,
}

/// A stored record. The latest one for an identity counts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", deny_unknown_fields, rename_all = "kebab-case")]
#[expect(missing_docs, reason = "each variant describes its fields")]
pub enum Record {
    /// The Space of a Worker or a Version (WD-11).
    Space { uid: Uid, space: String },
    /// A Deployment.
    Deployment {
        uid: Uid,
        #[serde(flatten)]
        record: DeploymentRecord,
    },
    /// An Operation.
    Operation {
        uid: Uid,
        #[serde(flatten)]
        record: OperationRecord,
    },
    /// The time at which a context must have ended because its Version lost its weight; `None` if the Version has
    /// weight again (WD-52).
    Deadline {
        uid: Uid,
        #[serde(skip_serializing_if = "Option::is_none")]
        at: Option<Moment>,
    },
    /// A row of the declaration after a step, by its entity and its key; `None` if the step deleted it.
    Row {
        entity: String,
        uid: Uid,
        #[serde(skip_serializing_if = "Option::is_none")]
        row: Option<Value>,
    },
    /// A Deployment or an Operation whose record was deleted (HA-10).
    Forgotten { uid: Uid },
    /// The highest number of a UID that begins with `uid`, which is `op-` or `wd-`. It is stored because its record may
    /// be deleted. No number is used again (HA-12).
    Newest { uid: Uid, number: i64 },
    /// The definition of a Version, which never changes.
    Definition { uid: Uid, definition: Value },
    /// The directories that may contain the events of running contexts. The `uid` is always `all`.
    EventDirectories { uid: Uid, directories: Vec<String> },
}

impl Record {
    pub(super) fn event_directories(directories: Vec<String>) -> Self {
        Self::EventDirectories { uid: Uid::new("all"), directories }
    }

    /// The kind of the record and its UID. A later record with the same ones replaces this one.
    #[cfg(feature = "durable")]
    pub(super) fn identity(&self) -> (&'static str, &str) {
        match self {
            Self::Space { uid, .. } => ("space", uid.as_str()),
            Self::Deployment { uid, .. } => ("deployment", uid.as_str()),
            Self::Operation { uid, .. } => ("operation", uid.as_str()),
            Self::Deadline { uid, .. } => ("deadline", uid.as_str()),
            Self::Row { uid, .. } => ("row", uid.as_str()),
            Self::Forgotten { uid } => ("forgotten", uid.as_str()),
            Self::Newest { uid, .. } => ("newest", uid.as_str()),
            Self::Definition { uid, .. } => ("definition", uid.as_str()),
            Self::EventDirectories { uid, .. } => ("event-directories", uid.as_str()),
        }
    }
}

/// All records except rows, by identity.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Records {
    pub(super) spaces: BTreeMap<Uid, String>,
    pub(super) deployments: BTreeMap<Uid, DeploymentRecord>,
    pub(super) operations: BTreeMap<Uid, OperationRecord>,
    pub(super) deadlines: BTreeMap<Uid, Moment>,
    /// The Operation to which a principal's key refers (HA-08).
    pub(super) keys: BTreeMap<(String, String), Uid>,
    pub(super) newest: BTreeMap<Uid, i64>,
    pub(super) definitions: BTreeMap<Uid, Value>,
    pub(super) event_directories: Vec<String>,
}

impl Records {
    /// Stores a record. Ignores rows, which belong to the store of the declaration.
    pub(super) fn put(&mut self, record: Record) {
        match record {
            Record::Space { uid, space } => drop(self.spaces.insert(uid, space)),
            Record::Deployment { uid, record } => {
                self.passed("wd-", &uid);
                self.deployments.insert(uid, record);
            }
            Record::Operation { uid, record } => {
                self.passed("op-", &uid);
                self.keys.insert((record.principal.clone(), record.key.clone()), uid.clone());
                self.operations.insert(uid, record);
            }
            Record::Deadline { uid, at: Some(moment) } => drop(self.deadlines.insert(uid, moment)),
            Record::Deadline { uid, at: None } => drop(self.deadlines.remove(&uid)),
            Record::Row { .. } => {}
            Record::Forgotten { uid } => {
                self.deployments.remove(&uid);
                if let Some(record) = self.operations.remove(&uid) {
                    self.keys.remove(&(record.principal, record.key));
                }
            }
            Record::Newest { uid: prefix, number } => {
                let newest = self.newest.entry(prefix).or_default();
                *newest = number.max(*newest);
            }
            Record::Definition { uid, definition } => drop(self.definitions.insert(uid, definition)),
            Record::EventDirectories { directories, .. } => self.event_directories = directories,
        }
    }

    /// All records in their stored form.
    pub(super) fn all(&self) -> Vec<Record> {
        let spaces = self.spaces.iter().map(|(uid, space)| Record::Space { uid: uid.clone(), space: space.clone() });
        let deployments = self
            .deployments
            .iter()
            .map(|(uid, record)| Record::Deployment { uid: uid.clone(), record: record.clone() });
        let operations =
            self.operations.iter().map(|(uid, record)| Record::Operation { uid: uid.clone(), record: record.clone() });
        let deadlines =
            self.deadlines.iter().map(|(uid, moment)| Record::Deadline { uid: uid.clone(), at: Some(*moment) });
        let newest = self.newest.iter().map(|(prefix, number)| Record::Newest { uid: prefix.clone(), number: *number });
        let definitions = self
            .definitions
            .iter()
            .map(|(uid, value)| Record::Definition { uid: uid.clone(), definition: value.clone() });
        let directories = (!self.event_directories.is_empty()).then(|| self.event_directories.clone());
        spaces
            .chain(deployments)
            .chain(operations)
            .chain(deadlines)
            .chain(newest)
            .chain(definitions)
            .chain(directories.map(Record::event_directories))
            .collect()
    }

    /// The next UID with this prefix, which was never used before (HA-12).
    pub(super) fn next(&self, prefix: &str) -> Uid {
        Uid::new(format!("{prefix}{}", self.newest.get(&Uid::new(prefix)).copied().unwrap_or(0) + 1))
    }

    /// Makes sure that the next UID has a higher number than this one.
    pub(super) fn passed(&mut self, prefix: &str, uid: &Uid) {
        let number = number_of(prefix, uid);
        let newest = self.newest.entry(Uid::new(prefix)).or_default();
        *newest = number.max(*newest);
    }
}

/// The number after the prefix of a UID; 0 for other UIDs.
pub(super) fn number_of(prefix: &str, uid: &Uid) -> i64 {
    uid.as_str().strip_prefix(prefix).and_then(|number| number.parse().ok()).unwrap_or(0)
}
