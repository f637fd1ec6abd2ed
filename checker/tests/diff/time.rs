//! Changes of deadlines, timers and the assumptions about them.

use super::{compare, parse};
use selvedge_report::verdict::Exit;
use selvedge_tests::systems::plans::SOURCE;

#[test]
fn a_changed_instant_is_shown_with_a_timed_path() {
    let with_rule =
        "bound b { Plan: 1; Job: 1; Timestamp: {now}; periods: {0}; pause: {10s}; mode: {0}; Renew.delay: 1min; }
        never late within b: some p in Plan: p in Active && now > months(p.anchor, p.periods) + 1h;
        view Late";
    let source = SOURCE.replace("view Late", with_rule);
    let old = parse(&source).unwrap();
    let mut wrong = Vec::new();
    for (find, replace, exit, words) in [
        ("GRACE = 7d", "GRACE = 168h", Exit::Holds, ""),
        ("due self.at + self.pause", "due self.pause + self.at", Exit::Holds, ""),
        ("GRACE = 7d", "GRACE = 6d", Exit::Violated, "leaves the row with other content"),
        ("now < self.lapses", "now <= self.lapses", Exit::Holds, "accepts what was rejected"),
        ("now < self.lapses", "now + 1ms < self.lapses", Exit::Violated, "path_at"),
        ("due self.lapses", "due self.lapses + 1ms", Exit::Violated, r#"was "lapsed" and is now "not_due""#),
        ("next(self.at, 5min)", "self.at + 5min", Exit::Violated, "`Tick` in Cycling"),
        ("self.at >= 1h", "self.at > 1h", Exit::Violated, "has another filter"),
        ("Renew.delay: 1min", "Renew.delay: 1s", Exit::Violated, "fewer or smaller bounds"),
    ] {
        let compared = compare(&old, &parse(&source.replace(find, replace)).unwrap(), false, 20_000);
        let text = selvedge_checker::__private::diff::text(&compared, "old", "new");
        if compared.exit() != exit || !text.contains(words) {
            wrong.push(format!("{replace}: {text}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

const CARTS: &str = "context shop.carts {
    actor janitor; actor till;
    entity Cart { key id: Int; seen: Timestamp; locked: Bool; states initial final Open; }
    event Gone { id: Int }
    error Locked {}
    command Touch(id: Int, locked: Bool) on Cart[id] by till {
        made when absent => create, set { seen = now, locked }; touched otherwise => set { seen = now };
    }
    command Sweep(id: Int) on Cart[id] by janitor due self.seen + 1d when self.id > 0 {
        spared when self.locked => reject Locked;
        swept otherwise => delete, emit Gone;
    }
    bound b { Cart: 1; Sweep.delay: 1h; till.skew: 2s; }
}";

#[test]
fn whatever_lets_a_timer_act_unasked_or_later_is_breaking() {
    let timer = |effects: &str| {
        format!("command Age(id: Int) on Cart[id] due self.seen + 1h {{ aged otherwise => {effects}; }} bound")
    };
    let notes = |also: &str| {
        format!(
            "entity Note {{ key id: Int; at: Timestamp; states initial final Kept; }}
            command Jot(id: Int) on Note[id] by till {{ made when absent => create, set {{ at = now }}; known otherwise => keep; }}
            command Fade(id: Int) on Note[id] due self.at + 1h {{ faded otherwise => delete{also}; }}
            bound b {{ Note: 1;"
        )
    };
    let old = parse(CARTS).unwrap();
    let mut wrong = Vec::new();
    for (find, replace, exit, words) in [
        ("bound", &*timer("set { seen = now }"), Exit::Violated, "the new timer `Age` changes rows of `Cart`"),
        ("bound", &timer("keep"), Exit::Holds, "the command `Age` is new"),
        ("bound b {", &notes(", also each c in Cart: c.locked { delete }"), Exit::Violated, "`Fade` changes rows"),
        ("bound b {", &notes(""), Exit::Holds, "the command `Fade` is new"),
        ("self.id > 0", "self.id >= 0", Exit::Violated, r#"was "not_due""#),
        ("when self.locked", "when self.locked && now < self.seen + 2d", Exit::Violated, r#"is now "swept""#),
        ("delay: 1h", "delay: 2h", Exit::Violated, "the delay of `Sweep` was 1h and is now 2h"),
        ("Sweep.delay: 1h;", "", Exit::Violated, "is now unlimited"),
        ("delay: 1h", "delay: 1s", Exit::Holds, "the delay of `Sweep`"),
        ("skew: 2s", "skew: 1s", Exit::Violated, "the skew of `till`"),
        ("skew: 2s", "skew: 3s", Exit::Holds, "the skew of `till`"),
        ("skew: 2s;", "skew: 2s; janitor.skew: 1s;", Exit::Violated, "the skew of `janitor`"),
    ] {
        let compared = compare(&old, &parse(&CARTS.replace(find, replace)).unwrap(), false, 20_000);
        let text = selvedge_checker::__private::diff::text(&compared, "old", "new");
        if compared.exit() != exit || !text.contains(words) {
            wrong.push(format!("{replace}: {text}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

const LOANS: &str = r#"#[allow(events_rebuild_rows, reason = "the events only notify")]
context library.loans {
    actor clerk;
    entity Loan { key id: Int; since: Timestamp; states initial final Open; }
    entity Fine { key id: Int; states initial final Owed; }
    event Lent { id: Int }
    event Late { id: Int }
    error Unknown {}
    command Lend(id: Int) on Loan[id] {
        lent when absent => create, set { since = now }, emit Lent; late otherwise => keep, emit Late;
    }
    command Charge(id: Int) on Fine[id] by clerk from Late {
        waived when input.id == 1 => reject Unknown; charged when absent => create; known otherwise => keep;
    }
    bound b { Loan: 1; Fine: 1; Charge.delay: 5min; }
}"#;

#[test]
fn whatever_lets_a_message_act_unasked_or_later_is_breaking() {
    let on_loans = |outcome: &str| {
        format!("command Audit(id: Int) on Loan[id] from Lent {{ gone when absent => keep; {outcome}; }} bound")
    };
    let on_notes = |effects: &str| {
        format!(
            "entity Note {{ key id: Int; states initial final Kept; }}
            command Jot(id: Int) on Note[id] from Lent {{ made when absent => {effects}; known otherwise => keep; }}
            bound b {{ Note: 1;"
        )
    };
    let old = parse(LOANS).unwrap();
    let mut wrong = Vec::new();
    for (find, replace, exit, words) in [
        ("bound", &*on_loans("done otherwise => delete"), Exit::Violated, "`Audit` from `Lent` changes rows of `Loan`"),
        ("bound", &on_loans("done otherwise => keep"), Exit::Holds, "the command `Audit` is new"),
        ("bound", &on_loans("done otherwise => reject Unknown"), Exit::Violated, "holds back the messages"),
        ("bound b {", &on_notes("create"), Exit::Holds, "the command `Jot` is new"),
        ("bound b {", &on_notes("create, emit Late"), Exit::Violated, "emits `Late`, which sends `Charge`"),
        ("input.id == 1", "input.id == 1 && present", Exit::Violated, r#"is now "charged""#),
        ("delay: 5min", "delay: 6min", Exit::Violated, "the delay of `Charge` was 5min and is now 6min"),
        ("Charge.delay: 5min;", "", Exit::Violated, "is now unlimited"),
        ("delay: 5min", "delay: 1min", Exit::Holds, "the delay of `Charge`"),
        ("delay: 5min;", "delay: 5min; clerk.skew: 1s;", Exit::Violated, "the skew of `clerk`"),
    ] {
        let compared = compare(&old, &parse(&LOANS.replace(find, replace)).unwrap(), false, 20_000);
        let text = selvedge_checker::__private::diff::text(&compared, "old", "new");
        if compared.exit() != exit || !text.contains(words) {
            wrong.push(format!("{replace}: {text}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_order_of_two_commands_from_one_event_counts_if_one_can_see_the_other() {
    let stamp = "command Stamp(id: Int) on Loan[id] from Late { gone when absent => keep; done otherwise => set { since = now }; }";
    let reads_fine = stamp.replace("when absent", "when absent || Fine[input.id] is some");
    let cancel =
        "command Cancel(id: Int) on Fine[id] from Late { gone when absent => keep; done otherwise => delete; }";

    for (command, exit) in [(stamp, Exit::Holds), (&reads_fine, Exit::Violated), (cancel, Exit::Violated)] {
        let [first, last] = ["command Charge", "bound b"]
            .map(|next| parse(&LOANS.replace(next, &format!("{command} {next}"))).unwrap());
        for (old, new) in [(&first, &last), (&last, &first)] {
            let compared = compare(old, new, false, 20_000);
            assert_eq!(compared.exit(), exit, "{}", selvedge_checker::__private::diff::text(&compared, "old", "new"));
        }
    }
}
