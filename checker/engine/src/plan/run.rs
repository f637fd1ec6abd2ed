//! Runs a check from its first search to its report.
//!
//! A check has two kinds of step: it searches a declared bound, or makes an attempt. Take the bounds `a` and `b`, which
//! begin without rows, and `c`, which begins with an administrator. If none has delays or skews, there is one attempt for
//! `a` and one for `c`. All steps add to one ledger, and share one time limit.

use super::advice::Adviser;
use super::declared_bounds::{DeclaredBounds, Effort};
use super::mode::Mode;
use super::rounds::Workspace;
use super::{CheckPlan, PlanProgress};
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{Evidence, MakeSubject, ProofFile, Purpose, entries_to_keep, notes_on_proof_file, with_attempt};
use crate::ledger::{Claims, Demand, Judge, Ledger, Start};
use crate::limits::Stop;
use crate::options::Options;
use crate::report::{Report, ReportBound, report};
use crate::verdict::{Exit, Verdict};
use selvedge_spec::interpret::first_worlds;
use selvedge_spec::ir::{CommandId, System};

/// A plan in progress.
pub(super) struct Check<'a> {
    plan: CheckPlan<'a>,
    pub(super) declaration: &'a Declaration,
    pub(super) options: &'a Options,
    /// Creates the system under check.
    pub(super) make: MakeSubject<'a>,
    pub(super) mode: Mode,
    pub(super) demand: Demand,
    pub(super) ledger: Ledger,
    /// The entries that the attempts have found for the proof file, if the plan keeps proofs.
    proof_entries: Vec<String>,
}

impl<'a> Check<'a> {
    pub(super) fn new(
        mut plan: CheckPlan<'a>,
        declaration: &'a Declaration,
        options: &'a Options,
        make: MakeSubject<'a>,
    ) -> Result<Self, CommandError> {
        let mode = Mode::of(&declaration.lowered, options);
        let mut demand = mode.demand(declaration, options)?;
        if mode == Mode::OneBound {
            plan.filter.omits_derived_bounds = true;
            if plan.filter.only_proves {
                demand.claims = Claims::MainBoundOrBeyond;
            }
        }

        let ledger = Ledger::new(declaration, options, &|rule| plan.selects(rule));
        Ok(Self { plan, declaration, options, make, mode, demand, ledger, proof_entries: Vec::new() })
    }

    /// Returns the report. Unless a rule is violated, the keeper of the plan gets the new text of the proof file.
    pub(super) fn run(mut self) -> Result<Report, CommandError> {
        let overflowing = self.take_steps()?;

        let mut report = match overflowing {
            Some(command) if self.has_proof_for_main_bound() => self.report_without_main_bound(command),
            _ => report_so_far(&self.ledger, &self.demand, self.options),
        };
        report.next_step = Adviser::new(self.judge(), self.options, &report).next_step();

        if let Some(keeper) = self.plan.keeper
            && report.verdict != Verdict::Violated
        {
            keeper(&self.proof_file()?);
        }
        Ok(report)
    }

    /// Returns a command for whose messages the main bound has too few slots, if a proof may take the place of its search.
    fn take_steps(&mut self) -> Result<Option<CommandId>, CommandError> {
        let overflowing = DeclaredBounds::new(self).search_main()?;
        match self.mode {
            Mode::BoundsFirst if self.options.limits.time.is_some() => {
                // The proofs must not use up the time before the bounds that the user has declared are searched.
                self.search_other_bounds(&[Effort::Long, Effort::Unlimited])?;
                self.make_attempts()?;
            }
            Mode::BoundsFirst => {
                self.search_other_bounds(&[Effort::Short])?;
                self.make_attempts()?;
                self.search_other_bounds(&[Effort::Long, Effort::Unlimited])?;
            }
            Mode::ProofsFirst => {
                self.make_attempts()?;
                self.search_other_bounds(&[Effort::Short, Effort::Long, Effort::Unlimited])?;
            }
            Mode::OneBound => {
                self.search_other_bounds(&[Effort::Long])?;
                if overflowing.is_some() || self.plan.filter.only_proves {
                    self.make_attempts()?;
                }
            }
        }
        Ok(overflowing)
    }

    fn search_other_bounds(&mut self, efforts: &[Effort]) -> Result<(), CommandError> {
        efforts.iter().try_for_each(|effort| DeclaredBounds::new(self).search_others(*effort))
    }

    /// Makes an attempt for each combination of a start, delays and skews that one of the demanded bounds has.
    fn make_attempts(&mut self) -> Result<(), CommandError> {
        let system = &*self.declaration.system;
        if system.bounds.is_empty() {
            self.demand.starts = vec![Start::default()];
            return self.attempt(self.options.bound.as_deref(), Start::default());
        }

        let starts = starts_of_bounds(system);
        self.demand.starts = self.demand.bounds.iter().map(|index| starts[*index]).collect();

        let mut attempted = Vec::new();
        for index in self.demand.bounds.clone() {
            let bound = &system.bounds[index];
            let assumptions = (starts[index], &bound.delay, &bound.skew);
            let is_needed_for_report = attempted.is_empty() && self.demand.main.is_none();
            if attempted.contains(&assumptions) || (!is_needed_for_report && self.stop().is_some()) {
                continue;
            }
            attempted.push(assumptions);

            // If the declaration is too large for a further attempt, the check goes on, and its report shows the gap.
            if let Err(error) = self.attempt(Some(bound.name.as_str()), starts[index])
                && (is_needed_for_report || error.exit == Exit::Internal)
            {
                return Err(error);
            }
        }
        Ok(())
    }

