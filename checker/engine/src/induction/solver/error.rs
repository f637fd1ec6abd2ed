//! The ways in which a solver fails.

use super::MAX_TIME;
use crate::limits::Stop;
use std::fmt;

/// The reason why a solver gives no further answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::induction) enum SolverError {
    /// The program is missing, or is not Z3. The text names it, with the cause and a remedy.
    CannotRun(String),
    /// The program has ended before its answer.
    #[cfg(not(target_family = "wasm"))]
    Ended,
    /// It has printed an error, or anything else that does not answer the commands.
    Unexpected(String),
    /// A question has taken [`MAX_TIME`]. Z3 has then forgotten all earlier commands.
    QuestionTimedOut,
    /// A limit of the check is reached.
    Stopped(Stop),
}

impl fmt::Display for SolverError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::CannotRun(text) => write!(formatter, "cannot run {text}"),
            #[cfg(not(target_family = "wasm"))]
            Self::Ended => formatter.write_str("the solver ended without an answer"),
            Self::Unexpected(answer) => write!(formatter, "the solver answered `{answer}`"),
            Self::QuestionTimedOut => {
                write!(formatter, "Z3 reached its time limit of {} seconds for one question", MAX_TIME.as_secs())
            }
            Self::Stopped(stop) => formatter.write_str(stop.reason()),
        }
    }
}
