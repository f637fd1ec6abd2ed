//! Drops steps whose target was just reached from an earlier world. Neighbouring worlds share many successors, because
//! most commands commute.
//!
//! A dropped step is never the first to its target. So if only first steps matter, the result does not depend on which
//! steps are dropped. Targets are compared by their hashes, so the caller may use this only if each world is packed
//! into one `u64`: no two such worlds have the same hash.

use crate::search::related_rows::chunk::{FoundStep, HashedStep};
use crate::search::related_rows::shard::WorldHash;
use crate::state_graph::WorldId;

/// The number of targets that a thread remembers. They fit into the processor's nearest cache.
const SLOTS: usize = if cfg!(test) { 8 } else { 2048 };

/// The bits of a hash from this one upwards choose its slot.
const SLOT_SHIFT: u32 = 48;

/// The target of an earlier step, and the world from which that step started.
#[derive(Clone, Copy, Debug)]
struct RecentTarget {
    hash: WorldHash,
    from: WorldId,
}

impl RecentTarget {
    /// An unused slot. A step is dropped only if it starts in a world after `from`, so this slot drops none.
    const UNUSED: Self = Self { hash: WorldHash(0), from: WorldId::MAX };
}

/// Some targets of earlier steps, in a direct-mapped cache.
pub(super) struct RecentTargets(Box<[RecentTarget; SLOTS]>);

impl RecentTargets {
    pub(super) fn new() -> Self {
        Self(vec![RecentTarget::UNUSED; SLOTS].try_into().expect("the lengths agree"))
    }

    /// Removes the steps with a repeated target from `hashed`, which has one element for each of `steps`, in the same
    /// order. Remembers the targets of all.
    #[expect(clippy::needless_bitwise_bool, reason = "the processor could not predict a branch")]
    #[inline]
    pub(super) fn drop_repeated(&mut self, hashed: &mut Vec<HashedStep>, steps: &[FoundStep]) {
        let recent = &mut *self.0;
        let mut kept = 0;
        for index in 0..hashed.len() {
            let hash = hashed[index].hash;
            let from = steps[index].from;
            let slot = (hash.0 >> SLOT_SHIFT) as usize % SLOTS;
            let previous = std::mem::replace(&mut recent[slot], RecentTarget { hash, from });
            let may_be_first = (previous.hash != hash) | (previous.from >= from);

            // Every element is copied, and the next one overwrites it unless it is kept.
            hashed[kept] = hashed[index];
            kept += usize::from(may_be_first);
        }
        hashed.truncate(kept);
    }
}
