//! Runs the planned searches, and records what each of them proves.
//!
//! The description of a search becomes the *grounds* of its rules, even if it gave up. A rule with grounds counts as
//! proved unless a reason against that is recorded too, mostly as an *obstacle*. A search can miss a violation only if
//! it lacks rows, lacks values, or ends early. So each of the following has to be recorded, or a false rule could pass:
//!
//! | the search is no proof, because | recorded by |
//! |---|---|
//! | it has no cutoff | `plan.rs` |
//! | it tries only samples of a number with which the declaration computes | `obstruct_for_samples` |
//! | it has too few different values of a type | `too_few_values.rs` |
//! | it gave up for its number of steps or inputs | `conclude` |
//! | it reached a limit of the whole check, or a step or a replay failed | `records.rs`, from `SearchEnd::Stopped` |
//!
//! The two other early ends need no record. After a path for which too few integers exist, `explore` starts again. And
//! once each rule of a search has its path, none is left to prove.

use super::Cutoffs;
use super::classes::ValueClasses;
use super::plan::SearchPlan;
use super::records::SearchRecord;
use super::search::{ArrangementSearch, ReachedArrangement, SearchBreak, SearchStop};
use super::step_limits::{PROOF_STEPS, Postponement, StepLimits, TRIAL_STEPS};
use crate::support::numbers::plural;
use selvedge_spec::ir::{LoweredSystem, System};
use std::sync::Arc;

/// The reason why random runs test the built-in rules in place of a search.
const TOO_MANY_INPUTS: &str = "a command has too many combinations of inputs for a search";

/// The maximum number of rows of each entity that a search without a cutoff adds to those of the first worlds.
const MAX_FURTHER_ROWS: usize = 3;

/// The result of visiting arrangements.
struct Exploration {
    reached: Vec<ReachedArrangement>,
    /// The reason why it ended early; `None` if it is complete.
    stop: Option<SearchStop>,
    is_postponed: bool,
}

/// The reservations about all searches for one plan. They stay even if a smaller search replaces the one that had them.
#[derive(Default)]
struct Reservations {
    /// The reasons why the searches are no proof.
    obstacles: Vec<String>,
    /// True if a search has been put off until the other methods have had their turn.
    is_postponed: bool,
}

/// The most that a search can show.
#[derive(Clone, Copy, PartialEq)]
enum SearchAim {
    /// It proves its rules if it is complete.
    Proof,
    /// It can only find violations, because it lacks a cutoff or has samples. Its rules have an obstacle for that.
    Trial,
}

/// The way in which a search has ended, with the text for the report.
enum SearchEnd {
    Complete(String),
    /// It gave up for its number of steps or inputs, and so was only a test.
    GaveUp(String),
    /// It reached a limit of the whole check, or something failed.
    Stopped(String),
}

