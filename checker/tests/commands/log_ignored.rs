//! `selvedge trace` passes no log of which it has skipped a record or misread a key, and names the cause.

use super::log_cases::assert_exit;
use super::log_histories::{ORDERS, assert_followed, assert_told};
use serde_json::json;

#[test]
fn a_skipped_line_with_a_declared_state_is_not_taken_for_other_output() {
    let mapping = ["--column", "id=order", "--column", "state=phase", "--value", "Shipped=on its way"];
    for line in [
        r#"{"parcel":"a","phase":"shipped"}"#,
        r#"{"parcel":"a","phase":"on its way"}"#,
        r#"{"data":{"status":"SHIPPED"}}"#,
        r#"{"msg":"parcel=a newStatus=shipped"}"#,
        "INFO parcel=a phase=Shipped",
        "Parcel { code: 1, order_status: Shipped }",
    ] {
        // The line may be the step that the last one needs.
        let log = ["order=a phase=Placed", line, "order=a phase=Shipped"];
        let out = assert_exit(ORDERS, &log, &mapping, 4);
        assert!(out.contains("line 2: it has the state `Shipped`") && out.contains("`--skip-keyless`"), "{out}");

        let skipping = [&mapping[..], &["--skip-keyless"]].concat();
        assert_exit(ORDERS, &log[..2], &skipping, 0);
        assert_exit(ORDERS, &log, &skipping, 1);
    }
    assert_exit(ORDERS, &["id=a state=Placed", "Order { id: a, state: Shipped }"], &["--skip-keyless"], 4);
}

#[test]
fn colours_hide_nothing() {
    let forms: [fn(String) -> String; 3] = [
        |line| line,
        |line| json!({ "log": line }).to_string(),
        |line| json!({ "MESSAGE": line.as_bytes() }).to_string(),
    ];
    for form in forms {
        let line = |state: &str| {
            let pair = |key: &str, value: &str| format!("\u{1b}[3m{key}\u{1b}[0m\u{1b}[2m=\u{1b}[0m{value}");
            form(format!("\u{1b}[32mINFO\u{1b}[0m {} {}", pair("id", "a"), pair("state", state)))
        };
        for (state, exit) in [("Paid", 0), ("Shipped", 1)] {
            for first in ["id=a state=Placed".to_owned(), line("Placed")] {
                assert!(assert_exit(ORDERS, &[&first, &line(state)], &[], exit).contains("2 lines, 2 valid"));
            }
        }
    }
    assert_followed(ORDERS, "\u{1b}[3morder_id\u{1b}[0m=a \u{1b}[3mstatus\u{1b}[0m=Placed", &[], 0, "id=order_id");
}

#[test]
fn keys_that_an_export_has_damaged_are_doubted() {
    for [first, second] in [["a", "a "], ["a ", "a"], [" a", "a "], ["a b", "a  b"], ["a", "a\u{a0}"]] {
        for (last, exit) in [("Placed", 0), ("Shipped", 1)] {
            let lines = [(first, "Placed"), (first, "Paid"), (second, last)];
            let csv: String = lines.iter().map(|(id, state)| format!("\n{id},{state}")).collect();
            assert_told(ORDERS, &format!("id,state{csv}"), "--exact-keys", exit);
            let objects = lines.map(|(id, state)| json!({ "id": id, "state": state }).to_string());
            assert_told(ORDERS, &objects.join("\n"), "--exact-keys", exit);
        }
    }
    for key in ["4.00123E+15", "\"4,00123E+15\"", "4e+15"] {
        assert_told(ORDERS, &format!("id,state\n{key},Placed\n{key},Paid"), "--exact-keys", 0);
        assert_exit(ORDERS, &[&format!("shop,n,state\nx,{key},Placed")], &["--column", "id=shop+n"], 4);
    }
    assert_exit(ORDERS, &["op,id,state\nI,a,Placed\nD,a ,Placed"], &["--deletion", "op=D"], 4);

    assert_exit(ORDERS, &["id,state\na  ,Placed\nb c,Placed\n4e15,Placed\n+49301,Placed\na  ,Paid"], &[], 0);
    let rows = ["a", "a "].map(|id| json!({ "row": { "id": id, "state": "Placed" } }).to_string());
    assert_exit(ORDERS, &[&rows.join("\n")], &[], 0);
}

#[test]
fn a_question_is_shown_even_if_every_line_fits() {
    let numbered = "id,ref,state\n1,a,Placed\n2,a,Placed";
    assert_told(ORDERS, numbered, "--column id=ref", 0);
    assert_told(ORDERS, numbered, "--column id=id", 0);
    assert_told(ORDERS, "id,state,old_state\na,Placed,\na,Paid,Cancelled", "--before=", 0);
}

