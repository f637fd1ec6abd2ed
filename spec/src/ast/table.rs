//! Storage mappings.

use crate::ir::{Name, SpanId, SqlType};

/// `table Entity as "name" { columns }`
#[derive(Debug)]
pub(crate) struct TableDecl {
    pub(crate) entity: Name,
    pub(crate) name: Option<Name>,
    pub(crate) columns: Vec<ColumnDecl>,
}

/// `field.part as "name": type { spellings }`
#[derive(Debug)]
pub(crate) struct ColumnDecl {
    /// The key, a field, or `state`.
    pub(crate) field: Name,
    pub(crate) part: Option<Name>,
    pub(crate) name: Option<Name>,
    pub(crate) ty: Option<(SpanId, ColumnTypeDecl)>,
    pub(crate) spellings: Option<Vec<SpellingDecl>>,
    /// True if all spellings could be parsed.
    pub(crate) whole: bool,
}

#[derive(Debug)]
pub(crate) enum ColumnTypeDecl {
    Sql(SqlType),
    /// `columns`: one column for each field of a record.
    Columns,
}

/// `Pending = "pending"` or `Pending = 0`
#[derive(Debug)]
pub(crate) struct SpellingDecl {
    pub(crate) name: Name,
    pub(crate) stored: Name,
    pub(crate) is_number: bool,
}
