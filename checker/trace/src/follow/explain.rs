//! Searches for steps that lead a single row to its observed content.
//!
//! A line with a row does not show the command that wrote it. A [`ChangeCause`] is a candidate: an outcome with one of its
//! changes, either of the row that the command *addresses* or of one that an `also` clause selects. Inputs that the log
//! does not show become variables, and the solver decides whether some values make the outcome answer and leave the
//! observed row.
//!
//! For example, a row goes from `Open, paid: 0` to `Paid, paid: 5`. The candidates are the outcomes that move `Open` to
//! `Paid`. If one copies its input `amount` to `paid`, that input was 5, and only the guards remain to be solved.
//!
//! [`Satisfiable::No`] accuses the system, so it may be returned only after every candidate is refuted. A search that
//! stops at a limit returns [`Satisfiable::Undecided`].

use super::index::IndexPlans;
use super::knowledge::Knowledge;
use super::symbolic::{Possibility, RowRef, Satisfiable, Solver, Term, TermEvaluator, Variables};
use crate::line::{Exchange, ObservedRow, Window};
use selvedge_engine::support::fast_map::Set;
use selvedge_spec::interpret::{EvalError, Row, StepResult, Value, step_by_at};
use selvedge_spec::ir::{
    Change, Command, CommandId, Effect, EntityId, Expr, Outcome, OutcomeId, Path, RelatedChange, Root, Step, System,
    Target, ValueExpr,
};
use std::cell::Cell;

/// The greatest number of intermediate rows between two observations.
const MAX_ROWS: usize = 20_000;

/// A system with the causes of each entity's changes.
pub(crate) struct Explainer<'a> {
    pub(crate) system: &'a System,
    /// For each entity, the causes that can change a row of it.
    causes: Vec<Vec<ChangeCause<'a>>>,
    /// The traits of each command.
    traits: Vec<CommandTraits>,
    /// True if some step changes several rows.
    pub(crate) has_also: bool,
    /// The instants of the steps that lead to the current line. The tracker sets them before it asks about a line.
    pub(crate) window: Cell<Window>,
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

/// An outcome with one of its changes.
pub(crate) struct ChangeCause<'a> {
    pub(crate) command: &'a Command,
    pub(crate) id: OutcomeId,
    pub(crate) change: Change<'a>,
    /// The clause that makes the change; `None` for the addressed row.
    pub(crate) also: Option<&'a RelatedChange>,
    /// True if the command reads or edits a list. Terms cannot express that for an input which the log does not show.
    has_lists: bool,
}

impl<'a> Explainer<'a> {
    /// Creates an explainer, and adds the indexes of the guards to `plans`.
    pub(crate) fn new(system: &'a System, plans: &mut IndexPlans<'a>) -> Self {
        let causes = causes_by_entity(system);
        let has_also = causes.iter().flatten().any(|cause| cause.also.is_some());

        let mut traits = Vec::new();
        for command in &system.commands {
            let mut index_count = 0;
            for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
                index_count += plans.add(guard, false).len();
            }
            let changes_one_row = command.outcomes.iter().all(|outcome| outcome.also.is_empty());

            traits.push(CommandTraits {
                relates_rows: command.outcomes.iter().any(Outcome::relates_rows),
                is_indexed: index_count > 0 && changes_one_row,
                reads_clock: command.reads_clock(),
            });
        }
        Self { system, causes, traits, has_also, window: Cell::default() }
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

    /// Executes a command on known rows. Fails if it reads the clock and the line has no exact instant.
    pub(crate) fn interpret(&self, knowledge: &Knowledge, exchange: &Exchange) -> Result<StepResult, EvalError> {
        step_by_at(self.system, &knowledge.world, exchange.command, None, &exchange.input, self.window.get().exact())
    }

