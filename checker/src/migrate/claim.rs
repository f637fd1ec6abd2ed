//! One claim that needs both versions as one system, and what the methods have found out about it.
//!
//! A *claim* is mostly a rule of the new version. It is *open* until it has a finding. Two systems can judge it:
//!
//! - The [phased system](super::phases) has old commands, the *step* that converts the rows, and new commands.
//! - The [mixed system](super::mixed) has both versions at once, with their messages and outside systems.
//!
//! A search has a bound, which is either *declared* by the new version, or *small*, which means made up. A claim that
//! the migration cannot affect is *inherited*: it is taken to hold if it did in the old version.

use super::SETTLED;
use super::bounds::BoundChoice;
use super::evidence::{ClaimEvidence, Conclusion};
use super::influence::Cone;
use super::phases::{Phases, Purpose};
use super::union::Union;
use selvedge_engine::checklist::EntryId;
use selvedge_engine::report::{Report, RuleReport};
use selvedge_engine::verdict::Verdict;
use selvedge_spec::ir::{Rule, RuleKind};

/// The built-in rule for entities that are `resettable`.
pub(super) const RESETTABLE: &str = "rows_come_back";
const LEGAL_ROWS: &str = "legal rows";

/// The statement of a claim.
#[derive(Clone, Copy)]
pub(super) enum ClaimSubject<'a> {
    Rule(&'a Rule),
    /// That the rows of `resettable` entities can return to their initial state.
    Resettable,
    /// The legality of the converted rows, where the proof about single rows could not decide it.
    LegalRows,
    /// That the triggers of a backfill leave the writes of new code as they are.
    Settled,
}

/// The part of a claim that the phased system, which has no messages, cannot follow.
#[derive(PartialEq, Eq)]
pub(super) enum MessageNeed {
    None,
    /// The claim depends on the command with this name, which has `from` or `reads`.
    Sender(String),
    /// The claim is a rule about outside items, which the phased system lacks.
    OutsideItems,
}

/// The reasons why the methods have left a claim open. They are only printed, and decide nothing.
#[derive(Default)]
pub(super) struct MethodFailures {
    /// The problems that the proofs about single rows have left open. Only [`ClaimSubject::LegalRows`] has them.
    pub(super) single_rows: Option<String>,
    /// The reason why induction failed, or why an inherited verdict was withdrawn.
    pub(super) proof: Option<String>,
    /// The reason why the last search does not count.
    pub(super) search: Option<String>,
    /// The reason why the mixed system does not establish the claim.
    pub(super) mixed: Option<String>,
}

/// A claim, and what the methods have found out about it so far.
pub(super) struct RuleClaim<'a> {
    pub(super) entry: EntryId,
    pub(super) subject: ClaimSubject<'a>,
    /// The index of the declared bound in which to search; `None` if the new version declares none.
    pub(super) bound: Option<usize>,
    pub(super) message_need: MessageNeed,

    /// The result, once a method has one.
    pub(super) finding: Option<Conclusion>,
    /// The widest search that was complete and found no violation. It counts only if the claim gets no finding.
    passed_search: Option<ClaimEvidence>,
    /// True if an induction has proved the claim, even if only as a lemma.
    pub(super) is_inductive: bool,
    pub(super) failures: MethodFailures,
}

impl<'a> RuleClaim<'a> {
    /// An open claim that no method has tried.
    pub(super) fn new(
        entry: EntryId,
        subject: ClaimSubject<'a>,
        bound: Option<usize>,
        message_need: MessageNeed,
    ) -> Self {
        let failures = MethodFailures::default();
        Self { entry, subject, bound, message_need, finding: None, passed_search: None, is_inductive: false, failures }
    }

    pub(super) fn name(&self) -> &str {
        match self.subject {
            ClaimSubject::Rule(rule) => rule.name.as_str(),
            ClaimSubject::Resettable => RESETTABLE,
            ClaimSubject::LegalRows => LEGAL_ROWS,
            ClaimSubject::Settled => SETTLED,
        }
    }

