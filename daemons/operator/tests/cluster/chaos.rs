//! Random operations on a real API server: judged by the four promises after each step, and with two processes of the
//! operator that are killed and cut off.

use crate::cluster::{Cluster, ROOT, await_text, client, eventually};
use crate::process::Process;
use crate::promises::{self, Real};
use crate::relay::Relay;
use crate::tenant::{CRD, Tenant, child_name, name, operated, text};
use fastrand::Rng;
use selvedge_operator::api::Kind::{self, ConfigMap, CronJob, Deployment, Job, LoomAgent};
use selvedge_operator::api::condition;
use selvedge_operator::children::{GENERATION, UID};
use selvedge_tests::scaled;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

const AGENTS: u32 = 12;
const OPERATIONS_PER_KILL: u32 = 50;

fn operations() -> u32 {
    scaled(150)
}

/// It also shows that the simulated server is faithful, and that the rights of the manifests are enough.
#[test]
#[ignore = "slow: needs Kubernetes"]
fn no_history_on_a_real_server_breaks_a_promise() {
    let Some((Tenant { api, config, .. }, _)) = operated("promises") else { return };
    let real = Real { namespace: api.name, administrator: api.client, operator: client(&config) };
    let histories = u64::from(operations()).div_ceil(promises::OPERATIONS);
    for seed in 0..histories {
        promises::history(seed, Some(&real)).unwrap_or_else(|report| panic!("{report}"));
    }
    println!("{} operations, no promise broken", histories * promises::OPERATIONS);
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn every_agent_settles_and_the_declaration_explains_the_watch() {
    let Some(cluster) = Cluster::start(&[]) else { return };
    let operations = operations();
    cluster.install(CRD);
    let tenant = Tenant::new(&cluster, "default");
    // The function records the watch, and lets the test end it.
    let record = r#"kubectl() { sh -c 'echo $$ >~/watcher; exec kubectl "$@"' - "$@" | tee ~/watch; }"#;
    let trace = cluster.shell(&format!("{record}\n{}", recipe())).stdout(Stdio::piped()).spawn().expect("bash runs");
    mark(&tenant, "first-mark");
    let operators = disturb(&tenant, operations);
    for agent in tenant.list(LoomAgent, "") {
        eventually(|| settled(&tenant, &tenant.get(LoomAgent, name(&agent))));
    }
    drop(operators);
    let events = mark(&tenant, "last-mark");
    cluster.run("kill $(cat ~/watcher)");
    let output = trace.wait_with_output().expect("it ends");
    let report = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{report}");
    let mut states = BTreeMap::<_, u32>::new();
    for agent in events.iter().map(|event| &event["object"]) {
        *states.entry(text(&agent["status"]["state"])).or_default() += 1;
        // The declaration cannot tell whose Job has ended. The reason can, because it is the name of the Job.
        for end in ["run", "lastRun"].iter().filter_map(|field| agent["status"].get(field)) {
            let job = text(&end["reason"]).split("-run").next();
            assert!(job == Some("JobDeleted") || job == Some(&child_name(agent)), "{agent}");
        }
    }
    let rebuilt = tenant.list(Kind::Event, "").into_iter().find(|event| event["reason"] == "StatusRebuilt");
    assert_eq!(rebuilt, None, "no operator has written a wrong status");
    println!("{} kills, {} changes explained\n{states:?}\n{report}", operations / OPERATIONS_PER_KILL, events.len());
    let mut forged = events.iter().rfind(|it| name(&it["object"]) == "first-mark").expect("it has a status").clone();
    forged["object"]["status"]["check"]["message"] = "checked twice".into();
    let replay = format!("kubectl() {{ cat ~/watch - <<'END'\n{forged}\nEND\n}}\n{}", recipe());
    assert!(cluster.attempt(&replay).is_err(), "the recipe accepts a forged status");
}

/// The manual's commands for checking a watch.
fn recipe() -> String {
    let page = fs::read_to_string(Path::new(ROOT).join("docs/reference/logs.md")).expect("the page exists");
    let block = crate::manual::blocks(&page).find(|(_, content)| content.starts_with("kubectl get loomagents"));
    block.expect("the page has the recipe").1.to_owned()
}

/// Creates an agent and waits until the watch has reported it. Returns all events of the watch.
fn mark(tenant: &Tenant, name: &str) -> Vec<Value> {
    tenant.try_agent(name, json!({})).expect("a valid agent");
    eventually(|| {
        let watch = await_text(name, || fs::read_to_string(tenant.cluster.file("watch")).unwrap_or_default());
        serde_json::Deserializer::from_str(&watch).into_iter().map(|it| it.map_err(|error| error.to_string())).collect()
    })
}

/// Executes the operations, and returns the operators that run afterwards.
fn disturb(tenant: &Tenant, operations: u32) -> ([Process; 2], [Relay; 2]) {
    let mut random = Rng::with_seed(1);
    let relays = [(); 2].map(|()| Relay::new(tenant.config.clone()));
    let start = |index: usize| Process::start(&relays[index].config, "default");
    let mut operators = [0, 1].map(start);
    for number in 1..=operations {
        while !operate(tenant, &mut random, number) {}
        std::thread::sleep(Duration::from_millis(random.u64(..40)));
        let index = random.usize(..2);
        match number % OPERATIONS_PER_KILL {
            0 => operators[index] = start(index),
            20 => relays[index].set_cut(random.bool()),
            30 => relays.iter().for_each(|relay| relay.set_cut(false)),
            _ => {}
        }
    }
    relays.iter().for_each(|relay| relay.set_cut(false));
    (operators, relays)
}

fn workload_kind(agent: &Value) -> Kind {
    let fields = [("schedule", CronJob), ("command", Job)];
    fields.into_iter().find(|(field, _)| agent["spec"][field].is_object()).map_or(Deployment, |(_, kind)| kind)
}

/// Tries one random operation. Returns false if its object does not exist or has ended.
fn operate(tenant: &Tenant, random: &mut Rng, number: u32) -> bool {
    let agent_name = format!("a{}", random.u32(..AGENTS));
    let agent = tenant.get(LoomAgent, &agent_name);

    let spec = json!({
        "routes": number,
        "command": random.bool().then(|| json!({})),
        "schedule": (random.u8(..4) == 0).then(|| json!({ "cron": "@daily" })),
        "workspace": (random.u8(..8) == 0).then(|| json!({ "mountPath": "/" })),
    });
    let exit_code = if random.bool() { 0 } else { random.u32(1..256) };

    match random.u8(..20) {
        _ if agent.is_null() => tenant.try_agent(&agent_name, spec).expect("a valid agent"),
        0 => tenant.delete(LoomAgent, &agent_name),
        1..=4 => tenant.change(&agent_name, &spec),
        choice => {
            let kind = workload_kind(&agent);
            let child = tenant.get(kind, &child_name(&agent));
            match kind {
                _ if child.is_null() => return false,
                _ if choice == 5 => tenant.delete(kind, name(&child)),
                _ if choice == 6 => tenant.delete(ConfigMap, name(&child)),
                Deployment => tenant.set_available(&child, random.bool()),
                CronJob => {
                    let job = tenant.start_scheduled_run(&child, &format!("{}-run{number}", name(&child)));
                    tenant.finish(&job, exit_code, number);
                }
                _ if child["status"]["conditions"].is_null() => tenant.finish(&child, exit_code, number),
                _ => return false,
            }
        }
    }
    true
}

/// Succeeds if the agent is at its generation, its state agrees with its workload, and no earlier Job or schedule
/// outlives a successor that is ready and, if it is a schedule, has had a run.
fn settled(tenant: &Tenant, agent: &Value) -> Result<(), String> {
    let (kind, status) = (workload_kind(agent), &agent["status"]);
    let child = tenant.get(kind, &child_name(agent));
    let has = |name| condition(&child["status"], name)["status"] == "True";
    let selector = format!("{UID}={}", text(&agent["metadata"]["uid"]));
    let workloads = [Job, CronJob].map(|kind| tenant.list(kind, &selector)).concat();
    let owner = |object: &Value| object["metadata"]["ownerReferences"][0]["uid"].clone();
    let agrees = match kind {
        _ if agent["spec"]["workspace"].is_object() => status["state"] == "Refused" && child.is_null(),
        Job if child.is_null() || status["run"]["reason"] == "JobDeleted" => status["run"].is_object(),
        Job if has("Complete") => status["state"] == "Completed",
        Job if has("Failed") => status["state"] == "Failed",
        Job => status["state"] == "Running",
        _ if child.is_null() => false,
        Deployment => has("Available") == (condition(status, "Ready")["status"] == "True"),
        _ => {
            let generation = |object: &Value| object["metadata"]["annotations"][GENERATION].clone();
            let runs = workloads.iter().filter(|job| owner(job) == child["metadata"]["uid"]);
            let runs = runs.filter(|job| generation(job) == generation(&child));
            let latest = runs.max_by_key(|job| text(&job["status"]["conditions"][0]["lastTransitionTime"]));
            status["state"] == "Running" && latest.is_none_or(|job| status["lastRun"]["reason"] == name(job))
        }
    };
    let is_clean = workloads.iter().all(|it| owner(it) != agent["metadata"]["uid"] || name(it) == child_name(agent));
    let is_clean = is_clean || child.is_null() || condition(status, "Ready")["status"] != "True";
    let is_clean = is_clean || (kind == CronJob && workloads.iter().all(|job| owner(job) != child["metadata"]["uid"]));
    let is_current = status["observedGeneration"] == agent["metadata"]["generation"];
    if agrees && is_clean && is_current { Ok(()) } else { Err(format!("{agent}\n{}", child["status"])) }
}
