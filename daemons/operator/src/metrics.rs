//! The metrics of the operator, for Prometheus.

use crate::api::Kind;
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use prometheus_client::metrics::{counter::Counter, family::Family, gauge::Gauge};
use prometheus_client::registry::Registry;
use selvedge_model::loom_agent::LoomAgentState;
use std::fmt;
use std::time::Duration;

/// Metrics that differ in the value of one label.
type Labelled<M> = Family<[(&'static str, String); 1], M>;

pub(crate) struct Metrics {
    registry: Registry,
    agents: Labelled<Gauge>,
    results: Labelled<Counter>,
    times: Histogram,
    watch_errors: Labelled<Counter>,
}

impl Metrics {
    pub(crate) fn new() -> Self {
        let mut registry = Registry::with_prefix("selvedge_operator");
        let (agents, results, watch_errors) = (Family::default(), Family::default(), Family::default());
        let times = Histogram::new(exponential_buckets(0.005, 4.0, 7));
        registry.register("agents", "Agents by state", agents.clone());
        registry.register("reconciliations", "Reconciliations by result", results.clone());
        registry.register("reconciliation_duration_seconds", "Time of a reconciliation", times.clone());
        registry.register("watch_errors", "Failed watches by kind", watch_errors.clone());
        Self { registry, agents, results, times, watch_errors }
    }

    pub(crate) fn reconciled(&self, result: &str, time: Duration) {
        self.results.get_or_create(&[("result", result.to_owned())]).inc();
        self.times.observe(time.as_secs_f64());
    }

    pub(crate) fn watch_failed(&self, kind: Kind) {
        self.watch_errors.get_or_create(&[("kind", kind.to_string())]).inc();
    }

    /// Encodes all metrics, given the state of each agent.
    pub(crate) fn text(&self, states: impl Iterator<Item = LoomAgentState>) -> Result<String, fmt::Error> {
        self.agents.clear();
        for state in states {
            self.agents.get_or_create(&[("state", format!("{state:?}"))]).inc();
        }
        let mut text = String::new();
        encode(&mut text, &self.registry).map(|()| text)
    }
}
