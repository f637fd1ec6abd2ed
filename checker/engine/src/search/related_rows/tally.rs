//! Counts the steps from worlds, and the worlds that exercise each rule.
//!
//! The tally of a world is the sum of those of all queries.

use crate::rules::compiled::CompiledRules;
use crate::state_graph::RuleSet;
use crate::support::fast_map::Map;

/// The contribution of some queries to the report in one world: their number of steps, and the rules that they
/// exercise.
#[derive(Clone, Debug)]
pub(super) struct QueryTally {
    pub(super) steps: u64,
    pub(super) exercised: RuleSet,
}

impl QueryTally {
    #[inline]
    pub(super) fn new(rules: &CompiledRules) -> Self {
        Self { steps: 0, exercised: RuleSet::new(rules.count) }
    }

    #[inline]
    pub(super) fn add(&mut self, other: &Self) {
        self.steps += other.steps;
        self.exercised.extend(&other.exercised);
    }
}

/// The sums of the tallies of some worlds.
#[derive(Debug, Default)]
pub(super) struct TallySums {
    pub(super) worlds: u128,
    pub(super) steps: u128,
    /// The number of worlds that exercise exactly these rules.
    pub(super) exercised: Map<RuleSet, u128>,
}

impl TallySums {
    /// Counts `weight` worlds with this tally.
    #[inline]
    pub(super) fn add(&mut self, tally: QueryTally, weight: u128) {
        self.worlds = self.worlds.saturating_add(weight);
        self.steps = self.steps.saturating_add(weight.saturating_mul(tally.steps.into()));
        let worlds = self.exercised.entry(tally.exercised).or_default();
        *worlds = worlds.saturating_add(weight);
    }

    /// Sets the counts to 0, and keeps their memory.
    pub(super) fn clear(&mut self) {
        self.worlds = 0;
        self.steps = 0;
        self.exercised.clear();
    }

    /// Adds other counts to these, and sets the others to 0.
    pub(super) fn absorb(&mut self, other: &mut Self) {
        self.worlds = self.worlds.saturating_add(std::mem::take(&mut other.worlds));
        self.steps = self.steps.saturating_add(std::mem::take(&mut other.steps));
        for (rules, more) in other.exercised.drain() {
            let worlds = self.exercised.entry(rules).or_default();
            *worlds = worlds.saturating_add(more);
        }
    }
}