    /// The rule of the new version, if the claim is one.
    pub(super) fn rule(&self) -> Option<&'a Rule> {
        if let ClaimSubject::Rule(rule) = self.subject { Some(rule) } else { None }
    }

    pub(super) fn has_declared_bound(&self) -> bool {
        self.bound.is_some()
    }

    pub(super) fn is_open(&self) -> bool {
        self.finding.is_none()
    }

    /// Returns true for a claim that something happens eventually. All others are claims of safety.
    pub(super) fn is_liveness(&self) -> bool {
        matches!(self.subject, ClaimSubject::Rule(Rule { kind: RuleKind::Eventually, .. }) | ClaimSubject::Resettable)
    }

    /// The kind of phased system in which a search judges the claim.
    pub(super) fn purpose(&self) -> Purpose {
        if self.is_liveness() { Purpose::Runs } else { Purpose::Safety }
    }

    pub(super) fn passed_search(&self) -> Option<&ClaimEvidence> {
        self.passed_search.as_ref()
    }

    /// Notes a complete search without a violation. A declared bound counts for more than any small one, and stays.
    pub(super) fn add_passed_search(&mut self, evidence: ClaimEvidence) {
        if !matches!(self.searched_bound(), Some(BoundChoice::Declared(_))) {
            self.passed_search = Some(evidence);
        }
    }

    /// The bound of the passed search.
    pub(super) fn searched_bound(&self) -> Option<BoundChoice> {
        self.passed_search.as_ref()?.bound()
    }

    /// Returns true if the claim is established only within a bound.
    pub(super) fn has_bounded_finding(&self) -> bool {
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

    /// Returns true for a claim of safety that `within` does not restrict to some bounds.
    pub(super) fn is_unbounded_safety(&self) -> bool {
        !self.is_liveness() && !self.has_within()
    }

    /// The reason why a complete search is not enough: its bound leaves out a command. That is accepted only if the
    /// user has named the bound, by `within` or `--bound`.
    pub(super) fn gap_in_bound(&self, union: &Union<'_>, bound: BoundChoice) -> Option<String> {
        if self.has_within() || union.options.check.bound.is_some() {
            return None;
        }
        let name = bound.left_out_command(union)?;
        Some(format!("the bound leaves out `{name}`; choose a bound with `--bound`, or with `within` in the rule"))
    }

    /// Returns true for an open claim that an induction over the phased system can prove.
    pub(super) fn wants_proof(&self) -> bool {
        self.is_open() && self.is_unbounded_safety() && !self.is_outside()
    }

    pub(super) fn needs_messages(&self) -> bool {
        self.message_need != MessageNeed::None
    }

    pub(super) fn has_sender(&self) -> bool {
        matches!(self.message_need, MessageNeed::Sender(_))
    }

    pub(super) fn is_outside(&self) -> bool {
        self.message_need == MessageNeed::OutsideItems
    }

    /// The words with which a counterexample begins.
    pub(super) fn violation_words(&self) -> &'static str {
        if matches!(self.subject, ClaimSubject::LegalRows) { "the step fails on an illegal row" } else { "violated" }
    }

    /// Adds what the claim reads to a *cone*, the set of columns on which something depends.
    pub(super) fn add_reads_to(&self, cone: &mut Cone<'_>) {
        match self.subject {
            ClaimSubject::Rule(rule) => cone.add_rule(rule),
            ClaimSubject::Resettable | ClaimSubject::LegalRows | ClaimSubject::Settled => cone.add_everything(),
        }
    }

    /// Finds a violation of the claim in a report.
    ///
    /// The report can have several rules with the claim's name: a rule about the new `Pay` is copied, under the same
    /// name, for each outcome of the old `Pay`. The claim is violated if any of them is.
    pub(super) fn violation<'r>(&self, report: &'r Report) -> Option<&'r RuleReport> {
        report.rules.iter().find(|rule| rule.name == self.name() && rule.verdict == Verdict::Violated)
    }

    /// The claim as a rule of a phased system. `None` if the engine checks it as a built-in rule (`Resettable`), or
    /// if nothing is left to check (`Settled`).
    pub(super) fn as_phased_rule(&self, phases: &Phases<'_>) -> Option<Rule> {
        match self.subject {
            ClaimSubject::Rule(rule) => Some(phases.rule(rule)),
            ClaimSubject::Resettable => None,
            ClaimSubject::LegalRows => Some(phases.legal_rows(LEGAL_ROWS)),
            ClaimSubject::Settled => phases.settled(SETTLED),
        }
    }
}
