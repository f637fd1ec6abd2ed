//! Symmetry reduction: if combinations differ only by swapped identities, only one of them is enumerated.
//!
//! Here a row is called an *identity*.
//!
//! Identities can be swapped if their state spaces are equal except for the key, and no rule that relates rows
//! distinguishes keys. Consecutive rows that can be swapped form a *group*.
//!
//! The depth of a combination is the sum of its local worlds' depths, so no search is needed: one representative of
//! each orbit is generated directly, with the size of the orbit. The caller compares the sum of these sizes with the
//! size of the product.
//!
//! For example, two rows with three local worlds each have nine combinations in six orbits. The representatives (0, 0),
//! (1, 1) and (2, 2) stand for themselves, and (1, 0), (2, 0) and (2, 1) for two combinations each.

use crate::limits::Stop;
use crate::progress::Stage;
use crate::search::independent_rows::product::SweepLimits;
use crate::support::sync::atomic::{AtomicU32, Ordering};
use crate::support::sync::thread;

/// The orbits of a product of row state spaces.
pub(super) struct Orbits {
    rows: Vec<SymmetricRow>,
}

/// The part of a row's state space that symmetry reduction needs.
pub(super) struct SymmetricRow {
    /// For each local world, its depth.
    pub(super) depths: Vec<u32>,
    /// True if this row and the one before it can be swapped.
    pub(super) is_like_previous: bool,
}

/// An orbit, given by its representative: the combination with the smallest number.
pub(super) struct Orbit<'a> {
    /// The depth of its combinations.
    pub(super) depth: u32,
    /// The local world of each row.
    pub(super) local_worlds: &'a [u32],
    /// The number of the representative.
    pub(super) number: u64,
    /// The number of combinations in the orbit.
    pub(super) size: u64,
}

/// The totals of an enumeration.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct OrbitCounts {
    /// The number of combinations at each depth.
    pub(super) levels: Vec<u64>,
    /// The number of orbits.
    pub(super) orbits: u64,
    /// The reason why the enumeration is incomplete, if it is.
    pub(super) stop: Option<Stop>,
}

impl Orbits {
    /// Creates the orbits for these rows. The first row is the lowest digit of a combination's number.
    pub(super) fn new(rows: Vec<SymmetricRow>) -> Self {
        Self { rows }
    }

    /// Returns true if some rows can be swapped, so that there are fewer orbits than combinations.
    pub(super) fn are_fewer(&self) -> bool {
        self.rows.iter().any(|row| row.is_like_previous)
    }

    /// Calls `visit` once for each orbit. Each thread claims one local world of the first row after another.
    pub(super) fn visit_all(
        &self,
        threads: usize,
        limits: &SweepLimits,
        visit: &(impl Fn(&Orbit<'_>) + Sync),
    ) -> OrbitCounts {
        let max_depths = self.rows.iter().map(|row| row.depths.iter().max().copied().unwrap_or(0) as usize);
        let levels = max_depths.sum::<usize>() + 1;
        limits.watch.begin(Stage::Orbits, None);
        let next_local_world = AtomicU32::new(0);
        let work = || {
            let counts = OrbitCounts { levels: vec![0; levels], ..OrbitCounts::default() };
            let mut worker = OrbitWorker { rows: &self.rows, limits, visit, local_worlds: Vec::new(), counts };
            worker.run(&next_local_world);
            worker.counts
        };
        let mut counts = thread::scope(|scope| {
            let workers: Vec<_> = (1..threads).map(|_| scope.spawn(work)).collect();
            let of_this_thread = work();
            let of_workers =
                workers.into_iter().map(|handle| handle.join().expect("enumerating orbits does not panic"));
            of_workers.fold(of_this_thread, OrbitCounts::plus)
        });
        while counts.levels.len() > 1 && counts.levels.last() == Some(&0) {
            counts.levels.pop();
        }
        counts
    }
}

impl OrbitCounts {
    fn plus(mut self, other: Self) -> Self {
        self.levels.iter_mut().zip(other.levels).for_each(|(sum, more)| *sum += more);
        Self { orbits: self.orbits + other.orbits, stop: self.stop.or(other.stop), ..self }
    }
}

/// One thread of the enumeration.
struct OrbitWorker<'a, V> {
    rows: &'a [SymmetricRow],
    limits: &'a SweepLimits,
    visit: &'a V,
    /// The local worlds chosen so far, one for each of the first rows.
    local_worlds: Vec<u32>,
    counts: OrbitCounts,
}

/// Values derived from the local worlds chosen so far.
#[derive(Clone, Copy)]
struct Prefix {
    depth: u32,
    /// The number of the combination whose remaining digits are 0.
    number: u64,
    /// The value of the next digit.
    stride: u64,
    /// The number of distinct ways to permute these local worlds within their groups.
    orbit_size: u64,
    /// The number of rows so far in the last group.
    group_size: u64,
    /// The number of rows at the end of that group which are in the same local world.
    repetitions: u64,
}

impl Prefix {
    const EMPTY: Self = Self { depth: 0, number: 0, stride: 1, orbit_size: 1, group_size: 0, repetitions: 0 };

