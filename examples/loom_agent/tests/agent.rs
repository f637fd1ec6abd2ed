//! One run on typed states, and a property of all runs.

use selvedge_engine::stateright::{Checker, Model};
use selvedge_engine::{declaration::Declaration, model::StoreModel};
use selvedge_example_loom_agent::run_once;
use selvedge_model::loom_agent::{LoomAgents, ResourceName, SOURCE};

#[test]
fn only_a_checked_agent_completes() {
    let agent = run_once(ResourceName::new("report"), 0).expect("its check passes");
    assert_eq!(agent.run().exit_code, Some(0));
    assert_eq!(run_once(ResourceName::new("report"), 1), None);
}

#[test]
fn every_run_has_a_variant() {
    let declaration = Declaration::parse("loom_agent.rs", SOURCE, false).unwrap();
    let model = StoreModel::<LoomAgents>::new(&declaration, "s").unwrap();
    let model = model.always("has_variant", |agents| agents.view().all(|it| it.run.is_none() || it.variant.is_some()));

    let checker = model.checker().spawn_bfs().join();
    checker.assert_properties();
    assert_eq!(checker.unique_state_count(), 227);
}
