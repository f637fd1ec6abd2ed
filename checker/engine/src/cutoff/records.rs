//! Keeps the results of each search apart, so that those of a postponed search can be withdrawn.
//!
//! A search adds to the evidence of each of its rules: its description as `grounds`, or else why it has ended early as
//! `stop`, and the reasons why it is no proof as `obstacles`. A long search is *postponed*: it is repeated after the
//! other methods, and the results of the repetition replace the first ones.
//!
//! The built-in rules have one search for each entity, and are proved only if none of these has an obstacle. For
//! example, the search for `A` is postponed, and that for `B` tries only samples. Repeating the first withdraws "the
//! search is not complete", but the obstacle of the second has to stay.

use super::plan::SearchPlan;
use crate::evidence::RuleEvidence;
use crate::rules::Builtin;

/// The results of the search for one plan. If a smaller search that tries only some values (*samples*) has run in its
/// place, they include the results of that one.
pub(super) struct SearchRecord {
    pub(super) plan: SearchPlan,
    /// The reasons why the search is no proof.
    pub(super) obstacles: Vec<String>,
    /// The description of the search, or else the reason why it has stopped.
    pub(super) end: Result<String, String>,
    /// True if the search was put off, and waits to be repeated.
    pub(super) is_postponed: bool,
}

impl SearchRecord {
    /// Adds all that keeps this search from proving a rule: its obstacles, and the reason for an early end.
    fn add_gaps_to(&self, rule: &mut RuleEvidence) {
        self.obstacles.iter().for_each(|reason| rule.add_obstacle(reason));
        if let Err(stop) = &self.end {
            rule.stop = Some(stop.clone());
        }
    }

    fn withdraw_from(&self, rule: &mut RuleEvidence) {
        rule.obstacles.retain(|reason| !self.obstacles.contains(reason));
        match &self.end {
            Ok(text) => {
                if let Some(position) = rule.grounds.iter().position(|grounds| grounds == text) {
                    rule.grounds.remove(position);
                }
            }
            Err(stop) => _ = rule.stop.take_if(|known| known == stop),
        }
    }
}

/// The searches so far.
#[derive(Default)]
pub(crate) struct SearchRecords(Vec<SearchRecord>);

impl SearchRecords {
    pub(crate) fn has_postponed(&self) -> bool {
        self.0.iter().any(|record| record.is_postponed)
    }

    /// Adds the results of a search to the evidence of its rules.
    pub(super) fn add(&mut self, record: SearchRecord, evidence: &mut [RuleEvidence]) {
        for rule in record.plan.rules_in_check() {
            if let Ok(description) = &record.end {
                evidence[rule.0].grounds.push(description.clone());
            }
            record.add_gaps_to(&mut evidence[rule.0]);
        }
        self.0.push(record);
    }

    /// Returns the index and the plan of the first postponed search, which then no longer counts as postponed.
    pub(super) fn next_postponed(&mut self) -> Option<(usize, SearchPlan)> {
        let index = self.0.iter().position(|record| record.is_postponed)?;
        self.0[index].is_postponed = false;
        Some((index, self.0[index].plan.clone()))
    }

    /// Removes the results of the search with this index from the evidence of the rules for which it is repeated.
    pub(super) fn withdraw(&mut self, index: usize, repetition: &SearchPlan, evidence: &mut [RuleEvidence]) {
        let withdrawn = &mut self.0[index];
        // The record keeps only the rules that are not searched again. `builtin` stands for all built-in rules.
        withdrawn.plan.builtin &= !repetition.builtin;
        withdrawn.plan.rules.retain(|rule| !repetition.rules.contains(rule));
        for rule in repetition.rules_in_check() {
            withdrawn.withdraw_from(&mut evidence[rule.0]);
        }

        // Another search may have had an obstacle with the same text.
        if repetition.builtin {
            for record in self.0.iter().filter(|record| record.plan.builtin) {
                Builtin::ALL.iter().for_each(|rule| record.add_gaps_to(&mut evidence[rule.index()]));
            }
        }
    }
}
