//! Says which variable of a Horn clause a path of the declaration means.
//!
//! A clause is about one row, which is a tuple of integer variables. Expressions name that row by different roots,
//! depending on where they stand: `self.total` in a command, `c.total` in `also each c`, and `before.total` in a rule
//! about steps. A [`Scope`] knows the root for one such place.

use super::{ElementLimit, Number, RowPart, RowTuple};
use crate::guesses::terms::{ROW, column};
use selvedge_spec::ir::{Change, Command, Field, FieldId, Path, Root, Slot, Step, Target};
use selvedge_spec::places::sort_of;

/// The index of the variable for the state of the row.
const STATE: usize = 0;

/// The row that a root names, in relation to the row of the clause.
pub(super) enum NamedRow {
    /// The row of the clause, which exists and has this state.
    Own { state: Number },
    /// The row of the clause before the step that creates it.
    NotYetCreated,
    /// Another row, for which the clause has no variables.
    Other,
}

/// All that the expressions in one place of a declaration can read.
#[derive(Clone)]
pub(super) struct Scope<'t> {
    pub(super) tuple: &'t RowTuple<'t>,
    /// False if the step creates the row.
    pub(super) has_row: bool,
    /// The root by which expressions name the row before the step.
    root: Root,
    /// The row after the step, which only a rule about steps can read.
    after: Option<Vec<Number>>,
    inputs: &'t [Field],
    /// The known limits of the elements of the row's lists.
    limits: &'t [ElementLimit],
}

impl<'t> Scope<'t> {
    /// Returns the scope of a statement about each row, such as an invariant. It has no inputs.
    pub(super) fn of_invariant(tuple: &'t RowTuple<'t>, limits: &'t [ElementLimit]) -> Self {
        Self { tuple, has_row: true, root: ROW, after: None, inputs: &[], limits }
    }

    /// Returns the scope of a command that changes the row. The row is the `target` of an `also`, or else the one to
    /// which the command is addressed.
    pub(super) fn of_command(
        tuple: &'t RowTuple<'t>,
        limits: &'t [ElementLimit],
        command: &'t Command,
        change: &Change<'_>,
        target: Option<&Target>,
    ) -> Self {
        let root = match target {
            None => Root::Row,
            Some(Target::One(lookup)) => Root::Other(lookup.clone().into()),
            Some(Target::Each { .. }) => Root::Bound(0),
        };
        Self { tuple, has_row: !change.effect.creates(), root, after: None, inputs: &command.inputs, limits }
    }

    /// Returns the scope of a rule about the step of this scope, which reads the row as `before` and `after`.
    pub(super) fn of_rule_about_step(&self, after: Vec<Number>) -> Self {
        Self { root: Root::Before, after: Some(after), ..*self }
    }

    /// Returns the row that a root names.
    pub(super) fn row(&self, root: &Root) -> NamedRow {
        match self.variable_at(root, STATE) {
            Some(state) if self.has_row => NamedRow::Own { state },
            Some(_) => NamedRow::NotYetCreated,
            None => NamedRow::Other,
        }
    }

    /// Returns a part of the field that a path names, such as its value or its length; `None` if the tuple lacks that.
    pub(super) fn variable(&self, path: &Path, part: fn(FieldId) -> RowPart) -> Option<Number> {
        let [Step::Slot(Slot::Field(field))] = path.steps[..] else { return None };
        self.variable_at(&path.root, self.tuple.index_of(part(field))?)
    }

    /// Returns the variable with an index, or its value after the step; `None` if the root is another row.
    fn variable_at(&self, root: &Root, index: usize) -> Option<Number> {
        match root {
            Root::After => self.after.as_ref()?.get(index).cloned(),
            _ if *root == self.root => Some(Number::Variable(index)),
            _ => None,
        }
    }

    /// Lists the known limits of the elements of a list.
    pub(super) fn limits_of(&self, list: &Path) -> Vec<ElementLimit> {
        let is_of_list = |limit: &ElementLimit| *list == column(self.root.clone(), Slot::Field(limit.field));
        self.limits.iter().copied().filter(is_of_list).collect()
    }

    /// Returns true for an input or a field of the tuple that is not optional.
    pub(super) fn is_required(&self, path: &Path) -> bool {
        self.input(path).is_some_and(|input| !input.optional)
            || (self.variable(path, RowPart::Value).is_some() && self.variable(path, RowPart::Presence).is_none())
    }

    /// Returns the least and the greatest value of an input; `None` if the path names something else.
    pub(super) fn range_of_input(&self, path: &Path) -> Option<(i128, i128)> {
        let (_, range) = sort_of(self.tuple.system, &self.input(path)?.ty);
        Some(range)
    }

    fn input(&self, path: &Path) -> Option<&'t Field> {
        let (Root::Input, [Step::Input(index)]) = (&path.root, &path.steps[..]) else { return None };
        self.inputs.get(*index)
    }
}
