//! Makes *attempts*. An attempt is one pass of all methods that need no bound: proofs, runs and derived bounds.
//!
//! An attempt still takes three assumptions from one declared bound: the worlds in which its runs begin (its *start*),
//! the delays of its timers, and the skews of its clocks. For example, the bounds `a` and `b` begin without rows, and
//! `c` begins with an administrator. If none has delays or skews, there is one attempt for `a` and one for `c`.
//!
//! The *chosen* bound is the one that the options name, or else the first.

use super::ProofMethod;
use super::methods::Methods;
use super::run::{PlanRun, unless_refused};
use super::sources::{ProofAttempt, Start};
use crate::declaration::CommandError;
use crate::evidence::{Evidence, Purpose, with_evidence};
use selvedge_spec::interpret::first_worlds;
use selvedge_spec::ir::System;

/// The maximum number of worlds in the chosen bound, if its search would only test the built-in rules further.
const TESTED_WORLDS: usize = 5_000;

/// The assumptions and the purpose of one attempt.
#[derive(Clone, Copy)]
struct AttemptTask<'b> {
    /// The name of the bound whose assumptions it makes; `None` for the first bound, or if there is none.
    bound: Option<&'b str>,
    /// The start of that bound; `None` if the check makes only this attempt.
    start: Option<Start>,
    /// True if it only adds what the searches of the declared bounds have left open. Otherwise its report can become
    /// that of the check, so it seeks examples too.
    is_supplement: bool,
}

impl PlanRun<'_> {
    /// Makes the only attempt of a check, for the chosen bound.
    pub(super) fn attempt_once(&mut self) -> Result<(), CommandError> {
        let options = self.options;
        self.attempt(AttemptTask { bound: options.bound.as_deref(), start: None, is_supplement: false })
    }

    /// Makes an attempt for each combination of a start, delays and skews that some bound has.
    ///
    /// The plan does this only if the options name no bound, so the chosen bound is the first.
    pub(super) fn attempt_beyond_each_bound(&mut self) -> Result<(), CommandError> {
        let system = self.declaration.system.as_declared();
        let starts = starts_of_bounds(system);
        self.reports.starts.clone_from(&starts);

        let mut attempted = Vec::new();
        for (bound, start) in system.bounds.iter().zip(starts) {
            let assumptions = (start, &bound.delay, &bound.skew);
            if attempted.contains(&assumptions) || self.stop().is_some() {
                continue;
            }

            let is_first = attempted.is_empty();
            let name = if is_first { None } else { Some(bound.name.as_str()) };
            // If the search of the chosen bound had too few slots for its messages, the first attempt takes its place.
            let replaces_search = is_first && self.reports.overflowing_command.is_some();
            let task = AttemptTask { bound: name, start: Some(start), is_supplement: !replaces_search };
            attempted.push(assumptions);
            // If the declaration is too large for the attempt, the check goes on, and its report shows the gap.
            unless_refused(self.attempt(task))?;
        }
        Ok(())
    }

    /// Makes one attempt, and stores its report.
    fn attempt(&mut self, task: AttemptTask<'_>) -> Result<(), CommandError> {
        let options = self.remaining_options(task.bound);
        let report_so_far = self.report();
        let index = self.reports.attempts.len();
        let plan = self.plan;
        let purpose = Purpose::Check {
            selected: &|name| plan.selects(name),
            supplements: if task.is_supplement { report_so_far.as_ref() } else { None },
            // `Cutoffs` are the exhaustive searches of a few rows. Without them, random runs take their place.
            omits_searches: plan.omits(ProofMethod::Cutoffs),
        };

        with_evidence(self.declaration, &options, self.make, purpose, |evidence| {
            let mut methods = Methods::new(evidence, self.mode.plan_kind());
            self.apply_in_order(&mut methods, task, index)?;

            // The report may advise `bound small {}` only if a search with one row is known to end.
            self.reports.can_advise_empty_bound = methods.is_one_row_visited;
            self.reports.set_attempt(index, ProofAttempt { start: task.start, report: evidence.report() });
            if self.plan.keeper.is_some() {
                self.proof_entries.extend(evidence.entries_to_keep());
            }
            Ok(())
        })?
    }

    /// Applies each method that can still decide something. `index` is the position of this attempt among all.
    fn apply_in_order(
        &mut self,
        methods: &mut Methods<'_, '_>,
        task: AttemptTask<'_>,
        index: usize,
    ) -> Result<(), CommandError> {
        let needs_one_row = methods.evidence.setting.needs_one_row();
        let mut has_earlier_method = false;
        for method in ProofMethod::in_order(self.mode.plan_kind(), needs_one_row) {
            if self.plan.omits(method) || !methods.needs(method) {
                continue;
            }

            // `announce` shows an observer the stored reports, so store an interim one on the earlier methods.
            if has_earlier_method && self.plan.observer.is_some() {
                self.reports.set_attempt(index, ProofAttempt { start: task.start, report: methods.evidence.report() });
            }
            self.announce(method.name());
            self.apply(method, methods, task)?;
            has_earlier_method = true;
        }
        Ok(())
    }

    /// Applies a method. The plan itself runs those that search a bound.
    fn apply(
        &self,
        method: ProofMethod,
        methods: &mut Methods<'_, '_>,
        task: AttemptTask<'_>,
    ) -> Result<(), CommandError> {
        match method {
            ProofMethod::SmallBounds => self.search_small_bounds(methods),
            ProofMethod::OneRow => self.visit_one_row(methods.evidence),
            ProofMethod::RemainingInBound => {
                // A supplement follows the search of the declared bounds, so they have nothing left to add.
                let can_use_chosen_bound = !task.is_supplement && !self.declaration.system.bounds.is_empty();
                if can_use_chosen_bound {
                    self.fall_back_on_chosen_bound(methods.evidence)?;
                } else {
                    self.check_liveness_in_derived_bounds(&mut methods.runs());
                }
            }
            _ => methods.apply(method),
        }
        Ok(())
    }

    /// Searches the chosen bound for the rules that no other method has decided, or reuses an earlier search of it.
    fn fall_back_on_chosen_bound(&self, evidence: &mut Evidence<'_>) -> Result<(), CommandError> {
        let mut options = self.remaining_options(self.options.bound.as_deref());
        if evidence.needs_bound_only_as_test() {
            options.limits.worlds.get_or_insert(TESTED_WORLDS);
        }

        evidence.fall_back_on(match &self.reports.chosen {
            Some(report) => report.clone(),
            None => self.search(self.declaration, &options)?,
        });
        Ok(())
    }
}

/// Lists the start of each bound, as the index of the first bound that has the same first worlds. For the example at
/// the top of this file, that is 0, 0 and 2.
fn starts_of_bounds(system: &System) -> Vec<Start> {
    let worlds: Vec<_> = system.bounds.iter().map(|bound| first_worlds(system, bound)).collect();
    worlds.iter().map(|own| Start(worlds.iter().take_while(|other| *other != own).count())).collect()
}

/// Returns true if all bounds have the same first worlds.
pub(super) fn has_one_start(system: &System) -> bool {
    system.bounds.windows(2).all(|pair| first_worlds(system, &pair[0]) == first_worlds(system, &pair[1]))
}
