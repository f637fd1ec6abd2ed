//! The rows from which later rollouts start. The idea is Go-Explore (Ecoffet and others).
//!
//! Take the guards `used < 100` and `credit > 0`. Their [margins](super::margins) are `used - 100` and `credit`. A row
//! in `Open` with `used` 90 and `credit` 5 has the margins -10 and 5. It can be kept for two reasons:
//!
//! - A *niche* is a state with the sign of one margin, such as "in `Open` with `used < 100`". It keeps the row that is
//!   nearest to its boundary. So this row replaces one with `used` 80 there.
//! - A *pattern* is a state with the signs of all margins, here "`Open`, negative, positive". The first row with a
//!   pattern goes to the emptiest of its niches, so the many patterns near the start do not crowd out the few beyond a
//!   far boundary.
//!
//! Niches whose margin occurs in a goal are chosen more often.

use super::margin_values::{MarginValues, SignPattern};
use super::margins::Margins;
use super::paths::RowAddress;
use super::timed_row::TimedRow;
use crate::runs::odds::Odds;
use crate::support::fast_map::Set;
use crate::support::random::Rng;
use selvedge_spec::sort::sort_by_key;
use std::cmp::Ordering;
use std::rc::Rc;

/// Negative, zero and positive.
const SIGNS: usize = 3;

/// The maximum number of rows that a niche keeps for their patterns.
const MAX_PATTERNS: usize = 32;

/// A niche counts as unused again when its row comes nearer, but only below this distance. Otherwise a counter that
/// creeps towards the end of its type would get all rollouts.
const REACH: u64 = u16::MAX as u64;

/// A row that has been reached, and the way there.
pub(super) struct ArchivedRow {
    pub(super) timed: TimedRow,
    /// The number of commands since the first world.
    pub(super) length: usize,
    pub(super) origin: RowOrigin,
}

impl ArchivedRow {
    pub(super) fn address(&self) -> RowAddress {
        RowAddress { origin: self.origin, length: self.length }
    }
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
    /// The rollouts that have started here since the row came nearer. Niches with fewer are preferred.
    uses: usize,
}

impl Niche {
    fn replace_nearest(&mut self, row: Rc<ArchivedRow>, distance: u64) {
        if distance < self.distance && distance < REACH {
            self.uses = 0;
        }
        self.nearest = row;
        self.distance = distance;
    }
}

/// One niche for each state, margin and sign.
struct NicheTable {
    margin_count: usize,
    /// Indexed by [`Self::index`]. A niche is `None` until a row belongs to it.
    niches: Vec<Option<Niche>>,
}

impl NicheTable {
    fn new(state_count: usize, margin_count: usize) -> Self {
        let size = state_count * margin_count * SIGNS;
        Self { margin_count, niches: std::iter::repeat_with(|| None).take(size).collect() }
    }

    /// Returns the index of the niche to which a row belongs for a margin.
    fn index(&self, measured: &MarginValues, margin: usize) -> usize {
        let sign = match measured.values[margin].cmp(&0) {
            Ordering::Less => 0,
            Ordering::Equal => 1,
            Ordering::Greater => 2,
        };
        (measured.state() * self.margin_count + margin) * SIGNS + sign
    }

    /// Returns a niche that has a row.
    fn filled(&self, index: usize) -> &Niche {
        self.niches[index].as_ref().expect("the niche has a row")
    }

    fn filled_mut(&mut self, index: usize) -> &mut Niche {
        self.niches[index].as_mut().expect("the niche has a row")
    }

    fn iter(&self) -> impl Iterator<Item = &Niche> {
        self.niches.iter().flatten()
    }
}

pub(super) struct RowArchive<'p> {
    margins: &'p Margins,
    table: NicheTable,
    /// The indices of the niches that have a row.
    filled: Vec<usize>,
    /// Those among them whose margin occurs in a goal.
    filled_for_goals: Vec<usize>,
    seen_patterns: Set<SignPattern>,
}

