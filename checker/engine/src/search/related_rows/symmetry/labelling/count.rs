//! The number of automorphisms of a world, and the size of its class that follows from it.
//!
//! The class of a world has the results of all renamings, and each result arises once for each automorphism. So its
//! size is the number of renamings divided by that of the automorphisms.
//!
//! Both numbers can exceed 128 bits although their quotient is small. So they are kept as products of small factors,
//! and the division subtracts exponents. For example, a block of 4 values has 2 × 3 × 4 renamings, and a world has 2 ×
//! 2 automorphisms. The quotient is 2⁻¹ × 3¹ × 4¹, or in primes 2¹ × 3¹ = 6.

use super::cells::AtomCells;
use std::ops::Range;

/// A number of automorphisms.
pub(super) struct AutomorphismCount {
    /// The number is the product of these. None exceeds the size of the largest block.
    factors: Vec<u8>,
}

impl AutomorphismCount {
    /// Counts the automorphisms at a leaf of the labelling's search. A *cell* has the values that the search has not
    /// distinguished, and is *open* if it has several. Each permutation within cells counts, so cells of 3 and 2 values
    /// give 3! × 2!.
    pub(super) fn of_leaf(cells: &AtomCells) -> Self {
        let mut factors = Vec::new();
        cells.open_cells().for_each(|cell| factors.extend(2..=cells.sizes()[cell]));
        Self { factors }
    }

    pub(super) fn multiply(&mut self, factor: u8) {
        self.factors.push(factor);
    }

    /// Divides the number of renamings of these blocks by this number. The result saturates at the largest `u128`.
    pub(super) fn class_size(&self, blocks: &[Range<usize>]) -> u128 {
        let largest_block = blocks.iter().map(Range::len).max().unwrap_or(0);
        let mut exponents = vec![0i32; largest_block + 1];
        let factors_of_renamings = blocks.iter().flat_map(|block| 1..=block.len());
        factors_of_renamings.for_each(|factor| exponents[factor] += 1);
        self.factors.iter().for_each(|factor| exponents[usize::from(*factor)] -= 1);
        product_of_powers(exponents)
    }
}

/// Multiplies each index to the power of its element. Exponents may be negative, but the product is an integer.
#[inline]
fn product_of_powers(mut exponents: Vec<i32>) -> u128 {
    // From the top, each composite number passes its exponent on to two factors, until only primes have one.
    let mut product = 1u128;
    for number in (2..exponents.len()).rev() {
        let exponent = exponents[number];
        if let Some(divisor) = (2..=number.isqrt()).find(|divisor| number.is_multiple_of(*divisor)) {
            exponents[divisor] += exponent;
            exponents[number / divisor] += exponent;
        } else {
            let exponent = u32::try_from(exponent).expect("the order of a subgroup divides that of its group");
            product = product.saturating_mul((number as u128).saturating_pow(exponent));
        }
    }
    product
}
