//! The search for commands whose cases are too many to list, such as one that checks the range of thirty inputs.
//!
//! It chooses a sample for one variable at a time, in the order in which the guards read them. A *partial case* is a
//! choice for some variables, and stands for all cases that extend it. Two things keep their number small:
//!
//! - If a partial case decides which outcome answers, the other variables need no sample.
//! - If two partial cases leave the same question open, one of them is searched. After `input.length` has passed its
//!   guard, its value is irrelevant, so the cases of independent guards add up and do not multiply.
//!
//! Few cases are still listed: that cannot run out of room, accepts all that any release accepts, and gives tests an
//! answer to compare this search with.

use super::guard::{CaseGuard, CaseOperand};
use super::{Answering, CaseAnalysis};
use std::collections::BTreeSet;

/// The greatest number of parts of guards that one search evaluates.
const MAX_PARTS: usize = 2_000_000;

/// All that a partial case leaves open. Partial cases with equal remainders have the same answers in their extensions:
/// a decided part of an undecided `&&` or `||` is neutral, so the open tests determine what is left of each guard.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Remainder {
    /// The undecided tests on which the answer still depends, each by its address.
    tests: Vec<usize>,
    /// The samples that are chosen for variables of these tests.
    samples: Vec<usize>,
    /// The candidate that answers if all undecided guards before it are false.
    last: Option<usize>,
}

/// The evaluation of guards in a partial case.
struct PartialCase<'a, 's, 'r> {
    cases: &'a CaseAnalysis<'s, 'r>,
    is_chosen: &'a [bool],
    /// The undecided tests on which the answer depends.
    open: Vec<&'a CaseGuard<'a>>,
    parts: usize,
}

impl<'a> PartialCase<'a, '_, '_> {
    /// The value of a guard in all extensions of the partial case. `None` if that is not evident.
    fn decide(&mut self, guard: &'a CaseGuard<'a>) -> Option<bool> {
        self.parts += 1;
        let (parts, decisive) = match guard {
            CaseGuard::Not(inner) => return self.decide(inner).map(|holds| !holds),
            CaseGuard::All(parts) => (parts, false),
            CaseGuard::Any(parts) => (parts, true),
            test if variables(test).all(|variable| self.is_chosen[variable]) => return Some(self.cases.holds(test)),
            test => {
                self.open.push(test);
                return None;
            }
        };
        let before = self.open.len();
        if parts.iter().any(|part| self.decide(part) == Some(decisive)) {
            self.open.truncate(before);
            return Some(decisive);
        }
        (self.open.len() == before).then_some(!decisive)
    }
}

/// The variables of a guard that combines no others.
fn variables(test: &CaseGuard<'_>) -> impl Iterator<Item = usize> {
    let variable = |operand: &CaseOperand<'_>| if let CaseOperand::GuardVariable(at) = operand { *at } else { None };
    let both = match test {
        CaseGuard::Compare(_, left, right) => [variable(left), variable(right)],
        CaseGuard::Present(at) | CaseGuard::In(at, _) => [Some(*at), None],
        CaseGuard::Constant(_) | CaseGuard::Not(_) | CaseGuard::All(_) | CaseGuard::Any(_) => [None, None],
    };
    both.into_iter().flatten()
}

impl<'s, 'r> CaseAnalysis<'s, 'r> {
    /// Finds the same answers as an evaluation of every case. `None` if the guards are too entangled.
    pub(super) fn split(&mut self, guards: &[CaseGuard<'_>]) -> Option<Answering<'s, 'r>> {
        let mut answers = vec![false; guards.len()];
        let mut unanswered = None;
        let mut is_chosen = vec![false; self.variables.len()];
        // The chosen variables, in the order of the choice.
        let mut chosen: Vec<usize> = Vec::new();
        let mut searched = BTreeSet::new();
        let mut parts = 0;
        while parts <= MAX_PARTS {
            let mut case = PartialCase { cases: self, is_chosen: &is_chosen, open: Vec::new(), parts };
            let last = guards.iter().position(|guard| case.decide(guard) == Some(true));
            parts = case.parts;
            let read = || case.open.iter().flat_map(|test| variables(test));
            let next = read().find(|variable| !is_chosen[*variable]);
            match (next, last) {
                (Some(next), _) => {
                    let tests = case.open.iter().map(|test| std::ptr::from_ref(*test).addr()).collect();
                    // A variable without a sample gets a number that no sample has.
                    let sample = |at: usize| if is_chosen[at] { self.variables[at].current } else { usize::MAX };
                    if searched.insert(Remainder { tests, samples: read().map(sample).collect(), last }) {
                        is_chosen[next] = true;
                        chosen.push(next);
                        continue;
                    }
                }
                (None, Some(candidate)) => answers[candidate] = true,
                (None, None) => unanswered = unanswered.or_else(|| Some(self.witness())),
            }
            // The latest choice that has another sample takes it, and the later ones are withdrawn.
            loop {
                let Some(&at) = chosen.last() else { return Some(self.answering(answers, unanswered)) };
                if self.variables[at].advance() {
                    break;
                }
                is_chosen[at] = false;
                chosen.pop();
            }
        }
        None
    }
}
