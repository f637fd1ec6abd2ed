//! One claim that needs both versions as one system, and what a report says about it.
//!
//! A *claim* is mostly a rule of the new version. It is *open* until it has a finding. Two systems can judge it:
//!
//! - The [phased system](super::phases) has old commands, the *step* that converts the rows, and new commands.
//! - The [mixed system](super::mixed) has both versions at once, with their messages and outside systems.

use super::SETTLED;
use super::bounds::BoundChoice;
use super::counterexample;
use super::engine::MigrationEngine;
use super::evidence::{ClaimEvidence, Conclusion, RefutingRun};
use super::influence::Cone;
use super::phases::{MIGRATION, Phases, Purpose};
use super::senders::limits_delays;
use super::union::Union;
use selvedge_engine::checklist::EntryId;
use selvedge_engine::report::{Report, RuleReport};
use selvedge_engine::verdict::Verdict;
use selvedge_spec::ir::{Rule, RuleBody, RuleKind};

/// The built-in rule for entities that are `resettable`.
pub(super) const RESETTABLE: &str = "rows_come_back";
const LEGAL_ROWS: &str = "legal rows";

/// The statement of a claim.
#[derive(Clone, Copy)]
pub(super) enum ClaimSubject<'a> {
    Rule(&'a Rule),
    Resettable,
    /// The legality of the converted rows, where the proof about single rows could not decide it.
    LegalRows,
    /// That the triggers of a backfill leave the writes of new code as they are.
    Settled,
}

/// A claim, and what the methods have found out about it so far.
pub(super) struct RuleClaim<'a> {
    pub(super) entry: EntryId,
    pub(super) subject: ClaimSubject<'a>,
    /// The declared bound in which to search, if there is one.
    pub(super) bound: Option<usize>,
    /// The final result.
    pub(super) finding: Option<Conclusion>,
    /// The widest search that was complete and found no violation. [`record_search`] sets it.
    pub(super) passed_search: Option<ClaimEvidence>,
    /// True if an induction has proved the claim, even if only as a lemma.
    pub(super) is_inductive: bool,
    /// The reason why induction did not prove the claim, or why its inherited verdict was withdrawn. Only the report
    /// reads the three failures.
    pub(super) proof_failure: Option<String>,
    /// True for a rule about outside items, which no phased system has.
    pub(super) is_outside: bool,
    /// The name of a command with `from` or `reads` on which the claim depends. `classify` sets it before any method
    /// runs.
    pub(super) sender: Option<String>,
    /// The reason why the mixed system does not establish the claim.
    pub(super) mixed_failure: Option<String>,
    /// The reason why the last search does not count.
    pub(super) search_failure: Option<String>,
}

impl RuleClaim<'_> {
    pub(super) fn name(&self) -> &str {
        match self.subject {
            ClaimSubject::Rule(rule) => rule.name.as_str(),
            ClaimSubject::Resettable => RESETTABLE,
            ClaimSubject::LegalRows => LEGAL_ROWS,
            ClaimSubject::Settled => SETTLED,
        }
    }

    pub(super) fn purpose(&self) -> Purpose {
        match self.subject {
            ClaimSubject::Rule(Rule { kind: RuleKind::Eventually, .. }) | ClaimSubject::Resettable => Purpose::Runs,
            _ => Purpose::Safety,
        }
    }

    pub(super) fn searched_bound(&self) -> Option<BoundChoice> {
        self.passed_search.as_ref()?.bound()
    }

    /// Returns true if the claim is established only within a bound.
    pub(super) fn is_bounded(&self) -> bool {
        matches!(&self.finding, Some(Conclusion::Established(evidence)) if evidence.bound().is_some())
    }

    /// Returns true if the claim is established only as in the old version.
    pub(super) fn is_inherited(&self) -> bool {
        matches!(&self.finding, Some(Conclusion::Established(evidence)) if evidence.is_inherited())
    }

    /// Returns true for a rule with `within`.
    pub(super) fn has_within(&self) -> bool {
        matches!(self.subject, ClaimSubject::Rule(rule) if !rule.within.is_empty())
    }

    /// Returns true for a claim of safety that is not restricted to some bounds.
    pub(super) fn claims_safety(&self) -> bool {
        self.purpose() == Purpose::Safety && !self.has_within()
    }

    /// The reason why a complete search is not enough: its bound leaves out a command. That is accepted only if the
    /// user has named the bound, by `within` or `--bound`.
    pub(super) fn gap_in_bound(
        &self,
        engine: &MigrationEngine<'_>,
        union: &Union<'_>,
        bound: BoundChoice,
    ) -> Option<String> {
        if self.has_within() || engine.options.bound.is_some() {
            return None;
        }
        let name = bound.left_out_command(union)?;
        Some(format!("the bound leaves out `{name}`; choose a bound with `--bound`, or with `within` in the rule"))
    }

    /// Returns true for an open claim of safety that an induction over a phased system can prove.
    pub(super) fn wants_proof(&self) -> bool {
        self.finding.is_none() && self.claims_safety() && !self.is_outside
    }

    /// Returns true if the claim reads outside items, or depends on a command with `from` or `reads`.
    pub(super) fn needs_messages(&self) -> bool {
        self.is_outside || self.sender.is_some()
    }

    /// Returns true if a bounded search is to seek a counterexample.
    ///
    /// Such a search sends no command with `from` or `reads`. A claim that depends on such a command is better served
    /// by the guided search, which delivers messages, unless the claim needs a bound or commands in flight.
    pub(super) fn can_be_searched(&self, union: &Union<'_>) -> bool {
        let reads_basis =
            matches!(self.subject, ClaimSubject::Rule(Rule { body: RuleBody::Step(step), .. }) if step.reads_basis());
        let has_real_paths = self.purpose() == Purpose::Safety && !limits_delays(union);
        let is_useful = self.sender.is_none() || has_real_paths && (self.has_within() || reads_basis);
        self.finding.is_none() && !self.is_outside && is_useful
    }

    /// The words with which a counterexample begins.
    pub(super) fn violation_words(&self) -> &'static str {
        if matches!(self.subject, ClaimSubject::LegalRows) { "the step fails on an illegal row" } else { "violated" }
    }

    /// Adds what the claim reads to a cone.
    pub(super) fn add_to(&self, cone: &mut Cone<'_>) {
        match self.subject {
            ClaimSubject::Rule(rule) => cone.add_rule(rule),
            ClaimSubject::Resettable | ClaimSubject::LegalRows | ClaimSubject::Settled => cone.add_everything(),
        }
    }

    /// The result in a report that violates the claim. A rule about one command has copies for the old command.
    pub(super) fn violation<'r>(&self, report: &'r Report) -> Option<&'r RuleReport> {
        report.rules.iter().find(|rule| rule.name == self.name() && rule.verdict == Verdict::Violated)
    }

    /// The claim as a rule of a phased system; `None` if it needs no rule there.
    pub(super) fn phased(&self, phases: &Phases<'_>) -> Option<Rule> {
        match self.subject {
            ClaimSubject::Rule(rule) => Some(phases.rule(rule)),
            ClaimSubject::Resettable => None,
            ClaimSubject::LegalRows => Some(phases.legal_rows(LEGAL_ROWS)),
            ClaimSubject::Settled => phases.settled(SETTLED),
        }
    }
}

