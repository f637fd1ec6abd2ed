//! The reports and the logs of earlier releases can be read.

use crate::commands::support::{Ran, TESTS, run_in};
use std::path::Path;

#[test]
fn every_path_of_a_released_report_is_replayed() {
    assert_eq!(replayed(".", "tests/stored/samples/0068c49/report.json"), 8);
    assert_eq!(replayed(".", "tests/stored/samples/30538c1/report.json"), 1);
    assert_eq!(replayed("tests/stored/samples/e58821b2", "report.json"), 1);
    assert_eq!(replayed("tests/stored/samples/afe964bd", "report.json"), 1);
    assert_eq!(replayed("tests/stored/samples/0.2.0", "report.json"), 1);
}

/// Replays every path of a report in the folder in which it was written, and returns their number.
fn replayed(folder: &str, file: &str) -> usize {
    let root = Path::new(TESTS).join("../..").join(folder);
    let text = std::fs::read_to_string(root.join(file)).expect("the report is in the repository");
    let report: serde_json::Value = serde_json::from_str(&text).expect("it is JSON");
    let systems = report["systems"].as_array().expect("systems");
    let rules = systems.iter().flat_map(|system| system["rules"].as_array().expect("rules"));
    let with_path: Vec<&str> =
        rules.filter(|rule| rule["path"].is_array()).map(|rule| rule["name"].as_str().expect("a name")).collect();
    for rule in &with_path {
        let Ran { exit, out, err } = run_in(&root, &["replay", file, "--rule", rule]);
        assert_eq!((exit, err.as_str()), (0, ""), "{rule}: {out}");
    }
    with_path.len()
}

#[test]
fn the_log_of_a_service_is_explained() {
    let folder = Path::new(TESTS).join("../../tests/stored/samples/afe964bd");
    let Ran { exit, out, err } = run_in(&folder, &["trace", "doors.life", "service-log.jsonl"]);
    assert!(exit == 0 && out.contains("7 lines, 7 valid"), "{out}{err}");
}
