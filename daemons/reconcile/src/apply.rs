//! Carries out plans.

use super::{
    Action, Call, DesiredState, Engine, Failures, Order, Others, Plan, Policy, Step, StepFailure, WorkloadId,
    WorkloadSpec,
};
use std::collections::BTreeMap;

impl Policy {
    /// Carries out a plan: first all steps that end containers, then all others.
    ///
    /// A stop or roll ends its container, a start creates one for its slot, and a restart restarts in place (RC-23). A
    /// step without a container, or a start of an unknown workload, is skipped (RC-24). A roll first checks that the
    /// image of the successor is available, and if the old container cannot be ended, its successor is not started.
    ///
    /// # Errors
    /// The failures of all steps. A failed step does not stop the others (RC-25).
    pub fn apply<E: Engine>(
        self,
        plan: &Plan,
        desired: &DesiredState,
        engine: &mut E,
    ) -> Result<(), Failures<E::Error>> {
        let specs: BTreeMap<_, _> = desired.distinct().map(|spec| (&spec.id, spec)).collect();
        let (ends, starts): (Vec<_>, Vec<_>) = plan.steps.iter().partition(|step| step.action.ends());
        let mut failures = self.make(&ends, &specs, desired, engine);
        let starts: Vec<_> = starts.into_iter().filter(|step| !failures.iter().any(|it| it.prevents(step))).collect();
        failures.extend(self.make(&starts, &specs, desired, engine));
        Failures::join(failures)
    }

    /// Carries out steps that do not depend on each other.
    fn make<'a, E: Engine>(
        self,
        steps: &[&'a Step],
        specs: &BTreeMap<&WorkloadId, &'a WorkloadSpec>,
        desired: &DesiredState,
        engine: &mut E,
    ) -> Vec<StepFailure<E::Error>> {
        let call = |step: &'a Step| {
            let spec = specs.get(&step.workload).copied();
            Some((step, self.call(step, spec, desired)?))
        };
        let (steps, calls): (Vec<&Step>, Vec<Call<'_>>) = steps.iter().copied().filter_map(call).unzip();
        let results = engine.make_all(&calls);
        let failed = steps.into_iter().zip(results);
        failed.filter_map(|(step, result)| Some(StepFailure { step: step.clone(), error: result.err()? })).collect()
    }

    /// The engine call for a step.
    fn call<'a>(self, step: &'a Step, spec: Option<&'a WorkloadSpec>, desired: &DesiredState) -> Option<Call<'a>> {
        let others = match self {
            Self::Published => Others::Replace,
            Self::Steady => Others::Keep,
        };
        Some(match (step.action, step.container.as_ref()) {
            (Action::Start, _) => {
                let spec = spec?;
                Call::Start(Order { spec, version: self.version(desired, spec), replica: step.replica, others })
            }
            (Action::Restart, Some(container)) => Call::Restart(container),
            (Action::Roll, Some(container)) => {
                Call::Roll { container, image: spec.map(|spec| &spec.image), drains: self == Self::Steady }
            }
            (Action::Stop, Some(container)) => Call::Stop(container),
            (_, None) => return None,
        })
    }
}
