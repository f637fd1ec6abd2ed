//! Searches for one step that explains several consecutive lines, in systems whose steps change several rows.

use super::explain::{Cause, Explainer, own_change};
use super::knowledge::Knowledge;
use super::line::Observation;
use super::symbolic::{Evaluator, Possibility, Satisfiable, Solver, Term, Variables};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{EntityId, RelatedChange, Target};

/// The steps that leave all observed rows.
#[derive(Clone, Copy)]
pub(super) struct WholeStep {
    /// Some step changes no other row.
    pub(super) complete: Satisfiable,
    /// Some step changes further rows, which the next lines have to show.
    pub(super) partial: Satisfiable,
}

/// Searches for steps. All observed rows were known before, and the first one has changed.
pub(super) fn search(explainer: &Explainer, knowledge: &Knowledge, shown: &[Observation]) -> WholeStep {
    let (system, first) = (explainer.system, &shown[0]);
    let (before, after) = (knowledge.world.row(first.entity, &first.key), first.row.as_ref());
    let (mut solver, mut variables) = (Solver::default(), Variables::new(system));
    let mut found = WholeStep { complete: Satisfiable::No, partial: Satisfiable::No };
    let fits = |cause: &&Cause| cause.unexplained_fields(before, after).next().is_none();

    for cause in explainer.leading(before.into(), first).filter(fits) {
        solver.is_strict = cause.is_determined_by(knowledge);
        for (key, addressed) in addressed_rows(explainer, knowledge, &mut variables, cause, shown) {
            let input = cause.input(&mut variables, key.clone(), after);
            let evaluator =
                Evaluator::new(system, Some(knowledge), &input, addressed.row()).during(explainer.window.get());
            let step = AssumedStep { knowledge, shown, cause, evaluator, key: key.value(), addressed: &addressed };

            let own_is_shown = step.own_is_shown();
            if found.partial == Satisfiable::Yes && own_is_shown.is(false) {
                continue;
            }

            let explains = Term::all(shown.iter().map(|seen| step.leaves(seen.entity, &seen.key, seen.row.as_ref())))
                .and(|| evaluator.answers(cause.command, cause.id))
                .and(|| addressed.condition.clone());
            if explains.is(false) {
                continue;
            }

            let complete = own_is_shown.and(|| Term::all(cause.outcome().also.iter().map(|also| step.is_shown(also))));
            for (best, rest) in [(&mut found.complete, complete.clone()), (&mut found.partial, complete.negated())] {
                if *best != Satisfiable::Yes {
                    *best = solver.solve(&rest.and(|| explains.clone())).max(*best);
                }
            }
            if found.complete.min(found.partial) == Satisfiable::Yes {
                return found;
            }
        }
    }

    found
}

/// The rows that the command may have addressed. A variable stands for the keys that no line has shown.
fn addressed_rows(
    explainer: &Explainer,
    knowledge: &Knowledge,
    variables: &mut Variables,
    cause: &Cause,
    shown: &[Observation],
) -> Vec<(Term, Possibility)> {
    let (id, world) = (cause.command.entity, &knowledge.world);
    let known = |key: &Value| (Term::from(key), Possibility::certain(world.row(id, key)));
    if cause.also.is_none() {
        return vec![known(&shown[0].key)];
    }
    let absent = shown.iter().filter(|seen| seen.entity == id && world.row(id, &seen.key).is_none());
    let mut rows: Vec<_> = absent.map(|seen| &seen.key).chain(world.rows(id).map(|row| &row.key)).map(known).collect();
    let entity = explainer.system.entity(id);
    let key = variables.field(&entity.key);
    let is_other = Term::all(rows.iter().map(|(other, _)| key.equals(other).negated()));
    let others = if knowledge.knows(id) { vec![Possibility::certain(None)] } else { variables.any_row(entity, &key) };
    for Possibility { row, condition } in others {
        rows.push((key.clone(), Possibility { row, condition: condition.and(|| is_other.clone()) }));
    }
    rows.retain(|(_, row)| cause.command.answers.at(row.row().state()).contains(&cause.id));
    rows
}

/// An outcome on one addressed row, with any input.
struct AssumedStep<'a> {
    knowledge: &'a Knowledge<'a>,
    shown: &'a [Observation],
    cause: &'a Cause<'a>,
    evaluator: Evaluator<'a>,
    /// The addressed key, if a line has shown it.
    key: Option<Value>,
    addressed: &'a Possibility,
}

impl AssumedStep<'_> {
    /// The condition under which the step leaves `after` in a known row.
    fn leaves(&self, entity: EntityId, key: &Value, after: Option<&Row>) -> Term {
        let (before, outcome) = (self.knowledge.world.row(entity, key), self.cause.outcome());
        if entity == self.cause.command.entity && self.key.as_ref() == Some(key) {
            return self.evaluator.leaves(own_change(self.cause.command, outcome), before.into(), after);
        }
        let (mut untouched, mut changed) = (Term::Bool(before == after), Vec::new());
        for also in outcome.also.iter().filter(|also| also.entity() == entity) {
            let (selected, inner) = self.evaluator.selects(also, &key.into(), before.into());
            untouched = untouched.and(|| selected.clone().negated());
            changed.push(selected.and(|| inner.leaves(also.change(), before.into(), after)));
        }
        Term::any(changed.into_iter().chain([untouched]))
    }

    /// The condition under which a row needs no further line.
    fn is_settled(&self, entity: EntityId, key: &Value) -> Term {
        if self.shown.iter().any(|seen| seen.entity == entity && seen.key == *key) {
            Term::Bool(true)
        } else if self.knowledge.knows_row(entity, key) {
            self.leaves(entity, key, self.knowledge.world.row(entity, key))
        } else {
            Term::Unknown
        }
    }

    /// The condition under which the addressed row needs no further line.
    fn own_is_shown(&self) -> Term {
        let command = self.cause.command;
        match &self.key {
            Some(key) => self.is_settled(command.entity, key),
            None if self.knowledge.knows(command.entity) => {
                self.evaluator.leaves(own_change(command, self.cause.outcome()), self.addressed.row(), None)
            }
            None => Term::Unknown,
        }
    }

    /// The condition under which the rows that `also` changes need no further line.
    fn is_shown(&self, also: &RelatedChange) -> Term {
        let entity = also.entity();
        let or_unknown = |value| if self.knowledge.knows(entity) { Term::Bool(value) } else { Term::Unknown };
        if let Target::One(lookup) = &also.target {
            let key = self.evaluator.path(&lookup.key);
            if let Some(key) = key.value() {
                return self.is_settled(entity, &key);
            }
            if also.effect.creates() {
                let shown = self.shown.iter().filter(|seen| seen.entity == entity);
                return Term::any(shown.map(|seen| key.equals(&(&seen.key).into())).chain([or_unknown(false)]));
            }
        }
        let rows = self.knowledge.world.rows(entity);
        Term::all(rows.map(|row| self.is_settled(entity, &row.key)).chain([or_unknown(true)]))
    }
}
