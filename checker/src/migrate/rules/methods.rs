//! Applies the methods to the claims, the cheapest first.
//!
//! A *claim* is mostly a rule of the new version. It is *open* while it has no `finding`, and a method works on open
//! claims. A rule that the migration cannot affect *inherits* its verdict from the check of the new version.
//!
//! The *phased system* executes old commands, converts the rows, and executes new commands. Its searches and proofs
//! follow no messages. The *mixed system* has both versions at once, with their messages and outside systems.
//!
//! | method | claims | can |
//! |---|---|---|
//! | `keep_unaffected` | open | leave it to the check of the new version |
//! | the searches in bounds | open, mostly without messages | refute it, or note the result, which leaves it open |
//! | `replay_known_paths`, `search_guided` | open, of safety | refute it |
//! | `prove_in_phases` | open, of safety, not about outside items | establish it |
//! | `judge_mended` | open or refuted, of safety, in both versions | establish it, for rows that pass a test |
//! | `check_new_version` | those that are not proved, refuted or left out | refute it, or decide an inherited one |
//! | the mixed system | open, with messages | establish it |
//! | `judge_timers` | the built-in rule `timers_advance` | refute it, or leave it incomplete |
//!
//! An induction over the mixed system can prove `timers_advance` along with its goals. A [`TimersProof`] says so, and
//! spares the later methods that rule.

use super::timers::TimersProof;
use super::{RuleClaims, cone_of};
use crate::migrate::backfill;
use crate::migrate::claim::{ClaimSubject, MessageNeed, RuleClaim};
use crate::migrate::engine::MigrationEngine;
use crate::migrate::evidence::{ClaimEvidence, Conclusion};
use crate::migrate::namesakes::namesake;
use crate::migrate::senders::sender_in;
use crate::migrate::union::Union;
use crate::migrate::with_messages::MessageJudge;
use selvedge_engine::__private::unbounded::Inference;
use selvedge_spec::ir::Rule;

