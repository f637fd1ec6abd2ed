//! Reconciles one agent. A pass executes at most three commands (apply, check, one observation) and stores the result.

use crate::agent::{Agent, Unreadable};
use crate::api::{ApiError, Kind, Namespace, condition};
use crate::children::{RECORDED, is_controlled_by, workload_kind};
use crate::decide::{self, Observed};
use crate::events::fingerprint;
use crate::observe::{availability, run_end};
use crate::operator::{Memory, Operator};
use crate::provision::ProvisionError;
use crate::status::{self, Notice, Progress};
use kube::ResourceExt;
use selvedge_model::loom_agent::{
    AnyLoomAgent, DeploymentAvailability, LastRun, LoomAgentSpec, LoomAgentState, ObserveRun, ResourceName, RunPhase,
};
use serde::de::IgnoredAny;
use serde_json::{Value, json};

/// The reason of a run whose Job was deleted before it ended.
const JOB_DELETED: &str = "JobDeleted";

/// The result of a pass.
pub(crate) enum Reconciled {
    /// Nothing is left to do until a watch reports a change.
    Done,
    /// The agent waits for something that no watch reports.
    Waiting,
}

/// One reconciliation of one agent.
pub(crate) struct Pass<'a> {
    pub(crate) operator: &'a Operator,
    pub(crate) namespace: Namespace,
    pub(crate) agent: Agent,
    pub(crate) row: AnyLoomAgent,
    pub(crate) progress: Progress,
    memory: &'a mut Memory,
    /// The name and the end of the schedule's Job that this pass records.
    scheduled_run: Option<(String, LastRun)>,
}

/// Reads an agent and its children from the API server, and brings both up to date.
pub(crate) async fn reconcile(
    operator: &Operator,
    namespace: Namespace,
    name: &str,
    memory: &mut Memory,
) -> Result<Reconciled, ApiError> {
    let agent = namespace.get::<Agent>(Kind::LoomAgent, name).await?;
    // The start of a deletion increases the generation, although the spec is the same.
    let Some(agent) = agent.filter(|agent| agent.metadata.deletion_timestamp.is_none()) else {
        return Ok(Reconciled::Done);
    };
    let progress = Progress { is_provisioned: status::is_provisioned(&agent), ..Progress::default() };
    Pass { operator, namespace, row: pending(&agent), agent, progress, memory, scheduled_run: None }.run().await
}

fn pending(agent: &Agent) -> AnyLoomAgent {
    decide::applied(None, &ResourceName::new(agent.metadata.name.as_str()), agent.metadata.generation)
}

