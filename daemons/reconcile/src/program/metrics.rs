//! The metrics of the agent, for Prometheus.

use crate::docker::DockerError;
use crate::{DesiredState, Round, RoundError};
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::{counter::Counter, family::Family, gauge::Gauge};
use prometheus_client::registry::Registry;
use std::fmt;

pub(super) const MEDIA_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

/// Metrics that differ in the values of `N` labels.
type Labelled<M, const N: usize> = Family<[(&'static str, String); N], M>;

#[derive(Debug, Default)]
pub(super) struct Metrics {
    registry: Registry,
    rounds: Labelled<Counter, 1>,
    steps: Labelled<Counter, 2>,
    wanted: Labelled<Gauge, 1>,
    serving: Labelled<Gauge, 1>,
    problems: Gauge,
    /// It is registered after the first round, because an alert would take 0 for a round of 1970.
    last_round: Option<Gauge>,
}

impl Metrics {
    pub(super) fn new() -> Self {
        let mut new = Self { registry: Registry::with_prefix("selvedge_reconcile"), ..Self::default() };
        let registry = &mut new.registry;
        registry.register("rounds", "Finished rounds", new.rounds.clone());
        registry.register("steps", "Planned steps, by result", new.steps.clone());
        registry.register("replicas_wanted", "Desired containers of a workload", new.wanted.clone());
        registry.register(
            "replicas_serving",
            "Healthy containers of a workload in the last listing",
            new.serving.clone(),
        );
        registry.register("problems", "Containers that are missing, surplus or not as desired", new.problems.clone());

        for result in ["done", "failed"] {
            new.rounds.get_or_create(&[("result", result.to_owned())]).inc_by(0);
        }
        new
    }

    /// Records the result of a round, which found this many differences from the desired state.
    pub(super) fn note(&mut self, desired: &DesiredState, round: &Round<DockerError>, problems: usize) {
        let result = if round.result.is_ok() { "done" } else { "failed" };
        self.rounds.get_or_create(&[("result", result.to_owned())]).inc();
        self.count_steps(round);

        self.wanted.clear();
        self.serving.clear();
        for spec in desired.distinct() {
            let labels = [("workload", spec.id.to_string())];
            let serving = round.listed.iter().filter(|it| it.workload == spec.id && it.serves()).count();
            set(&self.wanted.get_or_create(&labels), spec.slots());
            set(&self.serving.get_or_create(&labels), serving);
        }
        set(&self.problems, problems);

        let last_round = self.last_round.get_or_insert_with(|| {
            let gauge = Gauge::default();
            self.registry.register("last_round_timestamp_seconds", "The end of the last round", gauge.clone());
            gauge
        });
        last_round.set(jiff::Timestamp::now().as_second());
    }

    fn count_steps(&self, round: &Round<DockerError>) {
        let failures = match &round.result {
            Err(RoundError::Apply(failures)) => failures.as_slice(),
            Ok(()) | Err(RoundError::List(_)) => &[],
        };
        for step in &round.plan.steps {
            let result = if failures.iter().any(|it| it.step == *step) {
                "failed"
            } else if failures.iter().any(|it| it.prevents(step)) {
                "skipped"
            } else {
                "done"
            };
            self.steps.get_or_create(&[("action", step.action.name().to_owned()), ("result", result.to_owned())]).inc();
        }
    }

    pub(super) fn text(&self) -> Result<String, fmt::Error> {
        let mut text = String::new();
        encode(&mut text, &self.registry).map(|()| text)
    }
}

fn set(gauge: &Gauge, count: usize) {
    gauge.set(count.try_into().unwrap_or(i64::MAX));
}
