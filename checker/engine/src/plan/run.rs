//! Runs a check from its first method to its report, and holds the state that its steps share.
//!
//! The *chosen* bound is the one that the options name, or else the first. An *attempt* is one pass of all methods that
//! need no bound. Each step stores its report in [`PlanRun::reports`], from which the final report is made.
//!
//! All steps share one time limit, so each after the first takes its options from [`PlanRun::remaining_options`].

use super::attempt::has_one_start;
use super::declared_bounds::Effort;
use super::mode::Mode;
use super::sources::MethodReports;
use super::{CheckPlan, PlanProgress};
use crate::bounded::check_within_bound;
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{MakeSubject, ProofFile};
use crate::limits::Stop;
use crate::options::Options;
use crate::report::{Report, has_final_violation};
use crate::support::Instant;
use crate::verdict::{Exit, Verdict};
use selvedge_report::declaration::with_rules;

/// A plan in progress.
pub(super) struct PlanRun<'a> {
    pub(super) plan: CheckPlan<'a>,
    pub(super) declaration: &'a Declaration,
    pub(super) options: &'a Options,
    /// Creates the system under check.
    pub(super) make: MakeSubject<'a>,
    pub(super) started: Instant,
    pub(super) mode: Mode,
    /// The indices of the declared bounds that the check considers: the chosen one alone, or all.
    pub(super) bounds: Vec<usize>,
    pub(super) reports: MethodReports,
    /// The entries that the attempts have found for the proof file, if the plan keeps proofs.
    pub(super) proof_entries: Vec<String>,
}

/// Applies the methods of a plan, and returns the report. If the plan has a `keeper` and no rule is violated, that
/// function gets the new text of the proof file.
pub(super) fn check(
    mut plan: CheckPlan<'_>,
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
) -> Result<Report, CommandError> {
    let mut bounds: Vec<usize> = (0..declaration.lowered.bounds.len()).collect();
    if !bounds.is_empty() && options.bound.is_some() {
        bounds = vec![declaration.bound(options.bound.as_deref())?.0];
    }

    let mode = Mode::of(&declaration.lowered, options);
    plan.filter.omits_derived_bounds |= mode == Mode::OneBound;

    let mut run = PlanRun {
        plan,
        declaration,
        options,
        make,
        started: Instant::now(),
        mode,
        bounds,
        reports: MethodReports::default(),
        proof_entries: Vec::new(),
    };
    run.apply_methods()?;

    let mut report = run.report().expect("the first method has left a report");
    run.add_next_step(&mut report);
    if let Some(keeper) = plan.keeper
        && report.verdict != Verdict::Violated
    {
        keeper(&run.into_proof_file()?);
    }
    Ok(report)
}

impl PlanRun<'_> {
    fn apply_methods(&mut self) -> Result<(), CommandError> {
        match self.mode {
            Mode::BoundsFirst => {
                self.search_chosen_bound()?;
                // A time limit must not be used up by proofs before the bounds that the user has declared are searched.
                if self.options.limits.time.is_some() {
                    self.finish_other_bounds()?;
                    return self.attempt_beyond_each_bound();
                }
                self.search_other_bounds(Effort::Short)?;
                self.attempt_beyond_each_bound()?;
                self.finish_other_bounds()
            }
            Mode::ProofsFirst => {
                self.attempt_beyond_each_bound()?;
                self.search_other_bounds(Effort::Short)?;
                self.finish_other_bounds()
            }
            Mode::OneBound => {
                self.search_chosen_bound()?;
                self.search_other_bounds(Effort::Long)?;
                // A proof can stand in for a search that had too few slots for its messages.
                if self.reports.overflowing_command.is_some() || self.plan.filter.tries_quick_proofs {
                    self.attempt_beyond_each_bound()?;
                }
                Ok(())
            }
        }
    }

    fn finish_other_bounds(&mut self) -> Result<(), CommandError> {
        self.search_other_bounds(Effort::Long)?;
        self.search_other_bounds(Effort::Unlimited)
    }

    /// Returns the new text of the proof file.
    fn into_proof_file(self) -> Result<String, CommandError> {
        let system = &*self.declaration.system;
        let has_tried_every_start = self.bounds.len() == system.bounds.len() || has_one_start(system);

        // A check that has left work undone does not know which of the old entries are needless.
        let selects_rules = !self.plan.rules.is_empty();
        let has_skipped_work = self.stop().is_some() || selects_rules || self.reports.attempts.is_empty();
        let is_partial = has_skipped_work || !has_tried_every_start;

        let old = ProofFile::of(self.declaration).map_err(CommandError::usage)?;
        Ok(old.rewritten(&self.proof_entries, is_partial))
    }

    /// Searches a bound for the selected rules, and for the hidden rule that stands for its `until`.
    pub(super) fn search(&self, declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
        let selected =
            with_rules(declaration, &|rule| self.plan.selects(rule.name.as_str()) || rule.end_of_runs().is_some());
        check_within_bound(&selected, options, Box::new(self.make))
    }

    /// Returns the options for a bound, with the time that is left.
    pub(super) fn remaining_options(&self, bound: Option<&str>) -> Options {
        let mut options = Options { bound: bound.map(str::to_owned), ..self.options.clone() };
        options.limits.time = options.limits.time.map(|time| time.saturating_sub(self.started.elapsed()));
        options
    }

    /// Returns the reason to start no further method, if there is one.
    pub(super) fn stop(&self) -> Option<Stop> {
        if self.options.limits.fail_fast && self.is_violated() {
            return Some(Stop::Violation);
        }
        self.options.limits.over(self.started, &self.options.watch)
    }

    /// Returns true if a rule is violated, whatever further methods find.
    pub(super) fn is_violated(&self) -> bool {
        self.findings().as_ref().is_some_and(has_final_violation)
    }

    /// Tells the observer of the plan which method comes next.
    pub(super) fn announce(&self, method: &str) {
        if let Some(observer) = self.plan.observer {
            observer(&PlanProgress { method, report: self.report().as_ref() });
        }
    }
}

/// Passes on only an internal error. Any other, as when a method finds the declaration too large, is a *refusal* and
/// becomes `None`. The report shows the gap that this leaves.
pub(super) fn unless_refused<T>(result: Result<T, CommandError>) -> Result<Option<T>, CommandError> {
    match result {
        Err(error) if error.exit == Exit::Internal => Err(error),
        result => Ok(result.ok()),
    }
}
