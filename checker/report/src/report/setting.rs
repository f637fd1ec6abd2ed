//! What a report is about: the bound, the engine and the subject of its check.

use crate::EngineChoice;
use selvedge_spec::ir::Bound;
use std::fmt;

/// The bound to which the sizes and the coverage of a report belong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReportBound {
    /// A declared or a derived bound.
    Named {
        /// Its name.
        name: String,
        /// Its documentation.
        docs: String,
    },
    /// None: the report is that of the methods without a bound.
    Unbounded {
        /// A summary of the proofs, with what they assume from the declared bounds.
        summary: String,
    },
}

impl ReportBound {
    /// The name and the documentation of a bound.
    #[must_use]
    pub fn of(bound: &Bound) -> Self {
        Self::Named { name: bound.name.text.clone(), docs: bound.docs.clone() }
    }

    /// Returns true if it is the bound of this name.
    #[must_use]
    pub fn is(&self, bound: &str) -> bool {
        matches!(self, Self::Named { name, .. } if name == bound)
    }

    /// The word that reports print. It does not tell a bound called `none` from no bound.
    #[must_use]
    pub fn word(&self) -> &str {
        match self {
            Self::Named { name, .. } => name,
            Self::Unbounded { .. } => "none",
        }
    }

    /// The text with which a report introduces its results. It may be empty.
    #[must_use]
    pub fn introduction(&self) -> &str {
        match self {
            Self::Named { docs, .. } => docs,
            Self::Unbounded { summary } => summary,
        }
    }
}

impl fmt::Display for ReportBound {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(self.word())
    }
}

/// The search that has explored the worlds of a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReportEngine {
    /// One of the engines for a declaration.
    Chosen(EngineChoice),
    /// The search of a controller in its loop, which has rules of its own.
    Loop,
}

impl ReportEngine {
    /// The word that reports print.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Chosen(engine) => engine.word(),
            Self::Loop => "loop",
        }
    }
}

impl fmt::Display for ReportEngine {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(self.word())
    }
}

/// The system under check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SubjectKind {
    /// No step was executed.
    Nothing,
    /// The interpreter alone.
    Interpreter,
    /// The generated code, compared with the interpreter.
    Generated,
    /// The same, with the interpreter for everything outside the service.
    Surrounded,
    /// Generated code that cannot decode the commands of the bound.
    Undecodable,
    /// A declaration with a seeded fault, in the search of a bound.
    MutantInBound,
    /// The same in random runs.
    MutantInRuns,
    /// A controller in its loop, with its policy if it has several.
    Controller(Option<PolicyName>),
}

/// The name of a *policy*, which is a variant of a controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PolicyName {
    /// On the command line and for people.
    pub word: &'static str,
    /// In reports as JSON.
    pub in_json: &'static str,
}

impl SubjectKind {
    /// The words that reports print.
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Self::Nothing => "nothing",
            Self::Interpreter => "the interpreter alone: no generated code was checked",
            Self::Generated => "the generated code, the interpreter in lock-step",
            Self::Surrounded => {
                "the generated code, the interpreter in lock-step and for everything outside the service"
            }
            Self::Undecodable => "the generated code",
            Self::MutantInBound => "an interpreted mutant",
            Self::MutantInRuns => "the mutant",
            Self::Controller(_) => {
                "the controller itself; its commands run on the generated code and the interpreter in lock-step"
            }
        }
    }

    /// The words for an overview, which leave out what the subject is compared with.
    pub(super) fn short_words(self) -> &'static str {
        match self {
            Self::Generated | Self::Surrounded => "the generated code",
            Self::Controller(_) => "the controller itself",
            _ => self.words(),
        }
    }

    /// The policy, if the subject is a controller that has several.
    #[must_use]
    pub fn policy(self) -> Option<PolicyName> {
        if let Self::Controller(policy) = self { policy } else { None }
    }
}

impl fmt::Display for SubjectKind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(self.words())
    }
}
