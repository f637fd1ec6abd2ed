//! Writes a condition of either declaration, the *source*, in normal form and with the ids of the old declaration.
//!
//! If the new declaration adds the state `Held`, and an optional input `coupon` that clients choose:
//!
//! ```text
//! in {Open, Held}         becomes   in Open, because no old row is held
//! input.coupon is some    becomes   false, because no old client sends it
//! ```
//!
//! A condition that reads a new stored field has no translation, and gives a [`Gap`].

use super::{Gap, TranslatedPath, Translator};
use crate::diff::logic::{FALSE, all, any, compare, compute, constant, negated_unless, not, some_row};
use crate::diff::type_likeness::Likeness;
use selvedge_spec::ir::{Comparison, Elements, Expr, ListQuery, Rows, Time, Type};

impl Translator<'_> {
    pub(in crate::diff) fn condition(&self, condition: &Expr) -> Result<Expr, Gap> {
        let each = |parts: &[Expr]| parts.iter().map(|part| self.condition(part)).collect::<Result<Vec<_>, _>>();
        Ok(match condition {
            Expr::Not(inner) => not(self.condition(inner)?),
            Expr::All(parts) => all(each(parts)?),
            Expr::Any(parts) => any(each(parts)?),
            Expr::Implies(premise, conclusion) => any([not(self.condition(premise)?), self.condition(conclusion)?]),
            // `asks_for_some` is true in `x is some`, and false in `x is none`.
            Expr::Is(path, asks_for_some) => match self.path(path) {
                Ok(TranslatedPath { path, optional: true, .. }) => negated_unless(*asks_for_some, Expr::Is(path, true)),
                // The value is always present.
                Ok(TranslatedPath { optional: false, .. }) => constant(*asks_for_some),
                // The value is always absent.
                Err(Gap::NotSent) => constant(!asks_for_some),
                Err(gap) => return Err(gap),
            },
            atom => match self.operand(atom) {
                // A declaration reads an optional input only behind a test for presence, as in
                // `input.coupon is some && input.coupon > 3`. That test alone decides for an input that is not sent,
                // so any constant will do for the comparison.
                Err(Gap::NotSent) => FALSE,
                translated => translated?,
            },
        })
    }

    /// Translates an atom or a number.
    pub(in crate::diff) fn operand(&self, operand: &Expr) -> Result<Expr, Gap> {
        Ok(match operand {
            Expr::Literal(literal) => Expr::Literal(literal.base().clone()),
            Expr::Path(path) => Expr::Path(self.read_value(path)?.path),
            Expr::Convert(_, inner) => self.operand(inner)?,
            Expr::Arithmetic(operator, left, right) => compute(*operator, self.operand(left)?, self.operand(right)?),
            Expr::Compare(comparison, left, right) => self.comparison(*comparison, left, right)?,
            Expr::In(root, states) => {
                let (root, entity) = self.root(root)?;
                // No row that the old declaration encodes is in a state that it lacks.
                Expr::In(root, states.iter().filter_map(|state| self.state(entity, *state).ok()).collect())
            }
            Expr::Exists(root, exists) => negated_unless(*exists, Expr::Exists(self.root(root)?.0, true)),
            Expr::Position(depth) => Expr::Position(*depth),
            Expr::Gone => Expr::Gone,
            // A record occurs only as a key, and `Self::key` translates that, because it knows the old type.
            Expr::Record(id, _) => return Err(self.other_type(&Type::Named(*id))),
            Expr::Time(time) => Expr::Time(self.time(time)?),
            Expr::Quantified { all, entity, body } => {
                let body = self.bind(*entity).condition(body)?;
                let entity = self.entity(*entity)?;
                // The normal form has only `some`: `all x: p` is `!(some x: !p)`.
                if *all { not(some_row(entity, not(body))) } else { some_row(entity, body) }
            }
            Expr::Count(rows) => Expr::Count(self.rows(rows)?),
            Expr::Sum(path, rows) => Expr::Sum(self.bind(rows.entity).read_value(path)?.path, self.rows(rows)?),
            Expr::Unique(path, rows) => Expr::Unique(self.bind(rows.entity).read_value(path)?.path, self.rows(rows)?),
            Expr::Elements(elements) => self.over_elements(elements)?,
            Expr::Not(_) | Expr::All(_) | Expr::Any(_) | Expr::Implies(..) | Expr::Is(..) => self.condition(operand)?,
        })
    }

    /// Translates the operands of an instant. If several have a gap, the last one is reported.
    fn time(&self, time: &Time) -> Result<Time, Gap> {
        let operands: Vec<_> = time.operands().collect();
        let mut translated = Vec::new();
        for operand in operands.into_iter().rev() {
            translated.insert(0, self.operand(operand)?);
        }
        Ok(time.map_operands(|_| translated.remove(0)))
    }

    fn rows(&self, Rows { entity, condition }: &Rows) -> Result<Rows, Gap> {
        Ok(Rows { entity: self.entity(*entity)?, condition: Box::new(self.bind(*entity).condition(condition)?) })
    }

    fn comparison(&self, comparison: Comparison, left: &Expr, right: &Expr) -> Result<Expr, Gap> {
        Ok(match (left, right) {
            (Expr::Literal(_), Expr::Path(_)) => self.comparison(comparison.mirrored(), right, left)?,
            (Expr::Path(path), Expr::Literal(literal)) => {
                let translated = self.read_value(path)?;
                match self.literal(literal, translated.types.old) {
                    Ok(literal) => compare(comparison, Expr::Path(translated.path), Expr::Literal(literal)),
                    // No old value equals a variant that the old enum lacks.
                    Err(_) => constant(comparison == Comparison::Ne),
                }
            }
            (Expr::Path(left), Expr::Path(right)) => {
                let left = self.read_value(left)?;
                let right = self.read_value_as(right, left.types.old)?;
                compare(comparison, Expr::Path(left.path), Expr::Path(right.path))
            }
            _ => compare(comparison, self.operand(left)?, self.operand(right)?),
        })
    }

    fn over_elements(&self, Elements { query, list, condition }: &Elements) -> Result<Expr, Gap> {
        let list = self.read_value(list)?;
        // The length of a text is written as a count of its elements, but a text has no type of items.
        let is_old_text = *self.versions.old.underlying_type(list.types.old) == Type::String;
        let is_source_text = *self.source.underlying_type(list.types.source) == Type::String;
        if is_old_text && is_source_text {
            return Ok(Elements::length(list.path).into());
        }

        let item = self.item_types(list.types)?;
        // The order of a set depends on that of the variants.
        if condition.reads_position() {
            self.require(item, Likeness::Layout)?;
        }
        let mut inner = self.clone();
        inner.elements.push(item);
        let condition = inner.condition(condition)?;
        let over = |query, condition| Expr::from(Elements { query, list: list.path.clone(), condition });
        Ok(match query {
            ListQuery::All => not(over(ListQuery::Some, not(condition))),
            ListQuery::Sum(summand) => over(ListQuery::Sum(inner.read_value(summand)?.path), condition),
            ListQuery::First => {
                // The first element of a set depends on the order of variants.
                self.require(item, Likeness::Layout)?;
                over(ListQuery::First, condition)
            }
            ListQuery::Some | ListQuery::Count => over(query.clone(), condition),
        })
    }
}
