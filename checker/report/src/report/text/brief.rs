//! The short report on a system that holds, in one bound or in several.

use super::{Ink, Page};
use crate::checklist::Checklist;
use crate::report::Report;
use crate::rules::Kind;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Returns true if two reports are about the same check in two bounds.
pub(super) fn differ_in_bound(one: &Report, other: &Report) -> bool {
    Arc::ptr_eq(&one.declaration.system, &other.declaration.system)
        && (&one.system, &one.engine, &one.subject) == (&other.system, &other.engine, &other.subject)
        && one.assumptions() == other.assumptions()
        && one.bound != other.bound
}

impl Page {
    /// Writes numbers and names in place of lists. There is one report for each bound.
    pub(super) fn brief(mut self, reports: &[Report]) -> String {
        let first = &reports[0];
        if reports.len() == 1 {
            self.headline(first);
            self.line(2, &self.sizes(first));
        } else {
            self.head_of_bounds(reports);
        }

        let claims = reports.iter().flat_map(Report::claims);
        let rules: BTreeMap<&str, Kind> = claims.map(|rule| (rule.name.as_str(), rule.kind)).collect();
        let built_in = rules.values().filter(|kind| **kind == Kind::Builtin).count();
        self.line(2, &format!("rules that hold: {} declared, {built_in} built in", rules.len() - built_in));

        let mut seen = BTreeSet::new();
        let hazards = reports.iter().flat_map(|report| &report.findings).map(|finding| finding.name.as_str());
        let hazards: Vec<&str> = hazards.filter(|name| seen.insert(*name)).collect();
        if !hazards.is_empty() {
            self.line(2, &format!("{} {}", self.inked(Ink::Warn, "hazards:"), hazards.join(", ")));
        }

        self.line(2, &format!("engine {}, on {}", first.engine, first.subject));
        self.assumptions(&first.assumptions());
        self.out
    }

    fn head_of_bounds(&mut self, reports: &[Report]) {
        let together = joint_checklist(reports);
        let name = self.inked(Ink::Strong, &reports[0].system);
        let bounds: Vec<&str> = reports.iter().map(|report| report.bound.as_str()).collect();
        let verdict = self.inked(Ink::Good, together.verdict().word());
        let gaps = together.gaps().unwrap_or_else(|| "none left out".to_owned());
        self.line(0, &format!("{name}, bounds {}: {verdict} ({gaps})", bounds.join(", ")));

        for report in reports {
            self.line(2, &format!("{}: {}", report.bound, self.sizes(report)));
        }
    }
}

/// The worst finding for each claim. A claim stays left out only if every bound leaves it out.
fn joint_checklist(reports: &[Report]) -> Checklist {
    let mut joint = Checklist::default();
    let mut ids = BTreeMap::new();
    for report in reports {
        for entry in report.checklist().entries() {
            let id = *ids.entry(entry.subject.clone()).or_insert_with(|| joint.add(&entry.subject));
            joint.record(id, entry.finding.clone());
        }
    }
    joint
}
