//! The rows from which later *rollouts*, which are runs of one row, start. The idea is Go-Explore (Ecoffet and others).
//!
//! Take the guards `used < 100` and `credit > 0`. Each has a *boundary* at which its value changes, and a
//! [margin](super::margins), a number that is 0 there: `used - 100` and `credit`. A row in `Open` with `used` 90 and
//! `credit` 5 has the margins -10 and 5. It can be kept for two reasons:
//!
//! - A *niche* is a state with the sign of one margin, such as "in `Open` with `used < 100`". It keeps the row that is
//!   nearest to its boundary. So this row replaces one with `used` 80 there.
//! - A *pattern* is a state with the signs of all margins, here "`Open`, negative, positive". The first row with a
//!   pattern goes to the emptiest of its niches, so the many patterns near the start do not crowd out the few beyond a
//!   far boundary.
//!
//! A *goal* is a path that the report still lacks. Niches whose margin occurs in a goal are chosen more often.

use super::margins::Margins;
use super::program::{TimedRow, state_index};
use crate::support::fast_map::{Set, hash};
use crate::support::random::Rng;
use selvedge_spec::internal::sort_by_key;
use std::rc::Rc;

/// Negative, zero and positive.
const SIGNS: usize = 3;

/// The maximum number of rows that a niche keeps for their patterns.
const MAX_PATTERNS: usize = 32;

/// A row that has been reached, and the way there.
pub(super) struct ArchivedRow {
    pub(super) timed: TimedRow,
    /// The number of commands since the first world.
    pub(super) length: usize,
    pub(super) origin: RowOrigin,
}

#[derive(Clone, Copy)]
pub(super) enum RowOrigin {
    /// The *seed* with this index: a reachable world from another run, or from skipping equal rounds (`leaps`).
    Seed(usize),
    /// The rollout with this index.
    Rollout(usize),
}

struct Niche {
    nearest: Rc<ArchivedRow>,
    /// The absolute value of the margin for `nearest`.
    distance: u64,
    /// Rows that were the first with their pattern, the oldest first.
    of_patterns: Vec<Rc<ArchivedRow>>,
    /// The rollouts that have started here since the row came nearer.
    uses: usize,
}

/// The margins of the row of a rollout.
pub(super) struct MarginValues {
    pub(super) values: Vec<i64>,
    state: usize,
    /// The exclusive or of [`part_of_pattern`] for all margins.
    pattern: u64,
}

impl MarginValues {
    pub(super) fn of(margins: &Margins, timed: &TimedRow) -> Self {
        let values: Vec<_> = (0..margins.count()).map(|margin| margins.value(margin, timed)).collect();
        let pattern = values.iter().enumerate().fold(0, |all, (margin, value)| all ^ part_of_pattern(margin, *value));
        Self { values, state: state_index(timed.state()), pattern }
    }

    pub(super) fn update(&mut self, margins: &Margins, changed: &[usize], timed: &TimedRow) {
        self.state = state_index(timed.state());
        for margin in changed.iter().copied() {
            let value = margins.value(margin, timed);
            self.pattern ^= part_of_pattern(margin, self.values[margin]) ^ part_of_pattern(margin, value);
            self.values[margin] = value;
        }
    }

    /// Returns the index of the niche to which the row belongs for a margin.
    fn niche(&self, margin: usize) -> usize {
        let sign = usize::from(self.values[margin] >= 0) + usize::from(self.values[margin] > 0);
        (self.state * self.values.len() + margin) * SIGNS + sign
    }
}

/// Faults are often off by one, so the values next to 0 count as signs of their own.
fn part_of_pattern(margin: usize, value: i64) -> u64 {
    hash((margin, value.clamp(-2, 2)))
}

pub(super) struct RowArchive {
    /// Indexed by [`MarginValues::niche`].
    niches: Vec<Option<Niche>>,
    /// The indices of the niches that have a row.
    filled: Vec<usize>,
    /// Those among them whose margin occurs in a goal.
    filled_for_goals: Vec<usize>,
    /// The margins below this index occur in the goals.
    margins_of_goals: usize,
    /// The state and the hash of each pattern so far.
    patterns: Set<(usize, u64)>,
}

impl RowArchive {
    pub(super) fn new(state_count: usize, margins: &Margins) -> Self {
        Self {
            niches: std::iter::repeat_with(|| None).take(state_count * margins.count() * SIGNS).collect(),
            filled: Vec::new(),
            filled_for_goals: Vec::new(),
            margins_of_goals: margins.of_goals,
            patterns: Set::default(),
        }
    }

