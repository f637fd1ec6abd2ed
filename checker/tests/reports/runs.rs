//! Infinite runs in each format.

use crate::reports::examples;
use selvedge_render::{github, html, json, junit, markdown};
use selvedge_report::report::{Report, Style, text};
use selvedge_report::verdict::Verdict;
use serde_json::Value;

const RESTS: &str = "This fair run never satisfies the rule: from the initial world on, nothing changes any more.";
const ROUND: &str = "This fair run never satisfies the rule: after 2 steps, steps 3 to 4 repeat forever.";

fn rule(report: &Report, name: &str) -> Value {
    let output: Value = serde_json::from_str(&json(report.verdict, std::slice::from_ref(report))).expect("JSON");
    let rules = output.pointer("/systems/0/rules").and_then(Value::as_array).expect("rules");
    rules.iter().find(|rule| rule["name"] == name).expect("the rule").clone()
}

#[test]
fn json_contains_the_start_of_the_cycle() {
    let report = examples::runs();
    let (opened, bare) = (rule(&report, "opened"), rule(&report, "bare"));
    assert_eq!(
        (&opened["kind"], &opened["loop_from"], &opened["path"]),
        (&"eventually".into(), &0.into(), &Value::Array(vec![]))
    );
    assert_eq!((&bare["loop_from"], bare["path"].as_array().map(Vec::len)), (&2.into(), Some(4)));
    assert_eq!(bare["path"][1]["to"], bare["path"][3]["to"]);
    assert!(rule(&examples::violated(), "shut_desk").get("loop_from").is_none());
}

#[test]
fn every_format_describes_the_infinite_run() {
    let report = examples::runs();
    let reports = std::slice::from_ref(&report);
    let style = Style { colour: false, width: 200, verbose: false };
    for output in
        [text(Verdict::Violated, reports, style), markdown(Verdict::Violated, reports), junit(reports), github(reports)]
    {
        assert!(output.contains(RESTS), "{output}");
        assert!(output.contains(ROUND), "{output}");
    }
}

#[test]
fn the_page_shows_the_circle_in_the_picture_and_in_words() {
    let page = html(Verdict::Violated, &[examples::runs()]);
    assert_eq!(page.matches("the following steps repeat forever").count(), 2, "in the picture and in the list");
    assert!(page.contains("repeats from step 3"));
    assert!(page.contains("<ol class=\"steps\" start=\"3\">"));
    assert!(page.contains(RESTS) && page.contains(ROUND));
}
