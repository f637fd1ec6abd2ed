//! The namespace of one test. The test acts as the user, and in place of the kubelet and the built-in controllers. No
//! garbage collector runs, as if it were late.

use crate::cluster::{Cluster, RUNTIME, await_text, client, eventually};
use crate::process::Process;
use selvedge_operator::api::{ApiError, Kind, Namespace, condition};
use selvedge_operator::children;
use serde::de::IgnoredAny;
use serde_json::{Value, json};
use std::sync::LazyLock;

pub(crate) const CRD: &str = "selvedge-operator crd";
pub(crate) const MANIFESTS: &str = "selvedge-operator manifests --image operator:1";

static SHARED: LazyLock<Option<Cluster>> = LazyLock::new(|| Cluster::start(&[]).inspect(|it| it.install(CRD)));

pub(crate) struct Tenant<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) api: Namespace,
    /// The kubeconfig of the operator's service account, which has only the rights of the manifests.
    pub(crate) config: Value,
}

/// Creates a namespace in the cluster that most tests share, and starts its operator.
pub(crate) fn operated(namespace: &str) -> Option<(Tenant<'static>, Process)> {
    let tenant = Tenant::new(SHARED.as_ref()?, namespace);
    let operator = tenant.operator();
    Some((tenant, operator))
}

pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("{value} is no string"))
}

pub(crate) fn name(object: &Value) -> &str {
    text(&object["metadata"]["name"])
}

/// The name of the children of the generation that the agent's status describes.
pub(crate) fn child_name(agent: &Value) -> String {
    let generation = agent["status"]["observedGeneration"].as_i64().expect("a generation");
    children::name(name(agent), text(&agent["metadata"]["uid"]), generation)
}

/// The owner references of a child of this object.
pub(crate) fn owned_by(kind: Kind, owner: &Value) -> Value {
    let (resource, uid) = (kind.resource(), &owner["metadata"]["uid"]);
    json!([{ "apiVersion": resource.api_version, "kind": resource.kind, "name": name(owner), "uid": uid, "controller": true }])
}

pub(crate) fn time(second: u32) -> String {
    format!("2026-01-01T{:02}:{:02}:{:02}Z", second / 3600, second / 60 % 60, second % 60)
}

impl<'a> Tenant<'a> {
    /// Installs the manifests in a namespace.
    pub(crate) fn new(cluster: &'a Cluster, namespace: &str) -> Self {
        let token = cluster.run(&format!(
            "[ {namespace} = default ] || kubectl create namespace {namespace} >&2
             {MANIFESTS} --namespace {namespace} | kubectl create --validate=false -f - >&2
             kubectl create token selvedge-operator --namespace {namespace}"
        ));
        let mut config = cluster.config();
        config["users"][0]["user"]["token"] = token.trim().into();
        Self { cluster, api: Namespace { client: client(&cluster.config()), name: namespace.to_owned() }, config }
    }

    pub(crate) fn operator(&self) -> Process {
        Process::start(&self.config, &self.api.name)
    }

    /// Creates an agent. The spec gets empty `routes` if it has none.
    pub(crate) fn try_agent(&self, name: &str, mut spec: Value) -> Result<(), ApiError> {
        spec.as_object_mut().expect("a spec").entry("routes").or_insert(json!({}));
        let version = Kind::LoomAgent.resource().api_version;
        let agent = json!({ "apiVersion": version, "kind": "LoomAgent", "metadata": { "name": name }, "spec": spec });
        RUNTIME.block_on(self.api.create(Kind::LoomAgent, &agent))
    }

    /// Creates an agent and waits as [`Self::reaches`] does.
    #[track_caller]
    pub(crate) fn agent(&self, name: &str, spec: Value, expected: &str) -> Value {
        self.try_agent(name, spec).expect("a valid agent");
        self.reaches(name, expected)
    }

    /// Waits until the current generation of an agent has this state and reason of `Ready`. Returns the agent.
    #[track_caller]
    pub(crate) fn reaches(&self, name: &str, expected: &str) -> Value {
        let (state, reason) = expected.split_once(' ').expect("two words");
        self.until(name, |status| status["state"] == state && condition(status, "Ready")["reason"] == reason)
    }

    #[track_caller]
    pub(crate) fn until(&self, name: &str, holds: impl Fn(&Value) -> bool) -> Value {
        eventually(|| {
            let agent = self.get(Kind::LoomAgent, name);
            let is_current = agent["status"]["observedGeneration"] == agent["metadata"]["generation"];
            if is_current && holds(&agent["status"]) { Ok(agent) } else { Err(agent["status"].to_string()) }
        })
    }

