//! The results of the mutants of a system.
//!
//! A *mutant* is the system with one seeded fault, which some rule should find. It is *equivalent* if it behaves like
//! the system nevertheless.

use selvedge_report::verdict::Exit;

/// The result for one mutant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MutantResult {
    /// A rule is violated.
    Killed {
        /// The rules that the shortest counterexample violates, in the order of a check.
        rules: Vec<String>,
        /// The length of that counterexample; `None` if the mutant makes something unreachable, for which there is no
        /// path.
        path_length: Option<usize>,
        /// The bound.
        bound: String,
    },
    /// The mutant is equivalent to the system, so no rule can be violated. The list has the proofs within bounds, and
    /// leaves out one that needs no bound.
    Equivalent(Vec<Proof>),
    /// The mutant differs from the system, and no rule is violated.
    Survived {
        /// The bound in which the difference shows.
        bound: String,
        /// The number of steps after which it shows.
        shows_after: u32,
    },
    /// The bound is too large, or has too few commands, to decide whether the mutant is equivalent, or whether a rule finds it.
    Undecided {
        /// The bound.
        bound: String,
    },
    /// No rule is violated, but only samples were executed: random runs, or some instants of a system with time. That
    /// does not prove the mutant equivalent.
    Unnoticed {
        /// The last bound that was checked.
        bound: String,
    },
    /// An interruption came before the result.
    Interrupted,
}

/// A proof that a mutant is equivalent to the system within a bound.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// The bound.
    pub bound: String,
    /// The number of compared pairs of worlds, in each of which every command was executed.
    pub worlds: usize,
}

/// A mutant with its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// The kind of the seeded fault.
    pub operator: &'static str,
    /// The name of the mutant.
    pub id: String,
    /// The result.
    pub fate: MutantResult,
}

/// The results of all mutants of a system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Survey {
    /// The system's declared name.
    pub system: String,
    /// The path of the declaring file.
    pub path: String,
    /// The bounds within which mutants were checked, the given one first. Without any, they were executed in random runs.
    pub bounds: Vec<String>,
    /// The derived bounds that were left out, because the unchanged declaration violates a rule in them.
    pub left_out: Vec<String>,
    /// The ignored rules.
    pub without: Vec<String>,
    /// Every mutant, in order.
    pub cases: Vec<Case>,
}

impl Survey {
    /// The number of mutants whose result satisfies `is`.
    #[must_use]
    pub fn count(&self, is: impl Fn(&MutantResult) -> bool) -> usize {
        self.cases.iter().filter(|case| is(&case.fate)).count()
    }

    /// The exit code: a surviving mutant counts as a violation, and a system without mutants as vacuous.
    #[must_use]
    pub fn exit(&self) -> Exit {
        let has_survived = |fate: &MutantResult| matches!(fate, MutantResult::Survived { .. });
        let is_open = |fate: &MutantResult| {
            matches!(fate, MutantResult::Undecided { .. } | MutantResult::Unnoticed { .. } | MutantResult::Interrupted)
        };

        if self.cases.is_empty() {
            Exit::Vacuous
        } else if self.count(has_survived) > 0 {
            Exit::Violated
        } else if self.count(is_open) > 0 {
            Exit::Inconclusive
        } else {
            Exit::Holds
        }
    }
}
