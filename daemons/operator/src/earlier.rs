//! Reads the children of earlier generations, and executes the steps that [`plan`] returns for them.

use crate::api::{ApiError, Kind, Request, Server, items};
use crate::children::{self, CAUSE, GENERATION, RECORDED, STOPPED, UID, is_controlled_by, pod_template, workload_kind};
use crate::observe::{Start, has_been_available, has_ended, serves};
use crate::reconcile::Pass;
use crate::status::Notice;
use crate::succession::{Earlier, Health, Role, Step, Stop, Successor, plan};
use crate::watch::Watched;
use kube::ResourceExt;
use selvedge_model::loom_agent::LoomAgentSpec;
use serde::de::IgnoredAny;
use serde_json::{Value, json};

/// The workloads of earlier generations, as the API server has them now.
#[derive(Default)]
struct Survey {
    workloads: Vec<Earlier>,
    /// The object of each workload.
    objects: Vec<(Kind, Value)>,
    /// The Jobs of earlier schedules whose ends are reported.
    history: Vec<Value>,
}

/// The time that a successor gets before the workload that was paused for it comes back, if its pod cannot start. It
/// covers the termination of the earlier pod, and moving a volume to another node.
const SECONDS_IF_STUCK: i64 = 120;

impl<S: Server> Pass<'_, S> {
    /// Stops what must not run at the same time as the successor. Returns the reason if the successor has to wait.
    pub(crate) async fn make_way(&self, spec: &LoomAgentSpec) -> Result<Option<Notice>, ApiError> {
        if self.agent.metadata.generation == 1 {
            return Ok(None);
        }
        let mut survey = self.survey(Some(spec)).await?;
        // A server is paused only after the runs have gone, and a schedule may start a run just before it is paused.
        for _ in 0..2 {
            if !survey.workloads.iter().any(Earlier::blocks) || !self.execute(Successor::Starting, &survey).await? {
                break;
            }
            survey = self.survey(Some(spec)).await?;
        }
        let blocking = survey.workloads.iter().zip(&survey.objects).filter(|(it, _)| it.blocks());
        Ok(blocking.max_by_key(|(it, _)| it.is_run()).map(|(_, (kind, object))| {
            let name = children::name_of(object);
            Notice::new("EarlierRunActive", format!("the {kind} `{name}` has to end first: wait, or delete it"))
        }))
    }

    /// Removes what the successor has made needless, and brings back what a failed successor has displaced.
    pub(crate) async fn clean_up(&mut self, spec: Option<&LoomAgentSpec>) -> Result<(), ApiError> {
        let earlier = self.cached_earlier().await;
        if earlier.is_empty() {
            return Ok(());
        }
        let survey = self.survey(spec).await?;
        if survey.workloads.iter().any(|it| it.stop == Some(Stop::Paused)) && self.give_up_if_late().await? {
            self.successor = Successor::Absent;
        }
        self.execute(self.successor, &survey).await?;
        // No watch reports that a pod cannot start.
        self.is_starting |= survey.workloads.iter().any(|it| it.health == Health::Starting);
        for (kind, name, generation) in earlier {
            if kind == Kind::ConfigMap && survey.workloads.iter().all(|it| it.generation != generation) {
                self.namespace.delete(kind, &name).await?;
            }
        }
        Ok(())
    }

    /// Lists the cached children of earlier generations, and reports workloads that only look like children.
    async fn cached_earlier(&self) -> Vec<(Kind, String, i64)> {
        let agent = &self.agent.metadata;
        let mut earlier = Vec::new();
        for (kind, child) in self.context.cached {
            let name = child.name_any();
            match self.generation_of(child) {
                _ if child.metadata.deletion_timestamp.is_some() => {}
                Some(generation) if generation < agent.generation => earlier.push((*kind, name, generation)),
                None if name == agent.name || child.is_owned_by(&agent.uid) => {
                    let message = format!("the operator did not create the {kind} `{name}`, and ignores it");
                    self.warn("ForeignChild", message).await;
                }
                _ => {}
            }
        }
        earlier
    }

    /// The generation for which an operator created this child; `None` if it is no child of the agent.
    fn generation_of(&self, child: &Watched) -> Option<i64> {
        let generation = child.annotations().get(GENERATION)?.parse().ok()?;
        let is_child = child.name_any() == self.agent.child_name_of(generation);
        (is_child && child.is_owned_by(&self.agent.metadata.uid)).then_some(generation)
    }

    /// Reads the workloads from the API server: a cache may not have a run that has just begun.
    async fn survey(&self, spec: Option<&LoomAgentSpec>) -> Result<Survey, ApiError> {
        let agent = &self.agent.metadata;
        let mut survey = Survey::default();
        let mut schedules: Vec<(String, i64)> = Vec::new();
        // Jobs are read after their schedules, so a schedule that is seen suspended has no further Jobs.
        for (kind, role) in
            [(Kind::Deployment, Role::Server), (Kind::CronJob, Role::Schedule), (Kind::Job, Role::Command)]
        {
            let is_unknown = self.progress.workload == Some(kind) && self.workload.is_none();
            for object in self.namespace.list(kind, &format!("{UID}={}", agent.uid)).await? {
                let schedule = schedules.iter().find(|(uid, _)| is_controlled_by(&object, uid));
                let (role, generation) = match (schedule, self.agent.generation_of(&object)) {
                    _ if !object["metadata"]["deletionTimestamp"].is_null() => continue,
                    (Some((_, generation)), _) if kind == Kind::Job => (Role::ScheduledRun, *generation),
                    (_, Some(generation)) if generation < agent.generation => (role, generation),
                    // Another operator is ahead of this pass, and the two must not undo each other's steps.
                    (_, Some(generation)) if generation > agent.generation || is_unknown => {
                        return Err(ApiError::outdated());
                    }
                    _ => continue,
                };
                if role == Role::Schedule {
                    schedules.push((children::uid_of(&object).to_owned(), generation));
                }
                if role == Role::ScheduledRun && object["metadata"]["annotations"].get(RECORDED).is_some() {
                    survey.history.push(object);
                    continue;
                }
                let stop = children::stop_of(&object);
                survey.workloads.push(Earlier {
                    role,
                    generation,
                    health: self.health(kind, &object, stop).await?,
                    stop,
                    is_idle: object["spec"]["suspend"] == true || object["spec"]["replicas"] == 0,
                    conflicts: spec.is_some_and(|spec| conflicts(spec, role, pod_template(&object))),
                });
                survey.objects.push((kind, object));
            }
        }
        Ok(survey)
    }

    async fn health(&self, kind: Kind, object: &Value, stop: Option<Stop>) -> Result<Health, ApiError> {
        Ok(match kind {
            Kind::CronJob => Health::Working,
            Kind::Job if has_ended(object) => Health::Ended,
            Kind::Deployment if stop.is_some() => Health::Interrupted,
            Kind::Deployment if serves(object) => Health::Working,
            Kind::Deployment if has_been_available(object) => Health::Interrupted,
            _ => match self.start(kind, object).await? {
                Start::Done => Health::Working,
                Start::Pending => Health::Starting,
                Start::Stuck(_) => Health::Stuck,
            },
        })
    }

    /// Executes the plan. Returns false if it has no step.
    async fn execute(&self, successor: Successor, survey: &Survey) -> Result<bool, ApiError> {
        let steps = plan(successor, &survey.workloads).into_iter().zip(&survey.objects);
        let mut steps: Vec<_> = steps.filter_map(|(step, object)| Some((step?, object))).collect();
        // Nothing starts again before its rivals have gone.
        steps.sort_by_key(|(step, _)| *step == Step::Resume);
        for &(step, &(kind, ref object)) in &steps {
            match step {
                Step::Stop(stop) => self.set_stop(kind, object, Some(stop), None).await?,
                Step::Resume => self.set_stop(kind, object, None, None).await?,
                Step::Record => self.record_scheduled_run(object).await?,
                Step::Delete => self.remove(kind, object, &survey.history).await?,
            }
        }
        Ok(!steps.is_empty())
    }

    /// Deletes a workload, unless it has changed since it was read.
    async fn remove(&self, kind: Kind, object: &Value, history: &[Value]) -> Result<(), ApiError> {
        let name = children::name_of(object);
        if kind == Kind::Job && has_ended(object) {
            self.report_earlier_command(object).await?;
        }
        if let Some((Kind::CronJob, heir)) = &self.workload {
            // The successor inherits the finished Jobs and their logs, and its history limits remove them in time.
            let owner = json!({ "apiVersion": "batch/v1", "kind": "CronJob", "controller": true, "name": children::name_of(heir), "uid": children::uid_of(heir) });
            let patch = json!({ "metadata": { "ownerReferences": [owner] } });
            for job in history.iter().filter(|job| is_controlled_by(job, children::uid_of(object))) {
                self.namespace.patch::<IgnoredAny>(Kind::Job, children::name_of(job), &patch).await?;
            }
        }
        let version = object["metadata"]["resourceVersion"].as_str();
        self.namespace.send::<IgnoredAny>(kind, Request::Delete(name, version)).await?;
        if kind == Kind::Job && !has_ended(object) {
            let notice =
                Notice::new("RunReplaced", format!("the Job `{name}` gave way to a later spec before its end"));
            self.publish_end(children::uid_of(object), &notice, true).await?;
        }
        Ok(())
    }

    /// Stops a workload or starts it again, unless it has changed since it was read.
    async fn set_stop(
        &self,
        kind: Kind,
        object: &Value,
        stop: Option<Stop>,
        cause: Option<&str>,
    ) -> Result<(), ApiError> {
        let name = children::name_of(object);
        let annotations = json!({ STOPPED: stop.map(children::stop_text), CAUSE: cause });
        let patch = json!({
            "metadata": { "resourceVersion": object["metadata"]["resourceVersion"], "annotations": annotations },
            "spec": match kind {
                Kind::Deployment => json!({ "replicas": u8::from(stop.is_none()) }),
                _ => json!({ "suspend": stop.is_some() }),
            },
        });
        self.namespace.patch::<IgnoredAny>(kind, name, &patch).await?;
        let notice = match stop {
            Some(Stop::Retired) => return Ok(()),
            Some(Stop::Paused) => Notice::new("ChildPaused", format!("paused the {kind} `{name}` for its successor")),
            None => Notice::new("ChildResumed", format!("started the {kind} `{name}` again")),
        };
        self.publish(&notice, false, &self.agent.metadata.resource_version).await;
        Ok(())
    }

    /// Stops a successor that has had its time. Returns true if it did so.
    async fn give_up_if_late(&self) -> Result<bool, ApiError> {
        let Some((kind, object)) = self.workload.as_ref().filter(|_| self.successor == Successor::Starting) else {
            return Ok(false);
        };
        let deadline = object["spec"]["progressDeadlineSeconds"].as_i64().unwrap_or(children::PROGRESS_SECONDS.into());
        let (seconds, cause) = match &self.progress.obstacle {
            Some(obstacle) => (SECONDS_IF_STUCK, obstacle.message.as_str()),
            None => (deadline, "its pod did not become ready in time"),
        };
        let is_late = self.age(object) >= seconds;
        if is_late {
            self.set_stop(*kind, object, Some(Stop::Retired), Some(cause)).await?;
        }
        Ok(is_late)
    }
}

/// Returns true if an earlier workload must not run at the same time as the workload of this spec: both are schedules,
/// which run one Job at a time, or they mount the same claim, which may admit only one pod.
fn conflicts(spec: &LoomAgentSpec, role: Role, template: &Value) -> bool {
    let claim = spec.workspace.as_ref().and_then(|workspace| workspace.claim_name.as_deref());
    let mut claims = items(&template["spec"]["volumes"]).map(|volume| &volume["persistentVolumeClaim"]["claimName"]);
    let share_a_claim = claim.is_some_and(|claim| claims.any(|other| other == claim));
    let are_schedules = workload_kind(spec) == Kind::CronJob && matches!(role, Role::Schedule | Role::ScheduledRun);
    (share_a_claim || are_schedules) && !children::is_suspended(spec)
}