/// Takes the result for a claim from a report. Fails with the reason if the report does not decide it.
pub(super) fn record_search(
    claim: &mut RuleClaim<'_>,
    report: &Report,
    engine: &MigrationEngine<'_>,
    bound: BoundChoice,
) -> Result<(), String> {
    let within = bound.describe(engine.union.new);
    if let Some(violation) = claim.violation(report) {
        if let Some(reason) = doubt_about_violation(claim, violation, engine.union, bound) {
            return Err(reason);
        }
        claim.finding = Some(refuted(&format!("{} within {within}", claim.violation_words()), engine, violation));
        return Ok(());
    }

    // The search never sent the command on which this claim depends, so it is no evidence. The claim stays open.
    if claim.sender.is_some() {
        return Ok(());
    }
    if let Some(reason) = &report.incomplete {
        return Err(format!("the search within {within} is incomplete: {reason}"));
    }
    let Some(evidence) = ClaimEvidence::of_search(report, claim.name(), bound, engine.union.new) else {
        return Err(format!("its premise never holds within {within}"));
    };
    if let Some(reason) = claim.gap_in_bound(engine, engine.union, bound) {
        return Err(reason);
    }

    // A declared bound counts for more than any small one.
    if !matches!(claim.searched_bound(), Some(BoundChoice::Declared(_))) {
        claim.passed_search = Some(evidence);
    }
    Ok(())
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

    if claim.has_within() && matches!(bound, BoundChoice::Declared(it) if union.new.end_of_runs(it).is_some()) {
        let within = bound.describe(union.new);
        return Some(format!("it fails within {within}, but the runs of a migration go on beyond `until`"));
    }
    None
}

/// The conclusion from a counterexample of a phased system. Its text begins with `words`.
pub(super) fn refuted(words: &str, engine: &MigrationEngine<'_>, rule: &RuleReport) -> Conclusion {
    Conclusion::Refuted { example: example_text(words, engine, rule), run: RefutingRun::AcrossMigration }
}

/// The conclusion from a counterexample in the check of the new version.
pub(super) fn refuted_alone(engine: &MigrationEngine<'_>, rule: &RuleReport) -> Conclusion {
    let example = example_text("violated by the new version alone", engine, rule);
    Conclusion::Refuted { example, run: RefutingRun::NewVersionAlone }
}

fn example_text(words: &str, engine: &MigrationEngine<'_>, rule: &RuleReport) -> String {
    let path = counterexample::describe(engine.union, rule);
    let separator = if path.is_empty() || path.starts_with('\n') { "" } else { ": " };
    format!("{words}{separator}{path}")
}

/// Returns true if a counterexample gets past the conversion of the rows.
fn passes_conversion(rule: &RuleReport) -> bool {
    rule.path.iter().flatten().any(|step| step.entity == MIGRATION && step.from == "Converted")
}
