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

mod searches;

use super::MigrateOptions;
use super::backfill;
use super::bounds::BoundChoice;
use super::claim::{ClaimSubject, RESETTABLE, RuleClaim, refuted};
use super::engine::Engine;
use super::evidence::{Conclusion, Evidence};
use super::influence::Cone;
use super::namesakes::namesake;
use super::phases::{Phases, Purpose};
use super::premises::Premises;
use super::senders::{outside_conversions, sender_in};
use super::union::Union;
use super::untouched::Tolerated;
use super::with_messages::MessageJudge;
use crate::diff::command_likenesses;
use selvedge_engine::checklist::{Checklist, EntryId};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::limits::Stop;
use selvedge_engine::unbounded::Induction;
use selvedge_spec::ir::{Rule, RuleKind};
use selvedge_sql_schema::Migration;
use std::cell::LazyCell;
use std::time::Instant;

/// The entries of a checklist that need both versions as one system.
pub(super) struct RuleClaims<'a> {
    /// The service of the new version.
    new: &'a Declaration,
    options: &'a MigrateOptions,
    default_bound: Option<usize>,
    all: Vec<RuleClaim<'a>>,
    /// The problems that [`ClaimSubject::LegalRows`] takes over.
    undecided_rows: String,
    /// What the findings assume of the stored rows.
    pub(super) premises: Premises,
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
        let (all, undecided_rows, premises) = Default::default();
        let mut own = Self { new, options, default_bound, all, undecided_rows, premises };
        for rule in &system.as_declared().rules {
            own.add(checklist.add(format!("rule `{}`", rule.name)), ClaimSubject::Rule(rule));
        }
        if system.entities.iter().any(|entity| entity.is_resettable) {
            own.add(checklist.add(format!("rule `{RESETTABLE}`")), ClaimSubject::Resettable);
        }
        match options.skipped_rules.iter().find(|name| own.all.iter().all(|claim| claim.name() != *name)) {
            Some(name) => Err(CommandError::usage(format!("--skip-rule {name}: the new declaration has no such rule"))),
            None => Ok(own),
        }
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
            doubt: None,
            is_outside: false,
            sender: None,
            message_doubt: None,
            obstacle: None,
        };

        if let ClaimSubject::Rule(rule) = subject {
            claim.is_outside = self.new.system.outside_rules().any(|it| it.name.text == rule.name.text);
            if let Some(evidence) = Evidence::of_kept_runs(rule) {
                claim.finding = Some(Conclusion::Established(evidence));
            } else if bound.is_some_and(|bound| !rule.is_decided_within(bound)) {
                claim.bound = rule.within.first().copied();
                let cause = "it names other bounds than `--bound`".to_owned();
                claim.finding = self.options.check.bound.is_some().then_some(Conclusion::LeftOut { cause });
            }
        }

        if self.options.skipped_rules.iter().any(|name| name == claim.name()) {
            claim.finding = Some(Conclusion::LeftOut { cause: "`--skip-rule` names it".to_owned() });
        }
        self.all.push(claim);
    }

    /// Records a finding for each claim. Returns true if one is established only within a bound.
    pub(super) fn examine(&mut self, old: &Declaration, steps: &Migration, checklist: &mut Checklist) -> bool {
        // A message can leave the service, and its answer come back.
        let declared = [old.system.as_declared(), self.new.system.as_declared()];
        let conversions = [&steps.conversions[..], &outside_conversions(declared)].concat();
        let whole = Union::new(declared, &conversions, self.options).ok();

        match Union::new([&old.system, &self.new.system], &steps.conversions, self.options) {
            Ok(union) => {
                let engine =
                    Engine { union: &union, new: self.new, options: &self.options.check, started: Instant::now() };
                self.decide(&engine, whole.as_ref());
                if let Some(whole) = &whole
                    && !self.has_refuted_claim()
                {
                    MessageJudge { engine: &engine, whole, premises: &mut self.premises }.judge(&mut self.all);
                }
                self.search_new_version(&engine);
                self.add_premises_of_searches(&engine);
            }
            Err(reason) => self.all.iter_mut().for_each(|claim| claim.obstacle = Some(reason.clone())),
        }

        let mut is_bounded = false;
        for claim in &self.all {
            let within = self.sufficient_search(claim);
            is_bounded |= within.is_some() || claim.is_bounded();
            let finding = claim.finding.clone().or(within.map(Conclusion::Established));
            let is_accepted = |it: &Conclusion| {
                self.options.unproved
                    && matches!((claim.subject, it), (ClaimSubject::LegalRows, Conclusion::Refuted { .. }))
            };
            checklist.record(
                claim.entry,
                finding.filter(|it| !is_accepted(it)).unwrap_or_else(|| self.without_verdict(claim)).into(),
            );
        }
        is_bounded
    }

    fn decide(&mut self, engine: &Engine<'_>, whole: Option<&Union<'_>>) {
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
                ClaimSubject::Settled => Evidence::of_idle_triggers(engine.union).map(Conclusion::Established),
                ClaimSubject::Resettable | ClaimSubject::LegalRows => None,
            };
        }
        self.search_briefly(engine);
        if let Some(whole) = whole {
            self.keep_unaffected(whole);
        }
        let numbers = self.prove(engine);
        self.search_small_bounds(engine, &numbers);
        self.search_declared_bounds(engine);
    }

    /// Establishes the claims that the migration cannot affect.
    fn keep_unaffected(&mut self, union: &Union<'_>) {
        // These proofs relate columns and states by their names.
        let keeps_names = union.keeps_wire_names();
        let likenesses = LazyCell::new(|| command_likenesses(union.old, union.new, &self.options.check));

        for claim in self.all.iter_mut().filter(|claim| claim.finding.is_none()) {
            let evidence = match claim.subject {
                ClaimSubject::Rule(rule) => {
                    let despite = |tolerated| Evidence::of_untouched_rule(union, rule, tolerated);
                    match despite(Tolerated::Nothing).or_else(|| despite(Tolerated::Deadlines)) {
                        None if keeps_names => despite(Tolerated::LikeCommands(&likenesses)),
                        evidence => evidence,
                    }
                }
                ClaimSubject::Resettable => Evidence::of_untouched_resets(union),
                ClaimSubject::LegalRows | ClaimSubject::Settled => None,
            };
            claim.finding = evidence.map(Conclusion::Established);
        }
    }

    fn has_refuted_claim(&self) -> bool {
        self.all.iter().any(|claim| matches!(claim.finding, Some(Conclusion::Refuted { .. })))
    }

    fn add_premises_of_searches(&mut self, engine: &Engine<'_>) {
        let searched: Vec<_> = self.all.iter().filter(|claim| self.sufficient_search(claim).is_some()).collect();
        if !searched.is_empty() && !self.has_refuted_claim() {
            let cone = cone_of(engine.union, &searched);
            self.premises.add_search(engine, &cone);
        }
    }

    /// Refutes the rules without a proof that the new version breaks without any old row.
    fn search_new_version(&mut self, engine: &Engine<'_>) {
        let chosen = if self.options.check.bound.is_some() { self.default_bound } else { None };
        let open: Vec<_> = self.all.iter_mut().filter(|claim| needs_check(claim, chosen)).collect();
        if open.is_empty() {
            return;
        }

        let names: Vec<_> = open.iter().map(|claim| claim.name().to_owned()).collect();
        let report = if engine.stop().is_none() { engine.check_new_version(&names) } else { None };
        let lacks_memory = report.iter().flat_map(|it| &it.incomplete).any(|it| it.contains(Stop::Memory.reason()));
        let stop = engine.stop().or(lacks_memory.then_some(Stop::Memory));
        for claim in open {
            if let Some(rule) = report.as_ref().and_then(|report| claim.violation(report)) {
                claim.finding = Some(refuted("violated by the new version alone", engine, rule));
            } else if claim.is_inherited()
                && let Some(stop) = stop
            {
                claim.finding = None;
                claim.doubt = Some(format!("the new version was not checked to the end: {}", stop.reason()));
            }
        }
    }

    /// Tries induction. Returns the numbers of the steps for which it fails.
    fn prove(&mut self, engine: &Engine<'_>) -> Vec<i64> {
        let mut open: Vec<_> = self.all.iter_mut().filter(|claim| claim.wants_proof()).collect();
        if open.is_empty() {
            return Vec::new();
        }
        let phases = Phases::new(engine.union, Purpose::Induction);
        let goals: Vec<_> = open.iter().filter_map(|claim| claim.phased(&phases)).collect();
        let is_listed = |rule: &Rule| open.iter().any(|claim| claim.name() == rule.name.text);
        let proofs = engine.prove(&phases, &goals, &is_listed);
        proofs.iter().for_each(|proofs| self.premises.add_proof(engine.union, proofs));

        let mut hints = Vec::new();
        for (index, claim) in open.iter_mut().enumerate() {
            match proofs.as_ref().map(|proofs| &proofs.rules[index]) {
                Ok(proved @ Induction::Proved) => {
                    claim.finding = Evidence::of_induction(proved).map(Conclusion::Established);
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
        // The usual samples need their places too.
        hints.dedup();
        hints.truncate(2);
        hints
    }

    /// The complete search that establishes a claim that has no other finding.
    fn sufficient_search(&self, claim: &RuleClaim<'_>) -> Option<Evidence> {
        let bound = claim.searched_bound()?;
        let suffices = match (claim.subject, bound) {
            (ClaimSubject::LegalRows, _) => false,
            (_, BoundChoice::Small(_)) => claim.bound.is_none() && claim.purpose() == Purpose::Runs,
            _ => !claim.wants_proof() || self.options.check.bound.is_some(),
        };
        if suffices && claim.finding.is_none() { claim.searched.clone() } else { None }
    }

    fn without_verdict(&self, claim: &RuleClaim<'_>) -> Conclusion {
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
        if self.options.unproved { Conclusion::LeftOut { cause } } else { Conclusion::NotExamined { cause } }
    }
}

/// Returns true if a check of the new version may refute a claim. That the migration leaves a rule untouched saves its proof,
/// but never this check.
fn needs_check(claim: &RuleClaim<'_>, chosen_bound: Option<usize>) -> bool {
    match (claim.subject, &claim.finding) {
        (ClaimSubject::Rule(rule), _) if chosen_bound.is_some_and(|bound| !rule.is_decided_within(bound)) => false,
        (ClaimSubject::LegalRows | ClaimSubject::Settled, _) => false,
        (ClaimSubject::Rule(Rule { kind: RuleKind::Reach, .. }), Some(Conclusion::Established(_))) => true,
        (_, finding) => finding.is_none() || claim.is_inherited() || claim.is_bounded(),
    }
}

/// All on which some claims depend, the step included.
fn cone_of<'a>(union: &'a Union<'a>, claims: &[&RuleClaim<'_>]) -> Cone<'a> {
    let mut cone = Cone::new(union);
    claims.iter().for_each(|claim| claim.add_to(&mut cone));
    cone.add_conversions();
    cone.close();
    cone
}
