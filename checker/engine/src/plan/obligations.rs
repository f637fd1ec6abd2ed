//! The table of what a check owes for its rules, with the evidence of all methods in each row.
//!
//! | the rule | its rows | a row is decided by |
//! |---|---|---|
//! | `always r: ...` | one | a counterexample from anywhere; else a proof; else the main search |
//! | `reach r: ...` | one | an example from anywhere; else the main search |
//! | `always r within a, b: ...` | one for `a`, and one for `b` | the search of that bound |
//!
//! The *main* report is that on the chosen bound, or the one without a bound if proofs are demanded. Apart from it, the order of
//! the evidence only decides which of several paths is shown.
//!
//! The methods without a bound contribute in two ways. Their paths are entries of a row, since one path decides a rule.
//! Their proofs must cover the first worlds of all bounds, so they are judged together, and then widen the main result.

use super::sources::{MethodReports, ProofStatus, find};
use crate::report::{Extent, Report, RuleReport, VerdictScope};
use crate::rules::{Kind, rules_of};
use crate::verdict::Verdict;
use std::borrow::Cow;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    Main,
    /// A search within a bound, or the check of the declared bounds that follows one with `--unbounded`. The chosen
    /// bound is listed here too, since the main report may be one without a bound.
    BoundedSearch,
    /// The methods without a bound. Such an entry counts only as an example or a counterexample.
    Beyond,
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

    fn is_example(&self) -> bool {
        self.is(Verdict::Holds) && self.result.kind.is_search()
    }
}

/// A row of the table.
struct Obligation<'r> {
    /// The bound after `within`; `None` if the rule claims every world.
    bound: Option<&'r str>,
    /// The entry of the main report comes first.
    entries: Vec<MethodResult<'r>>,
}

/// The rows of one rule.
pub(super) struct RuleObligations<'r> {
    rows: Vec<Obligation<'r>>,
    /// The proof or failed attempt that extends the result of the main report.
    proof: ProofStatus<'r>,
    /// True if the user has asked for the rule by its name.
    is_asked: bool,
}

/// Lists the obligations of each rule.
pub(super) fn table<'r>(main: &'r Report, reports: &'r MethodReports, asked: &[String]) -> Vec<RuleObligations<'r>> {
    // A report without a bound has the results of its own proofs.
    let adds_proofs = main.unbounded.is_none();
    let mut sources = vec![(main, Source::Main)];
    let of_bounds = reports.chosen.iter().chain(reports.other_reports()).chain(&reports.plain);
    sources.extend(of_bounds.map(|report| (report, Source::BoundedSearch)));
    sources.extend(reports.attempt_reports().map(|report| (report, Source::Beyond)));

    let system = &main.declaration.system;
    let mut table = Vec::new();
    for name in rules_of(system).into_iter().map(|rule| rule.name) {
        let entries: Vec<_> = sources.iter().filter_map(|(report, source)| entry(report, &name, *source)).collect();
        let within = system.rules.iter().filter(|rule| rule.name.text == name).flat_map(|rule| &rule.within);
        let mut rows: Vec<_> = within.map(|bound| row_within(system.bounds[*bound].name.as_str(), &entries)).collect();
        if rows.is_empty() {
            rows.push(Obligation { bound: None, entries });
        }

        let proof = match find(main, &name) {
            Some(rule) if adds_proofs => reports.proof_status(rule),
            _ => ProofStatus::NotTried,
        };
        table.push(RuleObligations { rows, proof, is_asked: asked.contains(&name) });
    }
    table
}

fn entry<'r>(report: &'r Report, rule: &str, source: Source) -> Option<MethodResult<'r>> {
    let mut result = Cow::Borrowed(find(report, rule)?);
    // The reason why a further bound is unfinished stands only in its own report, which nobody sees.
    if let (Source::BoundedSearch, Verdict::Incomplete, Some(reason)) = (source, result.verdict, &report.incomplete)
        && result.detail.is_empty()
    {
        result.to_mut().detail.clone_from(reason);
    }
    let within = || VerdictScope { extent: Extent::Bound, bound: Some(report.bound.clone()), reason: String::new() };
    Some(MethodResult { result, scope: report.scope(rule).cloned().unwrap_or_else(within), source })
}

