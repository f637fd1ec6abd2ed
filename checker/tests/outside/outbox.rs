//! The outbox in a check: one queue for each row, and one transaction for the commands of an event.

use super::comparison::agrees_with_queues;
use super::report;
use crate::plan::{planned, without_solver};
use crate::time::edited;
use crate::unbounded::support::{rule, shown};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict::{self, Holds, Incomplete, Violated};

/// Asserts the verdicts of some rules. A complete check must also agree with the explicit queues.
#[track_caller]
fn expect(text: &str, verdicts: &[(&str, Verdict)]) -> Report {
    let report = report(text);
    for (name, verdict) in verdicts {
        assert_eq!(rule(&report, name).verdict, *verdict, "{name} in {}", shown(&report));
    }

    if report.incomplete.is_none() {
        agrees_with_queues(&report);
    }
    report
}

/// A pupil is enrolled and then examined. A mark needs a seat.
const SCHOOL: &str = "context school.exams {
    entity Pupil { key id: Int; states initial New, final Sat; move sit: New -> Sat; }
    entity Seat { key id: Int; states initial final Given; }
    entity Mark { key id: Int; states initial final Given; }
    event Seated { id: Int }
    event Marked { id: Int }
    error NoSeat {}
    command Enrol(id: Int) on Pupil[id] {
        new when absent => create, emit Seated;
        sat when in New => move sit, emit Marked;
        done otherwise => keep;
    }
    command Give(id: Int) on Seat[id] from Seated { given when absent => create; twice otherwise => delete; }
    command Grade(id: Int) on Mark[id] from Marked {
        early when Seat[input.id] is none => reject NoSeat;
        given when absent => create;
        twice otherwise => keep;
    }
    bound one { Pupil: 1; Seat: 1; Mark: 1; }
    always seated: all m in Mark: Seat[m.id] is some;
    eventually marked: all p in Pupil: p in Sat leads to Mark[p.id] is some;
}";

#[test]
fn the_events_of_a_row_take_effect_once_and_in_one_order() {
    // The outcomes for repeats and for an early message are never reached, which is no fault.
    assert_eq!(expect(SCHOOL, &[("seated", Holds), ("marked", Holds)]).verdict, Holds);

    for (first, second) in [("emit Marked", ", emit Seated"), ("emit Marked, emit Seated", "")] {
        let text = edited(
            &edited(SCHOOL, "sit, emit Marked", &format!("sit{second}")),
            "create, emit Seated",
            &format!("create, {first}"),
        );
        let report = expect(&text, &[("seated", Verdict::Vacuous), ("marked", Violated)]);

        let waits =
            "the message `Marked` waits, because Grade(id: 1) rejects it with `NoSeat`, and it holds back `Seated`";
        assert!(rule(&report, "marked").detail.starts_with(waits), "{}", shown(&report));
    }
}

#[test]
fn an_unordered_message_neither_waits_for_others_nor_holds_them_back() {
    let blocked =
        edited(&edited(SCHOOL, "sit, emit Marked", "sit, emit Seated"), "create, emit Seated", "create, emit Marked");
    for event in ["event Marked", "event Seated"] {
        let text = edited(&blocked, event, &format!("{event} unordered"));
        expect(&text, &[("seated", Holds), ("marked", Holds)]);

        // This design relies on the order.
        let trusting = edited(SCHOOL, "early when Seat[input.id] is none => reject NoSeat;", "");
        let trusting = edited(&trusting, "error NoSeat {}", "");
        expect(&trusting, &[("seated", Holds)]);
        expect(&edited(&trusting, event, &format!("{event} unordered")), &[("seated", Violated)]);
    }
}

#[test]
fn the_event_of_an_also_is_in_the_queue_of_its_own_row() {
    let text = edited(SCHOOL, "create, emit Seated", "create, emit Marked");
    let text = edited(
        &text,
        "sat when in New => move sit, emit Marked",
        "sat when in New && Desk[input.id] is none => move sit, also Desk[input.id] { create, emit Seated { id = input.id } }",
    );
    let text =
        edited(&text, "error NoSeat {}", "error NoSeat {} entity Desk { key id: Int; states initial final Taken; }");
    expect(&edited(&text, "Pupil: 1;", "Pupil: 1; Desk: 1;"), &[("marked", Holds)]);
}

