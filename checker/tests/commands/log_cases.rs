//! `selvedge trace`: small logs of systems whose rows are related, unknown or out of order.

use crate::commands::support::{Ran, Scratch, run_with};

/// Creating a `B` moves every `A` out.
const ALSO: &str = "context min.also {
    entity A { key a: Int; states initial In, final Out; move go: In -> Out; }
    entity B { key b: Int; states initial final There; }
    command MakeA(a: Int) on A[a] { made when absent => create; stays otherwise => keep; }
    command MakeB(b: Int) on B[b] { stays when present => keep; made otherwise => create, also each a in A: a in In { move go }; }
}";

/// A crate is packed only if there is an item of its batch.
const BATCH: &str = "context min.batch {
    error No { c: Int }
    entity I { key i: Int; batch: Int; states initial final Made; }
    entity C { key c: Int; states initial final Packed; }
    command Make(i: Int, batch: Int) on I[i] { made when absent => create, set { batch }; stays otherwise => keep; }
    command Pack(c: Int, batch: Int) on C[c] {
        stays when present => keep; no when count(i in I: i.batch == input.batch) < 1 => reject No; packed otherwise => create;
    }
}";

const ORDER: &str = "context min.pay {
    entity O { key o: Int; states initial Pending, Paid, final Failed; move pay: Pending -> Paid; move fail: {Pending, Paid} -> Failed; }
    command Hook(o: Int, ok: Bool) on O[o] {
        placed when absent => create; failed when !input.ok && in {Pending, Paid} => move fail; paid when in Pending => move pay; stays otherwise => keep;
    }
    never downgraded: step of O: before in Paid && after in Failed;
    /// Somebody has paid.
    hazard paid: some o in O: o in Paid;
}";

const DOOR: &str = "context min.door {
    error No { d: Int }
    entity D { key d: Int; states initial final There; }
    command Hang(d: Int) on D[d] { hung when absent => create; again otherwise => keep; }
    command Take(d: Int) on D[d] { none when absent => reject No; taken otherwise => delete; }
}";

#[track_caller]
pub(super) fn assert_exit(declaration: &str, lines: &[&str], arguments: &[&str], exit: i32) -> String {
    let scratch = Scratch::new("log");
    let file = scratch.file("small.life", declaration);
    let command = [&["trace", &file, "-"], arguments].concat();
    let Ran { exit: found, out, .. } = run_with(&command, &(lines.join("\n") + "\n"));
    assert_eq!(found, exit, "{lines:#?}\n{out}");
    out
}

