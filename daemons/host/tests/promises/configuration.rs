//! The file with Workers of a history, and ways to get it wrong.

use fastrand::Rng;
use selvedge_host::program::Workers;
use serde_json::{Value, json};

/// The Workers with their Spaces. Two have the UIDs of early Operations.
pub(super) const WORKERS: [(&str, &str); 4] = [("shop", "a"), ("op-3", "a"), ("pay", "b"), ("op-2", "b")];

const FORM: &str = "https://edge.forms.takoform.com/forms/WorkerVersion/0.6.0/";

#[derive(Clone, Debug)]
pub(super) struct Version {
    pub(super) uid: String,
    /// The index of its Worker.
    pub(super) worker: usize,
    /// True if it has the handler that a cron needs.
    pub(super) is_timed: bool,
    pub(super) works: bool,
    pub(super) program: Value,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Configuration {
    pub(super) versions: Vec<Version>,
    pub(super) has_cron: [bool; WORKERS.len()],
}

impl Configuration {
    pub(super) fn to_json(&self) -> Value {
        let version = |it: &Version| {
            let provides = if it.is_timed { json!(["fetch", "scheduled"]) } else { json!(["fetch"]) };
            json!({ "uid": it.uid, "form": FORM, "provides": provides, "program": it.program })
        };
        let worker = |(index, (uid, space)): (usize, &(&str, &str))| {
            let versions: Vec<_> = self.versions.iter().filter(|it| it.worker == index).map(version).collect();
            let cron = self.has_cron[index].then(|| json!({ "uid": format!("cron{index}"), "kind": "cron" }));
            json!({ "uid": uid, "space": space, "versions": versions, "attachments": Vec::from_iter(cron) })
        };
        json!({ "workers": WORKERS.iter().enumerate().map(worker).collect::<Vec<_>>() })
    }

    /// A file in which one field of a Worker or of one of its Versions is added, removed or changed, or in which one of
    /// the two is missing. `unique` is a new UID. Also returns a description.
    pub(super) fn edited(&self, rng: &mut Rng, worker: usize, unique: &str) -> (Value, String) {
        let mut file = self.to_json();
        let mut path = format!("/workers/{worker}");
        if rng.u8(..3) > 0 {
            let count = self.versions.iter().filter(|it| it.worker == worker).count();
            path += &format!("/versions/{}", rng.usize(..count));
        }

        if rng.u8(..4) == 0 {
            let (list, index) = path.rsplit_once('/').unwrap();
            file.pointer_mut(list).unwrap().as_array_mut().unwrap().remove(index.parse().unwrap());
            return (file, format!("remove {path}"));
        }

        let field = rng.choice(fields_at(&file, &path)).unwrap();
        let object = file.pointer_mut(&path).unwrap().as_object_mut().unwrap();
        if rng.bool() && object.remove(&field).is_some() {
            return (file, format!("remove {path}/{field}"));
        }

        let value = match field.as_str() {
            "uid" | "space" => json!(unique),
            "versions" | "attachments" | "provides" => json!([]),
            "form" => json!(FORM.replace("0.6.0", "0.5.0")),
            "program" => json!(["/bin/true"]),
            "server" => json!({}),
            "cgi" => json!(true),
            "passEnv" => json!(["REGION"]),
            _ => panic!("the histories have no value for the field `{field}`"),
        };
        let description = format!("set {path}/{field} to {value}");
        object.insert(field, value);
        (file, description)
    }

    /// A file that replaces the Versions of the first Worker, and has a mistake after that. `taken` is a UID in use.
    pub(super) fn mistaken(&self, rng: &mut Rng, taken: Option<&str>) -> Value {
        let mut file = self.to_json();
        let mut new = file["workers"][0]["versions"][0].clone();
        new["uid"] = json!("never");
        file["workers"][0]["versions"] = json!([new]);
        let last = &mut file["workers"][WORKERS.len() - 1];
        match (rng.u8(..5), taken) {
            (0, Some(uid)) => *last = json!({ "uid": uid, "space": "b", "versions": [] }),
            (1, _) => last["versions"][0]["program"] = json!(["/bin/true"]),
            (2, _) => last["versions"][0]["form"] = json!(FORM.replace("0.6.0", "0.5.0")),
            (3, _) => {
                last["versions"] =
                    json!([{ "uid": "typo", "form": FORM, "provides": ["fetchh"], "program": ["/bin/true"] }]);
            }
            _ => last["space"] = json!("a"),
        }
        file
    }
}

/// The fields of an object in a file, as the parser lists them when it meets an unknown one.
fn fields_at(file: &Value, path: &str) -> Vec<String> {
    let mut file = file.clone();
    file.pointer_mut(path).unwrap()["?"] = json!(1);
    let message = Workers::from_json(&file.to_string()).unwrap_err().to_string();
    let (_, fields) = message.split_once("expected one of").expect("the fields are listed");
    fields.split('`').skip(1).step_by(2).map(str::to_owned).collect()
}
