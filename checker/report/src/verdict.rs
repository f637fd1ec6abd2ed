//! The four verdicts and their exit codes.

use serde::Serialize;

/// The result of a check or of one rule, ordered by severity: the verdict on several is the greatest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    /// The rule holds, and the exploration was complete within the bound.
    Holds,
    /// The rule was never exercised, so it says nothing: no world or step satisfied its premise.
    Vacuous,
    /// The exploration stopped before it was complete.
    Incomplete,
    /// The rule does not hold; there is a counterexample.
    Violated,
}

impl Verdict {
    /// The verdict as reports print it.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Vacuous => "vacuous",
            Self::Incomplete => "incomplete",
            Self::Violated => "violated",
        }
    }

    /// The exit code of a check with this verdict.
    #[must_use]
    pub fn exit(self) -> Exit {
        match self {
            Self::Holds => Exit::Holds,
            Self::Vacuous => Exit::Vacuous,
            Self::Incomplete => Exit::Inconclusive,
            Self::Violated => Exit::Violated,
        }
    }
}

/// The exit code of the command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Exit {
    /// Every rule holds, or the command succeeded.
    Holds = 0,
    /// A rule is violated.
    Violated = 1,
    /// The command line is wrong, or a file cannot be read or written.
    Usage = 2,
    /// The declaration is invalid.
    Invalid = 3,
    /// A rule is neither proved nor refuted.
    Inconclusive = 4,
    /// The check proves nothing: a rule or an outcome was never exercised.
    Vacuous = 5,
    /// The checker itself failed.
    Internal = 70,
    /// Ctrl-C or SIGTERM ended the check; the report contains the results up to then.
    Interrupted = 130,
}

impl From<Exit> for std::process::ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit as u8)
    }
}

#[cfg(test)]
mod tests {
    use crate::verdict::*;

    #[test]
    fn only_holds_exits_with_success() {
        for verdict in [Verdict::Vacuous, Verdict::Incomplete, Verdict::Violated] {
            assert_ne!(verdict.exit(), Exit::Holds, "{verdict:?}");
        }
    }

    #[test]
    fn a_violation_outweighs_everything() {
        assert_eq!([Verdict::Incomplete, Verdict::Violated, Verdict::Holds].iter().max(), Some(&Verdict::Violated));
    }
}
