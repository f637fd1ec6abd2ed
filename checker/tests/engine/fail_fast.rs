//! `--fail-fast` ends each kind of search at the first violation, and lets nothing pass that it has not decided.

use super::cli::run;
use super::support::{ENGINES, assert_violated, declared, ended, interpreted, within};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::Scratch;

/// Two counters up to 30. The guard can relate the rows, or read the clock.
fn counters(guard: &str, rules: &str) -> String {
    format!(
        "context example.counters {{
            entity Counter {{ key id: Int; n: Int; states initial final Here; }}
            command Count(id: Int) on Counter[id] {{
                made when absent => create, set {{ n = 0 }};
                counted when self.n < 30 {guard} => set {{ n = self.n + 1 }};
                full otherwise => keep;
            }}
            bound two {{ Counter: 2; }}
            bound other {{ Counter: 1; }}
            always small: all c in Counter: c.n < 31;
            reach far: some c in Counter: c.n == 28;
            reach near: some c in Counter: c.n == 0;
            {rules}
        }}"
    )
}

const GUARDS: [&str; 3] = ["", "&& count(c in Counter) < 3", "&& now > now - 1s"];

fn checked(text: &str, engine: EngineChoice) -> Report {
    let limits = Limits { fail_fast: true, ..Limits::default() };
    interpreted(&declared(text), &Options { limits, ..within("two", engine) })
}

#[test]
fn each_search_stops_with_a_shortest_path_and_leaves_the_other_rules_incomplete() {
    for (rule, steps) in [
        ("never r: some c in Counter: c.n == 2;", 3),
        ("always r: step of Counter: after.n < 3;", 4),
        ("never r: count(c in Counter: c.n > 0) == 2;", 4),
    ] {
        for (guard, engine) in GUARDS.iter().flat_map(|guard| ENGINES.map(|engine| (guard, engine))) {
            let (report, what) = (checked(&counters(guard, rule), engine), format!("{rule} {guard} {engine:?}"));
            assert_violated(&report, "r", steps, &what);
            assert_eq!(ended(&report, Verdict::Violated), ["r"], "{what}");
            assert!(report.worlds < 100 && report.not_applicable.is_empty(), "{what}: {} worlds", report.worlds);
            // An example decides its rule, and complete coverage too.
            let is_decided = |name: &&str| ["near", "far"].contains(name) || name.starts_with("every_");
            assert!(ended(&report, Verdict::Holds).iter().all(is_decided), "{what}");
        }
    }
}

#[test]
fn only_a_violation_within_the_bound_stops_a_search() {
    for guard in GUARDS {
        let text = counters(guard, "never r within other: some c in Counter: c.n == 1;");
        let (stopping, complete) =
            (checked(&text, EngineChoice::Exact), interpreted(&declared(&text), &Options::default()));
        assert_eq!((stopping.verdict, stopping.worlds, &stopping.incomplete), (Verdict::Holds, complete.worlds, &None));
    }
}

#[test]
fn the_option_shows_in_the_headline_and_in_json() {
    let scratch = Scratch::new("fail-fast");
    let file = scratch.file("counters.life", counters(GUARDS[1], "never r: some c in Counter: c.n == 2;"));
    let text = run(&["check", &file, "--fail-fast"]).out;
    assert!(text.lines().next().is_some_and(|line| line.ends_with(" incomplete)")), "{text}");
    let json = run(&["check", &file, "--fail-fast", "--format", "json"]).out;
    assert!(json.contains("the search stopped at the first violation"), "{json}");
}
