//! Generates and executes one history. The oracle is a model of what the clients were promised.

use super::configuration::{Configuration, Version, WORKERS};
use super::{Change, Machine, SPACES};
use crate::support::FORM;
use fastrand::Rng;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// A Deployment as the host has acknowledged it.
#[derive(Clone, Debug)]
struct Deployment {
    uid: String,
    generation: i64,
    operation: String,
    version: Version,
}

/// A request that nobody has ended.
struct Running {
    handle: String,
    worker: usize,
    /// False after a restart of the host.
    has_client: bool,
}

struct History<'a, M> {
    machine: &'a mut M,
    rng: Rng,
    configuration: Configuration,
    /// By the index of their Worker.
    deployments: BTreeMap<usize, Deployment>,
    backup: Option<BTreeMap<usize, Deployment>>,
    running: Vec<Running>,
    /// All UIDs that the host has issued.
    issued: BTreeSet<String>,
    log: Vec<String>,
}

/// Fails with a message unless a condition holds.
macro_rules! promise {
    ($holds:expr, $($message:tt)*) => {
        let holds: bool = $holds;
        if !holds {
            return Err(format!($($message)*));
        }
    };
}

/// Executes this many random operations. Returns the first broken promise, with the history that led to it.
pub(super) fn run(machine: &mut impl Machine, seed: u64, operations: u64) -> Result<(), String> {
    let mut history = History {
        machine,
        rng: Rng::with_seed(seed),
        configuration: Configuration::default(),
        deployments: BTreeMap::new(),
        backup: None,
        running: Vec::new(),
        issued: BTreeSet::new(),
        log: Vec::new(),
    };
    (0..WORKERS.len()).for_each(|worker| history.add_version(worker, true));
    history.machine.restart(&history.file(), false);
    let result = (0..operations).try_for_each(|_| history.step().and_then(|()| history.check()));
    result.map_err(|broken| format!("seed {seed}: {broken}\n{}", history.log.join("\n")))
}

