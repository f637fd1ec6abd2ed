//! The conditions under which one candidate step explains some lines of a log, and needs no further line.
//!
//! A row is *settled* if one of these lines shows it, or the step leaves it as it was. Each condition is a `Term` over
//! the inputs of the command, which the log does not show.

use crate::follow::explain::{ChangeCause, own_change};
use crate::follow::knowledge::Knowledge;
use crate::follow::symbolic::{Possibility, Selection, Term, TermEvaluator};
use crate::line::ObservedRow;
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{EntityId, RelatedChange, Target};

/// An outcome on one addressed row, with any input.
pub(super) struct AssumedStep<'a> {
    /// The rows before the step, as far as they are known.
    pub(super) knowledge: &'a Knowledge<'a>,
    /// The rows after the step, as the lines show them.
    pub(super) shown: &'a [ObservedRow],
    /// The command and its outcome.
    pub(super) cause: &'a ChangeCause<'a>,
    pub(super) evaluator: TermEvaluator<'a>,
    /// `None` if the key is one that no line has shown.
    pub(super) addressed_key: Option<Value>,
    /// The addressed row before the step, with the condition under which it has that content.
    pub(super) addressed_content: &'a Possibility,
}

impl AssumedStep<'_> {
    /// The condition under which the outcome answers, and leaves each shown row as its line has it.
    pub(super) fn explains_shown_lines(&self) -> Term {
        Term::all(self.shown.iter().map(|seen| self.when_leaves(seen.entity, &seen.key, seen.row.as_ref())))
            .and(|| self.evaluator.answers(self.cause.command, self.cause.outcome_id))
            .and(|| self.addressed_content.condition.clone())
    }

    /// The condition under which no `also` of the outcome changes a row that needs a further line.
    pub(super) fn other_rows_are_settled(&self) -> Term {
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
            let Selection { is_selected, in_clause: also_evaluator } =
                self.evaluator.select(also, &key.into(), before.into());
            untouched = untouched.and(|| is_selected.clone().negated());
            changed.push(is_selected.and(|| also_evaluator.when_leaves(also.change(), before.into(), after)));
        }
        Term::any(changed.into_iter().chain([untouched]))
    }

    /// The condition under which a row needs no further line.
    fn when_settled(&self, entity: EntityId, key: &Value) -> Term {
        if self.shown.iter().any(|seen| seen.entity == entity && seen.key == *key) {
            Term::Bool(true)
        } else if self.knowledge.knows_row(entity, key) {
            self.when_leaves(entity, key, self.knowledge.world.row(entity, key))
        } else {
            Term::Unknown
        }
    }

    /// The condition under which the addressed row needs no further line.
    pub(super) fn addressed_is_settled(&self) -> Term {
        let command = self.cause.command;
        match &self.addressed_key {
            Some(key) => self.when_settled(command.entity, key),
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
        let knows_all_rows = self.knowledge.knows(entity);

        if let Target::One(lookup) = &also.target {
            let key = self.evaluator.path(&lookup.key);
            if let Some(constant_key) = key.value() {
                return self.when_settled(entity, &constant_key);
            }
            if also.effect.creates() {
                // A created row needs a line, so the key must be that of a shown row.
                let shown = self.shown.iter().filter(|seen| seen.entity == entity);
                let is_shown = shown.map(|seen| key.equals(&(&seen.key).into()));
                let is_unknown_row = if knows_all_rows { Term::Bool(false) } else { Term::Unknown };
                return Term::any(is_shown.chain([is_unknown_row]));
            }
        }

        // The clause may select any row that exists.
        let known_are_settled = self.knowledge.world.rows(entity).map(|row| self.when_settled(entity, &row.key));
        let others_are_settled = if knows_all_rows { Term::Bool(true) } else { Term::Unknown };
        Term::all(known_are_settled.chain([others_are_settled]))
    }
}
