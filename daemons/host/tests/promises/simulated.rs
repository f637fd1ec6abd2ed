//! The host's decisions, with a journal in memory and imagined programs.

use super::{Change, Machine, history};
use crate::support::{Hands, InMemory};
use selvedge_host::program::Workers;
use selvedge_host::{
    GRACE, Host, InPlace, MemoryJournal, NotStarted, Presence, Principal, Query, Refusal, Request, Runtime,
};
use selvedge_model::worker_deployment::{ContextKind, Uid};
use selvedge_tests::{first_seed, scaled};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

#[test]
fn random_histories_keep_the_promises() {
    let histories = scaled(60);
    let first = first_seed();
    for seed in first..first + histories {
        let hands = Hands::default();
        let host = Host::open(MemoryJournal::default(), hands.clone()).unwrap();
        let mut machine = Simulated {
            host,
            hands,
            programs: Programs::default(),
            backup: MemoryJournal::default(),
            newest: Vec::new(),
        };
        history::run(&mut machine, seed, 24).unwrap_or_else(|broken| panic!("{broken}"));
    }
    println!("{histories} histories");
}

struct Simulated {
    host: InMemory,
    hands: Hands,
    programs: Programs,
    backup: MemoryJournal,
    /// The file `newest` in the directory of the events.
    newest: Vec<Uid>,
}

/// Programs that end only when they are killed.
#[derive(Default)]
struct Programs {
    /// The Versions of the file, and whether each can be started.
    works: BTreeMap<Uid, bool>,
    /// The contexts with their Versions.
    running: BTreeMap<Uid, Uid>,
    abandoned: BTreeSet<Uid>,
}

impl Runtime for Programs {
    fn start(&mut self, context: &Uid, version: &Uid, _: &[u8]) -> Result<(), NotStarted> {
        self.check(version)?;
        self.abandoned.remove(context);
        assert_eq!(
            self.running.insert(context.clone(), version.clone()),
            None,
            "promise 3: {context} was issued twice"
        );
        Ok(())
    }

    fn cancel(&mut self, _: &Uid) {}

    fn kill(&mut self, context: &Uid) {
        self.running.remove(context);
    }

    fn is_abandoned(&mut self, context: &Uid) -> bool {
        self.abandoned.contains(context)
    }

    fn ask(&mut self, context: &Uid) -> Presence {
        if self.running.contains_key(context) { Presence::Running } else { Presence::Gone }
    }

    fn check(&mut self, version: &Uid) -> Result<(), NotStarted> {
        if self.works.get(version) == Some(&true) { Ok(()) } else { Err(NotStarted("it has no program".into())) }
    }
}

impl Simulated {
    fn open(&mut self, journal: MemoryJournal, file: &str) {
        self.host = Host::open(journal, self.hands.clone()).unwrap();
        self.host.count_on_from(&self.newest).unwrap();
        for (context, version) in &self.programs.running {
            self.host.adopt(context, Some(version.clone()));
        }
        assert!(self.apply(file, Workers::apply), "promise 2: the host does not start");
    }

    fn apply(&mut self, file: &str, apply: fn(&Workers, &mut InMemory) -> Result<(), Refusal>) -> bool {
        if !Workers::from_json(file).is_ok_and(|workers| apply(&workers, &mut self.host).is_ok()) {
            assert!(
                self.host.store().get_version(&Uid::new("never")).is_none(),
                "promise 3: a refused file has an effect"
            );
            return false;
        }
        let file: Value = serde_json::from_str(file).unwrap();
        let versions =
            file["workers"].as_array().unwrap().iter().flat_map(|worker| worker["versions"].as_array().unwrap());
        self.programs.works =
            versions.map(|it| (Uid::new(it["uid"].as_str().unwrap()), it["program"] == json!(["works"]))).collect();
        for version in self.host.store().iter_version().map(|row| row.version().clone()).collect::<Vec<_>>() {
            self.host.check_version(&version, &mut self.programs).unwrap();
        }
        true
    }