/// A hire takes a deposit and hands out a key, which needs a licence.
const HIRE: &str = "context cars.hire {
    entity Hire { key id: Int; at: Timestamp; states initial final Signed; }
    entity Licence { key id: Int; states initial final Shown; }
    entity Deposit { key id: Int; states initial final Taken; }
    entity Key { key id: Int; states initial final Out; }
    event Signed { id: Int }
    error NotYet {}
    command Sign(id: Int) on Hire[id] { signed when absent => create, set { at = now }, emit Signed; known otherwise => keep; }
    command Show(id: Int) on Licence[id] { shown when absent => create; known otherwise => keep; }
    command Hand(id: Int) on Key[id] from Signed {
        early when Licence[input.id] is none => reject NotYet;
        out when absent => create;
        known otherwise => keep;
    }
    command Take(id: Int) on Deposit[id] from Signed { taken when absent => create; known otherwise => keep; }
    bound one { Hire: 1; Licence: 1; Deposit: 1; Key: 1; Take.delay: 2ms; }
    always together: count(d in Deposit) == count(k in Key);
    never late: some h in Hire: Deposit[h.id] is none && now > h.at + 2ms;
    eventually taken: all h in Hire: h in Signed leads to Deposit[h.id] is some;
    eventually shown under fair Show: all h in Hire: h in Signed leads to Deposit[h.id] is some;
}";

#[test]
fn a_rejection_rolls_back_the_other_commands_of_its_event() {
    let report = expect(HIRE, &[("together", Holds), ("late", Violated), ("taken", Violated), ("shown", Holds)]);
    for words in
        ["rejects it with `NotYet`, which rolls back `Take`", "once, in the order of its row, together with Take"]
    {
        assert!(shown(&report).split_whitespace().collect::<Vec<_>>().join(" ").contains(words), "{}", shown(&report));
    }
}

#[test]
fn a_rule_that_can_be_a_constraint_holds_after_each_command_of_a_transaction() {
    let text = "context hall.doors {
        entity Door { key id: Int; locked: Bool; states initial Open, final Shut; move shut: Open -> Shut; }
        event Left { id: Int }
        command Hang(id: Int) on Door[id] { hung when absent => create, set { locked = false }, emit Left; known otherwise => keep; }
        command Lock(id: Int) on Door[id] from Left { unknown when absent => keep; locked otherwise => set { locked = true }; }
        command Shut(id: Int) on Door[id] from Left { shut when in Open => move shut; known when absent || present => keep; }
        bound one { Door: 1; }
        always shut_first: all d in Door: d.locked implies d in Shut;
        never locked_open: some d in Door: d in Open && d.locked;
        always locked_first: all d in Door: d in Shut implies d.locked;
        always counted: count(d in Door: d.locked) == count(d in Door: d in Shut);
    }";
    expect(text, &[("shut_first", Violated), ("locked_open", Violated), ("locked_first", Holds), ("counted", Holds)]);
}

#[test]
fn a_command_can_wait_for_a_later_one_of_the_same_event() {
    let text = edited(HIRE, "Licence[input.id] is none", "Deposit[input.id] is none");
    expect(&text, &[("together", Holds), ("late", Holds), ("taken", Holds)]);

    let each_other =
        edited(&text, "taken when absent", "early when Key[input.id] is none => reject NotYet; taken when absent");
    expect(&each_other, &[("taken", Violated)]);
}

#[test]
fn a_rollback_that_depends_on_the_undone_steps_gives_no_verdict() {
    let text = edited(HIRE, "Licence[input.id] is none", "Deposit[input.id] is none || Licence[input.id] is none");
    let report = expect(&text, &[("together", Incomplete), ("late", Incomplete), ("taken", Incomplete)]);
    assert!(
        report.incomplete.is_some_and(|said| said.contains("`Hand` can reject a message that `Take` has accepted"))
    );

    // The remedy that the report names.
    let split =
        edited(HIRE, "out when absent", "unpaid when Deposit[input.id] is none => reject NotYet; out when absent");
    expect(&split, &[("together", Holds), ("taken", Violated), ("shown", Holds)]);
}

