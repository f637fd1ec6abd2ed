//! The cached steps. A world is packed into bits, so a step is cached as the bits that it flips.

use crate::search::related_rows::execute::LocalAction;
use crate::search::related_rows::identities::Packed;
use crate::search::related_rows::terms::narrow;
use selvedge_spec::ir::{CommandId, OutcomeId};
use std::ops::Index;

/// A step that changes the world.
#[derive(Clone, Debug)]
pub(super) struct Transition {
    /// The bits of the packed world that the step flips.
    pub(super) flipped: Packed,
    pub(super) action: LocalAction,
    /// The outcome that answered, if the step changes a row.
    pub(super) answer: Option<(CommandId, OutcomeId)>,
}

/// An index into [`Transitions`].
#[derive(Clone, Copy, Debug)]
pub(super) struct TransitionIndex(u32);

/// Consecutive indices into [`Transitions`].
#[derive(Clone, Copy)]
pub(super) struct TransitionRange {
    start: u32,
    end: u32,
}

impl TransitionRange {
    pub(super) const EMPTY: Self = Self { start: 0, end: 0 };

    #[inline]
    pub(super) fn indices(self) -> impl Iterator<Item = TransitionIndex> {
        (self.start..self.end).map(TransitionIndex)
    }
}

/// The transitions of a search. None is ever removed, so all indices stay valid.
#[derive(Default)]
pub(super) struct Transitions(Vec<Transition>);

impl Transitions {
    pub(super) fn push(&mut self, transition: Transition) {
        self.0.push(transition);
    }

    /// Returns the index that the next transition will get.
    pub(super) fn next_index(&self) -> TransitionIndex {
        TransitionIndex(narrow(self.0.len()))
    }

    /// Returns the indices from `start` to the last transition.
    pub(super) fn since(&self, start: TransitionIndex) -> TransitionRange {
        TransitionRange { start: start.0, end: self.next_index().0 }
    }
}

impl Index<TransitionIndex> for Transitions {
    type Output = Transition;

    #[inline]
    fn index(&self, index: TransitionIndex) -> &Transition {
        &self.0[index.0 as usize]
    }
}
