//! Proves safety rules by induction: they hold in the first worlds, and no step from a world in which they all hold
//! breaks one.
//!
//! A *claim* is a rule, or an auxiliary invariant that helps to prove rules.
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
    /// The step that may break the claim; `None` if waiting may, if the encoding does not cover the claim or a step, or
    /// if the question had the earlier world in which the command was issued (`basis`).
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

/// The result of a complete induction. Claims that are forbidden, or false in a first world, are in neither list.
pub(super) struct InductionResult<'a> {
    /// The claims that are inductive together, in their order.
    pub(super) proved: Vec<InductiveClaim<'a>>,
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
        mut claims: Vec<InductiveClaim<'a>>,
    ) -> Result<InductionResult<'a>, String> {
        let failures = self.prove_until(solver, &mut claims, ProofTarget::AllClaims, None)?;
        Ok(InductionResult { proved: claims, failures })
    }

    /// Works like [`Self::prove_all`], but gives up if a rule fails when the solver has already got more than
    /// `questions` since its start. Returns `None` if that leaves some claims undecided.
    pub(super) fn prove_all_unless_rule_fails_after(
        &mut self,
        solver: &mut SmtSolver<'_>,
        mut claims: Vec<InductiveClaim<'a>>,
        questions: usize,
    ) -> Result<Option<InductionResult<'a>>, String> {
        let failures = self.prove_until(solver, &mut claims, ProofTarget::AllClaims, Some(questions))?;
        let is_complete = claims.iter().all(|claim| claim.is_proved);
        Ok(is_complete.then_some(InductionResult { proved: claims, failures }))
    }

    /// Removes claims from a list until the rest are inductive together, and marks these as proved. The list keeps its
    /// order. Returns the claims whose induction step has failed.
    ///
    /// It ends early in two cases, and then marks nothing as proved:
    /// - no unproved claim of the `target` remains;
    /// - a rule fails when the solver has got more questions since its start than `give_up_on_failure_after`.
    pub(super) fn prove_until(
        &mut self,
        solver: &mut SmtSolver<'_>,
        claims: &mut Vec<InductiveClaim<'a>>,
        target: ProofTarget<'_, 'a>,
        give_up_on_failure_after: Option<usize>,
    ) -> Result<Vec<FailedClaim<'a>>, String> {
        claims.retain(|claim| claim.holds_at_first(self.setting));
        claims.retain(|claim| !claim.condition().as_ref().is_some_and(self.is_forbidden));

        // `next` cycles through the claims. `proofs` has a proof for each of the claims just before `next`, so all are
        // proved once there are as many proofs as claims.
        let mut failures = Vec::new();
        let mut next = 0;
        let mut proofs = Vec::new();
        while claims.iter().any(|claim| target.includes(claim) && !claim.is_proved) {
            if proofs.len() == claims.len() {
                self.record_proofs(claims, &proofs);
                break;
            }

            next %= claims.len();
            match self.prove(solver, &claims[next], claims)? {
                Ok(proof) => {
                    proofs.push(proof);
                    next += 1;
                }
                Err(failure) => {
                    // The following claim moves to `next`. The proofs so far have assumed the dropped claim, and must be
                    // repeated. Only a claim about steps is never assumed, so then they stay valid.
                    let dropped = claims.remove(next);
                    if !dropped.is_about_steps() {
                        proofs.clear();
                    }

                    let is_late = give_up_on_failure_after.is_some_and(|limit| solver.questions > limit);
                    let gives_up = dropped.is_rule() && is_late;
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

/// The claims that a question assumes before the step.
#[derive(Clone, Copy)]
enum Assumed {
    /// The claim to prove, and those that neither count, add nor ask for rows.
    CheapClaims,
    AllClaims,
}

/// The *laws* that a question has. They are axioms about counts and sums over rows.
#[derive(Clone, Copy, PartialEq)]
enum Laws {
    Basic,
    /// Also those that few proofs need.
    Further,
}

/// The assumption that a question makes about the size of sums.
#[derive(Clone, Copy, PartialEq)]
enum Sums {
    MayOverflow,
    /// No sum overflows. That holds up to a number of rows, which the proof reports.
    Exact,
}

/// The questions that follow if the cheap claims with the basic laws give no proof, in their order.
const LATER_TRIES: [(Assumed, Laws, Sums); 7] = [
    (Assumed::AllClaims, Laws::Basic, Sums::MayOverflow),
    (Assumed::CheapClaims, Laws::Basic, Sums::Exact),
    (Assumed::AllClaims, Laws::Basic, Sums::Exact),
    (Assumed::CheapClaims, Laws::Further, Sums::MayOverflow),
    (Assumed::AllClaims, Laws::Further, Sums::MayOverflow),
    (Assumed::CheapClaims, Laws::Further, Sums::Exact),
    (Assumed::AllClaims, Laws::Further, Sums::Exact),
];

/// Returns true, and extends the proof, if no world that satisfies all claims has the step of a script.
///
/// Each try assumes some of the claims and some laws, so `unsat` for any of them is a proof; `unknown` is none. The
/// cheap ones come first, because a needless assumption can make Z3 give up. So do the tactics:
/// 1. [`Tactic::Triggers`] instantiates quantifiers only with terms that occur. It gets the cheap claims, and then the
///    [`LATER_TRIES`].
/// 2. [`Tactic::Models`] also instantiates them with the values of Z3's models. It gets all claims.
/// 3. [`Tactic::Products`] first multiplies products out. It gets the cheap claims, if the script has a product.
fn refute(
    solver: &mut SmtSolver<'_>,
    broken: &SmtScript<'_>,
    claim: &InductiveClaim<'_>,
    all: &[InductiveClaim<'_>],
    title: &str,
    proof: &mut Proof,
) -> Result<bool, String> {
    // Two tries can have the same script, for example if no claim is costly. The solver gets it only once.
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

    // The number of rows up to which sums are exact follows from the types of the summands. So a proof may assume exact
    // sums only if no claim about types has been dropped.
    let entity_count = broken.named.len();
    let has_types = all.iter().filter(|other| other.is_about_types()).count() == entity_count;
    for (assumed, laws, sums) in LATER_TRIES {
        if sums == Sums::Exact && !has_types {
            continue;
        }
        let mut script = match assumed {
            Assumed::CheapClaims => with_cheap_claims.clone(),
            Assumed::AllClaims => with_all_claims.clone(),
        };
        if laws == Laws::Further {
            script.relate_sums_further();
        }
        let row_limits = if sums == Sums::Exact { script.assume_exact_sums() } else { RowLimits::new() };
        if ask(&script, Tactic::Triggers, row_limits)? {
            return Ok(true);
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
