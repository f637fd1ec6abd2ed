//! The four promises of `docs/operator.md`. They are judged by what the world knows, not by the operator's own marks.

use super::store::Store;
use super::world::{WORKLOADS, World, has_ended, holds, is_broken, is_idle, owner, pod_spec, uid};
use crate::tenant::{name, text};
use selvedge_operator::api::Kind::{self, ConfigMap, CronJob, Deployment, Event, Job, LoomAgent, Pod, Secret};
use selvedge_operator::api::{Request, condition, items};
use selvedge_operator::children::{self, GENERATION, UID};
use serde_json::Value;
use std::collections::BTreeSet;

/// A time after which every deadline and pause of the operator has passed.
pub(super) const LONG_SECONDS: i64 = 700;

/// The uid of an agent, and a generation.
type Version = (String, i64);

/// The facts that the objects no longer show.
#[derive(Default)]
pub(super) struct Ledger {
    /// The generations that have worked at any time, and at some time during the current pass.
    worked: BTreeSet<Version>,
    worked_in_pass: BTreeSet<Version>,
    /// The workloads that have worked. One that replaces a deleted one starts anew.
    proven: BTreeSet<String>,
    /// The Jobs whose pods could not start at some time during the current pass.
    stuck_in_pass: BTreeSet<String>,
    /// The commands whose Jobs were created, have succeeded, and whose ends a status has shown.
    commands: BTreeSet<Version>,
    succeeded: BTreeSet<Version>,
    shown: BTreeSet<Version>,
    /// The workloads that the operator has stopped.
    stopped: BTreeSet<String>,
    /// True if an operator has resumed a workload during the current pass.
    has_resumed_in_pass: bool,
}

impl Ledger {
    pub(super) fn deleted_by_user(&mut self, store: &Store, kind: Kind, child: &Value) {
        // The manual's limit: a command whose Job is deleted before the status knows of it runs again.
        let is_known = |agent: &Value| holds(agent, "Provisioned") && version(child) == Some(observed(agent));
        if kind == Job && owner(child)["kind"] == "LoomAgent" && !store.all(LoomAgent).any(is_known) {
            self.commands.retain(|it| Some(it) != version(child).as_ref());
        }
    }
}

macro_rules! promise {
    ($number:literal, $holds:expr, $($words:tt)+) => {
        if !$holds {
            return Err(format!("promise {}: {}", $number, format!($($words)+)));
        }
    };
}

/// The agent and the generation of a workload; `None` for somebody else's.
fn version(workload: &Value) -> Option<Version> {
    let metadata = &workload["metadata"];
    Some((metadata["labels"][UID].as_str()?.to_owned(), metadata["annotations"][GENERATION].as_str()?.parse().ok()?))
}

fn current(agent: &Value) -> Version {
    (uid(agent).to_owned(), agent["metadata"]["generation"].as_i64().expect("a generation"))
}

fn observed(agent: &Value) -> Version {
    (uid(agent).to_owned(), agent["status"]["observedGeneration"].as_i64().unwrap_or_default())
}

fn has_later(versions: &BTreeSet<Version>, own: &Version) -> bool {
    versions.iter().any(|other| other.0 == own.0 && other.1 > own.1)
}

fn is_scheduled(job: &Value) -> bool {
    owner(job)["kind"] == "CronJob"
}

fn is_foreign(object: &Value) -> bool {
    object["metadata"]["labels"]["foreign"].is_string()
}

fn works(kind: Kind, workload: &Value) -> bool {
    match kind {
        Deployment => workload["status"]["availableReplicas"] == 1,
        Job => workload["status"]["ready"] == 1 || (has_ended(workload) && !is_broken(workload)),
        _ => true,
    }
}

fn kind_of(spec: &Value) -> Kind {
    let fields = [("schedule", CronJob), ("command", Job)];
    fields.into_iter().find(|(field, _)| spec[field].is_object()).map_or(Deployment, |(_, kind)| kind)
}

fn is_invalid(spec: &Value) -> bool {
    spec["image"]["tag"] == "a b" || spec["schedule"]["timeZone"].is_string()
}

