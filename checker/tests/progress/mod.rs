//! Liveness rules about each row: a rank proves them for every value, and a hang refutes them.

mod across_rows;
mod beginnings;
mod counters;
mod deadlines;
mod hangs;
mod kept;
mod messages;
mod random;
mod random_hangs;
mod random_rows;

use crate::plan::{planned, without_solver};
use crate::unbounded::support::{certificate, confirm, declared, is_proved, pairs, rule, shown};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;
use std::sync::LazyLock;

/// The right design and the faulty one with a name in the corpus.
macro_rules! corpus_pair {
    ($name:literal) => {
        [
            include_str!(concat!("../corpus/right/", $name, ".life")),
            include_str!(concat!("../corpus/faulty/", $name, ".life")),
        ]
    };
}

const COPY: [&str; 2] = corpus_pair!("copy");
const DIAL: [&str; 2] = corpus_pair!("dial");
const FLASH: [&str; 2] = corpus_pair!("flash");
const REQUEST: [&str; 2] = corpus_pair!("request");

fn options() -> Options {
    Options { threads: Some(1), ..Options::default() }
}

/// Takes from a plan the methods that could decide a liveness rule in place of a rank or a hang, and the costly ones.
fn ranks_and_hangs(plan: CheckPlan<'_>) -> CheckPlan<'_> {
    static OTHERS: LazyLock<[String; 7]> = LazyLock::new(|| {
        ["arrangements", "derived bounds", "paths", "runs:2", "runs:4", "runs:5", "runs:6"].map(String::from)
    });
    without_methods(plan, &*OTHERS).expect("the methods exist")
}

/// Returns the name of the only liveness rule.
fn liveness_rule(report: &Report) -> &str {
    &report.rules.iter().find(|rule| rule.kind == Kind::Eventually).expect("there is one").name
}

#[test]
fn each_condition_of_the_proof_decides_a_pair() {
    need!(Z3);
    let mut wrong = Vec::new();
    for (title, [right, faulty]) in pairs(include_str!("pairs.txt")) {
        let [right, faulty] = [right, faulty].map(|text| planned(&text, &options()));
        if !is_proved(&right, "ends") {
            wrong.push(format!("{title}: no proof\n{}", shown(&right)));
        }
        if rule(&faulty, "ends").verdict != Verdict::Violated {
            wrong.push(format!("{title}: no counterexample\n{}", shown(&faulty)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn z3_confirms_the_certificate_of_a_rank() {
    need!(Z3);
    let mut options = options();
    options.unbounded.certificate = true;
    for [right, _] in [COPY, DIAL, FLASH, REQUEST] {
        let report = planned(right, &options);
        let name = liveness_rule(&report);
        assert!(is_proved(&report, name), "{}", shown(&report));
        assert!(certificate(&report).contains(&format!("of the rank for {name}")));
        confirm(certificate(&report)).expect("Z3 agrees");
    }
}

#[test]
fn a_hang_says_how_it_goes_on() {
    need!(Z3);
    let read = FLASH[1].replace(
        "    tick: Erasing ->",
        "    tick: Writing -> Idle when self.waited_ms % 2 == 1;
    tick: Erasing ->",
    );
    let read = read.replace("min(self.waited_ms + 1, 4_294_967_295)", "(self.waited_ms + 2) % 4_294_967_296");
    for (text, words) in [
        (COPY[1], "after 3 steps, nothing changes any more"),
        (FLASH[1], "the fair commands change nothing but `waited_ms`"),
        (&read, "`Tick` never leaves `Writing`"),
    ] {
        let report = planned(text, &options());
        assert!(shown(&report).contains(words), "{}", shown(&report));
    }
}

#[test]
#[ignore = "slow: takes several seconds"]
fn without_z3_hangs_are_found_and_only_a_visit_of_every_world_is_a_proof() {
    for [right, faulty] in [COPY, DIAL, FLASH, REQUEST] {
        let report = planned(faulty, &without_solver());
        assert_eq!(report.verdict, Verdict::Violated, "{}", shown(&report));

        let report = planned(right, &without_solver());
        if right == FLASH[0] {
            assert!(is_proved(&report, "free_again"), "it has few worlds: {}", shown(&report));
        } else {
            let rule = report.rules.iter().find(|rule| rule.kind == Kind::Eventually).expect("it has one");
            crate::plan::assert_holds_only_within_bound(right, &rule.name);
        }
    }
}

#[test]
fn a_limit_of_depth_that_may_hide_a_hang_is_named() {
    let mut options = without_solver();
    let note = "The limit of depth kept the search for a hang of `ends` to 20 steps.";
    assert!(!shown(&planned(COPY[0], &options)).contains("limit of depth"));

    options.limits.depth = Some(20);
    let report = planned(COPY[0], &options);
    assert!(shown(&report).contains(note), "{}", shown(&report));
}

#[test]
fn an_undecided_rule_names_its_counter() {
    let text = FLASH[0].replace("500", "4_000_000_000");
    let mut options = without_solver();
    options.limits.worlds = Some(500);
    let report = planned(&text, &options);
    assert!(rule(&report, "free_again").detail.contains("`Flash.waited_ms`"), "{}", shown(&report));
}

#[test]
fn a_premise_is_sought_even_if_no_outcome_needs_it() {
    need!(Z3);
    let text =
        COPY[0].replace("self in Copying leads", "self in Copying && self.size == 3 * 41_152_263 + self.done leads");
    assert_ne!(text, COPY[0]);
    let report = planned(&text, &options());
    assert!(is_proved(&report, "ends"), "{}", shown(&report));
}

#[test]
fn no_number_that_grows_with_the_clock_is_a_rank() {
    need!(Z3);
    let others = ["derived bounds", "runs:2", "runs:4", "runs:5", "runs:6"].map(String::from);
    let plan = without_methods(CheckPlan::new(), &others).expect("the methods exist");
    for (values, is_rank) in [
        ("longest = max(self.longest, min(self.longest + 1s, 1h))", true),
        ("longest = max(self.longest, now - self.start)", false),
        ("last = max(self.last, now - self.start), longest = max(self.longest, self.last)", false),
    ] {
        let text = format!(
            "machine Probe {{ start: Timestamp = now; last: Duration = 0s; longest: Duration = 0s; states initial Waiting, final Done;
                poll(is_ready: Bool): Waiting -> Done when input.is_ready;
                poll(is_ready: Bool): Waiting => set {{ {values} }};
                eventually ends under fair Poll: self in Done; }}"
        );
        let report = plan.check_interpreted(&declared(&text), &options()).expect("it can be checked");
        assert_eq!(is_proved(&report, "ends"), is_rank, "{values}: {}", shown(&report));
    }
}

#[test]
fn a_record_in_a_list_is_an_input_only_if_the_guards_accept_it() {
    need!(Z3);
    for (guard, is_true) in [("", true), ("&& input.item.is_paid", false)] {
        let text = format!(
            "machine Batch {{ record Item {{ id: u8, is_paid: Bool }} items: List<Item> = []; states initial Open, Draining, final Done;
                add(id: u8, is_paid: Bool): Open when len(self.items) < 2 => set {{ items = append(self.items, Item {{ id, is_paid }}) }};
                drain: Open -> Draining;
                take(item: Item): Draining when input.item in self.items {guard} => set {{ items = remove(self.items, input.item) }};
                finish: Draining -> Done when len(self.items) == 0;
                eventually ends under fair Take, fair Finish: self in Draining leads to self in Done; }}"
        );
        let plan = ranks_and_hangs(CheckPlan::new());
        let report = plan.check_interpreted(&declared(&text), &options()).expect("it can be checked");
        assert_eq!(is_proved(&report, "ends"), is_true, "{}", shown(&report));
    }
}
