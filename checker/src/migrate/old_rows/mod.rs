//! Rewrites a condition of a phased system as one of the old version, for the time before the *step*, the SQL
//! that converts the stored rows.
//!
//! A [phased system](super::phases) has the entities and fields of both versions, and an extra row with the key 1,
//! whose state is the *phase* of the migration. Its ids are those of the [`Union`] of both versions. So each method
//! here takes ids of the union, and returns ids of the old version.
//!
//! The module `places` rewrites the rows and the values that a condition reads: `row`, `place` and `stored`.
//!
//! Before the step the phase is `Old`, new entities have no rows, and new fields are absent. Tests of these are
//! constant.
//!
//! With a new field `fee`:
//!
//! ```text
//! the phase is Old implies all o in Order: o.total >= 0    becomes   all o in Order: o.total >= 0
//! all o in Order: o.fee is none || o.fee >= 0              becomes   true
//! ```

#![deny(clippy::wildcard_enum_match_arm)]

mod places;

use super::phases::{OLD, PHASE_KEY, phase_entity};
use super::union::Union;
use places::{OldPlace, OldRow, OldValue};
use selvedge_spec::ir::build::{self, any, compare, compute, implies};
use selvedge_spec::ir::{
    Comparison, Elements, EntityId, Expr, ListQuery, Literal, Path, Root, Rows, StateId, Type, TypeId,
};
use selvedge_spec::storage::record_fields;
use std::collections::BTreeSet;

pub(super) const TRUE: Expr = Expr::ALWAYS;
const FALSE: Expr = Expr::NEVER;

/// The scope of an expression. A method returns `None` if the old version cannot express something.
#[derive(Clone)]
pub(super) struct OldRows<'a> {
    union: &'a Union<'a>,
    /// The rows that quantifiers bind, the outermost first.
    bound: Vec<OldBinding>,
    /// The old type of each element that a condition over a list binds, the outermost first.
    elements: Vec<&'a Type>,
}

#[derive(Clone, Copy, PartialEq)]
enum OldBinding {
    /// A row of this old entity.
    Stored(EntityId),
    /// The row of the phase. The result has no quantifier for it.
    Phase,
}

#[derive(Clone, Copy)]
enum ChainKind {
    And,
    Or,
}

