//! `selvedge explain` defines the terms in the reports of the manual, and in the expected reports.

use crate::commands::support::run;
use crate::manual::page::Page;
use std::collections::BTreeSet;

const VERDICTS: [&str; 4] = ["holds", "violated", "incomplete", "vacuous"];

/// Terms that occur within sentences, where no position marks them.
const IN_SENTENCES: [&str; 9] = [
    "derived bound",
    "fair run",
    "first rows",
    "headline",
    "machine",
    "plan",
    "random runs",
    "symmetry reduction",
    "until",
];

#[test]
fn every_term_of_a_report_is_defined() {
    let mut reports = include_str!("../reports/golden/report.txt").to_owned();
    for page in Page::manual() {
        for block in page.blocks() {
            let checks = block.text.split("$ ").filter(|run| run.starts_with("selvedge check "));
            reports.extend(checks.filter(|run| !run.contains("--format") && !run.contains("error[")));
        }
    }

    let terms: BTreeSet<_> = reports.lines().flat_map(terms_of).chain(IN_SENTENCES).collect();
    for expected in ["left out", "depth", "by example", "Built-in rules"] {
        assert!(terms.contains(expected), "the layout of reports has changed: {terms:?}");
    }
    let unknown: Vec<_> = terms.into_iter().filter(|term| run(&["explain", term]).exit != 0).collect();
    assert!(unknown.is_empty(), "add these to checker/src/cli/glossary.rs: {unknown:?}");
}

/// The terms of a headline, of the figures, of a rule's line, or before the colon of a label.
fn terms_of(line: &str) -> Vec<&str> {
    let text = line.trim_start();
    let (label, rest) = text.split_once(": ").unwrap_or(("", ""));
    match line.len() - text.len() {
        0 if has_verdict(rest) => rest.trim_end_matches(')').split(['(', ',']).map(without_figures).collect(),
        2 if text.contains(" · depth ") => text.split(" · ").map(without_figures).collect(),
        2 if !label.is_empty() && !label.contains(',') => vec![label],
        // The summary of several checks has their names here.
        4 if text.contains(", bound ") => Vec::new(),
        4 if has_verdict(text) => text.rsplit_once("  ").and_then(|(_, end)| scope(end)).into_iter().collect(),
        _ => Vec::new(),
    }
}

fn has_verdict(text: &str) -> bool {
    VERDICTS.iter().any(|verdict| text.starts_with(verdict))
}

fn without_figures(text: &str) -> &str {
    text.split(':').next().unwrap_or(text).trim_matches(|letter: char| !letter.is_alphabetic())
}

/// The term at the end of a rule's line. Returns `None` if a long name has moved it out of its column.
fn scope(end: &str) -> Option<&str> {
    match end.split(' ').next()? {
        "always" | "never" | "reach" | "eventually" | "hazard" => None,
        "in" => end.rsplit(' ').next(),
        "within" => end.rsplit_once(' ').map(|(words, _bound)| words),
        _ => Some(without_figures(end)),
    }
}
