//! Turns a condition on a converted row into one on the old row from which it comes.

use super::mapping::TableMapping;
use super::rows::{DefaultValue, FieldDefault};
use crate::condition::{ColumnPath, Condition, Operand};
use selvedge_spec::interpret::wire::encode_value;
use selvedge_spec::ir::{Comparison, Expr, StateId};
use selvedge_spec::storage::{StoredType, column_name, record_fields};

/// The start of the names of places that stand for something that other rows decide. No column has such a name.
const UNKNOWN: &str = "? ";

/// The start of the name of an old column while new columns are still being replaced.
const OLD: &str = "old ";

/// Returns true if a condition depends on other rows. A row for which it is false then need not be a counterexample.
pub(super) fn reads_other_rows(condition: &Condition) -> bool {
    condition.columns().iter().any(|column| column.starts_with(UNKNOWN))
}

pub(super) fn has_64_bits(number: &Operand) -> Condition {
    let limits = [(Comparison::Ge, i64::MIN.into()), (Comparison::Le, i64::MAX.into())];
    Condition::all(
        limits.map(|(comparison, limit)| Condition::Compare(comparison, number.clone(), Operand::int(limit))),
    )
}

impl<'a> TableMapping<'a> {
    /// Returns a condition on an old row in a state that is true if the converted row satisfies `condition`.
    pub(super) fn on_old_row(&self, condition: &Condition, from: StateId, name: &'a str) -> Condition {
        let mut converted = self.with_defaults(condition, self.state(name));
        for (index, split) in self.splits.iter().enumerate().rev().filter(|(_, split)| split.from == from) {
            let then = self.with_defaults(condition, self.state_name(split.to));
            converted = choice(self.old_condition(&split.condition, &format!("split {index}")), then, converted);
        }
        let converted = converted.substitute(&|place| {
            let column = match place.column.strip_prefix(OLD) {
                _ if place.column.starts_with(UNKNOWN) => return Some(Operand::ColumnPath(place.clone())),
                Some("state") => return Some(Operand::Constant(StoredType::Text, name.into())),
                Some(column) => column.to_owned(),
                None if self.is_filled_before(&place.column) => return Some(Operand::ColumnPath(place.clone())),
                None => column_name(self.source(&place.column)?),
            };
            let old = ColumnPath { column, ..place.clone() };
            self.old.has(&old).then_some(Operand::ColumnPath(old))
        });
        // A field of a record can change its type, and is still present in the same rows.
        converted.map_atoms(&|atom| match atom {
            Condition::Present(place) => Condition::Present(self.with_old_type(place)),
            other => other.clone(),
        })
    }

    /// Returns true for a new column that keeps the value of an earlier conversion.
    fn is_filled_before(&self, column: &str) -> bool {
        let is_recomputed = self.recomputed.iter().any(|id| column_name(self.new.entity.field(*id)) == column);
        self.converts_again && self.source(column).is_none() && !is_recomputed
    }

    fn with_old_type(&self, place: &ColumnPath) -> ColumnPath {
        let Some(mut field) = self.old.field(&place.column) else { return place.clone() };
        let mut old = self.old.place(field);
        for name in &place.path {
            let fields = record_fields(self.old.system, &field.ty);
            let Some(inner) = fields.iter().find(|it| it.wire == *name) else { return place.clone() };
            old = self.old.inner(&old, inner);
            field = inner;
        }
        old
    }

    /// The condition for a row that ends in a new state, after the defaults have filled its fields.
    fn with_defaults(&self, condition: &Condition, state: &str) -> Condition {
        let columns = condition.columns();
        let mut condition = condition.in_state(state);
        for field in self.new.entity.fields.iter().filter(|field| columns.contains(&column_name(field))) {
            let place = self.new.place(field);
            let applies = |default: &FieldDefault| {
                std::ptr::eq(self.filled(default), field) && default.state.is_none_or(|it| self.state_name(it) == state)
            };
            let mut filled = condition.clone();
            for (index, default) in self.defaults.iter().enumerate().rev().filter(|(_, it)| applies(it)) {
                let name = format!("default {index}");
                let applies = default.condition.as_ref().map_or(Condition::TRUE, |it| self.old_condition(it, &name));
                filled = choice(applies, self.with_value(&condition, &place, default, &name), filled);
            }
            let is_stored = self.source(&place.column).is_some() || self.is_filled_before(&place.column);
            let has_value = if is_stored { Condition::Present(place.clone()) } else { Condition::FALSE };
            condition = choice(has_value, condition, filled);
        }
        condition
    }

    fn with_value(&self, condition: &Condition, column: &ColumnPath, default: &FieldDefault, name: &str) -> Condition {
        let value = match &default.value {
            DefaultValue::Constant(value) => {
                return condition
                    .given(&column.column, &encode_value(self.new.system, &self.filled(default).ty, value));
            }
            DefaultValue::Computed(value, _) => self.old.operand(value).and_then(|it| it.substitute(&as_old)),
        };
        let value = value.unwrap_or_else(|| Operand::ColumnPath(unknown(&format!("value of {name}"), column.ty)));
        // The condition of the default has established that its value is present.
        let condition = condition.map_atoms(&|atom| match atom {
            Condition::Present(place) if place == column => Condition::TRUE,
            other => other.clone(),
        });
        let converted = condition.substitute(&|place| match &value {
            _ if place.column != column.column => Some(Operand::ColumnPath(place.clone())),
            Operand::ColumnPath(source) => {
                let path = [&source.path[..], &place.path].concat();
                Some(Operand::ColumnPath(ColumnPath { column: source.column.clone(), path, ty: place.ty }))
            }
            number => Some(number.clone()),
        });
        let is_computed = matches!(value, Operand::Computed(..));
        Condition::all([converted].into_iter().chain(is_computed.then(|| has_64_bits(&value))))
    }

    /// A condition of an option. One that reads other rows can have either value.
    fn old_condition(&self, condition: &Expr, name: &str) -> Condition {
        let local = self.old.condition(condition).map(|it| it.substitute(&as_old));
        local.unwrap_or_else(|| Condition::Present(unknown(name, StoredType::Bool)))
    }
}

#[expect(clippy::unnecessary_wraps, reason = "the signature of a substitution")]
fn as_old(place: &ColumnPath) -> Option<Operand> {
    Some(Operand::ColumnPath(ColumnPath { column: format!("{OLD}{}", place.column), ..place.clone() }))
}

fn unknown(name: &str, ty: StoredType) -> ColumnPath {
    ColumnPath { column: format!("{UNKNOWN}{name}"), ty, ..ColumnPath::state() }
}

fn choice(condition: Condition, then: Condition, otherwise: Condition) -> Condition {
    if then == otherwise {
        return then;
    }
    Condition::all([condition.clone().implies(then), Condition::any([condition, otherwise])])
}
