//! Builds a report: collects the verdicts of the rules, and describes the search and its size.

use crate::declaration::Declaration;
use crate::explored::{Explored, Method};
use crate::limits::Stop;
use crate::memory::peak_bytes;
use crate::options::EngineChoice;
use crate::report::incomplete::incomplete_reason;
use crate::report::messages::{inexact_reason, overflow_reason, without_lost_messages};
use crate::report::method::{SymmetryUse, method_text};
use crate::report::verdicts::{SearchedRule, zones_of};
use crate::report::{CellReport, FoundHazard, PermanentRows, Report, coverage_within, judged};
use crate::rules::{Kind, RuleId, rules_of};
use crate::verdict::Verdict;
use selvedge_report::report::SubjectKind;
use selvedge_report::report::{ReportBound, ReportEngine};
use selvedge_spec::interpret::{self, Input};
use selvedge_spec::ir::{Bound, CommandId, System};
use selvedge_spec::sort::inserted;
use std::collections::BTreeSet;
use std::time::Duration;

/// The inputs of a check, for its report.
pub(crate) struct CheckRun<'a> {
    pub(crate) declaration: &'a Declaration,
    pub(crate) bound: &'a Bound,
    pub(crate) commands: &'a [(CommandId, Input)],
    pub(crate) engine: EngineChoice,
    pub(crate) subject: SubjectKind,
    /// True if symmetry reduction was asked for.
    pub(crate) symmetry: bool,
    pub(crate) took: Duration,
}

impl CheckRun<'_> {
    /// The report on an exploration.
    pub(crate) fn report(&self, explored: &Explored) -> Report {
        let system = &self.declaration.lowered;

        // If messages did not fit into the bound, some paths of the search are not real.
        let overflow = overflow_reason(system, self.bound, explored);
        let with_real_paths_only =
            if overflow.is_some() { Some(without_lost_messages(system, explored)) } else { None };
        let explored = with_real_paths_only.as_ref().unwrap_or(explored);

        let permanent_rows = PermanentRows::new(system, self.bound);
        let coverage = coverage_within(system, &permanent_rows, &explored.cells, &explored.moves, &explored.states);

        let mut rules = Vec::new();
        let mut findings = Vec::new();
        let mut not_applicable = Vec::new();
        for (index, info) in rules_of(system).iter().enumerate() {
            let searched = SearchedRule {
                id: RuleId(index),
                info,
                run: self,
                explored,
                coverage: &coverage,
                has_overflow: overflow.is_some(),
            };
            let Some(rule) = searched.report() else {
                not_applicable.push(info.name.clone());
                continue;
            };
            if info.kind == Kind::Hazard && rule.verdict == Verdict::Holds {
                findings.push(FoundHazard::of(&rule));
            }
            rules.push(rule);
        }

        let report = Report {
            declaration: self.declaration.clone(),
            system: system.name.text.clone(),
            path: self.declaration.path.clone(),
            bound: ReportBound::of(self.bound),
            engine: ReportEngine::Chosen(self.engine),
            subject: self.subject,
            // `judged` replaces this verdict.
            verdict: Verdict::Incomplete,
            incomplete: self.why_incomplete(explored, overflow),
            method: method_text(&explored.method) + &SymmetryUse::of(explored, self.symmetry).remark(),
            orbits: match *explored.method.of_counts() {
                Method::Symmetry { orbits, .. } | Method::Classes { classes: orbits, .. } => Some(orbits),
                _ => None,
            },
            factors: command_counts(system, self.bound),
            commands: self.commands.len(),
            worlds: usize::try_from(explored.worlds).unwrap_or(usize::MAX),
            steps: explored.steps,
            depth: explored.depth,
            coverage,
            cells: CellReport::all(system, |cell| explored.cells.contains(cell)),
            rules,
            not_applicable,
            findings,
            seconds: self.took.as_secs_f64(),
            peak_bytes: peak_bytes(),
            looks_beyond_bound: false,
            unselected_rules: Vec::new(),
            missing_solver: None,
            next_step: None,
            unbounded: None,
        };
        judged(report)
    }

    /// Joins the reasons why the check is incomplete: a limit, lost messages, and messages that were not followed exactly.
    fn why_incomplete(&self, explored: &Explored, overflow: Option<String>) -> Option<String> {
        let stopped = explored.stop.map(|stop| match zones_of(explored) {
            Some(zones) if stop == Stop::Undecided => zones.reasons().join("; "),
            _ => incomplete_reason(&self.declaration.lowered, self.bound, stop, &explored.contents),
        });

        // Merged messages can be both the reason of a rule and a part of `overflow`. They are named once.
        let is_in_overflow = |reason: &str| overflow.as_ref().is_some_and(|text| text.contains(reason));
        let inexact =
            (0..explored.rule_results.len()).filter_map(|index| inexact_reason(self, explored, RuleId(index)));
        let inexact: BTreeSet<_> = inserted(inexact.filter(|reason| !is_in_overflow(reason)));

        let reasons: Vec<String> = stopped.into_iter().chain(overflow).chain(inexact).collect();
        if reasons.is_empty() { None } else { Some(reasons.join("; ")) }
    }
}

/// The name of each command, with its number of different inputs within the bound.
fn command_counts(system: &System, bound: &Bound) -> Vec<(String, u128)> {
    let all = interpret::factors(system, bound);
    all.iter().map(|factors| (system.command(factors.command).name.text.clone(), factors.count())).collect()
}
