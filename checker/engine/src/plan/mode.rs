//! The three modes of a check, which differ in what they demand and in the order of their steps.

use crate::declaration::{CommandError, Declaration};
use crate::ledger::{Claims, Demand};
use crate::options::Options;
use selvedge_spec::ir::System;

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

    /// Returns the demand before the first attempt.
    pub(super) fn demand(self, declaration: &Declaration, options: &Options) -> Result<Demand, CommandError> {
        let mut bounds: Vec<usize> = (0..declaration.lowered.bounds.len()).collect();
        if !bounds.is_empty() && options.bound.is_some() {
            bounds = vec![declaration.bound(options.bound.as_deref())?.0];
        }

        let (claims, main) = match self {
            Self::BoundsFirst => (Claims::AsDeclared, Some(bounds[0])),
            Self::ProofsFirst => (Claims::AsDeclared, None),
            Self::OneBound => (Claims::MainBound, Some(bounds[0])),
        };
        Ok(Demand { claims, main, bounds, starts: Vec::new() })
    }
}
