//! The results of the searches within bounds for one claim.
//!
//! They establish the claim only if the user has limited it to some bounds, and each of those was searched to its end.

use super::bounds::BoundChoice;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::System;
use std::collections::BTreeMap;

/// The result of a search that has not refuted a claim.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum BoundResult {
    /// The search is complete, and the claim holds in it.
    Holds,
    /// The search is complete, and has not reached the premise of the claim.
    Vacuous,
    /// The search decides nothing, for this reason.
    Incomplete(String),
}

impl BoundResult {
    /// Reads the result for a rule from a report on the bound that `within` describes.
    ///
    /// The report may have the name several times: first for a rule about the new `Pay`, and then for its copies about
    /// the old `Pay`. Each copy must hold too, or never apply.
    pub(super) fn of(report: &Report, rule: &str, within: &str) -> Self {
        if let Some(reason) = &report.incomplete {
            return Self::Incomplete(format!("the search within {within} is incomplete: {reason}"));
        }

        let verdicts: Vec<_> = report.rules.iter().filter(|it| it.name == rule).map(|it| it.verdict).collect();
        let is_applicable = !report.not_applicable.iter().any(|name| name == rule);
        let is_decided = |verdict: &Verdict| matches!(verdict, Verdict::Holds | Verdict::Vacuous);
        if !verdicts.iter().all(is_decided) || (verdicts.is_empty() && is_applicable) {
            Self::Incomplete(format!("the search within {within} does not decide it"))
        } else if verdicts.first() == Some(&Verdict::Holds) {
            Self::Holds
        } else {
            Self::Vacuous
        }
    }
}

#[derive(Default)]
pub(super) struct BoundResults(BTreeMap<BoundChoice, BoundResult>);

impl BoundResults {
    /// Records a result. It replaces an earlier one for the same bound, unless the claim has held there.
    pub(super) fn record(&mut self, bound: BoundChoice, result: BoundResult) {
        if self.0.get(&bound) != Some(&BoundResult::Holds) {
            self.0.insert(bound, result);
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns true if the declared bound at an index was searched to its end without a violation.
    pub(super) fn has_finished(&self, bound: usize) -> bool {
        matches!(self.0.get(&BoundChoice::Declared(bound)), Some(BoundResult::Holds | BoundResult::Vacuous))
    }

    /// Returns true if each of some declared bounds is finished, and one has reached the premise of the claim.
    pub(super) fn hold_within(&self, bounds: &[usize]) -> bool {
        let holds = |bound: &usize| self.0.get(&BoundChoice::Declared(*bound)) == Some(&BoundResult::Holds);
        bounds.iter().all(|bound| self.has_finished(*bound)) && bounds.iter().any(holds)
    }

    /// The first declared bound in which the claim holds, or else the largest such small one.
    pub(super) fn best(&self) -> Option<BoundChoice> {
        let mut holding = self.0.iter().filter(|(_, result)| **result == BoundResult::Holds).map(|(bound, _)| *bound);
        let declared = holding.clone().find(|bound| matches!(bound, BoundChoice::Declared(_)));
        declared.or_else(|| holding.next_back())
    }

    /// Says where the claim holds, and what is missing in some declared bounds. Without any, it speaks of the small
    /// ones.
    pub(super) fn describe(&self, bounds: &[usize], new: &System) -> Vec<String> {
        let mut expected: Vec<_> = bounds.iter().copied().map(BoundChoice::Declared).collect();
        // Small bounds grow until a search is incomplete. That is no news if a smaller search has passed.
        if bounds.is_empty() && self.best().is_none() {
            expected.extend(self.0.keys().next_back());
        }

        let held = self.best().map(|bound| format!("it holds within {}", bound.describe(new)));
        let gaps = expected.into_iter().filter_map(|bound| match self.0.get(&bound)? {
            BoundResult::Holds => None,
            BoundResult::Vacuous => Some(format!("its premise never holds within {}", bound.describe(new))),
            BoundResult::Incomplete(reason) => Some(reason.clone()),
        });
        held.into_iter().chain(gaps).collect()
    }
}