    fn attempt(&mut self, bound: Option<&str>, start: Start) -> Result<(), CommandError> {
        let options = self.remaining_options(bound);
        let purpose = Purpose::Check { has_arrangements: self.plan.filter.has_arrangements() };
        let mut has_report = self.demand.main.is_some() || !self.ledger.attempts.is_empty();
        let note_proof_file = |evidence: &mut Evidence<'_>| {
            evidence.ledger.attempt_mut().proof_file_notes = notes_on_proof_file(evidence);
        };

        with_attempt(&mut self.ledger, start, &options, self.make, purpose, |evidence| {
            Workspace::new(evidence, self.plan.filter).apply_methods(|evidence, method, round| {
                if let Some(observer) = self.plan.observer {
                    note_proof_file(evidence);
                    let report = if has_report {
                        Some(report_so_far(evidence.ledger, &self.demand, self.options))
                    } else {
                        None
                    };
                    observer(&PlanProgress { method, round: Some(round as u8), report: report.as_ref() });
                }
                has_report = true;
                true
            });

            note_proof_file(evidence);
            if self.plan.keeper.is_some() {
                self.proof_entries.extend(entries_to_keep(evidence));
            }
        })
    }

    /// Returns true if the first attempt holds by itself. It then covers every run of the main bound.
    fn has_proof_for_main_bound(&self) -> bool {
        let holds = |start| report(&self.ledger, &Demand::of_attempt(start)).verdict == Verdict::Holds;
        self.ledger.attempts.first().is_some_and(|attempt| holds(attempt.start))
    }

    fn report_without_main_bound(&mut self, overflowing: CommandId) -> Report {
        let system = &self.declaration.lowered;
        let main = self.demand.main.take().expect("its search has overflowed");
        self.demand.claims = Claims::AsDeclared;

        let mut report = report_so_far(&self.ledger, &self.demand, self.options);
        report.looks_beyond_bound = self.mode != Mode::OneBound;
        if let ReportBound::Unbounded { summary } = &mut report.bound {
            *summary += &format!(
                " The bound `{}` has no room for all messages to `{}`, so the check went on without a bound.",
                system.bounds[main].name,
                system.command(overflowing).name
            );
        }
        report
    }

    /// Returns the new text of the proof file.
    fn proof_file(&self) -> Result<String, CommandError> {
        let starts = starts_of_bounds(&self.declaration.system);
        let has_tried_every_start = starts.iter().all(|start| self.demand.starts.contains(start));

        // A check that has left work undone does not know which of the old entries are needless.
        let has_skipped_work = self.stop().is_some() || !self.plan.rules.is_empty() || self.ledger.attempts.is_empty();
        let is_partial = has_skipped_work || !has_tried_every_start;

        let old = ProofFile::of(self.declaration).map_err(CommandError::usage)?;
        Ok(old.rewritten(&self.proof_entries, is_partial))
    }

    pub(super) fn judge(&self) -> Judge<'_> {
        Judge::new(&self.ledger, &self.demand)
    }

    /// Returns the options for a bound, with the time that is left.
    pub(super) fn remaining_options(&self, bound: Option<&str>) -> Options {
        self.options.remaining_since(self.ledger.started, bound)
    }

    /// Returns the reason to take no further step, if there is one.
    pub(super) fn stop(&self) -> Option<Stop> {
        if self.options.limits.fail_fast && self.judge().has_final_violation() {
            return Some(Stop::Violation);
        }
        self.options.limits.over(self.ledger.started, &self.options.watch)
    }

    /// Tells the observer of the plan which bound is searched next.
    pub(super) fn announce_bound(&self, name: &str) {
        if let Some(observer) = self.plan.observer {
            let has_report = !self.ledger.searches.is_empty() || !self.ledger.attempts.is_empty();
            let report = if has_report { Some(report_so_far(&self.ledger, &self.demand, self.options)) } else { None };
            observer(&PlanProgress { method: &format!("bound {name}"), round: None, report: report.as_ref() });
        }
    }
}

fn report_so_far(ledger: &Ledger, demand: &Demand, options: &Options) -> Report {
    let mut report = report(ledger, demand);
    // A report that is incomplete for a limit has the interruption as its reason.
    if let Some(unbounded) = &mut report.unbounded
        && options.watch.is_interrupted()
        && report.incomplete.is_none()
    {
        unbounded.notes.push("The check was interrupted.".to_owned());
    }
    report
}

/// Lists the start of each bound. For the example at the top of this file, these are 0, 0 and 2.
fn starts_of_bounds(system: &System) -> Vec<Start> {
    let worlds: Vec<_> = system.bounds.iter().map(|bound| first_worlds(system, bound)).collect();
    worlds.iter().map(|own| Start(worlds.iter().take_while(|other| *other != own).count())).collect()
}
