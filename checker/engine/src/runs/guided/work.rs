//! Estimates the effort of the steps of the guided search. The search ends after a fixed amount of this *work* rather
//! than of time, so that its result is the same on every machine.
//!
//! A step on a small world costs one unit. With 16 rows and a guard that has two nested quantifiers, it costs
//! `1 + 16 / 8 + 16 * 16 / 64 = 7` units.

use super::GuidedSearch;
use crate::entity_reads::quantifier_depth;
use crate::runs::stored::stored_elements;
use crate::simulation::Simulation;
use selvedge_spec::internal::{operands, searched_condition};
use selvedge_spec::ir::{Expr, Outcome, System, Target};

/// A step costs one more unit of work for this many rows and messages.
const SIZE_PER_WORK: usize = 8;

/// A step costs one more unit for this many elements of lists.
const ELEMENTS_PER_WORK: usize = 48;

/// Nested quantifiers cost another for this many combinations of rows.
const EVALUATIONS_PER_WORK: usize = 64;

/// A step costs another for this many features. A rule about pairs of rows has them for each pair.
pub(super) const SIGHTINGS_PER_WORK: usize = 32;

/// The number of replayed steps that cost one unit of work, because nothing observes them.
pub(super) const REPLAYS_PER_WORK: usize = 3;

impl GuidedSearch<'_, '_, '_> {
    /// Returns the work of a step from a simulation, apart from that for its features.
    pub(super) fn work_of_step(&self, before: &Simulation<'_>) -> usize {
        let for_lists = stored_elements(&before.world) / ELEMENTS_PER_WORK;
        1 + before.size() / SIZE_PER_WORK + self.nested_work(before) + for_lists
    }

    /// Returns the further work of a step if quantifiers are nested. Each level multiplies it by the number of rows.
    pub(super) fn nested_work(&self, simulation: &Simulation<'_>) -> usize {
        let evaluations = if self.nesting < 2 { 0 } else { simulation.size().saturating_pow(self.nesting) };
        (evaluations / EVALUATIONS_PER_WORK).min(self.max_work)
    }
}

/// Returns the deepest nesting of quantifiers in a step. One level of a rule is paid for by its features.
pub(super) fn nesting_of(system: &System) -> u32 {
    let outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    let rules = system.rules.iter().filter_map(searched_condition).map(|it| depth_with_keys(it).saturating_sub(1));
    outcomes.map(nesting_in).chain(rules).max().unwrap_or(0)
}

fn nesting_in(outcome: &Outcome) -> u32 {
    let values = outcome.sources().flat_map(operands).chain(outcome.guard.clone()).map(|it| depth_with_keys(&it));
    let targets = outcome.also.iter().map(|also| match &also.target {
        Target::One(lookup) => depth_with_keys(&Expr::Path(lookup.key.clone())),
        Target::Each { condition, .. } => 1 + depth_with_keys(condition),
    });
    values.chain(targets).max().unwrap_or(0)
}

/// Returns the depth of the quantifiers, as if each computed key stood within the innermost one.
fn depth_with_keys(expr: &Expr) -> u32 {
    let mut of_keys = 0;
    expr.visit_paths(&mut |path| of_keys = of_keys.max(path.root.computed_key().map_or(0, quantifier_depth)));
    quantifier_depth(expr) + of_keys
}