    /// The causes that lead from the state of `before` to the observed state.
    pub(crate) fn leading(&self, before: RowRef, seen: &ObservedRow) -> impl Iterator<Item = &ChangeCause<'a>> {
        let from = before.state();
        let to = seen.row.as_ref().map(|row| row.state);
        self.causes(seen.entity).iter().filter(move |cause| TermEvaluator::leads(self.system, cause.change, from, to))
    }

    /// Decides whether one command that addresses a known row leads to the observation. Without `others`, the other
    /// rows are unknown.
    pub(crate) fn one_step(&self, others: Option<&Knowledge>, before: Option<&Row>, seen: &ObservedRow) -> Satisfiable {
        let after = seen.row.as_ref();
        let mut solver = Solver::default();
        let mut best = Satisfiable::No;

        for cause in self.leading(before.into(), seen) {
            let is_candidate = cause.also.is_none() && cause.explains_unset_fields(before, after);
            if !is_candidate {
                continue;
            }

            // The state and the unset fields fit, so only the guards and the fields that the change sets remain.
            let input = cause.input(&mut Variables::new(self.system), (&seen.key).into(), after);
            let step = TermEvaluator::new(self.system, others, &input, before.into()).during(self.window.get());
            let condition = step.answers(cause.command, cause.id).and(|| step.sets(cause.change, after));
            solver.is_strict = others.is_some_and(|others| cause.is_determined_by(others));
            best = best.max(solver.solve(&condition));
            if best == Satisfiable::Yes {
                break;
            }
        }
        best
    }

    /// Decides whether one to `max_steps` steps lead from one of these rows to the observation, whatever the other rows are.
    /// `may_delete` permits paths that delete the row and create it again.
    ///
    /// The search is breadth-first: `frontier` has the new rows that `depth - 1` steps can leave.
    pub(crate) fn steps(
        &self,
        from: &[Possibility],
        seen: &ObservedRow,
        max_steps: u32,
        may_delete: bool,
    ) -> Satisfiable {
        let mut solver = Solver::default();
        let mut variables = Variables::new(self.system);
        let mut frontier = from.to_vec();
        let mut visited = Set::default();
        let mut best = Satisfiable::No;

        for depth in 1..=max_steps {
            // Try this step as the last one.
            for before in &frontier {
                for cause in self.leading(before.row(), seen) {
                    for after in self.successors(&mut variables, cause, depth, &seen.key, before) {
                        best = best.max(solver.solve(&after.is(seen.row.as_ref())));
                        if best == Satisfiable::Yes {
                            return best;
                        }
                    }
                }
            }

            if depth == max_steps || frontier.is_empty() {
                break;
            }

            // Try it as an intermediate one, which may lead to any state.
            for before in std::mem::take(&mut frontier) {
                for cause in self.causes(seen.entity) {
                    for after in self.successors(&mut variables, cause, depth, &seen.key, &before) {
                        let Some(after) = unless_refuted(&mut solver, after) else { continue };
                        let is_allowed = may_delete || after.row.is_some();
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

    /// The rows that a creation can leave, with any input and at any instant up to `last`.
    pub(crate) fn created(&self, entity: EntityId, key: &Value, last: i64) -> Vec<Possibility> {
        // `successors` reads the window of the line, but the creation may have been at any time before that line.
        let window_of_line = self.window.replace(Window { last, ..Window::default() });
        let mut variables = Variables::new(self.system);
        let absent = Possibility::certain(None);

        let rows = self.causes(entity).iter().flat_map(|cause| self.successors(&mut variables, cause, 1, key, &absent));
        let rows = rows.filter(|after| after.row.is_some()).collect();
        self.window.set(window_of_line);
        rows
    }

    /// The rows that a cause can leave, with any input. `depth` gives each step of a path its own `now`.
    fn successors(
        &self,
        variables: &mut Variables,
        cause: &ChangeCause,
        depth: u32,
        key: &Value,
        before: &Possibility,
    ) -> Vec<Possibility> {
        let key = Term::from(key);
        let row = before.row();
        let Some(also) = cause.also else {
            let input = cause.input(variables, key.clone(), None);
            let step = TermEvaluator::new(self.system, None, &input, row).as_step(depth, self.window.get());
            let condition = step.answers(cause.command, cause.id).and(|| before.condition.clone());
            return step.apply(cause.change, &key, row, condition).into_iter().collect();
        };

        // The command addresses another row, which may have any key and any content.
        let entity = self.system.entity(cause.command.entity);
        let addressed_key = variables.field(&entity.key);
        let input = cause.input(variables, addressed_key.clone(), None);
        let mut successors = Vec::new();
        for addressed in &variables.any_row(entity, &addressed_key) {
            let step = TermEvaluator::new(self.system, None, &input, addressed.row()).with_target(also, row);
            let step = step.as_step(depth, self.window.get());
            let (selected, inner) = step.selects(also, &key, row);
            let answers = step.answers(cause.command, cause.id);
            let condition = Term::all([selected, answers, addressed.condition.clone(), before.condition.clone()]);
            successors.extend(inner.apply(cause.change, &key, row, condition));
        }
        successors
    }
}

impl<'a> ChangeCause<'a> {
    pub(crate) fn outcome(&self) -> &'a Outcome {
        self.command.outcome(self.id)
    }

    /// Returns true if these rows, an input and an instant leave nothing about the step unknown.
    pub(crate) fn is_determined_by(&self, rows: &Knowledge) -> bool {
        !self.has_lists && rows.knows_all()
    }

    /// An input for the row of this key. Inputs that the change copies to `after` have its values; the others are variables.
    pub(crate) fn input(&self, variables: &mut Variables, key: Term, after: Option<&Row>) -> Vec<Term> {
        let fields = &self.command.inputs;
        let mut input = vec![Term::Unknown; fields.len()];
        if let Some(after) = after {
            for set in self.change.sets {
                infer_inputs(&mut input, &set.value, after.fields[set.field.0].as_ref());
            }
        }
        input[self.command.key_input] = key;

        for (term, field) in input.iter_mut().zip(fields) {
            let needs_variable = match term {
                Term::Unknown => true,
                // A required input is present, even if the row lacks its copy.
                Term::Absent => !field.optional,
                _ => false,
            };
            if needs_variable {
                *term = variables.field(field);
            }
        }
        input
    }

    /// The fields that the change does not set and that have another value in `after` than it leaves.
    pub(crate) fn unexplained_fields(&self, before: Option<&Row>, after: Option<&Row>) -> impl Iterator<Item = usize> {
        let fields = after.map_or(&[][..], |after| &after.fields);
        (0..fields.len()).filter(move |&index| {
            let is_set = self.change.sets.iter().any(|set| set.field.0 == index);
            if is_set {
                return false;
            }
            fields[index].as_ref() != self.unset_value(before, index)
        })
    }

    /// Returns true if each field that the change does not set has the value in `after` that the change leaves.
    pub(crate) fn explains_unset_fields(&self, before: Option<&Row>, after: Option<&Row>) -> bool {
        self.unexplained_fields(before, after).next().is_none()
    }

    /// The value that the change leaves in a field which it does not set.
    pub(crate) fn unset_value<'r>(&self, before: Option<&'r Row>, index: usize) -> Option<&'r Value> {
        let before = before?;
        let is_cleared = self.change.clears.iter().any(|field| field.0 == index);
        if is_cleared { None } else { before.fields[index].as_ref() }
    }
}

/// The causes of each entity, in the order of the declaration.
fn causes_by_entity(system: &System) -> Vec<Vec<ChangeCause<'_>>> {
    let mut causes: Vec<Vec<ChangeCause>> = system.entities.iter().map(|_| Vec::new()).collect();
    for command in &system.commands {
        let has_lists = command.outcomes.iter().any(has_lists);
        for (id, outcome) in command.outcome_ids().zip(&command.outcomes) {
            // `changes` lists the addressed row first, and then each `also`.
            let clauses = std::iter::once(None).chain(outcome.also.iter().map(Some));
            for (change, also) in outcome.changes(command.entity).zip(clauses) {
                if !matches!(change.effect, Effect::Keep | Effect::Reject { .. }) {
                    causes[change.entity.0].push(ChangeCause { command, id, change, also, has_lists });
                }
            }
        }
    }
    causes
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

/// The change of the row that a command addresses.
pub(crate) fn own_change<'a>(command: &Command, outcome: &'a Outcome) -> Change<'a> {
    Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears }
}

