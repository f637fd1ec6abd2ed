//! Finds the verdict on each rule of the new version.
//!
//! A counterexample refutes a rule, also if the new version takes that path in a new database. Otherwise the first of
//! these that applies establishes the rule:
//!
//! 1. The migration cannot affect it, and the check of the new version establishes it.
//! 2. Induction proves it.
//! 3. The old version may have broken it, but an offline step tests the stored rows, and the new version keeps it.
//! 4. The user has limited it to some bounds, by `within` or `--bound`, and the search of each is complete.
//! 5. Induction or those searches succeed with messages and outside systems.
//!
//! An SQL constraint establishes no rule. A command that would break the constraint fails, and a message that sends
//! that command then blocks the later messages of its row.
//!
//! This file lists the *claims*, which are mostly the rules. A claim is *open* until a method gives it a `finding`.
//!
//! | module | job |
//! |---|---|
//! | `methods` | the order of the work, and the reasons for it |
//! | `unaffected` | the comparison of the versions |
//! | `phased_proofs` | the induction without messages |
//! | `mended` | the rules that the old version may have broken |
//! | `searches`, `search_reports`, `search_result` | the searches within bounds, and what one shows about a claim |
//! | `runs` | the search for counterexamples without a bound |
//! | `new_version` | the check of the new version alone |
//! | `timers` | the built-in rule `timers_advance` |
//! | `conclusions` | the verdict on each claim, once all methods have run |
//! | `advice` | the options and edits with which an incomplete claim would pass |

mod advice;
mod conclusions;
mod mended;
mod methods;
mod new_version;
mod phased_proofs;
mod runs;
mod search_reports;
mod search_result;
mod searches;
mod timers;
mod unaffected;

use super::MigrateOptions;
use super::claim::{ClaimSubject, RESETTABLE, RuleClaim};
use super::engine::{MethodObserver, MigrationEngine};
use super::evidence::{Conclusion, Inheritance};
use super::influence::Cone;
use super::outside::outside_conversions;
use super::premises::RowPremises;
use super::union::Union;
use selvedge_engine::__private::rules::rules_of;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::checklist::{Checklist, EntryId};
use selvedge_spec::ir::{Entity, RuleKind};
use selvedge_sql_schema::Migration;
use timers::TimersProof;

/// The entries of a checklist that need both versions as one system.
pub(super) struct RuleClaims<'a> {
    /// The service of the new version.
    new: &'a Declaration,
    options: &'a MigrateOptions,
    /// The index of the bound that `--bound` names, if that option is given.
    bound_of_user: Option<usize>,
    all: Vec<RuleClaim<'a>>,
    /// The findings about built-in rules, each with its subject. These have an entry only if they are not established.
    built_in_findings: Vec<(String, Conclusion)>,
    /// The assumptions of the findings about the stored rows.
    premises: RowPremises,
    /// True if `timers_advance` is established only within the bound that `--bound` names.
    has_bounded_timers: bool,
    /// The advice of the check of the new version, if that has left a claim incomplete.
    advice_of_check: Option<String>,
}

/// The results of examining the claims, apart from their entries in the checklist.
#[derive(Default)]
pub(super) struct RuleFindings {
    /// True if some claim is established only within a bound.
    pub(super) is_bounded: bool,
    /// True if a rule breaks without any old row.
    pub(super) is_new_version_faulty: bool,
    pub(super) premises: RowPremises,
    /// The things to do about the claims that are not established.
    pub(super) advice: Vec<String>,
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
        let bound_of_user = if chosen.is_some() { Some(new.bound(chosen)?.0) } else { None };
        let mut claims = Self {
            new,
            options,
            bound_of_user,
            all: Vec::new(),
            built_in_findings: Vec::new(),
            premises: RowPremises::default(),
            has_bounded_timers: false,
            advice_of_check: None,
        };
        for rule in &system.as_declared().rules {
            claims.add(checklist.add(format!("rule `{}`", rule.name)), ClaimSubject::Rule(rule));
        }
        if system.entities.iter().any(Entity::is_resettable) {
            claims.add(checklist.add(format!("rule `{RESETTABLE}`")), ClaimSubject::Resettable);
            claims.leave_out_other_resettables();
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
        let mut claim = self.claim(entry, ClaimSubject::LegalRows);
        claim.failures.single_rows = Some(problems);
        self.all.push(claim);
    }

    /// Adds the claim that the triggers of a backfill change nothing that new code writes.
    pub(super) fn add_settled(&mut self, entry: EntryId) {
        self.add(entry, ClaimSubject::Settled);
    }

    fn add(&mut self, entry: EntryId, subject: ClaimSubject<'a>) {
        self.all.push(self.claim(entry, subject));
    }

