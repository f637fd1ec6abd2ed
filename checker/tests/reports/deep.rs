//! Every format shows the same abridged path with its explanation. Only JSON has all steps.

use crate::plan::{planned, without_solver};
use crate::reports::examples;
use crate::reports::schema::faults;
use selvedge_render::{github, html, json, junit, markdown, sarif};
use selvedge_report::report::{RuleReport, Style, text};
use selvedge_report::verdict::Verdict;
use serde_json::Value;

/// The path has more steps than GitHub accepts in a code flow.
const ODOMETER: &str = "machine Odometer {
    turns: u16 = 0;
    states initial final Running;
    turn: Running when self.turns < 10000 => set { turns += 1 };
    always serviced: self.turns < 10000;
}";

#[test]
fn a_deep_fault_is_abridged_alike_and_keeps_its_end() {
    let reports = &[planned(ODOMETER, &without_solver())];
    let verdict = Verdict::Violated;
    let log = sarif(verdict, reports);
    let plain = text(verdict, reports, Style { colour: false, width: 200, verbose: false });

    for shown in [&plain, &log, &junit(reports), &github(reports), &markdown(verdict, reports), &html(verdict, reports)]
    {
        assert!(shown.len() < 100_000, "{} bytes: {}", shown.len(), &shown[..shown.floor_char_boundary(200)]);
        for words in ["Steps 3 to 10000: like step 2", " is false: ", " is 10000."] {
            assert!(shown.contains(words), "{words:?} is not in {shown}");
        }
    }

    let log: Value = serde_json::from_str(&log).expect("JSON");
    let flow = log["runs"][0]["results"][0]["codeFlows"][0]["threadFlows"][0]["locations"].as_array().expect("a flow");
    assert_eq!(flow.iter().map(|location| &location["executionOrder"]).collect::<Vec<_>>(), [1, 2, 10_001]);

    let whole: Value = serde_json::from_str(&json(verdict, reports)).expect("JSON");
    let rules = whole["systems"][0]["rules"].as_array().expect("rules");
    let rule = rules.iter().find(|rule| rule["name"] == "serviced").expect("the rule");
    assert_eq!(rule["path"].as_array().map(Vec::len), Some(10_001));
    assert_eq!(rule["explanation"]["violation"]["readings"][0]["value"], "10000");

    let schema = serde_json::from_str(include_str!("../../schema/report.schema.json")).expect("JSON");
    assert_eq!(faults(&schema, &whole), [""; 0]);
}

#[test]
fn an_annotation_that_is_too_long_loses_its_middle() {
    let mut report = examples::violated();
    report.rules.iter_mut().for_each(|rule| rule.says = "long ".repeat(2_000));
    let closing: Vec<_> = report.rules.iter().flat_map(RuleReport::closing_sentences).collect();

    let annotations = github(&[report]);
    assert!(!closing.is_empty() && closing.iter().all(|sentence| annotations.contains(sentence)), "{annotations}");
}