    /// Appends a local world of the next row. `previous` is that of the row before it.
    #[inline]
    fn extended(self, row: &SymmetricRow, local_world: u32, previous: Option<&u32>) -> Self {
        let group_size = if row.is_like_previous { self.group_size + 1 } else { 1 };
        let is_repeated = row.is_like_previous && previous == Some(&local_world);
        let repetitions = if is_repeated { self.repetitions + 1 } else { 1 };
        // The number of permutations of a multiset, n! / (k1! k2! ...), grows by the factor n / k with each element.
        let orbit_size = u128::from(self.orbit_size) * u128::from(group_size) / u128::from(repetitions);
        Self {
            depth: self.depth + row.depths[local_world as usize],
            number: self.number + u64::from(local_world) * self.stride,
            stride: self.stride.saturating_mul(row.depths.len() as u64),
            orbit_size: u64::try_from(orbit_size).unwrap_or(u64::MAX),
            group_size,
            repetitions,
        }
    }
}

impl<V: Fn(&Orbit<'_>)> OrbitWorker<'_, V> {
    /// Claims local worlds of the first row until none is left.
    fn run(&mut self, next_local_world: &AtomicU32) {
        loop {
            let local_world = next_local_world.fetch_add(1, Ordering::Relaxed);
            let Some(first) = self.rows.first() else {
                // Without rows, the only combination is the initial world.
                if local_world == 0 {
                    self.finish(Prefix::EMPTY);
                }
                return;
            };
            if local_world as usize >= first.depths.len() || self.counts.stop.is_some() {
                return;
            }
            self.choose(0, local_world, Prefix::EMPTY);
        }
    }

    /// Chooses the local world of a row, and enumerates the orbits that begin so.
    fn choose(&mut self, row: usize, local_world: u32, before: Prefix) {
        let prefix = before.extended(&self.rows[row], local_world, self.local_worlds.last());
        self.local_worlds.push(local_world);
        self.choose_next(row + 1, prefix);
        self.local_worlds.pop();
    }

    /// Tries each local world of the next row. After the last row, visits the orbit.
    fn choose_next(&mut self, row: usize, prefix: Prefix) {
        let Some(next) = self.rows.get(row) else { return self.finish(prefix) };
        if self.counts.stop.is_some() {
            return;
        }
        // The limits are read and the progress is reported once for all orbits that differ only in the last row.
        let is_last = row + 1 == self.rows.len();
        if is_last {
            self.counts.stop = self.limits.is_over();
            // This only reports the depth. The orbits are counted after the loop.
            self.limits.watch.found(0, prefix.depth);
        }
        let size = u32::try_from(next.depths.len()).unwrap_or(u32::MAX);
        // The representative has the smallest number, so within a group its digits never increase.
        let end = match self.local_worlds.last() {
            Some(previous) if next.is_like_previous => previous + 1,
            _ => size,
        };
        for local_world in 0..end {
            self.choose(row, local_world, prefix);
        }
        if is_last {
            self.limits.watch.found(u64::from(end), prefix.depth);
            self.limits.watch.expanded(u64::from(end));
        }
    }

    /// Visits and counts the orbit of the chosen local worlds.
    fn finish(&mut self, prefix: Prefix) {
        let Prefix { depth, number, orbit_size: size, .. } = prefix;
        (self.visit)(&Orbit { depth, local_worlds: &self.local_worlds, number, size });
        self.counts.levels[depth as usize] += size;
        self.counts.orbits += 1;
    }
}

#[cfg(test)]
mod tests {
    use crate::search::independent_rows::symmetry::*;
    use selvedge_tests::schedules::{on_all, on_many};
    use std::collections::BTreeMap;
    use std::sync::Mutex;

    fn row(depths: &[u32], is_like_previous: bool) -> SymmetricRow {
        SymmetricRow { depths: depths.to_vec(), is_like_previous }
    }

    /// Enumerates all combinations. Returns the size of each orbit, by its representative, and the number of
    /// combinations at each depth.
    fn reference(orbits: &Orbits) -> (BTreeMap<Vec<u32>, u64>, Vec<u64>) {
        let sizes: Vec<usize> = orbits.rows.iter().map(|row| row.depths.len()).collect();
        let mut orbit_sizes = BTreeMap::new();
        let mut levels = Vec::new();
        for mut rest in 0..sizes.iter().product() {
            let mut digits = Vec::new();
            for size in &sizes {
                digits.push(u32::try_from(rest % size).unwrap());
                rest /= size;
            }
            let depth = digits.iter().zip(&orbits.rows).map(|(digit, row)| row.depths[*digit as usize] as usize);
            let level = depth.sum::<usize>();
            levels.resize(levels.len().max(level + 1), 0);
            levels[level] += 1;
            let starts: Vec<usize> = (0..sizes.len()).filter(|at| !orbits.rows[*at].is_like_previous).collect();
            for (index, start) in starts.iter().enumerate() {
                let end = starts.get(index + 1).copied().unwrap_or(sizes.len());
                digits[*start..end].sort_by(|left, right| right.cmp(left));
            }
            *orbit_sizes.entry(digits).or_insert(0) += 1;
        }
        (orbit_sizes, levels)
    }

    #[test]
    fn orbits_contain_every_combination_once() {
        let three = [0, 1, 1];
        let five = [0, 1, 2, 2, 3];
        let all = [
            vec![],
            vec![row(&five, false)],
            vec![row(&three, false), row(&three, true), row(&three, true), row(&three, true)],
            vec![row(&five, false), row(&five, true), row(&three, false), row(&three, true), row(&five, false)],
        ];
        for rows in all {
            let orbits = Orbits::new(rows);
            let (orbit_sizes, levels) = reference(&orbits);
            on_many(50, move || {
                for threads in [1, 2, 3] {
                    let visited = Mutex::new(BTreeMap::new());
                    let counts = orbits.visit_all(threads, &SweepLimits::default(), &|orbit| {
                        let before = visited.lock().unwrap().insert(orbit.local_worlds.to_vec(), orbit.size);
                        assert_eq!(before, None, "visited once");
                    });
                    assert_eq!(visited.into_inner().unwrap(), orbit_sizes);
                    assert_eq!(counts.orbits, orbit_sizes.len() as u64);
                    assert_eq!(counts.levels, levels);
                    assert_eq!(counts.stop, None);
                }
            });
        }
    }

    #[test]
    fn an_interrupted_enumeration_reports_that() {
        on_all(|| {
            let limits = SweepLimits::default();
            limits.watch.interrupt();
            let orbits = Orbits::new(vec![row(&[0, 1], false), row(&[0, 1], true)]);
            assert_eq!(orbits.visit_all(2, &limits, &|_| {}).stop, Some(Stop::Interrupted));
        });
    }

    /// An interruption at any time leaves either a complete enumeration or one that is reported as incomplete.
    #[test]
    fn an_interruption_during_the_enumeration_is_reported() {
        on_many(300, || {
            let limits = SweepLimits::default();
            let orbits = Orbits::new(vec![row(&[0, 1, 1], false), row(&[0, 1, 1], true), row(&[0, 1, 1], true)]);
            let watch = std::sync::Arc::clone(&limits.watch);
            thread::spawn(move || watch.interrupt());
            let counts = orbits.visit_all(2, &limits, &|_| {});
            assert!(counts.orbits == 10 || counts.stop == Some(Stop::Interrupted), "{counts:?}");
        });
    }
}
