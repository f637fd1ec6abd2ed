//! Finds the verdict on each rule of the new version.
//!
//! A path refutes a rule, also one that the new version takes in a new database. Without one, the first of these that applies establishes it:
//!
//! 1. The migration cannot affect it.
//! 2. Induction proves it.
//! 3. A search within a bound is complete. For a safety rule this is enough only if the user asks for that bound,
//!    by `--bound` or by `within`.
//! 4. The same two methods succeed with messages and outside systems.
//!
//! A constraint establishes nothing: a command that would break it fails, and its message then holds back its row.

mod new_version;
mod runs;
mod searches;
mod timers;

use super::MigrateOptions;
use super::backfill;
use super::bounds::BoundChoice;
use super::claim::{ClaimSubject, RESETTABLE, RuleClaim};
use super::engine::{MethodObserver, MigrationEngine};
use super::evidence::{ClaimEvidence, Conclusion, RefutingRun};
use super::influence::Cone;
use super::namesakes::namesake;
use super::phases::{Phases, Purpose};
use super::premises::RowPremises;
use super::senders::{outside_conversions, sender_in};
use super::union::Union;
use super::untouched::Tolerated;
use super::with_messages::MessageJudge;
use crate::diff::command_likenesses;
use selvedge_engine::checklist::{Checklist, EntryId};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::rules::rules_of;
use selvedge_engine::unbounded::Induction;
use selvedge_engine::unbounded::internal::Inference;
use selvedge_spec::ir::Rule;
use selvedge_sql_schema::Migration;
use std::cell::LazyCell;

/// The cause for a claim on which no further work was spent.
pub(super) const REFUSED_ALREADY: &str = "the migration is refused already";

