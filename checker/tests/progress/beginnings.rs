//! A machine owes the goal of `eventually ...: Q` once, from its creation or from the first world.

use super::options;
use crate::plan::{planned, without_solver};
use crate::unbounded::support::{is_proved, rule, shown};
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

/// A job that runs once, and is then idle for good. `FIELD` remembers that.
const ONCE: &str = "machine Job {
    FIELD
    states initial Idle, Running, Done;
    start: Idle -> Running when IS_FIRST;
    finish: Running -> Done => REMEMBER;
    reset: Done -> Idle;
    eventually ends under fair Start, fair Finish: self in Done;
}";

#[track_caller]
fn assert_proved(text: &str) {
    let report = planned(text, &options());
    assert!(is_proved(&report, "ends"), "{text}\n{}", shown(&report));
}

#[track_caller]
fn assert_refuted(text: &str) {
    let report = planned(text, &options());
    assert_eq!(rule(&report, "ends").verdict, Verdict::Violated, "{text}\n{}", shown(&report));
}

#[test]
fn a_machine_that_has_had_its_goal_owes_nothing() {
    need!(Z3);
    for (field, is_first, remember) in [
        ("has_run: Bool = false;", "!self.has_run", "set { has_run = true }"),
        ("result: u8?;", "self.result is none", "set { result = 1 }"),
        ("permit: u8? = 7;", "self.permit is some", "clear { permit }"),
        ("results: List<u8> = [];", "len(self.results) == 0", "set { results = append(self.results, 1) }"),
        ("todo: List<u8> = [1];", "1 in self.todo", "set { todo = [2] }"),
        (
            "record Log { done: Bool } log: Log = Log { done = false };",
            "!self.log.done",
            "set { log = Log { done = true } }",
        ),
        ("total: u8; left: u16 = u16(input.total) + 1;", "self.left > u16(self.total)", "set { left = 0 }"),
        ("leads: u8 = 0; forever: u8 = 0;", "self.leads == self.forever", "set { leads = 1 }"),
    ] {
        assert_proved(&ONCE.replace("FIELD", field).replace("IS_FIRST", is_first).replace("REMEMBER", remember));
    }
}

#[test]
fn a_field_counts_if_a_guard_depends_on_it_through_another() {
    need!(Z3);
    assert_proved(
        "machine Job {
            has_run: Bool = false; is_blocked: Bool = false;
            states initial Idle, Checked, Done;
            check: Idle -> Checked => set { is_blocked = self.has_run };
            run: Checked -> Done when !self.is_blocked => set { has_run = true };
            reset: Done -> Idle;
            eventually ends under fair Check, fair Run: self in Done;
        }",
    );
}

#[test]
fn a_goal_can_come_and_go_in_the_initial_state() {
    need!(Z3);
    let text = "machine Meter {
        level: u8 = 0;
        states initial final On;
        rise: On when self.level < 200 => set { level = self.level + STEP };
        eventually ends under fair Rise: self.level == 101;
    }";
    assert_proved(&text.replace("STEP", "1"));
    assert_refuted(&text.replace("STEP", "2"));
}

#[test]
fn a_first_row_owes_the_goal_in_any_state_and_with_any_values() {
    need!(Z3);
    let text = "machine Job {
        is_held: Bool = false;
        states initial Idle, Running, Done;
        start: Idle -> Running when !self.is_held;
        finish: Running -> Done when !self.is_held;
        hold: Done => set { is_held = true };
        rerun: Done -> Running;
        reset: Done -> Idle;
        eventually ends under fair Start, fair Finish: self in Done;
        bound stored { Job: 1; start { each Job in ROW } }
    }";
    for state in ["Idle", "Running"] {
        assert_proved(&text.replace("ROW", &format!("{state} {{ is_held = false }}")));
        assert_refuted(&text.replace("ROW", &format!("{state} {{ is_held = {{false, true}} }}")));
    }
}

