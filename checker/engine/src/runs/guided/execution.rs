//! Decides which paths of the guided search are executed on the system under check, and executes them.
//!
//! The search takes its steps on the interpreter alone, which is cheap but counts for nothing in the report. So a path
//! is executed if its last step may add to the report.

use super::GuidedSearch;
use super::pool::{Gain, Path};
use super::trial::StepNews;
use crate::ledger::Origin;
use crate::runs::MAX_SHORT_PATH_STEPS;
use crate::simulation::Simulation;

/// The steps of a path that are executed. If only the last steps are, and they decide a rule, the whole path is then
/// needed as the evidence for that rule.
pub(super) enum PathExecution<'a> {
    Whole,
    /// Only the last step of a long path is executed, from this simulation before it.
    LastStepFrom(Simulation<'a>),
    /// Only the steps after the path's last leap are executed.
    SinceLeap,
}

/// The size of a path. Of a long one, it is often enough to execute the last step.
pub(super) enum PathToExecute<'a> {
    Short,
    Long { before_last_step: Simulation<'a> },
}

impl<'a> PathToExecute<'a> {
    /// Measures a path that is about to take another step.
    pub(super) fn before_step(path: &Path<'a>) -> Self {
        if path.length > MAX_SHORT_PATH_STEPS { Self::Long { before_last_step: path.end.clone() } } else { Self::Short }
    }
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Chooses the execution of a path whose last step has brought some news; `None` if it is not worth one.
    pub(super) fn choose_execution(
        &self,
        path: &Path<'a>,
        news: StepNews,
        size: PathToExecute<'a>,
    ) -> Option<PathExecution<'a>> {
        // Rows of a new shape may come from an `also` that has moved other rows to another state. Only the execution
        // tells which moves it has taken.
        let may_show_move = news.has_new_rows && self.observer.seeks_move();
        // Cells are not recorded after a leap. So there, a step may have a new cell if it shows anything that no path
        // has shown, such as another value of a comparison.
        let is_new_after_leap = news.result.gain == Gain::New && path.begins_after_leap();
        let may_add_to_report = news.may_reach_goal || news.has_new_cell || may_show_move || is_new_after_leap;
        if !may_add_to_report {
            return None;
        }

        if path.begins_after_leap() {
            return Some(PathExecution::SinceLeap);
        }
        Some(match size {
            PathToExecute::Long { before_last_step } if !news.may_reach_goal => {
                PathExecution::LastStepFrom(before_last_step)
            }
            PathToExecute::Long { .. } | PathToExecute::Short => PathExecution::Whole,
        })
    }

    /// Executes a path on the system under check, and forgets the goals that it reaches.
    pub(super) fn execute(&mut self, path: &Path<'a>, execution: PathExecution<'a>) {
        match execution {
            PathExecution::Whole => self.runs.evidence.follow(self.pool.run(path), Origin::Run),
            PathExecution::LastStepFrom(start) => {
                let decided = self.runs.evidence.follow_after(&start, &self.pool.last_steps(path, 1));
                if !decided.is_empty() {
                    self.runs.evidence.follow(self.pool.run(path), Origin::Run);
                }
            }
            PathExecution::SinceLeap => self.execute_after_leap(path),
        }
        self.observer.forget_reached_goals(self.runs.evidence);
        self.pool.drop_reached_goals(&self.observer);
    }
}
