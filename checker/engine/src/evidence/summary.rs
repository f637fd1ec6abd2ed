//! The sentences of a report about the whole check: how many rules are proved, and why it is incomplete.

use super::Evidence;
use crate::checklist::Finding;
use crate::limits::Stop;
use crate::report::internal::finding_of;
use crate::report::{Extent, Report, RuleReport};
use crate::rules::{Kind, RuleId, rules_of};
use crate::support::numbers::plural;
use crate::verdict::Verdict;

impl Evidence<'_> {
    /// Names the limit that left a rule undecided, or else the undecided rules.
    pub(crate) fn incomplete(&self, report: &Report) -> Option<String> {
        let is_open = |rule: &&RuleReport| matches!(finding_of(report, rule), Finding::NotExamined { .. });
        let open: Vec<&RuleReport> = report.rules.iter().filter(is_open).collect();
        if open.is_empty() {
            return None;
        }
        if self.fails_fast() {
            return Some(Stop::Violation.reason().to_owned());
        }

        for (info, evidence) in rules_of(self.setting.places.system).iter().zip(&self.rules) {
            let is_stopped = open.iter().any(|rule| rule.name == info.name && rule.verdict == Verdict::Incomplete);
            if is_stopped && evidence.stop.is_some() {
                return evidence.stop.clone();
            }
        }

        let names: Vec<String> = open.iter().map(|rule| format!("`{}`", rule.name)).collect();
        Some(format!("not decided without a bound: {}", names.join(", ")))
    }

    /// Counts the proofs among all safety rules, also those that name bounds.
    pub(super) fn summary(&self, report: &Report) -> String {
        // For each safety rule, true if it is proved.
        let mut declared = Vec::new();
        let mut builtin = Vec::new();
        for (index, info) in rules_of(self.setting.places.system).iter().enumerate() {
            let rule = report.rules.iter().find(|rule| rule.name == info.name);
            let is_proved = rule.is_some_and(|rule| rule.verdict == Verdict::Holds)
                && report.scope(&info.name).is_some_and(|scope| scope.extent == Extent::Unbounded);
            match info.kind {
                Kind::Always | Kind::Never => declared.push(is_proved),
                Kind::Builtin if rule.is_some() && self.is_safety_rule(RuleId(index)) => builtin.push(is_proved),
                _ => {}
            }
        }

        let share = |rules: &[bool]| format!("{} of {}", rules.iter().filter(|it| **it).count(), rules.len());
        let all = [&declared[..], &builtin].concat();
        let has_builtin_proof = self.has_searches && builtin.contains(&true);
        let rules = if !self.has_searches && declared.is_empty() {
            return "The declaration has no safety rule.".to_owned();
        } else if !declared.is_empty() && !has_builtin_proof {
            format!("{} declared safety rules are proved", share(&declared))
        } else if all.contains(&false) || all.is_empty() || self.rules.iter().any(|it| it.is_skipped) {
            format!("{} declared safety rules and {} built-in ones are proved", share(&declared), share(&builtin))
        } else {
            "Every safety rule holds".to_owned()
        };

        let start = match self.setting.bound {
            Some(bound) if !bound.start.is_empty() => format!(", from the first rows of the bound `{}`", bound.name),
            _ if self.setting.system.bounds.iter().any(|bound| !bound.start.is_empty()) => {
                ", from an empty store".to_owned()
            }
            _ => String::new(),
        };
        format!("{rules} for every value and any number of rows{start}.")
    }

    /// Says how far the liveness rules reach that hold, in sentences that follow the summary.
    pub(super) fn summary_of_liveness(&self, report: &Report) -> String {
        let holding =
            report.rules.iter().filter(|rule| rule.kind == Kind::Eventually && rule.verdict == Verdict::Holds);
        let (proved, sampled): (Vec<_>, Vec<_>) =
            holding.partition(|rule| report.scope(&rule.name).is_some_and(|scope| scope.extent == Extent::Unbounded));

        let mut text = String::new();
        if !proved.is_empty() {
            let verb = if proved.len() == 1 { "is" } else { "are" };
            text += &format!(" {} {verb} proved for every value.", plural(proved.len(), "liveness rule"));
        }
        if !sampled.is_empty() && self.setting.bound.is_none() {
            let subject = if proved.is_empty() { "Liveness is" } else { "The others are" };
            text += &format!(" {subject} checked only within a small derived bound.");
        }
        text
    }
}
