//! The part of the methods that a check applies.

use super::methods::{ArrangementMethod, DerivedBoundMethod, METHODS};
use super::rounds::{CheckMethod, Round};
use crate::declaration::CommandError;

/// The methods that [`MethodFilter::only_proves`] keeps.
const PROVING: [&str; 3] = ["arrangements", "induction", "ranks"];

/// Says which methods a check leaves out. By default it leaves out none.
#[derive(Clone, Copy, Default)]
pub(super) struct MethodFilter<'a> {
    pub(super) omits_derived_bounds: bool,
    /// Leaves out all that guesses or seeks paths. A check within one bound then tries the rest, but demands no proof.
    pub(super) only_proves: bool,
    /// Each is the name of a method to leave out, or `NAME:ROUND` to leave out its work in the round with that number.
    pub(super) omitted: &'a [String],
}

impl MethodFilter<'_> {
    pub(super) fn omits(self, method: &dyn CheckMethod, round: Round) -> bool {
        let name = method.name();
        let mut omitted = self.omitted.iter().filter_map(|text| parse(text));

        (self.omits_derived_bounds && name == DerivedBoundMethod.name())
            || (self.only_proves && (!PROVING.contains(&name) || round > Round::Wide))
            || omitted.any(|(omitted, only)| omitted == name && only.is_none_or(|only| only == round as u8))
    }

    pub(super) fn has_arrangements(self) -> bool {
        !self.omits(&ArrangementMethod, Round::Quick)
    }

    /// Makes sure that each omitted method exists.
    pub(super) fn check_names(self) -> Result<(), CommandError> {
        let known: Vec<_> = METHODS.iter().map(|method| method.name()).collect();
        match self.omitted.iter().find(|text| parse(text).is_none_or(|(name, _)| !known.contains(&name))) {
            Some(text) => {
                Err(CommandError::usage(format!("no method is called `{text}`; there are `{}`", known.join("`, `"))))
            }
            None => Ok(()),
        }
    }
}

/// Splits `NAME` or `NAME:ROUND` into the name and the number of the round.
fn parse(text: &str) -> Option<(&str, Option<u8>)> {
    match text.split_once(':') {
        Some((name, round)) => Some((name, Some(round.parse().ok()?))),
        None => Some((text, None)),
    }
}
