//! Random histories of operations and faults, judged by the operator's four promises.
//!
//! The test calls the operator's own `reconcile`, one pass at a time, so a seed gives the same history every time.
//! Each request is judged before it takes effect, and each agent whenever the operator has nothing left to do. A pass
//! may be killed, lose an answer, see an old cache, or be overtaken by an operation and by a second operator.

mod client;
mod edits;
mod objects;
mod oracle;
mod scenarios;
mod servers;
mod store;
mod world;

use crate::tenant::name;
use fastrand::Rng;
use futures_util::FutureExt;
use oracle::LONG_SECONDS;
use selvedge_operator::Settings;
use selvedge_operator::api::{ApiError, Kind, Namespace, Request, Server};
use selvedge_operator::reconcile::{Context, Memory, Reconciled, reconcile};
use selvedge_operator::watch::Watched;
use selvedge_tests::{first_seed, scaled};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::sync::Arc;
pub(crate) use store::Real;
use store::Store;
use world::{AGENTS, World};

/// The number of operations in a history.
pub(crate) const OPERATIONS: u64 = 20;

#[test]
fn no_history_breaks_a_promise() {
    let first = first_seed();
    let count = scaled(100);
    let mut reports: Vec<String> = (first..first + count).filter_map(|seed| history(seed, None).err()).collect();
    reports.sort_by_key(String::len);
    let headlines: Vec<&str> = reports.iter().filter_map(|report| report.lines().next()).collect();
    assert!(reports.is_empty(), "{} of {count} histories fail: {headlines:#?}\n{}", reports.len(), reports[0]);
    println!("{count} histories, no promise broken");
}

/// Runs one history, and leaves the namespace empty. Returns the broken promise with the steps that led to it.
pub(crate) fn history(seed: u64, real: Option<&Real>) -> Result<(), String> {
    let mut store = Store::default();
    store.real = real.cloned();
    let world = RefCell::new(World::new(store, Rng::with_seed(seed)));
    world.borrow_mut().stops_slowly = !seed.is_multiple_of(3);
    let result = Operator::default().endure(&world);
    let mut world = world.into_inner();
    for kind in [Kind::LoomAgent, Kind::Deployment, Kind::CronJob, Kind::Job, Kind::ConfigMap, Kind::Secret] {
        let left: Vec<String> =
            world.store.all(kind).filter(|_| real.is_some()).map(|it| name(it).to_owned()).collect();
        left.iter().for_each(|name| world.delete(kind, name));
    }
    result.map_err(|broken| format!("seed {seed}, {broken}\n{}", world.log.join("\n")))
}

/// The state of an operator's process.
#[derive(Default)]
struct Operator {
    memories: BTreeMap<&'static str, Memory>,
    caches: BTreeMap<&'static str, Vec<(Kind, Arc<Watched>)>>,
    /// The time at which each agent gets a pass without a change.
    timers: BTreeMap<&'static str, i64>,
    /// The number of requests so far.
    requests: u32,
}

/// Something that happens at one request of a pass.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    /// This request and all later ones have no effect.
    Killed,
    Failed,
    AnswerLost,
    /// The agent is deleted first.
    AgentDeleted,
    /// An operation happens first.
    Overtaken,
    /// An operation and a pass of another operator happen first.
    OvertakenByRival,
    /// A pass of another operator happens first, and meets an obstacle that is gone afterwards.
    ContradictedByRival,
}

impl Operator {
    fn endure(&mut self, world: &RefCell<World>) -> Result<(), String> {
        let one_in = |count| world.borrow_mut().one_in(count);
        let mut is_stopped = false;
        for _ in 0..OPERATIONS {
            // Not during a pass: that would go on for the deleted agent.
            if one_in(50) {
                world.borrow_mut().orphan_children(AGENTS[0]);
            }
            world.borrow_mut().operate();
            if one_in(if is_stopped { 3 } else { 8 }) {
                is_stopped = !is_stopped;
                world.borrow_mut().log.push(format!("the operator {}", if is_stopped { "stops" } else { "starts" }));
                self.restart(world);
            }
            if is_stopped {
                continue;
            }
            if one_in(3) {
                self.disturbed_pass(world)?;
            }
            if !one_in(6) {
                self.come_to_rest(world, false)?;
            }
            if one_in(8) {
                self.come_to_rest(world, true)?;
            }
        }
        self.come_to_rest(world, true)
    }

