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
            let shorter = Self { first: self.first, steps: [&self.steps[..end - size], &self.steps[end..]].concat() };
            let was_refused = refused.as_ref() == Some(&shorter.steps);
            if !was_refused && is_enough(&shorter) {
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
    /// in a row as one *repeat*, and drops ever fewer repeats at once (delta debugging). All tries together have about
    /// `max_work` steps.
    pub(crate) fn without_detours(mut self, max_work: usize, mut is_enough: impl FnMut(&Self) -> bool) -> Self {
        let mut work = 0;
        let mut repeats: Vec<Vec<RunStep>> = self.steps.chunk_by(RunStep::eq).map(<[_]>::to_vec).collect();
        let mut dropped_at_once = repeats.len();
        while dropped_at_once > 1 && self.steps.len() > MAX_SHORTENED {
            dropped_at_once = dropped_at_once.div_ceil(2);

            let mut start = 0;
            while start + dropped_at_once <= repeats.len() && work < max_work {
                let dropped = start..start + dropped_at_once;
                let kept = repeats[..dropped.start].iter().chain(&repeats[dropped.end..]);
                let shorter = Self { first: self.first, steps: kept.flatten().cloned().collect() };
                work += shorter.steps.len();
                if is_enough(&shorter) {
                    repeats.drain(dropped);
                    self = shorter;
                } else {
                    // The next try overlaps this one by half.
                    start += dropped_at_once.div_ceil(2);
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
