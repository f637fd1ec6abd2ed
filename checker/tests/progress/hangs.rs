//! Hangs of any number of rows: dead ends and cycles.

use crate::plan::without_solver;
use crate::unbounded::support::{declared, pairs, rule, shown};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

/// Jobs that can finish only while the one gate is open.
const GATE: &str = "context pair {
    newtype Small(Int in 0..=3);
    error Refused {}
    event Enqueued { id: Int }
    entity Gate { key id: Int; is_open: Bool; credit: Small; ticks: u32; states initial final Here; }
    entity Job { key id: Int; states initial Queued, final Done; move finish: Queued -> Done; }
    command Build(id: Int) on Gate[id] {
        built when absent && input.id == 1 => create, set { is_open = false, credit = 0, ticks = 0 };
        idle otherwise => keep;
    }
    command Enqueue(id: Int) on Job[id] { made when absent && Gate[1] is some => create, emit Enqueued; no otherwise => reject Refused; }
    command Finish(id: Int) on Job[id] { done when in Queued && Gate[1] is some && Gate[1].is_open => move finish; idle otherwise => keep; }
    ITEMS
}";

const ABBREVIATIONS: [(&str, &str); 5] = [
    (
        "OPEN",
        "command Open(id: Int) on Gate[id] { opened when present => set { is_open = true }; idle otherwise => keep; }",
    ),
    (
        "CLOSE",
        "command Close(id: Int) on Gate[id] { closed when present => set { is_open = false }; idle otherwise => keep; }",
    ),
    (
        "RAISE",
        "command Raise(id: Int) on Gate[id] { raised when present => set { credit = min(self.credit + 1, 3) }; idle otherwise => keep; }",
    ),
    ("FINISHES", "all j in Job: j in Queued leads to j in Done"),
    ("LATER", "\"2030-01-01T00:00:00Z\""),
];

fn with_gate(items: &str) -> String {
    ABBREVIATIONS.iter().fold(GATE.replace("ITEMS", items), |text, (short, long)| text.replace(short, long))
}

/// Checks the rule `ends` without the other methods that can decide it.
pub(super) fn searched(text: &str, options: &Options) -> Report {
    let others = ["arrangements", "ranks", "hangs:3", "derived bounds"].map(String::from);
    let rules = ["ends".to_owned()];
    let plan = without_methods(CheckPlan::new().only_rules(&rules), &others).expect("the methods exist");
    plan.check_interpreted(&declared(text), options).expect("it can be checked")
}

/// Returns the faulty declaration of the pair with a title.
fn faulty(title: &str) -> String {
    let (_, [_, faulty]) = pairs(include_str!("hangs.txt")).find(|(own, _)| *own == title).expect("the pair exists");
    with_gate(&faulty)
}

#[test]
#[ignore = "slow: each right design uses up the budgets of the searches"]
fn each_condition_of_a_hang_decides_a_pair() {
    let mut wrong = Vec::new();
    for (title, pair) in pairs(include_str!("hangs.txt")) {
        for (items, expected) in pair.iter().zip([Verdict::Incomplete, Verdict::Violated]) {
            let report = searched(&with_gate(items), &without_solver());
            if rule(&report, "ends").verdict != expected {
                wrong.push(format!("{title}: not {expected:?}\n{}", shown(&report)));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_hang_is_short_and_says_how_it_goes_on() {
    for (title, steps, cycle_start, words) in [
        ("a fair command on another row", 2, Some(2), "nothing changes any more"),
        ("a counter within the cone", 2, None, "no fair command, timer or message can change what it waits for"),
        ("strong fairness in a cycle", 4, Some(2), "repeat"),
        ("an outside system that ignores one request", 3, Some(3), "4711"),
    ] {
        let report = searched(&faulty(title), &without_solver());
        let result = rule(&report, "ends");
        let shape = (result.path.as_deref().map(<[_]>::len), result.loop_from);
        assert!(shape == (Some(steps), cycle_start) && shown(&report).contains(words), "{}", shown(&report));
    }
}

#[test]
fn a_hang_keeps_to_the_limit_of_depth() {
    for (depth, expected) in [(3, Verdict::Incomplete), (4, Verdict::Violated)] {
        let mut options = without_solver();
        options.limits.depth = Some(depth);
        let report = searched(&faulty("strong fairness in a cycle"), &options);
        assert_eq!(rule(&report, "ends").verdict, expected, "{}", shown(&report));
    }
}

#[test]
fn a_dead_end_behind_a_limit_of_eight_rows_is_found() {
    let text = include_str!("../corpus/faulty/slotends.life").replace("every_job_ends", "ends");
    let report = searched(&text, &without_solver());
    assert_eq!(rule(&report, "ends").path.as_deref().map(<[_]>::len), Some(18), "{}", shown(&report));
}

#[test]
fn a_cycle_that_needs_one_input_in_each_round_is_found() {
    let text = "machine Fuse {
        t: u16?;
        states initial Run, final Done;
        arm(t): Run when self.t is none;
        tick: Run when self.t is some && self.t > 0 => set { t = self.t - 1 };
        tick: Run -> Done when self.t is some;
        disarm: Run when self.t is some && self.t == 40000 => clear { t };
        eventually ends under fair arm, fair tick: self in Done;
    }";
    let report = searched(text, &without_solver());
    assert_eq!(rule(&report, "ends").path.as_deref().map(<[_]>::len), Some(3), "{}", shown(&report));
}

#[test]
fn z3_finds_a_dead_end_that_needs_one_value() {
    need!(Z3);
    let text = with_gate(
        "command Open(id: Int) on Gate[id] {
            opened when present && self.ticks * 7 + 3 != 8_641_972 => set { is_open = true };
            idle otherwise => keep;
        }
        command Weigh(id: Int, ticks: u32) on Gate[id] { weighed when present => set { ticks }; idle otherwise => keep; }
        eventually ends under fair Open, fair Finish: FINISHES;",
    );
    let report = searched(&text, &Options::default());
    assert!(
        rule(&report, "ends").verdict == Verdict::Violated && shown(&report).contains("1234567"),
        "{}",
        shown(&report)
    );
}
