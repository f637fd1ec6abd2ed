//! Makes variables for the values that a log does not show.
//!
//! Variables of different origin can meet in one term, so each origin has its own ids:
//!
//! | ids | variables |
//! |---|---|
//! | from 0 | those of a stored [`Possibility`], which numbers them itself |
//! | above [`FIRST_NEW`] | new ones, for inputs and fields |
//! | the id of a text plus [`LENGTH_OFFSET`] | the length of that text |
//! | down from [`u32::MAX`] | `now` in each step of a path |

use super::row::{Possibility, SymbolicRow};
use super::term::{Term, Variable, VariableDomain};
use crate::line::Window;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::IntRange;
use selvedge_spec::ir::{Comparison, Entity, Fact, Field, Known, Limit, Presence, System, Type, TypeKind};

const FIRST_NEW: u32 = 1 << 16;
const LENGTH_OFFSET: u32 = 1 << 31;

impl Variable {
    /// The value of `now` in the step of this number, in milliseconds.
    pub(super) fn now(step: u32, window: Window) -> Self {
        Self { id: u32::MAX - step, domain: VariableDomain::Int(window.first.into(), window.last.into()) }
    }

    /// The length of this variable, if it is a text.
    pub(super) fn length(self) -> Option<Self> {
        let VariableDomain::Text(shortest, longest) = self.domain else { return None };
        Some(Self { id: self.id + LENGTH_OFFSET, domain: VariableDomain::Int(shortest, longest) })
    }
}

/// A source of new variables.
pub(crate) struct Variables<'a> {
    system: &'a System,
    last_id: u32,
}

impl<'a> Variables<'a> {
    pub(crate) fn new(system: &'a System) -> Self {
        Self { system, last_id: FIRST_NEW }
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
            // A state has no facts if no row can be in it.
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
            Type::Int => VariableDomain::Int(IntRange::INT.low, IntRange::INT.high),
            Type::Timestamp => VariableDomain::Instant,
            Type::String => VariableDomain::Text(0, IntRange::INT.high),
            Type::Json | Type::List(_) | Type::Set(_) => VariableDomain::Opaque,
            Type::Ref(entity) => return self.value(system.identity(*entity)),
            Type::Named(id) => match &system.type_def(*id).kind {
                TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) => {
                    VariableDomain::Int(range.low, range.high)
                }
                TypeKind::Newtype(base, Limit::None | Limit::Length(_)) => return self.value(base),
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
        self.last_id += 1;
        Term::Variable(Variable { id: self.last_id, domain })
    }
}

/// The condition under which a value satisfies a fact.
fn satisfies(fact: &Fact, value: &Term) -> Term {
    let limit = |comparison, limit: i128| value.compare(comparison, &Term::Int(limit));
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
