//! Proves safety rules by induction: they hold in the first worlds, and no step from a world in which they all hold
//! breaks one.
//!
//! A claim that fails is dropped, and the others are proved again without it (the Houdini algorithm). Nothing is
//! assumed of a world but the claims: even that rows have their types is one of them. So a gap in the static analysis
//! can cost a proof, but cannot produce one.

use super::claims::{InductiveClaim, StepId, step_name};
use super::refutation::{ClaimProof, refute};
use super::solver::{SmtSolver, SolverError};
use crate::evidence::{Evidence, Setting};
use crate::ledger::{FailedInduction, InductionFailure, Proof};
use crate::rules::RuleId;
use selvedge_smt::encoding::script::SmtScript;

/// A claim that induction does not prove.
#[derive(Clone)]
pub(super) struct FailedClaim<'a> {
    pub(super) claim: InductiveClaim<'a>,
    pub(super) gap: FailedInduction,
    /// The step that may break the claim; `None` if waiting may, if the encoding does not cover the claim or a step, or
    /// if the question had the earlier world in which the command was issued (`basis`).
    pub(super) step: Option<StepId>,
    /// Guesses that hold in all runs, and do not exclude that step. Empty until the inference of invariants tries some.
    pub(super) guesses: Vec<InductiveClaim<'a>>,
}

/// The claims for whose sake an induction runs. It ends without proving anything once none of them is left to prove.
#[derive(Clone, Copy)]
pub(super) enum ProofTarget<'c, 'a> {
    AllClaims,
    Only(&'c InductiveClaim<'a>),
}

impl<'a> ProofTarget<'_, 'a> {
    fn includes(self, claim: &InductiveClaim<'a>) -> bool {
        match self {
            Self::AllClaims => true,
            Self::Only(target) => claim.is_same(target),
        }
    }
}

/// The result of a complete induction. Claims that are forbidden, or false in a first world, are in neither list.
pub(super) struct InductionResult<'a> {
    /// The claims that are inductive together, in their order.
    pub(super) proved: Vec<InductiveClaim<'a>>,
    /// The claims whose induction step failed.
    pub(super) failures: Vec<FailedClaim<'a>>,
}

/// The point at which an induction gives up although some claims are undecided.
#[derive(Clone, Copy)]
pub(super) enum GiveUp {
    Never,
    /// When a rule fails, and the solver has got more than this number of questions since its start.
    IfRuleFailsAfter(usize),
}

/// The result of the induction step for one claim.
enum Inductive<'a> {
    Yes(ClaimProof),
    No(Box<FailedClaim<'a>>),
}

/// A change of the world that may break a claim.
#[derive(Clone, Copy)]
enum WorldChange {
    Step(StepId),
    /// Time passes without a command.
    Waiting,
}

/// A walk around a list of claims, which goes on until it has proved each of them in a row.
///
/// Take the claims A, B and C, of which B fails. The walk proves A, drops B, and forgets the proof of A, which has
/// assumed B. It then proves C and A, and is complete.
#[derive(Default)]
struct ProofCycle {
    /// The index of the claim whose turn it is.
    current: usize,
    /// A proof for each of the claims just before the current one.
    proofs: Vec<ClaimProof>,
}

impl ProofCycle {
    fn is_complete(&self, claims: &[InductiveClaim<'_>]) -> bool {
        self.proofs.len() == claims.len()
    }

    fn accept_current(&mut self, proof: ClaimProof, claims: &[InductiveClaim<'_>]) {
        self.proofs.push(proof);
        self.current = (self.current + 1) % claims.len();
    }

    /// Removes the current claim, so that the following one takes its place.
    fn drop_current(&mut self, claims: &mut Vec<InductiveClaim<'_>>) {
        let dropped = claims.remove(self.current);
        if self.current == claims.len() {
            self.current = 0;
        }

        // The proofs so far have assumed the dropped claim, unless it is about steps: those are never assumed.
        if !dropped.is_about_steps() {
            self.proofs.clear();
        }
    }
}

/// An induction over some claims.
pub(super) struct Houdini<'e, 'a> {
    setting: &'a Setting<'a>,
    evidence: &'e mut Evidence<'a>,
    solver: &'e mut SmtSolver<'a>,
}

impl<'e, 'a> Houdini<'e, 'a> {
    pub(super) fn new(evidence: &'e mut Evidence<'a>, solver: &'e mut SmtSolver<'a>) -> Self {
        Self { setting: evidence.setting, evidence, solver }
    }

    /// Drops claims until the rest are inductive together, and so proved. The ledger gets the proofs of the rules among them.
    pub(super) fn prove_all(
        &mut self,
        mut claims: Vec<InductiveClaim<'a>>,
    ) -> Result<InductionResult<'a>, SolverError> {
        let failures = self.prove_until(&mut claims, ProofTarget::AllClaims, GiveUp::Never)?;
        Ok(InductionResult { proved: claims, failures })
    }

    /// Works like [`Self::prove_all`], but gives up if a rule fails when the solver has already got more than
    /// `questions` since its start. Returns `None` if that leaves some claims undecided.
    pub(super) fn prove_all_unless_rule_fails_after(
        &mut self,
        mut claims: Vec<InductiveClaim<'a>>,
        questions: usize,
    ) -> Result<Option<InductionResult<'a>>, SolverError> {
        let failures = self.prove_until(&mut claims, ProofTarget::AllClaims, GiveUp::IfRuleFailsAfter(questions))?;
        let is_complete = claims.iter().all(|claim| claim.is_proved);
        Ok(is_complete.then_some(InductionResult { proved: claims, failures }))
    }

