//! The one thread that keeps the host: it takes what is asked one by one, and looks after what is under way in between.

use super::super::backend::Backend;
use super::super::clock::Clock;
use super::super::core::Host;
use super::super::journal::{Journal, Unwritten};
use super::super::operations::is_final;
use super::super::principal::Principal;
use super::super::process::{Processes, directory};
use super::super::refusal::{Code, Refusal};
use super::super::runtime::NotStarted;
use super::metrics::Metrics;
use super::read::MOST_BYTES;
use crate::Attachment;
use crate::process::fingerprints::{Fingerprints, OVERWRITTEN};
use crate::server::{Servers, Table};
use selvedge_model::worker_deployment::Uid;
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, TrySendError, sync_channel};
use std::sync::{Arc, OnceLock};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};
use tokio::sync::oneshot;
use tracing::{info, warn};

/// The time between two looks at all that is under way.
const TICK: Duration = Duration::from_millis(50);

/// The time between two looks at the programs of Versions.
const CHECK: Duration = Duration::from_secs(2);

/// The largest number of requests that may wait at once; one more is asked to come again.
pub const MOST_WAITING: usize = 2_048;

/// A host with whatever journal and clock.
pub type SharedHost = Host<Box<dyn Journal + Send>, Box<dyn Clock + Send>>;

/// The state of the thread that keeps the host.
pub struct HostThread {
    /// The host.
    pub host: SharedHost,
    /// The runtime, which executes Versions.
    pub processes: Processes,
    backend: Box<dyn Backend + Send>,
    pub(super) metrics: Metrics,
    pub(crate) servers: Servers,
    /// The Versions whose last request was refused for lack of room.
    pub(super) full: BTreeSet<Uid>,
    fingerprints: Fingerprints,
    /// The Versions whose program files have changed.
    overwritten: BTreeSet<Uid>,
    /// The Versions whose programs are looked at: those that a file names.
    watched: Vec<Uid>,
    /// The newest UIDs in the directory of the events.
    newest: Vec<Uid>,
    /// The attachments that the log has reported as waiting.
    waiting: Vec<Attachment>,
}

impl HostThread {
    pub(crate) fn new(host: SharedHost, processes: Processes, backend: Box<dyn Backend + Send>) -> Self {
        let metrics = Metrics::new();
        Self {
            host,
            processes,
            backend,
            servers: Servers::new(metrics.clone()),
            metrics,
            full: BTreeSet::new(),
            fingerprints: Fingerprints::default(),
            overwritten: BTreeSet::new(),
            watched: Vec::new(),
            newest: Vec::new(),
            waiting: Vec::new(),
        }
    }

    pub(crate) fn spawn(self) -> (Served, JoinHandle<Result<(), Unwritten>>) {
        let (jobs, taken) = sync_channel(MOST_WAITING);
        let unwritten = Arc::new(OnceLock::new());
        let table = self.servers.table.clone();
        let served = Served { jobs, table, metrics: self.metrics.clone(), unwritten: Arc::clone(&unwritten) };

        let serve = move || {
            let ended = self.serve(&taken);
            // Known before the jobs that still wait are dropped.
            if let Err(reason) = &ended {
                let _ = unwritten.set(reason.clone());
            }
            ended
        };
        (served, thread::spawn(serve))
    }

    /// Checks that a new request can be stored: its context in the store, and the largest body as an event.
    pub(super) fn can_store(&self) -> Result<(), Refusal> {
        self.host.can_store()?;
        directory::probe(&self.processes.directories()[0], MOST_BYTES).map_err(|error| {
            Refusal::new(Code::Unavailable, format!("the body of a request cannot be stored: {error}"))
        })
    }

    /// Retires all contexts that have ended, without waiting for the next scan of the processes.
    pub(crate) fn sweep_now(&mut self) -> Result<(), Unwritten> {
        self.processes.looked = None;
        self.host.sweep(&mut self.processes)
    }

