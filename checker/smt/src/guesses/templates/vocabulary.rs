//! The values, rows and conditions from which the guessed invariants about the rows of one entity are built.

use crate::guesses::bound_row::BoundRow;
use crate::guesses::flow::ValueFlow;
use crate::guesses::links::links_of;
use crate::guesses::lists::sums_of_lists;
use crate::guesses::restated::{Restated, restate};
use crate::guesses::terms::{ROW, RowValue, terms_of};
use selvedge_spec::ir::{EntityId, Expr, Literal, Lookup, StateId, Type};
use selvedge_spec::proof_scope::has_list_operations;
use selvedge_spec::sort::sort_by_key;
use std::collections::BTreeSet;

/// The values, rows and conditions from which the guesses about one entity are built.
pub struct Vocabulary<'s> {
    /// The row `a`, which the outermost quantifier of a guess binds.
    pub row: BoundRow<'s>,
    /// The values of the row that conditions can compare.
    pub(crate) terms: Vec<RowValue>,
    /// The rows that a row names.
    pub links: Vec<Lookup>,
    /// The guards, assignments and rules, rewritten as conditions on the row.
    pub(crate) restated: Restated,
    /// True if the declaration reads or edits lists, so that guesses may speak about them.
    pub(crate) has_lists: bool,
    /// The sum of each list of numbers, and the count of each variant in a list.
    pub(crate) list_sums: Vec<RowValue>,
    /// The constants that limit some number, each with its type.
    pub(crate) limits: Vec<(Type, i64)>,
}

impl<'s> Vocabulary<'s> {
    /// Returns the vocabulary of each entity.
    pub fn all(flow: &ValueFlow<'s>) -> Vec<Self> {
        let system = flow.places.system;
        let has_lists = has_list_operations(system);
        let vocabulary = |(index, restated)| {
            let entity = EntityId(index);
            let terms = terms_of(system, entity, &ROW, has_lists);
            let links = links_of(flow, entity, &restated);
            let list_sums = if has_lists { sums_of_lists(system, entity) } else { Vec::new() };
            let row = BoundRow { system, entity, depth: 0 };
            Self { row, terms, links, restated, has_lists, list_sums, limits: flow.limits.clone() }
        };
        restate(system).into_iter().enumerate().map(vocabulary).collect()
    }

    /// Returns true if the entity is a log of emitted messages: a hidden one, which the checker has added.
    pub(crate) fn is_log(&self) -> bool {
        self.row.system.is_hidden(self.row.entity)
    }

    pub(crate) fn numbers(&self) -> impl Iterator<Item = &RowValue> + Clone {
        self.terms.iter().filter(|term| term.is_number())
    }

    /// Lists the same numbers, each converted to `Int`.
    pub(crate) fn numbers_as_ints(&self) -> Vec<Expr> {
        self.numbers().map(|term| self.as_int(&term.expr)).collect()
    }

    /// Lists the constants that limit some value of the type of a number.
    pub(crate) fn declared_limits(&self, number: &RowValue) -> Vec<i64> {
        self.limits.iter().filter(|(ty, _)| Some(ty) == number.ty.as_ref()).map(|(_, limit)| *limit).collect()
    }

    /// Lists the sets of states that are worth a guess about several rows, the largest first.
    pub(crate) fn state_sets(&self) -> Vec<BTreeSet<StateId>> {
        let entity = self.row.system.entity(self.row.entity);
        let mut sets = self.restated.state_sets.clone();
        sets.insert(entity.state_ids().collect());
        sets.insert(entity.state_ids().filter(|state| !entity.state(*state).is_final).collect());
        sets.extend(entity.groups.iter().map(|group| group.states.clone()));
        sets.extend(entity.state_ids().map(|state| [state].into()));
        let mut sets: Vec<_> = sets.into_iter().filter(|set| !set.is_empty()).collect();
        sort_by_key(&mut sets, |set| std::cmp::Reverse(set.len()));
        sets
    }

    /// Converts a number to `Int`, so that it can be added to any other. `Int(x)` is `Expr::Convert(None, x)`.
    pub(crate) fn as_int(&self, number: &Expr) -> Expr {
        match number {
            // The constant `Money(5)` becomes `5`.
            Expr::Literal(Literal::Newtype(_, base)) => Expr::Literal((**base).clone()),
            // `a.price + a.tax` becomes `Int(a.price) + Int(a.tax)`.
            Expr::Arithmetic(..) => number.map_children(|part, _| self.as_int(part)),
            // `Money(a.cents)` becomes `Int(a.cents)`.
            Expr::Convert(Some(_), inner) => self.as_int(inner),
            _ if self.is_usable_as_int(number) => number.clone(),
            _ => Expr::Convert(None, number.clone().into()),
        }
    }

    /// Returns true if a single operand needs no conversion to `Int`.
    fn is_usable_as_int(&self, operand: &Expr) -> bool {
        match operand {
            Expr::Literal(_) | Expr::Count(_) | Expr::Convert(None, _) => true,
            // A length or a count fits every type, but the sum of a list has the type of its elements.
            Expr::Elements(_) => {
                let has_other_type = |sum: &RowValue| sum.ty.as_ref().is_some_and(|ty| *ty != Type::Int);
                !self.list_sums.iter().any(|sum| sum.expr == *operand && has_other_type(sum))
            }
            _ => self.terms.iter().any(|term| term.expr == *operand && term.ty == Some(Type::Int)),
        }
    }
}
