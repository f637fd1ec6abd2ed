//! Random commands beyond every bound: the generated dispatcher and the interpreter agree on each reply, and on the
//! rows and views of every system. For `LoomAgent`, typed calls agree with both.

use super::typed;
use selvedge::Store;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::random_testing::{Drive, drive_by};
use selvedge_model::container::{self, Containers};
use selvedge_model::loom_agent::{self, LoomAgents};
use selvedge_model::worker_deployment::{self, WorkerDeploymentStore};
use selvedge_tests::scaled;

/// The default number of commands for each system.
const FEW: usize = 40_000;

fn agree<S: Store>(text: &str, bound: &str, seed: u64, execute: impl Fn(&mut S, S::Command) -> S::Reply) {
    let declaration = Declaration::parse("system.rs", text, false).expect("it is sound");
    let commands = scaled(FEW);
    let how = Drive { commands, seed, bound: Some(bound.to_owned()), ..Drive::default() };
    let driven = drive_by::<S>(&declaration.system, &how, execute).unwrap_or_else(|difference| panic!("{difference}"));
    let (answered, declared) = (driven.outcomes.len(), driven.declared);
    println!("{}: {commands} commands, {answered} of {declared} outcomes", S::SYSTEM);
    assert!(answered * 10 >= declared * 8, "most outcomes answer, or little is compared: {:?}", driven.outcomes);
}

#[test]
fn loom_agent() {
    agree::<LoomAgents>(loom_agent::SOURCE, "m", 1, LoomAgents::execute);
}

#[test]
fn loom_agent_by_typed_calls() {
    agree::<LoomAgents>(loom_agent::SOURCE, "m", 2, typed::execute);
}

#[test]
fn container() {
    agree::<Containers>(container::SOURCE, "s", 3, Containers::execute);
}

#[test]
fn worker_deployment() {
    agree::<WorkerDeploymentStore>(worker_deployment::SOURCE, "wide", 4, WorkerDeploymentStore::execute);
}