impl<M: Machine> History<'_, M> {
    fn step(&mut self) -> Result<(), String> {
        let worker = self.rng.usize(..WORKERS.len());
        match self.rng.u16(..2_400) {
            0 if M::CAN_FLOOD => self.flood(worker),
            0..600 => self.roll_out(worker),
            600..750 => self.delete(worker),
            750..1_100 => self.begin(),
            1_100..1_250 => self.end_request(),
            1_250..1_500 => self.reload(worker),
            1_500..1_600 => self.reload_mistaken(),
            1_600..1_900 => self.reload_edited(worker),
            1_900..2_000 => self.fill_disk(),
            _ => {
                self.maintain();
                Ok(())
            }
        }
    }

    fn file(&self) -> String {
        self.configuration.to_json().to_string()
    }

    fn add_version(&mut self, worker: usize, works: bool) {
        let uid = format!("of-{}-{}", WORKERS[worker].1, self.configuration.versions.len());
        let version = Version { uid, worker, is_timed: self.rng.bool(), works, program: self.machine.program(works) };
        self.log
            .push(format!("add {} to {}, timed: {}, works: {works}", version.uid, WORKERS[worker].0, version.is_timed));
        self.configuration.versions.push(version);
    }

    fn reload(&mut self, worker: usize) -> Result<(), String> {
        let works = self.rng.u8(..5) > 0;
        self.add_version(worker, works);
        self.configuration.has_cron[worker] = self.rng.bool();
        self.log.push(format!("reload with the crons {:?}", self.configuration.has_cron));
        let (checked, reloaded) = self.machine.check_and_reload(&self.file());
        promise!(reloaded, "promise 2: a valid file was refused");
        promise!(
            checked == self.configuration.versions.iter().all(|it| it.works),
            "promise 3: the check says {checked}"
        );
        Ok(())
    }

    fn reload_mistaken(&mut self) -> Result<(), String> {
        let taken = self.deployments.values().next().map(|it| it.uid.as_str());
        let file = self.configuration.mistaken(&mut self.rng, taken);
        self.log.push(format!("reload with {}", file["workers"][WORKERS.len() - 1]));
        let results = self.machine.check_and_reload(&file.to_string());
        promise!(results == (false, false), "promise 3: a mistaken file was accepted by (check, reload): {results:?}");
        Ok(())
    }

    /// Whatever the edit is, it must not take a Worker down. The earlier file undoes it.
    fn reload_edited(&mut self, worker: usize) -> Result<(), String> {
        // An edit can only do harm to a Worker that serves.
        let worker = self.rng.choice(self.deployments.keys().copied()).unwrap_or(worker);
        // A broken Version makes every check fail, and never has weight.
        let mut working = self.configuration.clone();
        working.versions.retain(|it| it.works);
        let unique = format!("of-{}-edit{}", WORKERS[worker].1, self.log.len());
        let (file, edit) = working.edited(&mut self.rng, worker, &unique);

        let (checked, reloaded) = self.machine.check_and_reload(&file.to_string());
        self.log.push(format!("{edit}: checked {checked}, reloaded {reloaded}"));
        promise!(reloaded || !checked, "promise 3: the check passes a file that the host refuses");

        let serves = !self.deployments.contains_key(&worker)
            || self.served(worker).is_ok_and(|handle| self.machine.finish(&handle));
        promise!(serves, "promise 2: the file takes a Worker down");

        let (_, is_undone) = self.machine.check_and_reload(&self.file());
        promise!(is_undone, "promise 2: the earlier file is refused");
        Ok(())
    }

    fn fill_disk(&mut self) -> Result<(), String> {
        let Some(worker) = self.rng.choice(self.deployments.keys().copied()) else { return Ok(()) };
        let (uid, space) = WORKERS[worker];
        self.log.push(format!("send a request to {uid} that cannot be stored"));
        let seen = self.machine.request_without_room(space, uid);
        promise!(seen.is_none_or(|seen| seen == (503, 503, true)), "promise 3: (request, health, counted) is {seen:?}");
        Ok(())
    }

    /// A restart, a backup or a restore.
    fn maintain(&mut self) {
        match (self.rng.u8(..8), self.backup.clone()) {
            (0, _) => {
                self.log.push("back up onto the store".to_owned());
                return self.machine.back_up_onto_store();
            }
            (1 | 2, _) | (3 | 4, None) => {
                self.log.push("back up".to_owned());
                self.backup = Some(self.deployments.clone());
                return self.machine.back_up();
            }
            (3 | 4, Some(backup)) => {
                self.log.push("restore".to_owned());
                self.deployments = backup;
                self.machine.restore(&self.file());
            }
            (kind, _) => {
                let has_log = self.rng.bool();
                self.log.push(format!("restart, killed: {}, with a log: {has_log}", kind > 5));
                self.machine.set_log(has_log);
                self.machine.restart(&self.file(), kind > 5);
            }
        }
        self.running.iter_mut().for_each(|it| it.has_client = false);
    }

    fn change(&mut self, worker: usize, method: &'static str, body: String) -> Result<Option<Value>, String> {
        let target = self.deployments.get(&worker).map(|it| (it.uid.clone(), it.generation));
        let change = Change { method, target, key: format!("key-{:012}", self.log.len()), body };
        let (own, other) = clients(worker);
        let (status, _) = self.machine.change(other, &change);
        promise!(status == 403, "promise 4: {other} got {status} for {change:?}");
        let (status, operation) = self.machine.change(own, &change);
        self.log.push(format!("{change:?}: {status} {}", operation["id"]));
        if status != 200 {
            return Ok(None);
        }
        promise!(operation["status"] == "succeeded", "promise 2: {operation}");
        let issued: &[&str] = if method == "POST" { &["id", "resourceUid"] } else { &["id"] };
        for uid in issued.iter().map(|field| &operation[field]) {
            promise!(self.issued.insert(uid.to_string()), "promise 3: {uid} was issued twice");
        }
        Ok(Some(operation))
    }

    fn roll_out(&mut self, worker: usize) -> Result<(), String> {
        let (uid, space) = WORKERS[worker];
        let own: Vec<_> = self.configuration.versions.iter().filter(|it| it.worker == worker).cloned().collect();
        let version = self.rng.choice(own).expect("each Worker has one");
        let current = self.deployments.get(&worker);
        let is_attached = self.configuration.has_cron[worker] && current.is_none_or(|it| it.version.is_timed);
        let can_serve = version.works && (version.is_timed || !is_attached);
        let weights = json!([{ "workerVersion": { "resourceUid": version.uid }, "weight": 10_000 }]);
        let spec = json!({ "worker": { "resourceUid": uid }, "versions": weights });
        let (method, body) = match current {
            Some(_) => ("PUT", json!({ "spec": spec })),
            None => ("POST", json!({ "form": FORM, "space": space, "name": uid, "spec": spec })),
        };
        let operation = self.change(worker, method, body.to_string())?;
        promise!(operation.is_some() == can_serve, "promise 3: {} can serve: {can_serve}", version.uid);
        if let Some(operation) = operation {
            let text = |field: &str| operation[field].as_str().unwrap_or_default().to_owned();
            let generation = self.deployments.get(&worker).map_or(1, |it| it.generation + 1);
            self.deployments
                .insert(worker, Deployment { uid: text("resourceUid"), generation, operation: text("id"), version });
        }
        Ok(())
    }

    fn delete(&mut self, worker: usize) -> Result<(), String> {
        if !self.deployments.contains_key(&worker) {
            return Ok(());
        }
        promise!(self.change(worker, "DELETE", String::new())?.is_some(), "promise 2: a deletion was refused");
        self.deployments.remove(&worker);
        for ended in self.running.extract_if(.., |it| it.worker == worker) {
            promise!(!self.machine.is_running(&ended.handle), "promise 3: deleted, and {} runs", ended.handle);
        }
        Ok(())
    }

    fn begin(&mut self) -> Result<(), String> {
        let Some(worker) = self.rng.choice(self.deployments.keys().copied()) else { return Ok(()) };
        let handle = self.served(worker)?;
        self.log.push(format!("begin {handle} on {}", WORKERS[worker].0));
        self.running.push(Running { handle, worker, has_client: true });
        Ok(())
    }

    fn end_request(&mut self) -> Result<(), String> {
        let Some(index) = self.rng.choice(0..self.running.len()) else { return Ok(()) };
        let Running { handle, has_client, .. } = self.running.swap_remove(index);
        if has_client && self.rng.bool() {
            self.log.push(format!("leave {handle}"));
            promise!(self.machine.leave(&handle), "promise 4: {handle} holds capacity without a client");
        } else {
            self.log.push(format!("finish {handle}"));
            promise!(self.machine.finish(&handle), "promise 1: {handle} did not run to its end");
        }
        Ok(())
    }

    /// One Worker takes all the requests that it can get. The others still have to serve, and so has its next Version.
    fn flood(&mut self, worker: usize) -> Result<(), String> {
        let (uid, space) = WORKERS[worker];
        let flood: Vec<_> = (0..1_000).map_while(|_| self.machine.begin(space, uid).ok()).collect();
        self.log.push(format!("flood {uid} with {}", flood.len()));
        promise!(flood.len() <= selvedge_host::MOST_CONTEXTS, "promise 4: {uid} has no limit");
        for other in self.deployments.keys().copied().filter(|other| *other != worker).collect::<Vec<_>>() {
            let handle = self.served(other)?;
            self.machine.finish(&handle);
        }

        self.roll_out(worker)?;
        if flood.first().is_some_and(|(_, version)| *version != self.deployments[&worker].version.uid) {
            let handle = self.served(worker)?;
            self.machine.finish(&handle);
        }
        for (handle, _) in flood {
            self.machine.finish(&handle);
        }
        Ok(())
    }

    /// Begins a request, which has to reach the Version with weight.
    fn served(&mut self, worker: usize) -> Result<String, String> {
        let (uid, space) = WORKERS[worker];
        match self.machine.begin(space, uid) {
            Ok((handle, version)) if version == self.deployments[&worker].version.uid => Ok(handle),
            Err(status @ (403 | 429)) => Err(format!("promise 4: {uid} answers its own Space with {status}")),
            other => Err(format!("promise 2: {uid} answers {other:?}")),
        }
    }

    /// Checks what holds after every step.
    fn check(&mut self) -> Result<(), String> {
        for Running { handle, .. } in &self.running {
            promise!(self.machine.is_running(handle), "promise 1: the request {handle} was ended");
        }
        for (worker, Deployment { uid, generation, operation, version }) in self.deployments.clone() {
            let (own, other) = clients(worker);
            let (_, resource) = self.machine.read(own, "resources", &uid);
            let is_kept = resource["generation"] == generation
                && resource["observed"]["selectedVersions"][0]["resourceUid"] == version.uid;
            promise!(
                is_kept,
                "promise 1: {uid} was of generation {generation} with {}, and is {resource}",
                version.uid
            );
            promise!(resource["observed"]["ready"] == true, "promise 3: {resource} can serve");
            promise!(self.machine.read(own, "operations", &operation).0 == 200, "promise 1: {operation} is lost");
            let reads =
                [self.machine.read(other, "resources", &uid).0, self.machine.read(other, "operations", &operation).0];
            promise!(reads == [403; 2], "promise 4: {other} reads {uid} and {operation} with {reads:?}");
            let work = self.machine.begin(other, WORKERS[worker].0);
            promise!(work == Err(403), "promise 4: {other} sends work to {}: {work:?}", WORKERS[worker].0);
        }
        // One Worker a step keeps the histories short.
        if let Some(worker) = self.rng.choice(self.deployments.keys().copied()) {
            let handle = self.served(worker)?;
            promise!(self.machine.finish(&handle), "promise 2: {handle} did not run to its end");
            let (own, other) = clients(worker);
            let seen = self.machine.overview(other);
            promise!(!seen.contains(&format!("of-{own}-")), "promise 4: {other} sees {seen}");
        }
        Ok(())
    }
}

/// The client of a Worker's Space, and the other one.
fn clients(worker: usize) -> (&'static str, &'static str) {
    let own = WORKERS[worker].1;
    (own, if own == SPACES[0] { SPACES[1] } else { SPACES[0] })
}