#[test]
fn a_step_that_is_rolled_back_breaks_no_rule() {
    let text = "context cars.keys {
        entity Car { key id: Int; states initial Parked, final Out; move leave: Parked -> Out; }
        entity Bill { key id: Int; states initial final Sent; }
        event Booked { id: Int }
        error Gone {}
        command Book(id: Int) on Car[id] { booked when absent => create, emit Booked; known otherwise => keep; }
        command Hand(id: Int) on Car[id] from Booked { out when in Parked => move leave; no when absent || present => keep; }
        command Send(id: Int) on Bill[id] from Booked { sent when absent && Car[input.id] in Out => create; no otherwise => reject Gone; }
        bound one { Car: 1; Bill: 1; }
        never handed: step of Car by Hand.out: after in Out;
    }";
    expect(text, &[("handed", Violated)]);
    expect(&edited(text, "Car[input.id] in Out", "Car[input.id] in Parked"), &[("handed", Incomplete)]);
}

#[test]
fn a_step_with_a_wrong_clock_that_is_rolled_back_breaks_no_rule() {
    let text = "context cars.keys {
        actor clerk;
        entity Car { key id: Int; at: Timestamp; states initial Parked, final Out; move leave: Parked -> Out; }
        entity Bill { key id: Int; states initial final Sent; }
        event Booked { id: Int }
        error Gone {}
        command Book(id: Int) on Car[id] { booked when absent => create, set { at = now }, emit Booked; known otherwise => keep; }
        command Hand(id: Int) on Car[id] by clerk from Booked { out when in Parked && now < self.at => move leave; no when absent || present => keep; }
        command Send(id: Int) on Bill[id] from Booked { sent when absent && Car[input.id] in Parked => create; no otherwise => reject Gone; }
        bound one { Car: 1; Bill: 1; clerk.skew: 3s; }
        never handed: step of Car by Hand.out: after in Out;
    }";
    expect(text, &[("handed", Incomplete)]);
}

#[test]
fn endless_transactions_do_not_excuse_a_fair_command() {
    let text = "context clock.chimes {
    entity Bell { key id: Int; at: Timestamp; states initial Still, Ringing; move ring: Still -> Ringing; move rest: Ringing -> Still; }
    entity Door { key id: Int; states initial final Open; }
    event Rung { id: Int }
    command Ring(id: Int) on Bell[id] {
        hung when absent => create, set { at = now };
        rung when in Still => move ring, emit Rung;
        busy otherwise => keep;
    }
    command Hear(id: Int) on Bell[id] from Rung { heard when absent || present => keep; }
    command Rest(id: Int) on Bell[id] from Rung { rested when in Ringing => move rest; no when absent || present => keep; }
    command Open(id: Int) on Door[id] { opened when absent => create; known otherwise => keep; }
    bound one { Bell: 1; Door: 1; Rest.messages: 1; Hear.messages: 1; }
    eventually opens under fair Open: all b in Bell: b in Ringing leads to Door[1] is some;
}";
    for text in [text.to_owned(), edited(&edited(text, ", set { at = now }", ""), "at: Timestamp;", "")] {
        expect(&text, &[("opens", Holds)]);
    }
}

/// The fault lies too deep for a derived bound, and the second command of the transaction undoes it.
#[test]
fn a_run_breaks_a_constraint_within_a_transaction_but_no_other_rule() {
    let text = "context bank.sweeps {
    newtype Count(Int in 0..=100000);
    entity Account { key id: Int; balance: Int; sweeps: Count; states initial final Open; }
    event Swept { id: Int }
    command Open(id: Int) on Account[id] { opened when absent => create, set { balance = 3, sweeps = 0 }; known otherwise => keep; }
    command Sweep(id: Int) on Account[id] {
        idle when absent || self.sweeps == 100000 => keep;
        swept otherwise => set { sweeps = self.sweeps + 1 }, emit Swept;
    }
    command Take(id: Int) on Account[id] from Swept { idle when absent || self.sweeps < 40 => keep; taken otherwise => set { balance = -2 }; }
    command Give(id: Int) on Account[id] from Swept { idle when absent => keep; given otherwise => set { balance = 3 }; }
    always constraint: all a in Account: a.balance >= 0;
    always no_constraint: count(a in Account: a.balance < 0) == 0;
}";
    let report = planned(text, &without_solver());
    assert_eq!(rule(&report, "constraint").verdict, Violated, "{}", shown(&report));
    assert_ne!(rule(&report, "no_constraint").verdict, Violated, "{}", shown(&report));
}

