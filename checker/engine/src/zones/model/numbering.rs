//! Turns the cases of a step or a rule into branches, which are numbered.
//!
//! A model never gives two branches the same `id`, because searches keep tables by it.

use super::Cases;
use crate::rules::RuleId;
use crate::state_graph::Delivery;
use crate::zones::branch::{Branch, BranchOf, BranchResult, DeclinedItem};
use crate::zones::cases::NoValue;
use crate::zones::guard::Guard;
use crate::zones::input::ModelInput;
use std::rc::Rc;

/// The source of all branches of one model.
pub(super) struct BranchNumbering<'a> {
    input: &'a ModelInput<'a>,
    /// The number of branches so far, and so the next [`Branch::id`].
    count: usize,
}

impl<'a> BranchNumbering<'a> {
    pub(super) fn new(input: &'a ModelInput<'a>) -> Self {
        Self { input, count: 0 }
    }

    pub(super) fn count(&self) -> usize {
        self.count
    }

    /// Creates a branch for each case. If the cases are unknown, one branch without a guard records why.
    pub(super) fn branches(&mut self, of: BranchOf, way: Delivery, cases: Cases) -> Vec<Rc<Branch>> {
        let cases = cases.unwrap_or_else(|error| vec![(Guard::default(), self.undecided(of, &error))]);
        let branches = cases.into_iter().map(|(guard, result)| {
            let id = self.take_id();
            Rc::new(Branch { id, original_id: id, of, way, guard, result })
        });
        branches.collect()
    }

    /// Creates the copy of a cached branch for another shape. All copies share the `original_id`, so that testing one
    /// of them can stand for all.
    pub(super) fn copy(&mut self, original: &Branch, guard: Guard, result: BranchResult) -> Rc<Branch> {
        let Branch { original_id, of, way, .. } = *original;
        Rc::new(Branch { id: self.take_id(), original_id, of, way, guard, result })
    }

    /// Returns the result which says that zones cannot decide a step or a rule.
    fn undecided(&self, of: BranchOf, error: &NoValue) -> BranchResult {
        let item = match of {
            BranchOf::Rule(rule) => DeclinedItem::Rule(RuleId::declared(rule)),
            BranchOf::Command(_) | BranchOf::Rows => DeclinedItem::Step,
        };
        BranchResult { declined: vec![(item, self.input.cannot_decide(of, error.reason()))], ..BranchResult::default() }
    }

    fn take_id(&mut self) -> usize {
        self.count += 1;
        self.count - 1
    }
}
