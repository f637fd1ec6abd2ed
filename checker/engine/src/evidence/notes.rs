//! The remarks on a whole check.

use super::Evidence;
use crate::rules::{RuleId, rules_of};
use crate::support::numbers::grouped;
use selvedge_spec::ir::EntityId;

impl Evidence<'_> {
    /// Adds a remark on the whole check, once.
    pub(crate) fn note(&mut self, text: String) {
        if !self.report.notes.contains(&text) {
            self.report.notes.push(text);
        }
    }

    /// Adds the remark that there is no solver, which a report puts first.
    pub(crate) fn note_missing_solver(&mut self, text: String) {
        self.missing_solver = Some(text.clone());
        self.note(text);
    }

    /// Lists the remarks that later methods can still change.
    pub(super) fn notes_on_proofs(&self) -> Vec<String> {
        let mut notes = Vec::new();
        if let Some(limits) = self.row_limits_in_words() {
            notes.push(format!("The proofs assume {limits}, so that sums fit into 64 bits."));
        }

        // A rule that an executed path decides needs neither of the next two remarks.
        let rules = rules_of(self.setting.declared_system);
        let without_path = rules.iter().enumerate().filter(|(index, _)| !self.has_path(RuleId(*index)));

        let out_of_budget = without_path.clone().filter(|(index, _)| self.rules[*index].is_inference_cut);
        let names: Vec<_> = out_of_budget.map(|(_, rule)| rule.name.as_str()).collect();
        if !names.is_empty() {
            notes.push(format!("Inference reached its budget for `{}`.", names.join("`, `")));
        }

        for (index, rule) in without_path {
            if let Some(steps) = self.rules[index].overlong_run.map(grouped) {
                let verb = if rule.kind.is_search() { "reaches" } else { "breaks" };
                notes.push(format!(
                    "A run of {steps} steps {verb} `{}`, but is too long to be executed. With smaller limits in the guards, the check shows it.",
                    rule.name
                ));
            }
        }

        notes.extend(self.notes_on_proof_file());
        notes
    }

    /// Records that a run which is too long to be executed would decide some rules.
    pub(crate) fn note_overlong_run(&mut self, decided: &[RuleId], length: u128) {
        for rule in decided {
            let known = &mut self.rules[rule.0].overlong_run;
            *known = Some(known.map_or(length, |known| known.min(length)));
        }
    }

    /// Words the greatest numbers of rows that the proofs assume, so that sums over them are exact; `None` if there is
    /// no such limit.
    pub(crate) fn row_limits_in_words(&self) -> Option<String> {
        let words = |(entity, rows): (&EntityId, &u128)| {
            format!("{} rows of `{}`", grouped(*rows), self.setting.system_with_logs.entity(*entity).name)
        };
        let limits: Vec<_> = self.row_limits.iter().map(words).collect();
        if limits.is_empty() { None } else { Some(format!("at most {}", limits.join(" and "))) }
    }
}
