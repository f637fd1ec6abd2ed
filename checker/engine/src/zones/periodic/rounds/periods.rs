//! Guesses the *period* of a cycle: the time that each of its rounds takes. The caller tests each guess, so a wrong one
//! does no harm.
//!
//! A schedule has three rounds, with a variable for the end of each wait. The `start` and the `end` of a round have the
//! values of `now` and of the stored instants, as sums of these variables. For example, a round that renews a lease by
//! `expires = expires + 10s` moves that value by a constant, so 10s is a guess.

use super::ScheduledLasso;
use crate::zones::linear::LinearSum;
use crate::zones::zone::NOW;

impl ScheduledLasso<'_> {
    /// Lists lengths of a round that are worth trying.
    pub(super) fn candidate_periods(&self) -> Vec<i64> {
        let mut periods: Vec<i64> = self.constant_moves().collect();
        periods.extend(self.mean_lengths());
        for distance in self.least_distances() {
            if !periods.contains(&distance) {
                periods.push(distance);
            }
        }

        periods.retain(|period| *period > 0);
        periods
    }

    /// Iterates over the constants by which the last round moves a value, such as the 10s of the lease.
    fn constant_moves(&self) -> impl Iterator<Item = i64> {
        let [.., last] = &self.rounds;
        let moves = last.start.iter().zip(&last.end).filter_map(|(start, end)| end.clone().minus(start).as_constant());
        moves.filter_map(|length| i64::try_from(length).ok())
    }

    /// Lists the extremes and the middle of the mean length that the last one, two and three rounds can have. The
    /// length after the least one is listed too, because the least may be 0, which is no period.
    fn mean_lengths(&self) -> Vec<i64> {
        let [.., last] = &self.rounds;
        let mut lengths = Vec::new();
        for (count, oldest) in (1..).zip(self.rounds.iter().rev()) {
            let total = last.end[NOW].clone().minus(&oldest.start[NOW]);
            let range = self.schedule.solver.range(&total);
            // Without a lower limit, the least positive length will do.
            let low = divide_rounding_up(range.low.unwrap_or(1), count);
            match range.high.map(|total| total / count) {
                Some(high) => lengths.extend([high, low, low + 1, low.midpoint(high)]),
                None => lengths.extend([low, low + 1]),
            }
        }
        lengths
    }

    /// Iterates over the least distances between a variable of the last round and the same one of the round before.
    /// The ends of a round may lie anywhere within a pause, but each step comes one period after its predecessor.
    fn least_distances(&self) -> impl Iterator<Item = i64> {
        let [.., previous, last] = &self.rounds;
        previous.variables.clone().zip(last.variables.clone()).filter_map(|(earlier, later)| {
            let distance = LinearSum::variable(later).minus(&LinearSum::variable(earlier));
            self.schedule.solver.range(&distance).low
        })
    }
}

/// Divides a length of time, which is not negative, by a positive number.
fn divide_rounding_up(length: i64, count: i64) -> i64 {
    (length + count - 1) / count
}