/// Returns true if a guard, a written value or the condition of an `also each` reads or edits a list.
fn has_lists(outcome: &Outcome) -> bool {
    fn is_edit(value: &ValueExpr) -> bool {
        match value {
            ValueExpr::List(..) => true,
            ValueExpr::Record(_, fields) => fields.iter().any(is_edit),
            ValueExpr::Number(number) => reads_list(number),
            ValueExpr::Literal(_) | ValueExpr::Path(_) | ValueExpr::Absent => false,
        }
    }
    fn reads_list(expr: &Expr) -> bool {
        expr.contains(|part| matches!(part, Expr::Elements(_)))
    }

    fn selects_by_list(also: &RelatedChange) -> bool {
        matches!(&also.target, Target::Each { condition, .. } if reads_list(condition))
    }

    outcome.guard.as_ref().is_some_and(reads_list)
        || outcome.sources().any(is_edit)
        || outcome.also.iter().any(selects_by_list)
}

/// Gives the inputs from which a value is copied their part of that value.
fn infer_inputs(input: &mut [Term], source: &ValueExpr, value: Option<&Value>) {
    match (source, value) {
        (ValueExpr::Path(Path { root: Root::Input, steps }), _) => {
            if let [Step::Input(index)] = steps[..] {
                input[index] = value.map_or(Term::Absent, Term::from);
            }
        }
        (ValueExpr::Record(_, sources), Some(Value::Record(fields))) => {
            for (source, field) in sources.iter().zip(fields.iter()) {
                infer_inputs(input, source, field.as_ref());
            }
        }
        _ => {}
    }
}
