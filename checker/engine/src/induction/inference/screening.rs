//! Drops the candidates that are not inductive in small worlds (the Houdini algorithm).
//!
//! With few rows the formulas need no quantifiers, so the solver answers quickly, and each of its worlds refutes many
//! candidates at once. A candidate that fails here would fail for any number of rows too. Screening still proves
//! nothing: the caller passes the survivors to the induction.

use crate::evidence::Setting;
use crate::induction::assumptions::{declare_switch, switch_name, under_switch};
use crate::induction::claims::{InductiveClaim, StepId, steps_of};
use crate::induction::session::SmtSession;
use crate::induction::solver::{SolverAnswer, SolverError};
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::guesses::candidates::Candidate;
use selvedge_smt::guesses::merging::merge;
use std::collections::VecDeque;

/// The rows of each entity.
const ROWS: usize = 2;

/// The work that Z3 may spend on one question. The costliest answer is that no claim breaks, and little is lost if Z3
/// gives up before it: the claims stay in both cases.
const WORK: u64 = 400_000;

/// The question whether one step breaks a claim that is assumed.
struct StepQuestion {
    /// Defines the [`broken_name`] of each concerned claim, and asserts that one of them is assumed and broken.
    text: String,
    /// The claims that the step can break.
    concerned: Vec<usize>,
}

/// The end of the questions about one step.
#[derive(PartialEq)]
enum StepEnd {
    /// It breaks none of the remaining claims, as long as all of these are assumed.
    Settled,
    /// The solver has given up, and the remaining claims stay. The induction examines the step anyway.
    GaveUp,
}

/// Some claims, of which more and more are dropped.
struct Screening<'s, 'a> {
    claims: &'s [InductiveClaim<'a>],
    /// For each claim, true until it is dropped.
    is_alive: Vec<bool>,
    /// A small world that assumes each claim while its *switch*, a Boolean constant, is true. Its text is sent to the
    /// solver once and is removed here, so a clone of this script collects only the text of one question.
    world: SmtScript<'a>,
}

/// Returns the claims and the candidates that are inductive together in small worlds. The claims come first, and the
/// candidates follow as guesses.
pub(super) fn screen<'a>(
    setting: &Setting<'a>,
    session: &mut SmtSession<'_>,
    claims: Vec<InductiveClaim<'a>>,
    candidates: &[Candidate],
) -> Result<Vec<InductiveClaim<'a>>, SolverError> {
    let system = setting.system_with_logs;
    let claim_count = claims.len();
    let mut all = claims;
    all.extend(candidates.iter().map(|candidate| InductiveClaim::guess(candidate.invariant(system))));

    let (mut screening, text_of_world) = Screening::new(setting, &all);
    session.with(&text_of_world, |session| drop_claims(setting, session, &mut screening))?;

    let (is_claim_alive, is_candidate_alive) = screening.is_alive.split_at(claim_count);
    let claims = survivors(&all[..claim_count], is_claim_alive).cloned();
    let guesses = merge(system, survivors(candidates, is_candidate_alive)).into_iter().map(InductiveClaim::guess);
    Ok(claims.chain(guesses).collect())
}

/// Asks about each outcome in turn, until none breaks a claim.
fn drop_claims<'a>(
    setting: &Setting<'a>,
    session: &mut SmtSession<'_>,
    screening: &mut Screening<'_, 'a>,
) -> Result<(), SolverError> {
    let system = setting.system_with_logs;
    let changes_rows = |&(command, outcome): &StepId| system.command(command).outcome(outcome).changes_rows();
    let mut waiting: VecDeque<_> = steps_of(system).filter(changes_rows).collect();
    let mut settled = Vec::new();
    while let Some(step) = waiting.pop_front()
        && !session.is_exhausted()
    {
        let alive_before = screening.alive_count();
        let Some(question) = screening.pose_question(step) else { continue };
        let end = session.with(&question.text, |session| screening.drop_broken(session, &question))?;

        let dropped = alive_before - screening.alive_count();
        setting.options.watch.found(dropped as u64, 0);
        // The settled steps have assumed the dropped claims.
        if dropped > 0 {
            waiting.extend(settled.drain(..));
        }
        if end == StepEnd::Settled {
            settled.push(step);
        }
    }
    Ok(())
}

