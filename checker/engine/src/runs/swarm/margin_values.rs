//! The values of all [margins](super::margins) for one row, kept up to date step by step.

use super::margins::Margins;
use super::timed_row::{TimedRow, state_index};
use crate::support::fast_map::hash;

/// A state with the signs of all margins.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct SignPattern {
    /// The [`state_index`].
    state: usize,
    /// The exclusive or of [`hash_of_sign`] for all margins, so that one margin can be replaced without the others.
    signs: u64,
}

pub(super) struct MarginValues {
    pub(super) values: Vec<i64>,
    pattern: SignPattern,
}

impl MarginValues {
    pub(super) fn of(margins: &Margins, timed: &TimedRow) -> Self {
        let values: Vec<_> = (0..margins.count()).map(|margin| margins.value(margin, timed)).collect();
        let signs = values.iter().enumerate().fold(0, |signs, (margin, value)| signs ^ hash_of_sign(margin, *value));
        Self { values, pattern: SignPattern { state: state_index(timed.state()), signs } }
    }

    /// Measures the row after a step, which may have `changed` only some margins.
    pub(super) fn update(&mut self, margins: &Margins, changed: &[usize], timed: &TimedRow) {
        self.pattern.state = state_index(timed.state());
        for margin in changed.iter().copied() {
            let value = margins.value(margin, timed);
            self.pattern.signs ^= hash_of_sign(margin, self.values[margin]) ^ hash_of_sign(margin, value);
            self.values[margin] = value;
        }
    }

    pub(super) fn pattern(&self) -> SignPattern {
        self.pattern
    }

    /// Returns the [`state_index`] of the row.
    pub(super) fn state(&self) -> usize {
        self.pattern.state
    }

    /// Returns the distance of the row from the point where a margin is 0.
    pub(super) fn distance(&self, margin: usize) -> u64 {
        self.values[margin].unsigned_abs()
    }
}

/// Faults are often off by one, so the values next to 0 count as signs of their own.
fn hash_of_sign(margin: usize, value: i64) -> u64 {
    hash((margin, value.clamp(-2, 2)))
}
