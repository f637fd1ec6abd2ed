//! The workloads of a history, good and bad.

use super::Seen;
use fastrand::Rng;
use selvedge_reconcile::DesiredState;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// The workloads: a stateless one, one whose image declares a volume, and one that declares a volume itself.
pub(super) const WORKLOADS: [&str; 3] = ["web", "db", "store"];

/// The fields of a workload, as the parser lists them when it meets an unknown one.
pub(super) static FIELDS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let file = r#"{"host":"h","version":"1","workloads":[{"?":1}]}"#;
    let message = DesiredState::from_json(file).unwrap_err().to_string();
    let (_, fields) = message.split_once("expected one of").expect("the fields are listed");
    fields.split('`').skip(1).step_by(2).map(str::to_owned).collect()
});

/// A variable that the agent does not have.
const UNSET: &str = "SURELY_NOT_SET";

/// The behaviour of a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Fine,
    StartsSlowly,
    StopsSlowly,
    MissingImage,
    RefusedSetting,
    /// The engine creates the container, and cannot start it.
    MissingProgram,
    Crashes,
    /// It has no health check, and runs until the next step of the history.
    CrashesLate,
    NeverHealthy,
}

impl Kind {
    const GOOD: [Self; 5] = [Self::Fine, Self::Fine, Self::Fine, Self::StartsSlowly, Self::StopsSlowly];
    const BAD: [Self; 6] = [
        Self::MissingImage,
        Self::RefusedSetting,
        Self::MissingProgram,
        Self::Crashes,
        Self::CrashesLate,
        Self::NeverHealthy,
    ];

    pub(super) fn random(rng: &mut Rng) -> Self {
        let kinds: &[Self] = if rng.bool() { &Self::GOOD } else { &Self::BAD };
        kinds[rng.usize(..kinds.len())]
    }

    /// Reads the kind from the environment of a container.
    pub(super) fn of(env: &[String]) -> Option<Self> {
        let name = env.iter().find_map(|variable| variable.strip_prefix("KIND="))?;
        Self::GOOD.into_iter().chain(Self::BAD).find(|kind| kind.tag() == name)
    }

    pub(super) fn works(self) -> bool {
        Self::GOOD.contains(&self)
    }

    fn tag(self) -> &'static str {
        match self {
            Self::Fine => "1",
            Self::StartsSlowly => "late",
            Self::StopsSlowly => "slow",
            Self::MissingImage => "missing",
            Self::RefusedSetting => "2",
            Self::MissingProgram => "empty",
            Self::Crashes => "crash",
            Self::CrashesLate => "doomed",
            Self::NeverHealthy => "mute",
        }
    }
}

/// A workload as the user wants it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Wish {
    /// One of [`WORKLOADS`].
    pub(super) id: &'static str,
    /// True if the file calls it by its second name.
    pub(super) is_renamed: bool,
    pub(super) has_image_volume: bool,
    pub(super) replicas: i32,
    pub(super) kind: Kind,
    /// Differs between all versions of a history.
    pub(super) revision: usize,
    pub(super) name: Option<String>,
    pub(super) port: Option<u16>,
    /// The further fields that were added to the workload's first version, or removed from it.
    pub(super) toggled: BTreeSet<&'static str>,
}

impl Wish {
    pub(super) fn new(id: &'static str) -> Self {
        Self {
            id,
            is_renamed: false,
            has_image_volume: id == "db",
            replicas: 1,
            kind: Kind::Fine,
            revision: 0,
            name: None,
            port: None,
            toggled: BTreeSet::new(),
        }
    }

    /// Returns true if it inherits a variable that the agent does not have.
    pub(super) fn lacks_variable(&self) -> bool {
        self.toggled.contains("env")
    }

    fn declares_volume(&self) -> bool {
        (self.id == "store") != self.toggled.contains("volumes")
    }

    /// Returns true if a container of this workload has its data in a volume of the image, and this version in a
    /// declared one or in none; or the other way round.
    pub(super) fn would_lose_volume_of(&self, seen: &Seen) -> bool {
        let is_own = seen.slot.as_ref().is_some_and(|(workload, _)| *workload == self.workload());
        let uses_that_of_image = self.has_image_volume && !self.declares_volume();
        is_own && seen.volume.as_deref().is_some_and(|it| is_declared(it) == uses_that_of_image)
    }

