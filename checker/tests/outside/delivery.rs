//! The assumptions about delivery, and the limits of a bound on messages.

use super::report;
use crate::time::edited;
use crate::unbounded::support::{checked, rule, shown};
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict::{self, Holds, Incomplete, Violated};
use selvedge_spec::ir::{Expr, RuleBody};
use std::sync::Arc;

/// A row emits 1 and then 2, and a copy keeps the first and the last number that it gets.
const COPY: &str = "context copies {
    entity Source { key id: Int; states initial One, final Two; move next: One -> Two; }
    entity Copy { key id: Int; first: Int; last: Int; states initial final There; }
    event Counted { id: Int, n: Int }
    error Refused {}
    command Count(id: Int) on Source[id] {
        one when absent => create, emit Counted { id = 1, n = 1 };
        two when in One => move next, emit Counted { id = 1, n = 2 };
        done otherwise => reject Refused;
    }
    command Note(id: Int, n: Int) on Copy[id] from Counted {
        made when absent => create, set { first = input.n, last = input.n };
        noted otherwise => set { last = input.n };
    }
    bound small { Source: 1; Copy: 1; }
    always in_order: all c in Copy: c.first == 1;
    always forward: step of Copy by Note: input.n >= before.last;
    eventually arrives: (Source[1] is some) leads to Copy[1] is some;
}";

fn with_copy_outside(text: &str) -> String {
    let copy = "entity Copy { key id: Int; first: Int; last: Int; states initial final There; }";
    let text = edited(&edited(text, copy, ""), "command Note", &format!("outside far {{ {copy} command Note"));
    edited(&text, "bound small", "} bound small")
}

fn verdicts(text: &str) -> [Verdict; 3] {
    let report = report(text);
    ["in_order", "forward", "arrives"].map(|name| rule(&report, name).verdict)
}

#[test]
fn first_deliveries_of_one_row_are_in_order_and_only_outside_commands_get_repeats() {
    assert_eq!(verdicts(COPY), [Holds, Holds, Holds]);
    assert_eq!(verdicts(&with_copy_outside(COPY)), [Holds, Violated, Holds]);
    let text = shown(&report(&with_copy_outside(COPY)));
    assert!(text.contains("Note(id: 1, n: 1) from Counted, again") && !text.contains("Note message"), "{text}");
}

#[test]
fn different_rows_have_no_order() {
    let text = edited(&edited(COPY, "id = 1, n = 1", "id = 1, n = input.id"), "Source: 1", "Source: 2");
    assert_eq!(verdicts(&text)[0], Violated);
}

#[test]
fn a_rejected_message_holds_back_the_later_ones_of_its_row() {
    let text = edited(COPY, "made when", "refused when input.n == 1 => reject Refused; made when");
    assert_eq!(verdicts(&text)[2], Violated);
}

#[test]
fn no_rule_can_rely_on_a_repeat() {
    let text = edited(COPY, "Copy[1] is some;", "(Copy[1] is some && Copy[1].last == 0);");
    let text = edited(&edited(&text, "set { last = input.n }", "set { last = 0 }"), "id = 1, n = 2", "id = 1, n = 1");
    assert_eq!(verdicts(&with_copy_outside(&text))[2], Violated);
}

#[test]
fn a_message_beyond_the_bound_proves_nothing() {
    for (from, to, reason) in [
        ("Copy: 1;", "Copy: 1; Note.messages: 1;", "more different messages than the 1 of `Note.messages`"),
        ("id = 1, n = 2", "id = 7, n = 2", "a key of `Copy` that the bound lacks"),
    ] {
        let text = edited(COPY, from, to);
        assert_eq!(verdicts(&text), [Incomplete; 3]);
        assert!(report(&text).incomplete.is_some_and(|said| said.contains(reason)));
    }
}

