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
//! | `value_class`, `supply`, `gaps`, `inputs` | choose the values that stand for all others |
//! | `row_support`, `condition_support`, `references` | find the rows on which a condition or a row depends |
//! | `rows`, `plan` | find the number of rows that each rule needs |
//! | `arrangement`, `search`, `basis`, `step_limits` | explore one representative of each arrangement |
//! | `concrete`, `chains`, `findings` | turn a path between representatives into a real one, and record it |
//! | `proof`, `too_few_values`, `descriptions`, `records` | record what a search proves |
//! | `certificate`, `invariant` | write such a proof for a solver to confirm (feature `solver`) |

mod arrangement;
mod basis;
mod builtin_usage;
#[cfg(feature = "solver")]
mod certificate;
mod chains;
mod classes;
mod concrete;
mod condition_support;
mod descriptions;
mod findings;
mod gaps;
mod inputs;
#[cfg(feature = "solver")]
mod invariant;
mod lists;
mod plan;
mod proof;
mod records;
mod references;
mod row_support;
mod rows;
mod search;
mod step_limits;
mod supply;
mod too_few_values;
mod usage;
mod value_class;

pub(crate) use records::SearchRecords;

use crate::evidence::{Evidence, Setting};
use crate::rules::RuleId;
use plan::SearchPlan;

/// The searches of arrangements, at work on the evidence of a check.
pub(crate) struct Cutoffs<'e, 'a> {
    setting: &'a Setting<'a>,
    evidence: &'e mut Evidence<'a>,
    records: &'e mut SearchRecords,
}

impl<'e, 'a> Cutoffs<'e, 'a> {
    pub(crate) fn new(evidence: &'e mut Evidence<'a>, records: &'e mut SearchRecords) -> Self {
        Self { setting: evidence.setting, evidence, records }
    }

    /// Searches for all rules. If `may_be_postponed`, a search that is unlikely to finish is put off.
    pub(crate) fn search_arrangements(&mut self, may_be_postponed: bool) {
        for plan in self.plan() {
            self.search_and_record(SearchPlan { may_be_postponed, ..plan });
        }
    }

    /// Repeats the searches that were put off with their whole budget, for the rules that have neither proof nor path.
    pub(crate) fn search_postponed(&mut self) {
        while let Some((postponed, mut plan)) = self.records.next_postponed() {
            plan.may_be_postponed = false;

            // `plan.builtin` stands for all built-in rules, and `plan.rules` has the declared ones. The built-in rules
            // were tested with samples. That is enough unless the user asks for proofs, or some coverage is missing.
            let demands_proofs = self.setting.options.unbounded.enabled;
            let lacks_coverage = || !self.evidence.coverage_goals().is_empty();
            plan.builtin &= demands_proofs || lacks_coverage();
            plan.rules.retain(|index| {
                let rule = RuleId::declared(*index);
                self.evidence.accepts_path(rule) && !self.evidence.rules[rule.0].is_proof()
            });

            if plan.builtin || !plan.rules.is_empty() {
                // The new results for these rules replace those of the postponed search.
                self.records.withdraw(postponed, &plan, &mut self.evidence.rules);
                self.search_and_record(plan);
            }
        }
    }

    fn search_and_record(&mut self, plan: SearchPlan) {
        let record = self.carry_out(plan);
        self.records.add(record, &mut self.evidence.rules);
    }
}
