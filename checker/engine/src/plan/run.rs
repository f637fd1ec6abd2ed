//! Runs a check from its first method to its report, and holds the state that its steps share.
//!
//! The *chosen* bound is the one that the options name, or else the first. An *attempt* is one pass of all methods that
//! need no bound. Each step stores its report in [`PlanRun::reports`], from which the final report is made.
//!
//! All steps share one time limit, so each after the first takes its options from [`PlanRun::remaining_options`].

use super::attempt::has_one_start;
use super::declared_bounds::Effort;
use super::mode::Mode;
use super::next_step::add_next_step;
use super::sources::MethodReports;
use super::{CheckPlan, PlanProgress};
use crate::bounded::check_within_bound;
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{MakeSubject, ProofFile};
use crate::limits::Stop;
use crate::options::Options;
use crate::report::internal::{Omissions, has_final_violation, with_rules};
use crate::report::{Extent, Report};
use crate::rules::Kind;
use crate::support::Instant;
use crate::verdict::{Exit, Verdict};

/// A plan in progress.
pub(super) struct PlanRun<'a> {
    pub(super) plan: CheckPlan<'a>,
    pub(super) declaration: &'a Declaration,
    pub(super) options: &'a Options,
    /// Creates the system under check.
    pub(super) make: MakeSubject<'a>,
    pub(super) started: Instant,
    pub(super) mode: Mode,
    pub(super) reports: MethodReports,
    /// The entries that the attempts have found for the proof file, if the plan keeps proofs.
    pub(super) proof_entries: Vec<String>,
}

/// Applies the methods of a plan, and returns the report. If the plan has a `keeper` and no rule is violated, that
/// function gets the new text of the proof file.
pub(super) fn check(
    plan: CheckPlan<'_>,
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
) -> Result<Report, CommandError> {
    let mut run = PlanRun {
        plan,
        declaration,
        options,
        make,
        started: Instant::now(),
        mode: Mode::of(plan, &declaration.system, options),
        reports: MethodReports::default(),
        proof_entries: Vec::new(),
    };
    run.apply_methods()?;

    let mut report = run.report().expect("the first method has left a report");
    add_next_step(&mut report, options, run.reports.can_advise_empty_bound);
    if let Some(keeper) = plan.keeper
        && report.verdict != Verdict::Violated
    {
        keeper(&run.into_proof_file(&report)?);
    }
    Ok(report)
}

impl PlanRun<'_> {
    fn apply_methods(&mut self) -> Result<(), CommandError> {
        match self.mode {
            // A time limit must not be used up by proofs before the bounds that the user has declared are searched.
            Mode::BoundsThenProofs if self.options.limits.time.is_some() => {
                self.search_chosen_bound()?;
                self.search_other_bounds(Effort::Long)?;
                self.attempt_beyond_each_bound()
            }
            // `Short` spends a small part of the budget, which is enough for most bounds, and `Long` all of it.
            Mode::BoundsThenProofs => {
                self.search_chosen_bound()?;
                self.search_other_bounds(Effort::Short)?;
                self.attempt_beyond_each_bound()?;
                self.search_other_bounds(Effort::Long)
            }
            Mode::OneBound => {
                self.search_chosen_bound()?;
                self.search_other_bounds(Effort::Long)?;
                // A proof can stand in for a search that had too few slots for its messages.
                if self.reports.overflowing_command.is_some() && self.stop().is_none() {
                    unless_refused(self.attempt_once())?;
                }
                Ok(())
            }
            Mode::ProofsThenBounds => {
                self.attempt_once()?;
                self.recheck_with_bounds()
            }
            Mode::OnlyProofs => self.attempt_once(),
        }
    }

    /// Returns the new text of the proof file, given the final report.
    fn into_proof_file(mut self, report: &Report) -> Result<String, CommandError> {
        // An entry `proved` makes later checks demand that proof, from the first rows (the *start*) of every bound. A
        // check of one bound has tried only its own start, which is enough if all bounds have the same.
        let has_tried_every_start =
            self.mode.uses_all_methods() || has_one_start(self.declaration.system.as_declared());
        if has_tried_every_start {
            self.proof_entries.extend(proved_rules(report).map(|name| format!("proved: {name};")));
        }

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
        if self.options.limits.fail_fast && self.report().as_ref().is_some_and(has_final_violation) {
            return Some(Stop::Violation);
        }
        self.options.limits.over(self.started, &self.options.watch)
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

/// Lists the declared rules that hold for every value and any number of rows, from the first rows of every bound.
fn proved_rules(report: &Report) -> impl Iterator<Item = &str> {
    let claims = report.rules.iter().filter(|rule| matches!(rule.kind, Kind::Always | Kind::Never | Kind::Eventually));
    let for_one_start = &Omissions::of(report).proved_for_one_start;
    let names = claims.filter(|rule| !for_one_start.contains(&rule.name)).map(|rule| rule.name.as_str());
    names.filter(|name| report.scope(name).is_some_and(|scope| scope.extent == Extent::Unbounded))
}
