//! Tries the orders of a *tie* (lines with one instant), depth first. The order of the log comes first.
//!
//! Orders that have taken the same lines and left the same rows are continued once, and equal lines keep their order.
//!
//! For example, if `a b` and `b a` leave the same rows and break no rule, `c` is tried only after `a b`.
//!
//! A `Tracker` is the *result* of an order: the rows that it leaves, and the rules that it has broken. A *try* checks
//! one line against a copy of it.

use crate::follow::track::{LineResult, TraceSetup, Tracker};
use crate::line::LogLine;
use std::collections::BTreeMap;

/// A set of lines of a tie, with one bit for each position.
type LineSet = u64;

/// The greatest number of lines whose orders are searched.
pub(super) const MAX_LINES: usize = LineSet::BITS as usize;

/// The greatest number of times that one search tries a line.
const MAX_TRIES: usize = 5_000;

/// An order of some lines that the declaration explains.
#[derive(Clone)]
pub(super) struct Permutation<'a> {
    pub(super) tracker: Tracker<'a>,
    /// The indices of its lines in the tie, in the order in which they were taken.
    pub(super) positions: Vec<usize>,
}

pub(super) struct Permutations<'a> {
    /// The orders of all lines, one for each result.
    pub(super) complete: Vec<Permutation<'a>>,
    /// The first of the longest orders that no line continues.
    pub(super) longest: Option<Permutation<'a>>,
    /// True if some orders were not tried.
    pub(super) is_cut: bool,
    /// For each set of taken lines, the results from which the search has continued already.
    visited: BTreeMap<LineSet, Vec<Tracker<'a>>>,
    tries_left: usize,
}

impl<'a> Permutations<'a> {
    /// Searches from each of the `starts`, and charges the tries to the budget that all searches of `setup` share.
    pub(super) fn search(setup: &TraceSetup, starts: impl Iterator<Item = Tracker<'a>>, lines: &[&LogLine]) -> Self {
        let granted = setup.tries_left.get().min(MAX_TRIES);
        let is_cut = lines.len() > MAX_LINES;
        let mut search =
            Self { complete: Vec::new(), longest: None, is_cut, visited: BTreeMap::new(), tries_left: granted };

        for tracker in starts {
            if search.is_cut {
                break;
            }
            search.extend(lines, 0, Permutation { tracker, positions: Vec::new() });
        }
        setup.tries_left.update(|tries| tries - (granted - search.tries_left));
        search
    }

    /// Continues an order with each line that is not among those `taken` already.
    fn extend(&mut self, lines: &[&LogLine], taken: LineSet, mut order: Permutation<'a>) {
        if order.positions.len() == lines.len() {
            if !order.positions.is_sorted() {
                order.tracker.assumptions.reordered.add(lines[0].number);
            }
            return self.complete.push(order);
        }
        if self.is_subsumed(taken, &order.tracker) {
            return;
        }

        let waiting = (0..lines.len()).filter(|position| taken & (1 << position) == 0);
        for position in waiting.clone() {
            let line = lines[position];
            // Exchanging two equal lines changes nothing, so only the first of them is tried.
            let mut earlier_waiting = waiting.clone().take_while(|earlier| *earlier < position);
            if earlier_waiting.any(|earlier| lines[earlier].says_same_as(line)) {
                continue;
            }
            if self.tries_left == 0 {
                self.is_cut = true;
                return;
            }
            self.tries_left -= 1;

            let mut next = order.clone();
            next.positions.push(position);
            // A command of unknown effect has a second explanation, and the search continues from both.
            let may_branch = true;
            let branch = match next.tracker.check_line(line, may_branch) {
                LineResult::Explained => None,
                LineResult::Ambiguous(branch) => {
                    Some(Permutation { tracker: *branch, positions: next.positions.clone() })
                }
                LineResult::Unexplained => continue,
            };
            for next in std::iter::once(next).chain(branch) {
                self.extend(lines, taken | (1 << position), next);
            }
        }

        let is_longest = self.longest.as_ref().is_none_or(|longest| longest.positions.len() < order.positions.len());
        if is_longest && self.complete.is_empty() {
            self.longest = Some(order.clone());
        }
        self.visited.entry(taken).or_default().push(order.tracker);
    }

    /// Returns true if another order of the same lines was continued already, from a result that is at least as good.
    fn is_subsumed(&self, taken: LineSet, tracker: &Tracker<'a>) -> bool {
        self.visited.get(&taken).is_some_and(|trackers| trackers.iter().any(|visited| visited.subsumes(tracker)))
    }
}