#[test]
fn the_header_is_found_below_any_title() {
    for title in [
        "Order report,,\nExported,2026-01-05,\n,,\n",
        "Report,Orders,January\n",
        "Order,,Change\n",
        "Order,Order,Change\n",
        "Exported by,ann\n\n",
    ] {
        for (state, exit) in [("Paid", 0), ("Shipped", 1)] {
            let log = format!("{title}order_id,status,changed_at\na,Placed,2026-01-05\na,{state},2026-01-06\n");
            assert_followed(
                ORDERS,
                &log,
                &[],
                exit,
                "--column state=status --column id=order_id --column at=changed_at",
            );
        }
    }
}

#[test]
fn rulers_and_counts_are_no_lines() {
    for [ruler, count] in [["|:---|---:|", "(2 rows affected)"], ["+----+----+", "2 rows in set (0.00 sec)"]] {
        let out = assert_exit(ORDERS, &["| id | state |", ruler, "| a | Placed |", "| a | Paid |", count], &[], 0);
        assert!(out.contains("2 lines, 2 valid"), "{out}");
    }
}

#[test]
fn a_log_without_a_record_is_told_the_true_cause() {
    let events = |count: usize| vec![json!({ "OrderId": "a", "Status": "PLACED" }); count];
    for (log, words) in [
        (format!("{:#}", json!({ "Events": events(2) })), "`jq -c '.Events[]'`"),
        (format!("{:#}", json!({ "Events": events(30_000) })), "`jq -c '.Events[]'`"),
        (json!({ "apiVersion": "v1", "items": events(40_000) }).to_string(), "`jq -c '.items[]'`"),
        (json!({ "hits": { "hits": [{ "id": "a", "state": "Placed" }] } }).to_string(), "`jq -c '.hits.hits[]'`"),
        ("order_id,status,changed_at".to_owned(), "the log has only a header"),
        ("NAME   STATE    AGE\na      Placed   5m".to_owned(), "aligned with spaces"),
    ] {
        let out = assert_exit(ORDERS, &[&log], &[], 2);
        assert!(out.lines().next().is_some_and(|headline| headline.contains(words)), "{out}");
    }
}

#[test]
fn the_headline_of_a_log_that_passes_has_no_remark() {
    let with_rule = ORDERS.replace("command", "never many: count(o in Order: o in Paid) > 5; command");
    let out = assert_exit(&with_rule, &["starting", "id=a state=Placed", "id=b state=Paid"], &["--midway"], 0);
    assert!(out.starts_with("shop.orders, -: every line is explained\n"), "{out}");
    for remark in ["left out: rule `many`", "left out: the other lines", "no row has two steps"] {
        assert!(out.contains(remark), "{out}");
    }
}

#[test]
fn a_skipped_line_with_a_key_and_a_declared_name_is_not_taken_for_other_output() {
    let first = r#"{"id":"a","state":"Placed"}"#;
    for line in [r#"{"id":"a","phase":"Shipped"}"#, r#"{"id":"a","action":"Step"}"#, "id=a phase=shipped by=ann"] {
        assert!(assert_exit(ORDERS, &[first, line], &[], 4).contains("line 2: it has a key and"), "{line}");
        assert_exit(ORDERS, &[first, line], &["--skip-keyless"], 0);
    }
    assert_exit(ORDERS, &[first, r#"{"id":"a","msg":"Paid nothing yet"}"#], &[], 0);
}

#[test]
fn a_key_is_doubted_however_late_it_appears() {
    let mut log: Vec<_> = (0..1_200).map(|id| json!({ "id": format!("o{id}"), "state": "Placed" })).collect();
    log.push(json!({ "id": "o1", "state": "Placed", "to": "Shipped" }));
    let log: Vec<_> = log.iter().map(ToString::to_string).collect();
    assert!(assert_exit(ORDERS, &[&log.join("\n")], &[], 4).contains("`to`"));
}

#[test]
fn a_column_that_may_tell_of_a_refusal_is_doubted() {
    let door = "machine Door { key id: Int; states initial Shut, final Open; swing: Shut -> Open; }";
    for (name, value) in [
        ("error_message", "not allowed"),
        ("failure_reason", "locked"),
        ("err", "EPERM"),
        ("exception", "Denied()"),
        ("code", "409"),
        ("exit_code", "1"),
        ("rc", "1"),
        ("status", "declined"),
    ] {
        let log = format!("id,command,{name}\n1,swing,{value}");
        assert!(assert_exit(door, &[&log], &[], 4).contains(&format!("--column reply={name}")), "{log}");
        assert_exit(door, &[&log], &["--column", "reply="], 0);
    }

    let mixed = [r#"{"id":1,"command":"swing","result":"ok"}"#, r#"{"id":2,"command":"swing","error":"forbidden"}"#];
    assert!(assert_exit(door, &mixed, &[], 4).contains("if `error` has their results"));
    assert_exit(door, &mixed, &["--column", "reply=result"], 0);
}
