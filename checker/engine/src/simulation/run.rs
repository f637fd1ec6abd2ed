//! A run as a list of steps, and how it is shortened.
//!
//! The caller supplies the test `is_enough`, which is true if a shorter run still shows what the caller needs, such as
//! a violation. Any steps may be dropped, because a simulation skips those that are no longer possible.

use super::RunStep;

/// The maximum number of steps of a run that is shortened. The time for that is quadratic.
pub(crate) const MAX_SHORTENED: usize = 200;

/// Steps from a first world.
#[derive(Clone)]
pub(crate) struct Run {
    /// The index of the first world.
    pub(crate) first: usize,
    pub(crate) steps: Vec<RunStep>,
}

impl Run {
    /// Drops steps as long as the rest `is_enough`.
    ///
    /// Each pass tries to drop blocks of steps, large ones first and from the end. Passes repeat until one drops nothing.
    pub(crate) fn shortened(mut self, mut is_enough: impl FnMut(&Self) -> bool) -> Self {
        if self.steps.len() > MAX_SHORTENED {
            self = self.with_joined_waits(&mut is_enough);
        }

        while self.steps.len() <= MAX_SHORTENED {
            let length = self.steps.len();
            for size in [length / 4, length / 8, 2, 1].into_iter().filter(|size| *size > 0) {
                self = self.without_blocks(size, &mut is_enough);
            }
            if self.steps.len() == length {
                break;
            }
        }

        self.with_joined_waits(&mut is_enough)
    }

    /// Drops each block of `size` steps without which the run `is_enough`, beginning at the end.
    fn without_blocks(mut self, size: usize, is_enough: &mut impl FnMut(&Self) -> bool) -> Self {
        // Small blocks are tried at every position, and large ones side by side.
        let stride = if size > 2 { size } else { 1 };
        let mut end = self.steps.len();
        // Among equal steps, neighbouring blocks leave the same run, which need not be tested again.
        let mut refused = None;
        while end >= size {
            let shorter = Self { steps: [&self.steps[..end - size], &self.steps[end..]].concat(), ..self };
            if refused.as_ref() != Some(&shorter.steps) && is_enough(&shorter) {
                self = shorter;
                end -= size;
            } else {
                refused = Some(shorter.steps);
                end -= stride;
            }
        }
        self
    }

    /// Drops the detours of a run that is too long for [`Self::shortened`], as long as the rest `is_enough`. It treats equal steps
    /// in a row as one block, and drops ever fewer blocks at once (delta debugging). All tries together have about `max_work` steps.
    pub(crate) fn without_detours(mut self, max_work: usize, mut is_enough: impl FnMut(&Self) -> bool) -> Self {
        let mut work = 0;
        let mut blocks: Vec<_> = self.steps.chunk_by(RunStep::eq).map(<[_]>::to_vec).collect();
        let mut size = blocks.len();
        while size > 1 && self.steps.len() > MAX_SHORTENED {
            size = size.div_ceil(2);
            let mut start = 0;
            while start + size <= blocks.len() && work < max_work {
                let kept = blocks[..start].iter().chain(&blocks[start + size..]);
                let shorter = Self { first: self.first, steps: kept.flatten().cloned().collect() };
                work += shorter.steps.len();
                if is_enough(&shorter) {
                    blocks.drain(start..start + size);
                    self = shorter;
                } else {
                    start += size.div_ceil(2);
                }
            }
        }
        self
    }

    /// Replaces each sequence of waits by one, if the result `is_enough`.
    fn with_joined_waits(self, is_enough: &mut impl FnMut(&Self) -> bool) -> Self {
        let mut joined = self.clone();
        joined.steps.dedup_by(|later, earlier| {
            let (RunStep::Wait(later), RunStep::Wait(earlier)) = (later, earlier) else { return false };
            *earlier = earlier.saturating_add(*later);
            true
        });
        if joined.steps.len() < self.steps.len() && is_enough(&joined) { joined } else { self }
    }
}