fn row_within<'r>(bound: &'r str, entries: &[MethodResult<'r>]) -> Obligation<'r> {
    let belongs = |entry: &&MethodResult<'_>| match &entry.scope.bound {
        Some(name) => name == bound && entry.source != Source::Beyond,
        // This result is not tied to any one bound, so it is the answer of the main report for each of them.
        None => entry.source == Source::Main,
    };
    Obligation { bound: Some(bound), entries: entries.iter().filter(belongs).cloned().collect() }
}

impl<'r> Obligation<'r> {
    /// Returns the entry that decides the row; `None` if no method has one that counts.
    fn decisive(&self) -> Option<&MethodResult<'r>> {
        let entries = || self.entries.iter();
        let with_path = entries().find(|it| it.is_counterexample()).or_else(|| entries().find(|it| it.is_example()));
        // A result without a path says nothing about other bounds. A row for one bound has only entries for that bound.
        with_path.or_else(|| entries().find(|it| self.bound.is_some() || it.source == Source::Main))
    }
}

impl<'r> RuleObligations<'r> {
    pub(super) fn names_bounds(&self) -> bool {
        self.rows.iter().any(|row| row.bound.is_some())
    }

    /// Returns the result of the rule: that of its worst row, with the scope of its proof.
    pub(super) fn answer(&self) -> Option<MethodResult<'r>> {
        let decided: Vec<_> = self.rows.iter().filter_map(Obligation::decisive).collect();
        // An unfinished search of a further bound is left out, unless the user has named the rule. Earlier releases
        // pass such a check, so only the headline of the report mentions it.
        let counts =
            |entry: &&MethodResult<'_>| entry.source == Source::Main || self.is_asked || !entry.is(Verdict::Incomplete);
        let entry =
            decided.into_iter().filter(counts).min_by_key(|entry| (precedence(entry), entry.source != Source::Main))?;

        let mut entry = entry.clone();
        if entry.source == Source::Main {
            self.add_proof(&mut entry);
        }
        Some(entry)
    }

    /// Gives an entry the scope of its proof, or else the reason why there is none.
    fn add_proof(&self, MethodResult { result, scope, .. }: &mut MethodResult<'_>) {
        let (ProofStatus::Proved(attempt) | ProofStatus::Failed(attempt)) = self.proof else { return };
        let Some(attempted_scope) = attempt.scope(&result.name) else { return };
        if result.verdict == Verdict::Violated || result.kind.is_search() {
            return;
        }

        if matches!(self.proof, ProofStatus::Proved(_)) {
            let result = result.to_mut();
            // A proof only says that nothing breaks the rule. Its verdict may still be vacuous or incomplete.
            let holds_without_bound = find(attempt, &result.name).is_some_and(|rule| rule.verdict == Verdict::Holds);
            if result.verdict == Verdict::Vacuous {
                "no step breaks the rule, but no bound reaches its premise".clone_into(&mut result.detail);
            } else if result.verdict == Verdict::Incomplete && holds_without_bound {
                result.verdict = Verdict::Holds;
                result.detail.clear();
            }
            scope.clone_from(attempted_scope);
        } else if result.verdict == Verdict::Holds && result.kind != Kind::Builtin {
            scope.reason.clone_from(&attempted_scope.reason);
        }
    }
}

/// Orders the rows of a rule; the lowest gives the verdict. `Vacuous` comes after `Holds`, because a premise has to
/// hold in only one of the bounds.
fn precedence(entry: &MethodResult<'_>) -> u8 {
    match entry.result.verdict {
        Verdict::Violated if entry.is_counterexample() => 0,
        Verdict::Violated => 1,
        Verdict::Incomplete => 2,
        Verdict::Holds => 3,
        Verdict::Vacuous => 4,
    }
}
