//! Declarations with lists, sets and several events: their generated code, their events and their logs.

use crate::commands::support::run;
use crate::engine::support::check_narrowly;
use selvedge::{Store, wire};
use selvedge_engine::__private::check as engine;
use selvedge_engine::__private::subject::Generated;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::wire::decode_reply;
use selvedge_tests::Scratch;
use selvedge_trace::logs::{TraceOptions, trace};
use serde_json::json;

const PRINTER: &str = include_str!("../../../examples/lifecycles/printer.life");
const REVIEW: &str = include_str!("../../../examples/lifecycles/review.life");

mod printer {
    selvedge::lifecycle!(file = "../examples/lifecycles/printer.life");
}

mod review {
    selvedge::lifecycle!(file = "../examples/lifecycles/review.life");
}

fn declared(text: &str) -> Declaration {
    Declaration::parse("test.life", text, false).unwrap_or_else(|refused| panic!("{}", refused.message))
}

fn assert_holds<S: Store + 'static>(text: &str) {
    let report = engine::check_subject(&declared(text), &selvedge_engine::Options::default(), |system, commands| {
        Generated::<S>::new(system.clone(), commands)
    })
    .expect("a bound");
    assert_eq!(report.verdict, Verdict::Holds, "{:?}", report.rules);
}

#[test]
fn the_generated_code_of_the_examples_holds() {
    assert_holds::<printer::PrinterStore>(PRINTER);
    assert_holds::<review::Documents>(REVIEW);
}

#[test]
fn the_events_of_each_row_must_rebuild_it() {
    for (text, words) in [
        (PRINTER.replace("emit JobCancelled", "emit JobDone, emit JobCancelled"), "`Retire.retired`"),
        (
            REVIEW.replace("emit Submitted", "emit Submitted, emit Edited"),
            "`Edited` only notifies in `Submit.submitted`",
        ),
    ] {
        let report = check_narrowly(&declared(&text), &Options::default()).expect("a bound");
        let rule = report.rules.iter().find(|rule| rule.name == "events_rebuild_rows").expect("it applies");
        assert!(rule.verdict == Verdict::Violated && rule.detail.contains(words), "{rule:?}");
    }
}

#[test]
fn both_decoders_accept_the_same_replies() {
    let system = declared(REVIEW).system;
    let event = |approvals| json!({ "Released": { "document": 1, "approvals": approvals } });
    let valid = event(json!(["b", "a"]));
    for (more, is_valid) in [
        (json!([]), true),
        (json!([{ "event": valid }, { "row": { "Document": 2 }, "event": valid }]), true),
        (json!([{ "event": event(json!(["a", "b", "a"])) }]), false),
        (json!([{ "row": { "Document": "2" }, "event": valid }]), false),
        (json!([{ "row": { "Job": 2 }, "event": valid }]), false),
        (json!([{ "row": null, "event": valid }]), false),
        (json!([{ "key": 2, "event": valid }]), false),
        (json!([{ "row": { "Document": 2 } }]), false),
        (json!(null), false),
    ] {
        let reply = json!({ "command": "Submit", "outcome": "submitted", "more_events": more });
        assert_eq!(decode_reply(&system, &reply).is_ok(), is_valid, "{reply}");
        assert_eq!(wire::from_str::<review::Reply>(&reply.to_string()).is_ok(), is_valid, "{reply}");
    }
}

fn is_explained(text: &str, log: &str, midway: bool) -> bool {
    let traced = trace(&declared(text).system, log.as_bytes(), TraceOptions { midway, ..TraceOptions::default() })
        .expect("a log");
    assert!(traced.unreadable.is_empty(), "{traced:?}");
    traced.unexplained.is_none()
}

#[test]
fn a_log_with_a_wrong_event_of_another_row_is_refused() {
    use printer::{Command, Install, PrinterStore, Retire, Send};
    let commands: [Command; 3] =
        [Install { printer: 1 }.into(), Send { printer: 1, job: 7 }.into(), Retire { printer: 1 }.into()];
    let mut store = PrinterStore::new();
    let log =
        commands.map(|command| json!({ "command": command, "reply": store.execute(command) }).to_string()).join("\n");
    for midway in [false, true] {
        assert!(is_explained(PRINTER, &log, midway));
        for (right, wrong) in [(r#""Job":7"#, r#""Job":8"#), ("JobCreated", "JobDone"), ("JobCancelled", "Dequeued")] {
            assert!(!is_explained(PRINTER, &log.replace(right, wrong), midway), "{wrong}");
        }
    }
}

#[test]
fn a_log_of_rows_with_an_impossible_edit_is_refused() {
    let row = |state, approvals: &[&str]| {
        json!({ "row": { "document": 1, "author": "ann", "approvals": approvals, "state": state } }).to_string()
    };
    for (approvals, is_possible) in [(&["ben"][..], true), (&["ann"], false), (&["ben", "cy"], false)] {
        let log = [row("Draft", &[]), row("InReview", &[]), row("InReview", approvals)].join("\n");
        assert_eq!(is_explained(REVIEW, &log, false), is_possible, "{approvals:?}");
    }
}

/// Such a system has few worlds, but large ones. The test starts processes, because some engines measure theirs.
#[test]
fn a_list_without_a_guard_ends_at_the_memory_limit() {
    let scratch = Scratch::new("growing");
    let relates_rows = "&& count(x in Log: x in Open) > 0";
    for (engine, rows, guard) in
        [("exact", 1, ""), ("exact", 6, ""), ("exact", 1, relates_rows), ("walk", 1, ""), ("stateright", 1, "")]
    {
        let text = format!(
            "context test.log {{
                entity Log {{ key id: Int; items: List<Int>; states initial final Open; }}
                command Add(id: Int, n: Int) on Log[id] {{
                    made when absent => create, set {{ items = [] }};
                    added when input.n > 0 {guard} => set {{ items = append(self.items, input.n) }};
                    kept otherwise => keep;
                }}
                bound all {{ Log: {rows}; n: {{1}}; }}
            }}"
        );
        let file = scratch.file("growing.life", text);
        let report = run(&["check", "--engine", engine, "--memory", "30", "--format", "json", &file]).out;
        assert!(report.contains("make sure that a guard limits the length of Log.items"), "{report}");
        let report: serde_json::Value = serde_json::from_str(&report).expect("it is JSON");
        let bytes = report["systems"][0]["peak_bytes"].as_u64().expect("a number");
        assert!(bytes < 160 << 20, "{engine}, {rows} rows {guard}: {bytes} bytes");
    }
}
