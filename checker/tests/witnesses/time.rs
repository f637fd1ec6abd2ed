//! Systems with time, tenants and messages. The other checkers get the system without clocks.

use super::small::declared;
use super::tools::Witnesses;
use crate::engine::support::check_narrowly;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_spec::WithoutClocks;
use selvedge_tests::generator::{Construct, Generator};
use selvedge_tests::scaled;
use std::sync::Arc;

/// Checks the system without clocks. `None` if there is no such system.
fn checked_without_clocks(declaration: &Declaration, bound: &str, most_worlds: usize) -> Option<Report> {
    let mut untimed = declaration.clone();
    untimed.lowered = Arc::new(declaration.lowered.executed_as(WithoutClocks::new(&declaration.lowered).ok()?.system));

    let mut options = Options { bound: Some(bound.to_owned()), engine: EngineChoice::Exact, ..Options::default() };
    options.limits.worlds = Some(most_worlds);
    Some(check_narrowly(&untimed, &options).unwrap_or_else(|refused| panic!("{}", refused.message)))
}

fn assert_agreement(witnesses: &Witnesses, declaration: &Declaration, bound: &str, report: &Report) {
    for found in [witnesses.spin(declaration, bound), witnesses.rumur(declaration, bound)] {
        assert_eq!(
            (found.worlds, found.steps, found.broken),
            (report.worlds, report.steps, None),
            "{}",
            declaration.text
        );
    }
}

/// `benches/peers.sh` makes this comparison with two bookings.
#[test]
#[ignore = "slow: needs SPIN and rumur"]
fn the_tickets() {
    let Some(witnesses) = Witnesses::installed() else { return };
    let declaration = declared(include_str!("../../../examples/tickets/src/lifecycle.life"));
    let report = checked_without_clocks(&declaration, "refunds", 100_000).expect("no effect needs the clocks");
    assert_agreement(&witnesses, &declaration, "refunds", &report);
}

#[test]
#[ignore = "slow: needs SPIN and rumur"]
fn random_declarations() {
    use Construct::{BuiltKeys, CommandsInFlight, Messages, Reads, Tenants, Time, Timers};
    const MAX_WORLDS: usize = 2_000;

    let Some(witnesses) = Witnesses::installed() else { return };
    let generator = Generator::all()
        .without(Reads, "the exports refuse it")
        .without(CommandsInFlight, "the exports refuse them")
        .without(Construct::Until, "the exported runs go on after it")
        .without(Messages, "the other checkers stop at a message beyond the bound");

    let wanted = scaled(2);
    let drawn = generator.declarations_with_each(&[&[Tenants, Timers], &[BuiltKeys, Time]]);
    let small = drawn.take(20 * wanted).filter_map(|drawn| {
        // The other checkers stop at the first violation.
        let declaration = declared(&drawn.edited(|outline| outline.rules.clear())?.text);
        if selvedge_spec::export::promela(&declaration.system, 0, true).ok()?.contains("creates a row beyond") {
            return None;
        }

        let report = checked_without_clocks(&declaration, declaration.lowered.bounds[0].name.as_str(), MAX_WORLDS)?;
        (10..MAX_WORLDS).contains(&report.worlds).then_some((declaration, report))
    });
    let small: Vec<_> = small.take(wanted).collect();
    assert_eq!(small.len(), wanted);

    for (declaration, report) in small {
        assert_agreement(&witnesses, &declaration, declaration.lowered.bounds[0].name.as_str(), &report);
    }
}
