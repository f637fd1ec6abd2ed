//! Proves safety rules by searching a few rows, with one world for each order of their values.
//!
//! Take a declaration that stores a `price` and compares it with a `limit`. It cannot tell the world with 3 and 5 from
//! that with 10 and 99, so one of them stands for both (data independence). Such worlds have one *arrangement*, or order
//! type, and there are finitely many arrangements. If a rule also needs only some number of rows, its *cutoff*, a search
//! of them proves it. Arrangements know no clock and no messages.
//!
//! | modules | job |
//! |---|---|
//! | `lists` | find the rules that no search can decide, because they depend on a list |
//! | `usage`, `builtin_usage`, `classes` | find the distinctions that the declaration makes between the values at its places |
//! | `value_class`, `gaps`, `inputs` | choose the values that stand for all others |
//! | `row_support`, `condition_support`, `references` | find the rows on which a condition or a row depends |
//! | `rows`, `plan` | find the number of rows that each rule needs |
//! | `arrangement`, `search`, `step_limits` | explore one representative of each arrangement |
//! | `concrete`, `findings` | turn a path between representatives into a real one, and record it |
//! | `proof`, `too_few_values`, `descriptions` | record what a search proves |
//! | `certificate` | write such a proof for a solver to confirm (feature `solver`) |

mod arrangement;
mod builtin_usage;
#[cfg(feature = "solver")]
mod certificate;
mod classes;
mod concrete;
mod condition_support;
mod descriptions;
mod findings;
mod gaps;
mod inputs;
mod lists;
mod plan;
mod proof;
mod references;
mod row_support;
mod rows;
mod search;
mod step_limits;
mod too_few_values;
mod usage;
mod value_class;

pub(crate) use step_limits::PostponedSearch;

use crate::evidence::{Evidence, RuleEvidence, Setting};
use crate::rules::RuleId;
use plan::SearchPlan;

/// The searches of arrangements, at work on the evidence of a check.
pub(crate) struct Cutoffs<'e, 'a> {
    setting: &'a Setting<'a>,
    evidence: &'e mut Evidence<'a>,
    postponed: &'e mut Vec<PostponedSearch>,
}

impl<'e, 'a> Cutoffs<'e, 'a> {
    pub(crate) fn new(evidence: &'e mut Evidence<'a>, postponed: &'e mut Vec<PostponedSearch>) -> Self {
        Self { setting: evidence.setting, evidence, postponed }
    }

    /// Searches for all rules. If `may_be_postponed`, a search that is unlikely to finish is put off.
    pub(crate) fn search_arrangements(&mut self, may_be_postponed: bool) {
        for plan in self.plan() {
            self.search_and_record(&SearchPlan { may_be_postponed, ..plan });
        }
    }

    /// Repeats the searches that were put off with their whole budget, for the rules that have neither proof nor path.
    pub(crate) fn search_postponed(&mut self) {
        for PostponedSearch { mut plan, evidence_before } in std::mem::take(self.postponed) {
            plan.may_be_postponed = false;
            // The built-in rules were tested with samples. That is enough unless the user asks for proofs, or some
            // coverage is still missing.
            plan.builtin &= self.setting.options.unbounded.enabled || !self.evidence.coverage_goals().is_empty();
            plan.rules.retain(|index| {
                let rule = RuleId::declared(*index);
                self.evidence.accepts_path(rule) && !self.evidence.rules[rule.0].is_proof()
            });

            // The obstacles of the search that was put off, and of its stand-in with samples, must not count against this
            // one. So each rule gets its earlier evidence back, and keeps only two findings of other methods.
            for rule in plan.rules_in_check() {
                let failed_induction = self.evidence.rules[rule.0].failed_induction.take();
                let overlong_run = self.evidence.rules[rule.0].overlong_run;
                self.evidence.rules[rule.0] =
                    RuleEvidence { failed_induction, overlong_run, ..evidence_before[rule.0].clone() };
            }
            if plan.builtin || !plan.rules.is_empty() {
                self.search_and_record(&plan);
            }
        }
    }

    fn search_and_record(&mut self, plan: &SearchPlan) {
        let result = self.carry_out(plan);
        for rule in plan.rules_in_check() {
            match result.clone() {
                Ok(grounds) => self.evidence.rules[rule.0].grounds.push(grounds),
                Err(stop) => self.evidence.rules[rule.0].stop = Some(stop),
            }
        }
    }
}
