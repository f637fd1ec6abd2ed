//! The search without clocks gives the verdicts of zones.

use super::paths::replay_all;
use super::{assert_same_verdicts, edited, parsed, plain_zones};
use crate::unbounded::support::{checked, expanded, pairs, rule, shown};
use selvedge_engine::__private::check::check_with_clocks_last;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::generator::{Construct, Generator};
use selvedge_tests::scaled;

const DESKS: &str = "context small.desks {
    entity Hold { key id: Int; until: Timestamp; since: Timestamp; states initial Held, final Paid, final Lapsed;
        move pay: Held -> Paid; move lapse: Held -> Lapsed; }
    error Full {}
    command Take(id: Int) on Hold[id] {
        again when present => delete;
        full when count(h in Hold: h in {Held, Paid}) >= 4 => reject Full;
        held otherwise => create, set { until = now + 15min, since = now };
    }
    command Pay(id: Int) on Hold[id] { paid when in Held && now < self.until => move pay; late when absent || present => keep; }
    command Lapse(id: Int) on Hold[id] due self.until when in Held { lapsed otherwise => move lapse; }
    bound desks { Hold: 7; }
    never overfull: count(h in Hold: h in Paid) > 4;
    eventually ends: all h in Hold: h in Held leads to h in {Paid, Lapsed};
}";

fn clocks_last(declaration: &Declaration) -> Report {
    let report = check_with_clocks_last(declaration, &declaration.lowered, &Options::default());
    report.unwrap_or_else(|error| panic!("{}", error.message))
}

fn has_no_zones(report: &Report) -> bool {
    report.method.starts_with("let timers fire at any moment")
}

#[test]
fn each_assumption_separates_a_proof_from_a_violation() {
    for (title, sides) in pairs(include_str!("without_clocks.pairs")) {
        let name = title.split_once(':').map_or("r", |(name, _)| name);
        let [true_one, false_one] = sides.map(|items| {
            let keys = if items.contains("entity P") { "E: 1; P: 1;" } else { "E: 1;" };
            let start = "fields n: Int; at: Timestamp; other: Timestamp?;\nmake(n: Int, other: Timestamp?) => set { n, other, at = now }";
            clocks_last(&parsed(&expanded(&format!("{start}\n{items}bound one {{ {keys} n: {{0}}; other: {{none}}; }}"))))
        });

        let is_proved = rule(&true_one, name).verdict == Verdict::Holds && has_no_zones(&true_one);
        assert!(is_proved, "{title}: {}", shown(&true_one));
        assert_eq!(rule(&false_one, name).verdict, Verdict::Violated, "{title}: {}", shown(&false_one));
        replay_all(&false_one);
    }
}

#[test]
fn a_large_system_needs_no_zones_for_proofs_and_paths() {
    let check = |text: &str| checked(&parsed(text), &Options::default());
    let proved = check(DESKS);
    assert!(proved.verdict == Verdict::Holds && has_no_zones(&proved), "{}", shown(&proved));

    let faulty = check(&edited(&edited(DESKS, ">= 4", ">= 5"), "{Paid, Lapsed}", "Paid"));
    assert!(has_no_zones(&faulty) && replay_all(&faulty) == 2, "{}", shown(&faulty));
    assert_eq!(rule(&faulty, "overfull").path.as_deref().map(<[_]>::len), Some(10));
}

#[test]
fn a_limit_of_the_zones_keeps_the_verdicts_without_clocks() {
    let timed =
        "never early: some h in Hold: h in Lapsed && now < h.until; bound desks { Hold: 3; Lapse.delay: 1min; }";
    let declaration = parsed(&edited(DESKS, "bound desks { Hold: 7; }", timed));
    let options = Options { limits: Limits { worlds: Some(65), ..Limits::default() }, ..Options::default() };
    let report = check_with_clocks_last(&declaration, &declaration.lowered, &options).expect("a report");

    let verdicts = ["overfull", "ends", "early"].map(|name| rule(&report, name).verdict);
    assert_eq!(verdicts, [Verdict::Holds, Verdict::Holds, Verdict::Incomplete], "{}", shown(&report));
    assert_eq!(report.verdict, Verdict::Incomplete);
}

/// No command is early, so none sends a message. Without clocks they can, and the messages pile up.
#[test]
fn zones_end_a_check_whose_worlds_without_clocks_exceed_the_memory() {
    let declaration = parsed(
        "context small.early {
        entity Lamp { key id: Int; at: Timestamp; states initial On, Off; move on: Off -> On; move off: On -> Off; }
        event Asked { id: Int, n: Int }
        command Make(id: Int, n: Int) on Lamp[id] {
            made when absent => create, set { at = now };
            lit when in Off => move on, set { at = now };
            early when now < self.at => move off, emit Asked { n = input.n };
            kept otherwise => keep;
        }
        command Hear(id: Int, n: Int) on Lamp[id] from Asked { heard when absent || present => keep; }
        bound one { Lamp: 1; n: 1..=20; }
        always single: count(l in Lamp: l in On) <= 1;
    }",
    );
    let options = Options { limits: Limits { bytes: Some(4 << 20), ..Limits::default() }, ..Options::default() };
    let report = check_with_clocks_last(&declaration, &declaration.lowered, &options).expect("a report");
    assert!(rule(&report, "single").verdict == Verdict::Holds && report.incomplete.is_none(), "{}", shown(&report));
}

