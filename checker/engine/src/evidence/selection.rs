//! Sets up a check without a bound: the rules on which it spends work, and what is known before any method runs.
//!
//! A *skipped* rule needs no verdict, and the report leaves it out unless some path happens to decide it.
//!
//! The callers combine the methods of this file as follows, in this order:
//!
//! | purpose | calls |
//! |---|---|
//! | a whole check | [`Evidence::prepare`], [`Evidence::select`] |
//! | a supplement to the search of the declared bounds | the same, and then [`Evidence::add_to`] |
//! | either of these without the searches of a few rows | [`Evidence::forgo_searches`] before the others |
//! | runs that seek one violation, as for a mutant | [`Evidence::select`] if needed, [`Evidence::seek_only`] |
//! | such runs on generated code | the same, and then [`Evidence::prepare`] |
//!
//! The order matters in two places: `prepare` reads whether there will be searches, and `select` would undo the skips of
//! `add_to`.

use super::goals::EarlierBounds;
use super::{Evidence, NO_BOUND, TIME_OR_MESSAGES};
use crate::declaration::CommandError;
use crate::report::internal::{has_final_violation, lacks_example};
use crate::report::{Extent, Report, RuleReport};
use crate::rules::{Builtin, Kind, RuleId, RuleInfo, RuleRef, rules_of};
use crate::verdict::Verdict;

/// The built-in rules about coverage.
const COVERAGE: [Builtin; 4] =
    [Builtin::EveryOutcomeReached, Builtin::EveryMoveReached, Builtin::EveryStateReached, Builtin::EveryCellReached];

impl Evidence<'_> {
    /// Takes the description of the system under check, reads the proof file, and records the *obstacles* that are known
    /// in advance: the reasons why searches cannot prove some rules.
    pub(crate) fn prepare(&mut self) -> Result<(), CommandError> {
        let subject = (self.setting.make)(&self.setting.declaration.system, &[]).map_err(CommandError::usage)?;
        self.subject = subject.describe();
        self.read_proof_file();

        if subject.lags() {
            for rule in [Builtin::EventualViewsConverge, Builtin::DeletedRowsGone] {
                self.rules[rule.index()].obstacles.push("views lagged by only one command".to_owned());
            }
        }
        if self.setting.system.has_more_events() {
            let reason = "the arrangements do not distinguish the values in `more_events`";
            for rule in [Builtin::EventsAsDeclared, Builtin::EventsRebuildRows] {
                self.rules[rule.index()].obstacles.push(reason.to_owned());
            }
        }
        if !self.searches_arrangements {
            // The lack of any search supersedes the obstacles above. Its text names the usual cause, even if the caller
            // has forgone the searches.
            self.rules.iter_mut().for_each(|evidence| evidence.obstacles = vec![TIME_OR_MESSAGES.to_owned()]);
        }
        Ok(())
    }

    /// Skips exactly those rules whose names are not selected.
    pub(crate) fn select(&mut self, is_selected: &dyn Fn(&str) -> bool) {
        let rules = rules_of(self.setting.system);
        for (rule, evidence) in rules.iter().zip(&mut self.rules) {
            evidence.is_skipped = !is_selected(&rule.name);
        }

        // A `reach` can ask for coverage too.
        self.is_coverage_selected = COVERAGE.iter().any(|rule| is_selected(rule.name()))
            || rules.iter().any(|rule| rule.kind == Kind::Reach && is_selected(&rule.name));
    }

    /// Makes this check a supplement to `known`, the report on the declared bounds: it seeks only what that lacks.
    pub(crate) fn add_to(&mut self, known: &Report) {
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

        for (index, info) in rules_of(self.setting.system).iter().enumerate() {
            if !self.can_add_to(known, RuleId(index), info) {
                self.rules[index].is_skipped = true;
            }
        }
    }

    /// Returns true if the methods without a bound can say more about a rule than the report `known` does.
    fn can_add_to(&self, known: &Report, id: RuleId, info: &RuleInfo) -> bool {
        let result = known.rules.iter().find(|rule| rule.name == info.name);
        if matches!(info.kind, Kind::Reach | Kind::Hazard) {
            // Such a rule needs one example, which may lie beyond the bounds.
            return result.is_some_and(|rule| lacks_example(known, rule));
        }

        let is_violated = result.is_some_and(|rule| rule.verdict == Verdict::Violated);
        let claims_only_bounds = self.setting.declared_rule(id).is_some_and(|rule| !rule.within.is_empty());
        !is_violated && !claims_only_bounds && !is_proved_for_all_bounds(known, info)
    }

    /// Restricts the check to runs, and ends it at the first violation of a sought safety rule. The report calls the
    /// system under check "the mutant", unless [`Self::prepare`] later asks the system for its description.
    pub(crate) fn seek_only(&mut self, is_sought: &dyn Fn(&str) -> bool) {
        self.subject = "the mutant";
        self.forgo_searches();
        self.sought = Some(self.safety_rules(is_sought));
    }

    /// Declares that random runs take the place of the exhaustive searches of a few rows (`cutoff`), with a reason for
    /// the report. Without this call, all that the runs do not reach would count as unreachable.
    pub(crate) fn forgo_searches(&mut self) {
        self.searches_arrangements = false;
        self.reason_for_runs = Some("only runs were asked for");
    }

    /// Returns true if a path for a rule is of no interest. The built-in rules cost nothing, so they always get theirs.
    pub(crate) fn ignores(&self, rule: RuleId) -> bool {
        self.rules[rule.0].is_skipped && matches!(rule.rule(), RuleRef::Declared(_))
    }
}

/// Returns true if a report has a proof of a declared rule that covers the first rows of every bound.
fn is_proved_for_all_bounds(known: &Report, info: &RuleInfo) -> bool {
    let has_proof = known.scope(&info.name).is_some_and(|scope| scope.extent == Extent::Unbounded);
    info.kind != Kind::Builtin && has_proof && !is_from_single_check(known)
}

/// Returns true if the report on the declared bounds is in fact that of a single check without a bound.
///
/// The plan makes that substitution if the first bound has too few slots for its messages. Such a check still begins
/// with the first rows of that bound, so its proofs say nothing about the other bounds.
fn is_from_single_check(known: &Report) -> bool {
    known.bound == NO_BOUND
}

/// Returns true if the bounds have missed a path that a rule needs: one to its premise, to the outcomes, moves or states
/// that it asks for, or to the condition of a `reach` or a `hazard`.
fn lacks_path(known: &Report, rule: &RuleReport) -> bool {
    rule.verdict == Verdict::Vacuous
        || is_about_coverage(&rule.name) && rule.verdict == Verdict::Incomplete
        || lacks_example(known, rule)
}

/// Returns true for the name of a built-in rule that asks for outcomes, moves or states to be reached.
#[must_use]
pub fn is_about_coverage(rule: &str) -> bool {
    COVERAGE.iter().any(|builtin| builtin.name() == rule)
}
