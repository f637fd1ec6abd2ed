//! The searches of both versions within bounds, which refute claims or establish them for those bounds.
//!
//! A *claim* is a statement to be decided, mostly a rule. A *declared* bound comes from the new version. A *small*
//! bound is made up: a few rows of each entity, and sample values for the inputs.
//!
//! A claim's own `bounds` are those that `within` or `--bound` names, or else the first. The searches are, in order:
//!
//! | search | bound | limit on worlds | claims |
//! |---|---|---|---|
//! | brief | that of `--bound`, or the first, or else 2 rows | `FIRST_WORLDS` | those whose own bound it is |
//! | small | 2 rows, then more, or else 1 | `SMALL_WORLDS` | see `suits_small_bound` |
//! | declared | each of the claim's own | only the user's | those that have not finished it yet |
//! | further, without `--bound` | the other declared ones | `SMALL_WORLDS` | those that apply in them |
//!
//! A counterexample refutes a claim. Any other result is added to its `searches`.

use super::RuleClaims;
use super::search_reports::SearchReports;
use super::search_result::SearchResult;
use crate::migrate::bound_results::BoundResult;
use crate::migrate::bounds::BoundChoice;
use crate::migrate::claim::{ClaimSubject, MessageNeed, RuleClaim};
use crate::migrate::engine::{MigrationEngine, SearchExtent};
use crate::migrate::phases::Purpose;
use crate::migrate::senders::limits_delays;
use crate::migrate::union::Union;
use selvedge_report::checklist::EntryId;
use selvedge_spec::ir::{Rule, RuleBody};

/// The maximum number of worlds in the first search, which only looks for short paths.
const FIRST_WORLDS: usize = 2_000;
/// The maximum number of worlds in a search in a small bound.
const SMALL_WORLDS: usize = 50_000;
/// The maximum number of rows of each entity in a small bound.
const MAX_ROWS: usize = 4;

/// The outcome of a search for one claim.
struct SearchedClaim {
    /// The index of the claim in the list of all claims.
    claim: usize,
    result: SearchResult,
    /// True if the search has visited all worlds of its bound.
    is_complete: bool,
}

