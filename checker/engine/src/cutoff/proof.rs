//! Runs the planned searches, and records what each of them proves.
//!
//! A search visits *arrangements*: one world for each order of the stored values. Its description becomes the *grounds*
//! of its rules, even if it gave up. A rule with grounds counts as proved unless a reason against that is recorded too,
//! mostly as an *obstacle*. A search can miss a violation only if it lacks rows, lacks values, or ends early. So each
//! of the following has to be recorded, or a false rule could pass:
//!
//! | the search is no proof, because | recorded by |
//! |---|---|
//! | it has no *cutoff*, a number of rows that is enough for any number | `plan.rs` |
//! | it tries only *samples* of a number with which the declaration computes | `obstruct_for_samples` |
//! | it has too few different values of a type | `too_few_values.rs` |
//! | it gave up for its number of steps or inputs | `conclude` |
//! | it reached a limit of the whole check, or a step or a replay failed | `records.rs`, from the error of `conclude` |
//!
//! The two other early ends need no record. After a path for which too few integers exist, `explore` starts again. And
//! once each rule of a search has its path, none is left to prove.

use super::Cutoffs;
use super::classes::ValueClasses;
use super::plan::SearchPlan;
use super::search::{ArrangementSearch, ReachedArrangement, SearchBreak, SearchStop};
use super::step_limits::{PROOF_STEPS, Postponement, StepLimits, TRIAL_STEPS};
use crate::support::numbers::plural;
use selvedge_spec::ir::System;
use std::sync::Arc;

/// The reason why random runs test the built-in rules in place of a search.
const TOO_MANY_INPUTS: &str = "a command has too many combinations of inputs for a search";

/// The maximum number of rows of each entity that a search tries without a cutoff.
const TRIAL_ROWS: usize = 3;

/// The result of visiting arrangements.
struct Exploration {
    reached: Vec<ReachedArrangement>,
    /// The reason why it ended early; `None` if it is complete.
    stop: Option<SearchStop>,
}

/// The description of a search that reached no limit of the check.
struct FinishedSearch {
    text: String,
    /// True if the search gave up for its number of steps or inputs, and so was only a test.
    is_cut: bool,
}