    /// Waits for an event on an agent whose reason and message begin with these words.
    #[track_caller]
    pub(crate) fn event(&self, agent: &str, words: &str) {
        let line = |event: &Value| {
            format!(
                "\n{} {}: {}",
                text(&event["involvedObject"]["name"]),
                text(&event["reason"]),
                text(&event["message"])
            )
        };
        await_text(&format!("\n{agent} {words}"), || self.list(Kind::Event, "").iter().map(line).collect());
    }

    /// Waits until exactly these children of a kind exist.
    #[track_caller]
    pub(crate) fn has_children(&self, kind: Kind, agents: &[&Value]) {
        let expected: Vec<String> = agents.iter().copied().map(child_name).collect();
        await_text(&format!("{expected:?}"), || {
            format!("{:?}", self.list(kind, children::UID).iter().map(name).collect::<Vec<_>>())
        });
    }

    /// Reads an object; `null` if it does not exist.
    pub(crate) fn get(&self, kind: Kind, name: &str) -> Value {
        RUNTIME.block_on(self.api.get(kind, name)).expect("an answer").unwrap_or_default()
    }

    pub(crate) fn child(&self, kind: Kind, agent: &Value) -> Value {
        eventually(|| Some(self.get(kind, &child_name(agent))).filter(Value::is_object).ok_or(format!("no {kind}")))
    }

    pub(crate) fn list(&self, kind: Kind, selector: &str) -> Vec<Value> {
        RUNTIME.block_on(self.api.list(kind, selector)).expect("a list")
    }

    #[track_caller]
    pub(crate) fn create(&self, kind: Kind, object: &Value) -> Value {
        RUNTIME.block_on(self.api.create(kind, object)).expect("a valid object");
        self.get(kind, name(object))
    }

    /// Changes an object, unless the operator has just deleted it.
    #[track_caller]
    pub(crate) fn patch(&self, kind: Kind, name: &str, patch: &Value) {
        if let Err(error) = RUNTIME.block_on(self.api.patch::<IgnoredAny>(kind, name, patch)) {
            assert!(kind != Kind::LoomAgent && error.is_conflict(), "{error}");
        }
    }

    #[track_caller]
    pub(crate) fn set_status(&self, kind: Kind, name: &str, status: &Value) {
        self.patch(kind, &format!("{name}/status"), &json!({ "status": status }));
    }

    pub(crate) fn change(&self, agent: &str, spec: &Value) {
        self.patch(Kind::LoomAgent, agent, &json!({ "spec": spec }));
    }

    pub(crate) fn delete(&self, kind: Kind, name: &str) {
        RUNTIME.block_on(self.api.delete(kind, name)).expect("an answer");
    }

    pub(crate) fn set_available(&self, deployment: &Value, is_available: bool) {
        let (ready, status) = if is_available { (1, "True") } else { (0, "False") };
        let status = json!({
            "observedGeneration": deployment["metadata"]["generation"],
            "replicas": 1, "readyReplicas": ready, "availableReplicas": ready,
            "conditions": [{ "type": "Available", "status": status }],
        });
        self.set_status(Kind::Deployment, name(deployment), &status);
    }

    pub(crate) fn start_scheduled_run(&self, cron_job: &Value, job_name: &str) -> Value {
        let mut job = cron_job["spec"]["jobTemplate"].clone();
        job["metadata"]["name"] = job_name.into();
        job["metadata"]["ownerReferences"] = owned_by(Kind::CronJob, cron_job);
        self.create(Kind::Job, &job)
    }

    /// Ends the program of a Job, and one second later the Job. The reason of the end is the name of the Job.
    pub(crate) fn finish(&self, job: &Value, exit_code: u32, second: u32) {
        let mut pod = job["spec"]["template"].clone();
        pod["metadata"]["name"] = job["metadata"]["uid"].clone();
        pod["metadata"]["ownerReferences"] = owned_by(Kind::Job, job);
        self.create(Kind::Pod, &pod);
        let end = json!({ "exitCode": exit_code, "finishedAt": time(second), "reason": name(job) });
        self.set_status(
            Kind::Pod,
            name(&pod),
            &json!({ "containerStatuses": [{ "name": "agent", "state": { "terminated": end } }] }),
        );
        let types = if exit_code == 0 { ["SuccessCriteriaMet", "Complete"] } else { ["FailureTarget", "Failed"] };
        let end = time(second + 1);
        let conditions =
            types.map(|name| json!({ "type": name, "status": "True", "reason": "OfJob", "lastTransitionTime": end }));
        let status = json!({ "startTime": time(0), "active": 0, "ready": 0, "completionTime": (exit_code == 0).then_some(end), "conditions": conditions });
        self.set_status(Kind::Job, name(job), &status);
    }
}
