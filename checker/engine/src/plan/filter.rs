//! The part of the methods without a bound that a check applies.

use crate::evidence::ProofMethod;

/// Says which methods a check leaves out. By default it leaves out none.
#[derive(Clone, Copy, Default)]
pub(super) struct MethodFilter<'a> {
    /// Leaves out the searches of small bounds that the user has not declared, as `--bound` does.
    pub(super) omits_derived_bounds: bool,
    /// Leaves out all but the quick proofs. A check within one bound then tries these too, without demanding them.
    pub(super) tries_quick_proofs: bool,
    /// Leaves out the methods whose names end in one of these.
    pub(super) omitted_names: &'a [String],
}

impl MethodFilter<'_> {
    pub(super) fn omits(self, method: ProofMethod) -> bool {
        let searches_derived_bound = matches!(method, ProofMethod::SmallBounds | ProofMethod::OneRow);
        let is_quick_proof = matches!(method, ProofMethod::Cutoffs | ProofMethod::Induction | ProofMethod::Progress);

        (self.omits_derived_bounds && searches_derived_bound)
            || (self.tries_quick_proofs && !is_quick_proof)
            || self.omitted_names.iter().any(|name| method.name().ends_with(name))
    }

    /// Returns true if a method may put off its long work, in the hope that a later one makes it needless. Without the
    /// derived bounds, that hope is too small.
    pub(super) fn allows_postponing(self) -> bool {
        !self.omits_derived_bounds
    }
}