    /// The variable that identifies the containers of this version.
    pub(super) fn mark(&self) -> String {
        format!("REVISION={}", self.revision)
    }

    /// Its name in the file.
    pub(super) fn workload(&self) -> String {
        format!("{}{}", self.id, if self.is_renamed { "2" } else { "" })
    }

    fn name_mark(&self) -> Option<String> {
        self.name.as_ref().map(|name| format!("NAME={name}"))
    }

    pub(super) fn port_mark(&self) -> Option<String> {
        self.port.map(|port| format!("PORT={port}"))
    }

    /// Returns true if a container was created with the name or the port that this workload needs.
    pub(super) fn competes_with(&self, seen: &Seen) -> bool {
        self.name_mark().into_iter().chain(self.port_mark()).any(|mark| seen.env.contains(&mark))
    }

    pub(super) fn to_json(&self) -> Value {
        let repository = match self.kind {
            // The engine refuses capital letters before it asks a registry.
            Kind::MissingImage => "localhost:1/NONE",
            _ if self.has_image_volume => "db",
            _ => "app",
        };
        let inherited = self.lacks_variable().then(|| UNSET.to_owned());
        let env = [
            Some(self.mark()),
            Some(format!("KIND={}", self.kind.tag())),
            self.name_mark(),
            self.port_mark(),
            inherited,
        ];
        let mut fields = json!({
            "id": self.workload(), "image": format!("{repository}:{}", self.kind.tag()), "replicas": self.replicas,
            "port": 8080, "env": env.into_iter().flatten().collect::<Value>(),
        });

        let has_check = matches!(self.kind, Kind::StartsSlowly | Kind::NeverHealthy)
            || (self.kind == Kind::Fine && self.toggled.contains("healthCheckPath"));
        for field in &self.toggled {
            fields[*field] = match *field {
                "egg" | "blob" | "revision" => json!("other"),
                "hostnames" => json!([self.id]),
                "limits" => json!({ "pidsLimit": 100 }),
                "stopTimeout" => json!(30),
                "startPeriod" => json!(200),
                "port" if !has_check && self.port.is_none() => Value::Null,
                "port" | "env" | "healthCheckPath" | "volumes" => continue,
                "publishAddress" => Value::Null,
                _ => panic!("the histories have no value for the field `{field}`"),
            };
        }
        fields.as_object_mut().expect("an object").retain(|_, value| !value.is_null());

        let address = if self.toggled.contains("publishAddress") { "127.0.0.2" } else { "127.0.0.1" };
        let optional = [
            ("volumes", self.declares_volume().then(|| json!([{ "name": "data", "target": "/data" }]))),
            ("limits", (self.kind == Kind::RefusedSetting).then(|| json!({ "memoryMb": 4 }))),
            ("healthCheckPath", has_check.then(|| json!("/healthy"))),
            ("startPeriod", (self.kind == Kind::NeverHealthy).then(|| json!(1))),
            ("startPeriod", (self.kind == Kind::CrashesLate).then(|| json!(3600))),
            ("containerName", self.name.as_ref().map(|name| json!(name))),
            ("publishPort", self.port.map(|port| json!(port))),
            ("publishAddress", self.port.map(|_| json!(address))),
        ];
        for (name, value) in optional {
            if let Some(value) = value {
                fields[name] = value;
            }
        }
        fields
    }
}

/// Returns true if a volume is the one that a workload declares.
pub(super) fn is_declared(volume: &str) -> bool {
    volume.ends_with("-data")
}

/// The entry of [`WORKLOADS`] for a name in the file.
pub(super) fn id_of(workload: &str) -> &str {
    workload.trim_end_matches('2')
}

/// The file with these workloads.
pub(super) fn file(wishes: &[Wish]) -> String {
    let workloads: Value = wishes.iter().map(Wish::to_json).collect();
    format!(r#"{{"host":"here","version":"1","workloads":{workloads}}}"#)
}
