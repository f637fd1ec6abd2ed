//! The purposes for which evidence is gathered, and what each makes known before any method runs.
//!
//! For example, `selvedge mutants` wants to know whether a changed declaration breaks the rule `paid`. Its purpose is a
//! [`Purpose::Violation`]: only runs are made, and the first one that breaks `paid` ends them.

use super::{Evidence, Setting, TIME_OR_MESSAGES};
use crate::declaration::CommandError;
use crate::report::Report;
use crate::rules::{Builtin, Kind, RuleId, rules_of};
use selvedge_report::report::SubjectKind;

/// The built-in rules about coverage.
const COVERAGE: [Builtin; 4] =
    [Builtin::EveryOutcomeReached, Builtin::EveryMoveReached, Builtin::EveryStateReached, Builtin::EveryCellReached];

/// A set of rules, as a test of their names.
pub(crate) type RuleFilter<'r> = &'r dyn Fn(&str) -> bool;

/// The question that a caller wants the methods to answer.
///
/// A rule that is not `selected` needs no verdict, and the report leaves it out unless some path happens to decide it.
/// The first violation of a `sought` safety rule ends the work.
#[derive(Clone, Copy)]
pub(crate) enum Purpose<'r> {
    /// A verdict on each selected rule.
    Check {
        selected: RuleFilter<'r>,
        /// The report on the declared bounds, if the check is to seek only what that lacks.
        supplements: Option<&'r Report>,
        /// True if random runs take the place of the exhaustive searches of a few rows (`cutoff`).
        omits_searches: bool,
    },
    /// A run on which a mutant breaks a rule.
    Violation { selected: RuleFilter<'r>, sought: RuleFilter<'r> },
    /// A run on which generated code differs from its declaration.
    Comparison { selected: RuleFilter<'r>, sought: RuleFilter<'r> },
    /// Runs to all outcomes, moves and states.
    Coverage,
    /// The results of the induction alone, without a report.
    #[cfg(feature = "solver")]
    Induction,
    /// No method runs. The caller only reads the declaration, to derive a bound for example.
    Inspection,
}

impl<'r> Purpose<'r> {
    /// Seeks the violation of some rules, and skips no other.
    pub(crate) fn violation_of(sought: RuleFilter<'r>) -> Self {
        Self::Violation { selected: &|_| true, sought }
    }
}

impl<'a> Evidence<'a> {
    /// Returns the evidence before the first method.
    pub(super) fn new(setting: &'a Setting<'a>, purpose: Purpose<'_>) -> Result<Self, CommandError> {
        let mut evidence = Self::empty(setting);
        match purpose {
            Purpose::Check { selected, supplements, omits_searches } => {
                if omits_searches {
                    evidence.forgo_searches();
                }
                evidence.examine_subject()?;
                evidence.read_proof_file();
                evidence.select(selected);
                if let Some(report_on_bounds) = supplements {
                    evidence.add_to(report_on_bounds);
                }
            }
            Purpose::Violation { selected, sought } => {
                evidence.subject = SubjectKind::MutantInRuns;
                evidence.forgo_searches();
                evidence.select(selected);
                evidence.sought = evidence.safety_rules(sought);
            }
            Purpose::Comparison { selected, sought } => {
                evidence.forgo_searches();
                evidence.examine_subject()?;
                evidence.read_proof_file();
                evidence.select(selected);
                evidence.sought = evidence.safety_rules(sought);
            }
            Purpose::Coverage => {
                // No search follows, so the runs must not leave any goal to one. Unlike `forgo_searches`, this does not
                // ask for random runs that test the built-in rules.
                evidence.searches_arrangements = false;
                evidence.read_proof_file();
                evidence.select(&is_about_coverage);
            }
            #[cfg(feature = "solver")]
            Purpose::Induction => evidence.is_part_of_check = false,
            Purpose::Inspection => {}
        }
        Ok(evidence)
    }

    /// Lets random runs take the place of the searches. Otherwise all that the runs miss would count as unreachable.
    fn forgo_searches(&mut self) {
        self.searches_arrangements = false;
        self.reason_for_runs = Some("only runs were asked for");
    }

    /// Takes the description of the system under check, and records the *obstacles* that are known in advance: the
    /// reasons why searches cannot prove some rules.
    fn examine_subject(&mut self) -> Result<(), CommandError> {
        let subject = (self.setting.make)(&self.setting.declaration.lowered, &[]).map_err(CommandError::usage)?;
        self.subject = subject.kind();

        if !self.searches_arrangements {
            // No search runs: the declaration has time, messages or `reads`, or the caller has forgone the searches.
            // The text names the first cause in both cases.
            self.rules.iter_mut().for_each(|rule| rule.add_obstacle(TIME_OR_MESSAGES));
            return Ok(());
        }
        if subject.lags() {
            for rule in [Builtin::EventualViewsConverge, Builtin::DeletedRowsGone] {
                self.rules[rule.index()].add_obstacle("views lagged by only one command");
            }
        }
        if self.setting.declared_system.has_more_events() {
            for rule in [Builtin::EventsAsDeclared, Builtin::EventsRebuildRows] {
                self.rules[rule.index()]
                    .add_obstacle("the arrangements do not distinguish the values in `more_events`");
            }
        }
        Ok(())
    }

    /// Skips the rules that are not selected, and those with `within`, which only the searches of their bounds decide.
    fn select(&mut self, is_selected: RuleFilter<'_>) {
        let rules = rules_of(self.setting.declared_system);
        for (index, rule) in rules.iter().enumerate() {
            self.rules[index].is_skipped |= !is_selected(&rule.name) || self.setting.names_bounds(RuleId(index));
        }

        // A `reach` can ask for coverage too.
        self.is_coverage_selected = COVERAGE.iter().any(|rule| is_selected(rule.name()))
            || rules.iter().any(|rule| rule.kind == Kind::Reach && is_selected(&rule.name));
    }
}

/// Returns true for the name of a built-in rule that asks for outcomes, moves or states to be reached.
#[must_use]
pub fn is_about_coverage(rule: &str) -> bool {
    COVERAGE.iter().any(|builtin| builtin.name() == rule)
}
