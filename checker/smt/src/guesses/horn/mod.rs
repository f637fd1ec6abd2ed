//! States what the commands do to one row as *Horn clauses* over integers, from which the engine derives invariants.
//!
//! A turn has three darts of at most 60 points, and a rule says `start - left <= 180`. No template has the invariant
//! `start - left <= 60 * darts`. It follows from the clauses, each of which says that an outcome leads from one reachable row
//! to another.
//!
//! | module | job |
//! |---|---|
//! | `formula` | the clauses |
//! | `clauses`, `builder` | write them, over one integer for each number and each flag of the row |
//! | `elements` | the limits of the numbers in a list |
//! | `products`, `remainders` | add variables in which more invariants are linear |
//!
//! A part without an encoding gets any value. The clauses need not be right, since the induction proves each guess.

mod builder;
mod clauses;
mod elements;
mod formula;
mod products;
mod remainders;

pub use clauses::{RowFacts, RowGoal};
pub use elements::ElementLimit;
pub use formula::{Formula, HornClause, Number};

use super::terms::{ROW, column, compare, element, not, over};
use selvedge_spec::internal::places::{ValueSort, sort_of};
use selvedge_spec::internal::{add_fields, has_list_operations};
use selvedge_spec::ir::{
    Arithmetic, Comparison, Elements, EntityId, Expr, FieldId, ListQuery, Literal, Slot, System, Type,
};
use std::collections::BTreeSet;

/// The maximum number of values of an enum that the clauses follow.
const MAX_VARIANTS: i128 = 16;

/// The rows of an entity as tuples of integers.
#[derive(Clone)]
pub struct RowTuple<'s> {
    system: &'s System,
    entity: EntityId,
    /// The first is the state.
    pub variables: Vec<Variable>,
}

#[derive(Clone)]
pub struct Variable {
    part: RowPart,
    pub range: (i128, i128),
    pub meaning: Meaning,
}

/// Something that is known of a row.
#[derive(Clone, Copy, PartialEq)]
enum RowPart {
    State,
    Value(FieldId),
    Presence(FieldId),
    Length(FieldId),
    /// The sum of the elements of a list.
    Sum(FieldId),
    /// A number that is computed from other parts.
    Derived,
}

/// The way in which a condition reads a variable.
#[derive(Clone)]
pub enum Meaning {
    Number(Expr),
    /// The condition for each value, from 0 on.
    Cases(Vec<Expr>),
}

impl<'s> RowTuple<'s> {
    /// Returns `None` if the rows have no number.
    pub fn new(system: &'s System, entity: EntityId) -> Option<Self> {
        let declared = system.entity(entity);
        let states = declared.state_ids().map(|state| Expr::In(ROW, [state].into())).collect();
        let mut tuple = Self { system, entity, variables: vec![Variable::with_cases(RowPart::State, states)] };
        (0..declared.fields.len()).for_each(|field| tuple.add_field(FieldId(field)));
        tuple.variables.iter().any(|it| matches!(it.meaning, Meaning::Number(_))).then_some(tuple)
    }

    fn add_field(&mut self, id: FieldId) {
        let system = self.system;
        let field = system.entity(self.entity).field(id);
        let path = column(ROW, Slot::Field(id));
        let value = Expr::Path(path.clone());
        let as_int =
            |number: Expr, ty: &Type| if *ty == Type::Int { number } else { Expr::Convert(None, number.into()) };
        let (sort, range) = sort_of(system, &field.ty);

        if field.optional {
            let cases = [false, true].map(|is_some| Expr::Is(path.clone(), is_some));
            self.variables.push(Variable::with_cases(RowPart::Presence(id), cases.into()));
        }
        self.variables.extend(match (sort, system.underlying_type(&field.ty)) {
            _ if field.optional && sort != ValueSort::Int => Vec::new(),
            _ if field.ty == Type::Bool => {
                vec![Variable::with_cases(RowPart::Value(id), vec![not(value.clone()), value])]
            }
            (ValueSort::Enum, Type::Named(ty)) if range.1 < MAX_VARIANTS => {
                let is = |index| compare(Comparison::Eq, &value, &Expr::Literal(Literal::Variant(*ty, index)));
                vec![Variable::with_cases(
                    RowPart::Value(id),
                    (0..=range.1).zip(0..).map(|(_, index)| is(index)).collect(),
                )]
            }
            (ValueSort::Int, _) if !matches!(field.ty, Type::Ref(_)) && !system.is_duration(&field.ty) => {
                // An absent number counts as 0.
                let range = if field.optional { (range.0.min(0), range.1.max(0)) } else { range };
                vec![Variable::number(RowPart::Value(id), range, as_int(value, &field.ty))]
            }
            (_, Type::List(item) | Type::Set(item)) if has_list_operations(system) => {
                let length = Elements::length(path.clone()).into();
                let mut parts = vec![Variable::number(RowPart::Length(id), (0, i64::MAX.into()), length)];
                if sort_of(system, item).0 == ValueSort::Int
                    && !matches!(**item, Type::Ref(_))
                    && !system.is_duration(item)
                {
                    let sum = over(ListQuery::Sum(element(0)), &path, Expr::All(Vec::new()));
                    let least = if sort_of(system, item).1.0 < 0 { i64::MIN } else { 0 };
                    parts.push(Variable::number(RowPart::Sum(id), (least.into(), i64::MAX.into()), as_int(sum, item)));
                }
                parts
            }
            _ => Vec::new(),
        });
    }

    pub fn is_number(&self, variable: usize) -> bool {
        matches!(self.variables.get(variable), Some(Variable { meaning: Meaning::Number(_), .. }))
    }

    /// Lists the variables for the presence of the optional fields that a number reads.
    pub fn presences_for(&self, variable: usize) -> Vec<usize> {
        let mut fields = BTreeSet::new();
        if let Meaning::Number(number) = &self.variables[variable].meaning {
            add_fields(number, &ROW, &mut fields);
        }
        fields.into_iter().filter_map(|field| self.index_of(RowPart::Presence(field))).collect()
    }

    fn index_of(&self, part: RowPart) -> Option<usize> {
        self.variables.iter().position(|variable| variable.part == part)
    }
}

impl Variable {
    /// Returns the divisor if this is a remainder.
    pub fn divisor(&self) -> Option<i64> {
        let Meaning::Number(Expr::Arithmetic(Arithmetic::Rem, ..)) = self.meaning else { return None };
        (self.range.1 + 1).try_into().ok()
    }

    fn number(part: RowPart, range: (i128, i128), number: Expr) -> Self {
        Self { part, range, meaning: Meaning::Number(number) }
    }

    fn with_cases(part: RowPart, cases: Vec<Expr>) -> Self {
        Self { part, range: (0, cases.len() as i128 - 1), meaning: Meaning::Cases(cases) }
    }
}
