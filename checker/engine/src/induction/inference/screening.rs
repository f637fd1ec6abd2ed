//! Drops the candidates that are not inductive in small worlds (the Houdini algorithm).
//!
//! With few rows the formulas need no quantifiers, so the solver answers quickly, and each of its worlds refutes many
//! candidates at once. A candidate that fails here would fail for any number of rows too.
//!
//! A *claim* is a statement to prove by induction, and a *candidate* is a guessed invariant. Screening proves nothing:
//! the caller passes the survivors to the induction.

use crate::induction::Prover;
use crate::induction::claims::{InductiveClaim, StepId, steps_of};
use crate::induction::session::SmtSession;
use crate::induction::solver::SolverAnswer;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::guesses::candidates::Candidate;
use selvedge_smt::guesses::merging::merge;
use std::collections::VecDeque;

/// The rows of each entity.
const ROWS: usize = 2;

/// The work for one question. It is hardest to show that no claim breaks, and giving up has the same effect.
const WORK: u64 = 400_000;

/// The questions about one outcome.
struct StepQuestion {
    /// Defines `b7` as "the step breaks claim 7", and asserts that it breaks a claim that is assumed.
    text: String,
    /// The claims that it can break.
    concerned: Vec<usize>,
}

/// The claims of the declaration, followed by the candidates.
struct Screening<'s, 'a> {
    claims: &'s [InductiveClaim<'a>],
    /// For each claim, true until it is dropped.
    is_alive: Vec<bool>,
}

impl<'a> Prover<'_, 'a> {
    /// Returns the claims and the candidates that are inductive together in small worlds. The claims come first, and the
    /// candidates follow as guesses.
    pub(super) fn screen(
        &self,
        session: &mut SmtSession<'_>,
        claims: Vec<InductiveClaim<'a>>,
        candidates: &[Candidate],
    ) -> Result<Vec<InductiveClaim<'a>>, String> {
        let system = self.setting.places.system;
        let own = claims.len();
        let all: Vec<_> =
            claims.into_iter().chain(candidates.iter().map(|it| InductiveClaim::guess(it.invariant(system)))).collect();
        // A claim that fails in a first world is no invariant.
        let is_alive = all.iter().map(|claim| claim.holds_at_first(self.setting)).collect();
        let mut screening = Screening { claims: &all, is_alive };

        let mut world = SmtScript::small(
            self.setting.places,
            &vec![ROWS; system.entities.len()],
            &self.setting.first[..1],
            &|_| false,
        );
        screening.assume_all(&mut world);
        let text = std::mem::take(&mut world.text);
        session.with(&text, |session| self.drop_claims(session, &world, &mut screening))?;

        let is_alive = &screening.is_alive;
        let guesses = merge(system, survivors(candidates, &is_alive[own..])).into_iter().map(InductiveClaim::guess);
        Ok(survivors(&all[..own], &is_alive[..own]).cloned().chain(guesses).collect())
    }

    /// Asks about each outcome in turn, until none breaks a claim.
    fn drop_claims(
        &self,
        session: &mut SmtSession<'_>,
        world: &SmtScript<'_>,
        screening: &mut Screening<'_, 'a>,
    ) -> Result<(), String> {
        let system = self.setting.places.system;
        let changes_rows = |&(command, outcome): &StepId| system.command(command).outcome(outcome).changes_rows();
        let mut steps: VecDeque<_> = steps_of(system).filter(changes_rows).collect();
        // The steps that break nothing under the present assumptions.
        let mut settled = Vec::new();
        while let Some(step) = steps.pop_front()
            && !session.is_exhausted()
        {
            let before = screening.count();
            let Some(question) = screening.question(world.clone(), step) else { continue };
            let is_settled = session.with(&question.text, |session| screening.ask(session, &question))?;
            self.setting.options.watch.found((before - screening.count()) as u64, 0);
            if screening.count() < before {
                steps.extend(settled.drain(..));
            }
            // A step about which the solver has given up is not asked about again. The induction examines it anyway.
            if is_settled {
                settled.push(step);
            }
        }
        Ok(())
    }
}

fn survivors<'i, T>(items: &'i [T], is_alive: &[bool]) -> impl Iterator<Item = &'i T> {
    items.iter().zip(is_alive).filter(|(_, is_alive)| **is_alive).map(|(item, _)| item)
}

impl Screening<'_, '_> {
    fn count(&self) -> usize {
        self.is_alive.iter().filter(|is_alive| **is_alive).count()
    }

    /// Lets `a7` stand for "claim 7 is assumed".
    fn assume_all(&mut self, script: &mut SmtScript<'_>) {
        for (index, claim) in self.claims.iter().enumerate() {
            script.text += &format!("(declare-const a{index} Bool)\n");
            match script.attempt(|script| claim.assumption(script)) {
                Some(Some(formula)) => script.assert(&format!("(=> a{index} {formula})")),
                // A claim about steps says nothing of a world.
                Some(None) => {}
                // The claim has no encoding.
                None => self.is_alive[index] = false,
            }
        }
    }

    /// Writes the question about a step; `None` if the step has no encoding, or concerns no claim.
    fn question(&mut self, mut script: SmtScript<'_>, step: StepId) -> Option<StepQuestion> {
        let (_, outcome) = step;
        let scope = script.attempt(|script| {
            let scope = script.step(step);
            script.assert_answers(outcome, &scope);
            scope
        })?;

        let mut concerned = Vec::new();
        for (index, claim) in self.claims.iter().enumerate() {
            if !self.is_alive[index] || claim.is_proved {
                continue;
            }
            let broken = claim.violation(&mut script, outcome, &scope);
            // With finitely many rows, a failed encoding leaves nothing behind that the solver cannot read.
            if script.unsupported.take().is_some() {
                self.is_alive[index] = false;
            } else if let Some(formula) = broken {
                script.text += &format!("(declare-const b{index} Bool)\n(assert (= b{index} {formula}))\n");
                concerned.push(index);
            }
        }

        let cases: String = concerned.iter().map(|index| format!(" (and a{index} b{index})")).collect();
        script.assert(&format!("(or false{cases})"));
        if concerned.is_empty() { None } else { Some(StepQuestion { text: script.text, concerned }) }
    }

    /// Drops claims until the step breaks none. Returns false if the solver gives up; the rest then stay.
    fn ask(&mut self, session: &mut SmtSession<'_>, question: &StepQuestion) -> Result<bool, String> {
        let names: Vec<_> = question.concerned.iter().map(|index| format!("b{index}")).collect();
        loop {
            let literal = |(index, is_alive): (usize, &bool)| {
                if *is_alive { format!("a{index}") } else { format!("(not a{index})") }
            };
            let literals: Vec<_> = self.is_alive.iter().enumerate().map(literal).collect();
            let answer = session.check(&literals, WORK)?;
            if answer != SolverAnswer::Sat {
                return Ok(answer == SolverAnswer::Unsat);
            }
            let before = self.is_alive.clone();
            for (index, is_broken) in question.concerned.iter().zip(session.values(&names)?) {
                self.is_alive[*index] &= !is_broken;
            }
            // A model that shows no broken claim would come again and again.
            if before == self.is_alive {
                break;
            }
        }
        Ok(false)
    }
}
