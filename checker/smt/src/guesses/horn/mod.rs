//! States what the commands do to one row as Horn clauses over integers, from which the engine derives invariants. In
//! this folder, a clause is always a Horn clause.
//!
//! A turn has three darts of at most 60 points, and a rule says `start - left <= 180`. That rule is the *goal*. No
//! template has the invariant `start - left <= 60 * darts`. It follows from the clauses, each of which says that an
//! outcome leads from one reachable row to another:
//!
//! ```text
//! reached(state, start, left, darts) && darts < 3 && 0 <= points <= 60 => reached(state, start, left - points, darts + 1)
//! reached(state, start, left, darts) && start - left > 180             => false
//! ```
//!
//! The *body* of a clause has its guards, here `darts < 3`, and its *head* has the new value of each variable of the
//! row. The second clause says that no reachable row breaks the goal.
//!
//! The clauses see a row as a [`RowTuple`] of integers. Each of its variables has a [`Meaning`], by which an invariant
//! over the tuple becomes a condition on the row again. The variables of a clause are numbered: first those of the row,
//! then the *unknowns*. These are the inputs, such as `points`, and each part without an encoding, which so gets any
//! value.
//!
//! | module | job |
//! |---|---|
//! | `formula` | the clauses |
//! | `clauses`, `builder`, `draft` | write them, over one integer for each number and each flag of the row |
//! | `scope`, `translator`, `updates` | translate the paths, conditions and assignments in them |
//! | `elements` | the limits of the numbers in a list |
//! | `products`, `remainders` | add variables in which more invariants are linear |
//! | `expansion`, `dividends` | find the products and the remainders that may need a variable |

mod builder;
mod clauses;
mod dividends;
mod draft;
mod elements;
mod expansion;
mod formula;
mod products;
mod remainders;
mod scope;
mod translator;
mod updates;

pub use clauses::{RowFacts, RowGoal};
pub use elements::ElementLimit;
pub use formula::{Formula, HornClause, Number};

use super::terms::{ROW, add_new, column, compare, element, int, not, over};
use selvedge_spec::ir::{
    Arithmetic, Comparison, Elements, EntityId, Expr, FieldId, ListQuery, Literal, Slot, System, Type, add_fields,
};
use selvedge_spec::places::{ValueSort, sort_of};
use selvedge_spec::proof_scope::has_list_operations;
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

        let has_number = tuple.variables.iter().any(|it| matches!(it.meaning, Meaning::Number(_)));
        if has_number { Some(tuple) } else { None }
    }

    fn add_field(&mut self, id: FieldId) {
        let system = self.system;
        let field = system.entity(self.entity).field(id);
        let path = column(ROW, Slot::Field(id));
        let value = Expr::Path(path.clone());
        let (sort, (low, high)) = sort_of(system, &field.ty);

        if field.optional {
            let cases = [false, true].map(|is_some| Expr::Is(path.clone(), is_some));
            self.variables.push(Variable::with_cases(RowPart::Presence(id), cases.into()));
            // Of an optional field that is no integer, only the presence is followed.
            if sort != ValueSort::Int {
                return;
            }
        }

        let underlying = system.underlying_type(&field.ty);
        if field.ty == Type::Bool {
            self.variables.push(Variable::with_cases(RowPart::Value(id), vec![not(value.clone()), value]));
        } else if let (ValueSort::Enum, Type::Named(ty)) = (sort, underlying)
            && high < MAX_VARIANTS
        {
            let variants = usize::try_from(high + 1).unwrap_or(0);
            let is = |index| compare(Comparison::Eq, &value, &Expr::Literal(Literal::Variant(*ty, index)));
            self.variables.push(Variable::with_cases(RowPart::Value(id), (0..variants).map(is).collect()));
        } else if is_plain_number(system, &field.ty) {
            // An absent number counts as 0.
            let range = if field.optional { (low.min(0), high.max(0)) } else { (low, high) };
            self.variables.push(Variable::number(RowPart::Value(id), range, as_int(value, &field.ty)));
        } else if let Type::List(item) | Type::Set(item) = underlying
            && has_list_operations(system)
        {
            self.add_list(id, item);
        }
    }

    /// Adds the length of a list, and its sum if it holds numbers.
    fn add_list(&mut self, id: FieldId, item: &Type) {
        let path = column(ROW, Slot::Field(id));
        let length = Elements::length(path.clone()).into();
        self.variables.push(Variable::number(RowPart::Length(id), (0, i64::MAX.into()), length));

        if is_plain_number(self.system, item) {
            let sum = over(ListQuery::Sum(element(0)), &path, Expr::ALWAYS);
            let (_, (least_item, _)) = sort_of(self.system, item);
            let least = if least_item < 0 { i64::MIN } else { 0 };
            self.variables.push(Variable::number(RowPart::Sum(id), (least.into(), i64::MAX.into()), as_int(sum, item)));
        }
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

    /// States for each saturating counter in the goal of some clauses that it stays below its greatest value. A counter
    /// is taken to *saturate* if an assignment to it mentions that value, as `min(self.sent + 1, 255)` does.
    pub fn unsaturated_counters(&self, clauses: &[HornClause]) -> Vec<Expr> {
        let read: BTreeSet<_> = clauses.iter().flat_map(HornClause::goal_variables).collect();
        let mut conditions = Vec::new();
        for (index, value) in clauses.iter().flat_map(HornClause::assignments) {
            if let Variable { range: (_, greatest), meaning: Meaning::Number(counter), .. } = &self.variables[index]
                && read.contains(&index)
                && value.parts().contains(&&Number::Constant(*greatest))
            {
                add_new(&mut conditions, compare(Comparison::Lt, counter, &int(*greatest)));
            }
        }
        conditions
    }

    fn index_of(&self, part: RowPart) -> Option<usize> {
        self.variables.iter().position(|variable| variable.part == part)
    }
}

impl Variable {
    /// Returns the divisor if this is a remainder.
    pub fn divisor(&self) -> Option<i64> {
        let Meaning::Number(Expr::Arithmetic(Arithmetic::Rem, ..)) = self.meaning else { return None };
        // Only `remainders` makes such a variable, and gives it the range from 0 to the divisor minus 1.
        (self.range.1 + 1).try_into().ok()
    }

    fn number(part: RowPart, range: (i128, i128), number: Expr) -> Self {
        Self { part, range, meaning: Meaning::Number(number) }
    }

    fn with_cases(part: RowPart, cases: Vec<Expr>) -> Self {
        Self { part, range: (0, cases.len() as i128 - 1), meaning: Meaning::Cases(cases) }
    }
}

/// Returns true for the integers that an invariant may add to each other. A reference only names a row, and a valid rule
/// compares a duration only with durations.
fn is_plain_number(system: &System, ty: &Type) -> bool {
    let (sort, _) = sort_of(system, ty);
    sort == ValueSort::Int && !matches!(ty, Type::Ref(_)) && !system.is_duration(ty)
}

fn as_int(number: Expr, ty: &Type) -> Expr {
    if *ty == Type::Int { number } else { Expr::Convert(None, number.into()) }
}
