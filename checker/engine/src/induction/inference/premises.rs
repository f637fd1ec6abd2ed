//! Sets of premises, and the search for the smallest ones under which a conclusion was never seen to fail.
//!
//! Say a conclusion has failed for a row with the premises `{a, b}`, and for one with `{a, c}`. No subset of either
//! implies it. Among the premises `{a, b, c}`, the smallest set that may imply it is `{b, c}`.

/// A set of premises, with a bit for each.
pub(super) type Premises = u128;

pub(super) const NO_PREMISES: Premises = 0;

/// Returns the set that has only the premise with this index.
pub(super) fn singleton(index: usize) -> Premises {
    1 << index
}

/// Returns the set of the first premises, but of no more than 127.
pub(super) fn first_premises(count: usize) -> Premises {
    singleton(count.min(Premises::BITS as usize - 1)) - 1
}

pub(super) fn is_subset(part: Premises, set: Premises) -> bool {
    set & part == part
}

/// Lists the smallest subsets of `allowed` that are part of none of the `sets`. There are none if that takes more than
/// `max_size` premises.
pub(super) fn smallest_beyond(sets: &[Premises], allowed: Premises, max_size: usize) -> Vec<Premises> {
    let mut found = Vec::new();
    for size in 0..=max_size {
        extend_beyond(NO_PREMISES, allowed, size, sets, &mut found);
        if !found.is_empty() {
            break;
        }
    }
    found
}

/// Collects in `found` the ways to add up to `most` allowed premises to `chosen`, so that the result is a subset of
/// none of the `sets`.
fn extend_beyond(chosen: Premises, mut allowed: Premises, most: usize, sets: &[Premises], found: &mut Vec<Premises>) {
    let Some(set) = sets.iter().find(|set| is_subset(chosen, **set)) else {
        found.push(chosen);
        return;
    };
    if most == 0 {
        return;
    }

    // Every way has a premise outside this set. One that was tried is no longer allowed, so no way is found twice.
    let mut outside = allowed & !set;
    while outside != NO_PREMISES {
        let next = singleton(outside.trailing_zeros() as usize);
        outside &= !next;
        allowed &= !next;
        extend_beyond(chosen | next, allowed, most - 1, sets, found);
    }
}
