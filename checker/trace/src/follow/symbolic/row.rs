//! Rows whose fields are terms.
//!
//! A [`Possibility`] stands for all rows that result from values of its variables which satisfy its condition. A
//! simplification may add rows to that set, but must not lose one. Each stored possibility numbers its variables
//! from 0, so those of two rows must not meet in one term: the second row is read as [`RowRef::Foreign`].
//!
//! For example, the fields `[x, y]` with the condition `x == 3 && y > 0 && z < 5` are normalised to `[3, v0]` with
//! `v0 > 0`: `x` is determined, and `z` does not concern the row.

use super::term::{Split, Term, Variable, VariableDomain};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{Comparison, Entity, Fact, Field, Known, Presence, Slot, StateId, System, Type, TypeKind};

/// The greatest size of a field's term that is kept from line to line.
const LARGEST_FIELD: usize = 64;

/// The greatest number of conditions on a row that are kept from line to line.
const MAX_CONDITIONS: usize = 16;

/// The first id of new variables. The variables of a stored [`Possibility`] count from 0.
const FIRST_NEW: u32 = 1 << 16;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SymbolicRow {
    pub(super) key: Term,
    pub(super) state: StateId,
    pub(super) fields: Vec<Term>,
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
            let bindings = &condition.bindings();
            if bindings.is_empty() {
                break;
            }
            condition = condition.bind(bindings);
            row.fields.iter_mut().for_each(|field| *field = field.bind(bindings));
        }

        // The conjuncts that are dropped share no variable with the rest and are satisfiable, so they exclude no row.
        let mut variables = Vec::new();
        row.fields.iter().for_each(|field| field.add_variables(&mut variables));
        let Split { variables, dependent: parts, .. } = condition.split(variables);

        let renamed: Vec<_> =
            (0..).zip(variables).map(|(id, old)| (old, Term::Variable(Variable { id, ..old }))).collect();
        row.fields.iter_mut().for_each(|field| *field = field.bind(&renamed));
        let distinct = parts.iter().enumerate().filter(|(index, part)| !parts[..*index].contains(part));
        Self { row: Some(row), condition: Term::all(distinct.map(|(_, part)| part.bind(&renamed))) }
    }

    /// Forgets large terms and the oldest conditions, so that memory does not grow with the log.
    pub(crate) fn bounded(mut self) -> Self {
        let fields = self.row.iter_mut().flat_map(|row| &mut row.fields);
        fields.filter(|field| field.size() > LARGEST_FIELD).for_each(|field| *field = Term::Unknown);
        let parts = self.condition.conjuncts();
        if parts.len() > MAX_CONDITIONS {
            self.condition = Term::all(parts[parts.len() - MAX_CONDITIONS..].iter().cloned());
        }
        self
    }
}

/// A source of new variables.
pub(crate) struct Variables<'a> {
    system: &'a System,
    next: u32,
}

impl<'a> Variables<'a> {
    pub(crate) fn new(system: &'a System) -> Self {
        Self { system, next: FIRST_NEW }
    }

    /// Any value of a field.
    pub(crate) fn field(&mut self, field: &Field) -> Term {
        let value = self.value(&field.ty);
        if field.optional { self.variable(VariableDomain::Bool).choose(value, Term::Absent) } else { value }
    }

    /// The absence of a row, and for each state any row that satisfies its facts.
    pub(crate) fn any_row(&mut self, entity: &Entity, key: &Term) -> Vec<Possibility> {
        let fields: Vec<Term> = entity.fields.iter().map(|field| self.field(field)).collect();
        let rows = entity.state_ids().filter_map(|state| {
            let facts = entity.facts[state.0].as_ref()?.fields.iter().zip(&fields);
            let condition = Term::all(facts.map(|(fact, field)| satisfies(fact, field)));
            Some(Possibility { row: Some(SymbolicRow { key: key.clone(), state, fields: fields.clone() }), condition })
        });
        std::iter::once(Possibility::certain(None)).chain(rows).collect()
    }

    fn value(&mut self, ty: &Type) -> Term {
        let system = self.system;
        if let Some(length) = system.text_length(ty) {
            return self.variable(VariableDomain::Text(length.low, length.high));
        }

        let domain = match ty {
            Type::Bool => VariableDomain::Bool,
            Type::Int => VariableDomain::Int(i64::MIN, i64::MAX),
            Type::Timestamp => VariableDomain::Instant,
            Type::String => VariableDomain::Text(0, i64::MAX),
            Type::Json | Type::List(_) | Type::Set(_) => VariableDomain::Opaque,
            Type::Ref(entity) => return self.value(system.identity(*entity)),
            Type::Named(id) => match &system.type_def(*id).kind {
                TypeKind::Newtype(_, Some(range)) => VariableDomain::Int(range.low, range.high),
                TypeKind::Newtype(base, None) => return self.value(base),
                TypeKind::Enum(variants) => VariableDomain::Enum(variants.len()),
                TypeKind::External(_) => VariableDomain::Opaque,
                TypeKind::Record(fields) => {
                    return Term::record(fields.iter().map(|field| self.field(field)).collect());
                }
            },
        };
        self.variable(domain)
    }

    fn variable(&mut self, domain: VariableDomain) -> Term {
        self.next += 1;
        Term::Variable(Variable { id: self.next, domain })
    }
}

/// The condition under which a value satisfies a fact.
fn satisfies(fact: &Fact, value: &Term) -> Term {
    let limit = |comparison, limit: i64| value.compare(comparison, &Term::Int(limit.into()));
    let allowed = match &fact.value {
        Known::Any => Term::Bool(true),
        Known::Bool(known) => value.equals(&Term::Bool(*known)),
        Known::Int(set) => Term::any(set.ranges.iter().map(|&(low, high)| {
            if low == high {
                limit(Comparison::Eq, low)
            } else {
                limit(Comparison::Ge, low).and(|| limit(Comparison::Le, high))
            }
        })),
        Known::Enum(set) => Term::any(set.iter().map(|index| value.equals(&Term::Constant(Value::Variant(*index))))),
        Known::Record(facts) => {
            Term::all(facts.iter().enumerate().map(|(index, fact)| satisfies(fact, &value.field(index))))
        }
    };
    let absent = value.equals(&Term::Absent);
    match fact.presence {
        Presence::Absent => absent,
        Presence::Present => Term::all([absent.negated(), allowed]),
        Presence::Either => Term::any([absent, allowed]),
    }
}
