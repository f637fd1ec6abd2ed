//! The result of one bounded search for one claim.
//!
//! A *claim* is a statement to be decided, mostly a rule. The search is one of the *phased system*, which executes old
//! commands, then the *step* that converts the stored rows, and then new commands. It delivers no message. The `Union`
//! has both versions of the declaration.

use crate::migrate::bound_results::BoundResult;
use crate::migrate::bounds::BoundChoice;
use crate::migrate::claim::{ClaimSubject, RuleClaim};
use crate::migrate::counterexample::refuted;
use crate::migrate::evidence::Conclusion;
use crate::migrate::phases::MIGRATION;
use crate::migrate::union::Union;
use selvedge_report::report::{Report, RuleReport};

pub(super) enum SearchResult {
    Refuted(Conclusion),
    NotRefuted(BoundResult),
}

impl SearchResult {
    /// Reads the result for a claim from the report of a search.
    pub(super) fn of(claim: &RuleClaim<'_>, report: &Report, union: &Union<'_>, bound: BoundChoice) -> Self {
        let within = bound.describe(union.new);
        let Some(violation) = claim.violation(report) else {
            return Self::NotRefuted(BoundResult::of(report, claim.name(), &within));
        };

        match doubt_about_violation(claim, violation, union, bound) {
            Some(reason) => Self::NotRefuted(BoundResult::Incomplete(reason)),
            None => Self::Refuted(refuted(&format!("{} within {within}", claim.violation_words()), union, violation)),
        }
    }

    /// Enters the result in its claim.
    pub(super) fn record(self, claim: &mut RuleClaim<'_>, bound: BoundChoice) {
        match self {
            Self::Refuted(conclusion) => claim.finding = Some(conclusion),
            // The claim depends on a command with `from` or `reads`, which the search never sends. So it means nothing
            // that the search has found no violation.
            Self::NotRefuted(_) if claim.has_sender() => {}
            Self::NotRefuted(result) => claim.searches.record(bound, result),
        }
    }
}

/// The reason why a violation in a phased system does not refute a claim, if there is one.
fn doubt_about_violation(
    claim: &RuleClaim<'_>,
    violation: &RuleReport,
    union: &Union<'_>,
    bound: BoundChoice,
) -> Option<String> {
    // A path for `rows_come_back` can end before the step, at an old row that cannot return to its initial state. That
    // refutes the claim only if the step surely succeeds and keeps all states, so that the row is stuck after it too.
    let keeps_all_states = union.conversions.iter().all(|it| it.is_proved_legal && union.keeps_states(it));
    if matches!(claim.subject, ClaimSubject::Resettable) && !keeps_all_states && !passes_conversion(violation) {
        return Some("an old row cannot return to its initial state, unless the step converts it".to_owned());
    }

    // A rule with `within` speaks only of the runs of its bound, which `until` can end early. The phased system ignores
    // `until`, which only adds runs. So the violation may lie beyond that end.
    if claim.has_within && matches!(bound, BoundChoice::Declared(it) if union.new.end_of_runs(it).is_some()) {
        let within = bound.describe(union.new);
        return Some(format!("it fails within {within}, but the runs of a migration go on beyond `until`"));
    }
    None
}

/// Returns true if a counterexample gets past the conversion of the rows. The phased system keeps its phase as the
/// state of a row of the entity `MIGRATION`. That row enters `Converted` with the conversion, so a command that finds
/// it there comes after the conversion.
fn passes_conversion(rule: &RuleReport) -> bool {
    rule.path
        .as_deref()
        .unwrap_or_default()
        .iter()
        .any(|command| command.entity == MIGRATION && command.from == "Converted")
}
