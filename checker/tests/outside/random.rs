//! Random declarations with messages.

use super::comparison::agrees_with_queues;
use crate::random::programs::{checking, programs};
use crate::random::{count, found};
use crate::unbounded::support::checked;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_tests::generator::{Construct, Drawn, Generator};
use selvedge_tests::scaled;

/// Declarations with more worlds take long and find no other faults than small ones.
const MAX_WORLDS: usize = 150;

fn check(declaration: &Declaration, engine: EngineChoice) -> Report {
    let limits = Limits { worlds: Some(MAX_WORLDS), ..Limits::default() };
    checked(declaration, &Options { engine, limits, threads: Some(1), ..Options::default() })
}

/// The small declarations, with their reports. Several commands for one event, several events, delays and unordered
/// events take turns.
fn declarations() -> impl Iterator<Item = (Drawn, Report)> {
    let all = Generator::all()
        .without(Construct::TimerDelays, "the explicit queues limit only the delays of messages")
        .without(Construct::Skew, "the explicit queues have one clock");
    let kinds = [
        Construct::SeveralReceivers,
        Construct::SeveralMessages,
        Construct::MessageDelays,
        Construct::Outside,
        Construct::UnorderedMessages,
    ];

    let mut small = kinds.map(|kind| {
        all.clone().with(kind).declarations().filter_map(|drawn| {
            let declaration = Declaration::parse("drawn.life", &drawn.text, false).expect("the declaration is valid");
            let report = check(&declaration, EngineChoice::Exact);
            report.incomplete.is_none().then_some((drawn, report))
        })
    });
    (0..kinds.len()).cycle().map_while(move |kind| small[kind].next())
}

#[test]
fn engines_agree_with_each_other_and_with_explicit_queues() {
    let [mut compared, mut timed, mut equal] = [0; 3];
    for (drawn, exact) in declarations().take(count() / 8) {
        // Zones are the only engine for time.
        if !drawn.has(Construct::Time) {
            for engine in [EngineChoice::Walk, EngineChoice::Stateright] {
                assert_eq!(found(&check(&exact.declaration, engine)), found(&exact), "{engine:?}, {drawn}");
            }
        }

        if !drawn.has(Construct::CommandsInFlight) {
            compared += 1;
            timed += usize::from(drawn.has(Construct::Time));
            equal += usize::from(agrees_with_queues(&exact));
        }
    }

    println!(
        "messages: {equal} of {compared} declarations reach exactly the rows of explicit queues; {timed} have time"
    );
    assert!(timed > 0 && equal * 10 >= compared * 7);
}

#[test]
#[ignore = "slow: compiles other crates"]
fn generated_services_agree_with_the_interpreter() {
    let programs = programs("messages", |batch| checking(batch, MAX_WORLDS));
    let count = scaled(8);
    let paths = programs.run(declarations().map(|(drawn, _)| drawn), count);
    assert!(paths >= count / 2);
}
