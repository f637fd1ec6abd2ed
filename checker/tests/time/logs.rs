//! Logs of declarations with time: guards and rules that search rows by the clock, overdue timers, overdue messages.

use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict::{self, Holds, Incomplete, Violated};
use selvedge_spec::interpret::Value;
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::Type;
use selvedge_trace::logs::{self, TraceOptions};
use serde_json::json;

/// The first instant of each log, in seconds since 1970.
const START: i128 = 1_900_000_000;

/// Checks a log. Each line has its second, and a record or the short form `Command ID outcome Event...`.
#[track_caller]
fn assert_traced(text: &str, lines: &[(i128, &str)], verdict: Verdict, words: &str) {
    assert_traced_with(text, TraceOptions::default(), lines, verdict, words);
}

#[track_caller]
fn assert_traced_with(text: &str, options: TraceOptions, lines: &[(i128, &str)], verdict: Verdict, words: &str) {
    let system = Declaration::parse("test.life", text, false).unwrap_or_else(|no| panic!("{}", no.message)).system;
    let instant = |second| wire::encode_value(&system, &Type::Timestamp, &Value::instant((START + second) * 1_000));
    let mut log = String::new();
    for (second, line) in lines {
        let mut record = match line.split(' ').collect::<Vec<_>>()[..] {
            ["row", id, until] => {
                let until = instant(until.parse().expect("a second"));
                json!({ "row": { "id": id, "gate": 1, "weight": 1, "until": until, "state": "Valid" } })
            }
            [command, id, outcome, ref rest @ ..] => {
                let mut reply = json!({ "command": command, "outcome": outcome });
                if let [name] = rest {
                    reply[if *name == "No" { "error" } else { "event" }] = json!({ *name: { "id": id } });
                }
                json!({ "command": { command: { "id": id } }, "reply": reply })
            }
            _ => panic!("`{line}` is too short"),
        };
        record["at"] = instant(*second);
        log.push_str(&format!("{record}\n"));
    }

    let traced = logs::trace(&system, log.as_bytes(), options).expect("the log can be read");
    let report = logs::text(&traced, "test", "log");
    let has_words = if words.is_empty() { !report.contains("left out") } else { report.contains(words) };
    assert!(traced.verdict() == verdict && has_words, "{verdict:?}, `{words}`:\n{report}{log}{text}");
}

/// A pass is valid for a minute.
fn passes(guard: &str, rule: &str) -> String {
    format!(
        "context gate.passes {{
            newtype Weight(Int in 0..=1);
            entity Pass {{ key id: Int; gate: Int; weight: Weight; until: Timestamp; states initial final Valid; }}
            error No {{ id: Int }}
            command Issue(id: Int) on Pass[id] {{
                full when {guard} => reject No;
                issued when absent => create, set {{ gate = 1, weight = 1, until = now + 1min }};
                known otherwise => keep;
            }}
            {rule}
        }}"
    )
}

#[test]
fn a_guard_that_searches_rows_by_the_clock_is_decided() {
    for guard in [
        "some p in Pass: p.until > now",
        "!(all p in Pass: p.id == input.id || now >= p.until)",
        "count(p in Pass: p.gate == 1 && p.until - now > 0s) >= 1",
        "sum(p.weight for p in Pass: p in Valid && now + 1s <= p.until) > 0",
        "some p in Pass: p.gate == 1 && (some q in Pass: q.id == p.id && now < q.until)",
        "some p in Pass: next(p.until, 1h) == p.until",
    ] {
        let text = passes(guard, "");
        let first = (0, "Issue 1 issued");
        assert_traced(&text, &[first, (59, "Issue 2 full No"), (60, "Issue 2 issued")], Holds, "");
        assert_traced(&text, &[first, (59, "Issue 2 issued")], Violated, "line 2 is unexplained");
        assert_traced(&text, &[first, (60, "Issue 2 full No")], Violated, "line 2 is unexplained");
        assert_traced(&text, &[(0, "row 1 60"), (70, "row 2 120")], Holds, "");
        assert_traced(&text, &[(0, "row 1 60"), (70, "row 2 119")], Violated, "line 2 is unexplained");
    }
}

