//! Finds the auxiliary invariants that make a true rule inductive.
//!
//! # An example
//!
//! Take the rule `all o in Order: o is Shipped implies o.is_charged`. The induction fails on it, because the solver can
//! start from a paid order that is not charged, and ship it. No run reaches that world. The condition `all o in Order:
//! o is Paid implies o.is_charged` holds in every world that runs have reached, and is false in the solver's. With it,
//! the rule is inductive. The condition then needs a proof of its own, which may need further ones.
//!
//! None of this has to be right. Its result is a list of further claims for [`Houdini`], which proves them
//! like declared rules, or drops them. So a mistake here can only lose a proof.
//!
//! # Claims
//!
//! A *claim* is a statement to prove by induction, known by its index. It is either *given* by the caller, like a rule
//! or the types or facts of an entity, or it is a *guess*: a condition that may be an invariant. A *goal* is a given
//! claim whose proof the caller wants, like the rule above.
//!
//! - A claim *excludes* the worlds in which it is false.
//! - It is *accepted* if it is proved or needed anyway, so that assuming it needs no further proof.
//! - It is *costly* if it counts, adds or asks for rows, and otherwise *cheap*. Assuming it brings further rows into a
//!   question, so several of these together soon use up the solver's work.
//!
//! A *question* asks the solver whether one step can break one claim, while some others are assumed. A *counterexample*
//! is a world from which it can.
//!
//! # Clauses
//!
//! A few guesses are about whole worlds, such as "no two seats have the same holder". Most are *clauses*: "each order
//! in `Packed` with `is_express` (a *premise*) has `fee > 0` (the *conclusion*)".
//!
//! A *space* lists the possible premises and conclusions for some entities, and a `Breadth` says which spaces are
//! tried. An *observation* has a row of each of these entities, all from one world of a run. The *table* of a space
//! finds the clauses that hold in all observations. A guess that no observation refutes is a *candidate*. A
//! *speculative* conclusion is an unlikely one, which is tried only if it excludes a counterexample.
//!
//! # Modules
//!
//! | module | job |
//! |---|---|
//! | `selvedge_smt::guesses` | the premises and conclusions of clauses |
//! | `table`, `observations`, `premises`, `generalisation` | find the clauses that hold in the observed worlds, and fail in another |
//! | `wider_limits` | guesses that a limit on the rows in some states also holds with one more state |
//! | `spaces`, `equations` | build the tables when they are needed, and add equations to them |
//! | `candidates`, `ranking` | collect the guesses about whole worlds and the clauses of all tables, and rank the clauses |
//! | `selection` | selects the invariants that a rule needs, with its records in `pool` and `step_proofs` |
//! | `support` | finds those for one step, by excluding one counterexample after the other |
//! | `choice`, `blind_tries` | choose the guesses that exclude a counterexample, and try others if there is none |
//! | `reads` | the values on which it depends whether a step keeps a claim |
//! | `question`, `small_worlds` | ask the solver for it: about any number of rows, and about a few |
//! | `single_rows`, `polyhedra` | derive the invariant for a rule about one row from the commands |
//! | `lemmas` | proves an invariant for which a rank asks |
//! | `assumed`, `listing`, `screening` | find the invariants that a migration has to test |
//! | `reporting` | writes the proved invariants into the report |

mod assumed;
mod blind_tries;
mod candidates;
mod choice;
mod equations;
mod generalisation;
mod lemmas;
mod listing;
mod observations;
mod polyhedra;
mod pool;
mod premises;
mod question;
mod ranking;
mod reads;
mod reporting;
mod screening;
mod selection;
mod single_rows;
mod small_worlds;
mod spaces;
mod step_proofs;
mod support;
mod table;
mod wider_limits;

pub(crate) use assumed::{needed_invariants, prove_guesses};
pub(super) use lemmas::prove_lemma;
pub(super) use reporting::report_kept;

