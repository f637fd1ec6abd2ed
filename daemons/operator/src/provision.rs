//! Creates the children of the current generation, and deletes those of earlier ones.

use crate::api::{ApiError, Kind};
use crate::check::{Reference, check, references};
use crate::children::{self, GENERATION, is_controlled_by, workload_kind};
use crate::reconcile::Pass;
use crate::status::Notice;
use crate::watch::Watched;
use kube::ResourceExt;
use selvedge_model::loom_agent::{DeploymentAvailability, LoomAgentSpec};
use serde_json::Value;

/// The reason why children were not created.
pub(crate) enum ProvisionError {
    /// The spec can never run.
    Invalid(String),
    /// The spec can run as soon as something else in the cluster changes.
    Obstacle(Notice),
    Api(ApiError),
}

impl From<ApiError> for ProvisionError {
    fn from(error: ApiError) -> Self {
        match error.code {
            Some(413 | 422) => Self::Invalid(error.message),
            // A quota, a missing right, or an admission webhook.
            Some(400 | 403 | 500) => obstacle("CreateFailed", error.message),
            _ => Self::Api(error),
        }
    }
}

fn obstacle(reason: &str, message: impl Into<String>) -> ProvisionError {
    ProvisionError::Obstacle(Notice::new(reason, message))
}

impl Pass<'_> {
    /// Creates the missing children. `workload` is the object that has the kind and the name of the workload.
    pub(crate) async fn provision(&self, spec: &LoomAgentSpec, workload: Option<&Value>) -> Result<(), ProvisionError> {
        let (kind, name) = (workload_kind(spec), self.agent.child_name());
        let config_map = self.namespace.metadata(Kind::ConfigMap, &name).await?;
        for (kind, child) in [(Kind::ConfigMap, config_map.as_ref()), (kind, workload)] {
            if child.is_some_and(|child| !is_controlled_by(child, &self.agent.metadata.uid)) {
                return Err(obstacle(
                    "ForeignChild",
                    format!("the {kind} `{name}` belongs to somebody else: delete it"),
                ));
            }
        }
        let mut missing = Vec::new();
        if config_map.is_none() {
            missing.push((Kind::ConfigMap, self.agent.config_map(spec)));
        }
        if workload.is_none() {
            check(spec).map_err(ProvisionError::Invalid)?;
            let workload = self.agent.workload(spec, &self.image(spec)?);
            self.namespace.validate(kind, &workload).await?;
            self.find_references(spec).await?;
            missing.push((kind, workload));
        }
        for (kind, child) in missing {
            self.namespace.create(kind, &child).await?;
            let notice = if self.progress.is_provisioned {
                Notice::new("ChildReplaced", format!("the {kind} `{name}` was deleted: created it again"))
            } else {
                Notice::new("ChildCreated", format!("created the {kind} `{name}`"))
            };
            self.publish(&notice, self.progress.is_provisioned, &self.agent.metadata.resource_version).await;
        }
        Ok(())
    }

    fn image(&self, spec: &LoomAgentSpec) -> Result<String, ProvisionError> {
        let own = spec.image.as_ref().map(|image| format!("{}:{}", image.repository, image.tag));
        let remedy = "image: it is absent: set it, or start the operator with `--agent-image`";
        own.or_else(|| self.operator.settings.agent_image.clone()).ok_or_else(|| obstacle("NoImage", remedy))
    }

    async fn find_references(&self, spec: &LoomAgentSpec) -> Result<(), ProvisionError> {
        for Reference { field, kind, name, key } in references(spec) {
            let found = match key {
                Some(_) => self.namespace.get(kind, name).await?,
                None => self.namespace.metadata(kind, name).await?,
            };
            let problem = match (found, key) {
                (None, _) => "does not exist: create it".to_owned(),
                (Some(map), Some(key)) if map["data"][key].is_null() && map["binaryData"][key].is_null() => {
                    format!("has no key `{key}`: add it")
                }
                _ => continue,
            };
            return Err(obstacle(&format!("Missing{kind}"), format!("{field}: the {kind} `{name}` {problem}")));
        }
        Ok(())
    }

    /// Deletes the children of earlier generations, and reports workloads that only look like children.
    pub(crate) async fn clean_up(&self, spec: Option<&LoomAgentSpec>) -> Result<(), ApiError> {
        let mut earlier = Vec::new();
        for (kind, child) in self.operator.caches.related(&self.namespace.name, &self.agent.metadata.name) {
            let name = child.name_any();
            match self.generation_of(&child) {
                _ if child.metadata.deletion_timestamp.is_some() => {}
                // A later generation is possible: another operator may have read the agent after this one.
                Some(generation) if generation < self.agent.metadata.generation => {
                    earlier.push((kind, name, generation));
                }
                None if name == self.agent.metadata.name || child.is_owned_by(&self.agent.metadata.uid) => {
                    self.warn(
                        "ForeignChild",
                        format!("the operator did not create the {kind} `{name}`, and ignores it"),
                    )
                    .await;
                }
                _ => {}
            }
        }
        // An available Deployment ends all earlier ones, so only the oldest that is left can have been available.
        let servers = earlier.iter().filter(|(kind, ..)| *kind == Kind::Deployment);
        let kept = servers.map(|(.., generation)| *generation).min().filter(|_| self.needs_earlier_server(spec));
        for (kind, name, generation) in earlier {
            if Some(generation) != kept {
                self.namespace.delete(kind, &name).await?;
            }
        }
        Ok(())
    }

    /// The generation for which an operator created this child; `None` if it is no child of the agent.
    fn generation_of(&self, child: &Watched) -> Option<i64> {
        let agent = &self.agent.metadata;
        let generation = child.annotations().get(GENERATION)?.parse().ok()?;
        let has_the_name = child.name_any() == children::name(&agent.name, &agent.uid, generation);
        (has_the_name && child.is_owned_by(&agent.uid)).then_some(generation)
    }

    /// Returns true until the current generation replaces the server of an earlier one.
    fn needs_earlier_server(&self, spec: Option<&LoomAgentSpec>) -> bool {
        let Some(spec) = spec.filter(|_| self.progress.is_provisioned) else { return true };
        let serves = self.row.row().deployment().is_some_and(|it| it.availability == DeploymentAvailability::Available);
        // The new pod may be unable to mount the claim while the old one has it.
        let has_claim = spec.workspace.as_ref().is_some_and(|workspace| workspace.claim_name.is_some());
        workload_kind(spec) == Kind::Deployment && !serves && !has_claim
    }
}