    /// Creates a claim. It has a finding from the start if no method across the migration needs to look at it.
    fn claim(&self, entry: EntryId, subject: ClaimSubject<'a>) -> RuleClaim<'a> {
        let mut claim = RuleClaim::new(entry, subject, &self.new.system, self.bound_of_user);
        if self.options.skipped_rules.iter().any(|name| name == claim.name()) {
            claim.finding = Some(skipped());
        } else if self.bound_of_user.is_some_and(|bound| !subject.applies_within(bound, &self.new.system)) {
            claim.finding = Some(in_other_bounds());
        } else if claim.rule().is_some_and(|rule| matches!(rule.kind, RuleKind::Reach | RuleKind::Hazard)) {
            claim.finding = Some(Conclusion::AwaitsCheck(Inheritance::KeptRuns));
        }
        claim
    }

    /// Lists the `resettable` entities that `--bound` leaves out, unless it leaves out the claim about all of them.
    fn leave_out_other_resettables(&mut self) {
        let system = &self.new.system;
        let Some(bound) = self.bound_of_user.filter(|it| ClaimSubject::Resettable.applies_within(*it, system)) else {
            return;
        };
        for entity in system.entities.iter().filter(|it| it.is_resettable() && !it.is_resettable_within(bound)) {
            self.built_in_findings.push((format!("rule `{RESETTABLE}` for `{}`", entity.name), in_other_bounds()));
        }
    }

    /// The indices in `all` of the claims that are wanted.
    fn select(&self, is_wanted: impl Fn(&RuleClaim<'a>) -> bool) -> Vec<usize> {
        (0..self.all.len()).filter(|index| is_wanted(&self.all[*index])).collect()
    }

    /// Records a finding for each claim.
    pub(super) fn examine(
        mut self,
        old: &Declaration,
        steps: &Migration,
        checklist: &mut Checklist,
        observer: MethodObserver<'_>,
    ) -> RuleFindings {
        // A union is one system with the items of both versions. The rules that need messages use one that also has the
        // outside systems, because a message can leave the service, and its answer come back. It is `None` if those
        // cannot be merged; the other rules do not need it.
        let declared = [old.system.as_declared(), self.new.system.as_declared()];
        let all_conversions = [&steps.conversions[..], &outside_conversions(declared)].concat();
        let with_outside = Union::new(declared, &all_conversions, self.options).ok();

        let services = [&*old.system, &*self.new.system];
        match Union::new(services, &steps.conversions, self.options) {
            Ok(of_services) => {
                let mut engine = MigrationEngine::new([old, self.new], &of_services, with_outside.as_ref(), observer);
                self.decide(&mut engine);
                self.add_premises_of_searches(&engine);
            }
            Err(reason) => {
                // No system can hold the rows of both versions, so the claims stay open unless the new version alone
                // refutes them. The engine for that check gets a union without conversions, which keeps the rows apart.
                self.all.iter_mut().for_each(|claim| claim.failures.union = Some(reason.clone()));
                let apart = Union::new(services, &[], self.options).expect("no rows are merged");
                let engine = MigrationEngine::new([old, self.new], &apart, None, observer);
                self.check_new_version(&engine, TimersProof::Missing);
            }
        }

        self.record_findings(checklist);
        RuleFindings {
            advice: self.advice(),
            is_bounded: self.is_bounded(),
            is_new_version_faulty: self.is_new_version_faulty(),
            premises: self.premises,
        }
    }

    /// Lets the migration test the stored rows for the assumptions of each search that establishes a claim. A new claim
    /// that rests on the check alone assumes the same: that the old commands can produce these rows.
    fn add_premises_of_searches(&mut self, engine: &MigrationEngine<'_>) {
        let assumes_reachable_rows =
            |claim: &&RuleClaim<'_>| self.sufficient_search(claim).is_some() || claim.is_new_and_inherited();
        let searched: Vec<_> = self.all.iter().filter(assumes_reachable_rows).collect();
        if !searched.is_empty() && !self.is_migration_refused() {
            let cone = cone_of(engine.union, &searched);
            self.premises.add_search(engine, &cone);
        }
    }
}

fn skipped() -> Conclusion {
    Conclusion::LeftOut { cause: "`--skip-rule` names it".to_owned() }
}

fn in_other_bounds() -> Conclusion {
    Conclusion::LeftOut { cause: "it names other bounds than `--bound`".to_owned() }
}

/// The columns and inputs on which some claims depend, with those on which the conversion of the rows depends.
fn cone_of<'a>(union: &'a Union<'a>, claims: &[&RuleClaim<'_>]) -> Cone<'a> {
    let mut cone = Cone::new(union);
    claims.iter().for_each(|claim| claim.add_reads_to(&mut cone));
    cone.add_conversions();
    cone.closed()
}