/// The analysis accepts only rules that always have a value, so this test removes a precondition after it.
#[test]
fn a_rule_that_has_no_value_after_a_lost_message_is_not_violated() {
    fn without_presence(expr: &Expr) -> Expr {
        if let Expr::Is(..) = expr { Expr::ALWAYS } else { expr.map_children(|part, _| without_presence(part)) }
    }

    let text = edited(
        COPY,
        "states initial One",
        "at: Timestamp; #[allow(field_never_written, reason = \"absent\")] note: Int?; states initial One",
    );
    let text = edited(
        &edited(&text, "=> create, emit", "=> create, set { at = now }, emit"),
        "move next, emit",
        "move next, set { at = now }, emit",
    );
    let late = "never late: some s in Source: s in Two && now > s.at && s.note is some && s.note > 0; always in_order";
    let text = edited(&text, "always in_order", late);
    for (key, verdict) in [(1, Violated), (7, Incomplete)] {
        let text = edited(&text, "id = 1, n = 2", &format!("id = {key}, n = 2"));
        let mut declaration =
            Declaration::parse("late.life", &text, false).unwrap_or_else(|no| panic!("{}", no.message));
        let rules = &mut Arc::make_mut(&mut declaration.lowered).rules;
        let late = rules.iter_mut().find(|rule| rule.name.text == "late").expect("it is declared");
        let RuleBody::World(condition) = &mut late.body else { panic!("it is about worlds") };
        *condition = without_presence(condition);

        let report = checked(&declaration, &Options::default());
        assert_eq!(rule(&report, "late").verdict, verdict, "{}", shown(&report));
    }
}

#[test]
fn a_message_beyond_the_bound_is_no_dead_end() {
    let text = edited(
        COPY,
        "final Two; move next: One -> Two;",
        "Two; move next: One -> Two; move back: Two -> One; resettable;",
    );
    let text = edited(&text, "done otherwise => reject Refused;", "done otherwise => move back;");
    let text = edited(&text, "error Refused {}", "");
    for (from, to) in [("Copy: 1;", "Copy: 1; Note.messages: 1;"), ("id = 1, n = 2", "id = 7, n = 2")] {
        assert_eq!(rule(&report(&edited(&text, from, to)), "rows_come_back").verdict, Incomplete, "{to}");
    }
}

const HOLD: &str = "context shop.hold {
    entity Order { key id: Int; expires: Timestamp; states initial Pending, final Paid, final Cancelled;
        move pay: Pending -> Paid; move cancel: Pending -> Cancelled; }
    event Opened { id: Int, closes: Timestamp }
    command Place(id: Int) on Order[id] {
        placed when absent => create, set { expires = now + 60min }, emit Opened { closes = now + 30min };
        again otherwise => keep;
    }
    command Expire(id: Int) on Order[id] due self.expires when in Pending { expired otherwise => move cancel; }
    command Confirm(id: Int) on Order[id] from Charged { paid when in Pending => move pay; again when absent || present => keep; }
    outside provider {
        newtype Cents(Int);
        entity Charge { key id: Int; cents: Cents; states initial final Made; }
        event Charged { id: Int }
        command Pay(id: Int, closes: Timestamp) on Charge[id] from Opened {
            charged when absent && now < input.closes => create, set { cents = 1 }, emit Charged;
            refused when absent || present => keep;
        }
    }
    bound small { Order: 1; Charge: 1; Confirm.delay: 30min; }
    never lost: some o in Order: o in Cancelled && Charge[o.id] is some;
    eventually paid: all c in Charge: c in Made leads to Order[c.id] in Paid;
}";

#[test]
fn a_limit_on_the_delay_is_exact() {
    let right = report(HOLD);
    assert_eq!(right.verdict, Holds, "{}", shown(&right));
    assert!(right.assumptions().iter().any(|text| text.contains("Confirm at least once, at most 30min late")));
    for delay in ["Confirm.delay: 1800001ms;", ""] {
        let wrong = report(&edited(HOLD, "Confirm.delay: 30min;", delay));
        assert_eq!(rule(&wrong, "lost").verdict, Violated, "{}", shown(&wrong));
    }
}

