//! Checks the mutants of a system without a bound, by executing them in random runs.
//!
//! A *mutant* is the system with a seeded fault, and a rule that it violates *kills* it. A survey makes two passes:
//!
//! 1. [`MutantRunner::check_in_own_runs`] compares each mutant with the known steps of the system. If that does not
//!    kill it, it gets runs of its own.
//! 2. [`MutantRunner::check_in_shared_runs`] gives many more to those that are left and that change a command.
//!
//! The rules in `without` are *ignored*: they kill nothing. A mutant that no rule kills has `Survived` if it violates
//! an ignored rule, which shows that it differs from the system. It is `Equivalent` if a proof says so, and otherwise
//! `Unnoticed`, because runs cannot show that there is no difference.

use super::runner::MutantRunner;
use super::subject::MutatedSystem;
use super::{Mutant, MutantResult};
use selvedge_engine::__private::unbounded::{
    ChangedCommands, KnownSteps, RunEffort, Violation, seek_violation, seek_violations_together,
};
use selvedge_engine::declaration::CommandError;

/// The name of the bound in a result that comes from random runs.
pub(super) const NO_BOUND: &str = "none";

impl MutantRunner<'_> {
    /// Executes a mutant in random runs, unless a known step kills it or it is proved equivalent.
    pub(super) fn check_in_own_runs(&self, mutant: &Mutant, known: &KnownSteps) -> Result<MutantResult, CommandError> {
        let subject = self.subject_for_runs(Some(mutant));
        let at_first_difference = known.violations(self.declaration, &self.options(), &subject.for_runs())?;
        if let Some(killed) = self.killed(&at_first_difference, NO_BOUND) {
            return Ok(killed);
        }

        if at_first_difference.is_empty() && self.is_proved_equivalent(mutant) {
            return Ok(MutantResult::Equivalent(Vec::new()));
        }
        self.check_in_runs(Some(mutant))
    }

    /// Executes a mutant, or the unchanged system, in random runs.
    pub(super) fn check_in_runs(&self, mutant: Option<&Mutant>) -> Result<MutantResult, CommandError> {
        let subject = self.subject_for_runs(mutant);
        // The second pass reaches only mutants that change a command, so the others need their long runs here.
        let effort = if subject.changed_commands().is_empty() { RunEffort::Longest } else { RunEffort::First };

        let is_sought = |rule: &str| !self.without.contains(rule);
        let violations = seek_violation(self.declaration, &self.options(), &subject.for_runs(), &is_sought, effort)?;
        Ok(self
            .killed_or_survived(&violations, NO_BOUND)
            .unwrap_or(MutantResult::Unnoticed { bound: NO_BOUND.to_owned() }))
    }

    /// Gives many further runs to the mutants that no rule has killed, and updates their `results`, which are in the
    /// order of `mutants`. The runs are drawn once for all, and a mutant executes only those that its changed commands
    /// affect.
    pub(super) fn check_in_shared_runs(
        &self,
        mutants: &[Mutant],
        results: &mut [MutantResult],
    ) -> Result<(), CommandError> {
        let mut subjects = Vec::new();
        let mut open_results = Vec::new();
        for (mutant, result) in mutants.iter().zip(results) {
            if matches!(result, MutantResult::Unnoticed { .. } | MutantResult::Survived { .. }) {
                subjects.push(self.subject_for_runs(Some(mutant)));
                open_results.push(result);
            }
        }
        if subjects.is_empty() {
            return Ok(());
        }

        // The engine borrows a function for each mutant, which creates it for the commands of one run.
        let makers: Vec<_> = subjects.iter().map(MutatedSystem::for_runs).collect();
        let mut changed = Vec::new();
        for (subject, make) in subjects.iter().zip(&makers) {
            changed.push(ChangedCommands { system: &subject.system, commands: subject.changed_commands(), make });
        }

        // The engine calls this after a run, with the mutant's index in `changed`, which is also that in
        // `open_results`. It returns true if the mutant is killed, so that it needs no more runs.
        let mut record_result = |index: usize, violations: &[Violation]| {
            let Some(result) = self.killed_or_survived(violations, NO_BOUND) else { return false };
            let is_killed = matches!(result, MutantResult::Killed { .. });
            *open_results[index] = result;
            is_killed
        };
        seek_violations_together(
            self.declaration,
            &self.options(),
            &changed,
            &|rule| !self.without.contains(rule),
            &mut record_result,
        )?;

        // These have not had all their runs, in which a rule might have killed them.
        if self.watch.is_interrupted() {
            let is_open = |result: &MutantResult| !matches!(result, MutantResult::Killed { .. });
            open_results.into_iter().filter(|it| is_open(it)).for_each(|it| *it = MutantResult::Interrupted);
        }
        Ok(())
    }

    /// A mutant, or the unchanged system. It has no commands yet: each run supplies its own.
    fn subject_for_runs(&self, mutant: Option<&Mutant>) -> MutatedSystem {
        let sound =
            MutatedSystem::for_commands(&super::subject::without_message_rows(&self.declaration.lowered), [].into());
        match mutant {
            Some(mutant) => sound.with_fault_of(mutant),
            None => sound,
        }
    }
}
