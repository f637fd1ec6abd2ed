//! The public model of stateright has the worlds and the violations of a check, or refuses the declaration.

use super::support::{LOOM_AGENT, generated, loom_agent, within};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::GeneratedSystem;
use selvedge_engine::model::{ModelAction, StoreModel};
use selvedge_engine::stateright::{Checker, Model};
use selvedge_model::loom_agent::{LoomAgentState, LoomAgents};
use selvedge_report::verdict::Verdict;
use selvedge_tests::systems::{deliveries, plans};
use std::collections::BTreeSet;

const BOUND: &str = r#"LoomAgent: 1; generation: {1}; RecordCheck.exit_code: {0}; message: {"m"}; variant: {Command};
    availability: {Unavailable}; phase: {Failed}; exit_code: {none}; finished_at: {none}; reason: {none};"#;

/// The text of `LoomAgent` with more rules, and with the small bounds `tiny` and `slow`.
fn with_rules(rules: &str) -> String {
    let items = format!("bound tiny {{ {BOUND} }} bound slow {{ {BOUND} LoomAgent.late: 1; }} {rules} reach every");
    LOOM_AGENT.replace("reach every", &items)
}

fn model(text: &str, bound: &str) -> StoreModel<LoomAgents> {
    StoreModel::new(&loom_agent(text), bound).expect("it has a model")
}

#[track_caller]
fn assert_violates(text: &str, bound: &str, expected: &[&str]) {
    let report = generated::<LoomAgents>(&loom_agent(text), &within(bound, EngineChoice::Walk));
    let checker = model(text, bound).checker().threads(2).spawn_dfs().join();
    let found: BTreeSet<&str> = checker.discoveries().into_keys().collect();

    let violated = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated && !rule.kind.is_search());
    assert_eq!(found, violated.map(|rule| rule.name.as_str()).collect());
    assert_eq!(Vec::from_iter(found), expected);
    if expected.is_empty() {
        assert_eq!(checker.unique_state_count(), report.worlds);
    }
}

#[test]
fn its_states_are_the_worlds_of_a_check() {
    assert_violates(&with_rules(""), "tiny", &[]);
    assert_violates(&with_rules(""), "slow", &[]);
}

#[test]
fn no_violation_hides_another() {
    let text = with_rules(
        "always first: some agent in LoomAgent: agent.observed_generation == 1;
        never later: some agent in LoomAgent: agent in {Failed};
        never moving: step of LoomAgent: before in {Running} && after in {Degraded};
        never rejected: step of LoomAgent by ObserveRun.no_run: before in {Degraded};
        never stale: step of LoomAgent by RecordCheck.running: basis is gone;
        never tiny_only within tiny: some agent in LoomAgent: agent in {Running};",
    );
    assert_violates(&text, "tiny", &["first", "later", "moving", "rejected", "tiny_only"]);
    assert_violates(&text, "slow", &["first", "later", "moving", "rejected", "stale"]);
}

#[test]
fn the_store_is_compared_with_the_declaration() {
    let text = with_rules("").replace("when input.exit_code == 0", "when input.exit_code == 7");
    model(&text, "tiny").checker().spawn_bfs().join().assert_any_discovery("one_outcome");
}

#[test]
fn the_commands_of_a_discovery_lead_to_its_store() {
    let has = |state| move |agents: &LoomAgents| agents.view().any(|agent| agent.state == state);
    let model = model(&with_rules(""), "slow")
        .always("empty", LoomAgents::is_empty)
        .sometimes("fails", has(LoomAgentState::Failed))
        .sometimes("completes", has(LoomAgentState::Completed));
    let checker = model.checker().spawn_dfs().join();
    assert_eq!(checker.discoveries().into_keys().collect::<BTreeSet<_>>(), ["empty", "fails"].into());

    let path = checker.assert_any_discovery("fails");
    let actions = path.clone().into_actions();
    assert!(actions.iter().any(|action| action.issued().is_some()));
    let mut store = LoomAgents::new();
    for command in actions.iter().filter_map(ModelAction::executed) {
        let _ = store.execute(command.clone());
    }
    assert_eq!(path.last_state().store(), &store);
}

#[test]
fn rules_that_are_no_properties_are_named() {
    let model = model(&with_rules("never other within s: some agent in LoomAgent: agent in {Failed};"), "tiny");
    for name in ["checked", "job_of_a_server", "other", "every_state_reached", "rows_come_back"] {
        assert!(model.left_out().contains(&name.to_owned()), "{name}");
        assert!(model.properties().iter().all(|property| property.name != name), "{name}");
    }
}

#[test]
#[should_panic(expected = "already called `only_growing`")]
fn a_property_cannot_take_the_name_of_a_rule() {
    let _ = model(LOOM_AGENT, "s").always("only_growing", LoomAgents::is_empty);
}

#[test]
fn what_it_cannot_examine_is_refused() {
    let rules = (0..256).map(|index| format!("never r{index}: some agent in LoomAgent: agent in {{Failed}};"));
    let many = with_rules(&rules.collect::<String>());
    let timed = plans::SOURCE.replace("view Late", "bound one { Plan: 1; Job: 1; } view Late");
    for (path, text, bound, words) in [
        ("a.life", deliveries::SOURCE, "one", "has messages or outside items"),
        ("a.life", timed.leak(), "one", "computes with time"),
        ("a.rs", many.leak(), "tiny", "at most 256"),
        ("a.rs", LOOM_AGENT, "none", "has no bound `none`"),
    ] {
        let system = GeneratedSystem::new::<LoomAgents>("a", path, text, "LoomAgents");
        let error = system.model::<LoomAgents>(bound).expect_err(words);
        assert!(error.message.contains(words), "{}", error.message);
    }
}
