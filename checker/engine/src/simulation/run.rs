//! A run as a list of steps, and how it is shortened.

use super::RunStep;

/// The most steps of a run that is shortened. The time for that is quadratic.
const MAX_SHORTENED: usize = 200;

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
        let mut length = usize::MAX;
        while self.steps.len() < length && self.steps.len() <= MAX_SHORTENED {
            length = self.steps.len();
            for size in [length / 4, length / 8, 2, 1].into_iter().filter(|size| *size > 0) {
                let mut end = self.steps.len();
                while end >= size {
                    let shorter = Self { steps: [&self.steps[..end - size], &self.steps[end..]].concat(), ..self };
                    if is_enough(&shorter) {
                        self = shorter;
                        end -= size;
                    } else {
                        end -= if size > 2 { size } else { 1 };
                    }
                }
            }
        }

        let mut joined = self.clone();
        joined.join_waits();
        if joined.steps.len() < self.steps.len() && is_enough(&joined) { joined } else { self }
    }

    /// Replaces each sequence of waits by one.
    fn join_waits(&mut self) {
        self.steps.dedup_by(|later, earlier| {
            let (RunStep::Wait(later), RunStep::Wait(earlier)) = (later, earlier) else { return false };
            *earlier = earlier.saturating_add(*later);
            true
        });
    }
}
