//! Chooses the *answer* for a rule among the results that the methods of a check have for it.
//!
//! The final report is made from the *main* report. The results come from that and from these others:
//!
//! | check | main report | reports on declared bounds | reports beyond bounds |
//! |---|---|---|---|
//! | by default | the search of the first bound | the search of each bound | each *attempt* |
//! | with `--unbounded` | the only attempt | the *recheck* | that attempt |
//!
//! An attempt is one pass of the methods without a bound. The recheck is a second check, without `--unbounded`. The main
//! report also occurs in one of the other columns. That does no harm, because its results are listed first.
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
//! | `always r` | holds | holds | undecided | holds within `a` |
//! | `always r within a, b` | holds | a counterexample | | that counterexample |
//! | `always r within a, b` | holds | unfinished | | holds within `a`; incomplete with `--rule r` |

use super::sources::{MethodReports, ProofStatus, find};
use crate::report::{Extent, Report, RuleReport, VerdictScope};
use crate::rules::Kind;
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
    /// The search of one declared bound, or the recheck.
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

/// Returns the answer for a rule; `None` if no result counts. `is_named` says that the user has selected the rule by name.
pub(super) fn answer<'r>(
    main: &'r Report,
    reports: &'r MethodReports,
    rule: &str,
    is_named: bool,
) -> Option<MethodResult<'r>> {
    let results = results_for(rule, main, reports);
    let bounds = bounds_named_by(main, rule);
    let decisive = if bounds.is_empty() {
        decide_for_all_worlds(&results)
    } else {
        decide_for_bounds(&results, &bounds, is_named)
    };
    let mut answer = decisive?.clone();

    let can_be_proved = !answer.is(Verdict::Violated) && !answer.seeks_example();
    // Only an answer from the search of a bound lacks the proofs. The report on an attempt has its own already.
    if answer.source == Source::MainBound && can_be_proved {
        match reports.proof_status(&answer.result) {
            ProofStatus::Proved(attempt) => add_proof(&mut answer, attempt),
            ProofStatus::Failed(attempt) => explain_missing_proof(&mut answer, attempt),
            ProofStatus::NotTried => {}
        }
    }
    Some(answer)
}

/// Lists the bounds after the `within` of a rule.
pub(super) fn bounds_named_by<'r>(report: &'r Report, rule: &str) -> Vec<&'r str> {
    let system = &report.declaration.system;
    let within =
        system.rules.iter().filter(|declared| declared.name.text == rule).flat_map(|declared| &declared.within);
    within.map(|bound| system.bounds[*bound].name.as_str()).collect()
}

/// Lists the results that all reports have for a rule. Their order only decides which of several paths is shown.
fn results_for<'r>(rule: &str, main: &'r Report, reports: &'r MethodReports) -> Vec<MethodResult<'r>> {
    // `chosen` is the search of the first bound. It is needed here if the main report is on an attempt.
    let of_bounds = reports.chosen.iter().chain(reports.other_reports()).chain(reports.recheck.report());

    let mut results = Vec::from_iter(result_in(main, rule, Source::of_main(main)));
    results.extend(of_bounds.filter_map(|report| result_in(report, rule, Source::DeclaredBounds)));
    results.extend(reports.attempt_reports().filter_map(|report| result_in(report, rule, Source::BeyondBounds)));
    results
}

fn result_in<'r>(report: &'r Report, rule: &str, source: Source) -> Option<MethodResult<'r>> {
    let mut result = Cow::Borrowed(find(report, rule)?);
    // The reason why a further bound is unfinished stands only in its own report, which nobody sees.
    if let (Source::DeclaredBounds, Verdict::Incomplete, Some(reason)) = (source, result.verdict, &report.incomplete)
        && result.detail.is_empty()
    {
        result.to_mut().detail.clone_from(reason);
    }
    let within = || VerdictScope { extent: Extent::Bound, bound: Some(report.bound.clone()), reason: String::new() };
    Some(MethodResult { result, scope: report.scope(rule).cloned().unwrap_or_else(within), source })
}

/// Returns the result that decides a rule without `within`.
fn decide_for_all_worlds<'a, 'r>(results: &'a [MethodResult<'r>]) -> Option<&'a MethodResult<'r>> {
    // A result of another method that has no path says nothing about the worlds of the main report.
    first_with_path(results.iter()).or_else(|| results.iter().find(|result| result.source.is_main()))
}

/// Returns the result that decides a rule with `within`: the worst of those for its bounds.
fn decide_for_bounds<'a, 'r>(
    results: &'a [MethodResult<'r>],
    bounds: &[&str],
    is_named: bool,
) -> Option<&'a MethodResult<'r>> {
    let decided = bounds.iter().filter_map(|bound| {
        let mut for_bound = results.iter().filter(|result| is_for_bound(result, bound));
        first_with_path(for_bound.clone()).or_else(|| for_bound.next())
    });

    // An unfinished search of a further bound is left out, unless the user has named the rule. Earlier releases pass
    // such a check, so only the headline of the report mentions it.
    let counted = decided.filter(|result| result.source.is_main() || is_named || !result.is(Verdict::Incomplete));
    // Of two equally bad results, that of the main report wins.
    counted.min_by_key(|result| (precedence(result), !result.source.is_main()))
}

/// Returns true if a result can decide the obligation for a bound.
///
/// The scope of a result names a bound if its verdict is limited to that one. It names none if a method without a bound
/// has given the verdict. Such a result stands for every bound, but only in the main report. An example stands for none,
/// because its path may need keys or inputs that the bound lacks.
fn is_for_bound(result: &MethodResult<'_>, bound: &str) -> bool {
    match &result.scope.bound {
        Some(name) => name == bound && result.source != Source::BeyondBounds,
        None => result.source.is_main() && !result.is_example(),
    }
}

/// Returns the first counterexample, or else the first example of a `reach` or a `hazard`.
fn first_with_path<'a, 'r>(
    mut results: impl Iterator<Item = &'a MethodResult<'r>> + Clone,
) -> Option<&'a MethodResult<'r>> {
    results.clone().find(|result| result.is_counterexample()).or_else(|| results.find(|result| result.is_example()))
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