    /// Keeps a row, and returns true, if it has a new pattern or is the best of a niche.
    pub(super) fn offer(
        &mut self,
        timed: &TimedRow,
        length: usize,
        origin: RowOrigin,
        measured: &MarginValues,
    ) -> bool {
        let is_new = self.patterns.insert((measured.state, measured.pattern));
        let all = 0..measured.values.len();
        if !is_new && !all.clone().any(|margin| self.is_best(measured, margin, length)) {
            return false;
        }

        let row = Rc::new(ArchivedRow { timed: timed.clone(), length, origin });
        for margin in all {
            if self.is_best(measured, margin, row.length) {
                self.keep_as_nearest(measured, margin, &row);
            }
        }
        if is_new {
            self.keep_for_pattern(measured, &row);
        }
        true
    }

    /// Returns true if a row is nearer to a boundary than the one in its niche, or as near with a shorter path.
    fn is_best(&self, measured: &MarginValues, margin: usize, length: usize) -> bool {
        let distance = measured.values[margin].unsigned_abs();
        self.niches[measured.niche(margin)]
            .as_ref()
            .is_none_or(|it| (distance, length) < (it.distance, it.nearest.length))
    }

    fn keep_as_nearest(&mut self, measured: &MarginValues, margin: usize, row: &Rc<ArchivedRow>) {
        let index = measured.niche(margin);
        let distance = measured.values[margin].unsigned_abs();
        let Some(niche) = &mut self.niches[index] else {
            self.niches[index] = Some(Niche { nearest: Rc::clone(row), distance, of_patterns: Vec::new(), uses: 0 });
            self.filled.push(index);
            self.filled_for_goals.extend((margin < self.margins_of_goals).then_some(index));
            return;
        };

        // A counter that creeps towards the end of its type must not get all rollouts.
        if distance < niche.distance && distance < u16::MAX.into() {
            niche.uses = 0;
        }
        niche.nearest = Rc::clone(row);
        niche.distance = distance;
    }

    fn keep_for_pattern(&mut self, measured: &MarginValues, row: &Rc<ArchivedRow>) {
        let indices = (0..measured.values.len()).map(|margin| measured.niche(margin));
        let emptiest = indices.min_by_key(|index| self.niches[*index].as_ref().map(|niche| niche.of_patterns.len()));
        if let Some(niche) = emptiest.and_then(|index| self.niches[index].as_mut()) {
            if niche.of_patterns.len() == MAX_PATTERNS {
                niche.of_patterns.remove(0);
            }
            niche.of_patterns.push(Rc::clone(row));
        }
    }

    /// Chooses a row from the less used of two random niches. One time in three, both are niches of goals.
    pub(super) fn choose(&mut self, random: &mut Rng) -> Option<Rc<ArchivedRow>> {
        let is_for_goal = random.u8(..3) == 0 && !self.filled_for_goals.is_empty();
        let filled = if is_for_goal { &self.filled_for_goals } else { &self.filled };
        let drawn = [*random.choice(filled)?, *random.choice(filled)?];
        let index = drawn.into_iter().min_by_key(|index| self.niches[*index].as_ref().map(|niche| niche.uses))?;

        let niche = self.niches[index].as_mut()?;
        niche.uses += 1;
        let of_pattern = if random.bool() { random.choice(&niche.of_patterns) } else { None };
        Some(Rc::clone(of_pattern.unwrap_or(&niche.nearest)))
    }

    pub(super) fn nearest_rows(&self) -> Vec<Rc<ArchivedRow>> {
        by_length(self.niches.iter().flatten().map(|niche| &niche.nearest))
    }

    pub(super) fn rows_nearest_to_goals(&self) -> Vec<Rc<ArchivedRow>> {
        by_length(self.filled_for_goals.iter().flat_map(|index| &self.niches[*index]).map(|niche| &niche.nearest))
    }

    pub(super) fn rows(&self) -> Vec<Rc<ArchivedRow>> {
        by_length(self.niches.iter().flatten().flat_map(|niche| niche.of_patterns.iter().chain([&niche.nearest])))
    }
}

/// Lists some rows once each, those with short paths first.
fn by_length<'r>(rows: impl Iterator<Item = &'r Rc<ArchivedRow>>) -> Vec<Rc<ArchivedRow>> {
    let mut seen = Set::default();
    let mut rows: Vec<_> = rows.filter(|row| seen.insert(Rc::as_ptr(row))).cloned().collect();
    sort_by_key(&mut rows, |row| row.length);
    rows
}
