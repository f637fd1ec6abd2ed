//! The metrics of a host, in the text format of Prometheus.

use super::host_thread::SharedHost;
use super::version_metrics::{self, VersionMetrics};
use crate::Principal;
use crate::operations::is_final;
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::{Registry, Unit};
use selvedge_model::worker_deployment::{Action, OperationState, Uid, VersionState};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// Labels with their values.
pub(super) type MetricLabels<const N: usize> = [(&'static str, String); N];

/// The limits of the histogram of response times, in seconds.
pub(super) const BOUNDS: [f64; 10] = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1.0, 5.0, 30.0];

/// All counters.
#[derive(Clone, Debug)]
pub struct Metrics {
    requests: Family<MetricLabels<3>, Counter>,
    times: Family<MetricLabels<1>, Histogram>,
    reloads: Family<MetricLabels<1>, Counter>,
    tenants: Arc<Mutex<TenantCounts>>,
}

/// The counters that belong to a Space.
#[derive(Debug, Default)]
struct TenantCounts {
    versions: BTreeMap<Uid, Arc<VersionMetrics>>,
    /// By Space and labels.
    operations: BTreeMap<(String, MetricLabels<2>), u64>,
}

impl Metrics {
    pub(super) fn new() -> Self {
        let times = Family::new_with_constructor((|| Histogram::new(BOUNDS)) as fn() -> Histogram);
        Self { requests: Family::default(), times, reloads: Family::default(), tenants: Arc::default() }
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

    /// The metrics of a Version.
    pub(crate) fn of(&self, version: &Uid) -> Arc<VersionMetrics> {
        Arc::clone(self.tenants().versions.entry(version.clone()).or_default())
    }

    /// Counts a settled Operation.
    pub(super) fn settled(&self, space: &str, action: Action, state: OperationState) {
        let status = if state == OperationState::Succeeded { "succeeded" } else { "failed" };
        let action = format!("{action:?}").to_lowercase();
        let labels = [("action", action), ("status", status.to_owned())];
        *self.tenants().operations.entry((space.to_owned(), labels)).or_default() += 1;
    }

    /// Counts a reload of the files.
    pub fn reloaded(&self, succeeded: bool) {
        let result = if succeeded { "succeeded" } else { "failed" };
        self.reloads.get_or_create(&[("result", result.to_owned())]).inc();
    }

    /// The metrics of a principal's Spaces as text. The counts of HTTP requests cover all Spaces, so only a principal
    /// with all of them gets those.
    pub(super) fn to_text(&self, host: &SharedHost, principal: &Principal) -> Result<String, fmt::Error> {
        let store = host.store();
        let sees = |uid: &Uid| host.space(uid).is_some_and(|space| principal.may_use(space));
        let sees_deployment = |uid: &Uid| store.get_deployment(uid).is_some_and(|row| sees(row.worker()));

        let mut registry = Registry::with_prefix("selvedge_host");
        if store.iter_worker().all(|row| sees(row.worker())) {
            registry.register(
                "http_requests",
                "Requests by method, route and status of the answer",
                self.requests.clone(),
            );
            let help = "Time until an answer begins, by route";
            registry.register_with_unit("http_request_duration", help, Unit::Seconds, self.times.clone());
        }

        version_metrics::register(&mut registry, self.tenants().versions.iter().filter(|(version, _)| sees(version)));

        let operations = Family::<MetricLabels<2>, Counter>::default();
        for ((_, labels), count) in self.tenants().operations.iter().filter(|((space, _), _)| principal.may_use(space))
        {
            operations.get_or_create(labels).inc_by(*count);
        }
        registry.register("operations", "Settled Operations by action and status", operations);
        registry.register("reloads", "Reloads of the files by result", self.reloads.clone());

        let strays = host.strays.values().filter(|stray| host.worker_of(stray).is_some_and(sees)).count();
        let running = store.running().filter(|row| sees_deployment(&row.deployment)).count() + strays;
        registry.register("contexts_running", "Contexts that are not known to be gone", gauge(running));
        let unfinished =
            store.iter_operation().filter(|row| !is_final(row.state()) && sees_deployment(row.deployment()));
        registry.register(
            "operations_unfinished",
            "Accepted Operations that are not settled",
            gauge(unfinished.count()),
        );
        let waiting = host.waiting_attachments().iter().filter(|it| sees(&it.worker));
        registry.register(
            "attachments_waiting",
            "Attachments that a Version with weight cannot serve",
            gauge(waiting.count()),
        );

        let ready = Family::<MetricLabels<2>, Gauge>::default();
        for row in store.iter_version().filter(|row| row.state() != VersionState::VersionDeleted && sees(row.worker()))
        {
            let labels = [("worker", row.worker().to_string()), ("version", row.version().to_string())];
            ready.get_or_create(&labels).set(i64::from(row.state() == VersionState::Ready));
        }
        registry.register("version_ready", "1 for each Version that can be started, 0 for any other", ready);

        let mut text = String::new();
        encode(&mut text, &registry)?;
        Ok(text)
    }

    fn tenants(&self) -> MutexGuard<'_, TenantCounts> {
        self.tenants.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn gauge(count: usize) -> Gauge {
    let gauge = Gauge::default();
    gauge.set(i64::try_from(count).unwrap_or(i64::MAX));
    gauge
}
