//! The sentences of a report about the whole check: how many rules are proved, and why it is incomplete.

use super::Evidence;
use crate::limits::Stop;
use crate::report::{Extent, Report, RuleReport};
use crate::rules::{Kind, RuleId, rules_of};
use crate::verdict::Verdict;

/// The number of proofs among some safety rules.
#[derive(Default)]
struct ProvedShare {
    proved: usize,
    total: usize,
}

impl ProvedShare {
    fn count(&mut self, is_proved: bool) {
        self.proved += usize::from(is_proved);
        self.total += 1;
    }

    fn text(&self) -> String {
        format!("{} of {}", self.proved, self.total)
    }
}

/// The safety rules that the summary of a report counts.
enum Counted {
    /// The check is made of runs and the solver alone, as with time or messages, and no safety rule is declared.
    NoRule,
    /// Only the declared rules, as in "3 of 3 declared safety rules are proved", because no search has proved a
    /// built-in one.
    Declared,
    /// Both kinds, as in "2 of 3 declared safety rules and 9 of 9 built-in ones are proved".
    DeclaredAndBuiltin,
    /// None needs counting, since all declared and built-in rules are proved and no rule was skipped.
    AllProved,
}

impl Evidence<'_> {
    /// Names the limit that has left a rule incomplete, if one has.
    pub(super) fn limit_reached(&self, report: &Report) -> Option<String> {
        let open: Vec<&RuleReport> = report.rules.iter().filter(|rule| rule.verdict == Verdict::Incomplete).collect();
        if open.is_empty() {
            return None;
        }
        if self.fails_fast() {
            return Some(Stop::Violation.reason().to_owned());
        }

        for (info, evidence) in rules_of(self.setting.system_with_logs).iter().zip(&self.rules) {
            let is_stopped = open.iter().any(|rule| rule.name == info.name);
            if is_stopped && evidence.stop.is_some() {
                return evidence.stop.clone();
            }
        }
        None
    }

    /// Writes a sentence such as "2 of 3 declared safety rules are proved for every value and any number of rows."
    pub(super) fn summary(&self, report: &Report) -> String {
        let (declared, builtin) = self.proved_shares(report);
        let rules = match self.counted(&declared, &builtin) {
            Counted::NoRule => return "The declaration has no safety rule.".to_owned(),
            Counted::Declared => format!("{} declared safety rules are proved", declared.text()),
            Counted::DeclaredAndBuiltin => {
                format!("{} declared safety rules and {} built-in ones are proved", declared.text(), builtin.text())
            }
            Counted::AllProved => "Every safety rule holds".to_owned(),
        };

        let start = match self.setting.bound {
            Some(bound) if !bound.start.is_empty() => format!(", from the first rows of the bound `{}`", bound.name),
            _ if self.setting.declared_system.bounds.iter().any(|bound| !bound.start.is_empty()) => {
                ", from an empty store".to_owned()
            }
            _ => String::new(),
        };
        format!("{rules} for every value and any number of rows{start}.")
    }

    /// Counts the proofs among the declared safety rules, also those that name bounds, and among the built-in ones.
    fn proved_shares(&self, report: &Report) -> (ProvedShare, ProvedShare) {
        let mut declared = ProvedShare::default();
        let mut builtin = ProvedShare::default();
        for (index, info) in rules_of(self.setting.system_with_logs).iter().enumerate() {
            let rule = report.rules.iter().find(|rule| rule.name == info.name);
            let is_proved = rule.is_some_and(|rule| rule.verdict == Verdict::Holds)
                && report.scope(&info.name).is_some_and(|scope| scope.extent == Extent::Unbounded);
            match info.kind {
                Kind::Always | Kind::Never => declared.count(is_proved),
                Kind::Builtin if rule.is_some() && self.is_safety_rule(RuleId(index)) => builtin.count(is_proved),
                _ => {}
            }
        }
        (declared, builtin)
    }

    /// Chooses the rules to count. `searches_arrangements` is true if the check may use exhaustive searches of a few
    /// rows (`cutoff`). It is false with time or messages, for example.
    ///
    /// | safety rules | with those searches | without them |
    /// |---|---|---|
    /// | some are declared | both kinds if a built-in rule is proved, else the declared ones | the declared ones |
    /// | none is declared | both kinds | no rule |
    fn counted(&self, declared: &ProvedShare, builtin: &ProvedShare) -> Counted {
        let mentions_builtin = self.searches_arrangements && builtin.proved > 0;
        if declared.total > 0 && !mentions_builtin {
            return Counted::Declared;
        }
        if declared.total == 0 && !self.searches_arrangements {
            return Counted::NoRule;
        }

        let total = declared.total + builtin.total;
        let is_all_proved = total > 0 && declared.proved + builtin.proved == total;
        let has_skipped_rule = self.rules.iter().any(|rule| rule.is_skipped);
        if is_all_proved && !has_skipped_rule { Counted::AllProved } else { Counted::DeclaredAndBuiltin }
    }
}

/// Says how many liveness rules are proved.
pub(super) fn summary_of_liveness(report: &Report) -> String {
    let proved = report.rules.iter().filter(|rule| rule.kind == Kind::Eventually && rule.verdict == Verdict::Holds);
    match proved.count() {
        0 => String::new(),
        1 => " 1 liveness rule is proved for every value.".to_owned(),
        count => format!(" {count} liveness rules are proved for every value."),
    }
}
