//! Searches within *derived* bounds, which the checker makes up, such as `bound derived { Seat: 2; }`.
//!
//! The choice of such a bound must never cause a violation. Each of its runs is real, so a finite path counts. An
//! endless run may not: an order stays unpaid forever if the bound lacks the one amount that `Pay` accepts. With all
//! amounts, a fair `Pay` would end that run, so the liveness rule is left undecided.

use super::budget::{BoundBudget, FOR_PATHS, SHORT, caches_steps};
use crate::bounded::search_selected;
use crate::derived_bounds::{DerivedBound, MAX_SMALL_ROWS, small_bound, take_paths, take_proofs, withdraw_stuck_runs};
use crate::evidence::Evidence;
use crate::ledger::BoundResult;
use crate::options::{EngineChoice, Options};
use selvedge_spec::ir::{Root, System, Target};

/// A search that cannot afford this many worlds would not get beyond its first steps.
const MIN_WORLDS: usize = 50;

/// The maximum number of steps of a search for paths if rows get computed keys. The bound does not limit those, so each
/// step can add one.
const GROWING_DEPTH: u32 = 24;

pub(super) struct DerivedSearch<'e, 'a> {
    evidence: &'e mut Evidence<'a>,
}

impl<'e, 'a> DerivedSearch<'e, 'a> {
    pub(super) fn new(evidence: &'e mut Evidence<'a>) -> Self {
        Self { evidence }
    }

    /// Looks for paths with more and more rows, and with values on both sides of each constant. Returns true if the
    /// search of one row is finished.
    pub(super) fn search_small_bounds(&mut self) -> bool {
        let mut is_one_row_visited = false;
        for rows in 1..=MAX_SMALL_ROWS {
            // Liveness needs a second row, which can starve the first. It gets no third, because a search for cycles
            // among three rows rarely ends within its budget.
            let open = self.evidence.open();
            let is_useful = self.evidence.goals().exist()
                || rows < MAX_SMALL_ROWS && open.has_liveness()
                || rows == 1 && open.has_reset();
            if !is_useful || self.evidence.stop().is_some() {
                break;
            }

            let Some(derived) = small_bound(self.evidence, rows) else { continue };
            let is_finished = self.search_small_bound(&derived, SHORT);
            is_one_row_visited |= is_finished && rows == 1;
            // Two rows are tried even if the search of one was cut off, since they may break a rule in a few steps.
            // After a cut with two rows, a third hardly helps.
            if !is_finished && rows > 1 {
                break;
            }
        }
        is_one_row_visited
    }

    /// Tries to visit all that one row can reach, if the bound has every run of a row. That proves rules about one row.
    pub(super) fn visit_one_row(&mut self) {
        if let Some(derived) = small_bound(self.evidence, 1).filter(DerivedBound::has_every_run) {
            self.search_small_bound(&derived, FOR_PATHS);
        }
    }

    /// Adds the paths and the proofs of a search. Returns true if it is finished.
    fn search_small_bound(&mut self, derived: &DerivedBound, budget: BoundBudget) -> bool {
        let result = self.options_for_paths(derived, budget).and_then(|options| self.search(derived, &options));
        let Some(result) = result else { return false };
        take_proofs(self.evidence, derived, &result);
        result.search.is_finished()
    }

    /// Returns the options of a search that only looks for paths; `None` if it is not worth beginning.
    pub(super) fn options_for_paths(&self, derived: &DerivedBound, budget: BoundBudget) -> Option<Options> {
        let system = &derived.declaration.lowered;
        let worlds = budget.worlds_in(system, derived.bound());
        if worlds < MIN_WORLDS {
            return None;
        }

        // A limit that the user has raised for their own bound is not meant for this one.
        let mut options = self.options(derived, budget);
        options.limits.worlds = options.limits.worlds.map(|limit| limit.min(worlds));
        if creates_numbered_rows(system.as_declared()) {
            options.limits.depth = Some(options.limits.depth.map_or(GROWING_DEPTH, |limit| limit.min(GROWING_DEPTH)));
        }
        Some(options)
    }

    /// Returns the options of a search with the user's limit of worlds, or else with a budget.
    pub(super) fn options(&self, derived: &DerivedBound, budget: BoundBudget) -> Options {
        let setting = self.evidence.setting;
        let system = &derived.declaration.lowered;
        let mut options = setting.options.remaining_since(setting.started, Some(derived.bound().name.as_str()));
        options.limits.worlds.get_or_insert(budget.worlds_in(system, derived.bound()));

        // `Exact` obeys a limit of worlds only with related rows or time. In any other system it tests that the rows are
        // independent, and that test ignores the limit.
        options.engine = if caches_steps(system) { EngineChoice::Exact } else { EngineChoice::Walk };
        options
    }

    /// Searches a derived bound, and adds its paths to the ledger. Returns `None` if the search fails with an error: the
    /// user has not asked for this bound, so it just adds nothing.
    pub(super) fn search(&mut self, derived: &DerivedBound, options: &Options) -> Option<BoundResult> {
        let make = self.evidence.setting.make;
        let mut result = search_selected(&derived.declaration, self.evidence.ledger, options, make).ok()?;
        withdraw_stuck_runs(&mut result, |_| true);
        take_paths(self.evidence, derived, &result);
        Some(result)
    }
}

/// Returns true if an `also` creates a row whose key is no input.
fn creates_numbered_rows(system: &System) -> bool {
    let has_computed_key = |target: &Target| matches!(target, Target::One(row) if row.key.root != Root::Input);
    let outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    outcomes.flat_map(|outcome| &outcome.also).any(|also| also.effect.creates() && has_computed_key(&also.target))
}