/// A parcel is announced to a carrier and noted in a ledger. Then it is closed.
const POST: &str = "context post.parcels {
    entity Parcel { key id: Int; at: Timestamp; states initial Sent, final Closed; move close: Sent -> Closed; }
    entity Entry { key id: Int; states initial final Noted; }
    event Posted { id: Int }
    event Ended { id: Int }
    command Post(id: Int) on Parcel[id] { sent when absent => create, set { at = now }, emit Posted, emit Ended; known otherwise => keep; }
    command Note(id: Int) on Entry[id] from Posted { noted when absent => create; known otherwise => keep; }
    command Close(id: Int) on Parcel[id] from Ended { closed when in Sent => move close; no when absent || present => keep; }
    outside carrier {
        entity Label { key id: Int; states initial final Printed; }
        error Duplicate {}
        command Print(id: Int) on Label[id] from Posted {
            never when input.id < 0 => reject Duplicate;
            printed when absent => create;
            known otherwise => keep;
        }
    }
    bound one { Parcel: 1; Entry: 1; Label: 1; Print.delay: 1ms; Note.delay: 1ms; Close.delay: 1ms; }
    always printed: all e in Entry: Label[e.id] is some;
    never slow: some p in Parcel: p in Sent && now > p.at + 3ms;
    never hasty: some p in Parcel: p in Sent && now > p.at + 2ms;
    eventually closed: all p in Parcel: p in Sent leads to p in Closed;
}";

#[test]
fn the_delay_of_a_message_starts_when_nothing_holds_it_back() {
    expect(POST, &[("printed", Holds), ("slow", Holds), ("hasty", Violated), ("closed", Holds)]);
    expect(&edited(POST, "Print.delay: 1ms;", ""), &[("slow", Violated), ("closed", Holds)]);
}

#[test]
fn an_outside_command_that_rejects_a_repeat_can_block_its_row() {
    let text = edited(POST, "known otherwise => keep;\n        }", "known otherwise => reject Duplicate;\n        }");
    let report = expect(&text, &[("printed", Holds), ("slow", Violated), ("closed", Violated)]);
    assert!(shown(&report).contains("Print(id: 1) from Posted, but its answer is lost"), "{}", shown(&report));
}

#[test]
fn copies_are_counted_and_a_path_that_guesses_their_number_is_no_violation() {
    let tally = |sent: u8, room: u8, rule: &str| {
        format!(
            "context farm.tally {{
    newtype Count(Int in 0..=9);
    entity Gate {{ key id: Int; passed: Count; counted: Count; states initial final Open; }}
    event Passed {{ id: Int }}
    command Pass(id: Int) on Gate[id] {{
        built when absent => create, set {{ passed = 0, counted = 0 }};
        passed when self.passed < {sent} => set {{ passed = self.passed + 1 }}, emit Passed;
        shut otherwise => keep;
    }}
    command Add(id: Int) on Gate[id] from Passed {{ none when absent => keep; added otherwise => set {{ counted = min(self.counted + 1, 9) }}; }}
    bound one {{ Gate: 1; Add.messages: {room}; }}
    {rule};
}}"
        )
    };
    let exact = "always r: all g in Gate: g.counted <= g.passed";
    let all = "eventually r: all g in Gate: g.passed == 4 leads to g.counted >= 4";

    expect(&tally(4, 4, exact), &[("r", Holds)]);
    expect(&tally(4, 4, all), &[("r", Holds)]);
    expect(&tally(4, 1, "never r: some g in Gate: g.passed == 2 && g.counted == 1"), &[("r", Violated)]);
    for rule in [exact, all] {
        let report = expect(&tally(4, 2, rule), &[("r", Incomplete)]);
        assert!(report.incomplete.is_some_and(|said| said.contains("raise `Add.messages`")));
    }
}