    fn restart(&mut self, world: &RefCell<World>) {
        *self = Self::default();
        world.borrow_mut().changed.extend(AGENTS);
    }

    fn disturbed_pass(&mut self, world: &RefCell<World>) -> Result<(), String> {
        let faults = [
            Fault::Killed,
            Fault::Failed,
            Fault::AnswerLost,
            Fault::Overtaken,
            Fault::OvertakenByRival,
            Fault::ContradictedByRival,
        ];
        let (fault, has_old_cache) = {
            let world = &mut *world.borrow_mut();
            let fault = (faults[world.random.usize(..faults.len())], world.random.u32(1..22));
            let has_old_cache = world.one_in(3);
            world.log.push(format!("a pass with {fault:?}, old cache {has_old_cache}"));
            world.ledger.has_lost_request |= matches!(fault.0, Fault::Killed | Fault::Failed | Fault::AnswerLost);
            world.begin_pass();
            (fault, has_old_cache)
        };
        world.borrow_mut().ledger.has_old_cache = has_old_cache;
        self.pass(world, AGENTS[0], Some(fault), has_old_cache)?;
        world.borrow_mut().ledger.has_old_cache = false;
        if fault.0 == Fault::Killed {
            self.restart(world);
        }
        Ok(())
    }

    /// Runs the passes that watches and timers cause, and judges the result.
    fn come_to_rest(&mut self, world: &RefCell<World>, waits: bool) -> Result<(), String> {
        if waits {
            let world = &mut *world.borrow_mut();
            world.store.now += LONG_SECONDS;
            world.ledger.has_lost_request = false;
            world.log.push("time passes".to_owned());
        }
        for agent in AGENTS {
            self.run_due_passes(world, agent)?;
            while world.borrow_mut().end_terminations() {
                self.run_due_passes(world, agent)?;
            }
            let world = world.borrow();
            world.store.get(Kind::LoomAgent, agent).map_or(Ok(()), |agent| world.judge_rest(agent, waits))?;
        }
        Ok(())
    }

    fn run_due_passes(&mut self, world: &RefCell<World>, agent: &'static str) -> Result<(), String> {
        let mut is_due = self.timers.get(agent).is_some_and(|time| *time <= world.borrow().store.now);
        let mut passes = 0..30;
        while std::mem::take(&mut is_due) || world.borrow().changed.contains(agent) {
            passes.next().ok_or("rest: the passes do not end")?;
            world.borrow_mut().begin_pass();
            is_due = !self.pass(world, agent, None, false)?;
        }
        Ok(())
    }

    /// Runs one pass, and returns false if it ends with a failed request.
    fn pass(
        &mut self,
        world: &RefCell<World>,
        agent: &'static str,
        fault: Option<(Fault, u32)>,
        has_old_cache: bool,
    ) -> Result<bool, String> {
        let cache = self.caches.entry(agent).or_default();
        // A cache that is late reports the change later.
        if !has_old_cache {
            let world = &mut *world.borrow_mut();
            world.changed.remove(agent);
            let kinds = [Kind::Deployment, Kind::Job, Kind::CronJob, Kind::ConfigMap];
            let objects = kinds.into_iter().flat_map(|kind| world.store.all(kind).map(move |it| (kind, it)));
            let related = objects.filter(|(_, it)| name(it).starts_with(agent));
            *cache = related.map(|(kind, it)| (kind, Arc::new(Watched::deserialize(it).expect("metadata")))).collect();
        }
        let (now, namespace) = {
            let store = &world.borrow().store;
            (store.time(), store.real.as_ref().map_or("simulated", |real| &real.namespace).to_owned())
        };
        let client = Connection {
            world,
            fault,
            requests: Cell::new(0),
            agent: RefCell::default(),
            events: RefCell::default(),
            broken: RefCell::default(),
        };
        let namespace = Namespace { client, name: namespace };
        let context = Context { settings: &Settings::default(), cached: cache, now };
        let pass = reconcile(context, &namespace, agent, self.memories.entry(agent).or_default());
        let result = pass.now_or_never().expect("every request is answered at once");
        match result {
            Ok(Reconciled::Done) => self.timers.remove(agent),
            Ok(Reconciled::Polling(pause)) => self.timers.insert(agent, (now + pause).as_second()),
            Ok(Reconciled::Waiting) | Err(_) => self.timers.insert(agent, now.as_second()),
        };
        self.requests += namespace.client.requests.get();

        if fault.is_none()
            && let Some(stored) = world.borrow().store.get(Kind::LoomAgent, agent)
        {
            client::judge_events(&namespace.client.agent.borrow(), &namespace.client.events.borrow(), stored)?;
        }
        namespace.client.broken.into_inner().map_or(Ok(result.is_ok()), Err)
    }
}

