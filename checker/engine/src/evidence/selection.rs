//! The rules on which a check spends work, and what is known about them before any method runs.

use super::{Evidence, TIME_OR_MESSAGES};
use crate::declaration::CommandError;
use crate::report::internal::{has_final_violation, lacks_example};
use crate::report::{Extent, Report, RuleReport};
use crate::rules::{Builtin, Kind, RuleId, RuleRef, rules_of};
use crate::verdict::Verdict;

/// The built-in rules about coverage.
const COVERAGE: [Builtin; 4] =
    [Builtin::EveryOutcomeReached, Builtin::EveryMoveReached, Builtin::EveryStateReached, Builtin::EveryCellReached];

impl Evidence<'_> {
    /// Reads the proof file, and records the reasons that are known in advance why searches cannot prove some rules.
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
        if !self.has_searches {
            self.rules.iter_mut().for_each(|evidence| evidence.obstacles = vec![TIME_OR_MESSAGES.to_owned()]);
        }
        Ok(())
    }

    /// Spends no work on the rules that are not selected.
    pub(crate) fn select(&mut self, is_selected: &dyn Fn(&str) -> bool) {
        let rules = rules_of(self.setting.system);
        for (rule, evidence) in rules.iter().zip(&mut self.rules) {
            evidence.is_skipped = !is_selected(&rule.name);
        }

        // A `reach` can ask for coverage too.
        self.seeks_coverage = COVERAGE.iter().any(|rule| is_selected(rule.name()))
            || rules.iter().any(|rule| rule.kind == Kind::Reach && is_selected(&rule.name));
    }

    /// Makes this check a supplement to `known`, the report on the declared bounds. It skips the rules that are already
    /// violated or proved, and those that are left to the bounds, unless a rule still lacks its example.
    pub(crate) fn add_to(&mut self, known: &Report) {
        self.adds_to_bounds = true;
        self.bounds_lack_examples =
            known.rules.iter().any(|rule| lacks_path(known, rule)) && !has_final_violation(known);
        if self.bounds_lack_examples {
            let reached = &known.coverage.reached;
            self.found.cells.extend(&reached.cells);
            self.found.moves.extend(&reached.moves);
            self.found.states.extend(&reached.states);
        }

        for (index, info) in rules_of(self.setting.system).iter().enumerate() {
            if known.rules.iter().any(|it| it.name == info.name && lacks_example(known, it)) {
                continue;
            }

            let is_violated = known.rules.iter().any(|it| it.name == info.name && it.verdict == Verdict::Violated);
            // A report on the bound "none" is a single proof, which covers only the first rows that it assumes.
            let is_proved = info.kind != Kind::Builtin
                && known.scope(&info.name).is_some_and(|it| it.extent == Extent::Unbounded)
                && known.bound != "none";
            let names_bounds = self.setting.declared_rule(RuleId(index)).is_some_and(|rule| !rule.within.is_empty());
            self.rules[index].is_skipped |= is_violated || is_proved || names_bounds || info.kind.is_search();
        }
    }

    /// Asks only for violations of some safety rules, and ends the check at the first.
    pub(crate) fn seek_only(&mut self, is_sought: &dyn Fn(&str) -> bool) {
        self.subject = "the mutant";
        self.forgo_searches();
        self.sought = Some(self.safety_rules(is_sought));
    }

    /// Lets runs take the place of the searches of arrangements. Otherwise all that is not reached would count as unreachable.
    pub(crate) fn forgo_searches(&mut self) {
        self.has_searches = false;
        self.reason_for_runs = Some("only runs were asked for");
    }

    /// Returns true if a path for a rule is of no interest. The built-in rules cost nothing, so they always get theirs.
    pub(crate) fn ignores(&self, rule: RuleId) -> bool {
        self.rules[rule.0].is_skipped && matches!(rule.rule(), RuleRef::Declared(_))
    }
}

/// Returns true if the bounds have not reached an example, a premise or an outcome, whether or not their search has ended.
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
