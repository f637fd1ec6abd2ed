//! The sentences of a text report as data, for the playground, which lays them out itself.

use super::claims::claim_and_detail;
use super::{Page, Style, kind_and_name};
use crate::report::phrases::{complete, describe_run, describe_start, field_change};
use crate::report::repeats::{PathPart, abridged};
use crate::report::{Report, RuleReport, StepReport, Wording};
use crate::rules::Kind;
use crate::verdict::Verdict;
use serde::Serialize;
use std::cmp::Reverse;

/// A style that breaks no line.
const UNBROKEN: Style = Style { colour: false, width: usize::MAX, verbose: false };

/// The main parts of a report.
#[derive(Debug, Serialize)]
pub struct Outline {
    /// The verdict on the whole check.
    pub verdict: &'static str,
    /// The first line of the report.
    pub headline: String,
    /// The reasons why the check is not complete.
    pub obstacles: Vec<String>,
    /// The declared rules, and the built-in ones that need attention. The worst come first.
    pub rules: Vec<OutlinedRule>,
    /// The number of other built-in rules, the assumptions, the notes, what is left out, and the next step.
    pub footnotes: Vec<String>,
    /// The names of the hazards that the declaration permits.
    pub hazards: Vec<String>,
    /// The counterexamples, and then the paths to hazards and to what `reach` asks for.
    pub paths: Vec<OutlinedPath>,
}

/// A rule with its verdict.
#[derive(Debug, Serialize)]
pub struct OutlinedRule {
    verdict: &'static str,
    name: String,
    extent: String,
    remarks: Vec<String>,
}

/// The path of a rule.
#[derive(Debug, Serialize)]
pub struct OutlinedPath {
    rule: String,
    is_counterexample: bool,
    remarks: Vec<String>,
    /// Its steps. A stretch that repeats appears once.
    pub steps: Vec<OutlinedStep>,
}

/// A step of a path.
#[derive(Debug, Serialize)]
pub struct OutlinedStep {
    number: usize,
    call: String,
    effects: Vec<String>,
    /// The line of the declaration that decides it.
    line: Option<usize>,
    /// The sentence that stands for the hidden steps after it.
    repeats: Option<String>,
    /// The entity of the addressed row; empty if the step is no command.
    pub entity: String,
    /// The state of that row afterwards.
    pub state: String,
}

impl OutlinedStep {
    /// Appends a sentence about hidden steps. There can be two, if an inner and an outer loop end at this step.
    fn add_repeats(&mut self, sentence: String) {
        self.repeats = Some(match &self.repeats {
            Some(inner) => format!("{inner} {sentence}"),
            None => sentence,
        });
    }
}

impl Outline {
    /// Outlines a report.
    #[must_use]
    pub fn of(report: &Report) -> Self {
        let page = Page::new(UNBROKEN);
        let (counted, mut listed): (Vec<_>, Vec<_>) =
            report.claims().partition(|rule| rule.kind == Kind::Builtin && page.is_routine(report, rule));
        listed.sort_by_key(|rule| (Reverse(rule.verdict), rule.kind == Kind::Builtin));

        let mut obstacles = Vec::from_iter(report.missing_solver().cloned());
        if report.incomplete.is_some() {
            obstacles.push(complete(report));
        }

        Self {
            verdict: report.verdict.word(),
            headline: lines(|page| page.headline(report)).concat(),
            obstacles,
            rules: listed.iter().map(|rule| outline_rule(report, rule)).collect(),
            footnotes: lines(|page| {
                page.count_built_in(report, &counted);
                page.assumptions_and_notes(report);
                left_out(report).iter().for_each(|line| page.line(0, line));
                page.next_step(report);
            }),
            hazards: report.findings.iter().map(|hazard| hazard.name.clone()).collect(),
            paths: outline_paths(report, &listed),
        }
    }
}

/// Explains each claim that the headline counts as left out.
fn left_out(report: &Report) -> Vec<String> {
    let rules = report.not_applicable.iter().filter(|name| report.is_left_out(name));
    let of_rules = rules.map(|name| format!("Left out: {name}. {}", report.not_applicable_reason(name)));
    let others = report.left_out_claims().into_iter().map(|it| format!("Left out: {} ({}).", it.subject, it.cause));
    of_rules.chain(others).collect()
}

/// Outlines the paths of the listed rules that do not hold, of the hazards, and of the other listed rules.
fn outline_paths(report: &Report, listed: &[&RuleReport]) -> Vec<OutlinedPath> {
    let failed = listed.iter().copied().filter(|rule| rule.verdict != Verdict::Holds);
    let hazards = report.rules.iter().filter(|rule| rule.is_found_hazard());
    let holding = listed.iter().copied().filter(|rule| rule.verdict == Verdict::Holds);
    failed.chain(hazards).chain(holding).filter_map(|rule| outline_path(report, rule)).collect()
}

/// Returns the lines that a function writes, without their indentation.
fn lines(write: impl FnOnce(&mut Page)) -> Vec<String> {
    let mut page = Page::new(UNBROKEN);
    write(&mut page);
    page.out.lines().map(|line| line.trim().to_owned()).collect()
}

fn steps_of(rule: &RuleReport) -> Option<&[StepReport]> {
    rule.path.as_deref().filter(|path| !path.is_empty())
}

fn outline_rule(report: &Report, rule: &RuleReport) -> OutlinedRule {
    OutlinedRule {
        verdict: rule.verdict.word(),
        name: kind_and_name(rule),
        extent: Page::new(UNBROKEN).extent(report, rule),
        // A rule with a path has its remarks there instead.
        remarks: if steps_of(rule).is_some() { Vec::new() } else { lines(|page| page.remarks(report, rule)) },
    }
}

fn outline_path(report: &Report, rule: &RuleReport) -> Option<OutlinedPath> {
    let path = steps_of(rule)?;
    let wording = Wording::new(report, path);
    let mut steps: Vec<OutlinedStep> = Vec::new();
    for part in abridged(path) {
        match part {
            PathPart::Step(number, step) => steps.push(outline_step(report, number, step, &wording)),
            PathPart::Repeats(sentence) => steps.last_mut()?.add_repeats(sentence),
        }
    }

    let (claim, detail) = claim_and_detail(&report.declaration, rule);
    let mut remarks = vec![claim, detail];
    if !rule.start.is_empty() {
        remarks.push(describe_start(&rule.start));
    }
    if rule.loop_from.is_some() {
        remarks.push(describe_run(rule));
    }
    remarks.extend(rule.closing_sentences());
    remarks.retain(|remark| !remark.is_empty());
    Some(OutlinedPath {
        rule: kind_and_name(rule),
        is_counterexample: rule.verdict == Verdict::Violated,
        remarks,
        steps,
    })
}

fn outline_step(report: &Report, number: usize, step: &StepReport, wording: &Wording<'_>) -> OutlinedStep {
    let mut effects = vec![wording.result(step)];
    effects.extend(step.all_changes().iter().map(field_change));
    OutlinedStep {
        number,
        call: step.by.as_ref().map_or(String::new(), |actor| format!("{actor}: ")) + &wording.call(step),
        effects,
        line: report.step_line(step).map(|place| place.line),
        repeats: None,
        entity: step.entity.clone(),
        state: step.to.clone(),
    }
}
