//! Fixed histories in the simulated server: the cost of an agent, and the objects of an earlier release.

use super::Operator;
use super::store::Store;
use super::world::{SHARED, WORKLOADS, World};
use crate::tenant::{name, text};
use fastrand::Rng;
use selvedge_operator::api::Kind::{ConfigMap, CronJob, Deployment, Job, LoomAgent, PersistentVolumeClaim, Pod};
use selvedge_operator::api::{Request, condition, items};
use serde_json::{Value, json};
use std::cell::RefCell;

#[test]
fn an_agent_costs_at_most_20_requests_until_it_works_and_none_at_rest() {
    for (kind, field) in [(Deployment, "routes"), (Job, "command"), (CronJob, "schedule")] {
        let world = RefCell::new(World::new(Store::default(), Rng::with_seed(1)));
        let mut spec = json!({ "routes": {}, "image": { "repository": "agent", "tag": "1" } });
        spec[field] = if kind == CronJob { json!({ "cron": "@daily" }) } else { json!({}) };
        let metadata = json!({ "name": "a", "annotations": { "pod.loom.beyond10x.dev/user": "1000" } });
        let agent = json!({ "metadata": metadata, "spec": spec });
        world.borrow_mut().send(false, LoomAgent, Request::Create(&agent)).expect("a valid agent");
        let mut operator = Operator::default();
        operator.come_to_rest(&world, false).expect("no promise is broken");
        let workload = world.borrow().store.all(kind).next().expect("it is created").clone();
        while kind != CronJob && world.borrow_mut().next_stage(kind, &workload) != Some("runs") {}
        operator.come_to_rest(&world, false).expect("no promise is broken");
        let requests = operator.requests;
        operator.come_to_rest(&world, true).expect("no promise is broken");
        assert!(requests <= 20 && operator.requests == requests, "{kind}: {requests}, then {}", operator.requests);
    }
}

#[test]
fn a_schedule_is_not_ready_while_its_cron_job_is_suspended_or_its_claim_is_being_deleted() {
    let world = RefCell::new(World::new(Store::default(), Rng::with_seed(1)));
    let send = |kind, request: Request<'_>| world.borrow_mut().send(false, kind, request).expect("a valid request");
    let spec = json!({
        "routes": {},
        "image": { "repository": "agent", "tag": "1" },
        "schedule": { "cron": "@daily" },
        "workspace": { "mountPath": "/w", "claimName": SHARED },
    });
    let metadata = json!({ "name": "a", "annotations": { "pod.loom.beyond10x.dev/user": "1000" } });
    send(LoomAgent, Request::Create(&json!({ "metadata": metadata, "spec": spec })));
    let ready = || {
        assert_eq!(Operator::default().pass(&world, "a", None, false), Ok(true));
        let agent = send(LoomAgent, Request::Get("a"));
        let ready = condition(&agent["status"], "Ready");
        format!("{} {}", text(&ready["status"]), text(&ready["reason"]))
    };
    assert_eq!(ready(), "True Scheduled");
    let cron_job = world.borrow().store.all(CronJob).next().expect("it is created").clone();
    for (suspend, expected) in [(true, "False ChildSuspended"), (false, "True Scheduled")] {
        send(CronJob, Request::Patch(name(&cron_job), &json!({ "spec": { "suspend": suspend } })));
        assert_eq!(ready(), expected);
    }
    let deletion = json!({ "metadata": { "deletionTimestamp": "2026-01-01T00:00:00Z" } });
    send(PersistentVolumeClaim, Request::Patch(SHARED, &deletion));
    assert_eq!(ready(), "False MissingPersistentVolumeClaim");
}

/// The recording has an available server, a command and a scheduled run that are active, and runs that have ended.
#[test]
fn the_objects_of_the_released_operator_are_taken_over_unchanged() {
    let recording = include_str!("../../../../../released/30538c1/operator/objects.json");
    let recording: Value = serde_json::from_str(recording).expect("JSON");
    let mut store = Store::default();
    for object in items(&recording["items"]) {
        let mut kinds = [LoomAgent, ConfigMap, Pod].into_iter().chain(WORKLOADS);
        let kind = kinds.find(|kind| object["kind"] == kind.to_string()).expect("a known kind");
        let created: jiff::Timestamp = text(&object["metadata"]["creationTimestamp"]).parse().expect("a time");
        store.now = store.now.max(created.as_second() + 3600);
        store.objects.entry(kind).or_default().insert(name(object).to_owned(), object.clone());
    }
    assert_eq!([LoomAgent, Deployment, Job, CronJob].map(|kind| store.all(kind).count()), [4, 1, 4, 1]);
    let world = RefCell::new(World::new(store, Rng::with_seed(1)));
    for agent in ["server", "command", "done", "schedule"] {
        assert_eq!(Operator::default().pass(&world, agent, None, false), Ok(true));
    }
    assert_eq!(world.into_inner().log, [""; 0], "the operator changes nothing");
}
