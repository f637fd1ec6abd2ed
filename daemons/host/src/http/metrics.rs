//! The metrics of a host, in the text format of Prometheus.

use super::host_thread::HostThread;
use crate::worker_deployment::{Action, OperationState, VersionState};
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::{Registry, Unit};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// Labels with their values.
type MetricLabels<const N: usize> = [(&'static str, String); N];

/// The limits of the histogram of response times, in seconds.
const BOUNDS: [f64; 10] = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1.0, 5.0, 30.0];

/// All counters.
#[derive(Clone, Debug)]
pub struct Metrics {
    registry: Arc<Registry>,
    requests: Family<MetricLabels<3>, Counter>,
    times: Family<MetricLabels<1>, Histogram>,
    work: Family<MetricLabels<2>, Counter>,
    operations: Family<MetricLabels<2>, Counter>,
    reloads: Family<MetricLabels<1>, Counter>,
    running: Gauge,
    unfinished: Gauge,
    ready: Family<MetricLabels<2>, Gauge>,
}

impl Metrics {
    pub(super) fn new() -> Self {
        let mut registry = Registry::with_prefix("selvedge_host");
        let (requests, work, operations) = (Family::default(), Family::default(), Family::default());
        let (reloads, running, unfinished, ready) =
            (Family::default(), Gauge::default(), Gauge::default(), Family::default());
        let times = Family::new_with_constructor((|| Histogram::new(BOUNDS)) as fn() -> Histogram);
        registry.register("http_requests", "Requests by method, route and status of the answer", requests.clone());
        let help = "Time until an answer begins, by route";
        registry.register_with_unit("http_request_duration", help, Unit::Seconds, times.clone());
        registry.register("work", "New work that a Version was started for, by how it ended", work.clone());
        registry.register("operations", "Settled Operations by action and status", operations.clone());
        registry.register("reloads", "Reloads of the files by result", reloads.clone());
        registry.register("contexts_running", "Contexts that are not known to be gone", running.clone());
        registry.register("operations_unfinished", "Accepted Operations that are not settled", unfinished.clone());
        registry.register("version_ready", "1 for each Version that can be started, 0 for any other", ready.clone());
        let registry = Arc::new(registry);
        Self { registry, requests, times, work, operations, reloads, running, unfinished, ready }
    }

    /// Counts a response.
    pub(super) fn answered(&self, method: &str, route: &str, status: u16, time: Duration) {
        // The label must not contain arbitrary methods from clients.
        let method = if ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"].contains(&method) {
            method
        } else {
            "other"
        };
        let labels = [("method", method.to_owned()), ("route", route.to_owned()), ("status", status.to_string())];
        self.requests.get_or_create(&labels).inc();
        self.times.get_or_create(&[("route", route.to_owned())]).observe(time.as_secs_f64());
    }

    /// Counts finished work: `succeeded`, `failed` or `cancelled`.
    pub(super) fn worked(&self, version: &str, result: &str) {
        self.work.get_or_create(&[("version", version.to_owned()), ("result", result.to_owned())]).inc();
    }

    /// Counts a settled Operation.
    pub(super) fn settled(&self, action: Action, state: OperationState) {
        let status = if state == OperationState::Succeeded { "succeeded" } else { "failed" };
        let action = format!("{action:?}").to_lowercase();
        self.operations.get_or_create(&[("action", action), ("status", status.to_owned())]).inc();
    }

    /// Counts a reload of the files.
    pub fn reloaded(&self, succeeded: bool) {
        let result = if succeeded { "succeeded" } else { "failed" };
        self.reloads.get_or_create(&[("result", result.to_owned())]).inc();
    }

    /// Updates the metrics about the current state.
    pub(super) fn look(&self, thread: &HostThread) {
        let store = thread.host.store();
        let amount = |count: usize| i64::try_from(count).unwrap_or(i64::MAX);
        self.running.set(amount(store.running().count()));
        let settled = [OperationState::Succeeded, OperationState::FailedOperation];
        self.unfinished.set(amount(store.iter_operation().filter(|row| !settled.contains(&row.state())).count()));
        self.ready.clear();
        for row in store.iter_version().filter(|row| row.state() != VersionState::VersionDeleted) {
            let labels = [("worker", row.worker().to_string()), ("version", row.version().to_string())];
            self.ready.get_or_create(&labels).set(i64::from(row.state() == VersionState::Ready));
        }
    }

    /// All metrics as text.
    pub(super) fn to_text(&self) -> Result<String, fmt::Error> {
        let mut text = String::new();
        encode(&mut text, &self.registry)?;
        Ok(text)
    }
}
