//! Tries the orders of a *tie* (lines with one instant), depth first. The order of the log comes first.
//!
//! Orders that have taken the same lines and left the same rows are continued once, and equal lines keep their order.
//!
//! For example, if `a b` and `b a` leave the same rows and break no rule, `c` is tried only after `a b`.
//!
//! A `Tracker` is the *result* of an order: the rows that it leaves, and the rules that it has broken. A *try* checks
//! one line against a copy of it.

use crate::follow::track::{Branching, LineResult, TraceSetup, Tracker};
use crate::line::LogLine;
use std::collections::BTreeMap;

/// The greatest number of lines whose orders are searched.
pub(super) const MAX_LINES: usize = u64::BITS as usize;

/// The greatest number of times that one search tries a line.
const MAX_TRIES: usize = 5_000;

/// A set of positions in a tie, which has at most [`MAX_LINES`].
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct LineSet(u64);

impl LineSet {
    fn has(self, position: usize) -> bool {
        self.0 & (1 << position) != 0
    }

    fn with(self, position: usize) -> Self {
        Self(self.0 | (1 << position))
    }
}

/// An order of some lines that the declaration explains.
#[derive(Clone)]
pub(super) struct Permutation<'a> {
    pub(super) tracker: Tracker<'a>,
    /// The indices of its lines in the tie, in the order in which they were taken.
    pub(super) positions: Vec<usize>,
}

/// The orders that a search has found.
#[derive(Default)]
pub(super) struct Permutations<'a> {
    /// The orders of all lines. Several can have the same result, because only partial orders are compared.
    pub(super) complete: Vec<Permutation<'a>>,
    /// The first of the longest orders that no line continues.
    pub(super) longest: Option<Permutation<'a>>,
    /// True if some orders were not tried.
    pub(super) is_cut: bool,
}

impl<'a> Permutations<'a> {
    /// Searches from each of the `starts`, and charges the tries to the budget that all searches of `setup` share.
    pub(super) fn search(setup: &TraceSetup, starts: impl Iterator<Item = Tracker<'a>>, lines: &[&LogLine]) -> Self {
        if lines.len() > MAX_LINES {
            return Self { is_cut: true, ..Self::default() };
        }

        let granted = setup.tries_left.get().min(MAX_TRIES);
        let mut search = DepthFirst { lines, visited: BTreeMap::new(), tries_left: granted, found: Self::default() };
        for tracker in starts {
            if search.found.is_cut {
                break;
            }
            search.extend(LineSet::default(), Permutation { tracker, positions: Vec::new() });
        }

        let spent = granted - search.tries_left;
        setup.tries_left.update(|tries| tries - spent);
        search.found
    }

    /// Keeps an order of only some lines if it is the longest so far. Once an order has all lines, none is needed.
    fn note_partial(&mut self, order: &Permutation<'a>) {
        let is_longest = self.longest.as_ref().is_none_or(|longest| longest.positions.len() < order.positions.len());
        if is_longest && self.complete.is_empty() {
            self.longest = Some(order.clone());
        }
    }
}

/// A search in progress.
struct DepthFirst<'a, 'l> {
    lines: &'l [&'l LogLine],
    /// For each set of taken lines, the results from which the search has continued already.
    visited: BTreeMap<LineSet, Vec<Tracker<'a>>>,
    tries_left: usize,
    found: Permutations<'a>,
}

impl<'a> DepthFirst<'a, '_> {
    /// Continues an order with each line that is not among those `taken` already.
    fn extend(&mut self, taken: LineSet, mut order: Permutation<'a>) {
        if order.positions.len() == self.lines.len() {
            if !order.positions.is_sorted() {
                order.tracker.assumptions.reordered.add(self.lines[0].number);
            }
            return self.found.complete.push(order);
        }
        if self.is_subsumed(taken, &order.tracker) {
            return;
        }

        for position in 0..self.lines.len() {
            if taken.has(position) || self.has_equal_line_before(position, taken) {
                continue;
            }
            if self.tries_left == 0 {
                self.found.is_cut = true;
                return;
            }
            self.tries_left -= 1;
            self.try_line(position, taken, order.clone());
        }

        self.found.note_partial(&order);
        self.visited.entry(taken).or_default().push(order.tracker);
    }

    /// Appends the line at a position to an order, and continues from each explanation of that line.
    fn try_line(&mut self, position: usize, taken: LineSet, mut order: Permutation<'a>) {
        order.positions.push(position);
        let taken = taken.with(position);
        match order.tracker.check_line(self.lines[position], Branching::Allowed) {
            LineResult::Explained => self.extend(taken, order),
            LineResult::Ambiguous(tracker) => {
                let branch = Permutation { tracker: *tracker, positions: order.positions.clone() };
                self.extend(taken, order);
                self.extend(taken, branch);
            }
            LineResult::Unexplained => {}
        }
    }

    /// Returns true if an equal line comes earlier and is not taken. Exchanging the two would change nothing.
    fn has_equal_line_before(&self, position: usize, taken: LineSet) -> bool {
        (0..position).any(|earlier| !taken.has(earlier) && self.lines[earlier].says_same_as(self.lines[position]))
    }

    /// Returns true if another order of the same lines was continued already, from a result that is at least as good.
    fn is_subsumed(&self, taken: LineSet, tracker: &Tracker<'a>) -> bool {
        self.visited.get(&taken).is_some_and(|trackers| trackers.iter().any(|visited| visited.subsumes(tracker)))
    }
}
