//! Chooses the *answer* for a rule among the results that the methods of a check have for it.
//!
//! The final report is made from the *main* report: that on the first bound, or else that on the first *attempt*, which
//! is one pass of the methods without a bound. The main report also occurs among the others. That does no harm, because
//! its results are listed first.
//!
//! A rule has one or more *obligations*:
//!
//! | the rule | its obligations | each is decided by |
//! |---|---|---|
//! | `always r: ...` | one, for all worlds | a counterexample from any method; else the main report |
//! | `reach r: ...` | one, for all worlds | an example from any method; else the main report |
//! | either, `within a, b` | one for `a`, and one for `b` | the search of that bound |
//!
//! The worst obligation gives the answer. If that comes from the main report, a proof can then widen its *scope*, which
//! says how far a verdict reaches. Here are some cases for the bounds `a` and `b`:
//!
//! | the rule | in `a` (main) | in `b` | without a bound | the answer |
//! |---|---|---|---|---|
//! | `always r` | holds | holds | a counterexample | that counterexample |
//! | `always r` | holds | holds | a proof | holds, with the scope of the proof |
//! | `always r` | holds | holds | undecided | holds within `a`, which `verdict.rs` does not accept |
//! | `always r within a, b` | holds | a counterexample | | that counterexample |
//! | `always r within a, b` | holds | unfinished | | incomplete |

use super::sources::{MethodReports, ProofStatus, find};
use crate::report::{Report, RuleReport, VerdictScope};
use crate::rules::{Kind, RuleInfo};
use crate::verdict::Verdict;
use std::borrow::Cow;

/// The kind of report that a result comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    /// The main report, if it is on the search of a bound.
    MainBound,
    /// The main report, if it is on an attempt. Besides `--unbounded`, that is so if no bound is declared, or if an
    /// attempt has replaced a search that had too few slots for its messages.
    MainAttempt,
    /// The search of one declared bound.
    DeclaredBounds,
    /// The methods without a bound. Such a result counts only if it is an example or a counterexample.
    BeyondBounds,
}

impl Source {
    /// Returns the kind of a main report to which nothing has been added. Only that of an attempt has scopes and notes,
    /// which are in its part `unbounded`.
    pub(super) fn of_main(main: &Report) -> Self {
        if main.unbounded.is_some() { Self::MainAttempt } else { Self::MainBound }
    }

    pub(super) fn is_main(self) -> bool {
        matches!(self, Self::MainBound | Self::MainAttempt)
    }
}

/// The result of one method for one rule.
#[derive(Clone)]
pub(super) struct MethodResult<'r> {
    /// It is borrowed, because its path can have many thousands of steps.
    pub(super) result: Cow<'r, RuleReport>,
    pub(super) scope: VerdictScope,
    pub(super) source: Source,
}

impl MethodResult<'_> {
    pub(super) fn into_owned(self) -> MethodResult<'static> {
        MethodResult { result: Cow::Owned(self.result.into_owned()), scope: self.scope, source: self.source }
    }

    fn is(&self, verdict: Verdict) -> bool {
        self.result.verdict == verdict
    }

    pub(super) fn is_counterexample(&self) -> bool {
        self.is(Verdict::Violated) && self.result.path.is_some()
    }

    /// Returns true for a result of a `reach` or a `hazard`.
    fn seeks_example(&self) -> bool {
        self.result.kind.is_search()
    }

    fn is_example(&self) -> bool {
        self.is(Verdict::Holds) && self.seeks_example()
    }
}

/// Returns the answer for a rule that names no bound; `None` if no result counts.
pub(super) fn answer_for_all_worlds<'r>(
    main: &'r Report,
    reports: &'r MethodReports,
    rule: &RuleInfo,
) -> Option<MethodResult<'r>> {
    // The order only decides which of several paths is shown.
    let name = &rule.name;
    let mut results = Vec::from_iter(result_in(main, name, Source::of_main(main)));
    results.extend(reports.bound_reports().filter_map(|report| result_in(report, name, Source::DeclaredBounds)));
    results.extend(reports.attempt_reports().filter_map(|report| result_in(report, name, Source::BeyondBounds)));

    // A result of another method that has no path says nothing about the worlds of the main report.
    let with_path =
        results.iter().find(|it| it.is_counterexample()).or_else(|| results.iter().find(|it| it.is_example()));
    let mut answer = with_path.or_else(|| results.iter().find(|result| result.source.is_main()))?.clone();

    // Only an answer from the search of a bound lacks the proofs. The report on an attempt has its own already.
    if answer.source == Source::MainBound && !answer.is_counterexample() && !answer.is_example() {
        match reports.proof_status(rule) {
            ProofStatus::Proved(attempt) => add_proof(&mut answer, attempt),
            ProofStatus::Failed(attempt) => explain_missing_proof(&mut answer, attempt),
            ProofStatus::NotTried => {}
        }
    }
    Some(answer)
}

