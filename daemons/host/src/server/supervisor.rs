//! Runs a server from the request that proposes weight for it until its last request has ended.
//!
//! The declaration accepts a context only on a Version with weight, and a server has to start before that. So the host
//! tracks it as a stray context, to which the rules of retirement and deletion apply too.

use super::capacity::Seniority;
use super::instance::{Server, ServerFault};
use super::table::{Routes, Table};
use super::upstream::Upstream;
use super::{Settings, context_with, port_of};
use crate::http::{Metrics, SharedHost};
use crate::process::ServerLog;
use crate::{Answer, Backend, GRACE, Moment, Process, Processes, Work};
use selvedge_model::worker_deployment::{DeploymentState, ShareState, Uid, VersionState, Weight};
use serde_json::Value;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use tracing::{info, warn};

/// The first and the longest pause before a server starts again, in milliseconds.
const FIRST_PAUSE: i64 = 250;
const LONGEST_PAUSE: i64 = 30_000;

/// The servers of a host, each by its Version.
pub(crate) struct Servers {
    pub(crate) table: Table,
    metrics: Metrics,
    settings: BTreeMap<Uid, Settings>,
    running: BTreeMap<Uid, Server>,
    failures: BTreeMap<Uid, Outage>,
    seniority: Seniority,
    /// The contexts that the log has reported as killed, until they are gone.
    killed: BTreeSet<Uid>,
}

/// The last failure of a server.
struct Outage {
    /// `None` if the server has been ready since.
    reason: Option<String>,
    /// The Operation that waited for the server, and fails with it.
    operation: Option<Uid>,
    log: ServerLog,
    at: Moment,
    pause: i64,
}

/// The reasons for which a server has to run.
#[derive(Default)]
struct Wanted {
    has_weight: bool,
    /// Its weight in force, or else the proposed one.
    weight: Option<Weight>,
    /// The unfinished Operation that proposes weight for it.
    operation: Option<Uid>,
}

impl Servers {
    pub(crate) fn new(metrics: Metrics) -> Self {
        Self {
            table: Table::default(),
            metrics,
            settings: BTreeMap::new(),
            running: BTreeMap::new(),
            failures: BTreeMap::new(),
            seniority: Seniority::default(),
            killed: BTreeSet::new(),
        }
    }

    /// Sets the Versions that are servers. Takes over those of an earlier host that are needed, and stops the others,
    /// whose requests ended with that host (WD-55).
    pub(crate) fn configure(
        &mut self,
        settings: BTreeMap<Uid, Settings>,
        host: &mut SharedHost,
        processes: &Processes,
    ) {
        self.failures.retain(|version, _| settings.contains_key(version));
        self.settings = settings;

        let needs = self.needs(host);
        for (context, stray) in host.strays.clone().into_iter().filter(|(_, stray)| stray.must_stop.is_none()) {
            let Some(port) = port_of(&context) else { continue };
            let log = processes.resume_log(&context);
            let grace = stray.version.as_ref().map_or(GRACE, |version| self.grace(version));
            let version = stray.version.filter(|it| needs.contains_key(it) && !self.running.contains_key(it));
            let Some(version) = version else {
                host.stop_stray(&context, grace);
                continue;
            };

            host.keep_stray(&context);
            info!(%version, %context, "took over a server");
            let mut server = self.server(&version, context, port, None, log);
            let is_ready = host.store().get_version(&version).is_some_and(|row| row.state() == VersionState::Ready);
            if !(is_ready && needs[&version].has_weight) {
                server.start_probe(&self.settings[&version], host.clock.now());
            }
            self.running.insert(version, server);
        }
    }

