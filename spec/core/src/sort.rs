//! A stable sort that compiles quickly.
//!
//! The standard library's sort adds dozens of functions for each type and comparison, which take a fifth of a second to
//! optimise. Here all of them share one sort of indices. It is slower, so a step of a search does not use it.

use std::cmp::Ordering;

/// Sorts items in ascending order.
pub fn sort<T: Ord>(items: &mut [T]) {
    sort_by(items, T::cmp);
}

/// Sorts items by a key. Equal items keep their order.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    if items.len() > 1 {
        let keys: Vec<K> = items.iter().map(key).collect();
        swaps(keys.len(), &|left, right| keys[left].cmp(&keys[right]))
            .into_iter()
            .for_each(|(left, right)| items.swap(left, right));
    }
}

/// Collects items into an ordered set or map one by one, whereas `collect` would sort them first.
pub fn inserted<T, C: Default + Extend<T>>(items: impl IntoIterator<Item = T>) -> C {
    let mut all = C::default();
    all.extend(items);
    all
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
