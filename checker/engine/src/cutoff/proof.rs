//! Runs the planned searches, and records what each of them proves.
//!
//! A search visits *arrangements*: one world for each order of the stored values. A *place* is a key, a field or an
//! input. A search is a proof if it has a *cutoff* (a number of rows that is enough for any number), and if it tries
//! every value of each place with which the declaration computes. Of a wide type it tries only *samples*.
//!
//! The description of a search becomes the *grounds* of its rules, and a rule with grounds counts as proved unless it
//! has an *obstacle*. So each shortcut must be recorded with `obstruct`: `search` below records samples, and `plan.rs`
//! a missing cutoff.

use super::Cutoffs;
use super::classes::{ValueClasses, insert_sorted};
use super::plan::{ComputedInputs, SearchPlan};
use super::search::{ArrangementSearch, ReachedArrangement, SearchBreak};
use super::usage::ValueUse;
use crate::evidence::RuleEvidence;
use crate::support::numbers::plural;
use selvedge_spec::internal::places::{PlaceId, ValueSort};
use selvedge_spec::ir::System;
use std::sync::Arc;

/// The steps after which a proof gives up, unless the user sets a limit.
pub(super) const PROOF_STEPS: u128 = 2_000_000;

/// The steps after which a search gives up that can only find violations.
pub(super) const TRIAL_STEPS: u128 = 100_000;

/// The reason why random runs test the built-in rules in place of a search.
const TOO_MANY_INPUTS: &str = "a command has too many combinations of inputs for a search";

/// The maximum number of rows of each entity that a search tries without a cutoff.
const TRIAL_ROWS: usize = 3;

/// The number of the last arrangements from which the causes of a large search are read.
const ARRANGEMENTS_FOR_CAUSES: usize = 10_000;

/// A search that was unlikely to finish, and what was known about each rule when it was put off.
pub(crate) struct PostponedSearch {
    pub(super) plan: SearchPlan,
    pub(super) evidence_before: Vec<RuleEvidence>,
}

/// The description of a search that reached no limit of the check.
struct FinishedSearch {
    text: String,
    /// True if the search ended at its own limit of steps, and so was only a test.
    is_cut: bool,
}

impl Cutoffs<'_, '_> {
    /// Records a reason why a plan proves nothing.
    pub(super) fn obstruct(&mut self, plan: &SearchPlan, reason: &str) {
        for rule in plan.rules_in_check() {
            let obstacles = &mut self.evidence.rules[rule.0].obstacles;
            if !obstacles.iter().any(|known| known == reason) {
                obstacles.push(reason.to_owned());
            }
        }
    }

    /// Runs the searches of a plan. Returns the grounds for its rules, or else the reason why the search has stopped.
    pub(super) fn carry_out(&mut self, plan: &SearchPlan) -> Result<String, String> {
        if plan.has_cutoff { self.search(plan).map(|searched| searched.text) } else { self.search_growing_rows(plan) }
    }

    /// Searches with more and more rows, and describes the largest complete search. If not even the first is complete,
    /// its result counts.
    fn search_growing_rows(&mut self, plan: &SearchPlan) -> Result<String, String> {
        let mut largest = None;
        let mut plan = plan.clone();
        plan.rows = self.setting.first_row_counts();
        for _ in 0..TRIAL_ROWS {
            plan.rows.iter_mut().for_each(|rows| *rows += 1);
            match self.search(&plan) {
                Ok(searched) if searched.is_cut => return Ok(largest.unwrap_or(searched.text)),
                Ok(searched) => largest = Some(searched.text),
                Err(stop) => return largest.ok_or(stop),
            }
        }
        Ok(largest.unwrap_or_default())
    }

    /// Returns true if the `sampling` plan is a smaller search: it tries only samples of some input of which the current
    /// `classes` have every value.
    fn is_smaller_with_samples(&self, sampling: &SearchPlan, classes: &ValueClasses<'_>, system: &System) -> bool {
        let with_samples = ValueClasses::new(self.setting.places, sampling, &system.rules, self.setting.first);
        with_samples.sampled.len() > classes.sampled.len()
    }

    /// Returns the steps after which a search gives up.
    fn max_steps(&self, is_proof: bool) -> u128 {
        if !is_proof {
            return TRIAL_STEPS;
        }

        let limits = self.setting.options.limits;
        let has_limit = limits.worlds.is_some() || limits.time.is_some() || limits.bytes.is_some();
        // If declared bounds have been searched before, the user's limit was meant for those.
        if has_limit && !self.evidence.adds_to_bounds { u128::MAX } else { PROOF_STEPS }
    }

