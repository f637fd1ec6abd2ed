//! A stable sort that compiles quickly.
//!
//! The macro compiles this crate for every user, and the standard library's sort adds dozens of functions for each type
//! and comparison. Here all of them share one sort of indices.

use std::cmp::Ordering;

/// Sorts items in ascending order.
pub fn sort<T: Ord>(items: &mut [T]) {
    sort_by(items, T::cmp);
}

/// Sorts items by a comparison. Equal items keep their order.
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    for (left, right) in swaps(items.len(), &|left, right| compare(&items[left], &items[right])) {
        items.swap(left, right);
    }
}

/// Returns the swaps that sort a list, given a comparison of its indices.
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut sources: Vec<usize> = (0..length).collect();
    sources.sort_by(|left, right| compare(*left, *right));
    let mut swaps = Vec::new();
    // Each pass follows one cycle of the permutation. A finished index becomes its own source.
    for start in 0..length {
        let mut index = start;
        while sources[index] != start {
            swaps.push((index, sources[index]));
            index = std::mem::replace(&mut sources[index], index);
        }
        sources[index] = index;
    }
    swaps
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_order_is_that_of_the_standard_sort() {
        let mut random = fastrand::Rng::with_seed(1);
        for length in 0..200 {
            let mut items: Vec<(u8, usize)> = (0..length).map(|index| (random.u8(..20), index)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|item| item.0);
            super::sort_by(&mut items, |left, right| left.0.cmp(&right.0));
            assert_eq!(items, expected);
        }
    }
}