/// The connection of one pass to the world.
struct Connection<'a> {
    world: &'a RefCell<World>,
    /// A fault, and the number of the request at which it happens.
    fault: Option<(Fault, u32)>,
    requests: Cell<u32>,
    /// The agent as the pass has read it.
    agent: RefCell<Value>,
    /// The events that the pass has published.
    events: RefCell<Vec<Value>>,
    broken: RefCell<Option<String>>,
}

impl Connection<'_> {
    fn send(&self, kind: Kind, request: Request<'_>) -> Result<Value, ApiError> {
        let unanswered = || ApiError { code: None, message: "no answer".to_owned(), fields: Vec::new() };
        let judge = |verdict: Result<(), String>| {
            verdict.map_err(|broken| {
                self.broken.borrow_mut().get_or_insert(broken);
                unanswered()
            })
        };

        let number = self.requests.replace(self.requests.get() + 1);
        let fault = self.fault.filter(|&(fault, at)| number == at || (fault == Fault::Killed && number > at));
        let fault = fault.map(|(fault, _)| fault);
        match fault {
            Some(Fault::Killed | Fault::Failed) => return Err(unanswered()),
            Some(Fault::AgentDeleted) => self.world.borrow_mut().delete(Kind::LoomAgent, AGENTS[0]),
            Some(Fault::Overtaken) => self.world.borrow_mut().operate(),
            Some(fault @ (Fault::OvertakenByRival | Fault::ContradictedByRival)) => {
                if fault == Fault::OvertakenByRival {
                    self.world.borrow_mut().operate();
                }
                let was_frozen = self.world.borrow().is_frozen;
                self.world.borrow_mut().is_frozen |= fault == Fault::ContradictedByRival;
                judge(Operator::default().pass(self.world, AGENTS[0], None, false).map(drop))?;
                let world = &mut *self.world.borrow_mut();
                world.is_frozen = was_frozen;
                world.changed.insert(AGENTS[0]);
                world.log.push("the other operator's pass has ended".to_owned());
            }
            _ => {}
        }

        let world = &mut *self.world.borrow_mut();
        if let Request::Create(object) | Request::Validate(object) = request
            && let Some(denial) = world.denial(kind, object)
        {
            return Err(denial);
        }

        judge(world.judge_request(&self.agent.borrow(), kind, request))?;
        let answer = world.send(true, kind, request)?;
        judge(world.judge_writers(kind, request, &answer))?;

        match request {
            Request::Get(_) if kind == Kind::LoomAgent => drop(self.agent.replace(answer.clone())),
            Request::Create(event) if kind == Kind::Event => {
                world.log.push(format!("  event {}", event["reason"]));
                self.events.borrow_mut().push(event.clone());
            }
            Request::Create(object) => world.log.push(format!("  create the {kind} {}", name(object))),
            Request::Patch(name, patch) => world.log.push(format!("  patch the {kind} {name} {}", patch["spec"])),
            Request::Delete(name, _) => world.log.push(format!("  delete the {kind} {name}")),
            _ => {}
        }
        if matches!(request, Request::Create(_) | Request::Patch(..)) && kind != Kind::Event {
            world.note_facts();
        }

        if fault == Some(Fault::AnswerLost) { Err(unanswered()) } else { Ok(answer) }
    }
}

impl Server for Connection<'_> {
    fn answer<T: DeserializeOwned>(
        &self,
        _: &str,
        kind: Kind,
        request: Request<'_>,
    ) -> impl Future<Output = Result<T, ApiError>> {
        std::future::ready(self.send(kind, request).map(|answer| serde_json::from_value(answer).expect("it fits")))
    }
}
