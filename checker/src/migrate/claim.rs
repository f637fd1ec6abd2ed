//! One claim that needs both versions as one system, and what a report says about it.

use super::SETTLED;
use super::bounds::BoundChoice;
use super::engine::Engine;
use super::evidence::{Conclusion, Evidence};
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

#[derive(Clone, Copy)]
pub(super) enum ClaimSubject<'a> {
    Rule(&'a Rule),
    Resettable,
    /// The legality of the converted rows, where the proof about single rows could not decide it.
    LegalRows,
    /// That the triggers of a backfill leave the writes of new code as they are.
    Settled,
}

pub(super) struct RuleClaim<'a> {
    pub(super) entry: EntryId,
    pub(super) subject: ClaimSubject<'a>,
    /// The declared bound in which to search, if there is one.
    pub(super) bound: Option<usize>,
    /// The final result.
    pub(super) finding: Option<Conclusion>,
    /// The widest search that was complete and found nothing.
    pub(super) searched: Option<Evidence>,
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

    pub(super) fn is_restricted(&self) -> bool {
        matches!(self.subject, ClaimSubject::Rule(rule) if !rule.within.is_empty())
    }

    /// Returns true for a claim of safety that is not restricted to some bounds.
    pub(super) fn claims_safety(&self) -> bool {
        self.purpose() == Purpose::Safety && !self.is_restricted()
    }

    /// The reason why a complete search is not enough. A bound that the user has named counts as it is.
    pub(super) fn gap_in(&self, engine: &Engine<'_>, union: &Union<'_>, bound: BoundChoice) -> Option<String> {
        if self.is_restricted() || engine.options.bound.is_some() {
            return None;
        }
        let name = bound.left_out_command(union)?;
        Some(format!("the bound leaves out `{name}`; choose a bound with `--bound`, or with `within` in the rule"))
    }

    /// Returns true for such a claim that is open, and that a phased system has.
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
pub(super) fn read(
    claim: &mut RuleClaim<'_>,
    report: &Report,
    engine: &Engine<'_>,
    bound: BoundChoice,
) -> Result<(), String> {
    let within = bound.describe(engine.union.new);
    let found = claim.violation(report).or_else(|| report.rules.iter().find(|rule| rule.name == claim.name()));
    // A row that cannot return before the step cannot return after it, unless the step fails or changes its state.
    let is_plain = engine.union.conversions.iter().all(|it| it.is_proved_legal && engine.union.keeps_states(it));
    match (found.map(|rule| (rule.verdict, rule)), &report.incomplete) {
        (Some((Verdict::Violated, rule)), _)
            if matches!(claim.subject, ClaimSubject::Resettable) && !is_plain && !has_started(rule) =>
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
        _ if let Some(evidence) = Evidence::of_search(report, claim.name(), bound, engine.union.new) => {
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

pub(super) fn refuted(words: &str, engine: &Engine<'_>, rule: &RuleReport) -> Conclusion {
    let path = engine.describe(rule);
    Conclusion::Refuted {
        example: format!("{words}{}{path}", if path.is_empty() || path.starts_with('\n') { "" } else { ": " }),
    }
}

fn has_started(rule: &RuleReport) -> bool {
    rule.path.iter().flatten().any(|step| step.entity == MIGRATION && step.from == "Converted")
}
