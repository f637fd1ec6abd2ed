//! Records as JSON.

use super::clock::Moment;
use super::records::{DeploymentRecord, OperationRecord, Record};
use selvedge::Json;
use selvedge::wire::{Decode, Doc, Fields, WireError};
use selvedge_model::worker_deployment::Uid;
use serde_json::{Value, json};

/// The fields of all kinds of records.
const FIELDS: [&str; 19] = [
    "kind",
    "uid",
    "space",
    "name",
    "spec",
    "observedGeneration",
    "at",
    "forgotten",
    "principal",
    "key",
    "createdAt",
    "updatedAt",
    "retainUntil",
    "inputRequired",
    "entity",
    "row",
    "number",
    "definition",
    "directories",
];

impl Record {
    /// The record as JSON.
    #[must_use]
    pub fn to_value(&self) -> Value {
        let (kind, uid) = self.identity();
        let mut value = json!({ "kind": kind, "uid": uid });

        match self {
            Self::Space(_, space) => value["space"] = space.as_str().into(),
            Self::Deployment(_, record) => {
                value["space"] = record.space.as_str().into();
                value["name"] = record.name.as_str().into();
                value["spec"] = record.spec.clone();
                value["observedGeneration"] = record.observed_generation.into();
                if let Some(Moment(at)) = record.observed_at {
                    value["at"] = at.into();
                }
                if record.forgotten > 0 {
                    value["forgotten"] = record.forgotten.into();
                }
            }
            Self::Operation(_, record) => {
                value["principal"] = record.principal.as_str().into();
                value["key"] = record.key.as_str().into();
                value["createdAt"] = record.created_at.0.into();
                value["updatedAt"] = record.updated_at.0.into();
                value["retainUntil"] = record.retain_until.0.into();
                if let Some(input) = &record.input_required {
                    value["inputRequired"] = input.clone();
                }
            }
            Self::Deadline(_, Some(Moment(at))) => value["at"] = (*at).into(),
            Self::Row(entity, _, row) => {
                value["entity"] = entity.as_str().into();
                if let Some(row) = row {
                    value["row"] = row.clone();
                }
            }
            Self::Newest(_, number) => value["number"] = (*number).into(),
            Self::Definition(_, definition) => value["definition"] = definition.clone(),
            Self::EventDirectories(directories) => value["directories"] = json!(directories),
            Self::Deadline(_, None) | Self::Forgotten(_) => {}
        }

        value
    }

    /// The kind of the record and its UID. A later record with the same ones replaces this one.
    pub(super) fn identity(&self) -> (&'static str, &str) {
        match self {
            Self::Space(uid, _) => ("space", uid.as_str()),
            Self::Deployment(uid, _) => ("deployment", uid.as_str()),
            Self::Operation(uid, _) => ("operation", uid.as_str()),
            Self::Deadline(uid, _) => ("deadline", uid.as_str()),
            Self::Row(_, uid, _) => ("row", uid.as_str()),
            Self::Forgotten(uid) => ("forgotten", uid.as_str()),
            Self::Newest(prefix, _) => ("newest", prefix.as_str()),
            Self::Definition(uid, _) => ("definition", uid.as_str()),
            Self::EventDirectories(_) => ("event-directories", "all"),
        }
    }
}

impl Decode for Record {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let mut fields = Fields::read(doc, &FIELDS)?;
        let (kind, uid): (String, Uid) = (fields.required("kind")?, fields.required("uid")?);
        Ok(match kind.as_str() {
            "space" => Self::Space(uid, fields.required("space")?),
            "deployment" => Self::Deployment(uid, deployment(&mut fields)?),
            "operation" => Self::Operation(uid, operation(&mut fields)?),
            "deadline" => Self::Deadline(uid, fields.optional("at")?.map(Moment)),
            "row" => Self::Row(fields.required("entity")?, uid, fields.optional::<Json>("row")?.map(|json| json.0)),
            "forgotten" => Self::Forgotten(uid),
            "newest" => Self::Newest(uid, fields.required("number")?),
            "definition" => Self::Definition(uid, fields.required::<Json>("definition")?.0),
            "event-directories" => Self::EventDirectories(fields.required("directories")?),
            other => return Err(WireError::new(format!("unknown kind of record {other:?}")).under("kind")),
        })
    }
}

fn deployment(fields: &mut Fields) -> Result<DeploymentRecord, WireError> {
    Ok(DeploymentRecord {
        space: fields.required("space")?,
        name: fields.required("name")?,
        spec: fields.required::<Json>("spec")?.0,
        observed_generation: fields.required("observedGeneration")?,
        observed_at: fields.optional("at")?.map(Moment),
        forgotten: fields.optional("forgotten")?.unwrap_or(0),
    })
}

fn operation(fields: &mut Fields) -> Result<OperationRecord, WireError> {
    Ok(OperationRecord {
        principal: fields.required("principal")?,
        key: fields.required("key")?,
        created_at: Moment(fields.required("createdAt")?),
        updated_at: Moment(fields.required("updatedAt")?),
        retain_until: Moment(fields.required("retainUntil")?),
        input_required: fields.optional::<Json>("inputRequired")?.map(|json| json.0),
    })
}