/// Returns true if the manual says that this workload and that of the spec do not run at once.
fn excludes(spec: &Value, kind: Kind, workload: &Value) -> bool {
    let has_claim = items(&pod_spec(workload)["volumes"]).any(|volume| volume["persistentVolumeClaim"].is_object());
    let are_schedules = kind_of(spec) == CronJob && (kind == CronJob || is_scheduled(workload));
    (are_schedules || (has_claim && spec["workspace"].is_object())) && spec["schedule"]["suspend"] != true
}

impl World {
    fn workloads(&self) -> impl Iterator<Item = (Kind, &Value, Version)> {
        let all = WORKLOADS.into_iter().flat_map(|kind| self.store.all(kind).map(move |it| (kind, it)));
        all.filter_map(|(kind, it)| Some((kind, it, version(it)?)))
    }

    /// A word of the reason why the pod of a workload cannot start.
    fn cause(&self, kind: Kind, workload: &Value) -> Option<&str> {
        let has_user = pod_spec(workload)["securityContext"]["runAsNonRoot"] == true;
        let is_late = |object: &Value| self.store.age(object) >= 300;
        match self.pod_of(workload) {
            _ if kind == CronJob || works(kind, workload) => None,
            Some(pod) if pod["status"]["phase"] == "Failed" => None,
            Some(pod) => {
                let waiting = pod["status"]["containerStatuses"][0]["state"]["waiting"]["reason"].as_str();
                waiting.or(is_late(pod).then_some("pending"))
            }
            None if kind == Deployment => holds(workload, "ReplicaFailure").then_some("forbidden"),
            None => self.pod_denial(has_user).map(|_| "forbidden").or(is_late(workload).then_some("not created")),
        }
    }

    pub(super) fn begin_pass(&mut self) {
        self.ledger.worked_in_pass.clear();
        self.ledger.stuck_in_pass.clear();
        self.ledger.has_resumed_in_pass = false;
        self.note_facts();
    }

    pub(super) fn note_facts(&mut self) {
        let mut ledger = std::mem::take(&mut self.ledger);
        for (kind, workload, version) in self.workloads() {
            if kind == Job && self.cause(kind, workload).is_some() {
                ledger.stuck_in_pass.insert(uid(workload).to_owned());
            }
            if works(kind, workload) && !is_scheduled(workload) {
                ledger.succeeded.extend(holds(workload, "Complete").then(|| version.clone()));
                ledger.proven.insert(uid(workload).to_owned());
                ledger.worked.insert(version.clone());
                ledger.worked_in_pass.insert(version);
            }
        }
        ledger.shown.extend(self.store.all(LoomAgent).filter(|it| it["status"]["run"].is_object()).map(observed));
        self.ledger = ledger;
    }

    /// Judges a request that the server will accept. `agent` is the agent as the pass has read it.
    pub(super) fn judge_request(&mut self, agent: &Value, kind: Kind, request: Request<'_>) -> Result<(), String> {
        let (target, patch) = match request {
            Request::Get(_) | Request::List(_) => {
                promise!(4, kind != Secret, "the operator reads the content of a Secret");
                return Ok(());
            }
            Request::Metadata(_) | Request::Validate(_) => return Ok(()),
            Request::Create(object) => return self.judge_creation(agent, kind, object),
            Request::Patch(name, patch) => (name, Some(patch)),
            Request::Delete(name, _) => (name, None),
        };
        promise!(4, target.starts_with(name(agent)), "a pass for {} changes {target}", name(agent));
        let Some(object) = self.store.get(kind, target).cloned() else { return Ok(()) };
        let expected = match request {
            Request::Delete(_, version) => version,
            _ => patch.and_then(|patch| patch["metadata"]["resourceVersion"].as_str()),
        };
        if expected.is_some_and(|version| object["metadata"]["resourceVersion"] != version) {
            return Ok(());
        }
        promise!(4, !is_foreign(&object), "the operator changes somebody else's {kind} {target}");
        match patch {
            None if kind == ConfigMap => {
                let is_used = WORKLOADS.iter().any(|kind| {
                    self.store
                        .get(*kind, target)
                        .is_some_and(|it| works(*kind, it) && !has_ended(it) && !is_foreign(it))
                });
                promise!(2, !is_used, "the ConfigMap of the working {target} is deleted");
            }
            None => self.judge_removal(agent, kind, &object)?,
            Some(patch) if is_idle(patch) => {
                let is_reversible =
                    kind != Job && excludes(&agent["spec"], kind, &object) && !is_invalid(&agent["spec"]);
                if !is_reversible && works(kind, &object) {
                    self.judge_loss(kind, &object)?;
                }
                self.ledger.stopped.insert(uid(&object).to_owned());
            }
            Some(patch) if patch.get("spec").is_some() => {
                self.ledger.stopped.remove(uid(&object));
                self.ledger.has_resumed_in_pass = true;
            }
            Some(_) => {}
        }
        Ok(())
    }

