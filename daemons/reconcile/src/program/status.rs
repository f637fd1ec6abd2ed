//! Serves the agent's health, and its metrics in the text format of Prometheus.

use crate::docker::DockerError;
use crate::{DesiredState, Round, RoundError, WorkloadId};
use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use axum::routing::get;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::net::{SocketAddr, TcpListener};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant, SystemTime};
use std::{io, thread};
use tokio::runtime::Builder;

/// The status that the agent shares with the server.
#[derive(Clone, Debug)]
pub(crate) struct Status(Arc<Mutex<AgentStatus>>);

#[derive(Debug)]
struct AgentStatus {
    /// The longest time between two rounds of a healthy agent.
    longest: Duration,
    last: Option<(Instant, SystemTime)>,
    /// The reason why the agent cannot work, if there is one.
    failures: Vec<String>,
    rounds: BTreeMap<&'static str, u64>,
    steps: BTreeMap<(&'static str, &'static str), u64>,
    /// For each workload, the number of desired and of healthy containers.
    workloads: Vec<(WorkloadId, usize, usize)>,
    problems: usize,
}

impl Status {
    /// Creates the status of an agent that starts a round at least this often.
    pub(crate) fn new(poll: Duration) -> Self {
        // A round may wait for the engine, for at most two minutes.
        let longest = poll * 3 + Duration::from_mins(3);
        Self(Arc::new(Mutex::new(AgentStatus {
            longest,
            last: None,
            failures: Vec::new(),
            rounds: BTreeMap::from([("done", 0), ("failed", 0)]),
            steps: BTreeMap::new(),
            workloads: Vec::new(),
            problems: 0,
        })))
    }

    /// Records the result of a round, which found this many differences from the desired state.
    pub(crate) fn note(&self, desired: &DesiredState, round: &Round<DockerError>, problems: usize) {
        let mut state = self.locked();
        *state.rounds.entry(if round.result.is_ok() { "done" } else { "failed" }).or_default() += 1;
        let (failures, unlisted) = match &round.result {
            Ok(()) => (&[][..], None),
            Err(RoundError::Apply(failures)) => (failures.as_slice(), None),
            Err(error @ RoundError::List(_)) => (&[][..], Some(error.to_string())),
        };
        for step in &round.plan.steps {
            let result = if failures.iter().any(|it| it.step == *step) {
                "failed"
            } else if failures.iter().any(|it| it.prevents(step)) {
                "skipped"
            } else {
                "done"
            };
            *state.steps.entry((step.action.name(), result)).or_default() += 1;
        }
        let serving = |id: &WorkloadId| round.listed.iter().filter(|it| it.workload == *id && it.serves()).count();
        state.workloads = desired.distinct().map(|spec| (spec.id.clone(), spec.slots(), serving(&spec.id))).collect();
        state.problems = problems;
        state.failures = unlisted.into_iter().collect();
        state.last = Some((Instant::now(), SystemTime::now()));
    }

    /// Records the reason why no round was possible.
    pub(crate) fn fail(&self, failure: String) {
        self.locked().failures = vec![failure];
    }

    /// Starts the server on this address.
    pub(crate) fn serve(&self, address: SocketAddr) -> io::Result<SocketAddr> {
        let listener = TcpListener::bind(address)?;
        listener.set_nonblocking(true)?;
        let address = listener.local_addr()?;
        let runtime = Builder::new_current_thread().enable_all().build()?;
        let router = Router::new()
            .route("/healthz", get(async |State(status): State<Self>| status.health()))
            .route("/metrics", get(async |State(status): State<Self>| status.metrics()))
            .with_state(self.clone());
        thread::spawn(move || {
            runtime.block_on(async {
                let listener = tokio::net::TcpListener::from_std(listener)?;
                axum::serve(listener, router).await
            })
        });
        Ok(address)
    }

    fn health(&self) -> impl IntoResponse + use<> {
        let state = self.locked();
        let late = match state.last {
            None => Some("no round has ended yet".to_owned()),
            Some((last, _)) if last.elapsed() > state.longest => {
                Some(format!("the last round ended {} s ago", last.elapsed().as_secs()))
            }
            Some(_) => None,
        };
        let failures: Vec<String> = late.into_iter().chain(state.failures.iter().cloned()).collect();
        if failures.is_empty() {
            (StatusCode::OK, "ok\n".to_owned())
        } else {
            (StatusCode::SERVICE_UNAVAILABLE, failures.join("\n") + "\n")
        }
    }

    fn metrics(&self) -> impl IntoResponse + use<> {
        ([(header::CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8")], self.locked().text())
    }

    fn locked(&self) -> MutexGuard<'_, AgentStatus> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl AgentStatus {
    fn text(&self) -> String {
        let mut text = String::new();
        let mut metric = |name: &str, kind: &str, help: &str, samples: Vec<(String, String)>| {
            let _ = writeln!(text, "# HELP selvedge_reconcile_{name} {help}\n# TYPE selvedge_reconcile_{name} {kind}");
            for (labels, value) in samples {
                let _ = writeln!(text, "selvedge_reconcile_{name}{labels} {value}");
            }
        };
        let rounds = self.rounds.iter().map(|(result, count)| (format!("{{result=\"{result}\"}}"), count.to_string()));
        metric("rounds_total", "counter", "Finished rounds.", rounds.collect());
        let steps = self.steps.iter().map(|((action, result), count)| {
            (format!("{{action=\"{action}\",result=\"{result}\"}}"), count.to_string())
        });
        metric("steps_total", "counter", "Planned steps, by result.", steps.collect());
        let workload = |id: &WorkloadId, count: usize| (format!("{{workload=\"{id}\"}}"), count.to_string());
        let wanted = self.workloads.iter().map(|(id, wanted, _)| workload(id, *wanted)).collect();
        metric("replicas_wanted", "gauge", "Desired containers of a workload.", wanted);
        let serving = self.workloads.iter().map(|(id, _, serving)| workload(id, *serving)).collect();
        metric("replicas_serving", "gauge", "Healthy containers of a workload in the last listing.", serving);
        let problems = vec![(String::new(), self.problems.to_string())];
        metric("problems", "gauge", "Containers that are missing, surplus or not as desired.", problems);
        let seconds = |time: &SystemTime| time.duration_since(SystemTime::UNIX_EPOCH).map_or(0, |time| time.as_secs());
        let last = self.last.iter().map(|(_, time)| (String::new(), seconds(time).to_string())).collect();
        metric("last_round_timestamp_seconds", "gauge", "The end of the last round.", last);
        text
    }
}
