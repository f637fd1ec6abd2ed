//! The kinds of proof. `checker/SOUNDNESS.md` lists what each assumes.

use selvedge_spec::ir::{CommandId, EntityId};
use std::collections::BTreeSet;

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
    /// A rank falls while a row waits.
    Rank(Rank),
}

impl Proof {
    /// Returns true if it has visited all that can happen, so that what it has not reached is unreachable. The other
    /// proofs say nothing about premises.
    pub(crate) fn is_exhaustive(&self) -> bool {
        matches!(self, Self::Arrangements(_) | Self::OneRow { .. })
    }
}

/// What the proof of a liveness rule has used, apart from the state of the row.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Rank {
    /// The names of the measures and the counts, the most significant first.
    pub(crate) measures: Vec<String>,
    /// The entities whose other rows have to make progress.
    pub(crate) helpers: BTreeSet<EntityId>,
    /// The commands whose messages have to arrive.
    pub(crate) messages: BTreeSet<CommandId>,
    /// The indices of the proved rules.
    pub(crate) rules: BTreeSet<usize>,
}

#[cfg(feature = "solver")]
impl Rank {
    pub(crate) fn add(&mut self, name: &str) {
        if self.measures.iter().all(|known| known != name) {
            self.measures.push(name.to_owned());
        }
    }
}