    fn judge_creation(&mut self, agent: &Value, kind: Kind, object: &Value) -> Result<(), String> {
        let child = name(object);
        promise!(4, child.starts_with(name(agent)) && kind != Pod, "a pass for {} creates {child}", name(agent));
        if !WORKLOADS.contains(&kind) || self.store.get(kind, child).is_some() {
            return Ok(());
        }
        let is_genuine = self.store.get(ConfigMap, child).is_none_or(|config| !is_foreign(config));
        promise!(4, is_genuine, "{child} mounts somebody else's configuration");
        promise!(1, kind != Job || self.ledger.commands.insert(current(agent)), "the command {child} runs twice");
        // The manual's limit: a second operator may resume what this pass has just paused.
        let is_current = self.store.get(LoomAgent, name(agent)).is_some_and(|stored| current(stored) == current(agent));
        if is_current && !self.ledger.has_resumed_in_pass {
            for (kind, other, _) in self.workloads().filter(|(.., version)| version.0 == uid(agent)) {
                let is_live = !has_ended(other) && !is_idle(other);
                promise!(
                    1,
                    !is_live || !excludes(&agent["spec"], kind, other),
                    "{child} overlaps with {}",
                    name(other)
                );
            }
        }
        Ok(())
    }

    fn judge_removal(&self, agent: &Value, kind: Kind, object: &Value) -> Result<(), String> {
        let successor = children::name(name(agent), uid(agent), current(agent).1);
        for job in self.store.all(Job).filter(|job| owner(job)["uid"] == uid(object)) {
            self.judge_loss(Job, job)?;
            let has_heir = self.store.get(CronJob, &successor).is_some();
            promise!(1, !has_heir || !has_ended(job), "an update of the schedule erases the Job {}", name(job));
        }
        self.judge_loss(kind, object)
    }

    /// Judges the end of a workload for good.
    fn judge_loss(&self, kind: Kind, object: &Value) -> Result<(), String> {
        let (ledger, name) = (&self.ledger, name(object));
        let own = version(object).expect("a child");
        if has_ended(object) {
            promise!(1, self.is_reported(object), "the Job {name} is deleted, and its end was never reported");
        } else if is_scheduled(object) {
            let is_stuck = !works(Job, object) && ledger.stuck_in_pass.contains(uid(object));
            promise!(1, is_stuck, "the scheduled run {name} is interrupted");
        } else if kind != CronJob && works(kind, object) {
            promise!(
                2,
                has_later(&ledger.worked_in_pass, &own),
                "the working {kind} {name} goes before a successor works"
            );
        } else if ledger.proven.contains(uid(object)) {
            // It is a schedule, or a server that has crashed or is paused.
            let has_rival =
                kind == Deployment && ledger.worked_in_pass.iter().any(|other| other.0 == own.0 && *other != own);
            let was_given_up = kind == Deployment
                && ledger.stopped.contains(uid(object))
                && self
                    .workloads()
                    .any(|(_, _, other)| other.0 == own.0 && other.1 < own.1 && ledger.worked.contains(&other));
            promise!(
                2,
                has_rival || was_given_up || has_later(&ledger.worked, &own),
                "the {kind} {name} goes, and no successor has worked"
            );
        }
        Ok(())
    }

    fn is_reported(&self, job: &Value) -> bool {
        let words = format!("`{}` ended", name(job));
        let is_shown = !is_scheduled(job) && version(job).is_some_and(|it| self.ledger.shown.contains(&it));
        is_shown || self.store.all(Event).any(|event| text(&event["message"]).contains(&words))
    }