    /// Removes claims from a list until the rest are inductive together, and marks these as proved. The list keeps its
    /// order. Returns the claims whose induction step has failed.
    ///
    /// It ends early in two cases, and then marks nothing as proved:
    /// - no unproved claim of the `target` remains;
    /// - the condition of `give_up` holds.
    pub(super) fn prove_until(
        &mut self,
        claims: &mut Vec<InductiveClaim<'a>>,
        target: ProofTarget<'_, 'a>,
        give_up: GiveUp,
    ) -> Result<Vec<FailedClaim<'a>>, SolverError> {
        claims.retain(|claim| claim.holds_at_first(self.setting));
        claims.retain(|claim| !claim.condition().as_ref().is_some_and(|it| self.evidence.purpose.forbids(it)));

        let mut failures = Vec::new();
        let mut cycle = ProofCycle::default();
        while claims.iter().any(|claim| target.includes(claim) && !claim.is_proved) {
            if cycle.is_complete(claims) {
                self.record_proofs(claims, &cycle.proofs);
                break;
            }

            match self.prove(claims, cycle.current)? {
                Inductive::Yes(proof) => cycle.accept_current(proof, claims),
                Inductive::No(failure) => {
                    let gives_up = match give_up {
                        GiveUp::Never => false,
                        GiveUp::IfRuleFailsAfter(questions) => {
                            failure.claim.is_rule() && self.solver.questions > questions
                        }
                    };
                    cycle.drop_current(claims);
                    failures.push(*failure);
                    if gives_up {
                        break;
                    }
                }
            }
        }
        Ok(failures)
    }

    fn record_proofs(&mut self, claims: &mut [InductiveClaim<'a>], proofs: &[ClaimProof]) {
        for claim in claims {
            if !claim.is_proved
                && let Some(rule) = claim.rule()
            {
                self.evidence.prove(RuleId::declared(rule), Proof::Induction { needs_inferred_invariants: false });
            }
            claim.is_proved = true;
        }

        for proof in proofs {
            for (entity, rows) in &proof.row_limits {
                self.evidence.ledger.limit_rows(
                    *entity,
                    self.setting.system_with_logs.entity(*entity).name.as_str(),
                    *rows,
                );
            }
            if self.setting.options.unbounded.certificate {
                self.evidence.ledger.certificate += &proof.text;
            }
        }
    }

    /// Proves that every transition keeps the claim with an index, if `all` claims hold before it.
    fn prove(&mut self, all: &[InductiveClaim<'a>], index: usize) -> Result<Inductive<'a>, SolverError> {
        let claim = &all[index];
        let mut proof = ClaimProof::default();
        if claim.is_proved {
            proof.text =
                format!("; The induction assumes {}, which a search or an earlier induction proved.\n", claim.name);
            return Ok(Inductive::Yes(proof));
        }

        let mut world = SmtScript::untyped(self.setting.places, None);
        // `basis` is the row in the earlier world in which the command was issued. Only a check may assume such a
        // world: a migration starts from stored rows, and knows nothing of their past.
        if self.evidence.purpose.knows_history() && claim.reads_basis() {
            world.declare_basis();
        }

        let failure = |cause, description, step| {
            let gap = FailedInduction::without_world(cause, description);
            Inductive::No(Box::new(FailedClaim { claim: claim.clone(), gap, step, guesses: Vec::new() }))
        };
        for (transition, broken) in ways_to_break(claim, &world) {
            if let Some(construct) = broken.gaps.unsupported {
                return Ok(failure(
                    InductionFailure::UnsupportedConstruct,
                    format!("induction does not cover {construct}"),
                    None,
                ));
            }

            let name = match transition {
                WorldChange::Step(step) => step_name(self.setting.system_with_logs, step),
                WorldChange::Waiting => "waiting".to_owned(),
            };
            // Refuting the script shows that the transition keeps the claim.
            if let Some(refutation) = refute(self.solver, &broken, all, index)? {
                proof.add(refutation, &format!("{name} breaks {}", claim.name));
                continue;
            }

            return Ok(match transition {
                WorldChange::Step(step) => {
                    // The scripts that infer invariants and show a step have no basis.
                    let shown_step = if broken.worlds.has_basis { None } else { Some(step) };
                    failure(
                        InductionFailure::Step,
                        format!("Z3 could not prove that `{name}` keeps the rule"),
                        shown_step,
                    )
                }
                WorldChange::Waiting => {
                    let kept = "the rule stays true while time passes, however late the timers are";
                    failure(InductionFailure::Step, format!("Z3 could not prove that {kept}"), None)
                }
            });
        }
        Ok(Inductive::Yes(proof))
    }
}

/// Lists the transitions that may break a claim, each with the script that says that it does so from a world.
fn ways_to_break<'s>(
    claim: &InductiveClaim<'_>,
    world: &SmtScript<'s>,
) -> impl Iterator<Item = (WorldChange, SmtScript<'s>)> {
    let waiting = claim.broken_by_waiting(world).map(|script| (WorldChange::Waiting, script));
    let steps = claim.steps(world.places.system).into_iter();
    steps.filter_map(|step| Some((WorldChange::Step(step), claim.broken_by(world.clone(), step)?))).chain(waiting)
}