/// Returns the answer for a rule with `within`: the worst of the results in these bounds. That is `None` for
/// `rows_come_back` if no row has left its initial state in them.
pub(super) fn answer_for_bounds<'r>(
    reports: &'r MethodReports,
    rule: &RuleInfo,
    bounds: &[&str],
) -> Option<MethodResult<'r>> {
    let result_within = |bound: &str| {
        let searched = reports.of_bound(bound);
        let result = searched.ok().and_then(|report| result_in(report, &rule.name, Source::DeclaredBounds));
        let gap = searched.map_or_else(Some, |report| report.incomplete.as_deref());
        result.or_else(|| Some(unsearched(rule, bound, gap?)))
    };

    // `rows_come_back` also applies in other bounds, if only some entities name theirs.
    let elsewhere = reports.bound_reports().filter_map(|report| result_in(report, &rule.name, Source::DeclaredBounds));
    let named = bounds.iter().filter_map(|bound| result_within(bound));
    named.chain(elsewhere.filter(MethodResult::is_counterexample)).min_by_key(precedence)
}

/// Returns the result for a rule in a bound whose search has not come to it, for some reason.
fn unsearched(rule: &RuleInfo, bound: &str, reason: &str) -> MethodResult<'static> {
    let result = RuleReport { detail: unfinished(bound, reason), ..RuleReport::incomplete(rule.clone()) };
    MethodResult { result: Cow::Owned(result), scope: VerdictScope::within(bound), source: Source::DeclaredBounds }
}

fn unfinished(bound: &str, reason: &str) -> String {
    format!("the bound `{bound}` was not searched to its end: {reason}")
}

fn result_in<'r>(report: &'r Report, rule: &str, source: Source) -> Option<MethodResult<'r>> {
    let mut result = Cow::Borrowed(find(report, rule)?);
    // The reason why a further bound is unfinished stands only in its own report, which nobody sees.
    if let (Source::DeclaredBounds, Verdict::Incomplete, Some(reason)) = (source, result.verdict, &report.incomplete)
        && result.detail.is_empty()
    {
        result.to_mut().detail = unfinished(report.bound.word(), reason);
    }
    let scope = report.scope(rule).cloned().unwrap_or_else(|| VerdictScope::within(report.bound.word()));
    Some(MethodResult { result, scope, source })
}

/// Orders the results for the bounds of a rule; the lowest gives the verdict. `Vacuous` comes after `Holds`,
/// because a premise has to hold in only one of the bounds.
fn precedence(result: &MethodResult<'_>) -> u8 {
    match result.result.verdict {
        Verdict::Violated if result.is_counterexample() => 0,
        Verdict::Violated => 1,
        Verdict::Incomplete => 2,
        Verdict::Holds => 3,
        Verdict::Vacuous => 4,
    }
}

/// Gives an answer the scope of the proof in the report `attempt`.
fn add_proof(answer: &mut MethodResult<'_>, attempt: &Report) {
    let Some(proved_scope) = attempt.scope(&answer.result.name) else { return };
    answer.scope.clone_from(proved_scope);

    // A proof only says that nothing breaks the rule. To hold, the rule also needs a path to its premise.
    let result = answer.result.to_mut();
    let attempt_has_premise = find(attempt, &result.name).is_some_and(|rule| rule.verdict == Verdict::Holds);
    match result.verdict {
        Verdict::Vacuous => "no step breaks the rule, but no bound reaches its premise".clone_into(&mut result.detail),
        // The proof for a `reach` or a `hazard` shows that it has no example.
        Verdict::Incomplete if result.kind.is_search() => result.verdict = Verdict::Violated,
        Verdict::Incomplete if attempt_has_premise => {
            result.verdict = Verdict::Holds;
            result.detail.clear();
        }
        Verdict::Incomplete | Verdict::Holds | Verdict::Violated => {}
    }
}

/// Adds to a declared rule that holds within a bound the reason why the report `attempt` has no proof of it.
fn explain_missing_proof(answer: &mut MethodResult<'_>, attempt: &Report) {
    if answer.is(Verdict::Holds)
        && answer.result.kind != Kind::Builtin
        && let Some(attempted_scope) = attempt.scope(&answer.result.name)
    {
        answer.scope.reason.clone_from(&attempted_scope.reason);
    }
}
