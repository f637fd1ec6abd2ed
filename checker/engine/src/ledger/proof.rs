//! The kinds of proof. `docs/internals/soundness.md` lists what each assumes.

/// A proof for every value and any number of rows. For a rule that asks for an example or for coverage, it shows that
/// nothing exists beyond what the paths have reached.
#[derive(Clone, PartialEq)]
#[cfg_attr(not(feature = "solver"), expect(dead_code, reason = "only the solver finds some of them"))]
pub(crate) enum Proof {
    /// Searches have visited every arrangement of enough rows. Each has a description.
    Arrangements(Vec<String>),
    /// A search has visited all worlds that one row can reach.
    OneRow { worlds: u64 },
    /// No step breaks the rule.
    Induction { needs_inferred_invariants: bool },
    /// A rank falls while a row waits. These are its measures, apart from the state, the most significant first.
    Rank(Vec<String>),
}

impl Proof {
    /// Returns true if it has visited all that can happen, so that what it has not reached is unreachable. The other
    /// proofs say nothing about premises.
    pub(crate) fn is_exhaustive(&self) -> bool {
        matches!(self, Self::Arrangements(_) | Self::OneRow { .. })
    }
}
