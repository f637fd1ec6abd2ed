//! The three modes of a check, which differ in the methods that they apply and in their order.
//!
//! An *attempt* is one pass of all methods that need no declared bound: proofs, random runs, and searches of bounds
//! that the checker derives itself.

use crate::options::Options;
use selvedge_spec::ir::System;

/// The methods of a check, as the options and the declaration select them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mode {
    /// The default if bounds are declared. It searches all of them, and makes attempts for what they leave open.
    BoundsFirst,
    /// The mode of `--unbounded`, and the default if no bound is declared. It makes the attempts, and then searches the
    /// bounds that rules name. With `--bound` too, it considers only that bound.
    ProofsFirst,
    /// The mode of `--bound NAME`, which limits every rule to that bound. Further bounds only add the coverage that it
    /// lacks.
    OneBound,
}

impl Mode {
    pub(super) fn of(system: &System, options: &Options) -> Self {
        if options.unbounded.enabled || system.bounds.is_empty() {
            Self::ProofsFirst
        } else if options.bound.is_some() {
            Self::OneBound
        } else {
            Self::BoundsFirst
        }
    }
}