#[test]
fn a_rule_that_searches_rows_by_the_clock_is_decided() {
    for rule in [
        "never two: sum(p.weight for p in Pass: p.until > now) > 1;",
        "always two: unique(p.gate for p in Pass: now < p.until);",
        "never two: some p in Pass: now < p.until && (some q in Pass: q.id != p.id && now < q.until);",
    ] {
        let text = passes("input.id < 0", rule);
        assert_traced(&text, &[(0, "Issue 1 issued"), (60, "Issue 2 issued")], Holds, "it reads `now`");
        assert_traced(&text, &[(0, "Issue 1 issued"), (59, "Issue 2 issued")], Violated, "line 2 breaks the rule");
    }
}

#[test]
fn the_last_rows_of_a_reordered_log_are_judged_at_its_latest_instant() {
    let options = TraceOptions { reordered: 1, ..TraceOptions::default() };
    for guard in ["input.id < 0", "some p in Pass: p.id > 9"] {
        let text = passes(guard, "never two: count(p in Pass: now < p.until) > 1;");
        for last in [[(60, "Issue 2 issued"), (59, "Issue 1 known")], [(59, "Issue 1 known"), (60, "Issue 2 issued")]] {
            assert_traced_with(&text, options, &[(0, "Issue 1 issued"), last[0], last[1]], Holds, "it reads `now`");
        }
    }
}

#[test]
fn a_timer_is_overdue_only_beyond_the_skews() {
    let text = "context kitchen.eggs {
        actor cook;
        entity Egg { key id: Int; done: Timestamp; states initial final Boiling; }
        command Boil(id: Int) on Egg[id] { put when absent => create, set { done = now + 100s }; known otherwise => keep; }
        command Lift(id: Int) on Egg[id] by cook due self.done { lifted otherwise => delete; }
        bound b { Egg: 1; Lift.delay: 10s; cook.skew: 5s; }
    }";
    let first = (0, "Boil 1 put");
    assert_traced(text, &[first, (115, "Boil 1 known")], Holds, "");
    assert_traced(text, &[first, (116, "Boil 1 known")], Violated, "at most 10s plus a skew of 5s");
    // The cook's own clock may be fast, too.
    assert_traced(text, &[first, (120, "Lift 1 lifted")], Holds, "");
    assert_traced(text, &[first, (121, "Lift 1 lifted")], Violated, "a timer is overdue");
}

/// A parcel announces itself twice, and a label and a van follow.
fn parcels(more: &str) -> String {
    format!(
        r#"#[allow(events_rebuild_rows, reason = "the events only notify")]
        context post.parcels {{
            entity Parcel {{ key id: Int; states initial final Here; }}
            entity Label {{ key id: Int; states initial final Printed; }}
            entity Van {{ key id: Int; states initial final Called; }}
            event Weighed {{ id: Int }}
            event Packed {{ id: Int }}
            event Sealed {{ id: Int }}
            error No {{ id: Int }}
            command Weigh(id: Int) on Parcel[id] {{ new when absent => create, emit Weighed; again otherwise => keep, emit Weighed; }}
            command Pack(id: Int) on Parcel[id] {{ packed when absent || present => keep, emit Packed; }}
            command Seal(id: Int) on Parcel[id] {{ sealed when absent || present => keep, emit Sealed; }}
            command Print(id: Int) on Label[id] from Weighed {{ printed when absent => create; known otherwise => keep; }}
            command Call(id: Int) on Van[id] from Packed {{
                early when Parcel[input.id] is none => reject No;
                called when absent => create;
                known otherwise => keep;
            }}
            {more}
            bound b {{ Parcel: 1; Label: 1; Van: 1; Print.delay: 30s; Call.delay: 10s; }}
        }}"#
    )
}