use super::claims::InductiveClaim;
use super::proof::{GiveUp, Houdini, ProofTarget};
use super::session::SmtSession;
use super::stages::InductionState;
use crate::evidence::{Evidence, Setting};
use crate::induction::solver::SolverError;
use crate::ledger::Proof;
use crate::rules::RuleId;
use candidates::Candidates;
use pool::ClaimSet;
use reporting::report_invariant;
use selection::Selection;
use selvedge_smt::guesses::candidates::Breadth;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_smt::guesses::units;
use selvedge_spec::ir::PathRoots;

/// The work that Z3 may spend on one rule with one range of guesses, in its own units.
const RULE_WORK: u64 = 15_000_000;

/// The work after which a range of guesses is tried for no further rule.
const ROUND_WORK: u64 = 60_000_000;

/// The invariants that an inference considers.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Guesses {
    /// Clauses with at most one premise, over one row.
    OneRow,
    /// Those, and then the same over two rows.
    Plain,
    /// Linear inequalities between the numbers of one row, such as `padding - fill <= 8`.
    Polyhedra,
    /// More conditions, totals over entities, and several premises over up to three rows.
    Wide,
}

/// The search for the invariants that the failed rules of an induction need.
pub(super) struct InvariantSearch<'e, 'a> {
    setting: &'a Setting<'a>,
    evidence: &'e mut Evidence<'a>,
    state: &'e mut InductionState<'a>,
}

impl<'e, 'a> InvariantSearch<'e, 'a> {
    pub(super) fn new(evidence: &'e mut Evidence<'a>, state: &'e mut InductionState<'a>) -> Self {
        Self { setting: evidence.setting, evidence, state }
    }

    pub(super) fn infer(&mut self, guesses: Guesses) -> Result<(), SolverError> {
        match guesses {
            Guesses::OneRow => self.infer_invariants(&[Breadth::Plain]),
            Guesses::Plain => self.infer_invariants(&[Breadth::Plain, Breadth::Pairs]),
            Guesses::Polyhedra => self.infer_for_single_rows(),
            Guesses::Wide => self.infer_invariants(&[Breadth::Wide, Breadth::Long]),
        }
    }

    /// Tries to prove the open rules, with each range of guesses in turn. The user's failed lemmas only
    /// serve those rules, so they are tried first, but only while such a rule is left.
    fn infer_invariants(&mut self, breadths: &[Breadth]) -> Result<(), SolverError> {
        let flow = ValueFlow::new(self.setting.places);
        for breadth in breadths {
            // The inference works on the step at which a claim fails. A failure without a step, such as a missing
            // encoding, is left alone.
            let failed =
                self.state.failures.iter().filter(|failure| failure.step.is_some()).map(|failure| &failure.claim);
            let rules: Vec<_> = failed.clone().filter(|claim| self.is_open_goal(claim)).collect();
            if rules.is_empty() {
                break;
            }

            // `kept` has the entries of the proof file.
            let lemmas = failed.filter(|claim| self.evidence.kept.lemma(&claim.name).is_some());
            let goals: Vec<_> = lemmas.chain(rules).cloned().collect();
            self.infer_for(&goals, *breadth, &flow)?;
        }
        Ok(())
    }

    /// Returns true for the claim of an open rule.
    fn is_open_goal(&self, claim: &InductiveClaim<'_>) -> bool {
        claim.rule().is_some_and(|rule| self.evidence.open().is_safety(rule))
    }

