//! Compares and merges explanations that have taken the same lines, possibly in different orders.
//!
//! Besides its rows, an explanation has four *merits*: its `assumptions`, its `breaches` (the rules that it breaks and
//! that are not reported yet), its `first_breach` (reported or not), and its `first_undecided_line`, which it has
//! accepted although the solver could not decide it. `subsumes` and `merge` each have to treat all four.
//!
//! For example, two orders leave the same rows. One breaks the rules A and B, and the other breaks only B. Either may
//! be the true one, so the merged explanation breaks only B.
//!
//! If one breaks only A and the other only B, no breach remains. But `first_breach` stays set, because every order
//! breaks some rule: the log must not pass, although no single rule can be accused.

use super::Tracker;
use super::assumptions::Assumptions;
use super::rules::Breach;

impl Tracker<'_> {
    /// The key by which the best explanation sorts first: one that breaks no rule, and then one that assumes less.
    pub(crate) fn rank(&self) -> (bool, Assumptions) {
        (self.first_breach.is_some(), self.assumptions)
    }

    /// Returns true if no further lines can make the other explanation better than this one. Among the first
    /// undecided lines, `None` is the least and the best.
    pub(crate) fn subsumes(&self, other: &Self) -> bool {
        self.rank() <= other.rank()
            && self.first_undecided_line <= other.first_undecided_line
            && self.breaches.iter().all(|(rule, ours)| {
                other.breaches.get(rule).is_some_and(|theirs| ours.doubt == theirs.doubt && ours.rows == theirs.rows)
            })
            && self.has_same_rows(other)
    }

    /// Returns true if both have left the system in the same state, including a step or a transaction in progress.
    /// The other fields are about the log or the merits of an explanation, and are not compared.
    pub(crate) fn has_same_rows(&self, other: &Self) -> bool {
        self.pending == other.pending
            && self.transactions.is_same(&other.transactions)
            && self.knowledge == other.knowledge
    }

    /// Merges with an explanation that has the same rows. The result accuses the system of no more than either does.
    ///
    /// Only the merits carry an accusation or a doubt into the report, and each is merged below. The fields about the
    /// current line, the current tie and the habits of the log stay those of `self`.
    pub(crate) fn merge(&mut self, other: &Self) {
        // The summary describes the better of the two, with the moves that it has counted.
        if other.rank() < self.rank() {
            self.assumptions = other.assumptions;
            self.knowledge.moves.clone_from(&other.knowledge.moves);
        }

        self.breaches.retain(|rule, breach| {
            let Some(other) = other.breaches.get(rule) else { return false };
            breach.weaken_to(other);
            true
        });
        if other.first_breach.is_none() {
            self.first_breach = None;
        }

        // `None` is the least: one explanation without an undecided line is enough.
        self.first_undecided_line = self.first_undecided_line.min(other.first_undecided_line);
    }
}

impl Breach {
    /// Keeps only what is also true of another breach of the same rule. The result is in doubt if either is, and has
    /// the later line, because only from there on have both explanations broken the rule.
    pub(crate) fn weaken_to(&mut self, other: &Self) {
        self.doubt = self.doubt.or(other.doubt);
        self.line = self.line.max(other.line);
        self.rows.retain(|row| other.rows.contains(row));
    }
}