#[test]
fn a_message_is_overdue_after_its_delay() {
    let text = parcels("");
    let (weigh, pack) = ((0, "Weigh 1 new Weighed"), (1, "Pack 1 packed Packed"));
    assert_traced(&text, &[weigh, (30, "Print 1 printed"), (900, "Weigh 2 new Weighed")], Holds, "");
    assert_traced(&text, &[weigh, (31, "Print 1 printed")], Violated, "`Print` is overdue for Label 1");
    assert_traced(&text, &[weigh, (31, "Weigh 2 new Weighed")], Violated, "a message is overdue");
    // The second message of a row is owed only once the first is accepted.
    assert_traced(&text, &[weigh, pack, (25, "Print 1 printed"), (35, "Call 1 called")], Holds, "");
    assert_traced(&text, &[weigh, pack, (25, "Print 1 printed"), (36, "Call 1 called")], Violated, "waited for 11s");
}

#[test]
fn a_message_is_not_overdue_if_something_outside_the_log_excuses_it() {
    let (weigh, late) = ((1, "Weigh 1 new Weighed"), (900, "Print 1 printed"));
    let rejected = [(0, "Pack 1 packed Packed"), weigh, (899, "Call 1 called"), late];
    assert_traced(&parcels(""), &rejected, Holds, "may have been rejected");
    assert_traced(&parcels(""), &[weigh, (2, "Weigh 1 again Weighed"), late], Holds, "equal to another");

    let customs = parcels(
        "outside customs {
            entity Form { key id: Int; states initial final Filed; }
            command File(id: Int) on Form[id] from Sealed { filed when absent => create; known otherwise => keep; }
        }",
    );
    let customs = customs.replace("Van: 1;", "Van: 1; Form: 1;");
    let seal = (0, "Seal 1 sealed Sealed");
    assert_traced(&customs, &[seal, weigh, late], Holds, "a delivery which the log does not show");
    // Its delivery shows that nothing waits before it any more.
    let then = [seal, weigh, late, (901, "Pack 1 packed Packed"), (912, "Call 1 called")];
    assert_traced(&customs, &then, Violated, "`Call` is overdue");
}

#[test]
fn equal_messages_excuse_a_later_one_only_if_it_may_wait_behind_them() {
    let twice =
        [(0, "Weigh 1 new Weighed"), (1, "Weigh 1 again Weighed"), (2, "Print 1 printed"), (3, "Print 1 known")];
    let then_late = [&twice[..], &[(4, "Weigh 1 again Weighed"), (900, "Print 1 known")]].concat();
    assert_traced(&parcels(""), &then_late, Holds, "equal to another");

    let unordered = parcels("").replace("event Weighed", "event Weighed unordered");
    assert_traced(&unordered, &twice, Holds, "equal to another");
    assert_traced(&unordered, &then_late, Violated, "`Print` is overdue for Label 1");
}

#[test]
fn a_rejection_excuses_another_command_only_if_they_share_the_transaction() {
    let text = parcels(
        "command Load(id: Int) on Van[id] from Weighed { early when absent => reject No; loaded otherwise => keep; }",
    );
    let weigh = (0, "Weigh 1 new Weighed");
    let text = text.replace(
        "command Seal",
        "command Rent(id: Int) on Van[id] { rented when absent => create; known otherwise => keep; } command Seal",
    );
    let together = [weigh, (899, "Rent 1 rented"), (900, "Print 1 printed"), (900, "Load 1 loaded")];
    assert_traced(&text, &together, Holds, "may have been rejected");
    assert_traced(&text, &[weigh, (900, "Print 1 printed")], Violated, "`Print` is overdue");
}