#[test]
fn an_outcome_that_keeps_its_row_can_break_a_rule_about_another() {
    let text = "context lamps {
        entity Lamp { key id: Int; states initial Off, final On; move light: Off -> On; }
        command Press(id: Int, other: Int) on Lamp[id] {
            hung when absent => create;
            lit when input.other != input.id && Lamp[input.other] in Off => keep, also Lamp[input.other] { move light };
            stays otherwise => keep;
        }
        bound two { Lamp: 2; other: 1..=2; }
        never lit: some l in Lamp: l in On;
    }";
    let declaration = Declaration::parse("lamps.life", text, false).unwrap_or_else(|no| panic!("{}", no.message));
    for is_unbounded in [false, true] {
        let mut options = Options::default();
        options.unbounded.enabled = is_unbounded;
        assert_eq!(rule(&checked(&declaration, &options), "lit").verdict, Violated);
    }
}

#[test]
fn each_copy_of_a_message_has_its_place_in_the_order() {
    // The row sends three notes. `second` is a condition for sending the second, and `take` are outcomes of the receiver.
    let verdict = |[one, two, three]: [u8; 3], second: &str, take: &str, claim: &str| {
        let text = format!(
            "context small.notes {{
    newtype Digit(Int in 0..=3);
    entity Desk {{ key id: Int; sent: Digit; states initial final Open; }}
    entity Tray {{ key id: Int; count: Digit; states initial final Used; }}
    event Noted {{ id: Int, note: Digit }}
    error Seen {{}}
    command Send(id: Int) on Desk[id] {{
        one when absent => create, set {{ sent = 1 }}, emit Noted {{ note = {one} }};
        two when self.sent == 1{second} => set {{ sent = 2 }}, emit Noted {{ note = {two} }};
        three when self.sent == 2 => set {{ sent = 3 }}, emit Noted {{ note = {three} }};
        no otherwise => reject Seen;
    }}
    command Take(id: Int, note: Digit) on Tray[id] from Noted {{ first when absent => create, set {{ count = 1 }}; {take} }}
    bound one {{ Desk: 1; Tray: 1; }}
    {claim} (some t in Tray: t.count == 3);
}}"
        );
        let report = report(&text);
        rule(&report, "r").verdict
    };
    let arrives = "eventually r: (some d in Desk: d.sent == 3) leads to";
    let counts = "more otherwise => set { count = min(self.count + 1, 3) };";
    let refuses = "last when input.note == 2 => set { count = 3 }; again otherwise => reject Seen;";
    let after_first = " && (some t in Tray: t.count == 1)";
    assert_eq!(verdict([1, 2, 1], "", counts, arrives), Holds);
    assert_eq!(verdict([1, 2, 2], "", refuses, arrives), Holds);
    assert_eq!(verdict([1, 1, 2], after_first, refuses, arrives), Violated);
    assert_eq!(verdict([1, 1, 2], after_first, refuses, "reach r:"), Violated);
    assert_eq!(verdict([1, 1, 2], "", refuses, "reach r:"), Violated);
    assert_eq!(verdict([1, 1, 2], "", refuses, arrives), Violated);
    assert_eq!(verdict([1, 1, 1], "", counts, arrives), Holds);
}

#[test]
fn messages_without_a_delay_do_not_stop_time() {
    let report = report(
        "context small.prompt {
    entity Call { key id: Int; at: Timestamp; states initial Made, final Heard; move hear: Made -> Heard; }
    event Rung { id: Int }
    command Ring(id: Int) on Call[id] { rung when absent => create, set { at = now }, emit Rung; no otherwise => keep; }
    command Hear(id: Int) on Call[id] from Rung { heard when in Made => move hear; no when absent || present => keep; }
    bound one { Call: 1; Hear.delay: 0s; }
    never unheard: some c in Call: c in Made && now > c.at;
}",
    );
    for name in ["time_passes", "unheard"] {
        assert_eq!(rule(&report, name).verdict, Holds, "{name}");
    }
}
