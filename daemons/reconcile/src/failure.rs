//! The errors of a round.

use super::{Action, Step};
use std::error::Error;
use std::fmt;

/// A step that failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepFailure<E> {
    /// The step.
    pub step: Step,
    /// Why it failed.
    pub error: E,
}

impl<E> StepFailure<E> {
    /// Returns true if the step is skipped because of this failure: a container that stays gets no successor (RD-9).
    #[must_use]
    pub fn prevents(&self, step: &Step) -> bool {
        let Step { action, workload, replica, .. } = &self.step;
        *action == Action::Roll && !step.action.ends() && (workload, replica) == (&step.workload, &step.replica)
    }
}

impl<E: fmt::Display> fmt::Display for StepFailure<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.step, self.error)
    }
}

/// The failures of one plan's steps, in the plan's order. There is at least one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failures<E>(Vec<StepFailure<E>>);

impl<E> Failures<E> {
    /// Returns success if there is no failure.
    pub(super) fn join(failures: Vec<StepFailure<E>>) -> Result<(), Self> {
        if failures.is_empty() { Ok(()) } else { Err(Self(failures)) }
    }

    /// The failures.
    #[must_use]
    pub fn as_slice(&self) -> &[StepFailure<E>] {
        &self.0
    }
}

/// Shows a single failure directly, and several as a list (RC-25).
impl<E: fmt::Display> fmt::Display for Failures<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.as_slice() {
            [one] => one.fmt(f),
            several => {
                write!(f, "{} steps failed", several.len())?;
                several.iter().try_for_each(|failure| write!(f, "\n- {failure}"))
            }
        }
    }
}

impl<E: fmt::Debug + fmt::Display> Error for Failures<E> {}

/// The reason why a round was not completed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RoundError<E> {
    /// The containers could not be listed, so nothing was changed.
    List(E),
    /// Some steps failed. All others were carried out.
    Apply(Failures<E>),
}

impl<E: fmt::Display> fmt::Display for RoundError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::List(error) => write!(f, "the containers cannot be listed: {error}"),
            Self::Apply(failures) => failures.fmt(f),
        }
    }
}

impl<E: fmt::Debug + fmt::Display> Error for RoundError<E> {}
