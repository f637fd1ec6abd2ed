//! Applies the methods to the claims, the cheapest first.
//!
//! A claim is *open* while it has no `finding`, and a method works on open claims. Only two also take a finding back:
//! `check_new_version` and `search_guided`. For example, a rule that the migration cannot affect *inherits* its verdict
//! from the old version, so no induction has it as a goal. If the new version breaks it in an empty database,
//! `check_new_version` still refutes it.
//!
//! Correct verdicts need this much of the order:
//!
//! 1. `classify` comes first. It sets `sender`, without which a search that delivers no message would establish a rule
//!    that depends on one. It also closes the rules that the methods would judge on the wrong steps.
//! 2. `search_briefly` precedes `keep_unaffected`. It skips closed claims, and so would not find a short path on which
//!    the old version breaks an inherited rule.
//! 3. `keep_unaffected` precedes `check_new_version` and `search_guided`, which test what it has inherited. If the check
//!    is incomplete, it opens those claims again.
//! 4. `check_new_version` is skipped only if the migration is refused already.
//!
//! The rest of the order decides the time, how much is proved, and which path or reason is printed:
//!
//! | result | from | used by |
//! |---|---|---|
//! | numbers that may break a rule | `prove` | `search_small_bounds` |
//! | `searched` | the searches in bounds | `search_guided`, which skips what they establish |
//! | `obstacle` | each search in a bound | the report, which has the last, so declared bounds follow small ones |
//! | `is_inductive`, `timers_advance` | the inductions | `check_new_version` and `judge_timers`, which skip what is proved |
//! | invariants | `check_new_version` | the later inductions |

use super::{RuleClaims, cone_of};
use crate::diff::command_likenesses;
use crate::migrate::backfill;
use crate::migrate::claim::{ClaimSubject, RuleClaim};
use crate::migrate::engine::MigrationEngine;
use crate::migrate::evidence::{ClaimEvidence, Conclusion};
use crate::migrate::namesakes::namesake;
use crate::migrate::phases::{Phases, Purpose};
use crate::migrate::senders::sender_in;
use crate::migrate::union::Union;
use crate::migrate::untouched::Tolerated;
use crate::migrate::with_messages::MessageJudge;
use selvedge_engine::unbounded::Induction;
use selvedge_engine::unbounded::internal::Inference;
use selvedge_spec::ir::Rule;
use std::cell::LazyCell;

/// The words by which the engine's reason for a failed induction names a construct that it cannot encode.
/// [`Induction::Failed`] has that fact only as text.
const UNSUPPORTED_CONSTRUCT: &str = "does not cover";

impl RuleClaims<'_> {
    /// Applies all methods. The header of this module says which of them may change places.
    pub(super) fn decide(&mut self, engine: &MigrationEngine<'_>) {
        self.classify(engine);
        self.try_quick_methods(engine);
        self.try_without_messages(engine);
        self.check_new_version_and_use_its_invariants(engine);
        self.try_slow_methods(engine);
        self.judge_timers(engine);
    }

    fn try_quick_methods(&mut self, engine: &MigrationEngine<'_>) {
        self.search_briefly(engine);
        if let Some(whole) = engine.whole {
            self.keep_unaffected(whole);
        }
        self.replay_known_paths(engine);
    }

    fn try_without_messages(&mut self, engine: &MigrationEngine<'_>) {
        let numbers = self.prove(engine, |claim| !claim.needs_messages());
        self.search_small_bounds(engine, &numbers);
        self.search_declared_bounds(engine);
    }

    fn check_new_version_and_use_its_invariants(&mut self, engine: &MigrationEngine<'_>) {
        // The proof file usually has all the invariants. If not, the check of the new version infers them.
        if !engine.known_proofs().is_empty() {
            self.judge_with_messages(engine, |judge, claims| judge.prove(claims, Inference::Narrow));
        }
        // With messages, the check of a faulty version is long, and a refusal should not wait for further reasons.
        if !self.is_refused() || !self.all.iter().any(RuleClaim::needs_messages) {
            self.check_new_version(engine);
        }
        self.judge_with_messages(engine, |judge, claims| judge.prove(claims, Inference::Narrow));
    }

    fn try_slow_methods(&mut self, engine: &MigrationEngine<'_>) {
        // The guided search breaks a false rule far sooner than the solver gives up on it, so it comes first.
        self.search_guided(engine);
        if !self.is_refused() {
            self.prove(engine, |claim| claim.sender.is_some());
        }
        self.judge_with_messages(engine, |judge, claims| {
            judge.prove(claims, Inference::Wide);
            judge.search_bounds(claims);
        });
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

    /// Tries induction without messages for some claims. Returns a few numbers from the counterexamples to induction,
    /// which the searches in small bounds try as inputs.
    fn prove(&mut self, engine: &MigrationEngine<'_>, is_due: fn(&RuleClaim<'_>) -> bool) -> Vec<i64> {
        let open: Vec<_> = self.all.iter_mut().filter(|claim| claim.wants_proof() && is_due(claim)).collect();
        if open.is_empty() {
            return Vec::new();
        }
        engine.announce("induction", open.iter().map(|claim| claim.name()));

        let phases = Phases::new(engine.union, Purpose::Induction);
        // The results come in the order of the goals, so a claim without a goal must leave the list too.
        let with_goals = open.into_iter().filter_map(|claim| claim.phased(&phases).map(|goal| (claim, goal)));
        let (claims, goals): (Vec<_>, Vec<_>) = with_goals.unzip();
        let is_listed = |rule: &Rule| claims.iter().any(|claim| claim.name() == rule.name.text);
        let proofs = engine.prove(&phases, &goals, &is_listed);
        proofs.iter().for_each(|proofs| self.premises.add_proof(engine.union, proofs));

        let mut hints = Vec::new();
        for (index, claim) in claims.into_iter().enumerate() {
            match proofs.as_ref().map(|proofs| &proofs.rules[index]) {
                Ok(proved @ Induction::Proved) => {
                    claim.is_inductive = true;
                    claim.finding = ClaimEvidence::of_induction(proved).map(Conclusion::Established);
                }
                Ok(Induction::Failed { numbers, reason }) => {
                    claim.doubt = Some(advice_after_induction(reason));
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
}

/// Tells the user what to do about an induction that has failed for this reason.
fn advice_after_induction(reason: &str) -> String {
    if reason.contains(UNSUPPORTED_CONSTRUCT) {
        format!("{reason}; see `--bound`")
    } else {
        "induction does not prove it; a rule about the old rows may help".to_owned()
    }
}
