//! Parses the file with Workers, their Versions with programs, and their attachments.

use crate::server::Settings;
use crate::{GRACE, Program, VERSION_FORMS, is_id, version_form};
use axum::http::uri::PathAndQuery;
use selvedge::wire::{self, Decode, Doc, Fields, WireError};
use selvedge_model::worker_deployment::{DemandKind, Uid, VersionForm};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The content of the file with Workers.
#[derive(Debug)]
pub struct Workers(pub(crate) Vec<Worker>);

#[derive(Debug)]
pub(crate) struct Worker {
    pub(crate) uid: Uid,
    pub(crate) space: String,
    pub(crate) versions: Vec<Version>,
    attachments: Vec<AttachmentEntry>,
}

#[derive(Debug)]
pub(crate) struct Version {
    pub(crate) uid: Uid,
    pub(crate) form: VersionForm,
    pub(crate) provides: Vec<String>,
    program: Vec<String>,
    cgi: bool,
    pass_env: Vec<String>,
    server: Option<Settings>,
}

/// Something that sends work to a Worker, and therefore needs a handler of each of its Versions.
#[derive(Debug)]
struct AttachmentEntry {
    uid: Uid,
    kind: DemandKind,
    need: String,
}

/// The kinds of attachments and the handlers that they need. If a handler ends with a space, the name of a class
/// follows.
const KINDS: [(&str, DemandKind, &str); 7] = [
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
        wire::from_str(text)
    }

    /// The attachments of all Workers.
    pub(super) fn attachments(&self) -> Vec<crate::Attachment> {
        let all = self.0.iter().flat_map(|worker| worker.attachments.iter().map(move |one| (worker, one)));
        let wanted = |(worker, AttachmentEntry { uid, kind, need }): (&Worker, &AttachmentEntry)| crate::Attachment {
            uid: uid.clone(),
            worker: worker.uid.clone(),
            kind: *kind,
            need: need.clone(),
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

impl Version {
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

impl Decode for Workers {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let workers: Vec<Worker> = Fields::read(doc, &["workers"])?.required("workers")?;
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
        Ok(Self(workers))
    }
}

impl Decode for Worker {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let mut fields = Fields::read(doc, &["uid", "space", "versions", "attachments"])?;
        Ok(Self {
            uid: Uid::new(id(&mut fields, "uid")?),
            space: id(&mut fields, "space")?,
            versions: fields.required("versions")?,
            attachments: fields.optional("attachments")?.unwrap_or_default(),
        })
    }
}

impl Decode for Version {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let mut fields = Fields::read(doc, &["uid", "form", "provides", "program", "cgi", "passEnv", "server"])?;
        let (uid, form) = (Uid::new(id(&mut fields, "uid")?), fields.required::<String>("form")?);
        let Some(form) = version_form(&form) else {
            let forms = VERSION_FORMS.map(|(url, _)| url).join(", ");
            return Err(
                WireError::new(format!("{form:?} is no Form of a Version: expected one of {forms}")).under("form")
            );
        };
        let program: Vec<String> = fields.required("program")?;
        if program.is_empty() {
            return Err(WireError::new("a program is a list: its path, then its arguments").under("program"));
        }
        let cgi = fields.optional("cgi")?.unwrap_or(false);
        let provides: Vec<String> = fields.required("provides")?;
        let server: Option<Settings> = fields.optional("server")?;
        if server.is_some() && (cgi || provides != ["fetch"]) {
            let message = r#"a server only answers HTTP: write `"provides": ["fetch"]`, and no `cgi`"#;
            return Err(WireError::new(message).under("server"));
        }

        let pass_env: Vec<String> = fields.optional("passEnv")?.unwrap_or_default();
        if let Some(index) = pass_env.iter().position(|name| name.is_empty() || name.contains(['=', '\0', '*'])) {
            let message = "expected only the whole name of a variable: its value is that in the host's environment";
            return Err(WireError::new(message).at_index(index).under("passEnv"));
        }
        Ok(Self { uid, form, provides, program, cgi, pass_env, server })
    }
}

impl Decode for Settings {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let mut fields = Fields::read(doc, &["readyPath", "startSeconds", "stopSeconds"])?;
        let ready_path: Option<String> = fields.optional("readyPath")?;
        let is_path = |text: &str| text.starts_with('/') && text.parse::<PathAndQuery>().is_ok_and(|it| it == text);
        if !ready_path.as_deref().is_none_or(is_path) {
            return Err(WireError::new("expected the path of a URL, such as \"/healthz\"").under("readyPath"));
        }

        let start_seconds = seconds(&mut fields, "startSeconds", 60)?;
        let stop_seconds = seconds(&mut fields, "stopSeconds", GRACE / 1000)?;
        Ok(Self { ready_path, start_seconds, stop_seconds })
    }
}

/// Parses a time limit of a server. It stays below the 15 minutes that a context without weight may run.
fn seconds(fields: &mut Fields, key: &str, default: i64) -> Result<i64, WireError> {
    match fields.optional(key)?.unwrap_or(default) {
        seconds @ 1..=600 => Ok(seconds),
        _ => Err(WireError::new("expected 1 to 600 seconds").under(key)),
    }
}

impl Decode for AttachmentEntry {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let mut fields = Fields::read(doc, &["uid", "kind", "class"])?;
        let (uid, named) = (Uid::new(id(&mut fields, "uid")?), fields.required::<String>("kind")?);
        let class: Option<String> = fields.optional("class")?;
        let Some((_, kind, need)) = KINDS.into_iter().find(|(name, ..)| *name == named) else {
            let kinds = KINDS.map(|(name, ..)| name).join(", ");
            let message = format!("{named:?} is no kind of attachment: expected one of {kinds}");
            return Err(WireError::new(message).under("kind"));
        };
        match (need.ends_with(' '), class) {
            (true, Some(class)) => Ok(Self { uid, kind, need: format!("{need}{class}") }),
            (false, None) => Ok(Self { uid, kind, need: need.to_owned() }),
            (true, None) => Err(WireError::new(format!("a {named} names its class")).under("class")),
            (false, Some(_)) => Err(WireError::new(format!("a {named} has no class")).under("class")),
        }
    }
}

/// Parses a UID or a name by the rules of the API.
fn id(fields: &mut Fields, key: &str) -> Result<String, WireError> {
    let text: String = fields.required(key)?;
    if is_id(&text) {
        return Ok(text);
    }
    let message = format!(
        "{text:?} cannot be used: expected a letter or digit, then at most 127 of letters, digits, `.`, `_`, `-`"
    );
    Err(WireError::new(message).under(key))
}