#[test]
fn a_rule_that_reads_the_clock_is_evaluated_on_the_rows_that_wait() {
    let revoke = "command Revoke(id: Int) on Pass[id] { unknown when absent => keep; gone otherwise => delete; }
        command Sweep(id: Int) on Pass[id] {
            unknown when absent => keep;
            swept otherwise => set { gate = 2 }, also each p in Pass: p.id != input.id { delete };
        }";
    for rule in [
        "never old: some p in Pass: now > p.until + 2s;",
        "always old: all p in Pass: now <= p.until + 2s;",
        "never old: count(p in Pass: now > p.until + 2s) > 0;",
    ] {
        let text = passes("input.id < 0", &format!("{revoke} {rule}"));
        let issued = [(0, "Issue 1 issued"), (50, "Issue 2 issued")];
        // The row is changed by its own command, by that of another row, or not at all.
        for last in ["Revoke 1 gone", "Sweep 2 swept", "Revoke 2 gone"] {
            let with = |second| [issued[0], issued[1], (second, last)];
            assert_traced(&text, &with(62), Holds, "it reads `now`");
            assert_traced(&text, &with(63), Violated, "line 3 breaks the rule `old`");
        }

        // A missing line may have deleted the row in time.
        let gaps = TraceOptions { gaps: true, ..TraceOptions::default() };
        assert_traced_with(&text, gaps, &[issued[0], (63, "Revoke 1 gone")], Holds, "left out");
    }
}

#[test]
fn each_message_is_accepted_once_and_in_the_order_of_its_row() {
    let text = parcels("");
    let (weigh, pack) = ((0, "Weigh 1 new Weighed"), (0, "Pack 1 packed Packed"));
    let (print, call) = ((1, "Print 1 printed"), (1, "Call 1 called"));
    let (again, known) = ((1, "Weigh 1 again Weighed"), (1, "Print 1 known"));

    assert_traced(&text, &[weigh, pack, print, call], Holds, "");
    assert_traced(&text, &[weigh, pack, call, print], Violated, "line 3 `Call` for Van 1 comes before `Print`");
    assert_traced(
        &text,
        &[weigh, print, known],
        Violated,
        "line 3 `Print` for Label 1 accepts a message that does not",
    );
    assert_traced(&text, &[print], Violated, "a message is delivered out of turn");

    // Rows have no order among them, and an equal message may follow one that was accepted.
    assert_traced(&text, &[weigh, (0, "Weigh 2 new Weighed"), (1, "Print 2 printed"), print], Holds, "");
    assert_traced(&text, &[weigh, print, again, known], Holds, "");

    // Equal messages that wait together are still counted.
    assert_traced(&text, &[weigh, again, print, known], Holds, "left out: the order of the messages");
    assert_traced(&text, &[weigh, again, print, known, known], Violated, "at line 5");

    let midway = TraceOptions { midway: true, ..TraceOptions::default() };
    assert_traced_with(&text, midway, &[print, known], Holds, "the order of the messages");
}

#[test]
fn a_rule_over_several_rows_does_not_see_the_rows_within_a_transaction() {
    let text = parcels(
        "command Load(id: Int) on Van[id] from Weighed { loaded when absent => create; known otherwise => keep; }
        always paired: all l in Label: Van[l.id] is some;
        never crowded: count(v in Van: v.id > 0) > 1;",
    );
    let (weigh, print, load) = ((0, "Weigh 1 new Weighed"), (1, "Print 1 printed"), (1, "Load 1 loaded"));
    let other = (1, "Weigh 2 new Weighed");

    assert_traced(&text, &[weigh, print, load], Holds, "");
    assert_traced(&text, &[weigh, print, other, load], Incomplete, "line 2 breaks it while only some commands");
    assert_traced(&text, &[weigh, print], Incomplete, "incomplete: rule `paired`");

    let both = [weigh, print, load, other, (1, "Load 2 loaded"), (1, "Print 2 printed")];
    assert_traced(&text, &both, Violated, "line 6 breaks the rule `crowded`");
}
