//! Draws the conclusion for each claim from what the methods have found.
//!
//! A *claim* is mostly a rule of the new version. It is *open* until a method gives it a `finding`. A complete search
//! without messages gives none: it is only noted as the claim's `passed_search`, and may count here if the claim is
//! still open. Its bound is *declared* by the new version, or *small*, which means made up.

use super::{REFUSED_ALREADY, RuleClaims};
use crate::migrate::bounds::BoundChoice;
use crate::migrate::claim::{ClaimSubject, MessageNeed, RuleClaim};
use crate::migrate::evidence::{ClaimEvidence, Conclusion, RefutingRun};
use selvedge_engine::checklist::Checklist;

impl RuleClaims<'_> {
    /// Returns true if some claim is established only within a bound.
    pub(super) fn is_bounded(&self) -> bool {
        // A search with messages gives its claim a finding, but one without messages leaves it open.
        self.all.iter().any(|claim| self.sufficient_search(claim).is_some() || claim.has_bounded_finding())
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
        // An accepted refutation is reported as if the claim were undecided, which `--unproved` makes `LeftOut`.
        if self.accepts_refutation(claim) {
            return self.without_verdict(claim);
        }
        if let Some(finding) = &claim.finding {
            return finding.clone();
        }
        match self.sufficient_search(claim) {
            Some(evidence) => Conclusion::Established(evidence.clone()),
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

    /// The complete search that establishes a claim that has no other finding.
    ///
    /// | claim | a small bound suffices | a declared bound suffices |
    /// |---|---|---|
    /// | the converted rows are legal | never | never |
    /// | liveness | if no bound is declared | always |
    /// | safety, with `within` | never | always |
    /// | other safety, which `wants_proof` | never | with `--bound` |
    pub(super) fn sufficient_search<'c>(&self, claim: &'c RuleClaim<'_>) -> Option<&'c ClaimEvidence> {
        if !claim.is_open() {
            return None;
        }

        let suffices = match (claim.subject, claim.searched_bound()?) {
            // The stored rows can have values that no bound has.
            (ClaimSubject::LegalRows, _) => false,
            // A small bound is made up. But induction proves no liveness, so without a declared bound there is no
            // better evidence for that.
            (_, BoundChoice::Small(_)) => !claim.has_declared_bound() && claim.is_liveness(),
            // Where a proof is possible, only the user can settle for a bound.
            (_, BoundChoice::Declared(_)) => !claim.wants_proof() || self.bound_of_user().is_some(),
        };
        if suffices { claim.passed_search() } else { None }
    }

    /// The conclusion for a claim that is open or whose refutation is accepted, with the reasons.
    fn without_verdict(&self, claim: &RuleClaim<'_>) -> Conclusion {
        if claim.needs_messages() && self.is_migration_refused() {
            return Conclusion::NotExamined { cause: REFUSED_ALREADY.to_owned() };
        }

        // Only the claim that the converted rows are legal has `single_rows`: the problems that the proofs about one
        // row have left open. They replace the reasons of all other methods.
        let cause = match &claim.failures.single_rows {
            Some(problems) => problems.clone(),
            None => open_reasons(claim).join("; "),
        };
        self.undecided(cause)
    }

    pub(super) fn undecided(&self, cause: String) -> Conclusion {
        if self.options.unproved { Conclusion::LeftOut { cause } } else { Conclusion::NotExamined { cause } }
    }
}

/// Says how far each method got with an open claim.
fn open_reasons(claim: &RuleClaim<'_>) -> Vec<String> {
    let mut reasons = Vec::new();
    reasons.extend(claim.passed_search().map(|evidence| format!("it {}", evidence.scope())));
    reasons.extend(claim.failures.proof.clone());

    // Small bounds grow until a search is incomplete. That failure is expected if a smaller search has passed.
    let holds_in_small_bound = !claim.has_declared_bound() && claim.passed_search().is_some();
    if let Some(failure) = &claim.failures.search
        && !holds_in_small_bound
        && !reasons.contains(failure)
    {
        reasons.push(failure.clone());
    }

    reasons.extend(reason_about_messages(claim));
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
        MessageNeed::Sender(name) => {
            Some(format!("it depends on `{name}`, whose messages and reads were not followed for this rule"))
        }
        MessageNeed::OutsideItems => {
            Some("it is about outside items, and the migration changes something that it depends on".to_owned())
        }
    }
}