#[test]
fn no_name_changes_what_a_machine_owes() {
    need!(Z3);
    let text = "machine Job {
        FIELD: Bool = false;
        states initial Idle, final Parked;
        run: Idle => set { FIELD = true };
        park: Idle -> Parked when self.FIELD => set { FIELD = false };
        eventually r#ends under fair Run: self.FIELD;
        bound stored { Job: 2; start { Job[1] in STATE { FIELD = false } } }
    }";
    for field in ["leads", "forever"] {
        assert_proved(&text.replace("FIELD", field).replace("STATE", "Idle"));
        assert_refuted(&text.replace("FIELD", field).replace("STATE", "Parked"));
    }
}

#[test]
fn a_first_row_passes_its_debt_to_no_other_row_and_no_other_bound() {
    need!(Z3);
    let text = "machine Job {
        key id: u8;
        states initial Idle, Busy, Parked;
        begin: Idle -> Busy;
        park: Busy -> Parked;
        resume: Parked -> Busy when self.id == 1;
        bound fresh { Job: {1, 2}; }
        bound stored { Job: {1, 2}; start { Job[1] in Parked {} } }
        eventually ends RULE: self in Busy;
    }";
    for head in ["under fair Begin, fair Resume", "within fresh under fair Begin"] {
        let report = planned(&text.replace("RULE", head), &options());
        assert_eq!(rule(&report, "ends").verdict, Verdict::Holds, "{}", shown(&report));
    }
    assert_refuted(&text.replace("RULE", "under fair Begin"));
}

#[test]
fn a_field_counts_if_it_decides_whether_a_fair_transition_changes_anything() {
    need!(Z3);
    let text = "machine Job {
        a: Bool = false; b: Bool = false;
        states initial Idle, Busy;
        swap: Idle => set { a = self.b, b = self.a };
        begin: Idle -> Busy;
        end: Busy -> Idle => set { a = true, b = false };
        eventually ends under fair Swap || Begin: self in Busy;
    }";
    assert_proved(text);
}

/// Machines that come back to `Idle` for good, with values that no condition tells from those of a new one. Each has
/// an edit after which a new one hangs too.
const LIKE_NEW: [(&str, [&str; 2]); 2] = [
    (
        "machine Turns {
            queue: Vec<u8> = [1, 2];
            states initial Idle, Busy;
            go: Idle -> Busy when first head in self.queue: head == 1 => set { queue = [2, 1] };
            back: Busy -> Idle;
            eventually ends under fair go: self in Busy;
        }",
        ["back:", "swap: Idle => set { queue = [2, 1] }; back:"],
    ),
    (
        "machine Lease {
            born: Timestamp = now;
            used: Timestamp = now;
            states initial Idle, Busy;
            go: Idle -> Busy when self.used == self.born => set { used = self.born + 1s };
            back: Busy -> Idle;
            eventually ends under fair go: self in Busy;
        }",
        ["back:", "touch: Idle => set { used = self.born + 1s }; back:"],
    ),
];

#[test]
fn a_run_that_has_met_the_goal_is_no_hang() {
    let within_bound = Options { bound: Some("one".to_owned()), ..without_solver() };
    for (text, [from, to]) in LIKE_NEW {
        let bounded = text.replace("eventually", "bound one {} eventually");
        let verdict = |text: &str, options| rule(&planned(text, options), "ends").verdict;
        assert_eq!(verdict(&bounded, &within_bound), Verdict::Holds, "{text}");
        assert_eq!(verdict(&bounded.replace(from, to), &within_bound), Verdict::Violated, "{text}");

        let plain = without_solver();
        assert_ne!(verdict(text, &plain), Verdict::Violated, "{text}");
        assert_eq!(verdict(&text.replace(from, to), &plain), Verdict::Violated, "{text}");
    }
}

#[test]
fn a_rank_need_not_cover_the_rows_after_the_goal() {
    need!(Z3);
    for (text, [from, to]) in LIKE_NEW {
        assert_proved(text);
        assert_refuted(&text.replace(from, to));
    }
}
