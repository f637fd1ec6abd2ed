//! The hazards of the example systems: the main job, `explain` and the manual agree, and the proposed changes work.

use crate::engine::cli::{WHOLE_CHECK, assert_refused, run};
use crate::engine::support::example;
use crate::unbounded::support::{checked, rule, shown};
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::RuleReport;
use selvedge_report::verdict::Verdict;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const PAGE: &str = include_str!("../../../model/hazards.md");
const CHANGES: &str = include_str!("changes.txt");

/// The hazards of the main job, each with the length of its shortest path.
fn found() -> BTreeMap<String, usize> {
    let report: Value = serde_json::from_str(&WHOLE_CHECK.1).expect("one object");
    let systems = report["systems"].as_array().expect("the systems");
    let rules = systems.iter().flat_map(|system| system["rules"].as_array().expect("the rules"));

    let mut found = BTreeMap::new();
    for hazard in rules.filter(|rule| rule["kind"] == "hazard") {
        let steps = hazard["path"].as_array().expect("a path").len();
        let least = found.entry(hazard["name"].as_str().expect("a name").to_owned()).or_insert(steps);
        *least = steps.min(*least);
    }
    found
}

/// The causes in the main job, each as its names and the mark that says whose it is.
fn causes() -> Vec<(Vec<String>, String)> {
    let unwrapped = WHOLE_CHECK.0.out.replace("\n    ", " ");
    let marked = unwrapped.lines().filter_map(|line| line.trim().split_once("]: ")?.0.split_once(" ["));
    marked.map(|(names, mark)| (names.split(", ").map(str::to_owned).collect(), mark.to_owned())).collect()
}

#[test]
fn the_manual_has_the_causes_of_the_main_job() {
    let causes = causes();
    let count = WHOLE_CHECK.0.out.lines().find_map(|line| line.strip_suffix(" See model/hazards.md."));
    let count = count.expect("the causes are counted");
    assert!(count.starts_with(&format!("{} causes: ", causes.len())) && PAGE.contains(count), "{count}");

    let rows: Vec<&str> = PAGE.lines().filter(|line| line.starts_with("| `")).collect();
    assert_eq!(rows.len(), causes.len());
    for (row, (names, mark)) in rows.iter().zip(&causes) {
        assert!(row.starts_with(&format!("| `{}` | {mark} |", names.join("`, `"))), "{row}");
        for name in names {
            let is_applied = CHANGES.lines().any(|line| line.starts_with('#') && line.contains(name));
            assert_eq!(row.contains('✓'), is_applied, "{name}");
        }
    }
}

#[test]
fn each_hazard_and_defect_has_one_cause_and_an_explanation() {
    const DEFECTS: [&str; 2] = ["conditions_never_written", "unlisted_outcomes"];
    let found = found();
    let names: BTreeSet<&str> = found.keys().map(String::as_str).collect();
    assert!(PAGE.contains(&format!(" {} hazards", names.len())));

    let mut caused: Vec<String> = causes().into_iter().flat_map(|(names, _)| names).collect();
    caused.sort();
    assert_eq!(caused, Vec::from_iter(&names | &DEFECTS.into()));
    for defect in DEFECTS {
        assert!(run(&["explain", defect]).out.contains("a defect of LoomAgent\n\nThe cause is in the document"));
    }

    let list = run(&["explain"]).out;
    let listed = list.lines().filter_map(|line| Some(line.split_once(" hazard of ")?.0.trim()));
    assert_eq!(listed.collect::<BTreeSet<_>>(), names);
    assert_refused(&["explain", "wedget"], 2, &["did you mean `wedged`?"]);
}

#[test]
fn explain_prints_the_shortest_path() {
    for (name, steps) in found() {
        let out = run(&["explain", &name]).out;
        assert!(
            out.contains(&format!(", {steps} steps:\n")) && out.contains(&format!("\n  {steps}. ")),
            "{name}: {out}"
        );
        assert!(out.contains("\nThe cause is "), "{name}: {out}");
    }
}

/// Applies the lines of a change to the declaration of an example system.
fn changed(system: &str, edits: &str) -> Declaration {
    let declaration = example(system).declaration(false).expect("it is sound");
    let mut text = String::new();
    for line in declaration.text.lines().filter(|line| !line.is_empty()) {
        let words = line.split_whitespace().collect::<Vec<_>>().join(" ");
        text += &if line.contains("//") { format!("\n{words}\n") } else { words + " " };
    }

    let lines: Vec<&str> = edits.lines().map(|line| &line[2..]).collect();
    for [old, new] in lines.as_chunks().0 {
        assert_eq!(text.matches(old).count(), 1, "{old}");
        text = text.replace(old, &new.replace("@@", old));
    }
    Declaration::parse("changed.rs", &text, false).unwrap_or_else(|refused| panic!("{}", refused.message))
}

#[test]
fn each_proposed_change_removes_its_hazards_and_breaks_no_rule() {
    for change in CHANGES.split("\n# ").skip(1) {
        let (title, edits) = change.split_once('\n').expect("a title");
        let (title, left_out) = title.split_once(" without ").unwrap_or((title, ""));
        let words: Vec<&str> = title.split(' ').collect();
        let [system, bound, hazards @ ..] = &words[..] else { panic!("{title}") };
        let options = Options { bound: Some((*bound).to_owned()), ..Options::default() };

        let mut narrowing = String::new();
        if !left_out.is_empty() {
            narrowing = format!("- bound {bound} {{\n+ @@ without {left_out};\n");
            let before = checked(&changed(system, &narrowing), &options);
            assert!(hazards.iter().all(|hazard| rule(&before, hazard).path.is_some()), "{}", shown(&before));
        }

        let report = checked(&changed(system, &(narrowing + edits)), &options);
        for hazard in hazards {
            assert_eq!(rule(&report, hazard).verdict, Verdict::Violated, "{hazard} remains: {}", shown(&report));
        }

        let is_broken = |rule: &RuleReport| rule.verdict == Verdict::Violated && !rule.kind.is_search();
        assert!(report.incomplete.is_none() && !report.rules.iter().any(is_broken), "{title}: {}", shown(&report));

        // A change must not pass by refusing everything.
        for outcome in &report.coverage.outcomes.missing {
            assert!(left_out.split(", ").any(|command| outcome.starts_with(&format!("{command}."))), "{outcome}");
        }
    }
}