impl RuleClaims<'_> {
    /// Seeks short counterexamples, before any proof is tried.
    pub(super) fn search_briefly(&mut self, engine: &MigrationEngine<'_>) {
        let first = self.bound_of_user.unwrap_or(0);
        let bound =
            if self.new.system.bounds.is_empty() { BoundChoice::Small(2) } else { BoundChoice::Declared(first) };
        let extent = SearchExtent { bound, worlds: Some(FIRST_WORLDS), numbers: &[] };
        self.search_and_record(engine, extent, &|claim| claim.bounds.is_empty() || claim.bounds.contains(&first));
    }

    /// Searches bounds with a few rows, whose inputs include these numbers.
    pub(super) fn search_small_bounds(&mut self, engine: &MigrationEngine<'_>, numbers: &[i128]) {
        let small = |rows| SearchExtent { bound: BoundChoice::Small(rows), worlds: Some(SMALL_WORLDS), numbers };
        // Each further row multiplies the orders of the instants.
        let max_rows = if engine.union.uses_time() { 2 } else { MAX_ROWS };

        // The bound of a claim grows as long as its searches are complete.
        let mut always_complete = self.search_and_record(engine, small(2), &suits_small_bound);
        for rows in 3..=max_rows {
            let complete_with_fewer_rows = always_complete;
            always_complete =
                self.search_and_record(engine, small(rows), &|claim| complete_with_fewer_rows.contains(&claim.entry));
        }

        // One row is the fallback for a claim that has passed no search, usually because two rows exceed the limit on
        // worlds. If no search of the claim was cut short, that limit is not the cause, and fewer rows cannot help.
        self.search_and_record(engine, small(1), &|claim| {
            let was_cut_short = !always_complete.contains(&claim.entry);
            suits_small_bound(claim) && claim.searches.best().is_none() && was_cut_short
        });
    }

    /// Searches the bounds of each claim to their ends, and then the further ones.
    pub(super) fn search_declared_bounds(&mut self, engine: &MigrationEngine<'_>) {
        for index in 0..self.new.system.bounds.len() {
            let bound = BoundChoice::Declared(index);
            let is_selected = |it: &RuleClaim<'_>| it.bounds.contains(&index) && !it.searches.has_finished(index);
            self.search_and_record(engine, SearchExtent { bound, worlds: None, numbers: &[] }, &is_selected);
        }
        if self.bound_of_user.is_none() {
            self.search_further_bounds(engine);
        }
    }

    /// Seeks counterexamples in the other bounds that apply to a claim. As in a check, these need not be finished.
    fn search_further_bounds(&mut self, engine: &MigrationEngine<'_>) {
        let new = &self.new.system;
        for index in 0..new.bounds.len() {
            let extent = SearchExtent { bound: BoundChoice::Declared(index), worlds: Some(SMALL_WORLDS), numbers: &[] };
            self.search_and_record(engine, extent, &|claim| {
                let is_rule = matches!(claim.subject, ClaimSubject::Rule(_) | ClaimSubject::Resettable);
                is_rule && !claim.bounds.contains(&index) && claim.subject.applies_within(index, new)
            });
        }
    }

    /// Searches one bound for the selected claims, and records the results. Returns the claims whose search visited all
    /// worlds of the bound.
    fn search_and_record(
        &mut self,
        engine: &MigrationEngine<'_>,
        extent: SearchExtent<'_>,
        is_selected: &dyn Fn(&RuleClaim<'_>) -> bool,
    ) -> Vec<EntryId> {
        let mut completed = Vec::new();
        for searched in self.search(engine, extent, is_selected) {
            let claim = &mut self.all[searched.claim];
            searched.result.record(claim, extent.bound);
            if searched.is_complete {
                completed.push(claim.entry);
            }
        }
        completed
    }

    /// Searches one bound for those of the selected claims that are open and suit a search: once for the claims of
    /// safety, and once for those of liveness.
    fn search(
        &self,
        engine: &MigrationEngine<'_>,
        extent: SearchExtent<'_>,
        is_selected: &dyn Fn(&RuleClaim<'_>) -> bool,
    ) -> Vec<SearchedClaim> {
        let mut searched = Vec::new();
        for purpose in [Purpose::Safety, Purpose::Runs] {
            let open = self.all.iter().enumerate().filter(|(_, it)| it.is_open() && suits_search(it, engine.union));
            let (indices, claims): (Vec<_>, Vec<_>) =
                open.filter(|(_, it)| it.purpose() == purpose && is_selected(it)).unzip();
            if claims.is_empty() {
                continue;
            }

            let reports = SearchReports::run(engine, extent, purpose, &claims);
            for (index, claim) in indices.into_iter().zip(claims) {
                let result = match reports.deciding(claim) {
                    Ok(report) => SearchResult::of(claim, report, engine.union, extent.bound),
                    Err(reason) => SearchResult::NotRefuted(BoundResult::Incomplete(reason)),
                };
                searched.push(SearchedClaim { claim: index, result, is_complete: reports.is_complete() });
            }
        }
        searched
    }
}

/// Returns true if these searches are of use for a claim. Their system has no messages, so they never send a command
/// that an event triggers (`from`), or whose inputs its sender copies from the row (`reads`).
fn suits_search(claim: &RuleClaim<'_>, union: &Union<'_>) -> bool {
    match claim.message_need {
        // The claim depends on no such command.
        MessageNeed::None => true,
        // The claim is about an outside system, which the searched system lacks.
        MessageNeed::OutsideItems => false,
        // The claim depends on such a command. A path that delivers no message is not fair, and may exceed the `delay`
        // of a message. So it refutes neither a liveness rule, nor any rule that may assume such a delay.
        MessageNeed::Sender(_) if claim.is_liveness() || limits_delays(union) => false,
        // Another method, the guided search, delivers messages. It serves better, unless the rule names its bounds with
        // `within`, or reads the row on which a command in flight was based.
        MessageNeed::Sender(_) => claim.has_within || reads_basis(claim),
    }
}

fn reads_basis(claim: &RuleClaim<'_>) -> bool {
    matches!(claim.subject, ClaimSubject::Rule(Rule { body: RuleBody::Step(step), .. }) if step.reads_basis())
}

/// Returns true if a claim may be judged with sample values. A run often makes progress only with the declared values.
/// So if there is a declared bound, samples judge only the claims that want a proof: those of safety without `within`.
fn suits_small_bound(claim: &RuleClaim<'_>) -> bool {
    claim.wants_proof() || claim.bounds.is_empty()
}
