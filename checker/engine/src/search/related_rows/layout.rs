//! Packs worlds into bits. A world has one *content number* for each identity.
//!
//! The numbers grow during a search. An identity whose numbers need another bit gets the lowest unused one. So its bits
//! are not adjacent, and all worlds that were packed before keep their meaning.
//!
//! For example, a search finds a first row for `a`, then one for `b`, and then a second one for `a`. The bits 0 and 2
//! then belong to `a`, and the bit 1 to `b`. The world in which `a` has the content 2 and `b` the content 1 is `0b110`.

use crate::search::related_rows::identities::{ContentNumber, Identity, Packed};

/// A world in two forms that agree: packed, and with the content number of each identity.
#[derive(Clone, Debug)]
pub(super) struct Unpacked {
    words: Vec<u64>,
    contents: Vec<ContentNumber>,
}

impl Unpacked {
    /// Returns the world in which each of this many identities has the content 0.
    pub(super) fn empty(identities: usize) -> Self {
        Self { words: Vec::new(), contents: vec![0; identities] }
    }

    pub(super) fn packed(&self) -> Packed {
        Packed::from_words(&self.words)
    }

    /// Returns the content number of each identity.
    #[inline]
    pub(super) fn contents(&self) -> &[ContentNumber] {
        &self.contents
    }

    #[inline]
    pub(super) fn content(&self, identity: Identity) -> ContentNumber {
        self.contents[usize::from(identity)]
    }
}

/// The meaning of one bit of a packed world.
#[derive(Clone, Copy, Debug)]
struct PackedBit {
    owner: Identity,
    /// The bit of the owner's content number that it stores.
    mask: ContentNumber,
}

/// The meaning of all bits of a packed world.
#[derive(Debug, Default)]
pub(super) struct BitLayout {
    /// The lowest comes first.
    bits: Vec<PackedBit>,
}

impl BitLayout {
    /// Makes room for the next content number of an identity, whose numbers count up from 0.
    pub(super) fn make_room(&mut self, owner: Identity, number: ContentNumber) {
        let needs_another_bit = number.is_power_of_two();
        if needs_another_bit {
            self.bits.push(PackedBit { owner, mask: number });
        }
    }

    /// Returns the identity to which the bit at a position belongs.
    pub(super) fn owner(&self, position: usize) -> Identity {
        self.bits[position].owner
    }

    /// Returns the number of words that a packed world needs so far.
    #[inline]
    pub(super) fn width(&self) -> usize {
        self.bits.len().div_ceil(64).max(1)
    }

    /// Changes `world` into the one with these words, by flipping each bit in which they differ.
    #[inline]
    pub(super) fn unpack_into(&self, words: &[u64], world: &mut Unpacked) {
        if world.words.len() < words.len() {
            world.words.resize(words.len(), 0);
        }
        for (index, known) in world.words.iter_mut().enumerate() {
            let word = words.get(index).copied().unwrap_or(0);
            let mut changed = word ^ std::mem::replace(known, word);
            while changed != 0 {
                let PackedBit { owner, mask } = self.bits[index * 64 + changed.trailing_zeros() as usize];
                world.contents[usize::from(owner)] ^= mask;
                changed &= changed - 1; // Clears the lowest bit.
            }
        }
    }

    /// Packs the content number of each identity into at least [`BitLayout::width`] words.
    #[inline]
    pub(super) fn pack_into(&self, numbers: &[ContentNumber], words: &mut [u64]) {
        let is_set = |bit: &PackedBit| numbers[usize::from(bit.owner)] & bit.mask != 0;
        words.fill(0);
        for (word, bits) in words.iter_mut().zip(self.bits.chunks(64)) {
            *word = bits.iter().rev().fold(0, |word, bit| word << 1 | u64::from(is_set(bit)));
        }
    }

    /// Returns the world with this content number for each identity.
    pub(super) fn with_contents(&self, numbers: &[ContentNumber]) -> Unpacked {
        let mut words = vec![0; self.width()];
        self.pack_into(numbers, &mut words);
        Unpacked { words, contents: numbers.to_vec() }
    }
}
