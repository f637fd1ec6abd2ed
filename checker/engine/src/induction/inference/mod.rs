//! Finds the auxiliary invariants that make a true rule inductive.
//!
//! | module | job |
//! |---|---|
//! | `selvedge_smt::guesses` | the premises and conclusions of clauses |
//! | `table`, `premises` | find the clauses that hold in the observed worlds, and fail in another |
//! | `spaces`, `equations` | build the tables when they are needed, and add equations to them |
//! | `candidates`, `ranking` | collect the guesses about whole worlds and the clauses of all tables, and rank the clauses |
//! | `selection` | selects the invariants that a rule needs, with its records in `pool` and `step_proofs` |
//! | `support` | finds those for one step, by excluding one counterexample after the other |
//! | `choice`, `blind_tries` | choose the guesses that exclude a counterexample, and try others if there is none |
//! | `reads` | the values on which it depends whether a step keeps a claim |
//! | `question`, `small_worlds` | ask the solver for it: about any number of rows, and about a few |
//! | `single_rows`, `polyhedra` | derive the invariant for a rule about one row from the commands |
//! | `assumed`, `listing`, `screening` | find the invariants that a migration has to test |
//!
//! A *guess* is a condition that may be an invariant. Most are *clauses*: rows in certain states that satisfy some
//! premises also satisfy a conclusion. A *space* has the premises and conclusions for one list of entities. A guess
//! *excludes* a world in which it is false. It is *costly* if it counts, adds or asks for rows.
//!
//! None of this has to be right. Its result is a list of further claims for [`Prover::prove_all`], which proves
//! them like declared rules, or drops them.

mod assumed;
mod blind_tries;
mod candidates;
mod choice;
mod equations;
mod listing;
mod polyhedra;
mod pool;
mod premises;
mod question;
mod ranking;
mod reads;
mod screening;
mod selection;
mod single_rows;
mod small_worlds;
mod spaces;
mod step_proofs;
mod support;
mod table;
mod wider_limits;

use super::claims::InductiveClaim;
use super::proof::{FailedClaim, ProofTarget};
use super::session::SmtSession;
use super::stages::InductionState;
use crate::induction::Prover;
use crate::rules::RuleId;
use candidates::Candidates;
use selection::Selection;
use selvedge_smt::guesses::candidates::Breadth;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_smt::guesses::units;
use selvedge_spec::internal::{PathRoots, compute};
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{Arithmetic, Expr, Literal, System};
use selvedge_spec::print::Printer;

/// The work that Z3 may spend on one rule with one range of guesses, in its own units.
const RULE_WORK: u64 = 15_000_000;

/// The work after which a range of guesses is tried for no further rule.
const ROUND_WORK: u64 = 60_000_000;

