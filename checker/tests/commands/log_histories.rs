//! `selvedge trace` on audit tables, feeds of changes and watches, and on damaged exports.

use super::log_cases::assert_exit;
use super::support::{ROOT, TESTS, run_with};
use crate::laws::follow_proposals;
use fastrand::Rng;
use selvedge_engine::declaration::Declaration;
use selvedge_trace::logs::{TraceOptions, trace};
use std::fs::read_to_string;

pub(crate) const ORDERS: &str = "context shop.orders {
    entity Order {
        key id: String;
        states initial Placed, Paid, final Shipped, final Cancelled;
        move pay: Placed -> Paid; move ship: Paid -> Shipped; move cancel: Placed -> Cancelled;
    }
    command Step(id: String, ends: Bool) on Order[id] {
        placed when absent => create;
        cancelled when in Placed && input.ends => move cancel;
        paid when in Placed => move pay;
        shipped when in Paid => move ship;
        purged otherwise => delete;
    }
}";

#[track_caller]
pub(super) fn assert_followed(declaration: &str, log: &str, given: &[&str], exit: i32, words: &str) {
    let (found, transcript) = follow_proposals(declaration, log, given);
    assert!(found == exit && transcript.contains(words), "exit {found}: {transcript}");
}

/// The log does not pass, and its report names an option. With that, it has this exit code.
#[track_caller]
pub(super) fn assert_told(declaration: &str, log: &str, option: &str, exit: i32) {
    let out = assert_exit(declaration, &[log], &[], 4);
    assert!(out.contains(&format!("`{option}`")), "{log}\n{out}");
    assert_followed(declaration, log, &option.split(' ').collect::<Vec<_>>(), exit, "");
}

#[test]
fn each_change_begins_where_the_last_one_has_ended() {
    let log = |lines| format!("order_id,old_status,new_status\n{lines}");
    assert_followed(ORDERS, &log("a,placed,paid\na,cancelled,shipped"), &[], 1, "says that it was Cancelled");
    assert_followed(ORDERS, &log("a,placed,paid"), &[], 0, "left out: the creations");
    assert_followed(ORDERS, &log("b,,placed\na,placed,paid"), &[], 1, "add `--midway`");
    assert_followed(ORDERS, &log("a,paid,shipped"), &[], 1, "add `--midway`");
    assert_followed(ORDERS, &log("a,paid,shipped"), &["--midway"], 0, "every line is explained\n");
    assert_followed(ORDERS, &log("a,,placed"), &["--before", "old"], 4, "correct `--before`");
}

