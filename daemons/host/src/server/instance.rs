//! One running server: its process, whether it is ready, and how it stops.

use super::Settings;
use super::probe::Probe;
use super::upstream::Upstream;
use crate::http::SharedHost;
use crate::process::ServerLog;
use crate::{Moment, Process, Processes};
use selvedge_model::worker_deployment::Uid;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use tracing::{info, warn};

/// The least time between two warnings that a server is full, in milliseconds.
const WARNING_PAUSE: i64 = 60_000;

pub(super) struct Server {
    pub(super) context: Uid,
    pub(super) upstream: Arc<Upstream>,
    /// `None` if an earlier host started it.
    pub(super) process: Option<Process>,
    /// The probe with the time of its start; `None` while the server is ready.
    pub(super) probe: Option<(Probe, Moment)>,
    /// True if it only finishes its requests.
    pub(super) is_draining: bool,
    pub(super) log: ServerLog,
    /// The time of the last warning that it is full.
    pub(super) warned: Option<Moment>,
}

/// The reason why a server can get no requests, in words.
pub(super) enum ServerFault {
    Ended(String),
    NotReady(String),
}

impl Server {
    pub(super) fn start_probe(&mut self, settings: &Settings, now: Moment) {
        self.probe = Some((Probe::start(self.upstream.address, settings.ready_path.clone()), now));
    }

    /// Updates the readiness.
    pub(super) fn observe(
        &mut self,
        settings: &Settings,
        host: &SharedHost,
        processes: &Processes,
    ) -> Result<(), ServerFault> {
        let now = host.clock.now();
        let is_gone = !host.strays.contains_key(&self.context);
        match self.process.as_ref().map(Process::ended) {
            Some(Ok(Some(status))) if status.success() => {
                return Err(ServerFault::Ended(
                    "its server ended without an error: it has to stay in the foreground".to_owned(),
                ));
            }
            Some(Ok(Some(status))) => return Err(ServerFault::Ended(format!("its server ended with {status}"))),
            None if is_gone || processes.has_lost_leader(&self.context) => {
                return Err(ServerFault::Ended("its server ended".to_owned()));
            }
            _ => {}
        }

        self.upstream.tidy();
        if self.upstream.has_refused.swap(false, Ordering::SeqCst) && self.probe.is_none() {
            self.start_probe(settings, now);
        }

        let Some((probe, since)) = &mut self.probe else { return Ok(()) };
        if probe.has_succeeded() {
            self.probe = None;
        } else if now > since.plus(settings.start_seconds * 1000) {
            return Err(ServerFault::NotReady(format!(
                "its server was not ready within {} s: {}",
                settings.start_seconds, probe.obstacle
            )));
        }
        Ok(())
    }

    pub(super) fn warn_if_full(&mut self, capacity: usize, now: Moment) {
        let is_due = self.warned.is_none_or(|last| now >= last.plus(WARNING_PAUSE));
        if self.upstream.was_full.swap(false, Ordering::Relaxed) && is_due {
            self.warned = Some(now);
            let version = &self.upstream.version;
            warn!(%version, capacity, "it runs as many requests as it may: further ones are refused");
        }
    }

    /// Closes the streams before any signal, so that no response looks complete only because its server has ended.
    pub(super) fn stop(self, result: &'static str, grace: i64, host: &mut SharedHost) {
        info!(version = %self.upstream.version, context = %self.context, "stopping a server");
        self.upstream.close(result);
        host.stop_stray(&self.context, grace);
    }
}