#[test]
fn a_design_that_waits_for_each_answer_sends_for_ever_in_one_slot() {
    let text = "context lamps.mirror {
    entity Switch { key id: Int; on: Bool; states initial Idle, Busy; move send: Idle -> Busy; move done: Busy -> Idle; }
    entity Lamp { key id: Int; on: Bool; states initial final Hung; }
    event Flipped { id: Int, on: Bool }
    command Flip(id: Int, on: Bool) on Switch[id] {
        made when absent => create, set { on = false };
        flipped when in Idle => move send, set { on }, emit Flipped;
        busy otherwise => keep;
    }
    command Light(id: Int, on: Bool) on Lamp[id] from Flipped { hung when absent => create, set { on }; lit otherwise => set { on }; }
    command Done(id: Int) on Switch[id] from Flipped { done when in Busy => move done; no when absent || present => keep; }
    bound one { Switch: 1; Lamp: 1; Light.messages: 1; Done.messages: 1; }
    always agree: all l in Lamp: Switch[l.id] in Idle implies Switch[l.id].on == l.on;
}";
    expect(text, &[("agree", Holds)]);
}

#[test]
fn a_row_that_sends_for_ever_gets_the_verdicts_that_need_no_order() {
    let text = |rule: &str| {
        format!(
            "context river.gauge {{
    entity Gauge {{ key id: Int; high: Bool; states initial final Placed; }}
    entity Board {{ key id: Int; high: Bool; states initial final Hung; }}
    event Changed {{ id: Int, high: Bool }}
    command Turn(id: Int) on Gauge[id] {{
        placed when absent => create, set {{ high = false }}, emit Changed {{ high = false }};
        fell when self.high => set {{ high = false }}, emit Changed {{ high = false }};
        rose otherwise => set {{ high = true }}, emit Changed {{ high = true }};
    }}
    command Show(id: Int, high: Bool) on Board[id] from Changed {{ hung when absent => create, set {{ high }}; shown otherwise => set {{ high }}; }}
    bound one {{ Gauge: 1; Board: 1; Show.messages: 2; }}
    {rule};
}}"
        )
    };

    expect(&text("always r: all b in Board: Gauge[b.id] is some"), &[("r", Holds)]);
    expect(&text("always r: all b in Board: Gauge[b.id] is some && Gauge[b.id].high == b.high"), &[("r", Violated)]);
    for rule in [
        "always r: step of Board by Show: before.high != after.high",
        "eventually r: all g in Gauge: g in Placed leads to Board[g.id] is some",
    ] {
        let report = expect(&text(rule), &[("r", Incomplete)]);
        assert!(report.incomplete.is_some_and(|said| said.contains("forgets their order and number")));
    }
}

#[test]
fn a_merged_message_leaves_no_gap_before_the_next_of_its_step() {
    let text = edited(SCHOOL, "sit, emit Marked", "sit, emit Seated, emit Marked");
    let text = edited(
        &edited(&text, "create, emit Seated", "create, emit Seated, emit Noted"),
        "twice otherwise => delete",
        "twice otherwise => keep",
    );
    let text = edited(&text, "error NoSeat {}", "error NoSeat {} event Noted { id: Int }");
    let note = "command Note(id: Int) on Pupil[id] from Noted { noted when absent || present => keep; } bound one { Give.messages: 1;";
    let text = edited(&text, "bound one {", note);

    // Only a pupil who sits before a seat is given can be marked in this design, and that needs the merge.
    let text = edited(&text, "sat when in New", "sat when in New && Seat[input.id] is none");
    let text = edited(
        &text,
        "eventually marked: all p in Pupil: p in Sat leads to Mark[p.id] is some;",
        "never marked: Mark[1] is some;",
    );
    expect(&text, &[("marked", Incomplete)]);
    expect(&edited(&text, "Give.messages: 1;", ""), &[("marked", Violated)]);
}