#[test]
fn a_marked_deletion_is_a_step() {
    for (state, exit) in [("cancelled", 0), ("paid", 1)] {
        let table = format!("op,id,status\nI,a,placed\nU,a,{state}\nD,a,{state}\nI,a,placed");
        assert_followed(ORDERS, &table, &[], exit, "--deletion op=D");

        let [first, last] = ["placed", state].map(|state| format!(r#"{{"id":"a","state":"{state}"}}"#));
        let feed = [("c", "null", &*first), ("u", &first, &last), ("d", &last, "null")]
            .map(|(op, before, after)| format!(r#"{{"id":"{op}1","op":"{op}","before":{before},"after":{after}}}"#));
        assert_followed(ORDERS, &feed.join("\n"), &[], exit, "--deletion op=d");
    }
}

#[test]
fn each_convention_for_deletions_is_proposed_even_before_its_first_deletion() {
    for (column, [made, changed, gone]) in [
        ("op", ["INSERT", "UPDATE", "DELETE"]),
        ("history_type", ["+", "~", "-"]),
        ("REVTYPE", ["0", "1", "2"]),
        ("__deleted", ["false", "false", "true"]),
    ] {
        for (state, exit) in [("cancelled", 0), ("paid", 1)] {
            let log = format!("id,status,{column}\na,placed,{made}\na,{state},{changed}");
            assert_followed(ORDERS, &log, &[], 0, &format!("--deletion {column}={gone}"));
            assert_followed(ORDERS, &format!("{log}\na,{state},{gone}"), &[], exit, "--deletion");
        }
    }
    assert_followed(ORDERS, "op,id,status\nINSERT,a,placed\nDELETE,a,cancelled", &[], 1, "--deletion");
}

#[test]
fn a_second_reading_that_would_show_a_fault_is_named() {
    assert_exit(ORDERS, &["op,id,state\nI,a,placed\nD,a,placed"], &[], 4);
    assert_exit(ORDERS, &["op,id,state\nI,a,placed\nD,a,placed"], &["--deletion", "op=never"], 0);
    assert_exit(ORDERS, &["id,old_state,state\na,,placed\na,cancelled,paid"], &[], 4);
    assert_followed(ORDERS, "id,old_status,new_status\na,,placed\na,placed,paid\na,,shipped", &[], 1, "leave it Paid");

    let models = "order_id,model,status\na,Order,placed\na,RushOrder,shipped";
    assert_followed(ORDERS, models, &[], 2, "add `--where model=Order`; if not, `--where model`");
    assert_followed(ORDERS, models, &["--where", "model"], 1, "line 3 is unexplained");
    let tenants = "tenant_id,id,state\na,1,placed\nb,1,paid";
    assert_followed(&ORDERS.replace("String", "Int"), tenants, &[], 4, "several values of `tenant_id`");
    assert_exit(&ORDERS.replace("String", "Int"), &[tenants], &["--where", "tenant_id=a"], 0);
}

#[test]
fn the_lines_of_an_entity_are_found_whatever_its_name_ends_in() {
    for (entity, table) in [("Order", "order"), ("Event", "event"), ("CalendarEvent", "calendar_event")] {
        for suffix in ["", "s", "_event"] {
            let log = format!("id,table,state\na,{table}{suffix},placed\na,users,shipped");
            assert_told(&ORDERS.replace("Order", entity), &log, &format!("--where table={table}{suffix}"), 0);
        }
    }
}

#[test]
fn a_key_can_have_several_columns() {
    let with_record =
        ORDERS.replace("id: String", "id: Key").replace("entity", "record Key { tenant: String, number: Int } entity");
    for (state, exit) in [("paid", 0), ("shipped", 1)] {
        let lines = format!("x,1,placed\nx,1,paid\ny,1,placed\ny,1,{state}");
        assert_followed(ORDERS, &format!("tenant,id,state\n{lines}"), &[], exit, "id=tenant+id");
        assert_followed(&with_record, &format!("tenant,number,state\n{lines}"), &[], exit, "id.tenant=tenant");
    }
    assert_exit(ORDERS, &["a,b,state\nx/y,z,placed\nx,y/z,paid"], &["--column", "id=a+b"], 1);
}

/// `kubectl` has recorded the file from an API server with the operator.
#[test]
fn a_watch_needs_only_the_options_that_the_report_names() {
    let source = read_to_string(format!("{ROOT}/model/src/loom_agent.rs")).expect("the declaration");
    let watch = read_to_string(format!("{TESTS}/traces/watch.jsonl")).expect("a watch");

    let coalesced = ["--coalesced", "2"];
    assert_followed(&source, &watch, &[], 4, "add `--coalesced 2`");
    assert_followed(&source, &watch, &coalesced, 0, "at the end: 2 Running\n  7 lines, 7 valid");
    assert_followed(
        &source,
        &watch.replace("\"exitCode\":0", "\"exitCode\":1"),
        &coalesced,
        1,
        "line 2 is unexplained",
    );
}

#[test]
fn a_reading_that_the_columns_speak_against_establishes_nothing() {
    for (log, settling, exit) in [
        ("id,order_id,state\n1,a,placed\n2,a,shipped", "id=id", 0),
        ("id,state,changed_at\na,placed,1780000001\na,paid,1780000009\na,shipped,1780000005", "at=", 0),
        ("id,state,at\na,paid,1780000009\na,placed,1780000001", "at=", 1),
        ("id,state,new_value\na,placed,shipped", "state=state", 0),
    ] {
        assert!(assert_exit(ORDERS, &[log], &["--midway"], 4).contains(&format!("`--column {settling}`")), "{log}");
        assert_exit(ORDERS, &[log], &["--midway", "--column", settling], exit);
    }
}

#[test]
fn a_reference_of_another_entity_is_not_taken_for_the_key() {
    let notes = "entity Note { key id: String; order: ref Order; states initial final Kept; }
        command Write(id: String, order: ref Order) on Note[id] { new when absent => create, set { order }; old otherwise => keep; } command";
    let log = "entity,id,order,state\nOrder,a,,Placed\nOrder,b,,Placed\nNote,m,a,Kept\nNote,n,a,Kept";
    assert_exit(&ORDERS.replace("command", notes), &[log], &[], 0);
}

#[test]
fn the_report_says_what_it_cannot_know() {
    assert_followed(ORDERS, "id,a,b\nx,placed,paid", &[], 2, "`--column state=a` or `--column state=b`");
    assert_followed(ORDERS, "id,state\na,placed\nb,placed", &[], 0, "\n  no row has two steps\n");
    assert_followed(ORDERS, "id,state\na,placed\nb,7\nc,8\nd,8\n", &[], 4, "not \"8\"\n    and 1 line like it");
    assert_followed(ORDERS, "id,state\na,ORDER_PLACED\na,canceled", &[], 0, "--value Cancelled=canceled");

    let log = "id,state,kind\na,placed,live\na,shipped,Live";
    assert_followed(ORDERS, log, &["--where", "kind=live"], 4, "`--where kind=Live`");
    assert_followed(ORDERS, log, &["--where", "kind=live", "--where", "kind!=Live"], 0, "excludes 1");
    assert_followed(ORDERS, log, &["--where", "kind=real"], 2, "`--where kind=real`: its values are `Live`, `live`");
}

#[test]
fn a_stray_quote_harms_only_its_own_line() {
    for first in ["24\" screen", "\"24 screen", "\"24\" screen"] {
        for second in ["pen", "27\"", "\"a, b\"", "\"two\nlines\"", "\"cut"] {
            let log = format!("id,state,item\nb,placed,pen\na,placed,{first}\nb,shipped,pen\nc,placed,{second}");
            let out = assert_exit(ORDERS, &[&log], &[], 1);
            assert!(out.contains("line 4 is unexplained") && out.contains("  4 lines, "), "{log}\n{out}");
        }
    }
}

#[test]
fn another_format_is_named() {
    for (log, words) in [
        ("PK\u{3}\u{4}\u{14}\0", "it is not text"),
        ("SQLite format 3\0", "it is not text"),
        ("<?xml version=\"1.0\"?>\n<log xes.version=\"1.0\">\n</log>", "it is XES"),
        ("{\"a\":1}", "it is JSON"),
        ("a,b\n1,2", "it is CSV"),
    ] {
        let ran = run_with(&["trace", "loom_agent", "-"], log);
        assert!(ran.exit == 2 && ran.text().contains(words), "{}", ran.text());
    }
}

/// A column `entity` keeps the reader from resolving the header.
#[test]
fn a_resolved_header_gives_the_results_of_the_general_reader() {
    let text = ORDERS
        .replace("key id: String;", "key id: String; size: Int; note: String?;")
        .replace("ends: Bool", "ends: Bool, size: Int, note: String?")
        .replace("create", "create, set { size, note }");
    let system = Declaration::parse("orders.life", &text, false).expect("it is valid").system;
    let cells: [&[&str]; 5] = [
        &["a", "b", "\"a\"", " a", ""],
        &["Placed", "placed", " paid", "\"Paid\"", "SHIPPED", "lost", ""],
        &["1", "1", "1.0", " 2", "x", ""],
        &["", "", "\"\"", "NULL", "n", " "],
        &["", "1780000001", "2026-06-01T00:00:00Z", " 2026-06-01 01:00:00+00", "soon"],
    ];

    for seed in 0..60 {
        let random = &mut Rng::with_seed(seed);
        let lines: Vec<_> = (0..15).map(|_| cells.map(|all| all[random.usize(..all.len())]).join(",")).collect();
        let [resolved, general] = [["", ""], [",entity", ",Order"]].map(|[name, cell]| {
            let log = format!("id,state,size,note,at{name}\n{}{cell}\n", lines.join(&format!("{cell}\n")));
            let found = trace(&system, log.as_bytes(), TraceOptions::default()).expect("it can be read");
            format!("{:?}", (found.read, found.unexplained, found.further_unexplained, found.unreadable))
        });
        assert_eq!(resolved, general, "{lines:#?}");
    }
}

#[test]
fn an_arrow_is_as_wide_as_it_is_frequent_and_a_wide_lifecycle_is_listed() {
    let log = "id,state\na,placed\nb,placed\nc,placed\nd,placed\na,paid";
    let page = assert_exit(ORDERS, &[log], &["--format", "html"], 0);
    for (label, width) in [("create × 4", "6.0px"), ("pay × 1", "3.5px"), ("ship × 0", "0.5px")] {
        assert!(page.split("--arrow: ").any(|edge| edge.starts_with(width) && edge.contains(label)), "{label}");
    }

    let wide = assert_exit(&ORDERS.replace("Shipped", &"Shipped".repeat(12)), &[log], &["--format", "html"], 0);
    assert!(wide.contains("drawing listed") && !page.contains("drawing listed"));
}
