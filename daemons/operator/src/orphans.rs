//! Finds *orphans*: the workloads that an earlier agent of the same name has left, as after
//! `kubectl delete --cascade=orphan`. They are no children of this agent, so the operator changes none of them.

use crate::api::{ApiError, Kind, Server, items};
use crate::children::{self, AGENT};
use crate::observe::has_ended;
use crate::reconcile::Pass;
use crate::status::Notice;
use crate::succession::Needs;
use crate::survey::needs_of;
use crate::watch::Watched;
use kube::ResourceExt;
use selvedge_model::loom_agent::LoomAgentSpec;
use serde_json::Value;

impl<S: Server> Pass<'_, S> {
    /// Warns about each orphan.
    pub(crate) async fn report_orphans(&self) {
        for (kind, orphan) in self.possible_orphans().filter(|(_, it)| it.owner_references().is_empty()) {
            let message = format!("the {kind} `{}` is left from an earlier agent: delete it", orphan.name_any());
            self.warn("ForeignChild", message).await;
        }
    }

    /// Finds an orphan that must not run at the same time as the workload of this spec.
    pub(crate) async fn rival_orphan(&self, spec: &LoomAgentSpec) -> Result<Option<Notice>, ApiError> {
        if children::is_suspended(spec) {
            return Ok(None);
        }

        for (kind, cached) in self.possible_orphans() {
            // The cache may still show the owner.
            let name = cached.name_any();
            let Some(workload) = self.namespace.get::<Value>(kind, &name).await? else { continue };
            let is_orphan = items(&workload["metadata"]["ownerReferences"]).next().is_none();
            let is_live = !children::is_idle(&workload) && !has_ended(&workload);

            let claim = children::claim_of(&workload).map(str::to_owned);
            let needs = Needs { is_scheduled: kind == Kind::CronJob, claim };
            if is_orphan && is_live && needs.exclude(&needs_of(spec)) {
                let message = format!(
                    "the {kind} `{name}` is left from an earlier agent, and both cannot run at once: delete it"
                );
                return Ok(Some(Notice::new("ForeignChild", message)));
            }
        }
        Ok(None)
    }

    /// The cached workloads whose annotation names the agent, and that belong neither to it nor to a `CronJob`.
    fn possible_orphans(&self) -> impl Iterator<Item = (Kind, &Watched)> {
        let agent = &self.agent.metadata;
        let cached = self.context.cached.iter().map(|(kind, it)| (*kind, &**it));
        cached.filter(|(kind, it)| {
            *kind != Kind::ConfigMap
                && it.metadata.deletion_timestamp.is_none()
                && it.annotations().get(AGENT) == Some(&agent.name)
                && it.owner_references().iter().all(|owner| owner.kind == "LoomAgent" && owner.uid != agent.uid)
        })
    }
}