impl RuleClaims<'_> {
    /// Applies all methods. Where a comment in this function or its stages says "must", correct verdicts depend on the
    /// order. Elsewhere the order decides only the time, how much is proved, and which path or reason is printed.
    pub(super) fn decide(&mut self, engine: &mut MigrationEngine<'_>) {
        // This must come first, or a search that delivers no message would establish a rule that depends on messages.
        self.classify(engine.union);
        self.refute_early_or_inherit(engine);
        self.decide_without_messages(engine);

        // The check must follow `keep_unaffected`, whose claims stay incomplete without it.
        let early_timers_proof = self.check_new_version_and_prove(engine);
        self.search_guided(engine);

        // The guided search breaks a false rule far sooner than the solver gives up on it, so these proofs come last.
        let late_timers_proof = self.decide_with_messages(engine);
        if early_timers_proof.or(late_timers_proof) == TimersProof::Missing {
            self.judge_timers(engine);
        }

        // Online this only gives advice, which the claims that are established need not wait for.
        if !engine.union.offline {
            self.judge_mended(engine);
        }
    }

    /// Applies the cheapest methods: a brief search, the comparison of the versions, and the known paths.
    fn refute_early_or_inherit(&mut self, engine: &MigrationEngine<'_>) {
        self.search_briefly(engine);
        // `with_outside` has both versions with their outside items. If those cannot be merged, they cannot be
        // compared, and no claim inherits.
        if let Some(with_outside) = engine.with_outside {
            self.keep_unaffected(engine, with_outside);
        }
        self.replay_known_paths(engine);
    }

    /// Tries induction and the searches in bounds, all in the phased system.
    fn decide_without_messages(&mut self, engine: &MigrationEngine<'_>) {
        let hints = self.prove_in_phases(engine, |claim| !claim.needs_messages());
        // This can take a refutation back, so it must precede all methods that a refusal skips for good.
        if engine.union.offline {
            self.judge_mended(engine);
        }
        self.search_small_bounds(engine, &hints);
        self.search_declared_bounds(engine);
    }

    /// Checks the new version alone, and tries to prove the claims that need messages from known invariants: before the
    /// check from those of the user's proof file, and after it from those that the check has inferred.
    fn check_new_version_and_prove(&mut self, engine: &mut MigrationEngine<'_>) -> TimersProof {
        // The user's file usually has all invariants, and the check skips the rules that they prove.
        let timers_proof = if engine.has_proof_file() {
            self.prove_in_mixed_system(engine, Inference::Kept)
        } else {
            TimersProof::Missing
        };

        // The invariants that the check infers serve all later inductions.
        if !self.can_skip_new_version()
            && let Some(proof_file) = self.check_new_version(engine, timers_proof)
        {
            engine.set_proof_file(proof_file);
        }

        // This is needed even without a new file, because the first attempt may not have run.
        timers_proof.or(self.prove_in_mixed_system(engine, Inference::Kept))
    }

    /// Applies the costly methods to the claims that need messages and are still open.
    fn decide_with_messages(&mut self, engine: &MigrationEngine<'_>) -> TimersProof {
        // A claim needs messages if it depends on a command with `from` or `reads` (`has_sender`), or is about outside
        // items. The latter are left to the mixed system, because the phased one lacks those items.
        if !self.is_migration_refused() {
            self.prove_in_phases(engine, RuleClaim::has_sender);
        }

        let timers_proof = self.prove_in_mixed_system(engine, Inference::Wide);
        if let Some(judge) = self.message_judge(engine) {
            judge.search_bounds(&mut self.all, &mut self.premises);
        }
        timers_proof
    }

    /// With messages, the check of a faulty version is long, and a refusal should not wait for further reasons.
    fn can_skip_new_version(&self) -> bool {
        self.is_migration_refused() && self.all.iter().any(RuleClaim::needs_messages)
    }

    /// Tries induction over the mixed system for the claims that need messages. `inference` says whether it takes its
    /// invariants only from the proof file (`Kept`), or guesses further ones (`Wide`).
    fn prove_in_mixed_system(&mut self, engine: &MigrationEngine<'_>, inference: Inference) -> TimersProof {
        let Some(judge) = self.message_judge(engine) else { return TimersProof::Missing };
        match judge.prove(&mut self.all, &mut self.premises, inference) {
            Some(proofs) if proofs.timers_advance => TimersProof::Found,
            _ => TimersProof::Missing,
        }
    }

    /// `None` if the migration is refused already, or if the outside items of the versions cannot be merged.
    fn message_judge<'e>(&self, engine: &'e MigrationEngine<'e>) -> Option<MessageJudge<'e>> {
        if self.is_migration_refused() {
            None
        } else {
            Some(MessageJudge { engine, with_outside: engine.with_outside? })
        }
    }

    /// Finds the claims that depend on a command with `from` or `reads`. Closes the claims that need no method, and the
    /// rules that the methods would judge on the wrong steps.
    fn classify(&mut self, union: &Union<'_>) {
        for claim in self.all.iter_mut().filter(|claim| claim.is_open() && !claim.is_outside()) {
            if let Some(command) = sender_in(union, &cone_of(union, &[claim])) {
                claim.message_need = MessageNeed::Sender(command);
            }
            claim.finding = match claim.subject {
                ClaimSubject::Rule(rule) => {
                    obstacle_to_judging(union, rule).map(|cause| Conclusion::Incomplete { cause })
                }
                // This claim says that the triggers of a backfill leave the writes of new code as they are. It is
                // established at once if they would change no legal row of the new version.
                ClaimSubject::Settled => ClaimEvidence::of_idle_triggers(union).map(Conclusion::Established),
                ClaimSubject::Resettable | ClaimSubject::LegalRows => None,
            };
        }
    }
}

/// The reason why no method can judge a rule over steps as it is meant, if there is one.
fn obstacle_to_judging(union: &Union<'_>, rule: &Rule) -> Option<String> {
    if backfill::reads_converted_columns(union, rule) {
        return Some("it judges steps, and reads what the backfill converts; pass `--offline`".to_owned());
    }
    // A rule about one command also judges the old command of that name. This fails if it cannot be evaluated there.
    namesake(union, rule).err()
}
