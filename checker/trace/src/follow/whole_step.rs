//! Searches for one step that explains several consecutive lines, in systems whose steps change several rows.
//!
//! A log of rows has one line for each row that a step changes, and no mark at the end of the step. `shown` are the
//! lines of the step so far, and `knowledge` has the rows before it. A row is *settled* if it needs no further line: it
//! is shown, or the step leaves it as it was. A step is *complete* if all rows are settled, and else *partial*. Steps
//! of both kinds can explain the same lines, so the search answers both questions.
//!
//! For example, an outcome cancels a show and, with `also each`, its two bookings. After the line of the show, and
//! after that of the first booking, the step is partial. After the third line it is complete. If another outcome
//! cancels the show alone, the first line is a complete step too.

mod assumed;

use super::explain::{ChangeCause, Explainer};
use super::knowledge::Knowledge;
use super::symbolic::{Possibility, Satisfiable, Solver, Term, TermEvaluator, UnknownParts, Variables};
use crate::line::{ObservedRow, Window};
use assumed::AssumedStep;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::EntityId;

/// The kinds of steps that explain the shown lines. Each answer is `Yes`, `No` or `Undecided`.
#[derive(Clone, Copy)]
pub(crate) struct WholeStep {
    /// Some step changes no other row.
    pub(crate) complete: Satisfiable,
    /// Some step changes further rows, which the next lines have to show.
    pub(crate) partial: Satisfiable,
}

impl WholeStep {
    /// Adds the answers for one candidate. It solves only the questions that no earlier candidate has affirmed.
    /// `unknown` says whether a part that no term expresses may hold, or leaves the answer undecided.
    fn add(&mut self, step: &AssumedStep, solver: &mut Solver, unknown: UnknownParts) {
        let addressed_is_settled = step.addressed_is_settled();
        // If the addressed row needs a line, the step can only be partial. A second partial step adds nothing.
        if self.partial == Satisfiable::Yes && addressed_is_settled.is(false) {
            return;
        }
        let explains = step.explains_shown_lines();
        if explains.is(false) {
            return;
        }

        let is_complete = addressed_is_settled.and(|| step.other_rows_are_settled());
        let is_partial = is_complete.clone().negated();
        if self.complete != Satisfiable::Yes {
            self.complete = self.complete.or(solver.solve_with(&is_complete.and(|| explains.clone()), unknown));
        }
        if self.partial != Satisfiable::Yes {
            self.partial = self.partial.or(solver.solve_with(&is_partial.and(|| explains.clone()), unknown));
        }
    }
}

/// Searches for steps that have read the clock within `window`. All shown rows were known before, and the first one has
/// changed. So the candidates are the causes of that change, each with every row that its command may have addressed.
pub(crate) fn search(explainer: &Explainer, knowledge: &Knowledge, shown: &[ObservedRow], window: Window) -> WholeStep {
    let system = explainer.system;
    let first = &shown[0];
    let before = knowledge.world.row(first.entity, &first.key);
    let after = first.row.as_ref();
    let mut solver = Solver::default();
    let mut variables = Variables::new(system);
    let mut found = WholeStep { complete: Satisfiable::No, partial: Satisfiable::No };

    let causes = explainer.causes_of_move(before.into(), first);
    for cause in causes.filter(|cause| cause.explains_unset_fields(before, after)) {
        let unknown = cause.unknown_parts(Some(knowledge));
        for addressed in addressed_rows(explainer, knowledge, &mut variables, cause, shown) {
            // The inputs that the change copies to the first row have its values, and the others are variables.
            let input = cause.input(&mut variables, addressed.key.clone(), after);
            let evaluator = TermEvaluator::new(system, Some(knowledge), &input, addressed.content.row()).during(window);
            let step = AssumedStep {
                knowledge,
                shown,
                cause,
                evaluator,
                addressed_key: addressed.key.value(),
                addressed_content: &addressed.content,
            };

            found.add(&step, &mut solver, unknown);
            if found.complete == Satisfiable::Yes && found.partial == Satisfiable::Yes {
                return found;
            }
        }
    }

    found
}

/// A row that the command may have addressed, as it was before the step.
struct AddressedRow {
    /// A constant, or the variable that stands for all keys which no line has shown.
    key: Term,
    /// The row or its absence, with the condition under which this is the case.
    content: Possibility,
}

impl AddressedRow {
    fn known(knowledge: &Knowledge, entity: EntityId, key: &Value) -> Self {
        Self { key: key.into(), content: Possibility::certain(knowledge.world.row(entity, key)) }
    }
}

/// The rows that the command may have addressed. A variable stands for the keys that no line has shown.
fn addressed_rows(
    explainer: &Explainer,
    knowledge: &Knowledge,
    variables: &mut Variables,
    cause: &ChangeCause,
    shown: &[ObservedRow],
) -> Vec<AddressedRow> {
    let id = cause.command.entity;
    let world = &knowledge.world;
    if cause.via_also.is_none() {
        // The cause changes the addressed row, and it is a cause of the first line.
        return vec![AddressedRow::known(knowledge, id, &shown[0].key)];
    }

    // The known keys: those of shown rows that were absent before the step, and those of all known rows.
    let absent = shown.iter().filter(|seen| seen.entity == id && world.row(id, &seen.key).is_none());
    let known_keys = absent.map(|seen| &seen.key).chain(world.rows(id).map(|row| &row.key));
    let mut rows: Vec<_> = known_keys.map(|key| AddressedRow::known(knowledge, id, key)).collect();

    // Any other key. Its row is absent if all rows of the entity are known.
    let entity = explainer.system.entity(id);
    let key = variables.field(&entity.key);
    let is_other = Term::all(rows.iter().map(|known| key.equals(&known.key).negated()));
    let others = if knowledge.knows(id) { vec![Possibility::certain(None)] } else { variables.any_row(entity, &key) };
    for Possibility { row, condition } in others {
        let content = Possibility { row, condition: condition.and(|| is_other.clone()) };
        rows.push(AddressedRow { key: key.clone(), content });
    }

    // The outcome must be able to answer in the state of the row.
    rows.retain(|row| cause.command.answers.at(row.content.row().state()).contains(&cause.outcome_id));
    rows
}
