//! Small sets of contents, which record the worlds in which the code under check was tested.

/// A set of contents of any identities. If a bound has more than 256 contents, several share a bit. Some repeated tests
/// of the code under check are then skipped, but no cached answer depends on these sets.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ContentSet([u64; 4]);

impl ContentSet {
    pub(super) const ALL: Self = Self([u64::MAX; 4]);

    /// Creates the set of one content, given its position among the contents of all identities.
    pub(super) fn single(position: usize) -> Self {
        let mut words = [0; 4];
        words[position / 64 % 4] = 1 << (position % 64);
        Self(words)
    }

    #[inline]
    pub(super) fn is_subset(&self, other: &Self) -> bool {
        let missing = |word: usize| self.0[word] & !other.0[word];
        missing(0) | missing(1) | missing(2) | missing(3) == 0
    }

    pub(super) fn add(&mut self, other: &Self) {
        self.0.iter_mut().zip(&other.0).for_each(|(word, added)| *word |= added);
    }

    pub(super) fn retain(&mut self, other: &Self) {
        self.0.iter_mut().zip(&other.0).for_each(|(word, kept)| *word &= kept);
    }
}