impl<'p> RowArchive<'p> {
    pub(super) fn new(state_count: usize, margins: &'p Margins) -> Self {
        Self {
            margins,
            table: NicheTable::new(state_count, margins.count()),
            filled: Vec::new(),
            filled_for_goals: Vec::new(),
            seen_patterns: Set::default(),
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
        let has_new_pattern = self.seen_patterns.insert(measured.pattern());
        let margins = 0..self.margins.count();
        if !has_new_pattern && !margins.clone().any(|margin| self.is_best(measured, margin, length)) {
            return false;
        }

        let row = Rc::new(ArchivedRow { timed: timed.clone(), length, origin });
        for margin in margins {
            if self.is_best(measured, margin, length) {
                self.keep_as_nearest(measured, margin, &row);
            }
        }
        if has_new_pattern {
            self.keep_for_pattern(measured, row);
        }
        true
    }

    /// Returns true if a row is nearer to a boundary than the one in its niche, or as near with a shorter path.
    fn is_best(&self, measured: &MarginValues, margin: usize, length: usize) -> bool {
        match &self.table.niches[self.table.index(measured, margin)] {
            Some(niche) => (measured.distance(margin), length) < (niche.distance, niche.nearest.length),
            None => true,
        }
    }

    fn keep_as_nearest(&mut self, measured: &MarginValues, margin: usize, row: &Rc<ArchivedRow>) {
        let index = self.table.index(measured, margin);
        let distance = measured.distance(margin);
        match &mut self.table.niches[index] {
            Some(niche) => niche.replace_nearest(Rc::clone(row), distance),
            empty @ None => {
                *empty = Some(Niche { nearest: Rc::clone(row), distance, of_patterns: Vec::new(), uses: 0 });
                self.filled.push(index);
                if self.margins.is_of_goal(margin) {
                    self.filled_for_goals.push(index);
                }
            }
        }
    }

    /// Adds a row to the emptiest of its niches. All of them are filled, since the row was the best of any empty one.
    fn keep_for_pattern(&mut self, measured: &MarginValues, row: Rc<ArchivedRow>) {
        let indices = (0..self.margins.count()).map(|margin| self.table.index(measured, margin));
        let Some(emptiest) = indices.min_by_key(|index| self.table.filled(*index).of_patterns.len()) else { return };

        let rows = &mut self.table.filled_mut(emptiest).of_patterns;
        if rows.len() == MAX_PATTERNS {
            rows.remove(0);
        }
        rows.push(row);
    }

    /// Chooses a row from the less used of two random niches. One time in three, both are niches of goals.
    pub(super) fn choose(&mut self, random: &mut Rng) -> Option<Rc<ArchivedRow>> {
        let is_for_goal = random.one_in(3) && !self.filled_for_goals.is_empty();
        let candidates = if is_for_goal { &self.filled_for_goals } else { &self.filled };
        let first = *random.choice(candidates)?;
        let second = *random.choice(candidates)?;
        let less_used = std::cmp::min_by_key(first, second, |index| self.table.filled(*index).uses);

        let niche = self.table.filled_mut(less_used);
        niche.uses += 1;
        let of_pattern = if random.bool() { random.choice(&niche.of_patterns) } else { None };
        Some(Rc::clone(of_pattern.unwrap_or(&niche.nearest)))
    }

    pub(super) fn nearest_rows(&self) -> Vec<Rc<ArchivedRow>> {
        by_length(self.table.iter().map(|niche| &niche.nearest))
    }

    pub(super) fn rows_nearest_to_goals(&self) -> Vec<Rc<ArchivedRow>> {
        by_length(self.filled_for_goals.iter().map(|index| &self.table.filled(*index).nearest))
    }

    pub(super) fn rows(&self) -> Vec<Rc<ArchivedRow>> {
        by_length(self.table.iter().flat_map(|niche| niche.of_patterns.iter().chain([&niche.nearest])))
    }
}

/// Lists some rows once each, those with short paths first.
fn by_length<'r>(rows: impl Iterator<Item = &'r Rc<ArchivedRow>>) -> Vec<Rc<ArchivedRow>> {
    let mut seen = Set::default();
    let mut rows: Vec<_> = rows.filter(|row| seen.insert(Rc::as_ptr(row))).cloned().collect();
    sort_by_key(&mut rows, |row| row.length);
    rows
}
