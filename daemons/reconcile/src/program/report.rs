//! Logs each round.

use crate::docker::DockerError;
use crate::program::options::Options;
use crate::program::status::Status;
use crate::{Agent, DesiredState, Plan, Policy, Round, RoundError, WorkloadSpec};
use std::collections::BTreeSet;
use std::env;
use tracing::{error, info, warn};

/// Logs rounds.
pub(crate) struct Reporter<'a> {
    options: &'a Options,
    pub(crate) status: Status,
}

impl<'a> Reporter<'a> {
    pub(crate) fn new(options: &'a Options, status: Status) -> Self {
        Self { options, status }
    }

    /// Logs the plan before it is carried out, so that the log of a killed agent shows its last round.
    pub(crate) fn planned(&self, plan: &Plan) {
        for step in &plan.steps {
            let container = step.container.as_ref().map(tracing::field::display);
            info!(action = %step.action, workload = %step.workload, replica = step.replica, container, "planned");
        }
    }

    /// Logs the result of a round.
    pub(crate) fn ended(
        &self,
        desired: &DesiredState,
        agent: &Agent,
        round: &Round<DockerError>,
        warnings: &BTreeSet<String>,
    ) {
        let policy: Policy = self.options.policy;
        warnings.iter().for_each(|warning| warn!("{warning}"));
        desired.distinct().for_each(|spec| self.without_effect(spec));

        let remarks = policy.remarks(desired, &round.listed, agent.memory());
        for remark in &remarks {
            if remark.is_problem { warn!("{remark}") } else { info!("{remark}") }
        }

        let problems = policy.differences(desired, &round.listed);
        let steps = round.plan.steps.len();
        let applied = agent.applied().map(tracing::field::display);
        match &round.result {
            Ok(()) if agent.has_converged(desired, round) => info!(steps, applied, "converged"),
            Ok(()) if steps == 0 => info!(steps, applied, problems, "not yet as desired"),
            Ok(()) => info!(steps, applied, "this round did everything possible; the next one continues"),
            Err(error @ RoundError::List(_)) => error!(%error, "not converged"),
            Err(RoundError::Apply(failures)) => {
                for failure in failures.as_slice() {
                    if failure.error.is_in_progress() {
                        info!("{failure}");
                    } else {
                        error!(error = %failure, "not converged");
                    }
                }
            }
        }

        self.status.note(desired, round, problems);
    }

    /// Warns about settings of a workload that have no effect on this host.
    fn without_effect(&self, spec: &WorkloadSpec) {
        for name in spec.env.iter().filter(|variable| !variable.contains('=') && env::var_os(&***variable).is_none()) {
            warn!(
                "{}: the agent has no environment variable `{name}` to pass on: write `{name}=value`, or set it",
                spec.id
            );
        }
        if !spec.hostnames.is_empty() && !self.options.has_names() {
            warn!(
                "{}: `hostnames` have no effect: they need a --network of your own (`docker network create`)",
                spec.id
            );
        }
    }
}
