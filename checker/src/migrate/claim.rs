//! One claim that needs both versions as one system, and what the methods have found out about it.
//!
//! A *claim* is mostly a rule of the new version. It is *open* until it has a finding. Two systems can judge it:
//!
//! - The [phased system](super::phases) has old commands, the *step* that converts the rows, and new commands.
//! - The [mixed system](super::mixed) has both versions at once, with their messages and outside systems.
//!
//! A search has a bound, which is either *declared* by the new version, or *small*, which means made up. A claim is
//! *limited* if `within` or `--bound` names its bounds. Any other needs a proof.

use super::SETTLED;
use super::bound_results::BoundResults;
use super::evidence::{Conclusion, Inheritance};
use super::influence::Cone;
use super::phases::{Phases, Purpose};
use selvedge_report::checklist::EntryId;
use selvedge_report::report::{Report, RuleReport};
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::{Rule, RuleKind, System};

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

impl ClaimSubject<'_> {
    /// The indices of the bounds after `within`; none if some part of the claim has no `within`.
    pub(super) fn within(self, new: &System) -> Vec<usize> {
        match self {
            Self::Rule(rule) => rule.within.clone(),
            Self::Resettable if !new.is_resettable_without_bound() => {
                (0..new.bounds.len()).filter(|bound| self.applies_within(*bound, new)).collect()
            }
            Self::Resettable | Self::LegalRows | Self::Settled => Vec::new(),
        }
    }

    /// Returns true unless `within` excludes the bound at an index.
    pub(super) fn applies_within(self, bound: usize, new: &System) -> bool {
        match self {
            Self::Rule(rule) => rule.is_decided_within(bound),
            Self::Resettable => new.entities.iter().any(|entity| entity.is_resettable_within(bound)),
            Self::LegalRows | Self::Settled => true,
        }
    }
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

/// The reasons why the methods have left a claim open. They decide only what is printed.
#[derive(Default)]
pub(super) struct MethodFailures {
    /// The problems that the proofs about single rows have left open. Only [`ClaimSubject::LegalRows`] has them.
    pub(super) single_rows: Option<String>,
    /// The reason why the rows that the old version leaves may break the claim.
    pub(super) old_version: Option<String>,
    /// The reason why induction failed.
    pub(super) proof: Option<String>,
    /// True if that reason is that Z3 did not answer.
    pub(super) lacks_solver: bool,
    /// The reason why no system can have the rows of both versions.
    pub(super) union: Option<String>,
    /// The reason why the mixed system does not establish the claim.
    pub(super) mixed: Option<String>,
}

/// A claim, and what the methods have found out about it so far.
pub(super) struct RuleClaim<'a> {
    pub(super) entry: EntryId,
    pub(super) subject: ClaimSubject<'a>,
    /// The indices of the bounds to which the claim is limited; none if it needs a proof.
    pub(super) limits: Vec<usize>,
    /// True if the declaration limits the claim, and not only `--bound`.
    pub(super) has_within: bool,
    /// The declared bounds that are searched to their end: the `limits`, or else the first, if there is one.
    pub(super) bounds: Vec<usize>,
    pub(super) message_need: MessageNeed,

    /// The result, once a method has one.
    pub(super) finding: Option<Conclusion>,
    /// The results of the searches. They count only if the claim gets no finding.
    pub(super) searches: BoundResults,
    /// True if an induction has proved the claim, even if only as a lemma.
    pub(super) is_inductive: bool,
    /// True if the check of the old version establishes the claim; `None` before that check.
    pub(super) is_kept_by_old_version: Option<bool>,
    /// True if an offline migration would establish the claim, by a test of the stored rows.
    pub(super) needs_offline: bool,
    pub(super) failures: MethodFailures,
}

impl<'a> RuleClaim<'a> {
    /// An open claim that no method has tried. `chosen` is the index of the bound that `--bound` names.
    pub(super) fn new(entry: EntryId, subject: ClaimSubject<'a>, new: &System, chosen: Option<usize>) -> Self {
        let within = subject.within(new);
        let has_within = !within.is_empty();
        let limits = chosen.map_or(within, |bound| vec![bound]);
        let bounds = if limits.is_empty() { (0..new.bounds.len()).take(1).collect() } else { limits.clone() };
        let is_outside =
            matches!(subject, ClaimSubject::Rule(rule) if new.outside_rules().any(|it| it.name.text == rule.name.text));

        Self {
            entry,
            subject,
            limits,
            has_within,
            bounds,
            message_need: if is_outside { MessageNeed::OutsideItems } else { MessageNeed::None },
            finding: None,
            searches: BoundResults::default(),
            is_inductive: false,
            is_kept_by_old_version: None,
            needs_offline: false,
            failures: MethodFailures::default(),
        }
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

    /// Returns true if the claim is established only within a bound.
    pub(super) fn has_bounded_finding(&self) -> bool {
        matches!(&self.finding, Some(Conclusion::Established(evidence)) if evidence.is_bounded())
    }

    /// Returns true for a claim that the old version lacks, and that only the check of the new version has judged.
    pub(super) fn is_new_and_inherited(&self) -> bool {
        matches!(&self.finding, Some(Conclusion::Established(it)) if it.inheritance() == Some(Inheritance::NewAndUntouched))
    }

    /// The reason why the check of the new version decides the claim, if that check is still to come.
    pub(super) fn awaited_inheritance(&self) -> Option<Inheritance> {
        if let Some(Conclusion::AwaitsCheck(inheritance)) = self.finding { Some(inheritance) } else { None }
    }

    /// Returns true for a claim of safety that `within` does not restrict to some bounds.
    pub(super) fn is_unbounded_safety(&self) -> bool {
        !self.is_liveness() && !self.has_within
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
