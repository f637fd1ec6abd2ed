//! One claim that needs both versions as one system, and what a report says about it.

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

/// What a claim states.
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
    /// The widest search that was complete and found nothing.
    pub(super) searched: Option<ClaimEvidence>,
    /// True if the last search visited all worlds of its bound.
    pub(super) is_search_complete: bool,
    /// True if an induction has proved the claim, even if only as a lemma.
    pub(super) is_inductive: bool,
    /// The reason why induction did not prove the claim.
    pub(super) doubt: Option<String>,
    /// True for a rule about outside items, which no phased system has.
    pub(super) is_outside: bool,
    /// A command with `from` or `reads` on which the claim depends.
    pub(super) sender: Option<String>,
    /// The reason why the mixed system does not establish the claim.
    pub(super) message_doubt: Option<String>,
    /// The reason why the last search does not count.
    pub(super) obstacle: Option<String>,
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
        self.searched.as_ref()?.bound()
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
    pub(super) fn is_restricted(&self) -> bool {
        matches!(self.subject, ClaimSubject::Rule(rule) if !rule.within.is_empty())
    }

    /// Returns true for a claim of safety that is not restricted to some bounds.
    pub(super) fn claims_safety(&self) -> bool {
        self.purpose() == Purpose::Safety && !self.is_restricted()
    }

    /// The reason why a complete search is not enough. A bound that the user has named counts as it is.
    pub(super) fn gap_in(&self, engine: &MigrationEngine<'_>, union: &Union<'_>, bound: BoundChoice) -> Option<String> {
        if self.is_restricted() || engine.options.bound.is_some() {
            return None;
        }
        let name = bound.left_out_command(union)?;
        Some(format!("the bound leaves out `{name}`; choose a bound with `--bound`, or with `within` in the rule"))
    }

    /// Returns true for an open claim of safety that an induction over a phased system can prove.
    pub(super) fn wants_proof(&self) -> bool {
        self.finding.is_none() && self.claims_safety() && !self.is_outside
    }

    pub(super) fn needs_messages(&self) -> bool {
        self.is_outside || self.sender.is_some()
    }

    /// Returns true if a bounded search is to seek a counterexample. It sends no command that has a sender, so a claim that
    /// depends on one is left to the runs, unless it needs a bound or late commands.
    pub(super) fn can_be_searched(&self, union: &Union<'_>) -> bool {
        let reads_basis =
            matches!(self.subject, ClaimSubject::Rule(Rule { body: RuleBody::Step(step), .. }) if step.reads_basis());
        let has_real_paths = self.purpose() == Purpose::Safety && !limits_delays(union);
        let is_useful = self.sender.is_none() || has_real_paths && (self.is_restricted() || reads_basis);
        self.finding.is_none() && !self.is_outside && is_useful
    }

    /// The words with which a counterexample begins.
    pub(super) fn failure(&self) -> &'static str {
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
    let found = claim.violation(report).or_else(|| report.rules.iter().find(|rule| rule.name == claim.name()));
    // A row that cannot return before the step cannot return after it, unless the step fails or changes its state.
    let keeps_all_states =
        engine.union.conversions.iter().all(|it| it.is_proved_legal && engine.union.keeps_states(it));
    match (found.map(|rule| (rule.verdict, rule)), &report.incomplete) {
        (Some((Verdict::Violated, rule)), _)
            if matches!(claim.subject, ClaimSubject::Resettable) && !keeps_all_states && !has_started(rule) =>
        {
            return Err("an old row cannot return to its initial state, unless the step converts it".to_owned());
        }
        (Some((Verdict::Violated, _)), _)
            if claim.is_restricted()
                && matches!(bound, BoundChoice::Declared(it) if engine.union.new.end_of_runs(it).is_some()) =>
        {
            return Err(format!("it fails within {within}, but the runs of a migration go on beyond `until`"));
        }
        (Some((Verdict::Violated, rule)), _) => {
            claim.finding = Some(refuted(&format!("{} within {within}", claim.failure()), engine, rule));
        }
        _ if claim.sender.is_some() => {}
        (_, Some(reason)) => return Err(format!("the search within {within} is incomplete: {reason}")),
        _ if let Some(evidence) = ClaimEvidence::of_search(report, claim.name(), bound, engine.union.new) => {
            if let Some(reason) = claim.gap_in(engine, engine.union, bound) {
                return Err(reason);
            }
            // A declared bound counts for more than any small one.
            if !matches!(claim.searched_bound(), Some(BoundChoice::Declared(_))) {
                claim.searched = Some(evidence);
            }
        }
        _ => return Err(format!("its premise never holds within {within}")),
    }
    Ok(())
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
fn has_started(rule: &RuleReport) -> bool {
    rule.path.iter().flatten().any(|step| step.entity == MIGRATION && step.from == "Converted")
}
