//! Accepts a request in one step: its allocation, its Operation and its key.

use super::accept::Accepted;
use super::clock::Clock;
use super::core::Host;
use super::journal::Journal;
use super::records::{DeploymentRecord, OperationRecord, Record};
use super::refusal::{Code, Refusal};
use super::request::Request;
use super::spec::Spec;
use selvedge_model::worker_deployment::{
    Command, DeploymentRow, DeploymentState, Outcome, ProposeShare, Uid, WithdrawShare,
};

/// The minimum time for which a key is remembered, in milliseconds: a day (HA-10).
pub(super) const WINDOW: i64 = 24 * 60 * 60 * 1000;

impl<J: Journal, C: Clock> Host<J, C> {
    /// Proposes the allocation of a request, if it has one, and accepts both together. Undoes everything if the request
    /// is rejected.
    pub(super) fn accept(
        &mut self,
        request: &Request<'_>,
        deployment: &Uid,
        record: DeploymentRecord,
        spec: Option<&Spec>,
        command: impl Fn(Uid) -> Command,
    ) -> Result<Accepted, Refusal> {
        let operation = self.records.next("op-");
        let mut proposed = Vec::new();
        let accepted =
            self.offer(request, (deployment, &operation, &record.space), spec, &mut proposed).and_then(|()| {
                let reply = self.run(command(operation.clone()));
                let Some(error) = reply.error else { return Ok(()) };
                let refusal = Refusal::answered(request, error);
                Err(match (reply.outcome, spec) {
                    (Outcome::CreateDeploymentAnother, Some(spec)) => self.name_another(spec.worker(), refusal),
                    _ => refusal,
                })
            });

        if let Err(refusal) = accepted {
            proposed.into_iter().for_each(|share| drop(self.run(WithdrawShare { share })));
            self.discard();
            return Err(refusal);
        }

        self.note(Record::Deployment { uid: deployment.clone(), record });
        let now = self.clock.now();
        let record = OperationRecord {
            principal: request.principal.name().into(),
            key: request.key.into(),
            created_at: now,
            updated_at: now,
            retain_until: now.plus(2 * WINDOW),
            input_required: None,
        };
        self.note(Record::Operation { uid: operation.clone(), record });

        self.commit()?;
        Ok(Accepted { operation, replayed: false })
    }

    /// Proposes each Version of a spec, and returns the proposed ones (WD-11 to WD-14, WD-27).
    fn offer(
        &mut self,
        request: &Request<'_>,
        (deployment, operation, space): (&Uid, &Uid, &str),
        spec: Option<&Spec>,
        proposed: &mut Vec<Uid>,
    ) -> Result<(), Refusal> {
        let Some(spec) = spec else { return Ok(()) };
        self.in_space(space, spec.worker(), Code::InvalidSpec, "spec.worker")?;
        for (index, (version, weight)) in spec.versions().enumerate() {
            self.in_space(space, version, Code::DependencyConflict, "spec.versions")?;
            let share = Uid::new(format!("{operation}-{index}"));
            let reply = self.run(ProposeShare {
                share: share.clone(),
                worker: spec.worker().clone(),
                deployment: deployment.clone(),
                operation: operation.clone(),
                version: version.clone(),
                weight,
            });
            if let Some(error) = reply.error {
                let reason = self.unready.get(version).map_or(reason(reply.outcome), String::as_str);
                let detail = format!("the Version `{version}` cannot be given weight: {reason}");
                return Err(Refusal { detail, path: "spec.versions".into(), ..Refusal::answered(request, error) });
            }
            proposed.push(share);
        }
        Ok(())
    }

    /// Adds the conflicting Deployment to the error (WD-15).
    fn name_another(&self, worker: &Uid, refusal: Refusal) -> Refusal {
        let mut deployments = self.store.iter_deployment();
        let another = deployments.find(|row| row.worker() == worker && row.state() != DeploymentState::Gone);
        let Some(another) = another.map(DeploymentRow::deployment) else { return refusal };
        let detail =
            format!("the Worker `{worker}` has the Deployment `{another}`: update that one, or delete it first");
        Refusal { detail, path: "spec.worker".into(), ..refusal }
    }

    /// Checks that a referenced Resource is in the Space (WD-11).
    fn in_space(&self, space: &str, uid: &Uid, code: Code, path: &str) -> Result<(), Refusal> {
        if self.records.spaces.get(uid).is_some_and(|other| other == space) {
            return Ok(());
        }
        Err(Refusal { code, detail: format!("there is no `{uid}` in {space:?}"), path: path.into() })
    }
}

/// The reason why a Version cannot get weight.
const fn reason(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::ProposeShareNoVersion => "it is deleted, or it cannot be started",
        Outcome::ProposeShareForeign => "it is of another Worker",
        Outcome::ProposeShareLacking => "it provides no handler for something that is attached to the Worker",
        other => other.name(),
    }
}