    /// Stops the servers that have failed or whose time is over, and starts those that are missing.
    pub(crate) fn supervise(&mut self, host: &mut SharedHost, processes: &mut Processes) {
        let now = host.clock.now();
        self.warn_of_kills(host, now);

        let needs = self.needs(host);
        for (version, mut server) in std::mem::take(&mut self.running) {
            let is_due = host.is_stray_due(&server.context, now);
            let (Some(settings), false) = (self.settings.get(&version), is_due) else {
                server.stop("cancelled", self.grace(&version), host);
                continue;
            };

            // It may have lost its weight for a reason, so a rollback waits for it as for a new one.
            if server.is_draining && needs.get(&version).is_some_and(|need| !self.has_failed_for(&version, need)) {
                server.is_draining = false;
                server.start_probe(settings, now);
            }
            if let Err(fault) = server.observe(settings, host, processes) {
                let need = needs.get(&version);
                let may_be_busy = matches!(fault, ServerFault::NotReady(_)) && !server.upstream.is_drained();
                let (ServerFault::Ended(reason) | ServerFault::NotReady(reason)) = fault;
                self.fail(&version, reason, server.log.clone(), need, now);

                // Its requests may have kept it from answering. The rollback fails, but they keep their time.
                if may_be_busy && need.is_none_or(|need| !need.has_weight) {
                    self.running.insert(version, Server { probe: None, is_draining: true, ..server });
                    continue;
                }
                // Its next start waits for its end, so a long `stopSeconds` would prolong the outage.
                server.stop("failed", GRACE, host);
                continue;
            }

            if let (None, false, Some(failure)) = (&server.probe, server.is_draining, self.failures.get_mut(&version)) {
                failure.reason = None;
            }
            self.running.insert(version, server);
        }

        for (version, need) in &needs {
            let may_start = self.failures.get(version).is_none_or(|failure| {
                if need.has_weight {
                    now >= failure.at.plus(failure.pause)
                } else {
                    need.operation != failure.operation
                }
            });
            // A predecessor may still have the Version's files open.
            if may_start
                && !host.has_stray_of(version)
                && let Err(error) = self.start(version, host, processes)
            {
                self.fail(version, error.to_string(), ServerLog::default(), Some(need), now);
            }
        }
    }

    /// Returns true if a server has failed the Operation that proposes weight for it.
    fn has_failed_for(&self, version: &Uid, need: &Wanted) -> bool {
        !need.has_weight && self.failures.get(version).is_some_and(|failure| failure.operation == need.operation)
    }

    /// Publishes the allocations in force, and then stops the servers that have neither weight nor requests.
    pub(crate) fn publish(&mut self, host: &mut SharedHost) {
        let needs = self.needs(host);
        self.divide_capacity(&needs, host);

        let mut routes = Routes::default();
        for (deployment, selection) in &host.selections {
            let row = host.store().get_deployment(deployment);
            let Some(row) = row.filter(|row| row.state() != DeploymentState::Closing) else { continue };
            for (version, _) in selection.versions().filter(|(version, _)| self.settings.contains_key(version)) {
                let space = host.space(row.worker()).unwrap_or_default().to_owned();
                routes.workers.insert(row.worker().clone(), (space, selection.clone()));
                routes.servers.insert(version.clone(), self.upstream(version).cloned());
            }
        }
        self.table.publish(routes);

        self.running.iter_mut().for_each(|(version, server)| server.is_draining |= !needs.contains_key(version));
        let is_idle = |version: &Uid, it: &mut Server| !needs.contains_key(version) && it.upstream.is_drained();
        let idle: Vec<_> = self.running.extract_if(.., is_idle).collect();
        for (version, server) in idle {
            server.stop("cancelled", self.grace(&version), host);
        }
    }

    fn divide_capacity(&mut self, needs: &BTreeMap<Uid, Wanted>, host: &SharedHost) {
        // Of servers that come together, as when the host restarts, the one with the most work is the first.
        let mut in_use: Vec<&Uid> = needs.keys().collect();
        in_use.sort_by_key(|version| Reverse((needs[*version].has_weight, needs[*version].weight)));
        in_use.extend(self.running.keys());
        self.seniority.follow(&in_use);

        let rows = self.settings.keys().filter_map(|version| host.store().get_version(version));
        let workers = rows.map(|row| (row.version(), row.worker())).collect();
        for (version, capacity) in self.seniority.capacities(&workers) {
            if let Some(server) = self.running.get_mut(version) {
                server.upstream.capacity.store(capacity, Ordering::Relaxed);
                server.warn_if_full(capacity, host.clock.now());
            }
        }
    }

    /// The time that the server of a Version gets to finish, in milliseconds.
    fn grace(&self, version: &Uid) -> i64 {
        self.settings.get(version).map_or(GRACE, |settings| settings.stop_seconds * 1000)
    }

    fn warn_of_kills(&mut self, host: &SharedHost, now: Moment) {
        self.killed.retain(|context| host.strays.contains_key(context));
        for (context, stray) in &host.strays {
            if port_of(context).is_some() && host.is_overdue(context, now) && self.killed.insert(context.clone()) {
                let version = stray.version.as_ref().map(tracing::field::display);
                let seconds = stray.grace / 1000;
                warn!(version, %context, seconds, "killing a server that has not ended in time: see `stopSeconds`");
            }
        }
    }

    /// The last output of the server that [`problem`](Self::problem) is about.
    pub(crate) fn last_output(&self, version: &Uid) -> Option<String> {
        match self.failures.get(version) {
            Some(Outage { reason: Some(_), log, .. }) => log.last(),
            _ => self.running.get(version)?.log.last(),
        }
    }

