//! Searches for paths of several steps that lead a single row to its observed content, whatever the other rows are.
//!
//! The inputs of the steps are variables, so an intermediate row is a [`Possibility`]: a row with variables, and a
//! condition on them. For example, two steps may lead from `Open` to `Shipped, paid: 5`. The first leaves `Paid, paid:
//! x` with `x > 0`, the second leaves `Shipped, paid: x`, and the solver finds that `x` can be 5.

use super::{ChangeCause, Explainer};
use crate::follow::symbolic::{Possibility, Satisfiable, Selection, Solver, Term, TermEvaluator, Variables};
use crate::line::{ObservedRow, Window};
use selvedge_engine::__private::support::fast_map::Set;
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{EntityId, RelatedChange, System};

/// The greatest number of intermediate rows between two observations.
const MAX_ROWS: usize = 20_000;

/// Says whether a path may delete the row and create it again.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Recreation {
    Allowed,
    Forbidden,
}

impl Explainer<'_> {
    /// Decides whether one to `max_steps` steps within `window` lead from one of these rows to the observation.
    ///
    /// The search is breadth-first: `frontier` has the new rows that `depth - 1` steps can leave.
    pub(crate) fn steps(
        &self,
        from: &[Possibility],
        seen: &ObservedRow,
        window: Window,
        max_steps: u32,
        recreation: Recreation,
    ) -> Satisfiable {
        let mut solver = Solver::default();
        let mut stepper = Stepper::new(self.system, &seen.key, window);
        let mut frontier = from.to_vec();
        let mut visited = Set::default();
        let mut best = Satisfiable::No;

        for depth in 1..=max_steps {
            best = best.or(self.as_last_step(&mut stepper, &mut solver, &frontier, depth, seen));
            if best == Satisfiable::Yes {
                return best;
            }
            if depth == max_steps || frontier.is_empty() {
                break;
            }

            // Try this step as an intermediate one, which may lead to any state.
            for before in std::mem::take(&mut frontier) {
                for cause in self.causes(seen.entity) {
                    for after in stepper.successors(cause, depth, &before) {
                        let Some(after) = unless_refuted(&mut solver, after) else { continue };
                        let is_allowed = after.row.is_some() || recreation == Recreation::Allowed;
                        if is_allowed && visited.insert(after.clone()) {
                            frontier.push(after);
                        }
                    }
                }
                if visited.len() > MAX_ROWS || solver.is_exhausted() {
                    return Satisfiable::Undecided;
                }
            }
        }

        best
    }

    /// Decides whether the step at this depth leads from one of the rows of `frontier` to the observation. It tries
    /// only the causes that can lead from the state of such a row to the observed state.
    fn as_last_step(
        &self,
        stepper: &mut Stepper,
        solver: &mut Solver,
        frontier: &[Possibility],
        depth: u32,
        seen: &ObservedRow,
    ) -> Satisfiable {
        let mut best = Satisfiable::No;
        for before in frontier {
            for cause in self.causes_of_move(before.row(), seen) {
                for after in stepper.successors(cause, depth, before) {
                    best = best.or(solver.solve(&after.is(seen.row.as_ref())));
                    if best == Satisfiable::Yes {
                        return best;
                    }
                }
            }
        }
        best
    }

    /// The condition under which the `also` of a cause leads from a known row to the observation.
    pub(super) fn when_also_leaves(
        &self,
        cause: &ChangeCause,
        before: Option<&Row>,
        seen: &ObservedRow,
        window: Window,
    ) -> Term {
        let rows = Stepper::new(self.system, &seen.key, window).successors(cause, 1, &Possibility::certain(before));
        Term::any(rows.iter().map(|after| after.is(seen.row.as_ref())))
    }

    /// The rows that a creation can leave, with any input and at any instant up to `last`.
    pub(crate) fn created(&self, entity: EntityId, key: &Value, last: i64) -> Vec<Possibility> {
        let mut stepper = Stepper::new(self.system, key, Window { last, ..Window::ALL });
        let absent = Possibility::certain(None);

        let rows = self.causes(entity).iter().flat_map(|cause| stepper.successors(cause, 1, &absent));
        rows.filter(|after| after.row.is_some()).collect()
    }
}

/// Takes symbolic steps of one row, each with new variables for its input. All other rows are unknown.
struct Stepper<'a> {
    system: &'a System,
    key: &'a Value,
    /// The instants at which the steps may have read the clock.
    window: Window,
    variables: Variables<'a>,
}

impl<'a> Stepper<'a> {
    fn new(system: &'a System, key: &'a Value, window: Window) -> Self {
        Self { system, key, window, variables: Variables::new(system) }
    }

    /// The rows that a cause can leave, with any input. `depth` gives each step of a path its own `now`.
    fn successors(&mut self, cause: &ChangeCause, depth: u32, before: &Possibility) -> Vec<Possibility> {
        if let Some(also) = cause.via_also {
            return self.successors_by_also(cause, also, depth, before);
        }

        let key = Term::from(self.key);
        let input = cause.input(&mut self.variables, key.clone(), None);
        let step = TermEvaluator::new(self.system, None, &input, before.row()).as_step(depth, self.window);
        let condition = step.answers(cause.command, cause.outcome_id).and(|| before.condition.clone());
        step.apply(cause.change, &key, before.row(), condition).into_iter().collect()
    }

    /// The rows that an `also` can leave. Its command addresses another row, which may have any key and any content.
    ///
    /// For example, an `also each` cancels the bookings of the addressed show, and our row is a booking of show 7. The
    /// show gets the variable key `k`, and the booking is cancelled under the condition that `k == 7` and that the
    /// outcome answers on that show.
    fn successors_by_also(
        &mut self,
        cause: &ChangeCause,
        also: &RelatedChange,
        depth: u32,
        before: &Possibility,
    ) -> Vec<Possibility> {
        let key = Term::from(self.key);
        let row = before.row();
        let addressed_entity = self.system.entity(cause.command.entity);
        let addressed_key = self.variables.field(&addressed_entity.key);
        let input = cause.input(&mut self.variables, addressed_key.clone(), None);

        let mut successors = Vec::new();
        for addressed in &self.variables.any_row(addressed_entity, &addressed_key) {
            // A guard may look up the row that the clause changes. `with_target` lets it find ours there.
            let step = TermEvaluator::new(self.system, None, &input, addressed.row()).with_target(also, row);
            let step = step.as_step(depth, self.window);
            let Selection { is_selected, in_clause } = step.select(also, &key, row);
            let answers = step.answers(cause.command, cause.outcome_id);
            let condition = Term::all([is_selected, answers, addressed.condition.clone(), before.condition.clone()]);
            successors.extend(in_clause.apply(cause.change, &key, row, condition));
        }
        successors
    }
}

/// Returns a row unless its condition is unsatisfiable.
///
/// The row is normalised, so that the search recognises one that it has visited. Normalising drops the conditions that
/// do not concern the row, which is right only if they are satisfiable. So an undecided row stays as it is.
fn unless_refuted(solver: &mut Solver, row: Possibility) -> Option<Possibility> {
    match solver.solve(&row.condition) {
        Satisfiable::No => None,
        Satisfiable::Undecided => Some(row),
        Satisfiable::Yes => Some(row.normalised()),
    }
}
