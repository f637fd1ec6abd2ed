//! The JSON object and its published schema.

use crate::engine::support::check_narrowly;
use crate::reports::{examples, schema};
use selvedge_engine::Options;
use selvedge_render::json;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use serde_json::{Value, json as object};

fn published() -> Value {
    serde_json::from_str(include_str!("../../schema/report.schema.json")).expect("the schema is JSON")
}

fn to_json(report: Report) -> Value {
    serde_json::from_str(&json(report.verdict, &[report])).expect("the report is JSON")
}

#[test]
fn every_report_satisfies_the_schema() {
    let schema = published();
    for report in examples::all() {
        let verdict = report.verdict;
        assert_eq!(schema::faults(&schema, &to_json(report)), Vec::<String>::new(), "{verdict:?}");
    }
    let all = json(Verdict::Violated, &examples::all());
    assert_eq!(schema::faults(&schema, &serde_json::from_str(&all).expect("JSON")), Vec::<String>::new());
}

#[test]
fn a_report_without_a_bound_satisfies_the_schema() {
    let mut options = Options::default();
    options.unbounded.enabled = true;
    options.unbounded.solver = Some("./no-solver".into());
    let report = to_json(check_narrowly(&examples::loom_agent().declaration, &options).expect("it can be checked"));
    assert_eq!(report.pointer("/systems/0/rules/0/scope/extent"), Some(&object!("unbounded")));
    assert_eq!(schema::faults(&published(), &report), Vec::<String>::new());
}

#[test]
fn the_schema_rejects_invalid_reports() {
    let schema = published();
    let whole = to_json(examples::violated());
    let change = |pointer: &str, value: Value| {
        let mut changed = whole.clone();
        *changed.pointer_mut(pointer).unwrap_or_else(|| panic!("there is no value at {pointer}")) = value;
        schema::faults(&schema, &changed)
    };
    assert_eq!(change("/verdict", object!("ok")).len(), 1);
    assert_eq!(change("/systems/0/worlds", object!(-1)).len(), 1);
    assert_eq!(change("/systems/0/worlds", object!(1.5)).len(), 1);
    assert_eq!(change("/systems/0/rules/0/kind", object!(null)).len(), 1);
    assert_eq!(change("/systems/0/moves", object!({ "declared": 1, "reached": 1, "missed": [] })).len(), 2);
}

#[test]
fn pairs_that_are_not_listed_are_impossible() {
    let report = to_json(examples::incomplete());
    let cells = report.pointer("/systems/0/coverage").and_then(Value::as_array).expect("the coverage is listed");
    assert_eq!(Some(cells.len() as u64), report.pointer("/systems/0/cells_declared").and_then(Value::as_u64));
    let reached = cells.iter().filter(|cell| cell["seen"] == "reached").count() as u64;
    assert_eq!(Some(reached), report.pointer("/systems/0/cells").and_then(Value::as_u64));
    let opened = object!({ "command": "OpenDesk", "outcome": "opened", "state": "absent", "seen": "reached" });
    assert!(cells.contains(&opened), "{cells:?}");
}