    /// Judges an agent for which the operator has nothing left to do. `has_waited` is true after [`LONG_SECONDS`].
    pub(super) fn judge_rest(&self, agent: &Value, has_waited: bool) -> Result<(), String> {
        let (spec, now) = (&agent["spec"], current(agent));
        let kind = kind_of(spec);
        let child = children::name(name(agent), &now.0, now.1);
        let workload = self.store.get(kind, &child).filter(|it| !is_foreign(it));
        let earlier: Vec<_> =
            self.workloads().filter(|(.., version)| version.0 == now.0 && version.1 < now.1).collect();
        for (_, job, _) in self.workloads().filter(|(_, job, version)| has_ended(job) && version.0 == now.0) {
            promise!(1, self.is_reported(job), "the end of the Job {} is not reported", name(job));
        }
        self.judge_status(agent, workload, has_waited)?;

        let has_user = agent["metadata"]["annotations"]["pod.loom.beyond10x.dev/user"] == "1000";
        let is_taken = [kind, ConfigMap].iter().any(|kind| self.store.get(*kind, &child).is_some_and(is_foreign));
        let has_pod = self.pod_denial(has_user).is_none() && (spec["secretRef"].is_null() || self.has_secret());
        let is_due = !is_invalid(spec)
            && !is_taken
            && !self.is_frozen
            && !self.ledger.commands.contains(&now)
            && (has_pod || spec["schedule"]["suspend"] == true);
        let waits_for_a_run =
            earlier.iter().any(|(kind, job, _)| *kind == Job && !has_ended(job) && excludes(spec, Job, job));
        promise!(
            2,
            workload.is_some() || !is_due || waits_for_a_run,
            "nothing prevents {child}, but it is not created"
        );

        let is_hopeful =
            |it: &Value| !is_idle(it) && !has_ended(it) && (!has_waited || self.store.age(it) < LONG_SECONDS);
        let may_displace = workload.map_or(is_due && waits_for_a_run, is_hopeful);
        let is_replaced = workload.is_some_and(|it| works(kind, it));
        for (kind, other, version) in earlier {
            let is_down = self.ledger.stopped.contains(uid(other)) && !has_later(&self.ledger.worked, &version);
            promise!(2, !is_down || may_displace, "{} does not come back", name(other));
            let is_live = !is_idle(other) && !is_scheduled(other);
            promise!(2, !is_live || !is_replaced, "the {kind} {} outlives its replacement", name(other));
        }
        Ok(())
    }

    fn judge_status(&self, agent: &Value, workload: Option<&Value>, has_waited: bool) -> Result<(), String> {
        let (spec, status) = (&agent["spec"], &agent["status"]);
        let (kind, ready) = (kind_of(spec), condition(status, "Ready"));
        promise!(3, observed(agent) == current(agent), "the status is out of date: {status}");
        promise!(3, status["state"] != "Refused" || is_invalid(spec), "a spec that can run is refused: {ready}");
        let runs = || self.store.all(Job).filter(|job| workload.is_some_and(|it| owner(job)["uid"] == uid(it)));
        let lacks_secret = spec["secretRef"].is_object() && !self.has_secret() && spec["schedule"]["suspend"] == false;
        let (may_be_ready, must_be_ready) = match (kind, workload) {
            (Job, None) => (self.ledger.succeeded.contains(&current(agent)), false),
            (_, None) => (false, false),
            (Job, Some(job)) => {
                (holds(job, "Complete"), holds(job, "Complete") && status["run"]["reason"] != "JobDeleted")
            }
            (Deployment, Some(deployment)) => (works(kind, deployment), works(kind, deployment)),
            _ => (!(has_waited && lacks_secret), !lacks_secret && runs().all(|job| works(Job, job) || has_ended(job))),
        };
        promise!(
            3,
            if ready["status"] == "True" { may_be_ready } else { !must_be_ready },
            "`Ready` is untrue: {ready}"
        );
        let starting = workload.map(|it| (kind, it)).into_iter().chain(runs().map(|job| (Job, job)));
        for (kind, it) in starting.filter(|(_, it)| has_waited && !is_idle(it) && self.store.age(it) >= LONG_SECONDS) {
            if let Some(cause) = self.cause(kind, it) {
                let is_named = ready["status"] == "False" && text(&ready["message"]).contains(cause);
                promise!(3, is_named, "the pod of {} cannot start ({cause}), but `Ready` is {ready}", name(it));
                let is_warning = |event: &Value| event["type"] == "Warning" && event["message"] == ready["message"];
                promise!(3, self.store.all(Event).any(is_warning), "no event says {ready}");
            }
        }
        Ok(())
    }
}
