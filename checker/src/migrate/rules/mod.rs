//! Finds the verdict on each rule of the new version.
//!
//! A counterexample refutes a rule, also if the new version takes that path in a new database. Otherwise the first of
//! these that applies establishes the rule:
//!
//! 1. The migration cannot affect it.
//! 2. Induction proves it.
//! 3. A search within a bound is complete. For a safety rule this is enough only if the user asks for that bound,
//!    by `--bound` or by `within`.
//! 4. The same two methods succeed with messages and outside systems.
//!
//! An SQL constraint establishes no rule. A command that would break the constraint fails, and a message that sends
//! that command then blocks the later messages of its row.
//!
//! This file lists the *claims*, which are mostly the rules, and concludes from what the methods have found. A claim is
//! *open* until a method gives it a `finding`. A complete search of step 3 gives none: it is only noted as the claim's
//! `passed_search`, and counts at the end if the claim is still open. Its bound is *declared* by the new version, or
//! *small*, which means made up.
//!
//! | module | job |
//! |---|---|
//! | `methods` | the order of the work, and the reasons for it |
//! | `searches`, `search_result` | the searches within bounds, and what one shows about a claim |
//! | `runs` | the search for counterexamples without a bound |
//! | `new_version` | the check of the new version alone |
//! | `timers` | the built-in rule `timers_advance` |

mod methods;
mod new_version;
mod runs;
mod search_result;
mod searches;
mod timers;

use super::MigrateOptions;
use super::bounds::BoundChoice;
use super::claim::{ClaimSubject, MessageNeed, RESETTABLE, RuleClaim};
use super::engine::{MethodObserver, MigrationEngine};
use super::evidence::{ClaimEvidence, Conclusion, RefutingRun};
use super::influence::Cone;
use super::outside::outside_conversions;
use super::premises::RowPremises;
use super::union::Union;
use selvedge_engine::checklist::{Checklist, EntryId};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::rules::rules_of;
use selvedge_spec::ir::Rule;
use selvedge_sql_schema::Migration;
use timers::TimersProof;

/// The cause for a claim on which no further work was spent.
pub(super) const REFUSED_ALREADY: &str = "the migration is refused already";

/// The entries of a checklist that need both versions as one system.
pub(super) struct RuleClaims<'a> {
    /// The service of the new version.
    new: &'a Declaration,
    options: &'a MigrateOptions,
    /// The index of the bound that `--bound` selects, or that applies without it; `None` if no bound is declared.
    default_bound: Option<usize>,
    all: Vec<RuleClaim<'a>>,
    /// The findings about built-in rules, each with its subject. These have an entry only if they are not established.
    built_in_findings: Vec<(String, Conclusion)>,
    /// The problems that [`ClaimSubject::LegalRows`] takes over.
    undecided_rows: String,
    /// The assumptions of the findings about the stored rows. `examine` collects them.
    pub(super) premises: RowPremises,
}

impl<'a> RuleClaims<'a> {
    /// Adds an entry for each rule to the checklist.
    pub(super) fn list(
        new: &'a Declaration,
        options: &'a MigrateOptions,
        checklist: &mut Checklist,
    ) -> Result<Self, CommandError> {
        let system = &new.system;
        let chosen = options.check.bound.as_deref();
        let has_bound = chosen.is_some() || !system.bounds.is_empty();
        let default_bound = if has_bound { Some(new.bound(chosen)?.0) } else { None };
        let mut claims = Self {
            new,
            options,
            default_bound,
            all: Vec::new(),
            built_in_findings: Vec::new(),
            undecided_rows: String::new(),
            premises: RowPremises::default(),
        };
        for rule in &system.as_declared().rules {
            claims.add(checklist.add(format!("rule `{}`", rule.name)), ClaimSubject::Rule(rule));
        }
        if system.entities.iter().any(|entity| entity.is_resettable) {
            claims.add(checklist.add(format!("rule `{RESETTABLE}`")), ClaimSubject::Resettable);
        }

        // A skipped name that belongs to no claim must be that of a built-in rule.
        for name in options.skipped_rules.iter().filter(|name| claims.all.iter().all(|claim| claim.name() != *name)) {
            if rules_of(system.as_declared()).iter().all(|rule| rule.name != *name) {
                return Err(CommandError::usage(format!("--skip-rule {name}: the new declaration has no such rule")));
            }
            claims.built_in_findings.push((format!("rule `{name}`"), skipped()));
        }
        Ok(claims)
    }

    /// Adds the claim that the converted rows are legal, with the problems that the proofs about single rows left open.
    pub(super) fn add_legal_rows(&mut self, entry: EntryId, problems: String) {
        self.undecided_rows = problems;
        self.add(entry, ClaimSubject::LegalRows);
    }

    /// Adds the claim that the triggers of a backfill change nothing that new code writes.
    pub(super) fn add_settled(&mut self, entry: EntryId) {
        self.add(entry, ClaimSubject::Settled);
    }

    fn add(&mut self, entry: EntryId, subject: ClaimSubject<'a>) {
        let mut claim = match subject {
            ClaimSubject::Rule(rule) => self.claim_of_rule(entry, rule),
            _ => RuleClaim::new(entry, subject, self.default_bound, MessageNeed::None),
        };
        if self.options.skipped_rules.iter().any(|name| name == claim.name()) {
            claim.finding = Some(skipped());
        }
        self.all.push(claim);
    }