#[test]
fn a_step_that_changes_several_rows_is_taken_as_a_whole() {
    let [inside, outside] = ["In", "Out"].map(|state| format!(r#"{{"entity":"A","row":{{"a":1,"state":"{state}"}}}}"#));
    let made = r#"{"entity":"B","row":{"b":1,"state":"There"}}"#;
    assert!(!assert_exit(ALSO, &[&inside, made, &outside], &[], 0).contains("the last step"));
    assert!(assert_exit(ALSO, &[&inside, made], &[], 0).contains("left out: the last step"));
    assert_exit(ALSO, &[&inside, &outside, made], &[], 0);
    assert_exit(ALSO, &[&inside, made, &inside], &[], 1);
}

#[test]
fn inputs_are_sought_among_the_values_of_all_rows() {
    let item = r#"{"entity":"I","row":{"i":1,"batch":70,"state":"Made"}}"#;
    let packed = r#"{"entity":"C","row":{"c":1,"state":"Packed"}}"#;
    assert_exit(BATCH, &[item, packed], &[], 0);
    assert_exit(BATCH, &[packed, item], &[], 1);
}

#[test]
fn rows_that_no_line_has_shown_are_unknown_and_not_absent() {
    let packed = r#"{"command":{"Pack":{"c":1,"batch":70}},"reply":{"command":"Pack","outcome":"packed"}}"#;
    assert_exit(BATCH, &[packed], &["--midway"], 0);
    assert_exit(BATCH, &[packed], &[], 1);
}

#[test]
fn an_order_that_explains_all_lines_is_found() {
    let line = |command: &str, outcome: &str| {
        format!(r#"{{"command":{{"{command}":{{"d":1}}}},"reply":{{"command":"{command}","outcome":"{outcome}"}}}}"#)
    };
    let [hung, taken, again] = [line("Hang", "hung"), line("Take", "taken"), line("Hang", "again")];
    assert_exit(DOOR, &[&hung, &taken, &again], &["--reordered", "1"], 0);
    assert_exit(DOOR, &[&hung, &taken, &again], &[], 1);
    assert_exit(DOOR, &[&taken, &again, &hung], &["--reordered", "1"], 1);
    assert_exit(DOOR, &[&taken, &again, &hung], &["--reordered", "2"], 0);
}

/// Two rows with one `uid` have no deletion between them.
#[test]
fn a_deletion_hides_no_step_back() {
    let row = |state: &str, uid: &str| format!(r#"{{"row":{{"o":1,"state":"{state}"}},"uid":"{uid}"}}"#);
    let declaration = ORDER.replace("stays otherwise", "gone when in Failed => delete; stays otherwise");
    assert_exit(
        &declaration,
        &[&row("Pending", "a"), &row("Failed", "a"), &row("Pending", "a")],
        &["--coalesced", "3"],
        1,
    );
    assert_exit(
        &declaration,
        &[&row("Pending", "a"), &row("Failed", "a"), &row("Pending", "b")],
        &["--coalesced", "3"],
        0,
    );
}

#[test]
fn declared_rules_are_judged() {
    let hook = |ok: bool| format!(r#"{{"command":{{"Hook":{{"o":1,"ok":{ok}}}}}}}"#);
    let [paid, failed] = [hook(true), hook(false)];
    let out = assert_exit(ORDER, &[&paid, &paid, &failed], &[], 1);
    assert!(out.contains("line 2 meets the hazard `paid`\n  line 3 breaks the rule `downgraded`"), "{out}");
    assert_exit(ORDER, &[&paid, &paid], &[], 0);
}

const BANK: &str = "context min.bank {
    newtype Money(Int in 0..=1000000);
    error No { a: Int }
    entity Account { key a: Int; balance: Money; note: String?; states initial final Open; }
    entity Receipt { key r: Int; amount: Money; states initial final Issued; }
    command Start(a: Int, balance: Money, note: String?) on Account[a] {
        started when absent => create, set { balance, note }; stays otherwise => keep;
    }
    command Draw(a: Int, r: Int, amount: Money) on Account[a] {
        none when absent => reject No;
        used when Receipt[input.r] is some => reject No;
        much when input.amount > self.balance || input.amount > 500 => reject No;
        drawn otherwise => set { balance = self.balance - input.amount }, also Receipt[input.r] { create, set { amount } };
    }
}";

#[test]
fn the_rows_of_one_step_agree_on_its_input() {
    let account = |balance| format!(r#"{{"entity":"Account","row":{{"a":1,"balance":{balance},"state":"Open"}}}}"#);
    let receipt = |amount| format!(r#"{{"entity":"Receipt","row":{{"r":77,"amount":{amount},"state":"Issued"}}}}"#);
    assert_exit(BANK, &[&account(900), &account(777), &receipt(123)], &[], 0);
    assert_exit(BANK, &[&account(900), &receipt(123), &account(777)], &[], 0);
    assert_exit(BANK, &[&account(900), &account(777), &receipt(124)], &[], 1);
    assert_exit(BANK, &[&account(900), &account(399)], &[], 1);
    let without_receipt = [&*account(900), &account(777), &account(700)];
    assert!(assert_exit(BANK, &without_receipt, &[], 1).contains("(Draw.drawn) changes further rows"));
    assert_exit(BANK, &without_receipt, &["--gaps"], 0);
    assert_exit(BANK, &[&account(900), &account(100)], &["--coalesced", "2"], 0);
}

#[test]
fn a_search_that_is_not_complete_accuses_no_line() {
    let squares = "context min.squares {
        newtype Side(Int in 0..=1000000);
        entity S { key s: Int; area: Int; states initial final Cut; }
        command Make(s: Int, side: Side) on S[s] {
            made when absent => create, set { area = Int(input.side) * Int(input.side) }; stays otherwise => keep;
        }
    }";
    let out = assert_exit(squares, &[r#"{"row":{"s":1,"area":15129,"state":"Cut"}}"#], &[], 4);
    assert!(out.contains("line 1: incomplete"), "{out}");
}

#[test]
fn a_command_of_unknown_effect_was_executed_once_or_not_at_all() {
    let sent = r#"{"command":{"Hook":{"o":1,"ok":true}},"effect":"unknown"}"#;
    assert_exit(ORDER, &[sent, r#"{"deleted":1}"#], &[], 0);
    assert_exit(ORDER, &[sent, r#"{"row":{"o":1,"state":"Pending"}}"#], &[], 0);
    assert_exit(ORDER, &[sent, r#"{"row":{"o":1,"state":"Paid"}}"#], &[], 1);
    assert_exit(ORDER, &[sent, &sent.replace("unknown", "maybe")], &[], 4);
}

#[test]
fn a_hazard_is_not_reported_if_an_unreadable_line_may_have_avoided_it() {
    let lamp = "context min.lamp {
        entity L { key l: Int; level: Int; states initial final There; }
        command Make(l: Int, level: Int) on L[l] { made when absent => create, set { level }; again otherwise => keep; }
        /// A lamp is bright.
        hazard bright: some x in L: x.level == 1;
    }";
    let exists = r#"{"command":{"Make":{"l":1,"level":0}},"reply":{"command":"Make","outcome":"again"}}"#;
    let sent = r#"{"command":{"Make":{"l":1,"level":1}},"effect":"unknown"}"#;
    let shown = r#"{"row":{"l":1,"level":1,"state":"There"}}"#;
    let is_met = |lines: &[&str], exit| assert_exit(lamp, lines, &["--reordered", "2"], exit).contains("`bright`");

    assert!(is_met(&[exists, sent], 0));
    assert!(!is_met(&[exists, "{\"a", sent], 4));
    assert!(is_met(&[shown, "{\"a"], 4));
}

#[test]
fn only_a_line_that_is_certainly_earlier_limits_the_time_of_a_reordered_step() {
    let lease = "context min.lease {
        entity L {
            key l: Int; until: Timestamp;
            states initial Open, Held, final Freed; move hold: Open -> Held; move free: Held -> Freed;
        }
        command Next(l: Int) on L[l] {
            made when absent => create, set { until = now };
            held when in Open => move hold, set { until = now + 10s };
            freed when in Held => move free;
            stays otherwise => keep;
        }
    }";
    let line = |at: u8, state: &str, until: u8| {
        let [at, until] = [at, until].map(|second| format!("2026-03-04T10:00:{second:02}Z"));
        format!(r#"{{"at":"{at}","row":{{"l":1,"until":"{until}","state":"{state}"}}}}"#)
    };

    // The row is open at second 10. So it can be held until 25, but not until 15.
    for (freed_at, held_at, tolerance) in [(30, 30, "0s"), (31, 30, "0s"), (30, 31, "2s")] {
        let options = ["--reordered", "1", "--tolerance", tolerance];
        let log = |until| [line(10, "Open", 10), line(freed_at, "Freed", until), line(held_at, "Held", until)];
        assert_exit(lease, &[&log(25).join("\n")], &options, 0);
        assert_exit(lease, &[&log(15).join("\n")], &options, 1);
    }
}

#[test]
fn rules_are_judged_in_the_middle_of_a_log_and_among_many_rows() {
    let row = |key: usize, state: &str| format!(r#"{{"row":{{"o":{key},"state":"{state}"}}}}"#);
    let many: Vec<String> = (0..2_000).map(|key| row(key, "Pending")).collect();
    for options in [&[][..], &["--midway"], &["--reordered", "3"]] {
        let out = assert_exit(ORDER, &[&many.join("\n"), &row(7, "Paid"), &row(7, "Failed")], options, 1);
        assert!(out.contains("line 2001 meets the hazard `paid`\n  line 2002 breaks the rule `downgraded`"), "{out}");
    }
}

#[test]
fn logs_of_other_languages_are_read_with_one_notice() {
    let start = r#"{"requestId":7,"row":null,"command":{"Start":{"a":1.0,"balance":9e2,"note":null}},
        "reply":{"command":"Start","outcome":"started","error":null}}"#;
    let row = r#"{"row":{"a":1,"balance":900.0,"etag":"],","state":"Open"},"entity":"Account"}"#;
    let array = |row: &str, exit| assert_exit(BANK, &["[", start, ",", row, "]"], &[], exit);
    let notice = "passed over: unknown keys `etag`, `requestId`; `null` for absent values; integers written like `1.0`";
    assert_eq!(array(row, 0).matches(notice).count(), 1);
    assert!(array(&row.replace("900.0", "901.0"), 1).contains("line 2 is unexplained"));
    for wrong in ["1.5", "null", "9007199254740993.0", "1,\"a\":1", "null,\"a\":1"] {
        array(&row.replace("\"a\":1", &format!("\"a\":{wrong}")), 4);
    }
}