impl Pass<'_> {
    async fn run(mut self) -> Result<Reconciled, ApiError> {
        let (observed, generation) = (self.agent.observed_generation(), self.agent.metadata.generation);
        if observed > generation {
            self.discard_row(&format!("it names generation {observed}, but the spec has generation {generation}"))
                .await;
            // The CRD does not let the observed generation decrease within a status.
            self.patch_status(json!({ "op": "remove", "path": "/status" })).await?;
        }
        let spec = match self.agent.spec() {
            Ok(spec) => Ok(spec),
            Err(Unreadable::Invalid(error)) => Err(format!("the spec cannot be read: {error}")),
            Err(Unreadable::Newer(error)) => return self.leave_to_newer_operator("spec", &error).await,
        };
        match self.agent.row() {
            Ok(row) if observed < generation => {
                self.row = decide::applied(Some(row), self.row.row().name(), generation);
            }
            _ if observed != generation => {}
            Ok(row) if !status::is_edited(&self.agent.status, row.row()) => self.row = row,
            Ok(_) => self.discard_row("its fields contradict its conditions").await,
            Err(Unreadable::Invalid(error)) => self.discard_row(&error).await,
            Err(Unreadable::Newer(error)) => return self.leave_to_newer_operator("status", &error).await,
        }
        match &spec {
            Ok(spec) => self.advance(spec).await?,
            Err(error) => self.refuse(error),
        }
        self.store().await?;
        self.mark_scheduled_run().await?;
        self.clean_up(spec.as_ref().ok()).await?;
        Ok(if self.progress.obstacle.is_some() { Reconciled::Waiting } else { Reconciled::Done })
    }

    /// Reports an agent without refusing it, because a refusal would bind a newer operator too.
    async fn leave_to_newer_operator(mut self, part: &str, error: &str) -> Result<Reconciled, ApiError> {
        let notice = Notice::new("UnknownField", format!("the {part} needs a newer operator: {error}"));
        self.publish(&notice, true, "").await;
        if self.agent.observed_generation() != self.agent.metadata.generation {
            self.progress.obstacle = Some(notice);
            self.store().await?;
        }
        Ok(Reconciled::Waiting)
    }

    /// Starts again from `Pending`. The children stay, so the pass finds the true state and starts nothing twice.
    async fn discard_row(&mut self, cause: &str) {
        let notice = Notice::new("StatusRebuilt", format!("somebody else changed the status: {cause}"));
        self.publish(&notice, true, &self.agent.metadata.resource_version).await;
        self.row = pending(&self.agent);
    }

    async fn advance(&mut self, spec: &LoomAgentSpec) -> Result<(), ApiError> {
        let kind = workload_kind(spec);
        self.progress.workload = Some(kind);
        let found: Option<Value> = self.namespace.get(kind, &self.agent.child_name()).await?;
        let workload = found.as_ref().filter(|child| is_controlled_by(child, &self.agent.metadata.uid));
        self.progress.is_provisioned |= workload.is_some();
        if self.progress.is_provisioned {
            if matches!(self.row, AnyLoomAgent::Refused(_)) || (kind != Kind::Job && self.row.row().run().is_some()) {
                self.discard_row(&format!("its state contradicts the {kind}")).await;
            }
            let observed = self.observe(kind, workload).await?;
            self.record_check(Ok(()));
            if let Some(observed) = observed {
                self.row = decide::observed(self.row.clone(), &observed);
            }
        }
        if matches!(self.row, AnyLoomAgent::Refused(_) | AnyLoomAgent::Completed(_) | AnyLoomAgent::Failed(_)) {
            return Ok(());
        }
        match self.provision(spec, found.as_ref()).await {
            Ok(()) => {
                self.progress.is_provisioned = true;
                self.record_check(Ok(()));
            }
            Err(ProvisionError::Invalid(error)) => self.refuse(&error),
            Err(ProvisionError::Obstacle(notice)) => self.progress.obstacle = Some(notice),
            Err(ProvisionError::Api(error)) => return Err(error),
        }
        Ok(())
    }

    fn record_check(&mut self, result: Result<(), String>) {
        if let AnyLoomAgent::Pending(agent) = &self.row {
            self.row = decide::checked(agent.clone(), self.agent.variant(), result);
        }
    }

    fn refuse(&mut self, error: &str) {
        let notice = Notice::new("CheckFailed", error);
        self.record_check(Err(notice.message.clone()));
        // No move leads from a passed check to `Refused`.
        if matches!(self.row, AnyLoomAgent::Running(_) | AnyLoomAgent::Degraded(_)) {
            self.progress.obstacle = Some(notice);
        }
    }

    /// Observes the workload, which is `None` if somebody has deleted it.
    async fn observe(&mut self, kind: Kind, workload: Option<&Value>) -> Result<Option<Observed>, ApiError> {
        let name = self.row.row().name().clone();
        let run = |LastRun { phase, exit_code, finished_at, reason }| {
            Observed::Run(ObserveRun { name, phase, exit_code, finished_at, reason })
        };
        Ok(match (kind, workload) {
            (Kind::Deployment, Some(deployment)) => {
                availability(deployment, self.row.row().deployment().is_some()).map(Observed::Deployment)
            }
            (Kind::Deployment, None) => Some(Observed::Deployment(DeploymentAvailability::Unavailable)),
            (Kind::Job, Some(job)) => {
                let end = run_end(&self.namespace, job).await?;
                if self.contradicts(end.as_ref()) {
                    self.discard_row("its run contradicts the Job").await;
                }
                end.map(run)
            }
            // The program may have had effects already, so the operator does not start it again.
            (Kind::Job, None) => {
                let (finished_at, reason) = (status::now().parse().ok(), Some(JOB_DELETED.to_owned()));
                Some(run(LastRun { phase: RunPhase::Failed, exit_code: None, finished_at, reason }))
            }
            (_, Some(cron_job)) => self.next_scheduled_run(cron_job).await?.map(Observed::ScheduledRun),
            (_, None) => None,
        })
    }

    /// Returns true if the row records another end than the Job has.
    fn contradicts(&self, end: Option<&LastRun>) -> bool {
        let recorded = self.row.row().run().filter(|run| run.reason.as_deref() != Some(JOB_DELETED));
        recorded.is_some_and(|recorded| {
            end.is_none_or(|end| {
                (end.phase == RunPhase::Succeeded) != matches!(self.row, AnyLoomAgent::Completed(_))
                    || end.exit_code.zip(recorded.exit_code).is_some_and(|(real, stored)| real != stored)
            })
        })
    }

    /// Finds the earliest end that is not recorded yet. Marking its Job causes the pass for the next one.
    async fn next_scheduled_run(&mut self, cron_job: &Value) -> Result<Option<LastRun>, ApiError> {
        let uid = cron_job["metadata"]["uid"].as_str().unwrap_or_default();
        let last = self.row.row().last_run().cloned();
        let (mut recorded, mut unrecorded) = (Vec::new(), Vec::new());
        for (kind, cached) in self.operator.caches.related(&self.namespace.name, &self.agent.metadata.name) {
            // A rebuilt row needs the recorded runs again.
            let is_needed = last.is_none() || !cached.annotations().contains_key(RECORDED);
            if kind == Kind::Job
                && is_needed
                && cached.is_owned_by(uid)
                && let Some(job) = self.namespace.get::<Value>(kind, &cached.name_any()).await?
                && let Some(end) = run_end(&self.namespace, &job).await?
            {
                match job["metadata"]["annotations"].get(RECORDED) {
                    Some(_) => recorded.push(end),
                    None => unrecorded.push((cached.name_any(), end)),
                }
            }
        }
        self.scheduled_run = unrecorded.into_iter().min_by_key(|(name, end)| (end.finished_at, name.clone()));
        let last = last.or_else(|| recorded.into_iter().max_by_key(|end| end.finished_at));
        let next = self.scheduled_run.as_ref().map(|(_, end)| end.clone());
        // A run that is reported late gets its event, but does not replace a later one.
        Ok(last.into_iter().chain(next).max_by_key(|end| end.finished_at))
    }

    async fn mark_scheduled_run(&self) -> Result<(), ApiError> {
        let Some((job, end)) = &self.scheduled_run else { return Ok(()) };
        let has_failed = end.phase == RunPhase::Failed;
        let reason = if has_failed { "ScheduledRunFailed" } else { "ScheduledRunSucceeded" };
        let code = end.exit_code.map_or("an unknown exit code".to_owned(), |code| format!("exit code {code}"));
        self.publish(&Notice::new(reason, format!("the Job `{job}` ended with {code}")), has_failed, "").await;
        let mark = json!({ "metadata": { "annotations": { RECORDED: "true" } } });
        self.namespace.patch::<IgnoredAny>(Kind::Job, job, &mark).await.map(drop)
    }

    /// Writes the status if it has changed, and publishes a change of the condition `Ready`.
    async fn store(&mut self) -> Result<(), ApiError> {
        let (before, state) = (&self.agent.status, self.row.row().state());
        let after = status::status(before, self.row.row(), &self.progress);
        let written = Some(fingerprint(after.to_string()));
        self.memory.state = Some(state);
        // Two versions would otherwise replace each other's wording forever.
        let is_reworded =
            self.memory.status == written && status::without_wording(before) == status::without_wording(&after);
        if *before != after && !is_reworded {
            let is_news = condition(before, "Ready") != condition(&after, "Ready");
            self.patch_status(json!({ "op": "add", "path": "/status", "value": after })).await?;
            if is_news {
                let is_waiting = self.progress.obstacle.is_some();
                let is_warning = is_waiting || !matches!(state, LoomAgentState::Running | LoomAgentState::Completed);
                let occasion = if is_waiting { "" } else { &self.agent.metadata.resource_version };
                self.publish(&status::summary(self.row.row(), &self.progress).0, is_warning, occasion).await;
            }
        }
        self.memory.status = written;
        Ok(())
    }

    /// Changes the status. The API server reports a conflict if the agent has changed since this pass read it.
    async fn patch_status(&mut self, operation: Value) -> Result<(), ApiError> {
        let metadata = &self.agent.metadata;
        let version =
            json!({ "op": "replace", "path": "/metadata/resourceVersion", "value": metadata.resource_version });
        let (name, patch) = (format!("{}/status", metadata.name), json!([version, operation]));
        let stored = self.namespace.patch::<Agent>(Kind::LoomAgent, &name, &patch).await;
        if let Err(ApiError { code: Some(403 | 422), message }) = &stored {
            self.warn("StatusRefused", format!("apply the manifests of this operator: {message}")).await;
        }
        self.agent.metadata.resource_version = stored?.metadata.resource_version;
        Ok(())
    }
}
