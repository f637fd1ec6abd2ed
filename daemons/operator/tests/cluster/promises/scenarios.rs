//! Fixed histories in the simulated server: the cost of an agent, successors that cannot start, and the objects of an earlier release.

use super::objects::{counts_from, has_ended, is_idle, second};
use super::store::Store;
use super::world::{SHARED, WORKLOADS, World};
use super::{Fault, Operator};
use crate::tenant::{name, text};
use fastrand::Rng;
use selvedge_operator::api::Kind::{self, ConfigMap, CronJob, Deployment, Job, LoomAgent, PersistentVolumeClaim, Pod};
use selvedge_operator::api::{Request, condition, items};
use selvedge_operator::children::GENERATION;
use serde_json::{Value, json};
use std::cell::RefCell;

#[test]
fn an_agent_costs_at_most_23_requests_until_it_works_and_few_at_rest() {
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
        // A schedule is read, and its Job tried in a dry run, every five minutes.
        let at_rest = if kind == CronJob { 3 } else { 0 };
        let total = operator.requests;
        assert!(requests <= 23 && total == requests + at_rest, "{kind}: {requests}, then {total}");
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

/// Gives the agent `a` a workload of this kind and image that mounts the claim.
fn apply(world: &RefCell<World>, kind: Kind, tag: &str) {
    let world = &mut *world.borrow_mut();
    let spec = json!({
        "routes": world.log.len(),
        "image": { "repository": "agent", "tag": tag },
        "command": (kind == Job).then(|| json!({})),
        "schedule": (kind == CronJob).then(|| json!({ "cron": "@daily", "suspend": false })),
        "workspace": { "mountPath": "/w", "claimName": SHARED },
    });
    let metadata = json!({ "name": "a", "annotations": { "pod.loom.beyond10x.dev/user": "1000" } });
    let agent = json!({ "metadata": metadata, "spec": spec });
    let request =
        if world.store.get(LoomAgent, "a").is_some() { Request::Patch("a", &agent) } else { Request::Create(&agent) };
    world.send(false, LoomAgent, request).expect("a valid agent");
}

/// Takes the pod of the workload of a generation as far as it gets; for a schedule, that of a new run.
fn advance(world: &RefCell<World>, operator: &mut Operator, kind: Kind, generation: &str) {
    let find = |kind| {
        let world = world.borrow();
        let mut all = world.store.all(kind).filter(|it| it["metadata"]["annotations"][GENERATION] == generation);
        all.find(|it| !has_ended(it)).cloned()
    };
    if kind == CronJob {
        let cron_job = find(kind).expect("it is created");
        world.borrow_mut().tick(&cron_job).expect("it starts a run");
    }
    let kind = if kind == CronJob { Job } else { kind };
    for _ in 0..8 {
        let Some(workload) = find(kind).filter(|it| it["status"]["availableReplicas"] != 1) else { break };
        world.borrow_mut().next_stage(kind, &workload);
        operator.come_to_rest(world, false).unwrap_or_else(|broken| panic!("{broken}"));
    }
}

#[test]
fn a_command_does_not_run_again_if_its_agent_is_deleted_at_any_request() {
    for request in 0..20 {
        let world = RefCell::new(World::new(Store::default(), Rng::with_seed(1)));
        apply(&world, Job, "1");
        // The first operator is killed as soon as it has created the Job.
        for last in 0.. {
            Operator::default().pass(&world, "a", Some((Fault::Killed, last)), false).expect("no promise is broken");
            if world.borrow().store.all(Job).next().is_some() {
                break;
            }
        }
        let result = Operator::default().pass(&world, "a", Some((Fault::AgentDeleted, request)), false);
        assert!(result.is_ok(), "request {request}: {result:?}");
    }
}

/// An operator whose agent has a working server or schedule.
fn with_incumbent(kind: Kind) -> (RefCell<World>, Operator) {
    let world = RefCell::new(World::new(Store::default(), Rng::with_seed(1)));
    let mut operator = Operator::default();
    apply(&world, kind, "1");
    operator.come_to_rest(&world, false).expect("no promise is broken");
    advance(&world, &mut operator, kind, "1");
    (world, operator)
}

/// The generations whose workloads have a pod, or may start one.
fn live(world: &RefCell<World>) -> Vec<Value> {
    let world = world.borrow();
    let all = WORKLOADS.into_iter().flat_map(|kind| world.store.all(kind)).filter(|it| !has_ended(it) && !is_idle(it));
    all.map(|it| it["metadata"]["annotations"][GENERATION].clone()).collect()
}

#[test]
fn a_successor_without_its_image_or_its_program_does_not_cost_the_predecessor() {
    for incumbent in [Deployment, CronJob] {
        for (kind, tag) in WORKLOADS.into_iter().flat_map(|kind| [(kind, "missing"), (kind, "broken")]) {
            let (world, mut operator) = with_incumbent(incumbent);
            apply(&world, kind, tag);
            operator.come_to_rest(&world, false).expect("no promise is broken");
            assert_eq!(live(&world), ["2"]);
            advance(&world, &mut operator, kind, "2");
            operator.come_to_rest(&world, true).expect("no promise is broken");
            assert_eq!(live(&world), ["1"], "{incumbent}, then {kind} {tag}");
        }
    }
}

#[test]
fn a_schedule_before_its_first_run_outlasts_a_refused_spec_and_still_has_its_predecessor() {
    for (tag, winner) in [("1", "2"), ("missing", "1"), ("broken", "1")] {
        let (world, mut operator) = with_incumbent(CronJob);
        for tag in [tag, "a b"] {
            apply(&world, CronJob, tag);
            operator.come_to_rest(&world, true).expect("no promise is broken");
            assert_eq!(live(&world), ["2"]);
        }
        advance(&world, &mut operator, CronJob, "2");
        operator.come_to_rest(&world, true).expect("no promise is broken");
        assert_eq!(live(&world), [winner], "{tag}");
    }
}

#[test]
fn a_predecessor_comes_back_as_soon_as_the_last_run_of_a_failed_schedule_has_ended() {
    let (world, mut operator) = with_incumbent(Deployment);
    apply(&world, CronJob, "broken");
    operator.come_to_rest(&world, false).expect("no promise is broken");
    let advance_run = |last: &str| {
        let world = &mut *world.borrow_mut();
        let cron_job = world.store.all(CronJob).next().expect("it is created").clone();
        let started = world.tick(&cron_job);
        world.log.extend(started);
        let job = world.store.all(Job).find(|it| !has_ended(it)).expect("a run is active").clone();
        assert!((0..8).any(|_| world.next_stage(Job, &job) == Some(last)));
    };
    // Two runs begin before the operator sees the first.
    advance_run("fails");
    advance_run("fails to start");
    apply(&world, CronJob, "a b");
    operator.come_to_rest(&world, true).expect("no promise is broken");
    assert_eq!(live(&world), ["2"]);
    advance_run("fails");
    operator.come_to_rest(&world, false).expect("no promise is broken");
    assert_eq!(live(&world), ["1"]);
}

#[test]
fn no_operator_resumes_a_workload_while_another_creates_its_successor() {
    for (incumbent, kind) in [(Deployment, Deployment), (Deployment, Job), (CronJob, Deployment), (CronJob, CronJob)] {
        for request in 1..30 {
            let (world, mut operator) = with_incumbent(incumbent);
            apply(&world, kind, "1");
            let fault = Some((Fault::ContradictedByRival, request));
            operator.pass(&world, "a", fault, false).expect("no promise is broken");
            operator.come_to_rest(&world, false).expect("no promise is broken");
            assert_eq!(live(&world), ["2"], "{incumbent}, {kind}, {request}");
        }
    }
}

#[test]
fn a_server_that_is_being_restarted_outlasts_a_successor_that_cannot_start() {
    for way in 0..3 {
        let (world, mut operator) = with_incumbent(Deployment);
        let deployment = world.borrow().store.all(Deployment).next().expect("it is created").clone();
        world.borrow_mut().restart(&deployment, way).expect("it is available");

        apply(&world, Deployment, "missing");
        operator.come_to_rest(&world, false).expect("no promise is broken");
        advance(&world, &mut operator, Deployment, "2");
        operator.come_to_rest(&world, true).expect("no promise is broken");
        assert_eq!(live(&world), ["1"]);
    }
}

#[test]
fn a_new_schedule_owes_the_runs_of_its_times_since_they_were_asked_for_wherever_the_operator_is_killed() {
    // The last run began at second 1, the spec changes at 100, 110 and so on, and the run ends at 200.
    let deadline = |seconds: u32| json!({ "startingDeadlineSeconds": seconds });
    let cron = |cron: &str| json!({ "cron": cron });
    let suspend = |suspend: bool| json!({ "suspend": suspend });
    let cases = [
        (vec![deadline(500), deadline(600)], 1),
        (vec![cron("@hourly"), deadline(500)], 100),
        (vec![json!({ "timeZone": "Etc/UTC" })], 100),
        (vec![deadline(500), cron("@hourly")], 110),
        (vec![cron("@hourly"), cron("@daily")], 110),
        (vec![suspend(true), suspend(false), deadline(500)], 110),
        (vec![deadline(500), suspend(true), deadline(600), suspend(false)], 130),
        (vec![Value::Null, cron("@daily")], 110),
    ];
    for (edits, expected) in cases {
        for request in 0..24 {
            let world = RefCell::new(World::new(Store::default(), Rng::with_seed(1)));
            let mut operator = Operator::default();
            apply(&world, CronJob, "1");
            operator.come_to_rest(&world, false).expect("no promise is broken");
            let cron_job = world.borrow().store.all(CronJob).next().expect("it is created").clone();
            world.borrow_mut().tick(&cron_job).expect("it starts a run");
            let run_until = |stages: &[&str]| {
                let job = world.borrow().store.all(Job).next().expect("it is started").clone();
                assert!(
                    (0..8).any(|_| world.borrow_mut().next_stage(Job, &job).is_some_and(|it| stages.contains(&it)))
                );
            };
            run_until(&["runs"]);

            for (schedule, now) in edits.iter().zip((100..).step_by(10)) {
                world.borrow_mut().store.now = now;
                let patch = json!({ "spec": { "schedule": schedule } });
                world.borrow_mut().send(false, LoomAgent, Request::Patch("a", &patch)).expect("a valid agent");
                operator.come_to_rest(&world, false).expect("no promise is broken");
            }

            world.borrow_mut().store.now = 200;
            run_until(&["succeeds", "fails"]);
            operator.pass(&world, "a", Some((Fault::Killed, request)), false).expect("no promise is broken");
            world.borrow_mut().ledger.has_lost_request = true;
            operator.restart(&world);
            operator.come_to_rest(&world, false).expect("no promise is broken");
            operator.come_to_rest(&world, true).expect("no promise is broken");

            let world = world.borrow();
            let live: Vec<_> = world.store.all(CronJob).filter(|it| !is_idle(it)).map(counts_from).collect();
            assert_eq!(live, [expected], "{edits:?}, killed at request {request}");
        }
    }
}

#[test]
fn a_run_that_could_not_start_is_owed_by_the_corrected_schedule_wherever_the_operator_is_killed() {
    for (has_incumbent, request) in [false, true].into_iter().flat_map(|it| (0..36).map(move |request| (it, request))) {
        let (world, mut operator) = if has_incumbent {
            with_incumbent(CronJob)
        } else {
            (RefCell::new(World::new(Store::default(), Rng::with_seed(1))), Operator::default())
        };
        apply(&world, CronJob, "missing");
        operator.come_to_rest(&world, false).expect("no promise is broken");
        advance(&world, &mut operator, CronJob, if has_incumbent { "2" } else { "1" });
        let counted =
            || world.borrow().store.all(CronJob).filter(|it| !is_idle(it)).map(counts_from).collect::<Vec<_>>();
        let [due] = counted().try_into().expect("one schedule is in force");

        world.borrow_mut().store.now += 30;
        apply(&world, CronJob, "1");
        world.borrow_mut().begin_pass();
        operator.pass(&world, "a", Some((Fault::Killed, request)), false).expect("no promise is broken");
        world.borrow_mut().ledger.has_lost_request = true;
        operator.restart(&world);
        operator.come_to_rest(&world, false).expect("no promise is broken");
        operator.come_to_rest(&world, true).expect("no promise is broken");

        assert!(matches!(counted()[..], [from] if from < due), "{has_incumbent}, killed at request {request}");
    }
}

/// A world with the objects of a recording, an hour later.
fn recorded(recording: &str) -> RefCell<World> {
    let recording: Value = serde_json::from_str(recording).expect("JSON");
    let mut store = Store::default();
    for object in items(&recording["items"]) {
        let mut kinds = [LoomAgent, ConfigMap, Pod, PersistentVolumeClaim].into_iter().chain(WORKLOADS);
        let kind = kinds.find(|kind| object["kind"] == kind.to_string()).expect("a known kind");
        store.now = store.now.max(second(&object["metadata"]["creationTimestamp"]) + 3600);
        store.objects.entry(kind).or_default().insert(name(object).to_owned(), object.clone());
    }
    RefCell::new(World::new(store, Rng::with_seed(1)))
}

/// The recording has an available server, a command and a scheduled run that are active, and runs that have ended.
#[test]
fn the_objects_of_release_30538c1_are_taken_over_unchanged() {
    let world = recorded(include_str!("../../../../../tests/stored/samples/30538c1/operator/objects.json"));
    assert_eq!([LoomAgent, Deployment, Job, CronJob].map(|kind| world.borrow().store.all(kind).count()), [4, 1, 4, 1]);
    for agent in ["server", "command", "done", "schedule"] {
        assert_eq!(Operator::default().pass(&world, agent, None, false), Ok(true));
    }
    assert_eq!(world.into_inner().log, [""; 0], "the operator changes nothing");
}

/// The recording has a server and a command with annotations for their pods, a server whose update was rolled back, and a
/// paused schedule whose successor waits for an active run.
#[test]
fn the_objects_of_release_e58821b2_are_taken_over_with_no_change_but_the_strategy() {
    let world = recorded(include_str!("../../../../../tests/stored/samples/e58821b2/operator/objects.json"));
    let all = |kind| world.borrow().store.all(kind).cloned().collect::<Vec<_>>();
    let untouched = || [Job, CronJob, ConfigMap, Pod].map(all);
    let (before, deployments) = (untouched(), all(Deployment));
    assert_eq!((before.each_ref().map(Vec::len), deployments.len()), ([2, 1, 6, 4], 3));

    for agent in ["server", "command", "undone", "schedule"] {
        assert_eq!(Operator::default().pass(&world, agent, None, false), Ok(true));
    }

    assert_eq!(untouched(), before);
    let with_strategy = |mut deployment: Value| {
        deployment["spec"]["strategy"] = json!({ "type": "Recreate" });
        deployment["spec"].take()
    };
    let specs: Vec<_> = all(Deployment).iter().map(|it| it["spec"].clone()).collect();
    assert_eq!(specs, deployments.into_iter().map(with_strategy).collect::<Vec<_>>());

    let reasons = all(LoomAgent).into_iter().map(|it| condition(&it["status"], "Ready")["reason"].clone());
    assert_eq!(reasons.collect::<Vec<_>>(), ["RunActive", "EarlierRunActive", "DeploymentAvailable", "RolledBack"]);
}