fn survivors<'i, T>(items: &'i [T], is_alive: &[bool]) -> impl Iterator<Item = &'i T> {
    items.iter().zip(is_alive).filter(|(_, is_alive)| **is_alive).map(|(item, _)| item)
}

/// Names the Boolean that says that the step breaks the claim with an index.
fn broken_name(claim: usize) -> String {
    format!("b{claim}")
}

impl<'s, 'a> Screening<'s, 'a> {
    /// Begins with the claims that hold in the first worlds and have an encoding. Also returns the text that declares
    /// the world and its assumptions.
    fn new(setting: &Setting<'a>, claims: &'s [InductiveClaim<'a>]) -> (Self, String) {
        let mut is_alive: Vec<_> = claims.iter().map(|claim| claim.holds_at_first(setting)).collect();

        let rows = vec![ROWS; setting.system_with_logs.entities.len()];
        // The world has the keys of one first world, and `rows` further keys. No integer is *opaque* (only tested for
        // equality), so the solver chooses those in keys freely.
        let is_opaque = |_| false;
        let mut world = SmtScript::small(setting.places, &rows, &setting.first[..1], &is_opaque);
        for (index, claim) in claims.iter().enumerate() {
            declare_switch(&mut world, index);
            let Some(encoded) = world.attempt(|script| claim.assumption(script)) else {
                is_alive[index] = false;
                continue;
            };
            // A claim about steps says nothing of a world.
            if let Some(formula) = encoded {
                world.assert(&under_switch(index, &formula));
            }
        }

        let text = world.text.take();
        (Self { claims, is_alive, world }, text)
    }

    fn alive_count(&self) -> usize {
        self.is_alive.iter().filter(|is_alive| **is_alive).count()
    }

    /// Writes the question about a step, and drops the claims whose violation has no encoding. Returns `None` if the
    /// step has no encoding, or concerns no claim.
    fn pose_question(&mut self, step: StepId) -> Option<StepQuestion> {
        let (_, outcome) = step;
        let mut script = self.world.clone();
        let scope = script.attempt(|script| {
            let scope = script.step(step);
            script.assert_answers(outcome, &scope);
            scope
        })?;

        let mut concerned = Vec::new();
        for (index, claim) in self.claims.iter().enumerate() {
            // A claim that was proved earlier is only assumed.
            if !self.is_alive[index] || claim.is_proved {
                continue;
            }
            let violation = claim.violation(&mut script, outcome, &scope);
            // With finitely many rows, a failed encoding leaves nothing behind that the solver cannot read.
            if script.gaps.unsupported.take().is_some() {
                self.is_alive[index] = false;
            } else if let Some(formula) = violation {
                let name = broken_name(index);
                script.text += &format!("(declare-const {name} Bool)\n(assert (= {name} {formula}))\n");
                concerned.push(index);
            }
        }
        if concerned.is_empty() {
            return None;
        }

        let is_assumed_and_broken = |index: &usize| format!(" (and {} {})", switch_name(*index), broken_name(*index));
        let cases: String = concerned.iter().map(is_assumed_and_broken).collect();
        script.assert(&format!("(or false{cases})"));
        Some(StepQuestion { text: script.text.take(), concerned })
    }

    /// Asks a question again and again, and drops the claims that each model breaks.
    fn drop_broken(&mut self, session: &mut SmtSession<'_>, question: &StepQuestion) -> Result<StepEnd, SolverError> {
        let names: Vec<_> = question.concerned.iter().copied().map(broken_name).collect();
        loop {
            match session.check(&self.switch_positions(), WORK)? {
                SolverAnswer::Unsat => return Ok(StepEnd::Settled),
                SolverAnswer::Unknown => return Ok(StepEnd::GaveUp),
                SolverAnswer::Sat => {}
            }

            let alive_before = self.alive_count();
            for (index, is_broken) in question.concerned.iter().zip(session.values(&names)?) {
                if is_broken {
                    self.is_alive[*index] = false;
                }
            }
            // A model that shows no broken claim would come again and again.
            if self.alive_count() == alive_before {
                return Ok(StepEnd::GaveUp);
            }
        }
    }

    /// Lists the literals that switch the remaining claims on, and the dropped ones off.
    fn switch_positions(&self) -> Vec<String> {
        let mut literals = Vec::new();
        for (index, is_alive) in self.is_alive.iter().enumerate() {
            let switch = switch_name(index);
            literals.push(if *is_alive { switch } else { format!("(not {switch})") });
        }
        literals
    }
}
