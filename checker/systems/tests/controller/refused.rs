//! Loops that do not fit their declaration. The check rejects each with a reason.

use super::declaration;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_model::container::{Command, ContainerId, SOURCE, StopContainer};
use selvedge_systems::controller::reconcile::{Agent, Planner, Policy, reconcile_loop};
use selvedge_systems::controller::{Claim, Loop, Moment};

/// Makes a loop invalid.
type Spoil = fn(&mut Loop<Agent>);

/// Each invalid loop with a part of the error message.
const UNFIT: [(Spoil, &str); 8] = [
    (|it| it.agent = "agnet", "the declaration has no actor `agnet`"),
    (|it| it.carries_on = &["motor"], "the declaration has no actor `motor`"),
    (|it| it.others.push(stop()), "is the controller's, and happens only where it decides so"),
    (|it| it.wanted.clear(), "nothing may be wanted"),
    (|it| it.wanted = vec![it.wanted[0].clone(); 257], "257 states may be wanted, and 256 is the most"),
    (|it| drop(it.wanted.pop()), "the wanted states do not belong to the parts, equally many to each"),
    (|it| it.parts.as_mut().expect("it has parts").count = 0, "the wanted states do not belong to the parts"),
    (|it| it.claims.resize_with(64, claim), "rules with the built-in ones, and 64 is the most"),
];

fn claim() -> Claim<Agent> {
    Claim { name: "more", says: "It holds.", kind: Kind::Always, moment: Moment::Begins, weigh: |_| Some(true) }
}

fn stop() -> Command {
    Command::StopContainer(StopContainer { id: ContainerId::new("a") })
}

#[test]
fn an_unfit_loop_is_refused() {
    for (spoil, words) in UNFIT {
        let mut it = reconcile_loop(Planner::of(Policy::Published.model()), Policy::Published, "full");
        spoil(&mut it);
        let refused = it.check(&declaration(), &Options::default()).expect_err(words);
        assert!(refused.message.contains(words), "{words:?} is not in {}", refused.message);
    }
}

#[test]
fn a_declaration_whose_commands_read_other_rows_is_refused() {
    let head = "command StopContainer(id: ContainerId) on Container[id] by agent {";
    let text = SOURCE.replace(head, &format!("{head} last when present && count(c in Container) == 7 => keep;"));
    let related = Declaration::parse("container.rs", &text, false).unwrap_or_else(|error| panic!("{}", error.message));

    let it = reconcile_loop(Planner::of(Policy::Published.model()), Policy::Published, "full");
    let refused = it.check(&related, &Options::default()).expect_err("a row alone would be counted as one");
    assert!(refused.message.contains("`StopContainer` reads or changes a row"), "{}", refused.message);
}
