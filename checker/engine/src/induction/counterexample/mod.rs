//! Seeks a small world from which one step breaks a claim: a counterexample to induction.
//!
//! The world may be unreachable, so it explains a failed induction and refutes nothing.
//!
//! | module | job |
//! |---|---|
//! | `world_size` | chooses its number of rows |
//! | `wishes` | makes the world plausible and easy to read |
//! | `description` | reads the world from the solver, and describes it |

mod description;
mod wishes;
mod world_size;

pub(super) use world_size::rows_for_step;

use super::assumptions::assume;
use super::claims::{InductiveClaim, StepId, step_name};
use super::model::SolverModel;
use super::proof::FailedClaim;
use super::session::SmtSession;
use super::solver::{SolverAnswer, SolverError};
use crate::evidence::Setting;
use crate::ledger::{FailedInduction, InductionFailure};
use description::describe_model;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::ir::EntityId;

/// The maximum number of further rows of each entity.
pub(super) const MAX_SPARE: usize = 2;

/// The number of rows that a report says were tried. The largest world has at least this many rows of each declared
/// entity that the step or the claim reads.
const ROWS_TRIED: usize = 1 + MAX_SPARE;

/// The work for one question.
const QUESTION_WORK: u64 = 500_000;

/// The work for all questions about one claim.
const CLAIM_WORK: u64 = 3_000_000;

/// The claims that a counterexample should satisfy before its step.
struct Background<'c, 'a> {
    /// The world must satisfy these.
    proved: Vec<&'c InductiveClaim<'a>>,
    /// These have no proof, so the world satisfies only as many as it can.
    likely: Vec<&'c InductiveClaim<'a>>,
}

/// The result of the search for one step among the worlds of one size.
enum WorldSearch {
    Found(FailedInduction),
    /// There is no such world, or it cannot be encoded or read.
    NotFound,
    /// The solver has given up on the question.
    GaveUp,
}

/// The search for the world of a failing step.
pub(super) struct StepSearch<'s, 'a> {
    setting: &'a Setting<'a>,
    session: &'s mut SmtSession<'a>,
}

impl<'s, 'a> StepSearch<'s, 'a> {
    pub(super) fn new(setting: &'a Setting<'a>, session: &'s mut SmtSession<'a>) -> Self {
        Self { setting, session }
    }

    /// Describes a simple world from which a step breaks the failed claim, or says why none was found. The world
    /// satisfies all proved `claims`, and as many of the unproved ones as it can.
    pub(super) fn failing_step(
        &mut self,
        failure: &FailedClaim<'a>,
        claims: &[InductiveClaim<'a>],
    ) -> Result<FailedInduction, SolverError> {
        let Some(failed_step) = failure.step else { return Ok(failure.gap.clone()) };
        let claim = &failure.claim;
        let (proved, likely) = claims.iter().chain(&failure.guesses).partition(|it| it.is_proved);
        let background = Background { proved, likely };
        self.session.renew(CLAIM_WORK);

        // The failed step is sought in ever larger worlds. Invariants that were proved after the failure may exclude
        // it, so the other steps follow, each with one spare row.
        let other_steps = claim.steps(self.setting.system_with_logs).into_iter().filter(|step| *step != failed_step);
        let tries = (0..=MAX_SPARE).map(|spare| (failed_step, spare)).chain(other_steps.map(|step| (step, 1)));
        let mut gave_up = false;
        for (step, spare) in tries {
            match self.seek_world(claim, step, spare, &background)? {
                WorldSearch::Found(shown) => return Ok(shown),
                WorldSearch::NotFound => {}
                WorldSearch::GaveUp => gave_up = true,
            }
        }

        let description = self.describe_missing_world(claim, failed_step, gave_up)?;
        Ok(FailedInduction::without_world(InductionFailure::Step, description))
    }

    /// Seeks a world from which a step breaks a claim, with `spare` rows beyond those that these two name.
    fn seek_world(
        &mut self,
        claim: &InductiveClaim<'a>,
        step: StepId,
        spare: usize,
        background: &Background<'_, 'a>,
    ) -> Result<WorldSearch, SolverError> {
        // The question about any number of rows is written, but not sent. It tells which rows the small world needs,
        // and whether the encoding has to approximate a construct.
        let places = self.setting.places;
        let Some(unbounded) = claim.broken_by(SmtScript::untyped(places, None), step) else {
            return Ok(WorldSearch::NotFound);
        };
        let rows = rows_for_step(&unbounded, claim, spare);

        let small = claim.broken_by(SmtScript::for_example(places, &rows), step);
        let Some(mut small) = small.filter(|script| script.gaps.unsupported.is_none()) else {
            return Ok(WorldSearch::NotFound);
        };
        assume(&mut small, background.proved.iter().copied().chain([claim]));

        let setting = self.setting;
        self.session.with_script(small, |session, mut small| match session.check(&[], QUESTION_WORK)? {
            SolverAnswer::Unsat => Ok(WorldSearch::NotFound),
            SolverAnswer::Unknown => Ok(WorldSearch::GaveUp),
            SolverAnswer::Sat => {
                wishes::simplify(session, &mut small, step, &background.likely)?;
                let model = SolverModel::new(&mut session.solver, &mut small);
                let shown = describe_model(setting, model, claim, step, unbounded.gaps.approximated);
                Ok(shown.map_or(WorldSearch::NotFound, WorldSearch::Found))
            }
        })
    }

    /// Says that a step has neither a proof nor a small counterexample. `gave_up` is true if a search for one was cut short.
    fn describe_missing_world(
        &mut self,
        claim: &InductiveClaim<'_>,
        step: StepId,
        gave_up: bool,
    ) -> Result<String, SolverError> {
        let unbounded = claim.broken_by(SmtScript::untyped(self.setting.places, None), step);
        let has_sums = unbounded.is_some_and(|script| {
            (0..script.worlds.domain.named.len()).any(|entity| script.sums_over(EntityId(entity)))
        });

        let none_found = format!("and found no world with up to {ROWS_TRIED} rows of each entity in which it breaks");
        let outcome = match (gave_up, has_sums) {
            (true, _) => "and on finding a small world in which it breaks".to_owned(),
            (false, true) => {
                format!("{none_found}: that needs more rows, or a law of counts and sums that the induction lacks")
            }
            (false, false) => none_found,
        };
        let solver = self.session.solver.name()?;
        Ok(format!(
            "{solver} gave up on proving that `{}` keeps the rule, {outcome}",
            step_name(self.setting.system_with_logs, step)
        ))
    }
}