    /// Runs one search. It starts again with more constants if a path needs more integers between two constants than
    /// exist, and with samples if there are too many steps or inputs.
    fn search(&mut self, plan: &SearchPlan) -> Result<FinishedSearch, String> {
        let mut system = self.setting.places.system.clone();
        system.rules = plan.rules.iter().map(|rule| system.rules[*rule].clone()).collect();
        let system = &Arc::new(system);
        let mut classes = ValueClasses::new(self.setting.places, plan, &system.rules, self.setting.first);
        let sampled = classes.names(&|place| classes.is_sampled(place) && classes.takes_part(plan, place));
        if !sampled.is_empty() {
            self.obstruct(
                plan,
                &format!("the declaration computes with {sampled}, so only samples of them were tried"),
            );
        }
        self.obstruct_for_too_few_values(plan, &classes);

        let is_proof = plan.has_cutoff && sampled.is_empty();
        let max_steps = self.max_steps(is_proof);
        let sampling = SearchPlan { inputs: ComputedInputs::Samples, ..plan.clone() };
        // Postponing pays if a counter makes the search long, or if a search with samples can stand in until its turn.
        // `step_limits.rs` decides whether it happens.
        let counts_far = is_proof && classes.stores_far_counts(plan);
        let may_be_postponed =
            plan.may_be_postponed && (counts_far || self.is_smaller_with_samples(&sampling, &classes, system));
        let plan = &SearchPlan { may_be_postponed, counts_far, ..plan.clone() };

        loop {
            let mut search = ArrangementSearch::new(self, plan, system, &classes);
            let end = search.run(max_steps);
            let reached = search.reached;
            let result = match end {
                Err(SearchBreak::Narrow(narrow)) => {
                    classes.all[narrow.class].fill(narrow.gap);
                    continue;
                }
                // A wide type is sampled from the start. A narrow one whose values turn out to be too many is sampled too, so
                // that narrowing a type never makes the check find less.
                Err(SearchBreak::Steps(_) | SearchBreak::Inputs(_))
                    if self.is_smaller_with_samples(&sampling, &classes, system) =>
                {
                    return self.search(&sampling);
                }
                // The search has still tested the built-in rules, and other methods may decide the declared ones.
                Err(SearchBreak::Steps(limit)) => {
                    if is_proof {
                        self.obstruct(plan, &format!("the search is not complete{}", classes.causes_of_size(&reached)));
                    }
                    let text = format!("searched {} until {limit}", plural(reached.len(), "arrangement"));
                    Ok(FinishedSearch { text, is_cut: true })
                }
                Err(SearchBreak::Limit(limit)) => Err(limit + &classes.causes_of_size(&reached)),
                Err(SearchBreak::Inputs(reason)) => {
                    self.obstruct(plan, &reason);
                    if plan.builtin {
                        self.evidence.reason_for_runs.get_or_insert(TOO_MANY_INPUTS);
                    }
                    Ok(FinishedSearch { text: "the search could not begin".to_owned(), is_cut: true })
                }
                Err(SearchBreak::Failed(reason)) => Err(reason),
                Ok(()) => Ok(FinishedSearch { text: classes.describe(plan, reached.len()), is_cut: false }),
            };

            self.evidence.found.worlds += reached.len() as u64;
            self.evidence.found.depth = self.evidence.found.depth.max(reached.last().map_or(0, |last| last.depth));
            #[cfg(feature = "solver")]
            if is_proof
                && result.as_ref().is_ok_and(|search| !search.is_cut)
                && self.setting.options.unbounded.certificate
            {
                self.certify(plan, &classes, &reached);
            }
            return result;
        }
    }
}

impl ValueClasses<'_> {
    /// Joins the names of the places that pass a test, as in "`price`, `limit`".
    pub(super) fn names(&self, is_listed: &dyn Fn(PlaceId) -> bool) -> String {
        let mut names = Vec::new();
        for place in self.places.all.ids().iter() {
            if is_listed(place) {
                names.push(format!("`{}`", self.places.all[place].name));
            }
        }
        names.join(", ")
    }

    /// Returns true for the places of the entities that have rows in a search, and of the commands on them.
    pub(super) fn takes_part(&self, plan: &SearchPlan, place: PlaceId) -> bool {
        self.entity_of(place).is_some_and(|entity| plan.rows[entity] > 0)
    }

    /// Returns the index of the entity that has a place in its rows, or in the inputs of one of its commands.
    fn entity_of(&self, place: PlaceId) -> Option<usize> {
        if let Some(entity) = self.places.entities.iter().position(|fields| fields.contains(place)) {
            return Some(entity);
        }
        let command = self.places.commands.iter().position(|inputs| inputs.contains(place))?;
        Some(self.places.system.commands[command].entity.0)
    }

    /// Returns true if a row of the search stores a computed number with many values.
    fn stores_far_counts(&self, plan: &SearchPlan) -> bool {
        let mut stored = self.places.entities.iter().flat_map(|places| places.iter());
        stored.any(|place| self.of(place).counts_far() && self.takes_part(plan, place))
    }

    /// Describes a complete search.
    fn describe(&self, plan: &SearchPlan, arrangements: usize) -> String {
        let mut parts = Vec::new();
        for (index, entity) in self.places.system.entities.iter().enumerate() {
            if plan.rows[index] > 0 {
                parts.push(format!("{} of `{}`", plural(plan.rows[index], "row"), entity.name));
            }
        }
        if plan.basis.is_some() {
            parts.push("1 command in flight".to_owned());
        }
        let rows = if parts.is_empty() { "0 rows".to_owned() } else { parts.join(" and ") };
        let enough = if plan.has_cutoff { ", which is enough for any number" } else { "" };
        let computed = self.names(&|place| {
            let is_computed = self.of(place).usage == ValueUse::Exact && self.of(place).sort == ValueSort::Int;
            is_computed && !self.is_sampled(place) && self.takes_part(plan, place)
        });
        let each = if computed.is_empty() { "" } else { ", and with each value of the computed " };
        format!("searched {} with up to {rows}{enough}{each}{computed}", plural(arrangements, "arrangement"))
    }

    /// Names the fields that take the most values, as a clause that begins with a semicolon. It is empty if no field takes
    /// several.
    fn causes_of_size(&self, reached: &[ReachedArrangement]) -> String {
        let mut values = self.index.with_each(|_| Vec::new());
        for arrangement in &reached[reached.len().saturating_sub(ARRANGEMENTS_FOR_CAUSES)..] {
            self.visit(&arrangement.rows, &mut |place, value| insert_sorted(&mut values[place], value.clone()));
        }
        let most = values.values().map(Vec::len).max().unwrap_or(0);
        // A field counts if it takes more than a quarter as many values as the most varied one.
        let names = self.names(&|place| values[place].len() > (most / 4).max(1));
        if names.is_empty() { names } else { format!("; the arrangements differ most in {names}") }
    }
}
