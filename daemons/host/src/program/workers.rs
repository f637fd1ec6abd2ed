//! Parses the file with Workers, their Versions with programs, and their attachments.

use crate::server::Settings;
use crate::spec::id;
use crate::{Program, VERSION_FORMS, version_form};
use selvedge::wire::WireError;
use selvedge_model::worker_deployment::{DemandKind, Uid, VersionForm};
use serde::de::Error;
use serde::{Deserialize, Deserializer};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The content of the file with Workers.
#[derive(Debug)]
pub struct Workers(pub(crate) Vec<Worker>);

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WorkerFile {
    workers: Vec<Worker>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Worker {
    #[serde(deserialize_with = "id")]
    pub(crate) uid: Uid,
    #[serde(deserialize_with = "id")]
    pub(crate) space: String,
    pub(crate) versions: Vec<Version>,
    #[serde(default)]
    attachments: Vec<AttachmentEntry>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub(crate) struct Version {
    #[serde(deserialize_with = "id")]
    pub(crate) uid: Uid,
    #[serde(deserialize_with = "form")]
    pub(crate) form: VersionForm,
    pub(crate) provides: Vec<String>,
    program: Vec<String>,
    #[serde(default)]
    cgi: bool,
    #[serde(default)]
    pass_env: Vec<String>,
    server: Option<Settings>,
}

/// Something that sends work to a Worker, and therefore needs a handler of each of its Versions.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct AttachmentEntry {
    #[serde(deserialize_with = "id")]
    uid: Uid,
    #[serde(deserialize_with = "kind")]
    kind: AttachmentKind,
    class: Option<String>,
}

/// The name of a kind of attachment, its demand, and the handler that it needs.
type AttachmentKind = (&'static str, DemandKind, &'static str);

/// The kinds of attachments and the handlers that they need. If a handler ends with a space, the name of a class
/// follows.
const KINDS: [AttachmentKind; 7] = [
    ("endpoint", DemandKind::Endpoint, "fetch"),
    ("custom-domain", DemandKind::CustomDomain, "fetch"),
    ("service-binding", DemandKind::ServiceBinding, "fetch"),
    ("cron", DemandKind::Cron, "scheduled"),
    ("queue-consumer", DemandKind::QueueConsumer, "queue"),
    ("actor-namespace", DemandKind::ActorNamespace, "actor "),
    ("durable-workflow", DemandKind::DurableWorkflow, "workflow "),
];

/// Returns true if an attachment can need a handler with this name.
pub(super) fn is_handler(name: &str) -> bool {
    KINDS.iter().any(|(.., need)| name.strip_prefix(need).is_some_and(|class| class.is_empty() != need.ends_with(' ')))
}

impl Workers {
    /// Parses the file.
    ///
    /// # Errors
    /// If the text is invalid, with the path to the wrong value.
    pub fn from_json(text: &str) -> Result<Self, WireError> {
        let WorkerFile { workers } = selvedge_json::from_str(text)?;
        for (index, worker) in workers.iter().enumerate() {
            worker.check().map_err(|error| error.at_index(index).under("workers"))?;
        }
        check_uids(&workers)?;
        Ok(Self(workers))
    }

    /// The attachments of all Workers.
    pub(super) fn attachments(&self) -> Vec<crate::Attachment> {
        let all = self.0.iter().flat_map(|worker| worker.attachments.iter().map(move |one| (worker, one)));
        let wanted = |(worker, entry): (&Worker, &AttachmentEntry)| {
            let (_, kind, handler) = entry.kind;
            let need = format!("{handler}{}", entry.class.as_deref().unwrap_or_default());
            crate::Attachment { uid: entry.uid.clone(), worker: worker.uid.clone(), kind, need }
        };
        all.map(wanted).collect()
    }

    /// The settings of each Version that is a server.
    pub(super) fn servers(&self) -> BTreeMap<Uid, Settings> {
        let versions = self.0.iter().flat_map(|worker| &worker.versions);
        versions.filter_map(|version| Some((version.uid.clone(), version.server.clone()?))).collect()
    }

    /// The program of each Version.
    pub(crate) fn programs(&self) -> BTreeMap<Uid, Program> {
        let versions = self.0.iter().flat_map(|worker| &worker.versions);
        versions.map(|version| (version.uid.clone(), version.program())).collect()
    }
}

impl Worker {
    fn check(&self) -> Result<(), WireError> {
        for (index, version) in self.versions.iter().enumerate() {
            version.check().map_err(|error| error.at_index(index).under("versions"))?;
        }
        for (index, attachment) in self.attachments.iter().enumerate() {
            attachment.check().map_err(|error| error.at_index(index).under("attachments"))?;
        }
        Ok(())
    }
}

impl Version {
    fn check(&self) -> Result<(), WireError> {
        if self.program.is_empty() {
            return Err(WireError::new("a program is a list: its path, then its arguments").under("program"));
        }
        if self.server.is_some() && (self.cgi || self.provides != ["fetch"]) {
            let message = r#"a server only answers HTTP: write `"provides": ["fetch"]`, and no `cgi`"#;
            return Err(WireError::new(message).under("server"));
        }
        if let Some(index) = self.pass_env.iter().position(|name| name.is_empty() || name.contains(['=', '\0', '*'])) {
            let message = "expected only the whole name of a variable: its value is that in the host's environment";
            return Err(WireError::new(message).at_index(index).under("passEnv"));
        }
        Ok(())
    }

    fn program(&self) -> Program {
        Program {
            command: self.program.clone(),
            handlers: Some(self.provides.clone()),
            cgi: self.cgi,
            pass_env: self.pass_env.clone(),
        }
    }

    /// The part of the definition that must never change for a Version.
    pub(crate) fn definition(&self) -> Value {
        let mut definition = json!({ "provides": self.provides, "program": self.program, "cgi": self.cgi });
        if self.server.is_some() {
            definition["server"] = true.into();
        }
        definition
    }
}

impl AttachmentEntry {
    fn check(&self) -> Result<(), WireError> {
        let (name, _, handler) = self.kind;
        match (handler.ends_with(' '), &self.class) {
            (true, None) => Err(WireError::new(format!("a {name} names its class")).under("class")),
            (false, Some(_)) => Err(WireError::new(format!("a {name} has no class")).under("class")),
            (true, Some(_)) | (false, None) => Ok(()),
        }
    }
}

/// Checks that no UID occurs twice.
fn check_uids(workers: &[Worker]) -> Result<(), WireError> {
    let mut places = BTreeMap::new();
    for (index, worker) in workers.iter().enumerate() {
        let place = format!("workers[{index}]");
        let versions = worker.versions.iter().enumerate();
        let versions = versions.map(|(index, version)| (&version.uid, format!("{place}.versions[{index}]")));
        let attachments = worker.attachments.iter().enumerate();
        let attachments = attachments.map(|(index, one)| (&one.uid, format!("{place}.attachments[{index}]")));
        for (uid, place) in [(&worker.uid, place.clone())].into_iter().chain(versions).chain(attachments) {
            if let Some(first) = places.insert(uid.clone(), place.clone()) {
                let message = format!("the uid `{uid}` already belongs to `{first}`: each uid may occur once");
                return Err(WireError { path: format!("{place}.uid"), ..WireError::new(message) });
            }
        }
    }
    Ok(())
}

fn form<'de, D: Deserializer<'de>>(deserializer: D) -> Result<VersionForm, D::Error> {
    let url = String::deserialize(deserializer)?;
    version_form(&url).ok_or_else(|| {
        let forms = VERSION_FORMS.map(|(url, _)| url).join(", ");
        Error::custom(format!("{url:?} is no Form of a Version: expected one of {forms}"))
    })
}

fn kind<'de, D: Deserializer<'de>>(deserializer: D) -> Result<AttachmentKind, D::Error> {
    let named = String::deserialize(deserializer)?;
    KINDS.into_iter().find(|(name, ..)| *name == named).ok_or_else(|| {
        let kinds = KINDS.map(|(name, ..)| name).join(", ");
        Error::custom(format!("{named:?} is no kind of attachment: expected one of {kinds}"))
    })
}
