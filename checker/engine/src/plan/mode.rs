//! The four modes of a check, which differ in the methods that they apply and in their order.
//!
//! An *attempt* is one pass of all methods that need no declared bound: proofs, random runs, and searches of bounds
//! that the checker derives itself.

use super::CheckPlan;
use crate::evidence::PlanKind;
use crate::options::Options;
use selvedge_spec::ir::System;

/// The methods of a check, as the options and the declaration select them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mode {
    /// The default if bounds are declared. It searches all of them, and makes attempts for what they leave open.
    BoundsThenProofs,
    /// The mode of `--bound NAME`. It searches that bound. Further bounds only add the coverage that it lacks. An
    /// attempt is made only in place of a search that had too little room for the messages in flight.
    OneBound,
    /// The mode of `--unbounded`, and the default if no bound is declared. It makes one attempt. If bounds are declared,
    /// it then rechecks the rules about which they may say more.
    ProofsThenBounds,
    /// The mode of `--unbounded --bound NAME`. It makes one attempt, from the first rows of that bound.
    OnlyProofs,
}

impl Mode {
    /// Chooses the mode. The functions that take only `Options` have a *restricted* plan, which either searches one
    /// bound or tries the proofs, as if the options named a bound.
    pub(super) fn of(plan: CheckPlan<'_>, system: &System, options: &Options) -> Self {
        let is_restricted = plan.is_restricted || options.bound.is_some();
        let begins_with_proofs = options.unbounded.enabled || system.bounds.is_empty();
        match (begins_with_proofs, is_restricted) {
            (false, false) => Self::BoundsThenProofs,
            (false, true) => Self::OneBound,
            (true, false) => Self::ProofsThenBounds,
            (true, true) => Self::OnlyProofs,
        }
    }

    pub(super) fn plan_kind(self) -> PlanKind {
        if self.uses_all_methods() { PlanKind::Whole } else { PlanKind::Restricted }
    }

    /// Returns true for the *whole* plan, which the caller has restricted neither to one bound nor to the proofs.
    pub(super) fn uses_all_methods(self) -> bool {
        matches!(self, Self::BoundsThenProofs | Self::ProofsThenBounds)
    }
}
