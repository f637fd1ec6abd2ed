//! The inputs and the alternatives of the benchmarks do the work that the figures claim.

use selvedge_benches::bare::Bare;
use selvedge_benches::by_hand::Store;
use selvedge_benches::crowd::Crowd;
use selvedge_benches::host::host;
use selvedge_model::loom_agent::{self, LoomAgents};
use selvedge_reconcile::{Action, Memory, Policy};
use selvedge_spec::{declare, source};
use std::hash::RandomState;

/// The benchmark's input makes the agent plan every kind of action.
#[test]
fn both_policies_find_something_to_do() {
    for policy in Policy::ALL {
        let (desired, actual) = host(policy, 200);
        assert_eq!(actual.len(), 2000);
        let (plan, _) = policy.plan(&desired, &actual, &Memory::default());
        policy.check_plan(&desired, &actual, &plan).unwrap();
        let count = |action| plan.steps.iter().filter(|step| step.action == action).count();
        let counts = [Action::Start, Action::Stop, Action::Restart, Action::Roll].map(count);
        // The duplicate leaves its own slot empty. `Published` keeps the outdated container of the other slot and
        // replaces it. `Steady` keeps the duplicate there, because it is up to date, and replaces no healthy
        // container while another replica is down.
        let expected = match policy {
            Policy::Published => [4, 2, 2, 2],
            Policy::Steady => [2, 0, 2, 0],
        };
        assert_eq!(counts, expected, "{policy:?}");
    }
}

#[test]
fn stateright_alone_finds_the_worlds_and_steps_that_are_known() {
    let tokens = source::lifecycles(loom_agent::SOURCE).expect("it is Rust").remove(0);
    let (system, _) = declare(tokens).into_valid().expect("it is sound");
    for (bound, found) in [("s", (227, 5_675)), ("t", (2_209, 66_270))] {
        assert_eq!(Bare::<LoomAgents>::new(&system, bound).expect("the bound").explore(), found, "{bound}");
    }
    assert!(Bare::<LoomAgents>::new(&system, "none").is_err_and(|error| error.contains("no bound")));
}

/// Both implementations give the same answers, so the benchmark compares equal work.
#[test]
fn both_implementations_give_the_same_answers() {
    let (mut by_hand, mut generated, mut crowd) =
        (Store::<RandomState>::default(), LoomAgents::default(), Crowd::new(1));
    for _ in 0..20_000 {
        let command = crowd.command(&generated);
        let reply = generated.execute(command.clone());
        let answer = match by_hand.execute(command) {
            Ok((outcome, event)) => (outcome, event, None),
            Err((outcome, error)) => (outcome, None, Some(error)),
        };
        assert_eq!(answer, (reply.outcome, reply.event, reply.error));
    }
}
