//! Makes *attempts*. An attempt is one pass of all methods that need no bound: proofs, runs and derived bounds.
//!
//! An attempt still takes three assumptions from one declared bound: the worlds in which its runs begin (its *start*),
//! the delays of its timers, and the skews of its clocks. For example, the bounds `a` and `b` begin without rows, and
//! `c` begins with an administrator. If none has delays or skews, there is one attempt for `a` and one for `c`.
//!
//! The *chosen* bound is the one that the options name, or else the first.

use super::ProofMethod;
use super::methods::Methods;
use super::mode::Mode;
use super::run::{PlanRun, unless_refused};
use super::sources::{ProofAttempt, Start};
use crate::declaration::CommandError;
use crate::evidence::{Purpose, with_evidence};
use selvedge_spec::interpret::first_worlds;
use selvedge_spec::ir::System;

/// The assumptions and the purpose of one attempt.
#[derive(Clone, Copy)]
struct AttemptTask<'b> {
    /// The name of the bound whose assumptions it makes; `None` if there is none.
    bound: Option<&'b str>,
    start: Start,
    /// True if it only adds what the searches of the declared bounds have left open. Otherwise its report can become
    /// that of the check, so it seeks examples too.
    is_supplement: bool,
}

impl PlanRun<'_> {
    /// Makes an attempt for each combination of a start, delays and skews that one of the considered bounds has.
    pub(super) fn attempt_beyond_each_bound(&mut self) -> Result<(), CommandError> {
        let system = &*self.declaration.system;
        if system.bounds.is_empty() {
            self.reports.starts = vec![Start(0)];
            let bound = self.options.bound.as_deref();
            return self.attempt(AttemptTask { bound, start: Start(0), is_supplement: false });
        }

        let starts = starts_of_bounds(system);
        self.reports.starts = self.bounds.iter().map(|index| starts[*index]).collect();

        let mut attempted = Vec::new();
        for index in self.bounds.clone() {
            let bound = &system.bounds[index];
            let assumptions = (starts[index], &bound.delay, &bound.skew);
            if attempted.contains(&assumptions) {
                continue;
            }
            let is_first = attempted.is_empty();
            attempted.push(assumptions);

            let task = AttemptTask { bound: Some(bound.name.as_str()), start: starts[index], is_supplement: false };
            if is_first && self.mode == Mode::ProofsFirst {
                self.attempt(task)?;
            } else if self.stop().is_none() {
                // If the search of the chosen bound had too few slots for its messages, the first attempt takes its place.
                let replaces_search = is_first && self.reports.overflowing_command.is_some();
                // If the declaration is too large for the attempt, the check goes on, and its report shows the gap.
                unless_refused(self.attempt(AttemptTask { is_supplement: !replaces_search, ..task }))?;
            }
        }
        Ok(())
    }

    /// Makes one attempt, and stores its report.
    fn attempt(&mut self, task: AttemptTask<'_>) -> Result<(), CommandError> {
        let options = self.remaining_options(task.bound);
        let report_so_far = self.findings();
        let index = self.reports.attempts.len();
        let plan = self.plan;
        let purpose = Purpose::Check {
            selected: &|name| plan.selects(name),
            supplements: if task.is_supplement { report_so_far.as_ref() } else { None },
            // `Cutoffs` are the exhaustive searches of a few rows. Without them, random runs take their place.
            omits_searches: plan.filter.omits(ProofMethod::Cutoffs),
        };

        with_evidence(self.declaration, &options, self.make, purpose, |evidence| {
            let mut methods = Methods::new(evidence, plan.filter.allows_postponing());
            self.apply_in_order(&mut methods, task.start, index);

            self.reports.set_attempt(index, ProofAttempt { start: task.start, report: evidence.report() });
            if self.plan.keeper.is_some() {
                self.proof_entries.extend(evidence.entries_to_keep());
            }
        })
    }

    /// Applies each method that can still decide something. `index` is the position of this attempt among all.
    fn apply_in_order(&mut self, methods: &mut Methods<'_, '_>, start: Start, index: usize) {
        let needs_one_row = methods.evidence.setting.needs_one_row();
        let mut has_earlier_method = false;
        for method in ProofMethod::in_order(needs_one_row) {
            if self.plan.filter.omits(method) || !methods.needs(method) {
                continue;
            }

            // `announce` shows an observer the stored reports, so store an interim one on the earlier methods.
            if has_earlier_method && self.plan.observer.is_some() {
                self.reports.set_attempt(index, ProofAttempt { start, report: methods.evidence.report() });
            }
            self.announce(method.name());
            // The plan itself runs the methods that search a bound.
            match method {
                ProofMethod::SmallBounds => self.search_small_bounds(methods),
                ProofMethod::OneRow => self.visit_one_row(methods.evidence),
                ProofMethod::LivenessInBounds => self.check_liveness_in_derived_bounds(&mut methods.runs()),
                _ => methods.apply(method),
            }
            has_earlier_method = true;
        }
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
