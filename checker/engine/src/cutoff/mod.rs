//! Proves safety rules by searching a few rows, with one world for each order of their values.
//!
//! # An example
//!
//! An auction stores a `price` and a `limit`, and its guards compare them with each other and with 100. It cannot tell
//! the world with 3 and 5 from that with 10 and 99 (data independence). Both have the *arrangement*, or order type,
//! `price < limit < 100`. One world, the *representative*, stands for all that have this arrangement. To *expand* it is
//! to execute each command there, with one input for each way in which its values can compare.
//!
//! There are finitely many arrangements of a few rows. If a rule needs only some number of rows, its *cutoff*, then a
//! search of them proves it for any number. "No two auctions sell the same item" needs two. Arrangements know no clock
//! and no messages.
//!
//! # Values
//!
//! Places form one *class* if the declaration compares them or copies between them, as with `price`, `limit` and the
//! input of a bid. Values of different classes never meet. The most demanding operation on any member decides the
//! values that a search needs:
//!
//! | the class is | if the declaration | the search needs |
//! |---|---|---|
//! | *copied* | only copies the values | one example value for each place |
//! | *equated* | tests them for equality | the constants, and a fixed list of other values, its *pool* |
//! | *ordered* | tests their order | the constants, and room in each *gap*, the range between two neighbouring ones |
//! | *exact* | computes with them | every value, or a few *samples* if an input has too many |
//!
//! A value of an equated or ordered class that is no constant is *symbolic*: only its relations to the others count.
//!
//! # Rows
//!
//! The *support* of a condition is the rows that have to stay so that it keeps its value, whichever other rows are
//! dropped. That of a true `some a in Auction: ...` is its one witness. A row that stays also needs its *references*,
//! the rows on which its own changes depend. Together they give the cutoff. A support or a cutoff that is too large
//! only makes a search larger, but one that is too small is unsound.
//!
//! A rule that reads the basis also needs a command *in flight*: one that is issued, but not yet executed.
//!
//! # What counts
//!
//! A search is a proof only if it is complete, has the cutoff of the rule, and has neither samples nor too small a
//! pool. A path between representatives may be impossible, so it counts only once it has been executed with real
//! values.
//!
//! # Modules
//!
//! | modules | job |
//! |---|---|
//! | `lists` | find the rules that no search can decide, because they depend on a list |
//! | `usage`, `builtin_usage`, `classes` | find the distinctions that the declaration makes between the values at its places |
//! | `value_class`, `supply`, `gaps`, `inputs` | choose the values that stand for all others |
//! | `projections`, `claims` | treat the fields that no command observes a few at a time |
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
mod claims;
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
mod projections;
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

use crate::evidence::Evidence;
use crate::rules::RuleId;
use plan::{SearchPlan, SearchSubject, SearchedRules};
use proof::Searcher;
use records::{SearchRecord, publish};

/// The searches of arrangements in one attempt.
#[derive(Default)]
pub(crate) struct Arrangements {
    /// Each rule has one record, or one for each entity if it is built in.
    records: Vec<SearchRecord>,
}

impl Arrangements {
    /// Searches for all rules. With `may_pause`, a search that is unlikely to finish gives up early.
    pub(crate) fn search(&mut self, evidence: &mut Evidence<'_>, may_pause: bool) {
        for plan in plan::plans(evidence, SearchedRules::All) {
            self.records.push(Searcher::new(evidence).carry_out(SearchPlan { may_be_postponed: may_pause, ..plan }));
        }
        publish(&self.records, evidence);
    }

    pub(crate) fn has_paused(&self) -> bool {
        self.records.iter().any(|record| record.is_postponed)
    }

    /// Repeats with their whole budget the searches that gave up early, for the rules that have neither proof nor path.
    pub(crate) fn search_again(&mut self, evidence: &mut Evidence<'_>) {
        while let Some(paused) = self.records.iter_mut().find(|record| record.is_postponed) {
            paused.is_postponed = false;
            let mut plan = SearchPlan { may_be_postponed: false, ..paused.plan.clone() };

            // The built-in rules were tested with samples. That is enough unless the user asks for proofs, or some
            // coverage is missing.
            plan.builtin &= evidence.setting.options.unbounded.enabled || !evidence.goals().of_coverage().is_empty();
            plan.rules.retain(|index| evidence.open().is_undecided(RuleId::declared(*index)));

            if plan.builtin || !plan.rules.is_empty() {
                paused.plan.builtin &= !plan.builtin;
                paused.plan.rules.retain(|rule| !plan.rules.contains(rule));
                self.records.push(Searcher::new(evidence).carry_out(plan));
            }
        }
        publish(&self.records, evidence);
    }
}

/// Searches a mutant for its declared rules alone, which needs far fewer steps than the built-in ones do.
pub(crate) fn search_mutant(evidence: &mut Evidence<'_>) {
    let mut records = Vec::new();
    for plan in plan::plans(evidence, SearchedRules::Declared) {
        records.push(Searcher::new(evidence).carry_out(SearchPlan { subject: SearchSubject::Mutant, ..plan }));
    }
    publish(&records, evidence);
}
