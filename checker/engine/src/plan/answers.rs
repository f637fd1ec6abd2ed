//! Writes the answer for each rule into the main report.
//!
//! The *main* report is that on the chosen bound, or else that of the methods without a bound. The *answer* for a rule
//! is the result that `obligations.rs` chooses among those of all methods. For example, a counterexample from a random
//! run replaces "holds" from the bound. The *scope* of an answer says how far it reaches.

use super::claims::bounds_named_by;
use super::obligations::{MethodResult, Source, answer_for_all_worlds, answer_for_bounds};
use super::run::PlanRun;
use super::sources::find;
use crate::report::{Extent, FoundHazard, Report, RuleReport, UnboundedReport, VerdictScope};
use crate::rules::{Kind, RuleInfo, rules_of};
use crate::verdict::Verdict;

impl PlanRun<'_> {
    /// Returns the main report with the answers of all methods. Nothing may have been added to `main` yet.
    pub(super) fn with_answers(&self, main: Report) -> Report {
        let answers = self.new_answers(&main);

        let mut report = main;
        let is_on_bound = Source::of_main(&report) == Source::MainBound;
        if is_on_bound {
            // A report keeps its scopes, notes and invariants in the part `unbounded`. One on a bound has none, so it
            // takes the notes and the invariants from the first *attempt*, which is one pass of the methods without a
            // bound. That attempt has the assumptions of the chosen bound.
            let beyond = self.reports.attempts.first().and_then(|first| first.report.unbounded.clone());
            report.unbounded = Some(UnboundedReport { scopes: Vec::new(), ..beyond.unwrap_or_default() });
        }

        for answer in answers {
            if let Some(bound) = self.bound_left_by(&answer) {
                self.advise_on_bound(&mut report, &answer.result, bound);
            }
            set_rule(&mut report, answer.result.into_owned(), answer.scope);
        }
        report
    }

    /// Lists the answers that come from another method, or that add a scope to the main report.
    fn new_answers(&self, main: &Report) -> Vec<MethodResult<'static>> {
        let mut answers = Vec::new();
        for rule in rules_of(&main.declaration.lowered) {
            let Some(answer) = self.answer(main, &rule) else { continue };
            let is_new = match answer.source {
                // The answer comes from another report.
                Source::DeclaredBounds | Source::BeyondBounds => true,
                // It comes from the main report, which is on a bound, and so has the verdict but no scope.
                Source::MainBound => states_scope(&answer),
                // It comes from the main report, which is on the methods without a bound, and so has both.
                Source::MainAttempt => false,
            };
            if is_new {
                answers.push(answer.into_owned());
            }
        }
        answers
    }

    fn answer<'r>(&'r self, main: &'r Report, rule: &RuleInfo) -> Option<MethodResult<'r>> {
        let system = &self.declaration.lowered;
        let mut named = bounds_named_by(system, &rule.name);
        if named.is_empty() {
            return answer_for_all_worlds(main, &self.reports, rule);
        }

        named.retain(|bound| self.bounds.contains(bound));
        let names: Vec<_> = named.iter().map(|bound| system.bounds[*bound].name.as_str()).collect();
        if names.is_empty() { None } else { answer_for_bounds(&self.reports, rule, &names) }
    }

    /// Returns the name of the chosen bound if an answer is a counterexample that leaves it, to a rule without `within`.
    ///
    /// A path is known to leave that bound if another method has found it, although the search of the bound was complete.
    fn bound_left_by(&self, answer: &MethodResult<'_>) -> Option<&str> {
        let chosen = self.reports.chosen.as_ref()?;
        let leaves_bound = !answer.source.is_main() && answer.is_counterexample() && chosen.incomplete.is_none();
        if leaves_bound && bounds_named_by(&self.declaration.lowered, &answer.result.name).is_empty() {
            Some(chosen.bound.word())
        } else {
            None
        }
    }

    /// Adds a note on how to restrict a rule to a bound.
    fn advise_on_bound(&self, report: &mut Report, rule: &RuleReport, bound: &str) {
        let remedy = format!("write `within {bound}` after the rule's name, or use `--bound {bound}`");
        note(report, format!("A path leaves the bound `{bound}`. To claim only that bound, {remedy}."));

        let mut declared = self.declaration.system.rules.iter();
        if declared.any(|it| it.name.text == rule.name && it.row_constraint().is_some()) {
            note(report, format!("With `within`, the SQL schema has no constraint for `{}`.", rule.name));
        }
    }
}

/// Returns true if the report prints the scope of a result: for a proof, and for a declared claim that holds. For other
/// results it prints the number of worlds.
fn states_scope(MethodResult { result, scope, .. }: &MethodResult<'_>) -> bool {
    let is_declared_claim = result.kind != Kind::Builtin && !result.kind.is_search();
    scope.extent == Extent::Unbounded || result.verdict == Verdict::Holds && is_declared_claim
}

/// Replaces the verdict and the scope of a rule, or adds them in the order of the rules.
pub(super) fn set_rule(report: &mut Report, rule: RuleReport, scope: VerdictScope) {
    let scopes = &mut report.unbounded.get_or_insert_default().scopes;
    scopes.retain(|(name, _)| *name != rule.name);
    scopes.push((rule.name.clone(), scope));
    report.not_applicable.retain(|name| *name != rule.name);

    report.findings.retain(|hazard| hazard.name != rule.name);
    if rule.kind == Kind::Hazard && rule.verdict == Verdict::Holds {
        let earlier = report.declaration.lowered.rules.iter().take_while(|other| other.name.text != rule.name);
        let position = earlier.filter(|other| report.findings.iter().any(|it| it.name == other.name.text)).count();
        report.findings.insert(position, FoundHazard::of(&rule));
    }

    if let Some(known) = report.rules.iter_mut().find(|known| known.name == rule.name) {
        *known = rule;
    } else {
        let earlier = rules_of(&report.declaration.lowered).into_iter().take_while(|info| info.name != rule.name);
        let position = earlier.filter(|info| find(report, &info.name).is_some()).count();
        report.rules.insert(position, rule);
    }
}

/// Adds a remark on the whole check, once.
pub(super) fn note(report: &mut Report, text: String) {
    let notes = &mut report.unbounded.get_or_insert_default().notes;
    if !notes.contains(&text) {
        notes.push(text);
    }
}