impl<'a> Cutoffs<'_, 'a> {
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

    /// Runs one search, and describes it. If it has too many steps or inputs, a search with samples may replace it.
    fn search(&mut self, plan: &SearchPlan) -> Result<FinishedSearch, String> {
        let system = self.system_with_rules_of(plan);
        let mut classes = ValueClasses::new(self.setting.places, plan, &system.rules, self.setting.first);
        let has_samples = self.obstruct_for_samples(plan, &classes);
        self.obstruct_for_too_few_values(plan, &classes);

        let is_proof = plan.has_cutoff && !has_samples;
        let limits = StepLimits {
            max_steps: self.max_steps(is_proof),
            postponement: self.postponement(plan, &classes, &system, is_proof),
        };
        let Exploration { reached, stop } = self.explore(plan, &system, &mut classes, limits);

        // A wide type is sampled from the start. A narrow one whose values turn out to be too many is sampled too, so
        // that narrowing a type never makes the check find less.
        let is_too_large = matches!(stop, Some(SearchStop::TooManySteps(_) | SearchStop::TooManyInputs(_)));
        if is_too_large && self.is_smaller_with_samples(plan, &classes, &system) {
            return self.search(&plan.with_samples());
        }

        self.evidence.found.worlds += reached.len() as u64;
        self.evidence.found.depth = self.evidence.found.depth.max(reached.last().map_or(0, |last| last.depth));
        #[cfg(feature = "solver")]
        if is_proof && stop.is_none() && self.setting.options.unbounded.certificate {
            self.certify(plan, &classes, &reached);
        }
        self.conclude(plan, &classes, Exploration { reached, stop }, is_proof)
    }

    /// Copies the system, without the declared rules that other searches decide.
    fn system_with_rules_of(&self, plan: &SearchPlan) -> Arc<System> {
        let mut system = self.setting.places.system.clone();
        system.rules = plan.rules.iter().map(|rule| system.rules[*rule].clone()).collect();
        Arc::new(system)
    }

    /// Records an obstacle if the search tries only samples of some field or input. Returns true if it does.
    fn obstruct_for_samples(&mut self, plan: &SearchPlan, classes: &ValueClasses<'_>) -> bool {
        let sampled = classes.names(&|place| classes.is_sampled(place) && classes.takes_part(plan, place));
        if sampled.is_empty() {
            return false;
        }

        self.obstacles.push(format!("the declaration computes with {sampled}, so only samples of them were tried"));
        true
    }

    /// Returns the steps after which a search gives up.
    fn max_steps(&self, is_proof: bool) -> u128 {
        if !is_proof {
            return TRIAL_STEPS;
        }

        let limits = self.setting.options.limits;
        let has_limit = limits.worlds.is_some() || limits.time.is_some() || limits.bytes.is_some();
        // If declared bounds have been searched before, the user's limit was meant for those.
        if has_limit && !self.evidence.adds_to_bounds() { u128::MAX } else { PROOF_STEPS }
    }

    /// Decides whether a search may be put off until the other methods have had their turn. That pays if a counter makes
    /// the search long, or if a search with samples can stand in for it until then.
    fn postponement(
        &self,
        plan: &SearchPlan,
        classes: &ValueClasses<'_>,
        system: &System,
        is_proof: bool,
    ) -> Postponement {
        if !plan.may_be_postponed {
            Postponement::Never
        } else if is_proof && classes.stores_far_counts(plan) {
            Postponement::IfCounting
        } else if self.is_smaller_with_samples(plan, classes, system) {
            Postponement::IfLong
        } else {
            Postponement::Never
        }
    }

    /// Returns true if [`SearchPlan::with_samples`] would sample some input of which these classes have every value.
    fn is_smaller_with_samples(&self, plan: &SearchPlan, classes: &ValueClasses<'_>, system: &System) -> bool {
        let sampling = ValueClasses::new(self.setting.places, &plan.with_samples(), &system.rules, self.setting.first);
        sampling.sampled_input_count() > classes.sampled_input_count()
    }

    /// Visits the arrangements. If a path needs more integers between two constants than exist, these integers become
    /// constants of their class, and the visit starts again.
    fn explore(
        &mut self,
        plan: &SearchPlan,
        system: &Arc<System>,
        classes: &mut ValueClasses<'a>,
        limits: StepLimits,
    ) -> Exploration {
        loop {
            let mut search = ArrangementSearch::new(self, plan, system, classes);
            let end = search.run(limits);
            let reached = search.reached;
            match end {
                Ok(()) => return Exploration { reached, stop: None },
                Err(SearchBreak::Stopped(stop)) => return Exploration { reached, stop: Some(stop) },
                Err(SearchBreak::Narrow(narrow)) => classes.all[narrow.class].fill(narrow.gap),
            }
        }
    }

    /// Describes how a search has ended, and records an obstacle if it gave up. `is_proof` is false if it lacks a cutoff
    /// or has samples, for which its rules have an obstacle already.
    fn conclude(
        &mut self,
        plan: &SearchPlan,
        classes: &ValueClasses<'_>,
        exploration: Exploration,
        is_proof: bool,
    ) -> Result<FinishedSearch, String> {
        let Exploration { reached, stop } = exploration;
        match stop {
            None => Ok(FinishedSearch { text: classes.describe(plan, reached.len()), is_cut: false }),
            // A postponed search ends here too; `search_postponed` removes its obstacle before repeating it.
            // The search has still tested the built-in rules, and other methods may decide the declared ones.
            Some(SearchStop::TooManySteps(limit)) => {
                if is_proof {
                    self.obstacles.push(format!("the search is not complete{}", classes.causes_of_size(&reached)));
                }
                let text = format!("searched {} until {limit}", plural(reached.len(), "arrangement"));
                Ok(FinishedSearch { text, is_cut: true })
            }
            Some(SearchStop::TooManyInputs(reason)) => {
                self.obstacles.push(reason);
                if plan.builtin {
                    self.evidence.reason_for_runs.get_or_insert(TOO_MANY_INPUTS);
                }
                Ok(FinishedSearch { text: "the search could not begin".to_owned(), is_cut: true })
            }
            Some(SearchStop::LimitOfCheck(limit)) => Err(limit + &classes.causes_of_size(&reached)),
            Some(SearchStop::Failed(reason)) => Err(reason),
        }
    }
}