#[test]
fn keys_that_only_time_tells_apart_are_not_swapped() {
    for stuck in 1..=4 {
        let pause = format!("1min * max(min(max(self.id - {stuck}, {stuck} - self.id), 1), 0)");
        let declaration = parsed(&expanded(&format!(
            "fields at: Timestamp; n: Int;
            make() => set {{ at = now, n = count(e in E: true) }}
            command T(id: Int) on E[id] due self.at when self.n == 0 {{ fired otherwise => set {{ at = now + {pause} }}; }}
            bound four {{ E: 4; }}"
        )));

        let options = Options { symmetry: true, ..Options::default() };
        let report = check_with_clocks_last(&declaration, &declaration.lowered, &options).expect("a report");
        assert_eq!(rule(&report, "timers_advance").verdict, Verdict::Violated, "{}", shown(&report));
    }
}

#[test]
fn the_first_violation_can_end_a_large_check() {
    let options = Options { limits: Limits { fail_fast: true, ..Limits::default() }, ..Options::default() };
    let report = checked(&parsed(&edited(DESKS, "Paid) > 4", "Paid) > 2")), &options);
    assert!(report.verdict == Verdict::Violated && report.depth <= 7, "{}", shown(&report));
}

#[test]
fn code_that_is_wrong_about_time_is_found() {
    let text = edited(DESKS, "Hold: 7", "Hold: 2");
    for (right, wrong) in [
        ("now < self.until", "now <= self.until"),
        ("now < self.until", "now + 1ms < self.until"),
        ("due self.until", "due self.until - 1ms"),
        ("move lapse;", "move lapse, set { until = now };"),
    ] {
        let executed = parsed(&edited(&text, right, wrong)).lowered;
        let report = check_with_clocks_last(&parsed(&text), &executed, &Options::default()).expect("a report");
        assert_eq!(report.verdict, Verdict::Violated, "{wrong}: {}", shown(&report));
    }
}

#[test]
fn random_declarations_get_the_verdicts_of_plain_zones() {
    use Construct::{Liveness, Messages, Time, TimerDelays, Timers};

    let count = scaled(24);
    let kinds: &[&[Construct]] = &[&[], &[Timers, Liveness], &[TimerDelays], &[Timers, Messages, Liveness]];
    let declarations = Generator::all().with(Time).declarations_with_each(kinds);
    let small = declarations.filter_map(|drawn| Some((plain_zones(&crate::random::parsed(&drawn))?, drawn)));

    // Without clocks, a counter that only deadlines keep small grows until the memory is full.
    let options = Options { limits: Limits { bytes: Some(64 << 20), ..Limits::default() }, ..Options::default() };
    let [mut shortened, mut without_zones, mut paths] = [0; 3];
    for (expected, drawn) in small.take(count) {
        // Where zones follow, the check itself fails if they find what the search without clocks has excluded.
        let declaration = &expected.declaration;
        let report = check_with_clocks_last(declaration, &declaration.lowered, &options);
        let report = report.unwrap_or_else(|error| panic!("{}: {drawn}", error.message));
        assert_same_verdicts(&expected, &report, &drawn);

        without_zones += usize::from(has_no_zones(&report));
        shortened += usize::from(report.method.contains("without clocks"));
        paths += replay_all(&report);
    }

    println!("without clocks: {without_zones} need no zones, {shortened} some, {paths} paths");
    assert!(without_zones + shortened >= count / 4 && paths > 0);
}

/// `Wind` reads no door, and without the open door the `until` would hold.
#[test]
fn a_cached_step_sees_the_rows_that_the_end_of_runs_reads() {
    let declaration = parsed(
        "context small.doors {
            entity Door { key id: Int; states initial Open, final Shut; move shut: Open -> Shut; }
            entity Bell { key id: Int; at: Timestamp; states initial Set, final Rung; move ring: Set -> Rung; }
            command Close(id: Int) on Door[id] { closed when in Open => move shut; again otherwise => keep; }
            command Wind(id: Int) on Bell[id] { wound when absent => create, set { at = now + 1s }; again otherwise => keep; }
            command Ring(id: Int) on Bell[id] due self.at when in Set { rang otherwise => move ring; }
            bound one { Door: 1; Bell: 2; Ring.id: {1}; start { Door[1] in Open } until all d in Door: d in Shut; }
            never second_rings: some b in Bell: b.id == 2 && b in Rung;
        }",
    );
    let report = clocks_last(&declaration);
    assert_eq!(rule(&report, "second_rings").verdict, Verdict::Incomplete, "{}", shown(&report));
    assert!(shown(&report).contains("`Bell[2]` has the timer `Ring`"), "{}", shown(&report));
}
