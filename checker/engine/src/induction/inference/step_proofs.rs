//! Records how far the proof of each claim has got, and on which other claims it rests.
//!
//! The proof of a claim *begins* once it has passed its tests in the observed worlds. It then needs a proof for each
//! step that could break it, and each of these assumes some claims.

use super::pool::ClaimSet;
use crate::induction::claims::StepId;
use std::collections::BTreeMap;
use std::ops::Range;

#[derive(Clone, Default)]
pub(super) struct StepProofs {
    /// For each claim whose proof has begun, and each step that is known to keep it, the claims that this assumes.
    by_claim: BTreeMap<usize, BTreeMap<StepId, ClaimSet>>,
}

impl StepProofs {
    /// Begins the proof of a claim, with no step proved.
    pub(super) fn begin(&mut self, claim: usize) {
        self.by_claim.insert(claim, BTreeMap::new());
    }

    pub(super) fn has_begun(&self, claim: usize) -> bool {
        self.by_claim.contains_key(&claim)
    }

    /// Lists those of some claims whose proofs have begun.
    pub(super) fn begun_among(&self, claims: Range<usize>) -> impl Iterator<Item = usize> {
        self.by_claim.range(claims).map(|(claim, _)| *claim)
    }

    /// Records that a step keeps a claim if the `assumed` claims hold before it.
    pub(super) fn record(&mut self, claim: usize, step: StepId, assumed: ClaimSet) {
        self.by_claim.entry(claim).or_default().insert(step, assumed);
    }

    /// Returns true if a step is known to keep a claim.
    pub(super) fn covers(&self, claim: usize, step: StepId) -> bool {
        self.by_claim.get(&claim).is_some_and(|steps| steps.contains_key(&step))
    }

    /// Lists the claims that the proved steps of a claim assume, with repeats.
    pub(super) fn assumed_for(&self, claim: usize) -> impl Iterator<Item = usize> {
        self.by_claim.get(&claim).into_iter().flat_map(BTreeMap::values).flatten().copied()
    }

    /// Lists the proved steps of a claim that assume another claim.
    pub(super) fn steps_assuming(&self, claim: usize, other: usize) -> impl Iterator<Item = StepId> {
        let steps = self.by_claim.get(&claim).into_iter().flatten();
        steps.filter(move |(_, assumed)| assumed.contains(&other)).map(|(step, _)| *step)
    }

    /// Forgets the proof of each step that assumes a claim, so that these steps are examined again.
    pub(super) fn forget_steps_assuming(&mut self, claim: usize) {
        self.by_claim.values_mut().for_each(|steps| steps.retain(|_, assumed| !assumed.contains(&claim)));
    }
}
