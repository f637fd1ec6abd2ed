//! The searches of both versions within bounds, which refute claims or establish them for those bounds.
//!
//! A *claim* is a statement to be decided, mostly a rule. A *declared* bound comes from the new version. A *small*
//! bound is made up: a few rows of each entity, and sample values for the inputs.

use super::{RuleClaims, cone_of};
use crate::migrate::bounds::BoundChoice;
use crate::migrate::claim::{ClaimSubject, RuleClaim, record_search};
use crate::migrate::engine::{MigrationEngine, SearchExtent};
use crate::migrate::influence::Cone;
use crate::migrate::phases::{Phases, Purpose};
use selvedge_engine::checklist::EntryId;
use selvedge_engine::report::Report;

const NEEDS_DELAY: &str = "it breaks if a timer is late, and no `delay` is assumed across a migration";

/// The maximum number of worlds in the first search, which only looks for short paths.
const FIRST_WORLDS: usize = 2_000;
/// The maximum number of worlds in a search in a small bound.
const SMALL_WORLDS: usize = 50_000;
/// The maximum number of rows of each entity in a small bound.
const MAX_ROWS: usize = 4;

impl RuleClaims<'_> {
    /// Seeks short counterexamples, before any proof is tried.
    pub(super) fn search_briefly(&mut self, engine: &MigrationEngine<'_>) {
        let first = self.default_bound.map_or(BoundChoice::Small(2), BoundChoice::Declared);
        let default_bound = self.default_bound;
        self.search(engine, SearchExtent { bound: first, worlds: Some(FIRST_WORLDS), numbers: &[] }, &|claim| {
            claim.bound == default_bound
        });
    }

    /// Searches bounds with a few rows, whose inputs include these numbers.
    pub(super) fn search_small_bounds(&mut self, engine: &MigrationEngine<'_>, numbers: &[i64]) {
        let small = |rows| SearchExtent { bound: BoundChoice::Small(rows), worlds: Some(SMALL_WORLDS), numbers };
        // Each further row multiplies the orders of the instants.
        let max_rows = if engine.union.uses_time() { 2 } else { MAX_ROWS };

        // The bound of a claim grows as long as its searches are complete.
        let mut completed = self.search(engine, small(2), &suits_small_bound);
        for rows in 3..=max_rows {
            completed = self.search(engine, small(rows), &|claim| completed.contains(&claim.entry));
        }

        // One row is the fallback for a claim that has outgrown the limit without passing any search.
        self.search(engine, small(1), &|claim| {
            suits_small_bound(claim) && claim.passed_search.is_none() && !completed.contains(&claim.entry)
        });
    }

    /// Searches the bound of each claim to its end, and then the further ones.
    pub(super) fn search_declared_bounds(&mut self, engine: &MigrationEngine<'_>) {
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
    fn search_further_bounds(&mut self, engine: &MigrationEngine<'_>) {
        let failures: Vec<_> = self.all.iter().map(|claim| claim.search_failure.clone()).collect();
        let passed: Vec<_> = self.all.iter().map(|claim| claim.passed_search.clone()).collect();
        for index in 0..self.new.system.bounds.len() {
            let is_due = |claim: &RuleClaim<'_>| is_further_bound(claim, index);
            let bound = BoundChoice::Declared(index);
            self.search(engine, SearchExtent { bound, worlds: Some(SMALL_WORLDS), numbers: &[] }, &is_due);
        }

        // Only a counterexample counts here, so each claim gets back what the search of its own bound has shown.
        for ((claim, failure), passed) in self.all.iter_mut().zip(failures).zip(passed) {
            (claim.search_failure, claim.passed_search) = (failure, passed);
        }
    }

    /// Searches for paths that refute the open claims that `is_due` selects. Returns the claims whose search visited
    /// all worlds of the bound.
    fn search(
        &mut self,
        engine: &MigrationEngine<'_>,
        extent: SearchExtent<'_>,
        is_due: &dyn Fn(&RuleClaim<'_>) -> bool,
    ) -> Vec<EntryId> {
        let mut completed = Vec::new();
        for purpose in [Purpose::Safety, Purpose::Runs] {
            let open = self.all.iter_mut().filter(|claim| claim.can_be_searched(engine.union));
            let due: Vec<_> = open.filter(|claim| claim.purpose() == purpose && is_due(claim)).collect();
            if !due.is_empty() {
                completed.extend(search_and_record(engine, extent, purpose, due));
            }
        }
        completed
    }
}

/// Returns true if a claim may be judged with sample values. A run often makes progress only with the declared values.
/// So if there is a declared bound, samples judge only safety.
fn suits_small_bound(claim: &RuleClaim<'_>) -> bool {
    claim.wants_proof() || claim.bound.is_none()
}

/// Returns true if a declared bound applies to a claim, but is not the one that establishes it.
fn is_further_bound(claim: &RuleClaim<'_>, index: usize) -> bool {
    claim.bound != Some(index) && matches!(claim.subject, ClaimSubject::Rule(rule) if rule.is_decided_within(index))
}

/// Searches one bound for claims with the same purpose, and records the result in each. Returns these claims if the
/// search was complete, and otherwise none.
fn search_and_record(
    engine: &MigrationEngine<'_>,
    extent: SearchExtent<'_>,
    purpose: Purpose,
    due: Vec<&mut RuleClaim<'_>>,
) -> Vec<EntryId> {
    engine.announce(&extent.bound.describe(engine.union.new), due.iter().map(|claim| claim.name()));
    let claims: Vec<_> = due.iter().map(|claim| &**claim).collect();
    let cone = cone_of(engine.union, &claims);
    let report = search_unless_stopped(engine, &Phases::new(engine.union, purpose), &claims, &cone, extent);

    // A violation may need a timer that is later than its `delay`. So it counts only if a search without late timers
    // finds one too. Only safety rules get that second search.
    let has_delays = !engine.union.delays(extent.bound).is_empty();
    let may_be_late = |claim: &RuleClaim<'_>| has_delays && report.iter().any(|it| claim.violation(it).is_some());
    let punctual = if purpose == Purpose::Safety && claims.iter().any(|claim| may_be_late(claim)) {
        search_unless_stopped(engine, &Phases::punctual(engine.union, extent.bound), &claims, &cone, extent)
    } else {
        Err(NEEDS_DELAY.to_owned())
    };

    let is_complete = report.as_ref().is_ok_and(|report| report.incomplete.is_none());
    let completed = if is_complete { claims.iter().map(|claim| claim.entry).collect() } else { Vec::new() };
    for claim in due {
        let deciding = if may_be_late(claim) {
            punctual.as_ref().map_err(String::clone).and_then(|report| confirming(claim, report))
        } else {
            report.as_ref().map_err(String::clone)
        };
        claim.search_failure = deciding.and_then(|report| record_search(claim, report, engine, extent.bound)).err();
    }
    completed
}

/// Returns the report of a search without late timers if it violates the claim too, or else why the claim stays open.
fn confirming<'r>(claim: &RuleClaim<'_>, punctual: &'r Report) -> Result<&'r Report, String> {
    if claim.violation(punctual).is_some() {
        return Ok(punctual);
    }
    match &punctual.incomplete {
        Some(reason) => Err(format!("the search without late timers is incomplete: {reason}")),
        None => Err(NEEDS_DELAY.to_owned()),
    }
}

fn search_unless_stopped(
    engine: &MigrationEngine<'_>,
    phases: &Phases<'_>,
    claims: &[&RuleClaim<'_>],
    cone: &Cone<'_>,
    extent: SearchExtent<'_>,
) -> Result<Report, String> {
    if let Some(stop) = engine.stop() {
        return Err(stop.reason().to_owned());
    }
    engine.search(phases, claims.iter().filter_map(|claim| claim.phased(phases)).collect(), cone, extent)
}
