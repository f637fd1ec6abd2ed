//! Routes: the steps and waits of a run whose instants are yet to be chosen.
//!
//! For example: place a hold, wait, pay where `now > expires`. A search over zones finds routes, and may find some for
//! which no real instants exist.

use super::branch::{Branch, BranchOf};
use super::input::ModelInput;
use super::zone::Constraint;
use std::rc::Rc;

/// The number of choices of instants that are tried where the first may miss a real run, as on a route that zones
/// only approximate.
pub(super) const MAX_ATTEMPTS: u64 = 40;

/// A part of a route.
#[derive(Clone)]
pub(super) enum Leg {
    /// Any time passes, or none.
    Wait,
    /// One millisecond passes.
    Tick,
    /// The current variables satisfy these constraints.
    Require(Vec<Constraint>),
    Take(Rc<Branch>),
}

impl Leg {
    /// Returns the branch that the leg takes, if any.
    pub(super) fn branch(&self) -> Option<&Branch> {
        match self {
            Self::Take(branch) => Some(branch),
            Self::Wait | Self::Tick | Self::Require(_) => None,
        }
    }
}

/// Waits and branches without their instants.
#[derive(Clone)]
pub(super) struct Route {
    /// The index of the first world in which it starts.
    pub(super) first: usize,
    pub(super) legs: Vec<Leg>,
}

impl Route {
    fn branches(&self) -> impl Iterator<Item = &Branch> {
        self.legs.iter().filter_map(Leg::branch)
    }

    /// Returns the command or rule of the first branch whose guard zones only approximate.
    pub(super) fn approximated(&self) -> Option<BranchOf> {
        self.branches().find(|branch| !branch.guard.is_exact()).map(|branch| branch.of)
    }

    /// Returns the number of choices of instants that are worth trying.
    pub(super) fn attempts(&self) -> u64 {
        if self.approximated().is_some() { MAX_ATTEMPTS } else { 1 }
    }

    /// Says why a route for which no instants were found leaves a claim open.
    pub(super) fn doubt(&self, input: &ModelInput<'_>, claim: &str) -> String {
        self.doubt_or(input, claim, "they forget distances far beyond the declared durations")
    }

    /// Says why a route leaves a claim open. The cause is a step that clamps or approximates a value, or else
    /// `otherwise`. It ends a sentence that begins with "zones allow", so "they" in it are the zones.
    pub(super) fn doubt_or(&self, input: &ModelInput<'_>, claim: &str, otherwise: &str) -> String {
        let clamped = self.branches().find(|branch| branch.result.is_clamped).map(|branch| branch.of);
        let cause = match (clamped, self.approximated()) {
            (Some(item), _) => format!(
                "{} may move an instant to an end of the range of `Timestamp`, where it stays; limit it with a guard, \
                 `min` or `max`",
                input.quote(item)
            ),
            (None, Some(item)) => format!("they only approximate {}", input.quote(item)),
            (None, None) => otherwise.to_owned(),
        };
        format!("zones allow {claim}, but no real instants were found for it: {cause}")
    }
}
