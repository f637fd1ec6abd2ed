//! `selvedge trace` on dates, ties and unsorted exports, and on the logs of machines.

use super::log_cases::assert_exit;
use super::log_histories::{ORDERS, assert_followed};
use serde_json::json;

const MACHINE: &str = "machine Order { key id: Int; states initial Placed, Paid, final Shipped; pay: Placed -> Paid; ship: Paid -> Shipped; }";

#[test]
fn dates_give_the_order_of_an_export() {
    for form in ["2026-01-DD", "DD.1.2026", "1/DD/2026", "DD-Jan-2026", "\"January DD, 2026\"", "202601DD"] {
        let log = |lines: [(&str, &str); 3]| {
            let lines = lines.map(|(state, day)| format!("\n1,{state},{}", form.replace("DD", day)));
            format!("order_id,status,changed_on{}", lines.concat())
        };
        assert_followed(MACHINE, &log([("placed", "13"), ("paid", "19"), ("shipped", "14")]), &[], 1, "line 4 is un");
        assert_followed(MACHINE, &log([("placed", "13"), ("shipped", "19"), ("paid", "14")]), &[], 0, "--sort");
        assert_followed(MACHINE, &log([("shipped", "19"), ("paid", "14"), ("placed", "13")]), &[], 0, "--newest-first");
    }
}

#[test]
fn an_unclear_date_is_not_guessed() {
    let log = "id,state,changed_on\n1,placed,02/03/2026\n1,paid,03/02/2026";
    assert!(assert_exit(MACHINE, &[log], &[], 4).contains("--column at=changed_on"));
    assert_followed(MACHINE, log, &[], 2, "the day or the month");
    assert_followed(MACHINE, log, &["--date-order", "mdy"], 0, "explained");
    assert_followed(MACHINE, &log.replace("2026", "26"), &[], 4, "cannot be read");
    assert_followed(MACHINE, "id,state,at\n1,placed,\n1,paid,2026-01-01", &["--sort"], 4, "needs its `at`");
}

#[test]
fn a_date_is_any_instant_of_its_day() {
    let holds = "context min.holds {
        entity Hold { key id: Int; ends: Timestamp; states initial Kept, final Lapsed; move lapse: Kept -> Lapsed; }
        command Keep(id: Int) on Hold[id] { kept when absent => create, set { ends = now + 60h }; known otherwise => keep; }
        command Lapse(id: Int) on Hold[id] due self.ends when in Kept { lapsed otherwise => move lapse; }
    }";
    for (day, exit) in [(2, 1), (3, 0)] {
        let log = format!("id,command,at\n1,Keep,2026-05-01\n1,Lapse,2026-05-0{day}");
        assert_followed(holds, &log, &["--succeeded"], exit, "--time-zone UTC");
    }
}

#[test]
fn reordered_lines_change_places_unless_their_dates_and_times_forbid_it() {
    let [morning, noon] = ["2026-05-03T09:00:00Z", "2026-05-03T12:00:00Z"];
    let [day, next_day] = ["2026-05-03", "2026-05-04"];
    for (shipped, paid, exit) in [
        (noon, morning, 0),
        (morning, noon, 1),
        (noon, day, 0),
        (noon, next_day, 1),
        (day, noon, 0),
        (day, "2026-05-04T09:00:00Z", 1),
        (day, day, 0),
        (day, next_day, 1),
    ] {
        let log = format!("id,state,at\n1,placed,2026-05-01\n1,shipped,{shipped}\n1,paid,{paid}");
        assert_exit(MACHINE, &[&log], &["--reordered", "1"], exit);
    }
}

#[test]
fn a_tie_has_any_order_unless_its_sequence_is_known() {
    let log = "id,state,at\n1,paid,2026-01-01\n1,placed,2026-01-01";
    assert_followed(MACHINE, log, &[], 0, "reordered in 1 place");
    assert_followed(MACHINE, &log.replace(",at", ",changed_on"), &[], 0, "reordered in 1 place");
    assert_exit(MACHINE, &[log], &["--ties", "ordered"], 1);
    assert_exit(MACHINE, &[&log.replace("paid", "shipped")], &[], 1);

    let apart = log.replace("\n1,placed", "\n2,placed,2026-01-02\n1,placed");
    assert_exit(MACHINE, &[&apart], &[], 4);
    assert_followed(MACHINE, &apart, &[], 0, "--sort");

    for [column, first, second] in [["seq", "1", "2"], ["version", "1", "2"], ["time", "9:30", "10:00"]] {
        let option = if column == "time" { "--column at=at+time" } else { "--ties ordered" };
        let numbered = format!("id,state,at,{column}\n1,paid,2026-01-01,{first}\n1,placed,2026-01-01,{second}");
        assert_exit(MACHINE, &[&numbered], &[], 4);
        assert_followed(MACHINE, &numbered, &[], 1, option);
    }

    let line = |state| json!({ "at": "2026-01-01T00:00:00Z", "row": { "id": 1, "state": state } }).to_string();
    assert_exit(MACHINE, &[&line("Paid"), &line("Placed")], &[], 1);
    assert_exit(MACHINE, &[&line("Paid"), &line("Placed")], &["--ties", "unordered"], 0);
}