    /// Lets the host work for as long as it takes to kill a program.
    fn pass(&mut self) {
        for _ in 0..3 {
            self.host.sweep(&mut self.programs).unwrap();
            self.host.settle(&mut InPlace).unwrap();
            self.hands.pass(GRACE);
        }
    }
}

fn principal(client: &str) -> Principal {
    Principal::new(client, [client])
}

fn answer(result: Result<Value, Refusal>) -> (u16, Value) {
    result.map_or_else(|refusal| (refusal.code.status(), json!(refusal.detail)), |value| (200, value))
}

impl Machine for Simulated {
    const CAN_FLOOD: bool = true;

    fn program(&self, works: bool) -> Value {
        json!([if works { "works" } else { "broken" }])
    }

    fn restart(&mut self, file: &str, _: bool) {
        let empty = Host::open(MemoryJournal::default(), self.hands.clone()).unwrap();
        let journal = std::mem::replace(&mut self.host, empty).into_journal();
        self.open(journal, file);
    }

    /// Only the program has a log.
    fn set_log(&mut self, _: bool) {}

    fn request_without_room(&mut self, _: &str, _: &str) -> Option<(u16, u16, bool)> {
        None
    }

    /// The check of programs needs the file system, so here it only repeats the result of the reload.
    fn check_and_reload(&mut self, file: &str) -> (bool, bool) {
        let is_complete = Workers::from_json(file).is_ok_and(|it| it.missing_versions(&self.host).is_empty());
        let reloaded = self.apply(file, Workers::reload);
        (reloaded && is_complete && self.programs.works.values().all(|works| *works), reloaded)
    }

    fn back_up(&mut self) {
        self.backup = self.host.journal().clone();
    }

    /// A journal in memory has no name that a backup could take.
    fn back_up_onto_store(&mut self) {}

    fn restore(&mut self, file: &str) {
        self.open(self.backup.clone(), file);
    }

    fn change(&mut self, client: &str, Change { method, target, key, body }: &Change) -> (u16, Value) {
        let request = Request { principal: &principal(client), key, expected: target.as_ref().map(|it| it.1), body };
        let accepted = match target {
            None => self.host.create(&request),
            Some((uid, _)) if *method == "PUT" => self.host.update(uid, &request),
            Some((uid, _)) => self.host.delete(uid, &request),
        };
        self.newest = self.host.newest();
        answer(accepted.and_then(|accepted| {
            self.host.settle(&mut InPlace)?;
            if !self.host.operation(accepted.operation.as_str())?.is_settled() {
                self.pass();
            }
            Ok(self.host.operation(accepted.operation.as_str())?.to_value())
        }))
    }

    fn read(&mut self, client: &str, collection: &str, uid: &str) -> (u16, Value) {
        answer(self.host.permits(&principal(client), uid).and_then(|()| match collection {
            "resources" => Ok(self.host.deployment(uid)?.to_value()),
            _ => Ok(self.host.operation(uid)?.to_value()),
        }))
    }

    fn overview(&mut self, client: &str) -> String {
        self.host
            .list(&principal(client), &Query { space: None, form: None, limit: 100, cursor: None })
            .unwrap()
            .to_value()
            .to_string()
    }

    fn begin(&mut self, client: &str, worker: &str) -> Result<(String, String), u16> {
        let worker = Uid::new(worker);
        let admitted = self.host.admit(&principal(client), &worker);
        let started = admitted.and_then(|()| self.host.begin(&worker, ContextKind::Http, b"", &mut self.programs));
        started.map(|it| (it.context.to_string(), it.version.to_string())).map_err(|refusal| refusal.code.status())
    }

    fn finish(&mut self, request: &str) -> bool {
        let ran = self.programs.running.remove(&Uid::new(request)).is_some();
        self.host.sweep(&mut self.programs).unwrap();
        ran
    }

    fn leave(&mut self, request: &str) -> bool {
        self.programs.abandoned.insert(Uid::new(request));
        self.pass();
        !self.is_running(request)
    }

    fn is_running(&mut self, request: &str) -> bool {
        self.programs.running.contains_key(&Uid::new(request))
    }
}
