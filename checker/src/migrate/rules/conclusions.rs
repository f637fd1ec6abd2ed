//! Draws the conclusion for each claim from what the methods have found.
//!
//! A *claim* is mostly a rule of the new version. It is *open* until a method gives it a `finding`. A search without
//! messages gives none: it only adds to the claim's `searches`, which may count here if the claim is still open.

use super::RuleClaims;
use crate::migrate::claim::{ClaimSubject, MessageNeed, RuleClaim};
use crate::migrate::evidence::{ClaimEvidence, Conclusion, REFUSED_ALREADY, RefutingRun};
use selvedge_report::checklist::Checklist;
use selvedge_spec::ir::System;

impl RuleClaims<'_> {
    /// Returns true if some claim is established only within a bound.
    pub(super) fn is_bounded(&self) -> bool {
        // A search with messages gives its claim a finding, but one without messages leaves it open.
        let is_bounded = |claim| self.sufficient_search(claim).is_some() || claim.has_bounded_finding();
        self.has_bounded_timers || self.all.iter().any(is_bounded)
    }

    pub(super) fn record_findings(&self, checklist: &mut Checklist) {
        for claim in &self.all {
            checklist.record(claim.entry, self.conclusion_of(claim).into());
        }
        for (subject, finding) in &self.built_in_findings {
            let entry = checklist.add(subject.clone());
            checklist.record(entry, finding.clone().into());
        }
    }

    /// The conclusion for a claim after all methods have run.
    fn conclusion_of(&self, claim: &RuleClaim<'_>) -> Conclusion {
        // An accepted refutation is reported as if the claim were incomplete, which `--unproved` makes `LeftOut`.
        if self.accepts_refutation(claim) {
            return self.without_verdict(claim);
        }
        if let Some(finding) = &claim.finding {
            return finding.clone();
        }
        match self.sufficient_search(claim) {
            Some(evidence) => Conclusion::Established(evidence),
            None => self.without_verdict(claim),
        }
    }

    /// Returns true if a claim is refuted, and the user expects that. `--unproved` accepts rows that can be illegal,
    /// because the SQL of the migration fails on such a row. Nothing would stop a run that breaks a rule.
    fn accepts_refutation(&self, claim: &RuleClaim<'_>) -> bool {
        self.options.unproved
            && matches!((claim.subject, &claim.finding), (ClaimSubject::LegalRows, Some(Conclusion::Refuted { .. })))
    }

    /// The findings so far, without the refutations that the user expects.
    fn binding_findings(&self) -> impl Iterator<Item = &Conclusion> {
        let binding = self.all.iter().filter(|claim| !self.accepts_refutation(claim));
        binding.flat_map(|claim| &claim.finding).chain(self.built_in_findings.iter().map(|(_, finding)| finding))
    }

    /// Returns true if a counterexample has refused the migration, whatever further methods would find.
    pub(super) fn is_migration_refused(&self) -> bool {
        self.binding_findings().any(|finding| matches!(finding, Conclusion::Refuted { .. }))
    }

    /// Returns true if a rule breaks without any old row.
    pub(super) fn is_new_version_faulty(&self) -> bool {
        self.binding_findings()
            .any(|finding| matches!(finding, Conclusion::Refuted { run: RefutingRun::NewVersionAlone, .. }))
    }

    /// The searches that establish a claim that has no other finding.
    pub(super) fn sufficient_search(&self, claim: &RuleClaim<'_>) -> Option<ClaimEvidence> {
        // The stored rows can have values that no bound has.
        if !claim.is_open() || matches!(claim.subject, ClaimSubject::LegalRows) {
            return None;
        }
        ClaimEvidence::of_searches(&claim.searches, &claim.limits, &self.new.system)
    }

    /// The conclusion for a claim that is open or whose refutation is accepted, with the reasons.
    fn without_verdict(&self, claim: &RuleClaim<'_>) -> Conclusion {
        if claim.needs_messages() && self.is_migration_refused() {
            return Conclusion::Incomplete { cause: REFUSED_ALREADY.to_owned() };
        }

        // Only the claim that the converted rows are legal has `single_rows`: the problems that the proofs about one
        // row have left open. They replace the reasons of all other methods.
        let cause = match &claim.failures.single_rows {
            Some(problems) => problems.clone(),
            None => open_reasons(claim, &self.new.system).join("; "),
        };
        self.incomplete(cause)
    }

    /// The conclusion for a claim that is neither established nor refuted, which only `--unproved` accepts.
    pub(super) fn incomplete(&self, cause: String) -> Conclusion {
        if self.options.unproved { Conclusion::LeftOut { cause } } else { Conclusion::Incomplete { cause } }
    }
}

/// Says how far each method got with an open claim.
fn open_reasons(claim: &RuleClaim<'_>, new: &System) -> Vec<String> {
    let failures = &claim.failures;
    // If the old version is to blame, the failures of the other methods only follow from that.
    if let Some(reason) = &failures.old_version {
        return vec![reason.clone()];
    }

    let mut reasons = claim.searches.describe(&claim.bounds, new);
    if claim.is_liveness() && claim.limits.is_empty() {
        reasons.push("nothing proves it across a migration that affects it".to_owned());
    }
    reasons
        .extend([failures.proof.clone(), failures.union.clone(), reason_about_messages(claim)].into_iter().flatten());
    reasons.dedup();
    reasons
}

/// Says why the methods with messages have not established a claim, if it needs them.
fn reason_about_messages(claim: &RuleClaim<'_>) -> Option<String> {
    // The *mixed* system has the messages and the commands of both versions. If it was tried, its failure says most.
    if let Some(failure) = &claim.failures.mixed {
        return Some(failure.clone());
    }
    match &claim.message_need {
        MessageNeed::None => None,
        // Only a search with messages has results for such a claim, and they speak for themselves.
        _ if !claim.searches.is_empty() => None,
        MessageNeed::Sender(name) => {
            Some(format!("it depends on `{name}`, whose messages and reads were not followed for this rule"))
        }
        MessageNeed::OutsideItems => {
            Some("it is about outside items, and the migration changes something that it depends on".to_owned())
        }
    }
}