    /// Brings every unfinished Operation as far as it can be brought now.
    ///
    /// # Errors
    /// If it cannot be written down.
    pub fn settle(&mut self) -> Result<(), Unwritten> {
        let unfinished = self.host.store().iter_operation().filter(|row| !is_final(row.state()));
        let unfinished: Vec<Uid> = unfinished.map(|row| row.operation().clone()).collect();

        self.servers.supervise(&mut self.host, &mut self.processes);
        self.follow_servers()?;
        self.host.settle(&mut self.servers.before(&mut self.backend))?;
        self.servers.publish(&mut self.host);
        self.follow_servers()?;
        if !unfinished.is_empty() {
            self.check_files()?;
        }

        let rows = unfinished.iter().filter_map(|operation| self.host.store().get_operation(operation));
        for row in rows.filter(|row| is_final(row.state())) {
            let (operation, deployment) = (row.operation(), row.deployment());
            info!(%operation, %deployment, action = ?row.action(), effect = ?row.effect(), "settled {:?}", row.state());
            let space = self.host.records.deployments.get(deployment).map_or("", |record| &record.space);
            self.metrics.settled(space, row.action(), row.state());
        }
        self.keep_newest();
        self.log_attachments();
        Ok(())
    }

    /// Records each change in the readiness of servers.
    fn follow_servers(&mut self) -> Result<(), Unwritten> {
        if self.processes.readiness == self.servers.readiness(&self.host) {
            return Ok(());
        }
        self.check_versions().map_err(|refusal| Unwritten(refusal.detail))
    }

    fn check_files(&mut self) -> Result<(), Unwritten> {
        for version in &self.watched {
            let Some(program) = self.processes.program(version) else { continue };
            if !self.fingerprints.has_changed(&mut self.host, version, program)? {
                self.overwritten.remove(version);
            } else if self.overwritten.insert(version.clone()) {
                warn!(%version, "{OVERWRITTEN}");
            }
        }
        Ok(())
    }

    /// The fault of a Version, if one is known.
    pub(super) fn problem(&self, version: &Uid) -> Option<String> {
        let unready = self.host.unready.get(version).cloned().or_else(|| self.servers.problem(version));
        if let (Some(reason), Some(output)) = (&unready, self.servers.last_output(version)) {
            return Some(format!("{reason}; its last output: {output}"));
        }
        unready.or_else(|| self.overwritten.get(version).map(|_| OVERWRITTEN.to_owned()))
    }

    /// Writes the newest UIDs to the directory of the events, so that a host on a restored store counts on from them.
    fn keep_newest(&mut self) {
        let newest = self.host.newest();
        if newest != self.newest {
            if let Err(error) = directory::write_newest(&self.processes.directories()[0], &newest) {
                warn!(%error, "the newest UIDs are only in the store: a restore would issue them again");
            }
            self.newest = newest;
        }
    }

    fn log_attachments(&mut self) {
        let waiting = self.host.waiting_attachments();
        for Attachment { uid, worker, need, .. } in waiting.iter().filter(|it| !self.waiting.contains(it)) {
            warn!(attachment = %uid, %worker, need, "not attached yet: a Version with weight does not provide it, or is not ready");
        }
        for Attachment { uid, worker, need, .. } in
            self.waiting.iter().filter(|it| self.host.store().get_demand(&it.uid).is_some())
        {
            info!(attachment = %uid, %worker, need, "attached");
        }
        self.waiting = waiting.to_vec();
    }

    /// The metrics that a principal may see, as text.
    pub(super) fn metrics_for(&self, principal: &Principal) -> Result<String, std::fmt::Error> {
        self.metrics.to_text(&self.host, principal)
    }

    /// From now on looks at the programs of these Versions: one that cannot be started gets no work.
    ///
    /// # Errors
    /// If it cannot be written down.
    pub fn watch(&mut self, versions: Vec<Uid>) -> Result<(), Refusal> {
        self.watched = versions;
        self.check_versions()
    }