#[test]
fn a_large_tie_is_decided_row_by_row_or_not_at_all() {
    let lines: String = (0..200).map(|id| format!("\n{id},paid,2026-01-01\n{id},placed,2026-01-01")).collect();
    let log = format!("id,state,at{lines}");
    let related = ORDERS.replace("command", "never many: count(o in Order: o in Paid) > 500; command");
    for declaration in [ORDERS, &related] {
        assert_exit(declaration, &[&log], &[], 0);
        assert_exit(declaration, &[&log, "7,cancelled,2026-01-01"], &[], 1);
        assert_exit(declaration, &[&log, "7,cancelled,2026-01-02"], &[], 1);
    }

    let dial = "machine Dial { level: Int = 0; states initial On, final Off;
        turn(level: Int): On => set { level }; stop: On -> Off; }";
    let turns: String = (0..40).map(|level| format!("\nturn,{level},2026-01-01")).collect();
    let log = format!("command,level,at{turns}\nstop,,2026-01-01");
    assert_exit(dial, &[&log], &["--succeeded"], 0);
    assert!(assert_exit(dial, &[&log, "stop,,2026-01-01"], &["--succeeded"], 4).contains("too many orders"));
}

#[test]
fn a_line_that_reports_a_refusal_is_not_taken_for_a_success() {
    for [column, yes, no] in [
        ["result", "ok", "refused"],
        ["status", "SUCCESS", "FAILED"],
        ["http_status", "200", "409"],
        ["http_code", "201", "422"],
        ["ok", "true", "false"],
        ["success", "1", "0"],
        ["is_accepted", "t", "f"],
        ["refused", "false", "true"],
        ["response_error", "false", "true"],
        ["error", "", "conflict"],
    ] {
        let log = |early, late| format!("id,command,{column}\n1,ship,{early}\n1,pay,{yes}\n1,ship,{late}");
        for options in [&[][..], &["--succeeded"]] {
            assert_followed(MACHINE, &log(no, yes), options, 0, "3 lines, 3 valid");
        }
        assert_followed(MACHINE, &log(yes, no), &[], 1, "`Ship` on a row that was Placed");
    }
}

#[test]
fn a_history_without_a_required_field_is_told_what_to_do() {
    let priced = MACHINE.replace("key id: Int;", "key id: Int; cents: Int;");
    assert_followed(&priced, "id,state\n1,placed\n1,paid", &[], 2, "`--column cents=COLUMN`");
}

#[test]
fn a_column_that_names_the_case_may_tell_machines_apart() {
    let keyless = MACHINE.replace("key id: Int;", "");
    let log = "case_name,state\nprinter,placed\nvpn,placed\nprinter,paid\nvpn,shipped";
    assert!(assert_exit(&keyless, &[log], &[], 4).contains("if `case_name` tells machines apart"));
}

#[test]
fn a_declared_state_or_an_input_is_no_refusal() {
    let charge = "machine Charge { key id: Int; states initial Open, final Failed; settle(ok: Bool): Open -> Failed; }";
    let log = "id,action,ok,result\n1,settle,false,failed\n1,settle,true,failed";
    assert_followed(charge, log, &["--succeeded"], 1, "line 3 is unexplained");
}

#[test]
fn a_machine_starts_at_its_first_command() {
    assert_followed(MACHINE, "order_id,action\n1,pay\n1,ship", &["--succeeded"], 0, "left out: the creations");
    assert_followed(MACHINE, "order_id,action\n1,ship\n1,pay", &[], 1, "`Ship` on a row that was Placed");
    assert_exit(MACHINE, &["id,command\n1,ship\n1,pay"], &[], 4);
    assert_exit(MACHINE, &["id,command\n1,new\n2,pay"], &["--succeeded"], 1);

    // The log does not show the input of `New`, but it has one value.
    let sized = "machine Bag { size: Int; states initial final Open; fill(n: Int): Open when n == self.size; }";
    assert_exit(sized, &["command,n\nfill,3\nfill,3"], &["--succeeded"], 0);
    assert_exit(sized, &["command,n\nfill,3\nfill,4"], &["--succeeded"], 1);
}

