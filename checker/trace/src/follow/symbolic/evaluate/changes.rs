//! Evaluates what a change does to a row. A method whose name begins with `when_` returns a condition.
//!
//! For example, a change moves an order from `Open` to `Paid`, and sets `paid` to the input `x`. `apply` works
//! forwards, and gives the row `Paid, paid: x`. `when_leaves` works backwards from an observed row: for `Paid, paid: 5`
//! it gives the condition `x == 5`.

use super::TermEvaluator;
use crate::follow::symbolic::row::{Possibility, RowRef, SymbolicRow};
use crate::follow::symbolic::term::Term;
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{Change, Effect, FieldId, RelatedChange, Slot, StateId, System, Target, ValueExpr};

/// An `also` clause, applied to one row that it may select.
pub(crate) struct Selection<'a> {
    /// The condition under which the clause selects the row.
    pub(crate) is_selected: Term,
    /// The evaluator for the values that the clause writes, which may read the selected row.
    pub(crate) in_clause: TermEvaluator<'a>,
}

impl<'a> TermEvaluator<'a> {
    /// Applies the target of an `also` to the row with this key.
    pub(crate) fn select(&'a self, also: &'a RelatedChange, key: &Term, row: RowRef<'a>) -> Selection<'a> {
        match &also.target {
            Target::One(lookup) => {
                Selection { is_selected: self.path(&lookup.key).equals(key), in_clause: self.with_target(also, row) }
            }
            Target::Each { condition, .. } => {
                let in_clause = self.with_bound(row);
                let is_selected = Term::Bool(row.state().is_some()).and(|| in_clause.holds(condition));
                Selection { is_selected, in_clause }
            }
        }
    }

    /// Returns true if a change leads from one state, or absence, to the other.
    #[inline]
    pub(crate) fn can_lead(system: &System, change: Change, from: Option<StateId>, to: Option<StateId>) -> bool {
        let entity = system.entity(change.entity);
        match (change.effect, from) {
            (Effect::Keep | Effect::Reject { .. }, _) | (Effect::Update, Some(_)) => from == to,
            (Effect::Create(initial), None) => to == Some(*initial),
            (Effect::Delete, Some(_)) => to.is_none(),
            (Effect::Move(id), Some(from)) => {
                to == Some(entity.move_(*id).to) && entity.move_(*id).from.contains(&from)
            }
            _ => false,
        }
    }

    /// The row after a change. `None` if the change is impossible.
    pub(crate) fn apply(&self, change: Change, key: &Term, before: RowRef, condition: Term) -> Option<Possibility> {
        let entity = self.system.entity(change.entity);
        if condition.is(false) {
            return None;
        }

        let mut states_or_absent = entity.state_ids().map(Some).chain([None]);
        let state = states_or_absent.find(|to| Self::can_lead(self.system, change, before.state(), *to))?;
        let fields = (0..entity.fields.len()).map(|index| self.field_after(change, before, FieldId(index)));
        let row = state.map(|state| SymbolicRow { key: key.clone(), state, fields: fields.collect() });
        Some(Possibility { row, condition })
    }

    /// The condition under which a change results in the observed row `after`, which is `None` for an absent row.
    pub(crate) fn when_leaves(&self, change: Change, before: RowRef, after: Option<&Row>) -> Term {
        if !Self::can_lead(self.system, change, before.state(), after.map(|row| row.state)) {
            return Term::Bool(false);
        }

        let fields = after.map_or(&[][..], |row| &row.fields).iter().enumerate();
        let equal = fields.map(|(index, value)| match change.sets.iter().find(|set| set.field.0 == index) {
            Some(set) => self.when_gives(&set.value, value.as_ref()),
            None => self.field_after(change, before, FieldId(index)).equals(&value.into()),
        });
        Term::all(equal)
    }

    /// The condition under which the fields that a change sets get the values of the observed row.
    pub(crate) fn when_sets(&self, change: Change, after: Option<&Row>) -> Term {
        let Some(after) = after else { return Term::Bool(true) };
        Term::all(change.sets.iter().map(|set| self.when_gives(&set.value, after.fields[set.field.0].as_ref())))
    }

    /// The condition under which a source has the observed value.
    pub(super) fn when_gives(&self, source: &ValueExpr, value: Option<&Value>) -> Term {
        match (source, value) {
            (ValueExpr::Record(_, sources), Some(Value::Record(fields))) => Term::all(
                sources.iter().zip(fields.iter()).map(|(source, field)| self.when_gives(source, field.as_ref())),
            ),
            (ValueExpr::If(choice), _) => {
                let [then, otherwise] = choice.branches().map(|branch| self.when_gives(branch, value));
                self.holds(choice.condition()).choose(then, otherwise)
            }
            // One edit can be solved for an unknown element: `[1]` becomes `[1, 5]` only if 5 was appended.
            (ValueExpr::List(list, edits), Some(result)) if edits.len() == 1 => {
                let (edit, element) = &edits[0];
                self.when_edit_gives(list, *edit, element, result)
            }
            _ => self.value_of(source).equals(&value.map_or(Term::Absent, Term::from)),
        }
    }

    /// The value of a field after a change.
    fn field_after(&self, change: Change, before: RowRef, field: FieldId) -> Term {
        match change.sets.iter().find(|set| set.field == field) {
            Some(set) => self.value_of(&set.value),
            None if change.clears.contains(&field) => Term::Absent,
            None => before.slot(Slot::Field(field)),
        }
    }

    /// The value that a change or an event writes.
    pub(crate) fn value_of(&self, source: &ValueExpr) -> Term {
        match source {
            ValueExpr::Literal(literal) => (&Value::from(literal)).into(),
            ValueExpr::Path(path) => self.path(path),
            ValueExpr::Record(_, fields) => Term::record(fields.iter().map(|field| self.value_of(field)).collect()),
            // A stored condition becomes two cases with constant values. Comparing the field later then gives a
            // condition again, and never a comparison that has a condition as its operand.
            ValueExpr::Number(condition) if condition.is_condition() => {
                self.holds(condition).choose(Term::Bool(true), Term::Bool(false))
            }
            ValueExpr::Number(number) => self.term(number),
            ValueExpr::Retained(retained) => self.retained(retained.kept()),
            ValueExpr::List(list, edits) => self.edited(list, edits),
            ValueExpr::If(choice) => {
                self.holds(choice.condition()).choose(self.value_of(&choice.then), self.value_of(&choice.otherwise))
            }
            ValueExpr::Absent => Term::Absent,
        }
    }
}
