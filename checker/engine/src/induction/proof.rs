//! Proves safety rules by induction: they hold in the first worlds, and no step from a world in which they all hold
//! breaks one.
//!
//! A claim that fails is dropped, and the others are proved again without it (the Houdini algorithm). Nothing is
//! assumed of a world but the claims: even that rows have their types is one of them. So a gap in the static analysis
//! can cost a proof, but cannot produce one.

use super::Prover;
use super::assumptions::assume;
use super::claims::{InductiveClaim, StepId, assume_invariants_after};
use super::solver::{SmtSolver, Tactic};
use crate::evidence::RuleEvidence;
use crate::rules::RuleId;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::sums::{RowLimits, limit_rows};

/// A claim that induction does not prove.
#[derive(Clone)]
pub(super) struct FailedClaim<'a> {
    pub(super) claim: InductiveClaim<'a>,
    pub(super) reason: String,
    /// The step that may break the claim; `None` if waiting may, or the encoding does not cover the claim or a step.
    pub(super) step: Option<StepId>,
    /// Guesses that hold in all runs, and do not exclude that step.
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

/// The result of an induction. Claims that are forbidden, or false in a first world, are in neither list.
pub(super) struct InductionResult<'a> {
    /// The claims that were not dropped, in their order. They are marked as proved, unless the induction ended early.
    pub(super) remaining: Vec<InductiveClaim<'a>>,
    /// The claims whose induction step failed.
    pub(super) failures: Vec<FailedClaim<'a>>,
}

/// The evidence that every step keeps a claim.
#[derive(Default)]
struct Proof {
    /// The questions, for a certificate.
    text: String,
    row_limits: RowLimits,
}

impl<'a> Prover<'_, 'a> {
    /// Drops claims until the rest are inductive together, and so proved. It records their proofs in the evidence, and
    /// adds their conditions to `self.state.invariants`.
    pub(super) fn prove_all(
        &mut self,
        solver: &mut SmtSolver<'_>,
        claims: Vec<InductiveClaim<'a>>,
    ) -> Result<InductionResult<'a>, String> {
        self.prove_until(solver, claims, ProofTarget::AllClaims, usize::MAX)
    }

    /// Works like [`Self::prove_all`], but ends early in two cases, and then marks nothing as proved:
    /// - no unproved claim of the `target` remains;
    /// - a rule fails when the solver has already got more than `max_questions` since its start.
    pub(super) fn prove_until(
        &mut self,
        solver: &mut SmtSolver<'_>,
        mut claims: Vec<InductiveClaim<'a>>,
        target: ProofTarget<'_, 'a>,
        max_questions: usize,
    ) -> Result<InductionResult<'a>, String> {
        claims.retain(|claim| claim.holds_at_first(self.setting));
        claims.retain(|claim| !claim.condition().as_ref().is_some_and(self.is_forbidden));

        // `next` cycles through the claims. `proofs` has a proof for each of the claims just before `next`, so all are
        // proved once there are as many proofs as claims.
        let mut failures = Vec::new();
        let mut next = 0;
        let mut proofs = Vec::new();
        while claims.iter().any(|claim| target.includes(claim) && !claim.is_proved) {
            if proofs.len() == claims.len() {
                self.record_proofs(&mut claims, &proofs);
                break;
            }

            next %= claims.len();
            match self.prove(solver, &claims[next], &claims)? {
                Ok(proof) => {
                    proofs.push(proof);
                    next += 1;
                }
                Err(failure) => {
                    // The proofs so far assumed this claim, unless it is about steps.
                    if !claims.remove(next).is_about_steps() {
                        proofs.clear();
                    }
                    let gives_up = failure.claim.is_rule() && solver.questions > max_questions;
                    failures.push(*failure);
                    if gives_up {
                        break;
                    }
                }
            }
        }
        Ok(InductionResult { remaining: claims, failures })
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
            proof
                .row_limits
                .iter()
                .for_each(|(entity, rows)| limit_rows(&mut self.evidence.row_limits, *entity, *rows));
            if self.setting.options.unbounded.certificate {
                self.evidence.report.certificate += &proof.text;
            }
        }
    }

    /// Says which timing and which deliveries a proof covers.
    fn generality(&self) -> String {
        let system = self.setting.system;
        let has_skew = system.bounds.iter().flat_map(|bound| &bound.skew).any(|skew| *skew > 0);
        let parts = [
            (self.setting.uses_time, "every instant up to the year 4000"),
            (system.has_timers(), "any delay of its timers"),
            (self.setting.uses_time && has_skew, "the greatest skews of its bounds"),
            (system.commands.iter().any(|it| it.from.is_some()), "messages in any order, with any delay and repeats"),
        ];
        let parts: Vec<_> = parts.iter().filter(|(applies, _)| *applies).map(|(_, text)| *text).collect();
        match &parts[..] {
            [] => String::new(),
            [only] => format!(", for {only}"),
            [others @ .., last] => format!(", for {} and {last}", others.join(", ")),
        }
    }

    /// Proves that every step keeps a claim, which is one of `all`. The outer error ends the induction.
    fn prove(
        &self,
        solver: &mut SmtSolver<'_>,
        claim: &InductiveClaim<'a>,
        all: &[InductiveClaim<'a>],
    ) -> Result<Result<Proof, Box<FailedClaim<'a>>>, String> {
        let mut proof = Proof::default();
        if claim.is_proved {
            proof.text =
                format!("; The induction assumes {}, which a search or an earlier induction proved.\n", claim.name);
            return Ok(Ok(proof));
        }

        let mut world = SmtScript::untyped(self.setting.places, None);
        // `basis` is the row in the earlier world in which the command was issued. A migration, which makes no report,
        // starts from stored rows, and knows nothing of their earlier worlds.
        if self.evidence.has_report && claim.reads_basis() {
            world.declare_basis();
        }

        let fail =
            |reason, step| Ok(Err(Box::new(FailedClaim { claim: claim.clone(), reason, step, guesses: Vec::new() })));
        // Each way to break the claim has a script, and a step unless it is the passing of time.
        let waiting = claim.broken_by_waiting(&world).map(|script| (None, script));
        let steps = claim.steps(self.setting.places.system).into_iter();
        let commands = steps.filter_map(|step| Some((Some(step), claim.broken_by(world.clone(), step)?)));

        for (step, script) in commands.chain(waiting) {
            if let Some(construct) = script.unsupported {
                return fail(format!("induction does not cover {construct}"), None);
            }

            let name = step.map_or("waiting".to_owned(), |step| self.step_name(step));
            if !refute(solver, &script, claim, all, &format!("{name} breaks {}", claim.name), &mut proof)? {
                let kept = match step {
                    Some(_) => format!("`{name}` keeps the rule"),
                    None => "the rule stays true while time passes, however late the timers are".to_owned(),
                };
                // The scripts that infer invariants and show a step have no basis.
                let step = if script.has_basis { None } else { step };
                return fail(format!("Z3 could not prove that {kept}"), step);
            }
        }
        Ok(Ok(proof))
    }

    pub(super) fn step_name(&self, step: StepId) -> String {
        let (command, outcome) = step;
        let command = self.setting.places.system.command(command);
        format!("{}.{}", command.name, command.outcome(outcome).name)
    }
}

