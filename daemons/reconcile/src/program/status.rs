//! Serves the agent's health, and its metrics.

use super::metrics::{MEDIA_TYPE, Metrics};
use crate::docker::DockerError;
use crate::{DesiredState, Round, RoundError};
use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use axum::routing::get;
use std::net::{SocketAddr, TcpListener};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{io, thread};
use tokio::runtime::Builder;

/// The status that the agent shares with the server.
#[derive(Clone, Debug)]
pub(crate) struct Status(Arc<Mutex<AgentStatus>>);

#[derive(Debug)]
struct AgentStatus {
    /// The longest time between two rounds of a healthy agent.
    longest: Duration,
    last: Option<Instant>,
    /// The reason why the agent cannot work, if there is one.
    failures: Vec<String>,
    metrics: Metrics,
}

impl Status {
    /// Creates the status of an agent that starts a round at least this often.
    pub(crate) fn new(poll: Duration) -> Self {
        // A round may wait for the engine, for at most two minutes.
        let longest = poll * 3 + Duration::from_mins(3);
        Self(Arc::new(Mutex::new(AgentStatus { longest, last: None, failures: Vec::new(), metrics: Metrics::new() })))
    }

    /// Records the result of a round, which found this many differences from the desired state.
    pub(crate) fn note(&self, desired: &DesiredState, round: &Round<DockerError>, problems: usize) {
        let mut state = self.locked();
        state.metrics.note(desired, round, problems);
        state.failures = match &round.result {
            Err(error @ RoundError::List(_)) => vec![error.to_string()],
            Ok(()) | Err(RoundError::Apply(_)) => Vec::new(),
        };
        state.last = Some(Instant::now());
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
            Some(last) if last.elapsed() > state.longest => {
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
        let text = self.locked().metrics.text();
        text.map(|text| ([(header::CONTENT_TYPE, MEDIA_TYPE)], text)).or(Err(StatusCode::INTERNAL_SERVER_ERROR))
    }

    fn locked(&self) -> MutexGuard<'_, AgentStatus> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