/// The entries of a checklist that need both versions as one system.
pub(super) struct RuleClaims<'a> {
    /// The service of the new version.
    new: &'a Declaration,
    options: &'a MigrateOptions,
    default_bound: Option<usize>,
    all: Vec<RuleClaim<'a>>,
    /// The findings about built-in rules, each with its subject. These have an entry only if they are not established.
    further: Vec<(String, Conclusion)>,
    /// True if an induction has proved that built-in rule.
    timers_advance: bool,
    /// The problems that [`ClaimSubject::LegalRows`] takes over.
    undecided_rows: String,
    /// What the findings assume of the stored rows.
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
        let (all, further, undecided_rows, premises) = Default::default();
        let mut claims =
            Self { new, options, default_bound, all, further, timers_advance: false, undecided_rows, premises };
        for rule in &system.as_declared().rules {
            claims.add(checklist.add(format!("rule `{}`", rule.name)), ClaimSubject::Rule(rule));
        }
        if system.entities.iter().any(|entity| entity.is_resettable) {
            claims.add(checklist.add(format!("rule `{RESETTABLE}`")), ClaimSubject::Resettable);
        }

        for name in options.skipped_rules.iter().filter(|name| claims.all.iter().all(|claim| claim.name() != *name)) {
            if rules_of(system.as_declared()).iter().all(|rule| rule.name != *name) {
                return Err(CommandError::usage(format!("--skip-rule {name}: the new declaration has no such rule")));
            }
            claims.further.push((format!("rule `{name}`"), skipped()));
        }
        Ok(claims)
    }

    /// Takes over the entry of the rows, with the problems that are left.
    pub(super) fn add_legal_rows(&mut self, entry: EntryId, problems: String) {
        self.undecided_rows = problems;
        self.add(entry, ClaimSubject::LegalRows);
    }

    /// Takes over the entry of the triggers.
    pub(super) fn add_settled(&mut self, entry: EntryId) {
        self.add(entry, ClaimSubject::Settled);
    }

    fn add(&mut self, entry: EntryId, subject: ClaimSubject<'a>) {
        let bound = self.default_bound;
        let mut claim = RuleClaim {
            entry,
            subject,
            bound,
            finding: None,
            searched: None,
            is_search_complete: false,
            is_inductive: false,
            doubt: None,
            is_outside: false,
            sender: None,
            message_doubt: None,
            obstacle: None,
        };

        if let ClaimSubject::Rule(rule) = subject {
            claim.is_outside = self.new.system.outside_rules().any(|it| it.name.text == rule.name.text);
            if let Some(evidence) = ClaimEvidence::of_kept_runs(rule) {
                claim.finding = Some(Conclusion::Established(evidence));
            } else if bound.is_some_and(|bound| !rule.is_decided_within(bound)) {
                claim.bound = rule.within.first().copied();
                let cause = "it names other bounds than `--bound`".to_owned();
                claim.finding = self.options.check.bound.is_some().then_some(Conclusion::LeftOut { cause });
            }
        }

        if self.options.skipped_rules.iter().any(|name| name == claim.name()) {
            claim.finding = Some(skipped());
        }
        self.all.push(claim);
    }

    /// Records a finding for each claim. Returns true if one is established only within a bound.
    pub(super) fn examine(
        &mut self,
        old: &Declaration,
        steps: &Migration,
        checklist: &mut Checklist,
        observer: MethodObserver<'_>,
    ) -> bool {
        // A message can leave the service, and its answer come back.
        let declared = [old.system.as_declared(), self.new.system.as_declared()];
        let conversions = [&steps.conversions[..], &outside_conversions(declared)].concat();
        let whole = Union::new(declared, &conversions, self.options).ok();

        match Union::new([&old.system, &self.new.system], &steps.conversions, self.options) {
            Ok(union) => {
                let engine = MigrationEngine::new([old, self.new], &union, whole.as_ref(), observer);
                self.decide(&engine);
                self.add_premises_of_searches(&engine);
            }
            Err(reason) => {
                self.all.iter_mut().for_each(|claim| claim.obstacle = Some(reason.clone()));
                let apart = Union::new([&old.system, &self.new.system], &[], self.options).expect("no rows are merged");
                self.check_new_version(&MigrationEngine::new([old, self.new], &apart, None, observer));
            }
        }

        let mut is_bounded = false;
        for claim in &self.all {
            let within = self.sufficient_search(claim);
            is_bounded |= within.is_some() || claim.is_bounded();
            let finding = claim.finding.clone().or(within.map(Conclusion::Established));
            let finding = if self.accepts_refutation(claim) { None } else { finding };
            checklist.record(claim.entry, finding.unwrap_or_else(|| self.without_verdict(claim)).into());
        }
        for (subject, finding) in &self.further {
            let entry = checklist.add(subject.clone());
            checklist.record(entry, finding.clone().into());
        }
        is_bounded
    }

    /// Applies the methods, the cheapest first. Each runs only for the claims that the earlier ones have left open.
    fn decide(&mut self, engine: &MigrationEngine<'_>) {
        self.classify(engine);
        self.search_briefly(engine);
        if let Some(whole) = engine.whole {
            self.keep_unaffected(whole);
        }
        self.replay_known_paths(engine);

        let numbers = self.prove(engine, |claim| !claim.needs_messages());
        self.search_small_bounds(engine, &numbers);
        self.search_declared_bounds(engine);

        // The proof file usually has all the invariants. If not, the check of the new version infers them.
        if !engine.known_proofs().is_empty() {
            self.judge_with_messages(engine, |judge, claims| judge.prove(claims, Inference::Narrow));
        }
        // With messages, the check of a faulty version is long, and a refusal should not wait for further reasons.
        if !self.is_refused() || !self.all.iter().any(RuleClaim::needs_messages) {
            self.check_new_version(engine);
        }
        self.judge_with_messages(engine, |judge, claims| judge.prove(claims, Inference::Narrow));

        // The guided search breaks a false rule far sooner than the solver gives up on it, so it comes first.
        self.search_guided(engine);
        if !self.is_refused() {
            self.prove(engine, |claim| claim.sender.is_some());
        }
        self.judge_with_messages(engine, |judge, claims| {
            judge.prove(claims, Inference::Wide);
            judge.search_bounds(claims);
        });
        self.judge_timers(engine);
    }

    fn judge_with_messages(
        &mut self,
        engine: &MigrationEngine<'_>,
        work: fn(&mut MessageJudge<'_>, &mut [RuleClaim<'_>]),
    ) {
        if let Some(whole) = engine.whole
            && !self.is_refused()
        {
            let mut judge = MessageJudge { engine, whole, premises: &mut self.premises, timers_advance: false };
            work(&mut judge, &mut self.all);
            self.timers_advance |= judge.timers_advance;
        }
    }

    /// Finds the claims that depend on messages, and settles those that need no method or suit none.
    fn classify(&mut self, engine: &MigrationEngine<'_>) {
        for claim in self.all.iter_mut().filter(|claim| claim.finding.is_none() && !claim.is_outside) {
            claim.sender = sender_in(engine.union, &cone_of(engine.union, &[claim]));
            claim.finding = match claim.subject {
                ClaimSubject::Rule(rule) if backfill::reads_converted_columns(engine.union, rule) => {
                    let cause = "it judges steps, and reads what the backfill converts; pass `--offline`".to_owned();
                    Some(Conclusion::NotExamined { cause })
                }
                ClaimSubject::Rule(rule) => {
                    namesake(engine.union, rule).err().map(|cause| Conclusion::NotExamined { cause })
                }
                ClaimSubject::Settled => ClaimEvidence::of_idle_triggers(engine.union).map(Conclusion::Established),
                ClaimSubject::Resettable | ClaimSubject::LegalRows => None,
            };
        }
    }

    /// Establishes the claims that the migration cannot affect.
    fn keep_unaffected(&mut self, union: &Union<'_>) {
        // These proofs relate columns and states by their names.
        let keeps_names = union.keeps_wire_names();
        let likenesses = LazyCell::new(|| command_likenesses(union.old, union.new, &self.options.check));

        for claim in self.all.iter_mut().filter(|claim| claim.finding.is_none()) {
            let evidence = match claim.subject {
                ClaimSubject::Rule(rule) => {
                    let despite = |tolerated| ClaimEvidence::of_untouched_rule(union, rule, tolerated);
                    match despite(Tolerated::Nothing).or_else(|| despite(Tolerated::Deadlines)) {
                        None if keeps_names => despite(Tolerated::LikeCommands(&likenesses)),
                        evidence => evidence,
                    }
                }
                ClaimSubject::Resettable => ClaimEvidence::of_untouched_resets(union),
                ClaimSubject::LegalRows | ClaimSubject::Settled => None,
            };
            claim.finding = evidence.map(Conclusion::Established);
        }
    }

    /// Returns true if a claim is refuted, and the user expects that.
    fn accepts_refutation(&self, claim: &RuleClaim<'_>) -> bool {
        self.options.unproved
            && matches!((claim.subject, &claim.finding), (ClaimSubject::LegalRows, Some(Conclusion::Refuted { .. })))
    }

    /// The findings so far, without the refutations that the user expects.
    fn binding_findings(&self) -> impl Iterator<Item = &Conclusion> {
        let binding = self.all.iter().filter(|claim| !self.accepts_refutation(claim));
        binding.flat_map(|claim| &claim.finding).chain(self.further.iter().map(|(_, finding)| finding))
    }

    fn is_refused(&self) -> bool {
        self.binding_findings().any(|finding| matches!(finding, Conclusion::Refuted { .. }))
    }

    /// Returns true if a rule breaks without any old row.
    pub(super) fn is_new_version_faulty(&self) -> bool {
        self.binding_findings()
            .any(|finding| matches!(finding, Conclusion::Refuted { run: RefutingRun::NewVersionAlone, .. }))
    }

    fn add_premises_of_searches(&mut self, engine: &MigrationEngine<'_>) {
        let searched: Vec<_> = self.all.iter().filter(|claim| self.sufficient_search(claim).is_some()).collect();
        if !searched.is_empty() && !self.is_refused() {
            let cone = cone_of(engine.union, &searched);
            self.premises.add_search(engine, &cone);
        }
    }

    /// Tries induction without messages for some claims. Returns a few numbers from the counterexamples to induction,
    /// which the searches in small bounds try as inputs.
    fn prove(&mut self, engine: &MigrationEngine<'_>, is_due: fn(&RuleClaim<'_>) -> bool) -> Vec<i64> {
        let mut open: Vec<_> = self.all.iter_mut().filter(|claim| claim.wants_proof() && is_due(claim)).collect();
        if open.is_empty() {
            return Vec::new();
        }
        engine.announce("induction", open.iter().map(|claim| claim.name()));

        let phases = Phases::new(engine.union, Purpose::Induction);
        let goals: Vec<_> = open.iter().filter_map(|claim| claim.phased(&phases)).collect();
        let is_listed = |rule: &Rule| open.iter().any(|claim| claim.name() == rule.name.text);
        let proofs = engine.prove(&phases, &goals, &is_listed);
        proofs.iter().for_each(|proofs| self.premises.add_proof(engine.union, proofs));

        let mut hints = Vec::new();
        for (index, claim) in open.iter_mut().enumerate() {
            match proofs.as_ref().map(|proofs| &proofs.rules[index]) {
                Ok(proved @ Induction::Proved) => {
                    claim.is_inductive = true;
                    claim.finding = ClaimEvidence::of_induction(proved).map(Conclusion::Established);
                }
                Ok(Induction::Failed { numbers, reason }) => {
                    let usual = "induction does not prove it; a rule about the old rows may help";
                    let is_inexpressible = reason.contains("does not cover");
                    claim.doubt =
                        Some(if is_inexpressible { format!("{reason}; see `--bound`") } else { usual.to_owned() });
                    hints.extend(numbers.iter().filter(|number| !(0..=2).contains(*number)));
                }
                Err(reason) => claim.doubt = Some(reason.clone()),
            }
        }
        // An input gets only a few values, so more hints would displace the usual samples.
        hints.dedup();
        hints.truncate(2);
        hints
    }

    /// The complete search that establishes a claim that has no other finding.
    fn sufficient_search(&self, claim: &RuleClaim<'_>) -> Option<ClaimEvidence> {
        let bound = claim.searched_bound()?;
        let suffices = match (claim.subject, bound) {
            (ClaimSubject::LegalRows, _) => false,
            (_, BoundChoice::Small(_)) => claim.bound.is_none() && claim.purpose() == Purpose::Runs,
            _ => !claim.wants_proof() || self.options.check.bound.is_some(),
        };
        if suffices && claim.finding.is_none() { claim.searched.clone() } else { None }
    }

    /// The conclusion for a claim that no method has decided, with the reason of each.
    fn without_verdict(&self, claim: &RuleClaim<'_>) -> Conclusion {
        if claim.needs_messages() && self.is_refused() {
            return Conclusion::NotExamined { cause: REFUSED_ALREADY.to_owned() };
        }

        let searched = claim.searched.as_ref().map(|evidence| format!("it {}", evidence.scope()));
        let is_done = claim.bound.is_none() && searched.is_some();
        let mut reasons: Vec<_> = searched.into_iter().chain(claim.doubt.clone()).collect();
        reasons.extend(claim.obstacle.clone().filter(|reason| !is_done && !reasons.contains(reason)));
        if let Some(doubt) = &claim.message_doubt {
            reasons.push(doubt.clone());
        } else if let Some(name) = &claim.sender {
            reasons.push(format!("it depends on `{name}`, whose messages and reads were not followed for this rule"));
        } else if claim.is_outside {
            reasons
                .push("it is about outside items, and the migration changes something that it depends on".to_owned());
        }

        let cause = match claim.subject {
            ClaimSubject::LegalRows => self.undecided_rows.clone(),
            _ => reasons.join("; "),
        };
        self.undecided(cause)
    }

    fn undecided(&self, cause: String) -> Conclusion {
        if self.options.unproved { Conclusion::LeftOut { cause } } else { Conclusion::NotExamined { cause } }
    }
}

fn skipped() -> Conclusion {
    Conclusion::LeftOut { cause: "`--skip-rule` names it".to_owned() }
}

/// The cone of influence of some claims, with what the step reads.
fn cone_of<'a>(union: &'a Union<'a>, claims: &[&RuleClaim<'_>]) -> Cone<'a> {
    let mut cone = Cone::new(union);
    claims.iter().for_each(|claim| claim.add_to(&mut cone));
    cone.add_conversions();
    cone.close();
    cone
}
