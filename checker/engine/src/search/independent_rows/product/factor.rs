//! The digits of a combination's number.
//!
//! For example, with components of 3 and 5 local worlds, the strides of the digits are 1 and 3. A step of the second
//! component from 1 to 4 has the *offset* (4 - 1) × 3 = 9, whatever the first digit is.

use super::{Component, Product};

/// A component as a digit of a combination's number.
#[derive(Debug)]
pub(super) struct Factor {
    size: u32,
    /// The value of the digit 1.
    stride: u64,
    /// For each local world, the index of its first step in `offsets`, and then the end of the last.
    starts: Vec<u32>,
    /// For each step, the difference between the combination's numbers after and before it.
    offsets: Vec<i64>,
}

impl Factor {
    pub(super) fn new(component: &Component, stride: u64) -> Self {
        let mut starts = vec![0];
        let mut offsets = Vec::new();
        let signed_stride = i64::try_from(stride).unwrap_or(i64::MAX);
        for (from, successors) in (0i64..).zip(&component.successors) {
            offsets.extend(successors.iter().map(|to| (i64::from(*to) - from).saturating_mul(signed_stride)));
            starts.push(u32::try_from(offsets.len()).expect("a component has fewer than 2^32 steps"));
        }
        let size = u32::try_from(component.successors.len()).expect("a component has fewer than 2^32 local worlds");
        Self { size, stride, starts, offsets }
    }

    /// Returns the offsets of the steps from a local world.
    #[inline]
    pub(super) fn offsets(&self, local_world: u32) -> &[i64] {
        let index = local_world as usize;
        &self.offsets[self.starts[index] as usize..self.starts[index + 1] as usize]
    }

    /// Returns the local world that this component has in a combination.
    pub(super) fn digit(&self, combination: u64) -> u32 {
        u32::try_from(combination / self.stride % u64::from(self.size)).unwrap_or(u32::MAX)
    }
}

/// The digits of a combination's number. Going to the next combination adds the difference with carry, which is cheaper
/// than a division for each digit.
pub(super) struct Odometer<'a> {
    factors: &'a [Factor],
    combination: u64,
    digits: Vec<u32>,
}

impl<'a> Odometer<'a> {
    pub(super) fn new(product: &'a Product, combination: u64) -> Self {
        Self { factors: &product.factors, combination, digits: product.local_worlds(combination) }
    }

    #[inline]
    pub(super) fn digits(&self) -> &[u32] {
        &self.digits
    }

    /// Goes to a combination whose number is not less than the current one.
    #[inline]
    pub(super) fn advance_to(&mut self, combination: u64) {
        let mut carry = combination - self.combination;
        self.combination = combination;
        for (factor, digit) in self.factors.iter().zip(&mut self.digits) {
            if carry == 0 {
                return;
            }
            let size = u64::from(factor.size);
            let sum = u64::from(*digit) + carry;
            let (quotient, remainder) = if sum < size { (0, sum) } else { (sum / size, sum % size) };
            carry = quotient;
            *digit = u32::try_from(remainder).expect("a digit is less than the size of its factor, which fits");
        }
    }
}
