//! Policies, which choose the transition and the inputs of each step.
//!
//! "Debit as much as possible, or else refill as much as possible, and never withdraw" is one. A run that chose each step
//! anew would hardly do the same thing ten times.
//!
//! A preferred input need not satisfy the guard, because the *repair* then changes it as little as possible. So a
//! preference for the greatest `u32` means "as much as the guard allows".

use super::program::InputRange;
use super::terms::as_number;
use crate::support::random::Rng;
use selvedge_spec::interpret::{Input, Row, Value};
use std::rc::Rc;

#[derive(Clone)]
pub(super) struct RunPolicy {
    /// The entries for each [state](super::timed_row::state_index).
    pub(super) states: Vec<Rc<[PolicyEntry]>>,
    /// True if a run repeats its last transition as long as it can, and so fills a buffer before it drains it.
    pub(super) persists: bool,
    /// True if a run leaves nothing to chance, and takes the first option wherever an entry has several.
    pub(super) is_regular: bool,
}

/// How a policy uses one transition.
#[derive(Clone)]
pub(super) struct PolicyEntry {
    pub(super) transition: usize,
    /// A run tries the entry at one in this many steps.
    pub(super) one_in: u8,
    pub(super) alternative: AlternativeChoice,
    /// One for each input.
    pub(super) preferences: Rc<[InputPreference]>,
}

/// The alternative that the repair follows where a guard can be met in several ways, as `a || b` can.
#[derive(Clone, Copy)]
pub(super) enum AlternativeChoice {
    First,
    Last,
    NewAtEachStep,
}

impl AlternativeChoice {
    /// Returns the [choice](super::repair::GuardRepair::choice) for one step.
    pub(super) fn draw(self, dice: &mut Dice) -> i32 {
        match self {
            Self::First => 0,
            Self::Last => -1,
            Self::NewAtEachStep => dice.any(),
        }
    }
}

/// The value from which the [repair](super::repair) of an input starts.
pub(super) enum InputPreference {
    Key,
    Fixed(Option<Value>),
    /// A new one at each step.
    OneOf(Vec<Option<Value>>),
    /// A stored number plus an offset.
    NearField {
        range: InputRange,
        field: usize,
        offset: i128,
    },
    /// The number of steps so far, so that no value repeats.
    Counting(InputRange),
}

/// The random numbers of a run.
pub(super) enum Dice {
    /// The run leaves nothing to chance.
    AlwaysZero,
    Random(Rng),
}

impl Dice {
    pub(super) fn seeded(seed: u64) -> Self {
        Self::Random(Rng::with_seed(seed))
    }

    pub(super) fn below(&mut self, count: usize) -> usize {
        match self {
            Self::AlwaysZero => 0,
            Self::Random(random) => random.usize(..count),
        }
    }

    fn any(&mut self) -> i32 {
        match self {
            Self::AlwaysZero => 0,
            Self::Random(random) => random.i32(..),
        }
    }
}

impl PolicyEntry {
    /// Writes the preferred inputs for the step after a path of some length.
    pub(super) fn propose(&self, row: &Row, length: usize, dice: &mut Dice, input: &mut Input) {
        input.0.clear();
        input.0.extend(self.preferences.iter().map(|preference| match preference {
            InputPreference::Key => Some(row.key.clone()),
            InputPreference::Fixed(value) => value.clone(),
            InputPreference::OneOf(values) => values[dice.below(values.len())].clone(),
            InputPreference::NearField { range, field, offset } => {
                Some(range.nearest(row.fields[*field].as_ref().map_or(0, as_number) + offset))
            }
            InputPreference::Counting(range) => Some(range.wrapped(length as i128)),
        }));
    }
}
