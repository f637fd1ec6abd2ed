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
use crate::evidence::{Evidence, with_evidence};
use selvedge_spec::interpret::first_worlds;
use selvedge_spec::ir::System;

/// The maximum number of worlds in the chosen bound, if its search would only test the built-in rules further.
const TESTED_WORLDS: usize = 5_000;

/// The purpose of an attempt, with the bound whose assumptions it makes.
#[derive(Clone, Copy)]
pub(super) enum AttemptKind<'b> {
    /// The only attempt of a check, for the chosen bound. Its report can be that of the check, so it seeks examples too.
    Standalone,
    /// Like `Standalone`, but the first of the attempts for all bounds. It takes the place of a search of the chosen
    /// bound that had too few slots for its messages.
    InPlaceOfChosenBound { start: Start },
    /// One of the attempts for all bounds, which only adds what their searches have left open. `bound` is `None` for the
    /// chosen one.
    Supplement { bound: Option<&'b str>, start: Start },
}

impl AttemptKind<'_> {
    fn is_supplement(self) -> bool {
        matches!(self, Self::Supplement { .. })
    }
}

impl PlanRun<'_> {
    /// Makes an attempt for each combination of a start, delays and skews that some bound has.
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

            let kind = if !attempted.is_empty() {
                AttemptKind::Supplement { bound: Some(bound.name.as_str()), start }
            } else if self.reports.overflowing_command.is_some() {
                AttemptKind::InPlaceOfChosenBound { start }
            } else {
                AttemptKind::Supplement { bound: None, start }
            };
            attempted.push(assumptions);
            unless_refused(self.attempt(kind))?;
        }
        Ok(())
    }

    /// Makes one attempt, and stores its report.
    pub(super) fn attempt(&mut self, kind: AttemptKind<'_>) -> Result<(), CommandError> {
        let chosen = self.options.bound.as_deref();
        let (bound, start) = match kind {
            AttemptKind::Standalone => (chosen, None),
            AttemptKind::InPlaceOfChosenBound { start } => (chosen, Some(start)),
            AttemptKind::Supplement { bound, start } => (bound, Some(start)),
        };
        let options = self.remaining(bound);
        let known = self.report();
        let index = self.reports.attempts.len();

        with_evidence(self.declaration, &options, self.make, |evidence| {
            if self.plan.omits(ProofMethod::Cutoffs) {
                evidence.forgo_searches();
            }
            evidence.prepare()?;
            evidence.select(&|name| self.plan.selects(name));
            if kind.is_supplement()
                && let Some(known) = &known
            {
                evidence.add_to(known);
            }

            let mut methods = Methods::new(evidence);
            let needs_one_row = methods.evidence.setting.needs_one_row();
            let mut has_begun = false;
            for method in ProofMethod::in_order(self.mode.uses_all_methods(), needs_one_row) {
                if self.plan.omits(method) || !methods.needs(method) {
                    continue;
                }
                // An observer sees an interim report on the earlier methods.
                if has_begun && self.plan.observer.is_some() {
                    self.reports.set_attempt(index, ProofAttempt { start, report: methods.evidence.report() });
                }
                has_begun = true;
                self.announce(method.name());
                self.apply(method, &mut methods, kind)?;
            }

            self.reports.can_advise_empty_bound = methods.is_one_row_visited;
            self.reports.set_attempt(index, ProofAttempt { start, report: evidence.report() });
            if self.plan.keeper.is_some() {
                self.proof_entries.extend(evidence.entries_to_keep());
            }
            Ok(())
        })?
    }

    /// Applies a method. The plan itself runs those that search a bound.
    fn apply(
        &self,
        method: ProofMethod,
        methods: &mut Methods<'_, '_>,
        kind: AttemptKind<'_>,
    ) -> Result<(), CommandError> {
        match method {
            ProofMethod::SmallBounds => self.search_small_bounds(methods),
            ProofMethod::OneRow => self.visit_one_row(methods.evidence),
            ProofMethod::RemainingInBound => {
                // A supplement follows the search of the declared bounds, so they have nothing left to add.
                let can_use_chosen_bound = !kind.is_supplement() && !self.declaration.system.bounds.is_empty();
                if can_use_chosen_bound {
                    self.fall_back_on_chosen_bound(methods.evidence)?;
                } else {
                    self.check_liveness_in_derived_bounds(&mut methods.runs());
                }
            }
            _ => methods.apply(method, self.mode.uses_all_methods()),
        }
        Ok(())
    }

    /// Searches the chosen bound for the rules that no other method has decided.
    fn fall_back_on_chosen_bound(&self, evidence: &mut Evidence<'_>) -> Result<(), CommandError> {
        let mut options = self.remaining(self.options.bound.as_deref());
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
