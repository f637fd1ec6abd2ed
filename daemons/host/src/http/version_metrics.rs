//! The metrics by which a Version is judged.

use super::metrics::{BOUNDS, MetricLabels};
use axum::http::StatusCode;
use prometheus_client::encoding::{EncodeMetric, MetricEncoder};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::{Registry, Unit};
use selvedge_model::worker_deployment::Uid;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

/// The status with which a request counts if its client leaves before a response starts, as in the logs of nginx.
const UNANSWERED: u16 = 499;

/// The metrics of one Version. They get their labels only when they are read, so counting allocates nothing.
#[derive(Debug)]
pub(crate) struct VersionMetrics {
    counts: Mutex<Counts>,
    durations: Histogram,
}

#[derive(Debug, Default)]
struct Counts {
    results: BTreeMap<&'static str, u64>,
    statuses: BTreeMap<u16, u64>,
}

impl Default for VersionMetrics {
    fn default() -> Self {
        Self { counts: Mutex::default(), durations: Histogram::new(BOUNDS) }
    }
}

impl VersionMetrics {
    /// Counts finished work: `succeeded`, `failed`, `cancelled` or `abandoned`.
    pub(super) fn worked(&self, result: &'static str) {
        *self.counts().results.entry(result).or_default() += 1;
    }

    /// Begins to wait for the response to a request that arrived at this time.
    pub(super) fn waiting(self: Arc<Self>, begun: Instant) -> Waiting {
        Waiting { metrics: self, begun, status: UNANSWERED }
    }

    fn counts(&self) -> MutexGuard<'_, Counts> {
        self.counts.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A request until its response starts. It is counted when it is dropped, so a Version cannot hide by never answering.
pub(super) struct Waiting {
    metrics: Arc<VersionMetrics>,
    begun: Instant,
    status: u16,
}

impl Waiting {
    /// Counts the start of a response, which may be a refusal by the host.
    pub(super) fn answered(mut self, status: StatusCode) {
        self.status = status.as_u16();
    }
}

impl Drop for Waiting {
    fn drop(&mut self) {
        *self.metrics.counts().statuses.entry(self.status).or_default() += 1;
        self.metrics.durations.observe(self.begun.elapsed().as_secs_f64());
    }
}

pub(super) fn register<'a>(registry: &mut Registry, all: impl Iterator<Item = (&'a Uid, &'a Arc<VersionMetrics>)>) {
    let work = Family::<MetricLabels<2>, Counter>::default();
    let responses = Family::<MetricLabels<2>, Counter>::default();
    let mut durations = Vec::new();
    for (version, metrics) in all {
        let version = ("version", version.to_string());
        let counts = metrics.counts();
        for (result, count) in &counts.results {
            work.get_or_create(&[version.clone(), ("result", (*result).to_owned())]).inc_by(*count);
        }
        for (status, count) in &counts.statuses {
            responses.get_or_create(&[version.clone(), ("status", status.to_string())]).inc_by(*count);
        }
        durations.push(([version], metrics.durations.clone()));
    }

    registry.register("work", "New work that a Version was started for, by how it ended", work);
    registry.register(
        "version_responses",
        "Responses by the drawn Version and status; 499 if the client left first",
        responses,
    );
    let help = "Time until a response starts or the client leaves, by the drawn Version";
    registry.register_with_unit("version_response_duration", help, Unit::Seconds, Histograms(durations));
}

/// Existing histograms with their labels. A `Family` can only create new ones.
#[derive(Debug)]
struct Histograms(Vec<(MetricLabels<1>, Histogram)>);

impl EncodeMetric for Histograms {
    fn encode(&self, mut encoder: MetricEncoder<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(labels, histogram)| histogram.encode(encoder.encode_family(labels)?))
    }

    fn metric_type(&self) -> MetricType {
        MetricType::Histogram
    }
}
