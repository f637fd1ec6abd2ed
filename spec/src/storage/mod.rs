//! The tables that store a system, and the rows that each command reads. The macro and the SQL schema use both.

mod columns;
mod fingerprint;
pub(crate) mod key_parts;
mod query;
mod reads;
pub(crate) mod related;
pub(crate) mod searches;
pub(crate) mod totals;

pub use crate::ir::MOST_NAME_BYTES;
pub use columns::{Spelling, StoredColumn, column, columns, state_column};
pub use fingerprint::{fingerprint, hash, timer_view};
pub use query::{SortKind, SortedValue, StoredQuery, query};
pub use reads::{IsolationNeed, ReadValue, RowRead, isolation, reads, whole_table_notes};
pub(crate) use reads::{conjuncts, is_known_before};
pub use related::{RelatedTest, Search, filter_notes, is_searched, reads_searched_row};
pub use searches::{StoredSearch, stored_searches};
pub use totals::{ColumnTest, StoredTotal, StoredTotalKind, loading_notes, stored_totals, summing_notes};

use crate::ir::{Entity, Field, System, Type, TypeKind};
use crate::spelling::snake;
use std::collections::BTreeSet;

/// The type of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StoredType {
    /// A Boolean.
    Bool,
    /// A 64-bit integer.
    Int,
    /// A string, a variant or a state.
    Text,
    /// An instant.
    Timestamp,
    /// A record, a list or any JSON value.
    Json,
}

/// The type of the column that stores values of a type.
#[must_use]
pub fn stored_type(system: &System, ty: &Type) -> StoredType {
    match (system.underlying_type(ty), system.underlying_kind(ty)) {
        (Type::Bool, _) => StoredType::Bool,
        (Type::Int, _) => StoredType::Int,
        (Type::String, _) | (_, Some(TypeKind::Enum(_))) => StoredType::Text,
        (Type::Timestamp, _) => StoredType::Timestamp,
        _ => StoredType::Json,
    }
}

/// The name of an entity's table.
#[must_use]
pub fn table_name(entity: &Entity) -> String {
    entity.table.as_ref().and_then(|table| table.name.clone()).unwrap_or_else(|| snake(entity.name.as_str()))
}

/// The name of a field's column. Without a mapping it follows the wire name, so `as` keeps the column of a renamed field.
#[must_use]
pub fn column_name(field: &Field) -> String {
    let mapped = field.column.as_ref().and_then(|column| column.name.clone());
    mapped.unwrap_or_else(|| snake(&field.wire.replace(|c: char| !c.is_alphanumeric(), "_")))
}

/// The wire names of the start and the end of each move that changes the state.
#[must_use]
pub fn moves(entity: &Entity) -> BTreeSet<(&str, &str)> {
    let wire = |state| entity.state(state).wire.as_str();
    let pairs = entity.moves.iter().flat_map(|it| it.from.iter().map(move |from| (wire(*from), wire(it.to))));
    pairs.filter(|(from, to)| from != to).collect()
}

/// The fields of a record type; none for other types.
#[must_use]
pub fn record_fields<'a>(system: &'a System, ty: &'a Type) -> &'a [Field] {
    match system.underlying_kind(ty) {
        Some(TypeKind::Record(fields)) => fields,
        _ => &[],
    }
}
