//! The searches of both versions within bounds, which refute claims or establish them for those bounds.

use super::{RuleClaims, cone_of};
use crate::migrate::bounds::BoundChoice;
use crate::migrate::claim::{ClaimSubject, RuleClaim, read};
use crate::migrate::engine::{Engine, SearchExtent};
use crate::migrate::phases::{Phases, Purpose};

const NEEDS_DELAY: &str = "it breaks if a timer is late, and no `delay` is assumed across a migration";

/// The worlds of the first search, which only looks for short paths.
const FIRST_WORLDS: usize = 2_000;
/// The worlds of a search in a small bound.
const SMALL_WORLDS: usize = 50_000;
/// The most rows of each entity in a small bound.
const MOST_ROWS: usize = 4;

impl RuleClaims<'_> {
    /// Seeks short counterexamples, before any proof is tried.
    pub(super) fn search_briefly(&mut self, engine: &Engine<'_>) {
        let first = self.default_bound.map_or(BoundChoice::Small(2), BoundChoice::Declared);
        let default_bound = self.default_bound;
        self.search(engine, SearchExtent { bound: first, worlds: Some(FIRST_WORLDS), numbers: &[] }, &|it| {
            it.bound == default_bound
        });
    }

    /// Searches bounds with a few rows, whose inputs include these numbers.
    pub(super) fn search_small_bounds(&mut self, engine: &Engine<'_>, numbers: &[i64]) {
        // The declared values are often the only ones with which a run makes progress, so other values judge only safety.
        let is_sampled = |it: &RuleClaim<'_>| it.wants_proof() || it.bound.is_none();
        let small = |rows| SearchExtent { bound: BoundChoice::Small(rows), worlds: Some(SMALL_WORLDS), numbers };
        // Each further row multiplies the orders of the instants.
        for rows in 2..=if engine.union.uses_time() { 2 } else { MOST_ROWS } {
            self.search(engine, small(rows), &|it| is_sampled(it) && (rows == 2 || it.is_search_complete));
        }
        self.search(engine, small(1), &|it| is_sampled(it) && it.searched.is_none() && !it.is_search_complete);
    }

    /// Searches the bound of each claim to its end, and then the further ones.
    pub(super) fn search_declared_bounds(&mut self, engine: &Engine<'_>) {
        for index in 0..self.new.system.bounds.len() {
            let bound = BoundChoice::Declared(index);
            let is_due = |it: &RuleClaim<'_>| it.bound == Some(index) && it.searched_bound() != Some(bound);
            self.search(engine, SearchExtent { bound, worlds: None, numbers: &[] }, &is_due);
        }
        if self.options.check.bound.is_none() {
            self.search_further_bounds(engine);
        }
    }

    /// Seeks counterexamples in the other bounds that apply to a rule. As in a check, these need not be finished.
    fn search_further_bounds(&mut self, engine: &Engine<'_>) {
        let obstacles: Vec<_> = self.all.iter().map(|claim| claim.obstacle.clone()).collect();
        let searched: Vec<_> = self.all.iter().map(|claim| claim.searched.clone()).collect();
        for index in 0..self.new.system.bounds.len() {
            let is_due = |it: &RuleClaim<'_>| {
                it.bound != Some(index)
                    && matches!(it.subject, ClaimSubject::Rule(rule) if rule.is_decided_within(index))
            };
            let bound = BoundChoice::Declared(index);
            self.search(engine, SearchExtent { bound, worlds: Some(SMALL_WORLDS), numbers: &[] }, &is_due);
        }

        for ((claim, obstacle), searched) in self.all.iter_mut().zip(obstacles).zip(searched) {
            (claim.obstacle, claim.searched) = (obstacle, searched);
        }
    }

    /// Searches for paths that refute some open claims.
    fn search(&mut self, engine: &Engine<'_>, search: SearchExtent<'_>, is_due: &dyn Fn(&RuleClaim<'_>) -> bool) {
        for purpose in [Purpose::Safety, Purpose::Runs] {
            let due = self
                .all
                .iter_mut()
                .filter(|it| it.can_be_searched(engine.union) && it.purpose() == purpose && is_due(it));
            let due: Vec<_> = due.collect();
            if due.is_empty() {
                continue;
            }

            engine.announce(&search.bound.describe(engine.union.new), due.iter().map(|claim| claim.name()));
            let cone = cone_of(engine.union, &due.iter().map(|claim| &**claim).collect::<Vec<_>>());
            let run = |phases: Phases<'_>| match engine.stop() {
                Some(stop) => Err(stop.reason().to_owned()),
                None => engine.search(&phases, due.iter().filter_map(|it| it.phased(&phases)).collect(), &cone, search),
            };
            let report = run(Phases::new(engine.union, purpose));

            // A violation may need a timer that is later than its `delay`. So it counts only if a search without late
            // timers finds one too. Only safety rules get that second search.
            let has_delays = !engine.union.delays(search.bound).is_empty();
            let may_be_late = |it: &RuleClaim<'_>| has_delays && report.iter().any(|all| it.violation(all).is_some());
            let is_repeated = purpose == Purpose::Safety && due.iter().any(|claim| may_be_late(claim));
            let punctual = if is_repeated { run(Phases::punctual(engine.union, search.bound)).ok() } else { None };

            for claim in due {
                claim.is_search_complete = report.as_ref().is_ok_and(|it| it.incomplete.is_none());
                let own = if may_be_late(claim) {
                    punctual.as_ref().filter(|it| claim.violation(it).is_some()).ok_or_else(|| NEEDS_DELAY.to_owned())
                } else {
                    report.as_ref().map_err(String::clone)
                };
                claim.obstacle = own.and_then(|it| read(claim, it, engine, search.bound)).err();
            }
        }
    }
}