    /// The claim for a rule. It has a finding from the start if no method needs to look at the rule.
    fn claim_of_rule(&self, entry: EntryId, rule: &'a Rule) -> RuleClaim<'a> {
        let is_outside = self.new.system.outside_rules().any(|it| it.name.text == rule.name.text);
        let message_need = if is_outside { MessageNeed::OutsideItems } else { MessageNeed::None };
        let mut claim = RuleClaim::new(entry, ClaimSubject::Rule(rule), self.default_bound, message_need);

        // A rule that asks only for some run is safe, because a migration keeps all runs of a new database.
        if let Some(evidence) = ClaimEvidence::of_kept_runs(rule) {
            claim.finding = Some(Conclusion::Established(evidence));
            return claim;
        }

        // A rule whose `within` excludes the default bound is searched in its own first bound, unless the user has
        // chosen.
        if self.default_bound.is_some_and(|bound| !rule.is_decided_within(bound)) {
            claim.bound = rule.within.first().copied();
            if self.bound_of_user().is_some() {
                claim.finding = Some(Conclusion::LeftOut { cause: "it names other bounds than `--bound`".to_owned() });
            }
        }
        claim
    }

    /// The index of the bound that `--bound` names, if that option is given.
    fn bound_of_user(&self) -> Option<usize> {
        if self.options.check.bound.is_some() { self.default_bound } else { None }
    }

    /// Records a finding for each claim. Returns true if one is established only within a bound.
    pub(super) fn examine(
        &mut self,
        old: &Declaration,
        steps: &Migration,
        checklist: &mut Checklist,
        observer: MethodObserver<'_>,
    ) -> bool {
        // There are two unions of the versions: that of their services, and one that also has their outside systems.
        // The rules that need messages use the second, because a message can leave the service, and its answer come
        // back.
        let declared = [old.system.as_declared(), self.new.system.as_declared()];
        let conversions = [&steps.conversions[..], &outside_conversions(declared)].concat();
        let with_outside = Union::new(declared, &conversions, self.options).ok();

        match Union::new([&old.system, &self.new.system], &steps.conversions, self.options) {
            Ok(union) => {
                let mut engine = MigrationEngine::new([old, self.new], &union, with_outside.as_ref(), observer);
                self.decide(&mut engine);
                self.add_premises_of_searches(&engine);
            }
            Err(reason) => {
                // No system can hold the rows of both versions, so the claims stay open unless the new version alone
                // refutes them. That check needs no conversions.
                self.all.iter_mut().for_each(|claim| claim.failures.search = Some(reason.clone()));
                let apart = Union::new([&old.system, &self.new.system], &[], self.options).expect("no rows are merged");
                let engine = MigrationEngine::new([old, self.new], &apart, None, observer);
                self.check_new_version(&engine, TimersProof::Missing);
            }
        }

        self.record_findings(checklist)
    }

    /// Returns true if some claim is established only within a bound.
    fn record_findings(&self, checklist: &mut Checklist) -> bool {
        let mut is_bounded = false;
        for claim in &self.all {
            // A search with messages gives its claim a finding, but one without messages leaves it open.
            is_bounded |= self.sufficient_search(claim).is_some() || claim.has_bounded_finding();
            checklist.record(claim.entry, self.conclusion_of(claim).into());
        }
        for (subject, finding) in &self.built_in_findings {
            let entry = checklist.add(subject.clone());
            checklist.record(entry, finding.clone().into());
        }
        is_bounded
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
    fn is_migration_refused(&self) -> bool {
        self.binding_findings().any(|finding| matches!(finding, Conclusion::Refuted { .. }))
    }

    /// Returns true if a rule breaks without any old row.
    pub(super) fn is_new_version_faulty(&self) -> bool {
        self.binding_findings()
            .any(|finding| matches!(finding, Conclusion::Refuted { run: RefutingRun::NewVersionAlone, .. }))
    }

    /// Lets the migration test the stored rows for the assumptions of each search that establishes a claim.
    fn add_premises_of_searches(&mut self, engine: &MigrationEngine<'_>) {
        let searched: Vec<_> = self.all.iter().filter(|claim| self.sufficient_search(claim).is_some()).collect();
        if !searched.is_empty() && !self.is_migration_refused() {
            let cone = cone_of(engine.union, &searched);
            self.premises.add_search(engine, &cone);
        }
    }

    /// The complete search that establishes a claim that has no other finding.
    ///
    /// | claim | a small bound suffices | a declared bound suffices |
    /// |---|---|---|
    /// | the converted rows are legal | never | never |
    /// | liveness | if no bound is declared | always |
    /// | safety, with `within` | never | always |
    /// | other safety, which `wants_proof` | never | with `--bound` |
    fn sufficient_search<'c>(&self, claim: &'c RuleClaim<'_>) -> Option<&'c ClaimEvidence> {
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

        let cause = match claim.subject {
            ClaimSubject::LegalRows => self.undecided_rows.clone(),
            _ => open_reasons(claim).join("; "),
        };
        self.undecided(cause)
    }

    fn undecided(&self, cause: String) -> Conclusion {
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

fn skipped() -> Conclusion {
    Conclusion::LeftOut { cause: "`--skip-rule` names it".to_owned() }
}

/// The columns and inputs on which some claims depend, with those on which the conversion of the rows depends.
fn cone_of<'a>(union: &'a Union<'a>, claims: &[&RuleClaim<'_>]) -> Cone<'a> {
    let mut cone = Cone::new(union);
    claims.iter().for_each(|claim| claim.add_to(&mut cone));
    cone.add_conversions();
    cone.closed()
}
