//! Rows whose fields are terms.
//!
//! A [`Possibility`] stands for all rows that result from values of its variables which satisfy its condition. A
//! simplification may add rows to that set, but must not lose one. Each stored possibility numbers its variables
//! from 0, so those of two rows must not meet in one term: the second row is read as [`RowRef::Foreign`].
//!
//! For example, the fields `[x, y]` with the condition `x == 3 && y > 0 && z < 5` are normalised to `[3, v0]` with
//! `v0 > 0`: `x` is determined, and `z` does not concern the row.

use super::bindings::Split;
use super::term::{Term, Variable};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{Slot, StateId};

/// The greatest size of a field's term that is kept from line to line.
const LARGEST_FIELD: usize = 64;

/// The greatest number of conditions on a row that are kept from line to line.
const MAX_CONDITIONS: usize = 16;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SymbolicRow {
    pub(super) key: Term,
    pub(super) state: StateId,
    pub(super) fields: Vec<Term>,
}

impl SymbolicRow {
    fn variables(&self) -> Vec<Variable> {
        let mut variables = Vec::new();
        self.fields.iter().for_each(|field| field.add_variables(&mut variables));
        variables
    }

    fn bind(&mut self, bindings: &[(Variable, Term)]) {
        for field in &mut self.fields {
            *field = field.bind(bindings);
        }
    }
}

/// A possible content of a row, or its absence.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Possibility {
    pub(crate) row: Option<SymbolicRow>,
    /// The condition on the variables of the row.
    pub(crate) condition: Term,
}

/// A row as the evaluator reads it.
#[derive(Clone, Copy)]
pub(crate) enum RowRef<'a> {
    Absent,
    /// The row may exist, with any content.
    Unknown,
    Known(&'a Row),
    Symbolic(&'a SymbolicRow),
    /// A row with variables of its own. Only its constants can be read.
    Foreign(&'a SymbolicRow),
}

impl<'a> From<Option<&'a Row>> for RowRef<'a> {
    fn from(row: Option<&'a Row>) -> Self {
        row.map_or(Self::Absent, Self::Known)
    }
}

impl RowRef<'_> {
    pub(crate) fn is_absent(self) -> bool {
        matches!(self, Self::Absent)
    }

    pub(crate) fn is_unknown(self) -> bool {
        matches!(self, Self::Unknown)
    }

    pub(crate) fn state(self) -> Option<StateId> {
        match self {
            Self::Absent | Self::Unknown => None,
            Self::Known(row) => Some(row.state),
            Self::Symbolic(row) | Self::Foreign(row) => Some(row.state),
        }
    }

    pub(crate) fn key(self) -> Option<Value> {
        self.slot(Slot::Key).value()
    }

    pub(crate) fn foreign(self) -> Self {
        if let Self::Symbolic(row) = self { Self::Foreign(row) } else { self }
    }

    pub(super) fn slot(self, slot: Slot) -> Term {
        match (self, slot) {
            (Self::Absent, _) => Term::Absent,
            (Self::Unknown, _) => Term::Unknown,
            (_, Slot::State) => self.state().map_or(Term::Absent, |state| Term::Constant(Value::Variant(state.0))),
            (Self::Known(row), Slot::Key) => (&row.key).into(),
            (Self::Known(row), Slot::Field(id)) => (&row.fields[id.0]).into(),
            (Self::Foreign(row), Slot::Field(id)) if !row.fields[id.0].is_constant() => Term::Unknown,
            (Self::Symbolic(row) | Self::Foreign(row), Slot::Key) => row.key.clone(),
            (Self::Symbolic(row) | Self::Foreign(row), Slot::Field(id)) => row.fields[id.0].clone(),
        }
    }
}

impl Possibility {
    pub(crate) fn certain(row: Option<&Row>) -> Self {
        let fields = |row: &Row| row.fields.iter().map(Term::from).collect();
        let row = row.map(|row| SymbolicRow { key: (&row.key).into(), state: row.state, fields: fields(row) });
        Self { row, condition: Term::Bool(true) }
    }

    pub(crate) fn row(&self) -> RowRef<'_> {
        self.row.as_ref().map_or(RowRef::Absent, RowRef::Symbolic)
    }

    /// The row, if it exists and has no variables.
    pub(crate) fn constant(&self) -> Option<Row> {
        let row = self.row.as_ref().filter(|row| row.fields.iter().all(Term::is_constant))?;
        Some(Row { key: row.key.value()?, state: row.state, fields: row.fields.iter().map(Term::value).collect() })
    }

    /// The condition under which this is the observed row.
    pub(crate) fn is(&self, observed: Option<&Row>) -> Term {
        let equal = match (&self.row, observed) {
            (Some(row), Some(observed)) if row.state == observed.state => {
                Term::all(row.fields.iter().zip(&observed.fields).map(|(field, value)| field.equals(&value.into())))
            }
            (row, observed) => Term::Bool(row.is_none() && observed.is_none()),
        };
        equal.and(|| self.condition.clone())
    }

    /// The same rows in a normal form, given that the condition is satisfiable: determined variables are replaced,
    /// conditions that do not concern the row are dropped, and the variables count from 0.
    pub(crate) fn normalised(self) -> Self {
        let Self { row: Some(mut row), mut condition } = self else { return Self::certain(None) };
        loop {
            let determined = condition.bindings();
            if determined.is_empty() {
                break;
            }
            condition = condition.bind(&determined);
            row.bind(&determined);
        }

        // The `rest` shares no variable with the row and is satisfiable, so it excludes no row.
        let Split { variables, dependent, rest: _ } = condition.split(row.variables());

        let renumbered: Vec<_> =
            (0..).zip(variables).map(|(id, old)| (old, Term::Variable(Variable { id, ..old }))).collect();
        row.bind(&renumbered);
        let conjuncts = without_repetitions(&dependent).map(|part| part.bind(&renumbered));
        Self { row: Some(row), condition: Term::all(conjuncts) }
    }

    /// Forgets large terms and the oldest conditions, so that memory does not grow with the log.
    pub(crate) fn bounded(mut self) -> Self {
        let fields = self.row.iter_mut().flat_map(|row| &mut row.fields);
        for field in fields.filter(|field| field.size() > LARGEST_FIELD) {
            *field = Term::Unknown;
        }

        let parts = self.condition.conjuncts();
        if parts.len() > MAX_CONDITIONS {
            self.condition = Term::all(parts[parts.len() - MAX_CONDITIONS..].iter().cloned());
        }
        self
    }
}

fn without_repetitions(parts: &[Term]) -> impl Iterator<Item = &Term> {
    parts.iter().enumerate().filter(|(index, part)| !parts[..*index].contains(part)).map(|(_, part)| part)
}
