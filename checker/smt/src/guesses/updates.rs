//! The ways in which outcomes change the counters of a row.
//!
//! A *counter* here is any field with a number that is no reference, or the length of a list. It is written as an `Int`
//! that reads `ROW`, the `a` of a guessed invariant `all a in Queue: ...`.
//!
//! For example, `set { seen = self.tail }` *copies* the counter `a.tail` into `a.seen`, and
//! `set { tries = min(self.tries + 1, 5) }` makes `a.tries` *saturate*.

use super::templates::Vocabulary;
use super::terms::{ROW, add_new, column};
use selvedge_spec::ir::{Arithmetic, Assignment, Elements, Expr, FieldId, Outcome, Path, Root, Slot, Step, ValueExpr};
use selvedge_spec::places::number;

/// An assignment of one counter to another.
#[derive(PartialEq)]
pub(super) struct CounterCopy {
    pub(super) original: Expr,
    pub(super) copy: Expr,
}

impl<'s> Vocabulary<'s> {
    /// Lists the assignments that outcomes make to a row of the entity that this vocabulary describes.
    pub(super) fn updates(&self) -> Vec<Assignment> {
        let mut updates = Vec::new();
        for command in &self.row.system.commands {
            let changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
            updates.extend(
                changes
                    .filter(|it| it.entity == self.row.entity)
                    .flat_map(|change| change.sets)
                    .flat_map(Assignment::alternatives),
            );
        }
        updates
    }

    /// Lists the outcomes of the commands that address a row of the entity.
    pub(super) fn outcomes(&self) -> Vec<&'s Outcome> {
        self.row.system.commands_on(self.row.entity).flat_map(|(_, command)| &command.outcomes).collect()
    }

    /// Lists the guards of these outcomes.
    pub(super) fn guards(&self) -> Vec<&'s Expr> {
        self.outcomes().into_iter().filter_map(|outcome| outcome.guard.as_ref()).collect()
    }

    /// Returns the number in a field as an `Int`, or the length of its list.
    pub(super) fn counter(&self, field: FieldId) -> Option<Expr> {
        let path = column(ROW, Slot::Field(field));
        let forms = [Expr::Path(path.clone()), Elements::length(path).into()];
        self.numbers().find(|term| forms.contains(&term.expr)).map(|term| self.as_int(&term.expr))
    }

    /// Returns the field of this entity that a value in a command reads, in any row: `tail` for `self.tail`, and also
    /// for `Queue[input.other].tail`.
    fn field_in(&self, value: &Path) -> Option<FieldId> {
        let Path { root, steps } = value;
        let [Step::Slot(Slot::Field(field))] = steps[..] else { return None };
        let is_foreign = matches!(root, Root::Other(row) if row.entity != self.row.entity);
        if is_foreign { None } else { Some(field) }
    }

    /// Lists the counters that some outcome stores in another.
    pub(super) fn copies(&self) -> Vec<CounterCopy> {
        let mut copies = Vec::new();
        for set in self.updates() {
            if let ValueExpr::Path(path) = &set.value
                && let Some(original) = self.field_in(path).and_then(|field| self.counter(field))
                && let Some(copy) = self.counter(set.field)
            {
                add_new(&mut copies, CounterCopy { original, copy });
            }
        }
        copies
    }

    /// Returns true if some outcome limits a counter by `min` and a constant.
    pub(super) fn saturates(&self, counter: &Expr) -> bool {
        let mut own = self.updates().into_iter().filter(|set| self.counter(set.field).as_ref() == Some(counter));
        own.any(|set| match &set.value {
            ValueExpr::Number(value) if let Expr::Arithmetic(Arithmetic::Min, one, other) = &**value => {
                constant_of(one).or(constant_of(other)).is_some()
            }
            _ => false,
        })
    }
}

pub(super) fn constant_of(value: &Expr) -> Option<i64> {
    match value {
        Expr::Literal(literal) => number(&literal.into())?.try_into().ok(),
        Expr::Convert(_, inner) => constant_of(inner),
        _ => None,
    }
}
