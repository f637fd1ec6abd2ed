//! Collects guesses that exclude the small worlds from which a step breaks a claim.
//!
//! A rule says that shipped orders are paid. The solver shows an unpaid order in `Packed`, which `Ship` would take.
//! Every run agrees with the guess "packed orders are paid", and that world does not. So the guess is assumed, and the
//! [`Question`] is asked again. `choice.rs` chooses the guesses that exclude one world.

use super::observations::TimedWorld;
use super::question::{Question, RankedGuess, WORK, best_core};
use super::selection::{Selection, WorldSource};
use crate::evidence::Evidence;
use crate::induction::counterexample::rows_for_step;
use crate::induction::model::SolverModel;
use crate::induction::session::SmtSession;
use crate::induction::solver::{SolverAnswer, SolverError};
use crate::runs::worlds_from;
use selvedge_smt::encoding::clock::NOW;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::interpret::World;
use std::sync::Arc;

/// The rows of a small world beyond those that a question names.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum WorldSize {
    /// This many of each entity.
    Spare(usize),
    /// Any number, which show only in counts and sums. Lists likewise have elements that show only in their lengths.
    Crowd,
}

/// The result of a search among small worlds.
pub(super) enum SmallWorlds {
    /// No world is left.
    Excluded {
        /// The costly guesses that were needed for that. The list may also have other claims, which mean nothing.
        enough: Vec<usize>,
    },
    /// Some world satisfies all guesses.
    Remain,
    /// The search has reached a limit, could not read a world, or could not exclude a crowd.
    Unknown,
}

/// A question about small worlds that the solver has received. Only [`Selection::add_guesses`] adds assumptions.
struct PosedQuestion<'q, 'a> {
    question: &'q mut Question<'a>,
    /// The encoding of the small world. Its text has been sent, and is empty.
    script: SmtScript<'a>,
    /// The claims that the solver assumes, in the order in which they were added.
    assumed: Vec<usize>,
}

impl<'a> Selection<'_, 'a> {
    /// Adds guesses to a question until its step breaks the claim in no small world, or such a world satisfies all
    /// guesses.
    pub(super) fn exclude_worlds(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        question: &mut Question<'a>,
        size: WorldSize,
    ) -> Result<SmallWorlds, SolverError> {
        let claim = &self.claims[question.claim];
        let places = evidence.setting.places;
        let world = match size {
            WorldSize::Spare(spare) => SmtScript::for_example(places, &rows_for_step(&question.script, claim, spare)),
            WorldSize::Crowd => SmtScript::with_crowd(places, &rows_for_step(&question.script, claim, 0)),
        };

        let Some(mut script) = claim.broken_by(world, question.step) else {
            // The step does not concern the claim among these rows, which says nothing about more rows.
            return Ok(SmallWorlds::Unknown);
        };
        let assumed = [question.always_assumed.clone(), question.all_guesses()].concat();
        self.assume(&mut script, &assumed);

        session.with_script(script, |session, script| {
            self.exclude_one_by_one(evidence, session, PosedQuestion { question, script, assumed }, size)
        })
    }

    /// Asks for a world and assumes guesses that exclude it, again and again.
    fn exclude_one_by_one(
        &mut self,
        evidence: &Evidence<'a>,
        session: &mut SmtSession<'_>,
        mut posed: PosedQuestion<'_, 'a>,
        size: WorldSize,
    ) -> Result<SmallWorlds, SolverError> {
        loop {
            let answer = session.check_numbered(&posed.assumed, WORK)?;
            if answer == SolverAnswer::Unknown || self.is_exhausted(session) {
                return Ok(SmallWorlds::Unknown);
            }
            if answer == SolverAnswer::Unsat {
                return Ok(SmallWorlds::Excluded { enough: self.needed_costly(session, &posed)? });
            }

            // Each world counts against a budget. Its number also seeds the random steps from it.
            let seed = self.count_counterexample() as u64;
            let mut model = SolverModel::new(&mut session.solver, &mut posed.script);
            let now = model.instant(NOW).unwrap_or(evidence.setting.declared_system.clock_start);
            let Some(world) = model.world(Moment::Before) else { return Ok(SmallWorlds::Unknown) };
            let before = (Arc::new(world), now);

            let chosen = self.choose_guesses(&before, posed.question, &posed.assumed);
            if !chosen.is_empty() {
                self.add_guesses(session, &mut posed, chosen)?;
                continue;
            }

            // No guess excludes this world. With a crowd it is no real world, so nothing follows from that.
            if size == WorldSize::Crowd {
                return Ok(SmallWorlds::Unknown);
            }
            if let Some(after) = model.world(Moment::After) {
                self.drop_guesses_broken_later(evidence, &before, after, seed);
            }
            self.note_obstacle(posed.question.claim, posed.question.step, posed.question.all_guesses());
            return Ok(SmallWorlds::Remain);
        }
    }

    /// Takes random steps from the world `after` a counterexample, and drops the guesses that these steps break.
    ///
    /// No guess excludes the world `before`, so it satisfies every inductive set of guesses, and so does each later
    /// world, reachable or not. If "packed orders are paid" holds in `before`, and fails three steps later, that guess
    /// is part of no such set. Dropping it here saves the solver an attempt at its proof.
    fn drop_guesses_broken_later(&mut self, evidence: &Evidence<'a>, before: &TimedWorld, after: World, seed: u64) {
        let (_, now) = before;
        for later in worlds_from(evidence.setting, after, *now, seed) {
            self.observe(later, WorldSource::StepsFrom(before));
        }
    }

    /// Adds guesses to a question, and lets the solver assume them.
    fn add_guesses(
        &self,
        session: &mut SmtSession<'_>,
        posed: &mut PosedQuestion<'_, 'a>,
        guesses: Vec<RankedGuess>,
    ) -> Result<(), SolverError> {
        let claims: Vec<_> = guesses.iter().map(|guess| guess.claim).collect();
        self.assume(&mut posed.script, &claims);
        session.add(&mut posed.script)?;
        posed.assumed.extend(claims);
        posed.question.guesses.extend(guesses);
        Ok(())
    }

    /// Returns the list for [`SmallWorlds::Excluded`], after the solver has found no further world.
    ///
    /// The solver is asked again to do without as many costly guesses as it can, while all other assumptions stay. If it
    /// gives up, all costly guesses count as needed.
    fn needed_costly(
        &self,
        session: &mut SmtSession<'_>,
        posed: &PosedQuestion<'_, 'a>,
    ) -> Result<Vec<usize>, SolverError> {
        let costly = posed.question.guesses_by_rank(|it| self.claims[it].is_costly());
        if costly.is_empty() {
            return Ok(costly);
        }

        let fixed: Vec<_> = posed.assumed.iter().copied().filter(|it| !costly.contains(it)).collect();
        let used = best_core(session, &fixed, &costly)?;
        Ok(used.map_or(costly, Vec::from_iter))
    }
}