impl<'a> Cutoffs<'_, 'a> {
    /// Runs the searches of a plan.
    pub(super) fn carry_out(&mut self, plan: SearchPlan) -> SearchRecord {
        let mut reservations = Reservations::default();
        let end = if plan.has_cutoff {
            self.search(&plan, &mut reservations)
        } else {
            self.search_growing_rows(&plan, &mut reservations)
        };

        let end = match end {
            SearchEnd::Complete(grounds) | SearchEnd::GaveUp(grounds) => Ok(grounds),
            SearchEnd::Stopped(reason) => Err(reason),
        };
        SearchRecord { plan, end, obstacles: reservations.obstacles, is_postponed: reservations.is_postponed }
    }

    /// Searches with more and more rows, and describes the largest complete search. If not even the first is complete,
    /// its result counts.
    fn search_growing_rows(&mut self, plan: &SearchPlan, reservations: &mut Reservations) -> SearchEnd {
        let first_rows = self.setting.first_row_counts();
        let with_further_rows = |further: usize| SearchPlan {
            rows: first_rows.iter().map(|rows| rows + further).collect(),
            ..plan.clone()
        };

        let mut largest = match self.search(&with_further_rows(1), reservations) {
            SearchEnd::Complete(text) => text,
            incomplete => return incomplete,
        };
        for further in 2..=MAX_FURTHER_ROWS {
            match self.search(&with_further_rows(further), reservations) {
                SearchEnd::Complete(text) => largest = text,
                SearchEnd::GaveUp(_) | SearchEnd::Stopped(_) => break,
            }
        }
        SearchEnd::Complete(largest)
    }

    /// Runs one search, and describes it. If it has too many steps or inputs, a search with samples may replace it.
    fn search(&mut self, plan: &SearchPlan, reservations: &mut Reservations) -> SearchEnd {
        let system = self.system_with_rules_of(plan);
        let mut classes = ValueClasses::new(self.setting.places, plan, &system.rules, self.setting.first);
        let has_samples = obstruct_for_samples(plan, &classes, reservations);
        self.obstruct_for_too_few_values(plan, &classes);

        let purpose = if plan.has_cutoff && !has_samples { SearchAim::Proof } else { SearchAim::Trial };
        let limits = StepLimits {
            max_steps: self.max_steps(purpose),
            postponement: self.postponement(plan, &classes, &system, purpose),
        };
        let exploration = self.explore(plan, &system, &mut classes, limits);
        let Exploration { reached, stop, is_postponed } = &exploration;
        reservations.is_postponed |= is_postponed;

        // A wide type is sampled from the start. A narrow one whose values turn out to be too many is sampled too, so
        // that narrowing a type never makes the check find less.
        let is_too_large = matches!(stop, Some(SearchStop::TooManySteps(_) | SearchStop::TooManyInputs(_)));
        if is_too_large && self.is_smaller_with_samples(plan, &classes, &system) {
            return self.search(&plan.with_samples(), reservations);
        }

        self.evidence.found.worlds += reached.len() as u64;
        self.evidence.found.depth = self.evidence.found.depth.max(reached.last().map_or(0, |last| last.depth));
        #[cfg(feature = "solver")]
        if purpose == SearchAim::Proof && stop.is_none() && self.setting.options.unbounded.certificate {
            self.certify(plan, &classes, reached);
        }
        self.conclude(plan, &classes, exploration, purpose, reservations)
    }

    /// Copies the system, without the declared rules that other searches decide.
    fn system_with_rules_of(&self, plan: &SearchPlan) -> Arc<LoweredSystem> {
        let mut system = self.setting.system_with_logs.clone();
        system.rules = plan.rules.iter().map(|rule| system.rules[*rule].clone()).collect();
        Arc::new(system)
    }

    /// Returns the steps after which a search gives up. A proof has no such limit if the user has set one of their own.
    fn max_steps(&self, purpose: SearchAim) -> u128 {
        if purpose == SearchAim::Trial {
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
        purpose: SearchAim,
    ) -> Postponement {
        if !plan.may_be_postponed {
            Postponement::Never
        } else if purpose == SearchAim::Proof && classes.stores_far_counts(plan) {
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
        system: &Arc<LoweredSystem>,
        classes: &mut ValueClasses<'a>,
        limits: StepLimits,
    ) -> Exploration {
        let mut is_postponed = false;
        loop {
            let mut search = ArrangementSearch::new(self.evidence, plan, system, classes);
            let end = search.run(limits);
            is_postponed |= search.is_postponed;
            let reached = search.reached;
            match end {
                Ok(()) => return Exploration { reached, stop: None, is_postponed },
                Err(SearchBreak::Stopped(stop)) => return Exploration { reached, stop: Some(stop), is_postponed },
                Err(SearchBreak::Narrow(narrow)) => classes.all[narrow.class].fill(narrow.gap),
            }
        }
    }

    /// Describes how a search has ended, and records an obstacle if it gave up.
    fn conclude(
        &mut self,
        plan: &SearchPlan,
        classes: &ValueClasses<'_>,
        exploration: Exploration,
        purpose: SearchAim,
        reservations: &mut Reservations,
    ) -> SearchEnd {
        let Exploration { reached, stop, .. } = exploration;
        match stop {
            None => SearchEnd::Complete(classes.describe(plan, reached.len())),
            // The search has still tested the built-in rules, and other methods may decide the declared ones.
            Some(SearchStop::TooManySteps(limit)) => {
                // A trial has an obstacle already. A postponed proof gets one here too, which `search_postponed`
                // removes before it repeats the search.
                if purpose == SearchAim::Proof {
                    reservations
                        .obstacles
                        .push(format!("the search is not complete{}", classes.causes_of_size(&reached)));
                }
                SearchEnd::GaveUp(format!("searched {} until {limit}", plural(reached.len(), "arrangement")))
            }
            Some(SearchStop::TooManyInputs(reason)) => {
                reservations.obstacles.push(reason);
                let decides_builtin_rules = plan.builtin;
                if decides_builtin_rules {
                    self.evidence.reason_for_runs.get_or_insert(TOO_MANY_INPUTS);
                }
                SearchEnd::GaveUp("the search could not begin".to_owned())
            }
            Some(SearchStop::LimitOfCheck(limit)) => SearchEnd::Stopped(limit + &classes.causes_of_size(&reached)),
            Some(SearchStop::Failed(reason)) => SearchEnd::Stopped(reason),
        }
    }
}

/// Records an obstacle if the search tries only samples of some field or input. Returns true if it does.
fn obstruct_for_samples(plan: &SearchPlan, classes: &ValueClasses<'_>, reservations: &mut Reservations) -> bool {
    let sampled = classes.names(&|place| classes.is_sampled(place) && classes.takes_part(plan, place));
    if sampled.is_empty() {
        return false;
    }

    reservations.obstacles.push(format!("the declaration computes with {sampled}, so only samples of them were tried"));
    true
}
