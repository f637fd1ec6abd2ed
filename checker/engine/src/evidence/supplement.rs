//! Restricts a check without a bound to what the search of the declared bounds has left open.
//!
//! For example, the bound `small` has refuted `paid`, and has reached every outcome but `Pay.late`. The supplement then
//! skips `paid`, and its runs aim only at `Pay.late`. A skipped rule keeps the result that the bounds have given it.

use super::goals::EarlierBounds;
use super::{Evidence, is_about_coverage};
use crate::report::{Extent, Report, RuleReport, has_final_violation, lacks_example};
use crate::rules::{Kind, RuleInfo, rules_of};
use crate::verdict::Verdict;

impl Evidence<'_> {
    /// Makes this check a supplement to `known`, the report on the declared bounds: it seeks only what that lacks.
    pub(super) fn add_to(&mut self, known: &Report) {
        // After a violation that no further path can undo, the check fails whatever else is reached.
        let needs_examples = known.rules.iter().any(|rule| lacks_path(known, rule)) && !has_final_violation(known);
        self.earlier_bounds =
            if needs_examples { EarlierBounds::MissedExamples } else { EarlierBounds::FoundAllExamples };
        if needs_examples {
            // The runs then aim only at the outcomes, moves and states that the bounds have missed.
            let reached = &known.coverage.reached;
            self.found.cells.extend(&reached.cells);
            self.found.moves.extend(&reached.moves);
            self.found.states.extend(&reached.states);
        }

        for (index, info) in rules_of(self.setting.declared_system).iter().enumerate() {
            if !Self::can_add_to(known, info) {
                self.rules[index].is_skipped = true;
            }
        }
    }

    /// Returns true if the methods without a bound can say more about a rule than the report `known` does.
    fn can_add_to(known: &Report, info: &RuleInfo) -> bool {
        let result = known.rules.iter().find(|rule| rule.name == info.name);
        if matches!(info.kind, Kind::Reach | Kind::Hazard) {
            // Such a rule needs one example, which may lie beyond the bounds.
            return result.is_some_and(|rule| lacks_example(known, rule));
        }

        let is_violated = result.is_some_and(|rule| rule.verdict == Verdict::Violated);
        !is_violated && !is_proved_for_all_bounds(known, info)
    }
}

/// Returns true if a report has a proof of a declared rule that covers the first rows of every bound.
fn is_proved_for_all_bounds(known: &Report, info: &RuleInfo) -> bool {
    let has_proof = known.scope(&info.name).is_some_and(|scope| scope.extent == Extent::Unbounded);
    info.kind != Kind::Builtin && has_proof && !is_from_single_check(known)
}

/// Returns true if the report on the declared bounds is in fact that of a single check without a bound.
///
/// Such a check begins with the first rows of the first bound, so its proofs say nothing about the other bounds.
fn is_from_single_check(known: &Report) -> bool {
    known.has_no_bound()
}

/// Returns true if the bounds have missed a path that a rule needs: one to its premise, to the outcomes, moves or states
/// that it asks for, or to the condition of a `reach` or a `hazard`.
fn lacks_path(known: &Report, rule: &RuleReport) -> bool {
    rule.verdict == Verdict::Vacuous
        || is_about_coverage(&rule.name) && rule.verdict == Verdict::Incomplete
        || lacks_example(known, rule)
}