/// Returns true, and extends the proof, if no world that satisfies all claims has the step of a script.
///
/// Each try assumes some of the claims and some laws, so `unsat` for any of them is a proof; `unknown` is none. The
/// cheap ones come first, because a needless assumption can make Z3 give up.
fn refute(
    solver: &mut SmtSolver<'_>,
    broken: &SmtScript<'_>,
    claim: &InductiveClaim<'_>,
    all: &[InductiveClaim<'_>],
    title: &str,
    proof: &mut Proof,
) -> Result<bool, String> {
    let mut asked = Vec::new();
    let mut ask = |script: &SmtScript<'_>, tactic: Tactic, row_limits: RowLimits| -> Result<bool, String> {
        let question = (tactic, script.text.clone());
        let is_refuted = !asked.contains(&question) && solver.refutes(&script.text, tactic)?;
        asked.push(question);
        if is_refuted {
            proof.text += &tactic.certificate(&script.text, title);
            row_limits.into_iter().for_each(|(entity, rows)| limit_rows(&mut proof.row_limits, entity, rows));
        }
        Ok(is_refuted)
    };

    let mut with_cheap_claims = broken.clone();
    assume(&mut with_cheap_claims, all.iter().filter(|other| !other.is_costly() || std::ptr::eq(*other, claim)));
    if ask(&with_cheap_claims, Tactic::Triggers, RowLimits::new())? {
        return Ok(true);
    }
    let mut with_all_claims = broken.clone();
    assume(&mut with_all_claims, all);

    // A proof may assume that sums do not overflow, up to a number of rows that it reports. That number follows from
    // the types of the summands, so no claim about types may have been dropped.
    let entity_count = broken.named.len();
    let has_types = all.iter().filter(|other| other.is_about_types()).count() == entity_count;
    // Some of these combinations give the same script, which `ask` sends only once.
    for has_more_laws in [false, true] {
        for is_exact in [false, has_types] {
            for mut script in [with_cheap_claims.clone(), with_all_claims.clone()] {
                if has_more_laws {
                    script.relate_sums_further();
                }
                let row_limits = if is_exact { script.assume_exact_sums() } else { RowLimits::new() };
                if ask(&script, Tactic::Triggers, row_limits)? {
                    return Ok(true);
                }
            }
        }
    }
    with_all_claims.drop_laws_of_products();
    if ask(&with_all_claims, Tactic::Models, RowLimits::new())? {
        return Ok(true);
    }
    if !with_cheap_claims.has_products {
        return Ok(false);
    }

    // Take the invariant `heat + dose * shots <= 100`, and the rule `heat <= 100`. Z3 hardly finds that the invariant
    // before the step leaves room for one more dose. But it sees that the invariant after the step implies the rule.
    if claim.is_rule() {
        assume_invariants_after(&mut with_cheap_claims, all);
    }
    ask(&with_cheap_claims, Tactic::Products, RowLimits::new())
}
