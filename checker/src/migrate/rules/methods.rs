//! Applies the methods to the claims, the cheapest first.
//!
//! A *claim* is mostly a rule of the new version. It is *open* while it has no `finding`, and a method works on open
//! claims. A rule that the migration cannot affect *inherits* its verdict from the old version.
//!
//! The *phased system* executes old commands, converts the rows, and executes new commands. Its searches and proofs
//! follow no messages. The *mixed system* has both versions at once, with their messages and outside systems.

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
use std::ops::RangeInclusive;

/// The words by which the engine's reason for a failed induction names a construct that it cannot encode.
/// [`Induction::Failed`] has that fact only as text.
const UNSUPPORTED_CONSTRUCT: &str = "does not cover";

/// The numbers that make no hint. This is a heuristic: the usual samples begin with 1 and 2 anyway.
const ORDINARY_NUMBERS: RangeInclusive<i64> = 0..=2;

/// The maximum number of hints. An input gets only a few values, so more hints would displace the usual samples.
const MAX_HINTS: usize = 2;

impl RuleClaims<'_> {
    /// Applies all methods. Where a comment says "must", correct verdicts depend on the order. Elsewhere the order
    /// decides only the time, how much is proved, and which path or reason is printed.
    pub(super) fn decide(&mut self, engine: &MigrationEngine<'_>) {
        // This must come first, or a search that delivers no message would establish a rule that depends on messages.
        self.classify(engine);

        // The search must precede `keep_unaffected`, to find short paths on which the old version breaks a rule.
        self.search_briefly(engine);
        if let Some(with_outside) = engine.with_outside {
            self.keep_unaffected(with_outside);
        }
        self.replay_known_paths(engine);

        // The report gives the failure of the last search, so the declared bounds follow the small ones.
        let hints = self.prove_in_phases(engine, |claim| !claim.needs_messages());
        self.search_small_bounds(engine, &hints);
        self.search_declared_bounds(engine);

        // These two must follow `keep_unaffected`: they test the inherited verdicts, and can take them back.
        self.check_new_version_and_use_its_invariants(engine);
        self.search_guided(engine);

        // The guided search breaks a false rule far sooner than the solver gives up on it, so these proofs come last.
        if !self.is_refused() {
            // The other claims that need messages read outside items, which the phased system lacks.
            self.prove_in_phases(engine, |claim| claim.sender.is_some());
        }
        self.judge_in_mixed_system(engine, |judge, claims| {
            judge.prove(claims, Inference::Wide);
            judge.search_bounds(claims);
        });
        self.judge_timers(engine);
    }

    fn check_new_version_and_use_its_invariants(&mut self, engine: &MigrationEngine<'_>) {
        // The proof file usually has all the invariants, and the check skips what is proved with them.
        if !engine.known_proofs().is_empty() {
            self.judge_in_mixed_system(engine, |judge, claims| judge.prove(claims, Inference::Kept));
        }
        // The check must run unless the migration is refused already. With messages, the check of a faulty version is
        // long, and a refusal should not wait for further reasons.
        if !self.is_refused() || !self.all.iter().any(RuleClaim::needs_messages) {
            self.check_new_version(engine);
        }
        // The check has added the invariants that it inferred to `known_proofs`.
        self.judge_in_mixed_system(engine, |judge, claims| judge.prove(claims, Inference::Kept));
    }

    /// Does nothing if the migration is refused already, or if the outside items of the versions cannot be merged.
    fn judge_in_mixed_system(
        &mut self,
        engine: &MigrationEngine<'_>,
        work: fn(&mut MessageJudge<'_>, &mut [RuleClaim<'_>]),
    ) {
        if let Some(with_outside) = engine.with_outside
            && !self.is_refused()
        {
            let mut judge = MessageJudge { engine, with_outside, premises: &mut self.premises, timers_advance: false };
            work(&mut judge, &mut self.all);
            self.timers_advance |= judge.timers_advance;
        }
    }

    /// Sets the `sender` of each claim. Closes the claims that need no method, and the rules that the methods would
    /// judge on the wrong steps.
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
        // `command_likenesses` matches columns and states by their names, so a rename makes its proofs useless.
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

    /// Tries induction over the phased system for some claims. A command with `from` or `reads` can come with any
    /// inputs there, which only adds runs. So a proof also counts for a claim that depends on such a command.
    ///
    /// Returns *hints*: numbers from the counterexamples to induction, for the searches in small bounds to try as
    /// inputs.
    fn prove_in_phases(&mut self, engine: &MigrationEngine<'_>, is_due: fn(&RuleClaim<'_>) -> bool) -> Vec<i64> {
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
                    claim.proof_failure = Some(advice_after_induction(reason));
                    hints.extend(numbers.iter().filter(|number| !ORDINARY_NUMBERS.contains(*number)));
                }
                Err(reason) => claim.proof_failure = Some(reason.clone()),
            }
        }
        // Only two hints stay, so removing adjacent repeats is enough to make them differ.
        hints.dedup();
        hints.truncate(MAX_HINTS);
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