impl<'a> Prover<'_, 'a> {
    /// Tries to prove the user's lemmas and the open rules that are goals, with each range of guesses in turn.
    pub(super) fn infer_invariants(
        &mut self,
        breadths: &[Breadth],
        state: &mut InductionState<'a>,
        is_goal: &dyn Fn(usize) -> bool,
    ) -> Result<(), String> {
        let flow = ValueFlow::new(self.setting.places);
        for breadth in breadths {
            // The inference works on the step at which a claim fails. A failure without a step, such as a missing
            // encoding, is left alone.
            let fails_at_step = |it: &&FailedClaim<'_>| it.step.is_some();
            let is_open_goal = |it: &&FailedClaim<'_>| {
                it.claim.rule().is_some_and(|rule| is_goal(rule) && self.evidence.is_open(rule))
            };
            let rules = state.failures.iter().filter(fails_at_step).filter(is_open_goal);
            if rules.clone().count() == 0 {
                break;
            }

            let lemmas = state
                .failures
                .iter()
                .filter(fails_at_step)
                .filter(|it| self.evidence.kept.lemma(&it.claim.name).is_some());
            let goals: Vec<_> = lemmas.chain(rules).map(|failure| failure.claim.clone()).collect();
            self.infer_for(&goals, *breadth, &flow, state)?;
        }
        Ok(())
    }

    fn infer_for(
        &mut self,
        goals: &[InductiveClaim<'a>],
        breadth: Breadth,
        flow: &ValueFlow<'a>,
        state: &mut InductionState<'a>,
    ) -> Result<(), String> {
        let mut session = SmtSession::start(self.setting.options, self.setting.started, 0)?;
        // A guess that has failed for one goal fails for the next, so all goals share one selection.
        let mut selection = Selection::new(self.unbroken_claims(state), Candidates::new(self.evidence, flow, breadth));

        for goal in goals {
            let Some(failure) = state.failures.iter().position(|it| it.claim.is_same(goal)) else { continue };
            session.renew(RULE_WORK.min(ROUND_WORK.saturating_sub(session.spent())));

            let goal_index = selection.claims.index_of(goal);
            if let Some(needed) = selection.prove(self.evidence, &mut session, &[goal_index])? {
                let claims = needed.iter().map(|index| selection.claims[*index].clone()).collect();
                let remaining = self.confirm(state, claims, ProofTarget::Only(goal))?;
                // If none was dropped, the claims have got their names and proofs, which the later goals can use.
                if remaining.len() == needed.len() {
                    for (index, claim) in needed.into_iter().zip(remaining) {
                        selection.claims.update(index, claim);
                    }
                }
            } else if let Some((step, guesses)) = selection.obstacle(goal_index) {
                state.failures[failure].step = Some(step);
                state.failures[failure].guesses = guesses;
            }

            if let Some(rule) = goal.rule().filter(|rule| self.evidence.is_open(*rule)) {
                let is_cut = selection.is_exhausted(&session) || selection.candidates.is_cut();
                self.evidence.rules[RuleId::declared(rule).0].is_inference_cut |= is_cut;
            }
        }
        Ok(())
    }

    /// Names the guesses among some claims, and runs the induction for the sake of the `target`. The claims that it
    /// proves join `state.proved`, and leave `state.failures`. Returns the claims that it has not dropped.
    fn confirm(
        &mut self,
        state: &mut InductionState<'a>,
        mut claims: Vec<InductiveClaim<'a>>,
        target: ProofTarget<'_, 'a>,
    ) -> Result<Vec<InductiveClaim<'a>>, String> {
        let mut inferred = Vec::new();
        for claim in claims.iter_mut().filter(|claim| claim.is_guess()) {
            let condition = claim.condition().expect("a guess is about worlds");
            let condition = units::with_units(self.setting.places, &condition, &PathRoots::new(None, None));
            *claim = InductiveClaim::invariant(self.evidence.name_for_invariant(), condition);
            inferred.push(claim.name.clone());
        }

        let were_open: Vec<_> = claims.iter().filter(|claim| !claim.is_proved).cloned().collect();
        let remaining = self.prove_until(&mut state.solver, claims, target, usize::MAX)?.remaining;

        let is_new = |claim: &&InductiveClaim<'a>| claim.is_proved && were_open.iter().any(|open| open.is_same(claim));
        let proved: Vec<_> = remaining.iter().filter(is_new).cloned().collect();
        for claim in &proved {
            state.failures.retain(|failure| !failure.claim.is_same(claim));
            if let Some(rule) = claim.rule() {
                self.evidence.rules[RuleId::declared(rule).0]
                    .grounds
                    .push("it needs the inferred invariants".to_owned());
            } else if inferred.contains(&claim.name) {
                self.report_invariant(claim);
            }
        }
        self.report_kept(&proved);
        state.proved.extend(proved);
        Ok(remaining)
    }

    /// Records the proofs of those claims that come from the proof file.
    pub(super) fn report_kept(&mut self, proved: &[InductiveClaim<'a>]) {
        for claim in proved {
            if let Some(kept) = self.evidence.kept.invariants.iter_mut().find(|kept| kept.name == claim.name) {
                kept.is_proved = true;
                if !kept.is_lemma {
                    self.report_invariant(claim);
                }
            }
        }
    }

    fn report_invariant(&mut self, claim: &InductiveClaim<'a>) {
        let system = self.setting.places.system;
        let Some(condition) = claim.condition() else { return };
        let text = Printer::new(system).expr(&with_written_limits(&folded(system, &condition)));

        // A declaration cannot speak of the messages that have been emitted.
        let reads_messages = claim.entities().into_iter().flatten().any(|entity| system.is_hidden(entity));
        let rule = format!("{}always {}: {text};", if reads_messages { "// " } else { "" }, claim.name);
        if self.setting.options.unbounded.certificate {
            self.evidence.report.certificate += &format!("; {rule}\n");
        }
        self.evidence.report.invariants.push(rule);
        self.evidence.kept.inferred.push(text);
    }
}

/// Replaces each comparison of two constants by `true` or `false`, because a declaration must not contain one.
fn folded(system: &System, condition: &Expr) -> Expr {
    let varies =
        |part: &Expr| !matches!(part, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Literal(_));
    if matches!(condition, Expr::Compare(..))
        && !condition.contains(varies)
        && let Ok(value) = Scope::world(system, &World::empty(system)).holds(condition)
    {
        return if value { Expr::All(Vec::new()) } else { Expr::Any(Vec::new()) };
    }
    condition.map_children(|child, _| folded(system, child))
}

/// Makes the printer write the `max(divisor, 1)` of each division. A guess may lack the guard that keeps its divisor positive.
fn with_written_limits(expr: &Expr) -> Expr {
    match expr.map_children(|child, _| with_written_limits(child)) {
        Expr::Arithmetic(operation @ (Arithmetic::Div | Arithmetic::Rem), dividend, divisor)
            if matches!(*divisor, Expr::Arithmetic(Arithmetic::Max, ..)) =>
        {
            compute(operation, *dividend, compute(Arithmetic::Max, *divisor, Expr::Literal(Literal::Int(1))))
        }
        other => other,
    }
}
