//! The purposes of an attempt.
//!
//! For example, `selvedge mutants` wants to know whether a changed declaration breaks the rule `paid`. Its purpose is a
//! [`Purpose::Violation`]: only runs are made, and the first one that breaks `paid` ends them.

use crate::ledger::{Asks, Ledger};
use crate::rules::{Builtin, RuleId};

/// The built-in rules about coverage.
const COVERAGE: [Builtin; 4] =
    [Builtin::EveryOutcomeReached, Builtin::EveryMoveReached, Builtin::EveryStateReached, Builtin::EveryCellReached];

/// A set of rules, as a test of their names.
pub(crate) type RuleFilter<'r> = &'r dyn Fn(&str) -> bool;

/// The question that a caller wants the methods to answer.
///
/// A rule that is not `selected` needs no verdict. The first counterexample to a `sought` rule ends the work.
#[derive(Clone, Copy)]
pub(crate) enum Purpose<'r> {
    /// A verdict on each rule that the ledger selects.
    Check {
        /// False if the plan leaves out the searches of arrangements, so that random runs take their place.
        has_arrangements: bool,
    },
    /// A run on which a mutant breaks a rule.
    Violation { selected: RuleFilter<'r>, sought: RuleFilter<'r> },
    /// A run on which generated code differs from its declaration.
    Comparison { selected: RuleFilter<'r>, sought: RuleFilter<'r> },
    /// Runs to all outcomes, moves and states.
    Coverage,
    /// Proofs that can start from stored rows, as those of a migration do. They assume nothing about the past of a row.
    #[cfg(feature = "solver")]
    Proofs {
        /// The other rules are lemmas.
        selected: RuleFilter<'r>,
        reads_proof_file: bool,
        /// True for the conditions about worlds that the proofs must neither claim nor assume.
        is_forbidden: &'r dyn Fn(&selvedge_spec::ir::Expr) -> bool,
    },
    /// No method runs. The caller only reads the declaration, to derive a bound for example.
    Inspection,
}

impl<'r> Purpose<'r> {
    /// Seeks the violation of some rules, and skips no other.
    pub(crate) fn violation_of(sought: RuleFilter<'r>) -> Self {
        Self::Violation { selected: &|_| true, sought }
    }

    pub(super) fn selects(self, rule: &str) -> bool {
        match self {
            Self::Check { .. } | Self::Inspection => true,
            Self::Violation { selected, .. } | Self::Comparison { selected, .. } => selected(rule),
            Self::Coverage => is_about_coverage(rule),
            #[cfg(feature = "solver")]
            Self::Proofs { selected, .. } => selected(rule),
        }
    }

    /// Returns true if the proofs may assume that every row was made by a run from a first world.
    pub(crate) fn knows_history(self) -> bool {
        #[cfg(feature = "solver")]
        if let Self::Proofs { .. } = self {
            return false;
        }
        true
    }

    #[cfg(feature = "solver")]
    pub(crate) fn forbids(self, condition: &selvedge_spec::ir::Expr) -> bool {
        matches!(self, Self::Proofs { is_forbidden, .. } if is_forbidden(condition))
    }

    pub(super) fn tests_builtin_rules(self) -> bool {
        matches!(self, Self::Check { .. } | Self::Violation { .. } | Self::Comparison { .. })
    }

    pub(super) fn reads_proof_file(self) -> bool {
        match self {
            Self::Check { .. } | Self::Comparison { .. } | Self::Coverage => true,
            Self::Violation { .. } | Self::Inspection => false,
            #[cfg(feature = "solver")]
            Self::Proofs { reads_proof_file, .. } => reads_proof_file,
        }
    }

    pub(super) fn sought_rules(self, ledger: &Ledger) -> Vec<RuleId> {
        let (Self::Violation { sought, .. } | Self::Comparison { sought, .. }) = self else { return Vec::new() };
        let refutable = ledger.entries().iter().filter(|entry| matches!(entry.asks, Asks::NoCounterexample { .. }));
        refutable.filter(|entry| sought(&entry.rule.name)).map(|entry| entry.id).collect()
    }
}

/// Returns true for the name of a built-in rule that asks for outcomes, moves or states to be reached.
#[must_use]
pub fn is_about_coverage(rule: &str) -> bool {
    COVERAGE.iter().any(|builtin| builtin.name() == rule)
}