    /// Looks at the programs of Versions now.
    ///
    /// # Errors
    /// If it cannot be written down.
    pub fn check_versions(&mut self) -> Result<(), Refusal> {
        self.processes.readiness = self.servers.readiness(&self.host);
        for version in &self.watched {
            match self.host.check_version(version, &mut self.processes)? {
                None => {}
                Some(Ok(())) => info!(%version, "ready"),
                Some(Err(NotStarted(reason))) => warn!(%version, reason, "not ready: it gets no work"),
            }
        }
        Ok(self.check_files()?)
    }

    /// Serves until nobody can ask any more.
    fn serve(mut self, jobs: &Receiver<Job>) -> Result<(), Unwritten> {
        let (mut due, mut check) = (Instant::now(), Instant::now() + CHECK);
        loop {
            match jobs.recv_timeout(due.saturating_duration_since(Instant::now())) {
                Ok(job) => job(&mut self),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
            }
            if Instant::now() >= due {
                self.host.sweep(&mut self.processes)?;
                self.settle()?;
                self.host.forget()?;
                due = Instant::now() + TICK;
            }
            if Instant::now() >= check {
                self.check_versions().map_err(|refusal| Unwritten(refusal.detail))?;
                check = Instant::now() + CHECK;
            }
        }
    }
}

/// One thing that is asked of the host.
type Job = Box<dyn FnOnce(&mut HostThread) + Send>;

/// A host that is served. It is served as long as any copy of this is held.
#[derive(Clone)]
pub struct Served {
    jobs: SyncSender<Job>,
    pub(super) table: Table,
    metrics: Metrics,
    /// Why the thread ended, if it ended because something could not be written down.
    unwritten: Arc<OnceLock<Unwritten>>,
}

impl Served {
    /// Starts the thread. What it returns is why it ended: that something could not be written down, or nothing but that nobody
    /// could ask any more.
    #[must_use]
    pub fn start(
        host: SharedHost,
        processes: Processes,
        backend: Box<dyn Backend + Send>,
    ) -> (Self, JoinHandle<Result<(), Unwritten>>) {
        HostThread::new(host, processes, backend).spawn()
    }

    /// The metrics.
    #[must_use]
    pub const fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// Asks the host for something.
    ///
    /// # Errors
    /// Those of what is asked; if too much is asked at once; or if the host has ended, which proves nothing about what was asked.
    pub async fn ask<T: Send + 'static>(
        &self,
        what: impl FnOnce(&mut HostThread) -> Result<T, Refusal> + Send + 'static,
    ) -> Result<T, Refusal> {
        let (sender, result) = oneshot::channel();
        let begun = Arc::new(AtomicBool::new(false));
        let begins = Arc::clone(&begun);
        let job: Job = Box::new(move |thread| {
            begins.store(true, Ordering::Release);
            drop(sender.send(what(thread)));
        });
        match self.jobs.try_send(job) {
            Ok(()) => {}
            Err(TrySendError::Full(_)) => {
                let detail = format!("{MOST_WAITING} requests wait already: send it again later");
                return Err(Refusal::new(Code::TooManyRequests, detail));
            }
            Err(TrySendError::Disconnected(_)) => return Err(self.ended()),
        }
        match result.await {
            Ok(result) => result,
            Err(_) if begun.load(Ordering::Acquire) => {
                let detail = "the host ended meanwhile: send the same request with the same key again";
                Err(Refusal::new(Code::Internal, detail))
            }
            Err(_) => Err(self.ended()),
        }
    }

    /// The refusal of whatever is asked once the thread has ended.
    fn ended(&self) -> Refusal {
        let reason = self.unwritten.get().map_or("a fault of its own: start it again", |reason| reason.0.as_str());
        Refusal::new(Code::Unavailable, format!("the host has ended: {reason}"))
    }
}
