//! Proves safety rules by induction: they hold in the first worlds, and no step from a world in which they all hold
//! breaks one.
//!
//! A *claim* is a rule, or an auxiliary invariant that helps to prove rules.
//! A claim that fails is dropped, and the others are proved again without it (the Houdini algorithm). Nothing is
//! assumed of a world but the claims: even that rows have their types is one of them. So a gap in the static analysis
//! can cost a proof, but cannot produce one.

use super::Prover;
use super::claims::{InductiveClaim, StepId};
use super::refutation::{Proof, refute};
use super::solver::{SmtSolver, SolverError};
use crate::evidence::RuleEvidence;
use crate::rules::RuleId;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::sums::limit_rows;
use selvedge_spec::spelling::enumeration;

/// A claim that induction does not prove.
#[derive(Clone)]
pub(super) struct FailedClaim<'a> {
    pub(super) claim: InductiveClaim<'a>,
    pub(super) reason: String,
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
    Yes(Proof),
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
    proofs: Vec<Proof>,
}

impl ProofCycle {
    fn is_complete(&self, claims: &[InductiveClaim<'_>]) -> bool {
        self.proofs.len() == claims.len()
    }

    fn accept_current(&mut self, proof: Proof, claims: &[InductiveClaim<'_>]) {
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

impl<'a> Prover<'_, 'a> {
    /// Drops claims until the rest are inductive together, and so proved. It records their proofs in the evidence, and
    /// adds their conditions to `self.state.invariants`.
    pub(super) fn prove_all(
        &mut self,
        solver: &mut SmtSolver<'_>,
        mut claims: Vec<InductiveClaim<'a>>,
    ) -> Result<InductionResult<'a>, SolverError> {
        let failures = self.prove_until(solver, &mut claims, ProofTarget::AllClaims, GiveUp::Never)?;
        Ok(InductionResult { proved: claims, failures })
    }

    /// Works like [`Self::prove_all`], but gives up if a rule fails when the solver has already got more than
    /// `questions` since its start. Returns `None` if that leaves some claims undecided.
    pub(super) fn prove_all_unless_rule_fails_after(
        &mut self,
        solver: &mut SmtSolver<'_>,
        mut claims: Vec<InductiveClaim<'a>>,
        questions: usize,
    ) -> Result<Option<InductionResult<'a>>, SolverError> {
        let failures =
            self.prove_until(solver, &mut claims, ProofTarget::AllClaims, GiveUp::IfRuleFailsAfter(questions))?;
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
        solver: &mut SmtSolver<'_>,
        claims: &mut Vec<InductiveClaim<'a>>,
        target: ProofTarget<'_, 'a>,
        give_up: GiveUp,
    ) -> Result<Vec<FailedClaim<'a>>, SolverError> {
        claims.retain(|claim| claim.holds_at_first(self.setting));
        claims.retain(|claim| !claim.condition().as_ref().is_some_and(self.is_forbidden));

        let mut failures = Vec::new();
        let mut cycle = ProofCycle::default();
        while claims.iter().any(|claim| target.includes(claim) && !claim.is_proved) {
            if cycle.is_complete(claims) {
                self.record_proofs(claims, &cycle.proofs);
                break;
            }

            match self.prove(solver, claims, cycle.current)? {
                Inductive::Yes(proof) => cycle.accept_current(proof, claims),
                Inductive::No(failure) => {
                    let gives_up = match give_up {
                        GiveUp::Never => false,
                        GiveUp::IfRuleFailsAfter(questions) => failure.claim.is_rule() && solver.questions > questions,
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

    fn record_proofs(&mut self, claims: &mut [InductiveClaim<'a>], proofs: &[Proof]) {
        for claim in claims {
            if !claim.is_proved
                && let Some(rule) = claim.rule()
            {
                let grounds =
                    vec![format!("Z3 proved it by induction over the steps of the declaration{}", self.generality())];
                self.evidence.rules[RuleId::declared(rule).0] =
                    RuleEvidence { grounds, is_inductive: true, ..RuleEvidence::default() };
            }
            claim.is_proved = true;
            if let Some(condition) = claim.condition().filter(|it| !self.state.invariants.contains(it)) {
                self.state.invariants.push(condition);
            }
        }

        for proof in proofs {
            for (entity, rows) in &proof.row_limits {
                limit_rows(&mut self.evidence.row_limits, *entity, *rows);
            }
            if self.setting.options.unbounded.certificate {
                self.evidence.report.certificate += &proof.text;
            }
        }
    }

    /// Says which timing and which deliveries a proof covers.
    fn generality(&self) -> String {
        let system = self.setting.declared_system;
        let has_skew = system.bounds.iter().flat_map(|bound| &bound.skew).any(|skew| *skew > 0);
        let parts = [
            (self.setting.uses_time, "every instant up to the year 4000"),
            (system.has_timers(), "any delay of its timers"),
            (self.setting.uses_time && has_skew, "the greatest skews of its bounds"),
            (system.commands.iter().any(|it| it.from.is_some()), "messages in any order, with any delay and repeats"),
        ];
        let parts: Vec<_> = parts.iter().filter(|(applies, _)| *applies).map(|(_, text)| *text).collect();
        if parts.is_empty() { String::new() } else { format!(", for {}", enumeration(&parts, "and")) }
    }

    /// Proves that every transition keeps the claim with an index, if `all` claims hold before it.
    fn prove(
        &self,
        solver: &mut SmtSolver<'_>,
        all: &[InductiveClaim<'a>],
        index: usize,
    ) -> Result<Inductive<'a>, SolverError> {
        let claim = &all[index];
        let mut proof = Proof::default();
        if claim.is_proved {
            proof.text =
                format!("; The induction assumes {}, which a search or an earlier induction proved.\n", claim.name);
            return Ok(Inductive::Yes(proof));
        }

        let mut world = SmtScript::untyped(self.setting.places, None);
        // `basis` is the row in the earlier world in which the command was issued. Only a check may assume such a
        // world: a migration starts from stored rows, and knows nothing of their past.
        if self.evidence.is_part_of_check && claim.reads_basis() {
            world.declare_basis();
        }

        let failure = |reason, step| {
            Inductive::No(Box::new(FailedClaim { claim: claim.clone(), reason, step, guesses: Vec::new() }))
        };
        for (transition, broken) in ways_to_break(claim, &world) {
            if let Some(construct) = broken.gaps.unsupported {
                return Ok(failure(format!("induction does not cover {construct}"), None));
            }

            let name = match transition {
                WorldChange::Step(step) => self.step_name(step),
                WorldChange::Waiting => "waiting".to_owned(),
            };
            // Refuting the script shows that the transition keeps the claim.
            if let Some(refutation) = refute(solver, &broken, all, index)? {
                proof.add(refutation, &format!("{name} breaks {}", claim.name));
                continue;
            }

            return Ok(match transition {
                WorldChange::Step(step) => {
                    // The scripts that infer invariants and show a step have no basis.
                    let shown_step = if broken.worlds.has_basis { None } else { Some(step) };
                    failure(format!("Z3 could not prove that `{name}` keeps the rule"), shown_step)
                }
                WorldChange::Waiting => {
                    let kept = "the rule stays true while time passes, however late the timers are";
                    failure(format!("Z3 could not prove that {kept}"), None)
                }
            });
        }
        Ok(Inductive::Yes(proof))
    }

    pub(super) fn step_name(&self, step: StepId) -> String {
        let (command, outcome) = step;
        let command = self.setting.system_with_logs.command(command);
        format!("{}.{}", command.name, command.outcome(outcome).name)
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
