//! Searches for steps that lead a single row to its observed content.
//!
//! A line with a row does not show the command that wrote it. A [`ChangeCause`] is a candidate: an outcome with one of
//! its changes, either of the row that the command *addresses* or of one that an `also` clause selects. Inputs that the
//! log does not show become variables, and the solver decides whether some values make the outcome answer and leave the
//! observed row.
//!
//! For example, a row goes from `Open, paid: 0` to `Paid, paid: 5`. The candidates are the outcomes that move `Open` to
//! `Paid`. If one copies its input `amount` to `paid`, that input was 5, and only the guards remain to be solved.
//!
//! [`Satisfiable::No`] accuses the system, so it may be returned only after every candidate is refuted. A search that
//! stops at a limit returns [`Satisfiable::Undecided`].
//!
//! This file searches for a single step, `paths` for several, and `cause` has the candidates.

mod cause;
mod paths;

pub(crate) use cause::{ChangeCause, own_change};
pub(crate) use paths::Recreation;

use super::index::{FilterReach, IndexPlans};
use super::knowledge::Knowledge;
use super::moves::StateChange;
use super::symbolic::{RowRef, Satisfiable, Solver, Term, TermEvaluator, Variables};
use crate::line::{Exchange, ObservedRow, Window};
use cause::causes_by_entity;
use selvedge_spec::interpret::{EvalError, Row, StepResult, step_by_at};
use selvedge_spec::ir::{CommandId, EntityId, Outcome, System};

/// A system with the causes of each entity's changes.
pub(crate) struct Explainer<'a> {
    pub(crate) system: &'a System,
    /// For each entity, the causes that can change a row of it.
    causes: Vec<Vec<ChangeCause<'a>>>,
    /// The traits of each command.
    traits: Vec<CommandTraits>,
    /// True if some step changes several rows.
    pub(crate) has_also: bool,
}

/// The facts about a command that decide whether the interpreter can execute it, and whether that is fastest.
#[derive(Clone, Copy)]
pub(crate) struct CommandTraits {
    /// True if it reads or changes rows that it does not address.
    pub(crate) relates_rows: bool,
    /// True if its guards use indexes and it changes only the addressed row.
    pub(crate) is_indexed: bool,
    /// True if it reads `now`.
    pub(crate) reads_clock: bool,
}

impl<'a> Explainer<'a> {
    /// Creates an explainer, and adds the indexes of the guards to `plans`.
    pub(crate) fn new(system: &'a System, plans: &mut IndexPlans<'a>) -> Self {
        let causes = causes_by_entity(system);
        let has_also = causes.iter().flatten().any(|cause| cause.via_also.is_some());

        let mut traits = Vec::new();
        for command in &system.commands {
            let mut index_count = 0;
            for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
                index_count += plans.add(guard, FilterReach::OwnRow).len();
            }
            let changes_one_row = command.outcomes.iter().all(|outcome| outcome.also.is_empty());

            traits.push(CommandTraits {
                relates_rows: command.outcomes.iter().any(Outcome::relates_rows),
                is_indexed: index_count > 0 && changes_one_row,
                reads_clock: command.reads_clock(),
            });
        }
        Self { system, causes, traits, has_also }
    }

    pub(crate) fn traits(&self, command: CommandId) -> CommandTraits {
        self.traits[command.0]
    }

    /// Returns true if some command reads or changes rows that it does not address.
    pub(crate) fn relates_rows(&self) -> bool {
        self.traits.iter().any(|traits| traits.relates_rows)
    }

    pub(crate) fn causes(&self, entity: EntityId) -> &[ChangeCause<'a>] {
        &self.causes[entity.0]
    }

    /// Executes a command on known rows. Fails if it reads the clock and the window has several instants.
    pub(crate) fn interpret(
        &self,
        knowledge: &Knowledge,
        exchange: &Exchange,
        window: Window,
    ) -> Result<StepResult, EvalError> {
        step_by_at(self.system, &knowledge.world, exchange.command, None, &exchange.input, window.exact())
    }

    /// The causes that lead from the state of `before` to the observed state.
    pub(crate) fn causes_of_move(&self, before: RowRef, seen: &ObservedRow) -> impl Iterator<Item = &ChangeCause<'a>> {
        let from = before.state();
        let to = seen.state();
        self.causes(seen.entity)
            .iter()
            .filter(move |cause| TermEvaluator::can_lead(self.system, cause.change, from, to))
    }

    /// Returns true if a row keeps its state, or some outcome makes this change.
    pub(crate) fn is_declared(&self, StateChange { entity, from, to }: StateChange) -> bool {
        from == to || self.causes(entity).iter().any(|it| TermEvaluator::can_lead(self.system, it.change, from, to))
    }

    /// The wanted causes that fit the change of a known row in its state and in the fields that they do not set. Without
    /// `others`, the other rows are unknown.
    pub(crate) fn candidates<'e>(
        &'e self,
        others: Option<&Knowledge>,
        before: Option<&Row>,
        seen: &ObservedRow,
        window: Window,
        is_wanted: fn(&ChangeCause) -> bool,
    ) -> impl Iterator<Item = Candidate<'e>> {
        let after = seen.row.as_ref();
        let causes = self.causes_of_move(before.into(), seen);
        causes.filter(move |cause| is_wanted(cause) && cause.explains_unset_fields(before, after)).map(move |cause| {
            // The command of an `also` addresses another row, which the line does not name.
            if cause.via_also.is_some() {
                return Candidate {
                    cause,
                    input: Vec::new(),
                    condition: self.when_also_leaves(cause, before, seen, window),
                };
            }
            let input = cause.input(&mut Variables::new(self.system), (&seen.key).into(), after);
            let step = TermEvaluator::new(self.system, others, &input, before.into()).during(window);
            let condition = step.answers(cause.command, cause.outcome_id).and(|| step.when_sets(cause.change, after));
            Candidate { cause, input, condition }
        })
    }

    /// Decides whether one command that addresses a known row leads to the observation.
    pub(crate) fn one_step(
        &self,
        others: Option<&Knowledge>,
        before: Option<&Row>,
        seen: &ObservedRow,
        window: Window,
    ) -> Satisfiable {
        let mut solver = Solver::default();
        let mut best = Satisfiable::No;
        for Candidate { cause, condition, .. } in
            self.candidates(others, before, seen, window, |it| it.via_also.is_none())
        {
            best = best.or(solver.solve_with(&condition, cause.unknown_parts(others)));
            if best == Satisfiable::Yes {
                break;
            }
        }
        best
    }
}

/// A cause that may explain the change of a row.
pub(crate) struct Candidate<'a> {
    pub(crate) cause: &'a ChangeCause<'a>,
    /// The input of its command, with variables for what the row does not show.
    pub(crate) input: Vec<Term>,
    /// The condition under which it answers and leaves the observed row.
    pub(crate) condition: Term,
}
