//! Carries out one plan, and records everything that keeps its search from being a proof:
//!
//! | the search is no proof, because | recorded by |
//! |---|---|
//! | it has no cutoff | `carry_out` |
//! | it tries only samples of a number with which the declaration computes | `obstruct_for_samples` |
//! | it has too few different values of a type | `too_few_values.rs` |
//! | it gave up for its number of steps or inputs, it reached a limit of the check, or a step failed | `conclude` |
//!
//! The two other early ends need no record. After a path for which too few integers exist, `explore` starts again. And
//! once each rule of a search has its path, none is left to prove.

use super::classes::ValueClasses;
use super::plan::{Cutoff, SearchPlan};
use super::records::SearchRecord;
use super::search::{ArrangementSearch, ReachedArrangement, SearchBreak, SearchStop};
use super::step_limits::{PROOF_STEPS, Postponement, StepLimits, TRIAL_STEPS};
use super::too_few_values::lacking_values;
use crate::evidence::{Evidence, Setting};
use crate::ledger::{ArrangementGaps, EarlyEnd, Obstacle};
use crate::rules::{Builtin, RuleId};
use crate::support::numbers::plural;
use selvedge_spec::ir::{LoweredSystem, System};
use std::sync::Arc;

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
    obstacles: Vec<Obstacle>,
    /// Those that concern only one rule.
    own_obstacles: Vec<(RuleId, Obstacle)>,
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
    Stopped(EarlyEnd),
}

/// The searches for one plan.
pub(super) struct Searcher<'e, 'a> {
    setting: &'a Setting<'a>,
    evidence: &'e mut Evidence<'a>,
}

impl<'e, 'a> Searcher<'e, 'a> {
    pub(super) fn new(evidence: &'e mut Evidence<'a>) -> Self {
        Self { setting: evidence.setting, evidence }
    }

    pub(super) fn carry_out(mut self, plan: SearchPlan) -> SearchRecord {
        let mut reservations = Reservations::default();
        let end = match &plan.cutoff {
            Cutoff::Known => Some(self.search(&plan, &mut reservations)),
            Cutoff::Unknown(reasons) => {
                for (index, reason) in reasons {
                    let builtin = Builtin::ALL.iter().map(|rule| RuleId::from(*rule));
                    let rules = index.map_or_else(|| builtin.collect(), |index| vec![RuleId::declared(index)]);
                    reservations
                        .own_obstacles
                        .extend(rules.into_iter().map(|it| (it, Obstacle::NoCutoff(reason.clone()))));
                }
                Some(self.search_growing_rows(&plan, &mut reservations))
            }
            Cutoff::Lists => {
                reservations.obstacles.push(Obstacle::AnyLength);
                None
            }
        };

        let Reservations { obstacles, own_obstacles, is_postponed } = reservations;
        let mut gaps = ArrangementGaps { obstacles, ..ArrangementGaps::default() };
        match end {
            Some(SearchEnd::Complete(text) | SearchEnd::GaveUp(text)) => gaps.searched.push(text),
            Some(SearchEnd::Stopped(end)) => gaps.early_end = Some(end),
            None => {}
        }
        SearchRecord { plan, gaps, own_obstacles, is_postponed }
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
        reservations.own_obstacles.extend(lacking_values(self.setting, plan, &classes));

        let purpose = if plan.has_cutoff() && !has_samples { SearchAim::Proof } else { SearchAim::Trial };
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

        let attempt = self.evidence.ledger.attempt_mut();
        attempt.worlds += reached.len() as u64;
        attempt.depth = attempt.depth.max(reached.last().map_or(0, |last| last.depth));
        #[cfg(feature = "solver")]
        if purpose == SearchAim::Proof && stop.is_none() && self.setting.options.unbounded.certificate {
            super::certificate::certify(self.evidence, plan, &classes, reached);
        }
        self.conclude(plan, &classes, exploration, purpose, reservations)
    }

    /// Copies the system, without the declared rules that other searches decide.
    fn system_with_rules_of(&self, plan: &SearchPlan) -> Arc<LoweredSystem> {
        let mut system = self.setting.system_with_logs.clone();
        system.rules = plan.rules.iter().map(|rule| system.rules[*rule].clone()).collect();
        Arc::new(system)
    }

    /// Returns the steps after which a search gives up. A proof has no such limit if the user limits its worlds or its time.
    fn max_steps(&self, purpose: SearchAim) -> u128 {
        if purpose == SearchAim::Trial {
            return TRIAL_STEPS;
        }

        let limits = self.setting.options.limits;
        let has_limit = limits.worlds.is_some() || limits.time.is_some();
        // If declared bounds have been searched before, the user's limit was meant for those.
        if has_limit && self.evidence.ledger.searches.is_empty() { u128::MAX } else { PROOF_STEPS }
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
                // A trial has an obstacle already.
                if purpose == SearchAim::Proof {
                    reservations.obstacles.push(Obstacle::TooManySteps(classes.most_varied(&reached)));
                }
                SearchEnd::GaveUp(format!("searched {} until {limit}", plural(reached.len(), "arrangement")))
            }
            Some(SearchStop::TooManyInputs(inputs)) => {
                reservations.obstacles.push(Obstacle::TooManyInputs(inputs));
                self.evidence.ledger.attempt_mut().tests_by_runs |= plan.builtin;
                SearchEnd::GaveUp("the search could not begin".to_owned())
            }
            Some(SearchStop::LimitOfCheck(stop)) => {
                SearchEnd::Stopped(EarlyEnd::Limit { stop, varied: classes.most_varied(&reached) })
            }
            Some(SearchStop::StepFailed(fault)) => SearchEnd::Stopped(EarlyEnd::StepFailed(fault)),
            Some(SearchStop::ReplayFailed) => SearchEnd::Stopped(EarlyEnd::ReplayFailed),
        }
    }
}

/// Records an obstacle if the search tries only samples of some field or input. Returns true if it does.
fn obstruct_for_samples(plan: &SearchPlan, classes: &ValueClasses<'_>, reservations: &mut Reservations) -> bool {
    let sampled = classes.names(&|place| classes.is_sampled(place) && classes.takes_part(plan, place));
    if sampled.is_empty() {
        return false;
    }

    reservations.obstacles.push(Obstacle::Sampled(sampled));
    true
}
