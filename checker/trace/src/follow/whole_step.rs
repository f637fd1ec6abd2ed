//! Searches for one step that explains several consecutive lines, in systems whose steps change several rows.
//!
//! A log of rows has one line for each row that a step changes, and no mark at the end of the step. `shown` are the
//! lines of the step so far, and `knowledge` has the rows before it. A row is *settled* if it needs no further line:
//! it is shown, or the step leaves it as it was. A step is *complete* if all rows are settled, and else *partial*.
//! Steps of both kinds can explain the same lines, so the search answers both questions.
//!
//! A *cause* is an outcome with one of its changes: that of the row which its command addresses, or that of an `also`.
//!
//! For example, an outcome cancels a show and, with `also each`, its two bookings. After the line of the show, and after
//! that of the first booking, the step is partial. After the third line it is complete. If another outcome cancels the
//! show alone, the first line is a complete step too.

use super::explain::{ChangeCause, Explainer, own_change};
use super::knowledge::Knowledge;
use super::symbolic::{Possibility, Satisfiable, Selection, Solver, Term, TermEvaluator, UnknownParts, Variables};
use crate::line::{ObservedRow, Window};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{EntityId, RelatedChange, Target};

/// The steps that leave all observed rows.
#[derive(Clone, Copy)]
pub(crate) struct WholeStep {
    /// Some step changes no other row.
    pub(crate) complete: Satisfiable,
    /// Some step changes further rows, which the next lines have to show.
    pub(crate) partial: Satisfiable,
}

impl WholeStep {
    /// Adds the answers for one candidate. It solves only the questions that no earlier candidate has affirmed.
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

    rows.retain(|row| cause.command.answers.at(row.content.row().state()).contains(&cause.outcome_id));
    rows
}

/// An outcome on one addressed row, with any input.
struct AssumedStep<'a> {
    knowledge: &'a Knowledge<'a>,
    shown: &'a [ObservedRow],
    cause: &'a ChangeCause<'a>,
    evaluator: TermEvaluator<'a>,
    /// `None` if the key is one that no line has shown.
    addressed_key: Option<Value>,
    addressed_content: &'a Possibility,
}

impl AssumedStep<'_> {
    /// The condition under which the outcome answers, and leaves each shown row as its line has it.
    fn explains_shown_lines(&self) -> Term {
        Term::all(self.shown.iter().map(|seen| self.when_leaves(seen.entity, &seen.key, seen.row.as_ref())))
            .and(|| self.evaluator.answers(self.cause.command, self.cause.outcome_id))
            .and(|| self.addressed_content.condition.clone())
    }

    /// The condition under which no `also` of the outcome changes a row that needs a further line.
    fn other_rows_are_settled(&self) -> Term {
        Term::all(self.cause.outcome().also.iter().map(|also| self.targets_are_settled(also)))
    }

    /// The condition under which the step leaves `after` in a known row.
    fn when_leaves(&self, entity: EntityId, key: &Value, after: Option<&Row>) -> Term {
        let before = self.knowledge.world.row(entity, key);
        let outcome = self.cause.outcome();
        if entity == self.cause.command.entity && self.addressed_key.as_ref() == Some(key) {
            return self.evaluator.when_leaves(own_change(self.cause.command, outcome), before.into(), after);
        }

        // Either some `also` selects the row and leaves `after`, or none selects it and it stays as it was.
        let mut untouched = Term::Bool(before == after);
        let mut changed = Vec::new();
        for also in outcome.also.iter().filter(|also| also.entity() == entity) {
            let Selection { is_selected, in_clause } = self.evaluator.select(also, &key.into(), before.into());
            untouched = untouched.and(|| is_selected.clone().negated());
            changed.push(is_selected.and(|| in_clause.when_leaves(also.change(), before.into(), after)));
        }
        Term::any(changed.into_iter().chain([untouched]))
    }

    /// The condition under which a row needs no further line.
    fn is_settled(&self, entity: EntityId, key: &Value) -> Term {
        if self.shown.iter().any(|seen| seen.entity == entity && seen.key == *key) {
            Term::Bool(true)
        } else if self.knowledge.knows_row(entity, key) {
            self.when_leaves(entity, key, self.knowledge.world.row(entity, key))
        } else {
            Term::Unknown
        }
    }

    /// The condition under which the addressed row needs no further line.
    fn addressed_is_settled(&self) -> Term {
        let command = self.cause.command;
        match &self.addressed_key {
            Some(key) => self.is_settled(command.entity, key),
            // All rows are known and none has the key, so the row was absent. It needs a line unless it stays so.
            None if self.knowledge.knows(command.entity) => self.evaluator.when_leaves(
                own_change(command, self.cause.outcome()),
                self.addressed_content.row(),
                None,
            ),
            None => Term::Unknown,
        }
    }

    /// The condition under which the rows that `also` changes need no further line.
    fn targets_are_settled(&self, also: &RelatedChange) -> Term {
        let entity = also.entity();
        if let Target::One(lookup) = &also.target {
            let key = self.evaluator.path(&lookup.key);
            if let Some(key) = key.value() {
                return self.is_settled(entity, &key);
            }
            if also.effect.creates() {
                // A created row needs a line, so the key must be that of a shown row.
                let shown = self.shown.iter().filter(|seen| seen.entity == entity);
                let is_shown = shown.map(|seen| key.equals(&(&seen.key).into()));
                return Term::any(is_shown.chain([self.for_unlisted_rows(entity, false)]));
            }
        }
        // The clause may select any row that exists.
        let rows = self.knowledge.world.rows(entity);
        Term::all(rows.map(|row| self.is_settled(entity, &row.key)).chain([self.for_unlisted_rows(entity, true)]))
    }

    /// The value of a condition on the rows that are not listed: `if_none` if there are none, and else unknown.
    fn for_unlisted_rows(&self, entity: EntityId, if_none: bool) -> Term {
        if self.knowledge.knows(entity) { Term::Bool(if_none) } else { Term::Unknown }
    }
}
