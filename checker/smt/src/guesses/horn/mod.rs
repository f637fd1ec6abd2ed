//! Lets Spacer, the invariant finder of Z3, guess the facts about one row that a rule needs.
//!
//! A turn has three darts of at most 60 points, and a rule says `start - left <= 180`. No template has the invariant
//! `start - left <= 60 * darts`. Spacer derives it from *Horn clauses*, each of which says that an outcome leads from one
//! reachable row to another.
//!
//! | module | job |
//! |---|---|
//! | `clauses` | writes the clauses, over one integer for each number and each flag of the row |
//! | `terms` | reads Spacer's answer |
//! | `lemmas` | turns it into conditions |
//!
//! A part without an encoding gets any value. The clauses need not be right, since the induction proves each guess.

mod clauses;
mod lemmas;
mod terms;

use super::terms::{ROW, column, compare, element, not, over};
use selvedge_spec::internal::has_list_operations;
use selvedge_spec::internal::places::{ValueSort, sort_of};
use selvedge_spec::ir::{Comparison, Elements, EntityId, Expr, FieldId, ListQuery, Literal, Slot, System, Type};

/// The most values of an enum that the clauses follow.
const MAX_VARIANTS: i128 = 16;

/// The rows of an entity as tuples of integers.
pub struct RowTuple<'s> {
    system: &'s System,
    entity: EntityId,
    /// The first is the state.
    variables: Vec<Variable>,
}

struct Variable {
    part: RowPart,
    range: (i128, i128),
    meaning: Meaning,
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
}

/// The way in which a condition reads a variable.
enum Meaning {
    Number(Expr),
    /// The condition for each value, from 0 on.
    Cases(Vec<Expr>),
}

impl<'s> RowTuple<'s> {
    /// Returns `None` if an `also` changes the entity, or its rows have no number.
    pub fn new(system: &'s System, entity: EntityId) -> Option<Self> {
        let mut related = system.commands.iter().flat_map(|it| &it.outcomes).flat_map(|outcome| &outcome.also);
        if related.any(|also| also.entity() == entity) {
            return None;
        }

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

        self.variables.extend(match (sort, system.underlying_type(&field.ty)) {
            _ if field.optional => {
                vec![Variable::with_cases(
                    RowPart::Presence(id),
                    vec![Expr::Is(path.clone(), false), Expr::Is(path, true)],
                )]
            }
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
                    parts.push(Variable::number(
                        RowPart::Sum(id),
                        (i64::MIN.into(), i64::MAX.into()),
                        as_int(sum, item),
                    ));
                }
                parts
            }
            _ => Vec::new(),
        });
    }

    fn index_of(&self, part: RowPart) -> Option<usize> {
        self.variables.iter().position(|variable| variable.part == part)
    }
}

impl Variable {
    fn number(part: RowPart, range: (i128, i128), number: Expr) -> Self {
        Self { part, range, meaning: Meaning::Number(number) }
    }

    fn with_cases(part: RowPart, cases: Vec<Expr>) -> Self {
        Self { part, range: (0, cases.len() as i128 - 1), meaning: Meaning::Cases(cases) }
    }
}
