//! Estimates the effort of the steps of the guided search. The search ends after a fixed amount of this work rather
//! than of time, so that its result is the same on every machine.
//!
//! A step on a small world costs one unit. With 16 rows and a guard that has two nested quantifiers, it costs
//! `1 + 16 / 8 + 16 * 16 / 64 = 7` units.
//!
//! The sightings of a step cost work too.

use crate::entity_reads::quantifier_depth;
use crate::simulation::Simulation;
use selvedge_spec::ir::{Expr, Outcome, System, Target, operands};
use selvedge_spec::proof_scope::searched_condition;

/// A step costs one more unit of work for this many rows and messages.
const SIZE_PER_WORK: usize = 8;

/// A step costs one more unit for this many elements of lists.
const ELEMENTS_PER_WORK: usize = 48;

/// Nested quantifiers cost another for this many combinations of rows.
const EVALUATIONS_PER_WORK: usize = 64;

/// A step costs another for this many sightings. A rule about pairs of rows has them for each pair.
const SIGHTINGS_PER_WORK: usize = 32;

/// The number of replayed steps that cost one unit of work, because nothing observes them.
const REPLAYS_PER_WORK: usize = 3;

/// A search gives up after one in this many parts of its work without progress.
const PATIENCE_SHARE: usize = 8;

/// The further work without progress that a search allows for each reached cell, which is an outcome in a state.
const PATIENCE_PER_CELL: usize = 300;

/// The work that a search has done, and may do.
pub(super) struct WorkBudget {
    spent: usize,
    /// The value of `spent` at which the search ends.
    limit: usize,
    /// The value of `spent` at the last progress.
    last_progress: usize,
    /// The deepest nesting of quantifiers in a step.
    nesting: u32,
}

impl WorkBudget {
    pub(super) fn new(system: &System, limit: usize) -> Self {
        Self { spent: 0, limit, last_progress: 0, nesting: nesting_of(system) }
    }

    pub(super) fn spent(&self) -> usize {
        self.spent
    }

    /// Returns true if work is left, and the last progress is recent enough.
    pub(super) fn allows_more(&self, reached_cells: usize) -> bool {
        let patience = self.limit / PATIENCE_SHARE + PATIENCE_PER_CELL * reached_cells;
        self.spent < self.limit.min(self.last_progress + patience)
    }

    /// Moves the limit, so that exactly this much work is left.
    pub(super) fn set_remaining(&mut self, work: usize) {
        self.limit = self.spent + work;
    }

    pub(super) fn note_progress(&mut self) {
        self.last_progress = self.spent;
    }

    /// Charges a random variation, which must not be free even if none of its steps is possible.
    pub(super) fn charge_variation(&mut self) {
        self.spent += 1;
    }

    /// Charges an observed step from a simulation, apart from its sightings.
    pub(super) fn charge_step(&mut self, before: &Simulation<'_>) {
        self.spent += 1 + before.size() / SIZE_PER_WORK + before.element_count() / ELEMENTS_PER_WORK;
        self.charge_nested_quantifiers(before);
    }

    pub(super) fn charge_sightings(&mut self, count: usize) {
        self.spent += count / SIGHTINGS_PER_WORK;
    }

    /// Charges replayed steps, apart from their nested quantifiers.
    pub(super) fn charge_replayed_steps(&mut self, count: usize) {
        self.spent += count / REPLAYS_PER_WORK;
    }

    /// Charges the nested quantifiers of one step. Each level multiplies their work by the number of rows.
    pub(super) fn charge_nested_quantifiers(&mut self, before: &Simulation<'_>) {
        // A single level grows only with the number of rows, and gets no charge of its own.
        let evaluations = if self.nesting < 2 { 0 } else { before.size().saturating_pow(self.nesting) };
        self.charge_evaluations(evaluations);
    }

    /// Charges the evaluation of a condition for this many combinations of rows.
    pub(super) fn charge_evaluations(&mut self, evaluations: usize) {
        // The number can be huge. A charge of `limit` already ends the search, and leaves room for further additions.
        self.spent += (evaluations / EVALUATIONS_PER_WORK).min(self.limit);
    }
}

/// Returns the deepest nesting of quantifiers in a step. The outermost level of a rule does not count, because its
/// sightings are charged.
fn nesting_of(system: &System) -> u32 {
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
