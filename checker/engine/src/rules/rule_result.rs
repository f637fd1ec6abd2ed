//! The result of a search for one rule.

use crate::state_graph::PathStep;
use selvedge_spec::interpret::World;
use std::sync::Arc;

/// The result of a search for one rule.
#[derive(Clone, Debug, Default)]
pub(crate) struct RuleResult {
    /// The number of worlds that exercised the rule.
    pub exercised: u64,
    /// The shortest path to a witness that decides the rule; for a liveness rule, a lasso: the stem, then the cycle.
    pub decided: Option<Vec<PathStep>>,
    /// The rows of the world in which the path starts: of `unevaluable` if there is that path, else of `decided`. `None`
    /// if there are none.
    pub first: Option<Arc<World>>,
    /// For a lasso, the index of the step at which the cycle starts. If the path ends there, the run stutters in its
    /// last world forever.
    pub again: Option<usize>,
    /// The shortest path to a witness at which the rule cannot be evaluated. The rule then counts as violated.
    pub unevaluable: Option<Vec<PathStep>>,
    /// A description of the finding.
    pub detail: String,
}

impl RuleResult {
    /// The result of a rule that is broken before any step, as described.
    pub(crate) fn broken_at_once(detail: String) -> Self {
        Self { exercised: 1, decided: Some(Vec::new()), detail, ..Self::default() }
    }

    /// Returns the path on which the verdict rests: `unevaluable` if there is one, and else `decided`.
    pub(crate) fn path(&self) -> Option<&[PathStep]> {
        self.unevaluable.as_deref().or(self.decided.as_deref())
    }
}
