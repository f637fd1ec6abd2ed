//! The evidence for one rule.
//!
//! A method that supports a rule adds a sentence on what it did to `grounds`. That is a proof unless something speaks
//! against it: an entry in `obstacles`, or a `stop`. For example, a search that gives up halfway
//! leaves both grounds and an obstacle. The rule then stays unproved, even if another search adds grounds.

use crate::report::RuleReport;

/// Everything that is known about a rule, besides the paths of searches and runs.
#[derive(Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about the rule")]
pub(crate) struct RuleEvidence {
    /// The descriptions of the searches, or of the induction.
    pub(crate) grounds: Vec<String>,
    /// The reasons why the grounds are no proof.
    pub(crate) obstacles: Vec<String>,
    /// True if one of the obstacles is a Rust type with too few examples.
    pub(crate) lacks_examples: bool,
    /// The reason why not even the smallest search was complete, or why the random runs ended early.
    pub(crate) stop: Option<String>,
    /// True if induction proved the rule, which does not show whether its premise ever holds.
    pub(crate) is_inductive: bool,
    /// For a liveness rule that is proved by a *rank*, which falls while a row waits: the numbers of which that rank
    /// consists, apart from the state.
    pub(crate) rank: Option<Vec<String>>,
    /// The reason why induction did not prove the rule.
    pub(crate) failed_induction: Option<String>,
    /// True if `failed_induction` shows a step whose input, or a row before it, mixes several tenants. A server never
    /// mixes them, but a direct call can.
    pub(crate) fails_with_mixed_tenants: bool,
    /// True if the search for invariants that would prove the rule has reached a budget.
    pub(crate) is_inference_cut: bool,
    /// The length of the shortest run that would decide the rule, but is too long to be executed.
    pub(crate) overlong_run: Option<u128>,
    /// The remark on a path that may not be the shortest, such as "Z3 found the path; a shorter one may exist".
    pub(crate) path_origin: Option<&'static str>,
    /// The verdict with a path that a search within a derived bound has found.
    pub(crate) from_derived_bound: Option<RuleReport>,
    /// The result of a search within a derived bound that has neither proved nor refuted the rule.
    pub(crate) in_derived_bound: Option<DerivedResult>,
    /// True if a search has visited every run of a row, which proves the rule.
    pub(crate) is_exhausted: bool,
    /// True if the caller needs no verdict on the rule.
    pub(crate) is_skipped: bool,
}

/// The result for a rule of a search within a derived bound.
#[derive(Clone)]
pub(crate) enum DerivedResult {
    /// The rule holds in a bound with these entries, so its author can limit it to that bound.
    Holds(String),
    /// The search shows nothing, for this reason.
    Undecided(String),
}

impl RuleEvidence {
    pub(crate) fn add_obstacle(&mut self, reason: &str) {
        if !self.obstacles.iter().any(|known| known == reason) {
            self.obstacles.push(reason.to_owned());
        }
    }

    pub(crate) fn is_proof(&self) -> bool {
        self.is_tested() && self.obstacles.is_empty()
    }

    /// Returns true if some method supports the rule, and no limit has ended a search for it.
    pub(super) fn is_tested(&self) -> bool {
        !self.grounds.is_empty() && self.stop.is_none()
    }

    /// Describes the evidence. The step that the induction cannot exclude comes first, because the user can act on it.
    pub(crate) fn describe(&self) -> String {
        [self.failed_induction.as_slice(), &self.grounds, self.stop.as_slice(), &self.obstacles].concat().join("; ")
    }
}