#[test]
fn a_log_without_a_key_is_one_machine() {
    let keyless = MACHINE.replace("key id: Int;", "");
    for log in [
        "at,state\n2026-01-01,Placed\n2026-01-02,NEXT",
        "status\nPlaced\nNEXT",
        "state=Placed\nstate=NEXT",
        "{\"row\":{\"state\":\"Placed\"}}\n{\"row\":{\"state\":\"NEXT\"}}",
    ] {
        for (state, exit) in [("Paid", 0), ("Shipped", 1), ("Lost", 4)] {
            assert_followed(&keyless, &log.replace("NEXT", state), &[], exit, "one machine");
        }
    }

    let several = "order_id,state\n1,Placed\n2,Paid";
    assert_exit(&keyless, &[several], &[], 4);
    assert_followed(&keyless, several, &[], 1, "--column instance=order_id");
    assert_exit(&keyless, &[several], &["--column", "instance="], 0);
    assert_exit(&keyless, &["state=Placed", "instance=1 state=Placed"], &[], 4);
}

#[test]
fn a_log_of_rejections_does_not_pass() {
    for options in [&[][..], &["--reordered", "1"]] {
        assert!(
            assert_exit(MACHINE, &["id,command\n1,ship\n2,ship"], options, 5).contains("every command is rejected")
        );
    }

    let strict = ORDERS.replace("command", "error No {} command Ask(id: String) on Order[id] { no when absent => reject No; yes otherwise => keep; } command");
    let line = r#"{"command":{"Ask":{"id":"a"}},"reply":{"command":"Ask","outcome":"no","error":{"No":{}}}}"#;
    assert_exit(&strict, &[line], &[], 5);
}

#[test]
fn the_key_of_an_event_is_sought_in_the_object_of_its_entity() {
    let issues = "machine Issue { key id: Int; states initial Opened, final Closed; close: Opened -> Closed; }";
    let event = |id: u8, action| {
        let issue = json!({ "id": 70 + id, "state": "open", "user": { "id": 5 } });
        json!({ "id": id, "actor": { "id": 5 }, "repo": { "id": 6 }, "payload": { "action": action, "issue": issue } })
    };
    let log = format!("{}\n{}", event(1, "opened"), event(2, "closed"));
    assert_followed(issues, &log, &[], 1, "--column id=payload.issue.id");
    assert_followed(&issues.replace("Issue", "Bug"), &log, &[], 2, "add `--column id=payload.issue.id` or");
}

#[test]
fn an_undeclared_value_can_be_copied_into_an_option() {
    let value = "T02 Check the customer's confirmation of receipt, and book the payment";
    let log = format!("id;state\n1;placed\n1;{value}");
    assert_followed(MACHINE, &log, &[], 4, &format!("`{value}` (1)"));
    assert_exit(MACHINE, &[&log], &["--value", &format!("Paid={value}")], 0);
    assert_followed(MACHINE, &format!("{log}{}", "x".repeat(500)), &[], 4, "x...` (1)");
}

#[test]
fn a_large_tie_of_commands_is_judged_by_rules_over_time_and_several_rows() {
    let holds = "context min.holds {
        entity Hold { key id: Int; ends: Timestamp; states initial final Kept; }
        command Keep(id: Int) on Hold[id] { kept when absent => create, set { ends = now + 60h }; known otherwise => keep; }
        never many: count(h in Hold: h in Kept) > 500;
        never old: LATE;
    }";
    let lines: String = (0..200).map(|id| format!("\n{id},Keep,2026-05-01T00:00:00Z")).collect();
    let log = format!("id,command,at{lines}");
    for late in ["some h in Hold: now > h.ends + 30d", "count(h in Hold: h.id == 7 && now > h.ends + 30d) > 0"] {
        assert_exit(&holds.replace("LATE", late), &[&log], &["--succeeded", "--ties", "unordered"], 0);
    }
}

#[test]
fn explanations_with_different_open_transactions_stay_apart() {
    let pairs = "context min.pairs {
        event Asked { id: Int }
        entity Ask { key id: Int; states initial final Made; }
        entity Left { key id: Int; states initial final Here; }
        entity Right { key id: Int; states initial final There; }
        command Request(id: Int) on Ask[id] { made when absent => create, emit Asked { id }; again otherwise => keep, emit Asked { id }; }
        command Debit(id: Int) on Left[id] from Asked { made when absent => create; known otherwise => keep; }
        command Credit(id: Int) on Right[id] from Asked { made when absent => create; known otherwise => keep; }
        always paired: all l in Left: Right[l.id] is some;
    }";
    let sent = |name: &str, id: u8| json!({ "command": { name: { "id": id } } }).to_string();
    let unknown = |name: &str| json!({ "command": { name: { "id": 1 } }, "effect": "unknown" }).to_string();
    let whole = |id| ["Request", "Debit", "Credit"].map(|name| sent(name, id)).join("\n");

    // Neither command of unknown effect changes a row. The rule is kept without the first, and with the second.
    for between in [unknown("Credit"), [unknown("Debit"), sent("Credit", 1)].join("\n")] {
        assert_exit(pairs, &[&whole(1), &sent("Request", 1), &between, &whole(2)], &[], 0);
    }
}
