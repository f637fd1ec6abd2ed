//! Three laws of the plain check, on random declarations.

use super::planned;
use crate::unbounded::support::shown;
use selvedge_engine::check::Options;
use selvedge_engine::report::{Extent, Report};
use selvedge_engine::rules::Kind;
use selvedge_engine::verdict::Verdict;
use selvedge_tests::generator::outline::{Command, Sender};
use selvedge_tests::generator::{Construct, Drawn, Generator, Outline};
use selvedge_tests::{need, scaled};
use std::collections::BTreeSet;

fn options() -> Options {
    let mut options = Options { threads: Some(1), ..Options::default() };
    options.limits.worlds = Some(2_000);
    options
}

fn refuted(report: &Report) -> BTreeSet<&str> {
    let rules = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated && rule.path.is_some());
    rules.map(|rule| rule.name.as_str()).collect()
}

fn proved(report: &Report) -> BTreeSet<&str> {
    let safety = report.rules.iter().filter(|rule| matches!(rule.kind, Kind::Always | Kind::Never));
    let names = safety.filter(|rule| rule.verdict == Verdict::Holds).map(|rule| rule.name.as_str());
    names.filter(|name| is_unbounded(report, name)).collect()
}

fn is_unbounded(report: &Report, rule: &str) -> bool {
    report.scope(rule).is_some_and(|scope| scope.extent == Extent::Unbounded)
}

fn reverse(outline: &mut Outline) {
    outline.entities.reverse();
    outline.events.reverse();
    outline.views.reverse();
    outline.rules.reverse();

    // The commands from one event are executed in declared order, so theirs has a meaning.
    let is_receiver = |command: &Command| matches!(command.sender, Sender::Message(_));
    let (receivers, others): (Vec<_>, Vec<_>) = outline.commands.drain(..).partition(is_receiver);
    outline.commands = receivers.into_iter().chain(others.into_iter().rev()).collect();
}

fn assert_laws(drawn: &Drawn, plain: &Report) {
    let require = |holds: bool, law: &str, one: &Report, other: &Report| {
        assert!(holds, "it is false that {law}: {drawn}\n{}\n{}", shown(one), shown(other));
    };

    let mut unbounded = options();
    unbounded.unbounded.enabled = true;
    for single in [Options { bound: Some("drawn".to_owned()), ..options() }, unbounded] {
        let single = planned(&drawn.text, &single);
        require(refuted(&single).is_subset(&refuted(plain)), "no method refutes more", &single, plain);
        require(proved(&single).is_disjoint(&refuted(plain)), "no proved rule is refuted", &single, plain);
    }

    let reordered = |drawn: &Drawn| planned(&drawn.edited(reverse).expect("any order is valid").text, &options());
    let other = reordered(drawn);
    require(other.verdict == plain.verdict, "the order of items does not matter", &other, plain);

    let has_delay = drawn.system.bounds[0].delay.iter().any(Option::is_some);
    if !(has_delay || drawn.has(Construct::FirstRows) || drawn.has(Construct::Skew)) {
        let without = drawn.edited(|outline| outline.bounds.clear()).expect("a bound is optional");
        let bare = planned(&without.text, &options());
        require(refuted(&bare).is_subset(&refuted(plain)), "a bound loses no violation", &bare, plain);
        require(proved(&bare).iter().all(|rule| is_unbounded(plain, rule)), "a bound loses no proof", &bare, plain);

        let other = reordered(&without);
        require(other.verdict == bare.verdict, "the order of items does not matter without a bound", &other, &bare);
    }
}

#[test]
#[ignore = "slow: checks each declaration six times"]
fn no_method_no_bound_and_no_order_of_items_says_more_than_the_plain_check() {
    need!(Z3);
    let sets: [&[Construct]; 3] =
        [&[], &[Construct::EveryStep, Construct::Until], &[Construct::Impossible, Construct::ConditionalAlso]];
    let declarations = Generator::all().declarations_with_each(&sets);

    let mut proofs = 0;
    let mut violations = 0;
    for drawn in declarations.take(scaled(3)) {
        let plain = planned(&drawn.text, &options());
        proofs += proved(&plain).len();
        violations += refuted(&plain).len();
        assert_laws(&drawn, &plain);
    }

    println!("plain checks: {proofs} proofs, {violations} violations");
    assert!(proofs > 0 && violations > 0);
}
