//! Sets of bits without a limit on their size.
//!
//! These sets are compared and sorted, and have no fixed length. `fixedbitset` takes two sets with the same bits for
//! different if their lengths differ.

/// A set of bits. Its last word is never 0, so equal sets have equal words.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Bits(Vec<u64>);

impl Bits {
    pub(super) fn from_words(words: &[u64]) -> Self {
        Self(trimmed(words).to_vec())
    }

    /// Returns the words, least significant first.
    pub(super) fn words(&self) -> &[u64] {
        &self.0
    }

    /// Returns a word, which is 0 beyond the last.
    #[inline]
    pub(super) fn word(&self, index: usize) -> u64 {
        self.0.get(index).copied().unwrap_or(0)
    }

    #[inline]
    pub(super) fn contains(&self, position: usize) -> bool {
        self.word(position / 64) >> (position % 64) & 1 == 1
    }

    /// Iterates over the positions of the bits, in ascending order.
    pub(super) fn positions(&self) -> impl Iterator<Item = usize> {
        (0..self.0.len() * 64).filter(|position| self.contains(*position))
    }

    pub(super) fn xor(&self, other: &Self) -> Self {
        self.combine(other, |left, right| left ^ right)
    }

    pub(super) fn and(&self, other: &Self) -> Self {
        self.combine(other, |left, right| left & right)
    }

    fn combine(&self, other: &Self, combine: fn(u64, u64) -> u64) -> Self {
        let indices = 0..self.0.len().max(other.0.len());
        let mut words: Vec<u64> = indices.map(|index| combine(self.word(index), other.word(index))).collect();
        words.truncate(trimmed(&words).len());
        Self(words)
    }
}

impl FromIterator<usize> for Bits {
    fn from_iter<I: IntoIterator<Item = usize>>(positions: I) -> Self {
        let mut words = Vec::new();
        for position in positions {
            words.resize(words.len().max(position / 64 + 1), 0);
            words[position / 64] |= 1 << (position % 64);
        }
        Self(words)
    }
}

/// Returns the words up to the last that is not 0.
pub(super) fn trimmed(words: &[u64]) -> &[u64] {
    &words[..words.iter().rposition(|word| *word != 0).map_or(0, |last| last + 1)]
}
