//! The methods of a check, in their order. Each runs only for what the earlier ones have left open.
//!
//! The declared bounds come before all of these, because their paths are the shortest. The proofs for `migrate` apply
//! some of the methods, in the same order.
//!
//! A method can prove rules or seek paths. *Induction* asks the solver whether any step can break a rule. If the rule
//! alone is too weak an assumption for that, an *inference* seeks further invariants. The worlds that runs have reached
//! refute wrong guesses cheaply.

/// A source of evidence that needs no declared bound.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ProofMethod {
    /// Searches that visit one world for each order of the stored values. They prove a rule if it has a *cutoff*, a
    /// number of rows that is enough for any number. The plan may put off a search that is unlikely to finish.
    Cutoffs,
    /// The searches that were put off.
    LongCutoffs,
    Induction,
    /// The paths of the proof file.
    KeptPaths,
    RandomRuns,
    GuidedSearch,
    /// Long runs of single rows, each with random priorities among the commands.
    Swarm,
    /// The swarm with ten times the work. If rows are related, it is another guided search, which goes on from the solver's
    /// paths. Its worlds refute guesses on which the wide inference would waste its budget.
    LongerSearch,
    /// Decides each liveness rule about one row, by a *rank* (numbers that fall while the row waits) or a *hang* (a
    /// fair run in which it waits for ever).
    Progress,
    /// Seeks hangs of any number of rows: dead ends, as goals of the searches for paths, and cycles.
    Hangs,
    /// Searches with one row and more, and with the values that the analysis derives from the constants.
    SmallBounds,
    /// A longer search with one row, if that is a proof.
    OneRow,
    /// Finishes an induction that was put off until after the runs, and asks for the worlds in which it fails.
    FailingSteps,
    /// Asks the solver for paths to the outcomes that no run has reached.
    PathsToOutcomes,
    /// Guesses invariants about single rows and pairs of rows.
    PlainInference,
    /// Derives linear inequalities about one row from its commands.
    PolyhedralInference,
    /// Asks the solver for counterexamples, examples and premises.
    PathsForRules,
    /// Guesses invariants with more premises, and with products and limits.
    WideInference,
    /// Searches for the open liveness rules, in bounds with the values of short runs.
    LivenessInBounds,
}

impl ProofMethod {
    /// All methods, the cheapest first.
    pub(crate) const ALL: [Self; 21] = [
        Self::Cutoffs,
        // It precedes the runs, which need not seek violations of what it proves.
        Self::Induction,
        Self::KeptPaths,
        Self::RandomRuns,
        Self::GuidedSearch,
        // It precedes the inference, so that the report has a failing step even if a limit ends the inference.
        Self::FailingSteps,
        Self::Progress,
        Self::SmallBounds,
        // The worlds of these paths refute the guesses that hold only because no run got there.
        Self::PathsToOutcomes,
        Self::PlainInference,
        // The polyhedra need seconds to give up on a false rule.
        Self::Swarm,
        Self::PolyhedralInference,
        Self::OneRow,
        // The wide inference needs far longer to give up on a false rule than these to break it.
        Self::PathsForRules,
        Self::LongerSearch,
        Self::WideInference,
        // A rank may need what the inference has proved.
        Self::Progress,
        // It follows the ranks, so a rule with a proof costs it nothing.
        Self::Hangs,
        Self::LongCutoffs,
        // Once more, for the rules that are still open after all attempts at a proof.
        Self::FailingSteps,
        Self::LivenessInBounds,
    ];

    /// Lists the methods in their order. `needs_one_row` is true if each command and each rule concerns one
    /// row, and all rows begin alike.
    pub(crate) fn in_order(needs_one_row: bool) -> [Self; Self::ALL.len()] {
        // With one row, the swarm leaves few false rules open, and there are few guesses. So these two swap places.
        Self::ALL.map(|method| match method {
            Self::PathsForRules if needs_one_row => Self::WideInference,
            Self::WideInference if needs_one_row => Self::PathsForRules,
            other => other,
        })
    }

    /// Returns the name that the progress shows.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Cutoffs => "arrangements",
            Self::LongCutoffs => "postponed arrangements",
            Self::Induction | Self::FailingSteps => "induction",
            Self::KeptPaths => "kept paths",
            Self::RandomRuns => "random runs",
            Self::GuidedSearch => "guided search",
            Self::Swarm => "swarm",
            Self::LongerSearch => "longer guided search",
            Self::Progress => "ranks and hangs",
            Self::Hangs => "dead ends and cycles",
            Self::SmallBounds => "derived bound",
            Self::OneRow => "exhaustive derived bound",
            Self::PlainInference => "plain inference",
            Self::PolyhedralInference => "polyhedral inference",
            Self::WideInference => "wide inference",
            Self::PathsToOutcomes | Self::PathsForRules => "paths from Z3",
            Self::LivenessInBounds => "search within a bound",
        }
    }
}