    /// The readiness of each server with weight (WD-36).
    pub(crate) fn readiness(&self, host: &SharedHost) -> BTreeMap<Uid, Result<(), String>> {
        let weighted = self.needs(host).into_iter().filter(|(_, need)| need.has_weight);
        weighted.map(|(version, _)| (version.clone(), self.upstream(&version).map(drop))).collect()
    }

    /// The reason why the server of a Version has failed, or is not ready yet.
    pub(crate) fn problem(&self, version: &Uid) -> Option<String> {
        self.failures.get(version).and_then(|failure| failure.reason.clone()).or_else(|| {
            let (probe, _) = self.running.get(version)?.probe.as_ref()?;
            Some(format!("its server is not ready yet: {}", probe.obstacle))
        })
    }

    /// A backend that completes a rollout only when its servers are ready (WD-44).
    pub(crate) fn before<'a>(&'a self, backend: &'a mut dyn Backend) -> impl Backend + 'a {
        Gate { servers: self, backend }
    }

    fn upstream(&self, version: &Uid) -> Result<&Arc<Upstream>, String> {
        match self.running.get(version) {
            Some(Server { upstream, probe: None, is_draining: false, .. }) => Ok(upstream),
            _ => Err(self.problem(version).unwrap_or_else(|| "its server has not started yet".to_owned())),
        }
    }

    fn needs(&self, host: &SharedHost) -> BTreeMap<Uid, Wanted> {
        let store = host.store();
        let mut needs = BTreeMap::<Uid, Wanted>::new();
        for share in store.iter_share().filter(|share| self.settings.contains_key(share.version())) {
            if store.get_deployment(share.deployment()).is_some_and(|row| row.state() != DeploymentState::Closing) {
                let need = needs.entry(share.version().clone()).or_default();
                if share.state() == ShareState::Weighted || !need.has_weight {
                    need.weight = Some(share.weight());
                }
                match share.state() {
                    ShareState::Weighted => need.has_weight = true,
                    ShareState::Proposed => need.operation = Some(share.operation().clone()),
                }
            }
        }
        needs
    }

    fn start(&mut self, version: &Uid, host: &mut SharedHost, processes: &mut Processes) -> io::Result<()> {
        let port = free_port(host)?;
        let context = context_with(port);
        // Even a failed start leaves files, which the next sweep removes.
        host.adopt(&context, Some(version.clone()));
        host.keep_stray(&context);
        let (process, log) = processes.start_server(&context, version, port)?;
        info!(%version, %context, port, "started a server");

        let mut server = self.server(version, context, port, Some(process), log);
        server.start_probe(&self.settings[version], host.clock.now());
        self.running.insert(version.clone(), server);
        Ok(())
    }

    fn server(&self, version: &Uid, context: Uid, port: u16, process: Option<Process>, log: ServerLog) -> Server {
        let upstream = Arc::new(Upstream::new(version, &context, port, self.metrics.of(version)));
        Server { context, upstream, process, probe: None, is_draining: false, log, warned: None }
    }

    fn fail(&mut self, version: &Uid, reason: String, log: ServerLog, need: Option<&Wanted>, now: Moment) {
        warn!(%version, reason, "a server failed");
        let recent = self.failures.get(version).filter(|last| now < last.at.plus(2 * LONGEST_PAUSE));
        let pause = recent.map_or(FIRST_PAUSE, |last| LONGEST_PAUSE.min(2 * last.pause));
        let operation = need.and_then(|need| need.operation.clone());
        self.failures.insert(version.clone(), Outage { reason: Some(reason), operation, log, at: now, pause });
    }
}

struct Gate<'a> {
    servers: &'a Servers,
    backend: &'a mut dyn Backend,
}

impl Backend for Gate<'_> {
    fn misses(&mut self, work: &Work) -> Option<Value> {
        self.backend.misses(work)
    }

    fn dispatch(&mut self, work: &Work) {
        self.backend.dispatch(work);
    }

    fn ask(&mut self, work: &Work) -> Answer {
        let Servers { settings, failures, .. } = self.servers;
        let mut servers = work.versions.iter().map(|(version, ..)| version).filter(|it| settings.contains_key(it));
        if failures.values().any(|failure| failure.operation.as_ref() == Some(&work.operation)) {
            return Answer::NoEffect;
        }

        match self.backend.ask(work) {
            Answer::Complete if servers.any(|version| self.servers.upstream(version).is_err()) => Answer::Continue,
            answer => answer,
        }
    }
}

/// A port that is free, and was not given to a server that has yet to bind it.
fn free_port(host: &SharedHost) -> io::Result<u16> {
    let mut promised = Vec::new();
    loop {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let port = listener.local_addr()?.port();
        if host.strays.keys().all(|context| port_of(context) != Some(port)) {
            return Ok(port);
        }
        promised.push(listener);
    }
}