/// A function of the rows that satisfy a condition.
#[derive(Clone, Copy)]
enum RowAggregate<'e> {
    Count,
    Sum(&'e Path),
    Unique(&'e Path),
}

impl<'a> OldRows<'a> {
    pub(super) fn new(union: &'a Union<'a>) -> Self {
        Self { union, bound: Vec::new(), elements: Vec::new() }
    }

    pub(super) fn expr(&self, expr: &Expr) -> Option<Expr> {
        Some(match expr {
            Expr::Literal(literal) => Expr::Literal(self.literal(literal)?),
            // This path only wraps a computed key, such as the sum in `Node[n.id + 1]`. `row` wraps the result again
            // where a lookup needs a path.
            Expr::Path(Path { root: Root::Key(_, key), .. }) => self.expr(key)?,
            Expr::Path(path) if self.is_key_of_phase(path) => number(PHASE_KEY),
            Expr::Path(path) => Expr::Path(self.stored(path)?.path),
            Expr::Compare(comparison, left, right) => self.compare(*comparison, left, right)?,
            Expr::Is(path, is_some) => match self.place(path)? {
                OldPlace::Stored(value) => Expr::Is(value.path, *is_some),
                OldPlace::Absent => constant(!is_some),
            },
            Expr::In(root, states) => self.is_in(root, states)?,
            Expr::Exists(root, exists) => match self.row(root)? {
                OldRow::Stored(root, _) => Expr::Exists(root, *exists),
                OldRow::Phase(has_phase_key) if *exists => has_phase_key,
                OldRow::Phase(has_phase_key) => not(has_phase_key),
                OldRow::Missing => constant(!exists),
            },
            Expr::Not(inner) => not(self.expr(inner)?),
            Expr::All(parts) => self.chain(ChainKind::And, parts)?,
            Expr::Any(parts) => self.chain(ChainKind::Or, parts)?,
            Expr::Implies(premise, conclusion) => self.implication(premise, conclusion)?,
            Expr::Quantified { all, entity, body } => self.quantified(*all, *entity, body)?,
            Expr::Count(rows) => self.aggregate(RowAggregate::Count, rows)?,
            Expr::Sum(path, rows) => self.aggregate(RowAggregate::Sum(path), rows)?,
            Expr::Unique(path, rows) => self.aggregate(RowAggregate::Unique(path), rows)?,
            Expr::Arithmetic(operation, left, right) => compute(*operation, self.expr(left)?, self.expr(right)?),
            Expr::Convert(ty, inner) => Expr::Convert(ty.and_then(|id| self.old_type(id)), self.expr(inner)?.into()),
            Expr::Elements(elements) => self.elements(elements)?.into(),
            Expr::Time(time) => {
                let mut operands = time.operands().map(|it| self.expr(it)).collect::<Option<Vec<_>>>()?;
                Expr::Time(time.map_operands(|_| operands.remove(0)))
            }
            Expr::Record(id, fields) => self.built_key(*id, fields)?,
            // `basis is gone` is about a command in flight, and not about stored rows.
            Expr::Position(depth) => Expr::Position(*depth),
            Expr::Gone => return None,
        })
    }

    /// Rewrites a key that is built of its fields. `None` if the old record has other fields, or another order.
    fn built_key(&self, id: TypeId, fields: &[Option<Expr>]) -> Option<Expr> {
        let old = self.old_type(id)?;
        if record_fields(self.union.old, &Type::Named(old)).len() != fields.len() {
            return None;
        }

        let mut old_fields = Vec::new();
        for (index, field) in fields.iter().enumerate() {
            if self.union.ids.old_member(old, index) != Some(index) {
                return None;
            }
            old_fields.push(match field {
                Some(field) => Some(self.expr(field)?),
                None => None,
            });
        }
        Some(Expr::Record(old, old_fields))
    }

    fn is_phase(&self, union_entity: EntityId) -> bool {
        union_entity == phase_entity(self.union)
    }

    /// The first of the old types for which a type of the union stands.
    fn old_type(&self, union_type: TypeId) -> Option<TypeId> {
        self.union.ids.old_types(union_type).next()
    }

    fn bind(&self, binding: OldBinding) -> Self {
        let mut inner = self.clone();
        inner.bound.push(binding);
        inner
    }

    fn literal(&self, literal: &Literal) -> Option<Literal> {
        match literal {
            // If the old enums `A` and `B` both become `C`, a variant of `C` may be one that only `B` has.
            Literal::Variant(union_type, index) => {
                let mut old_types = self.union.ids.old_types(*union_type);
                old_types.find_map(|old| Some(Literal::Variant(old, self.union.ids.old_member(old, *index)?)))
            }
            Literal::Newtype(id, base) => {
                let base = self.literal(base)?;
                Some(self.old_type(*id).map_or(base.clone(), |old| Literal::Newtype(old, base.into())))
            }
            Literal::Record(..) | Literal::List(_) => None,
            base @ (Literal::Bool(_)
            | Literal::Int(_)
            | Literal::Text(_)
            | Literal::Timestamp(_)
            | Literal::Json(_)) => Some(base.clone()),
        }
    }

    fn compare(&self, comparison: Comparison, left: &Expr, right: &Expr) -> Option<Expr> {
        if self.is_new_variant(left) != self.is_new_variant(right)
            && matches!(comparison, Comparison::Eq | Comparison::Ne)
        {
            return Some(constant(comparison == Comparison::Ne));
        }

        Some(match (self.expr(left)?, self.expr(right)?) {
            (Expr::Literal(Literal::Int(left)), Expr::Literal(Literal::Int(right))) => {
                constant(comparison.holds(left.cmp(&right)))
            }
            (left, right) => compare(comparison, left, right),
        })
    }

    /// Returns true for a variant that only the new version has. No stored value equals it.
    fn is_new_variant(&self, operand: &Expr) -> bool {
        matches!(operand, Expr::Literal(variant @ Literal::Variant(..)) if self.literal(variant).is_none())
    }

    /// Rewrites a conjunction or a disjunction. A part that cannot be expressed does not matter if another decides the
    /// chain, as `x is some` does before a use of a new field.
    fn chain(&self, kind: ChainKind, parts: &[Expr]) -> Option<Expr> {
        let (deciding, neutral) = match kind {
            ChainKind::And => (FALSE, TRUE),
            ChainKind::Or => (TRUE, FALSE),
        };
        let each: Vec<_> = parts.iter().map(|part| self.expr(part)).collect();
        if each.iter().flatten().any(|part| *part == deciding) {
            return Some(deciding);
        }

        let mut rest = each.into_iter().collect::<Option<Vec<_>>>()?;
        rest.retain(|part| *part != neutral);
        // The analysis wraps a comparison of whole records in a chain of one part, by which the printer and the storage
        // recognise it. So such a chain stays, but dropping constants must not make one.
        if rest.len() == 1 && parts.len() > 1 {
            return rest.pop();
        }
        Some(match kind {
            ChainKind::And => build::all(rest),
            ChainKind::Or => any(rest),
        })
    }

    fn implication(&self, premise: &Expr, conclusion: &Expr) -> Option<Expr> {
        let premise = self.expr(premise);
        let conclusion = self.expr(conclusion);
        if premise == Some(FALSE) || conclusion == Some(TRUE) {
            return Some(TRUE);
        }
        if premise == Some(TRUE) {
            return conclusion;
        }
        Some(implies(premise?, conclusion?))
    }

    /// Rewrites `all` or `any`. The entity of the phase has exactly one row, so the body alone decides. A new entity
    /// has none, so `all` is true and `any` is false.
    fn quantified(&self, all: bool, union_entity: EntityId, body: &Expr) -> Option<Expr> {
        if self.is_phase(union_entity) {
            return self.bind(OldBinding::Phase).expr(body);
        }
        let Some(old_entity) = self.union.ids.old_entity(union_entity) else { return Some(constant(all)) };

        let body = self.bind(OldBinding::Stored(old_entity)).expr(body)?;
        Some(if body == constant(all) { body } else { Expr::Quantified { all, entity: old_entity, body: body.into() } })
    }

    fn aggregate(&self, aggregate: RowAggregate<'_>, rows: &Rows) -> Option<Expr> {
        if self.is_phase(rows.entity) {
            return self.aggregate_of_phase(aggregate, &rows.condition);
        }
        let of_no_rows = match aggregate {
            RowAggregate::Count | RowAggregate::Sum(_) => number(0),
            RowAggregate::Unique(_) => TRUE,
        };
        let Some(old_entity) = self.union.ids.old_entity(rows.entity) else { return Some(of_no_rows) };

        let inner = self.bind(OldBinding::Stored(old_entity));
        let condition = inner.expr(&rows.condition)?;
        if condition == FALSE {
            return Some(of_no_rows);
        }

        let rows = Rows { entity: old_entity, condition: condition.into() };
        Some(match aggregate {
            RowAggregate::Count => Expr::Count(rows),
            RowAggregate::Sum(path) => Expr::Sum(inner.stored(path)?.path, rows),
            RowAggregate::Unique(path) => Expr::Unique(inner.stored(path)?.path, rows),
        })
    }

    /// Rewrites an aggregate over the only row of the phase, if its value is constant.
    fn aggregate_of_phase(&self, aggregate: RowAggregate<'_>, condition: &Expr) -> Option<Expr> {
        let condition = self.bind(OldBinding::Phase).expr(condition)?;
        match aggregate {
            // A single row is always unique.
            RowAggregate::Unique(_) => Some(TRUE),
            RowAggregate::Count if condition == TRUE => Some(number(1)),
            RowAggregate::Count | RowAggregate::Sum(_) if condition == FALSE => Some(number(0)),
            RowAggregate::Count | RowAggregate::Sum(_) => None,
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "all others are declined")]
    fn elements(&self, elements: &Elements) -> Option<Elements> {
        let OldValue { path: list, ty } = self.stored(&elements.list)?;
        let item = match self.union.old.underlying_type(ty) {
            Type::List(item) | Type::Set(item) => item,
            // The length of a text has the form of a count over elements.
            Type::String => return Some(Elements::length(list)),
            _ => return None,
        };
        let mut inner = self.clone();
        inner.elements.push(item);

        let query = match elements.summand() {
            Some(path) => ListQuery::Sum(inner.stored(path)?.path),
            None => elements.query.clone(),
        };
        Some(Elements { query, list, condition: inner.expr(&elements.condition)? })
    }

    fn is_in(&self, root: &Root, states: &BTreeSet<StateId>) -> Option<Expr> {
        Some(match self.row(root)? {
            OldRow::Stored(root, old_entity) => {
                let is_listed =
                    |old_state: &StateId| states.contains(&self.union.ids.state_in_union(old_entity, *old_state));
                let old_states: BTreeSet<_> = self.union.old.entity(old_entity).state_ids().filter(is_listed).collect();
                if old_states.is_empty() { FALSE } else { Expr::In(root, old_states) }
            }
            OldRow::Phase(has_phase_key) if states.contains(&OLD) => has_phase_key,
            OldRow::Phase(_) | OldRow::Missing => FALSE,
        })
    }
}

fn constant(truth: bool) -> Expr {
    if truth { TRUE } else { FALSE }
}

fn number(value: i128) -> Expr {
    Expr::Literal(Literal::Int(value))
}

fn not(condition: Expr) -> Expr {
    if condition == TRUE || condition == FALSE { constant(condition == FALSE) } else { Expr::Not(condition.into()) }
}
