//! Systems with several entities: every engine checks their generated code and finds the same.

use super::support::{ENGINES, assert_violated, changed, declared, declared_rust, generated, rule, within};
use selvedge::Store;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict;

/// Two-phase commit, generated from the text that the tests of the interpreter use.
#[allow(unreachable_pub, missing_docs, clippy::pedantic, reason = "written for a crate of its own")]
pub(super) mod two_phase {
    selvedge::lifecycle!(file = "tests/engine/two_phase.life");
}

/// Guards that search, count, sum and compare other rows, generated in the same way.
#[allow(unreachable_pub, missing_docs, clippy::pedantic, reason = "written for a crate of its own")]
mod hall {
    selvedge::lifecycle!(file = "tests/engine/hall.life");
}

use selvedge_tests::systems::{checkout, expenses, fleet, shop, subscription};

#[track_caller]
fn assert_holds<S: Store + 'static>(declaration: &Declaration, bound: &str, worlds: usize) {
    for engine in ENGINES {
        let report = generated::<S>(declaration, &within(bound, engine));
        let broken: Vec<_> = report.rules.iter().filter(|rule| rule.verdict != Verdict::Holds).collect();
        assert_eq!((report.verdict, report.worlds), (Verdict::Holds, worlds), "{engine:?}: {broken:#?}");
    }
}

/// An order is absent, or in state Open, Settled or Failed with one of two quantities. A payment is absent, or in state
/// Open or Settled with one of two amounts.
#[test]
fn a_shop_holds() {
    assert_holds::<shop::ShopStore>(&declared_rust(shop::SOURCE), "small", 7 * 7 * 5);
}

/// A worker is absent, without owner or owned. A version is absent, in state Building or Active, or Gone for one of two
/// reasons. A rollout is absent, or has one of two weights in one of two states.
#[test]
fn a_fleet_holds() {
    assert_holds::<fleet::FleetStore>(&declared_rust(fleet::SOURCE), "small", 3 * 5 * 5 * 5);
}

/// Each of two people is absent, or has a boss or none. For each who has one, the claim can have one of two totals, be
/// approved or not, and have a note of one of two authors or none.
#[test]
fn expenses_hold() {
    assert_holds::<expenses::ExpensesStore>(&declared(expenses::SOURCE), "small", 3 * 3 + 2 * 3 * (2 * 2 * 3));
}

/// Sums, counts, quantifiers, `unique`, the operators for disjunction and negation in guards. An independent program
/// computed the number of worlds.
#[test]
fn a_hall_holds() {
    assert_holds::<hall::HallStore>(&declared(include_str!("hall.life")), "small", 978);
}

/// Guards that read other rows. The worlds are those of the classic model, and those before the transaction begins.
#[test]
fn two_phase_commit_holds() {
    assert_holds::<two_phase::TwoPhaseStore>(&declared(include_str!("two_phase.life")), "three", 288 + 8);
}

/// Steps that create, move and delete other rows. An independent program computed the number of worlds.
#[test]
fn a_checkout_holds() {
    assert_holds::<checkout::CheckoutStore>(&declared_rust(checkout::SOURCE), "small", 1250);
}

/// Outcomes that write fields without a move, also in other rows, and success without a row. An independent search
/// counted the worlds.
#[test]
fn subscriptions_hold() {
    assert_holds::<subscription::SubscriptionStore>(&declared_rust(subscription::SOURCE), "small", 567);
}

/// The search with cached results also reports a wrong step, or a step to a wrong world, as the last one of the path.
#[test]
fn a_fault_in_related_rows_is_reported_with_its_step() {
    for (from, to, broken, steps, last) in [
        (
            "Orders of Order { rows all;",
            "Orders of Order { rows when self.total == 1;",
            "read_your_writes",
            1,
            "total: 3)",
        ),
        ("{ order = Payment[input.payment].order }", "{ order = input.order }", "errors_as_declared", 4, "Ask("),
    ] {
        let declaration = declared_rust(&changed(checkout::SOURCE, from, to));
        let report = generated::<checkout::CheckoutStore>(&declaration, &within("small", EngineChoice::Exact));
        assert_violated(&report, broken, steps, to);
        let path = rule(&report, broken).path.as_ref().expect("it has a path");
        assert!(path[steps - 1].command.contains(last), "{path:#?}");
    }
}