    /// Seeks invariants for each goal in turn among one range of guesses, and lets the induction confirm them.
    fn infer_for(
        &mut self,
        goals: &[InductiveClaim<'a>],
        breadth: Breadth,
        flow: &ValueFlow<'a>,
    ) -> Result<(), SolverError> {
        // The solver gets its budget for each goal, below.
        let first_budget = 0;
        let mut session = SmtSession::start(self.setting.options, self.setting.started, first_budget)?;
        // A guess that has failed for one goal fails for the next, so all goals share one selection.
        let mut selection =
            Selection::new(self.state.unbroken_claims(self.evidence), Candidates::new(self.evidence, flow, breadth));

        for goal in goals {
            // The proof of an earlier goal may have proved this one too.
            let Some(failure) = self.state.failures.iter().position(|it| it.claim.is_same(goal)) else { continue };
            let work_left_in_round = ROUND_WORK.saturating_sub(session.spent());
            session.renew(RULE_WORK.min(work_left_in_round));

            let goal_index = selection.claims.index_of(goal);
            if let Some(needed) = selection.prove(self.evidence, &mut session, &[goal_index])? {
                self.confirm_selected(&mut selection, needed, goal)?;
            } else if let Some((step, guesses)) = selection.obstacle(goal_index) {
                // To explain the failure, keep the step at which the search got stuck, and the guesses tried for it.
                self.state.failures[failure].step = Some(step);
                self.state.failures[failure].guesses = guesses;
            }

            if let Some(rule) = goal.rule().filter(|rule| self.evidence.open().is_safety(*rule)) {
                let has_reached_budget = selection.is_exhausted(&session) || selection.candidates.is_cut();
                self.evidence.ledger[RuleId::declared(rule)].gaps_mut().is_inference_cut |= has_reached_budget;
            }
        }
        Ok(())
    }

    /// Lets the induction confirm the claims that a goal needs. If it drops none, the selection takes over their names
    /// and proofs, which the later goals can use.
    fn confirm_selected(
        &mut self,
        selection: &mut Selection<'_, 'a>,
        needed: ClaimSet,
        goal: &InductiveClaim<'a>,
    ) -> Result<(), SolverError> {
        let claims = needed.iter().map(|index| selection.claims[*index].clone()).collect();
        let not_dropped = self.confirm(claims, ProofTarget::Only(goal))?;
        // If none was dropped, the two lists have the same order.
        if not_dropped.len() == needed.len() {
            for (index, claim) in needed.into_iter().zip(not_dropped) {
                selection.claims.update(index, claim);
            }
        }
        Ok(())
    }

    /// Names the guesses among some claims, and runs the induction for the sake of the `target`. The claims that it
    /// proves join `state.proved`, and leave `state.failures`.
    ///
    /// Returns the claims that it has not dropped, in their order. They may be unproved, since the induction ends as soon
    /// as the target fails.
    fn confirm(
        &mut self,
        mut claims: Vec<InductiveClaim<'a>>,
        target: ProofTarget<'_, 'a>,
    ) -> Result<Vec<InductiveClaim<'a>>, SolverError> {
        let names_of_guesses = self.name_guesses(&mut claims);
        let were_open: Vec<_> = claims.iter().filter(|claim| !claim.is_proved).cloned().collect();
        Houdini::new(self.evidence, &mut self.state.solver).prove_until(&mut claims, target, GiveUp::Never)?;

        let is_new = |claim: &&InductiveClaim<'a>| claim.is_proved && were_open.iter().any(|open| open.is_same(claim));
        let newly_proved = claims.iter().filter(is_new).cloned().collect();
        self.record_newly_proved(newly_proved, &names_of_guesses);
        Ok(claims)
    }

    /// Replaces each guess among some claims by an invariant with a fresh name, and returns these names.
    fn name_guesses(&mut self, claims: &mut [InductiveClaim<'a>]) -> Vec<String> {
        let mut names = Vec::new();
        for claim in claims.iter_mut().filter(|claim| claim.is_guess()) {
            let condition = claim.condition().expect("a guess is about worlds");
            // This keeps the meaning, and makes sure that a duration is compared only with durations.
            let condition = units::with_units(self.setting.places, &condition, &PathRoots::new(None, None));
            *claim = InductiveClaim::invariant(self.evidence.kept.name_for_invariant(self.setting), condition);
            names.push(claim.name.clone());
        }
        names
    }

    /// Moves some claims from the failed to the proved ones, and reports the invariants among them that were guessed or
    /// come from the proof file.
    fn record_newly_proved(&mut self, proved: Vec<InductiveClaim<'a>>, names_of_guesses: &[String]) {
        for claim in &proved {
            self.state.failures.retain(|failure| !failure.claim.is_same(claim));
            if let Some(rule) = claim.rule() {
                self.evidence.prove(RuleId::declared(rule), Proof::Induction { needs_inferred_invariants: true });
            } else if names_of_guesses.contains(&claim.name) {
                report_invariant(self.evidence, claim);
            }
        }
        report_kept(self.evidence, &proved);
        self.state.proved.extend(proved);
    }
}
