//! Stored rows and values as SQL expressions that cannot fail, whatever the tables contain.

use super::grouped::GroupedQuery;
use crate::constraint::any_of;
use crate::dialect::{Dialect, name, sqlite_path, text, texts};
use crate::table::Table;
use selvedge_spec::ir::{Field, Slot, System, Type};
use selvedge_spec::storage::{StoredColumn, StoredType, stored_type};
use std::cell::{Cell, RefCell};

/// SQL, or the reason why there is none.
pub(crate) type Translated<T = String> = Result<T, &'static str>;

/// The context of one query.
pub(crate) struct Translator<'a> {
    pub(crate) system: &'a System,
    pub(crate) tables: &'a [Table<'a>],
    pub(crate) dialect: Dialect,
    /// True if conditions may compute with time, and read `now` from [`CLOCK`](super::CLOCK).
    pub(super) has_clock: bool,
    pub(super) grouped_queries: RefCell<Vec<GroupedQuery>>,
    aliases: Cell<usize>,
}

impl<'a> Translator<'a> {
    pub(crate) fn new(system: &'a System, tables: &'a [Table<'a>], dialect: Dialect) -> Self {
        Self { system, tables, dialect, has_clock: false, grouped_queries: RefCell::default(), aliases: Cell::new(0) }
    }

    pub(crate) fn with_clock(self) -> Self {
        Self { has_clock: true, ..self }
    }

    pub(super) fn alias(&self, letter: char) -> String {
        self.aliases.set(self.aliases.get() + 1);
        let alias = format!("{letter}{}", self.aliases.get());
        // A trigger refers to its row by the name of the table, which no alias may hide.
        if self.tables.iter().any(|table| table.name.eq_ignore_ascii_case(&alias)) { self.alias(letter) } else { alias }
    }

    /// A value that SQL compares as the language does.
    pub(crate) fn exact(&self, value: &Stored<'_>, ty: &Type) -> Translated {
        match (stored_type(self.system, ty), value) {
            (StoredType::Timestamp, Stored::Json(_)) => Err("SQL cannot compare the instants in JSON exactly"),
            (StoredType::Json, _) => Err("SQL cannot compare JSON values exactly"),
            (ty, _) => Ok(value.scalar(self.dialect, ty)),
        }
    }

    /// A new variable for the rows of a table.
    pub(crate) fn row<'t>(&self, table: &'t Table<'t>) -> Row<'t> {
        Row { table, alias: self.alias('r'), filter: None }
    }

    /// A new variable for the elements of a list. Anything but an array has no elements.
    pub(crate) fn elements(&self, list: &Stored<'_>) -> ElementVariable {
        let (alias, json) = (self.alias('e'), list.json(self.dialect));
        let array = format!("CASE WHEN {} THEN {json} END", self.dialect.is_json(&json, "'array'"));
        let (source, json, is_first) = match self.dialect {
            Dialect::Postgres => (
                format!("jsonb_array_elements({array}) WITH ORDINALITY AS {alias}(item, place)"),
                format!("{alias}.item"),
                format!("{alias}.place = 1"),
            ),
            Dialect::Sqlite => (
                format!("json_each({array}) AS {alias}"),
                format!("({alias}.json -> {alias}.fullkey)"),
                format!("{alias}.key = 0"),
            ),
        };
        ElementVariable { source, json, is_first }
    }
}

/// A variable that ranges over the elements of a list.
pub(crate) struct ElementVariable {
    /// The text after `FROM`.
    pub(crate) source: String,
    /// The element as JSON.
    pub(crate) json: String,
    pub(crate) is_first: String,
}

/// A variable that ranges over the rows of a table.
#[derive(Clone)]
pub(crate) struct Row<'a> {
    pub(crate) table: &'a Table<'a>,
    pub(crate) alias: String,
    /// For a row that no enclosing query binds: the condition that selects it.
    pub(crate) filter: Option<String>,
}

impl<'a> Row<'a> {
    /// The text after `FROM`.
    pub(crate) fn source(&self) -> String {
        format!("{} AS {}", name(&self.table.name), self.alias)
    }

    /// The key as text; its parts are separated by commas.
    pub(crate) fn key(&self) -> String {
        self.value(Slot::Key).text()
    }

    pub(crate) fn value(&self, slot: Slot) -> Stored<'a> {
        let column = match slot {
            Slot::Key => &self.table.columns[0],
            Slot::State => &self.table.columns[1],
            Slot::Field(id) => &self.table.columns[id.0 + 2],
        };
        let read = |column: &'a StoredColumn| {
            let sql = format!("{}{}{}", self.alias, if self.alias.is_empty() { "" } else { "." }, name(&column.name));
            let looked_up = |filter| format!("(SELECT {sql} FROM {} WHERE {filter} LIMIT 1)", self.source());
            Stored::Column(column, self.filter.as_ref().map_or_else(|| sql.clone(), looked_up))
        };
        if column.parts.is_empty() { read(column) } else { Stored::Parts(column.parts.iter().map(read).collect()) }
    }
}

/// A stored value, which may be absent or of the wrong type.
#[derive(Clone)]
pub(crate) enum Stored<'a> {
    Column(&'a StoredColumn, String),
    /// A record with a column for each field.
    Parts(Vec<Self>),
    /// A part of a JSON column, as JSON.
    Json(String),
}

impl Stored<'_> {
    /// A value that is `NULL` exactly if this one is absent.
    pub(crate) fn presence(&self) -> String {
        match self {
            Self::Column(_, sql) | Self::Json(sql) => sql.clone(),
            Self::Parts(parts) => any_of(parts.iter().map(Self::presence).collect()),
        }
    }

    fn text(&self) -> String {
        match self {
            Self::Column(_, sql) | Self::Json(sql) => format!("coalesce(CAST({sql} AS text), 'NULL')"),
            Self::Parts(parts) => parts.iter().map(Self::text).collect::<Vec<_>>().join(" || ', ' || "),
        }
    }

    /// The start of the value, for a message.
    pub(crate) fn excerpt(&self) -> String {
        format!("substr({}, 1, 80)", self.text())
    }

    /// The value of a JSON column or of a part of one. Text that is no JSON counts as absent.
    pub(crate) fn json(&self, dialect: Dialect) -> String {
        match (self, dialect) {
            (Self::Column(_, sql), Dialect::Sqlite) => format!("CASE WHEN json_valid({sql}) THEN {sql} END"),
            _ => self.presence(),
        }
    }

    /// The field of a record that has this index.
    pub(crate) fn field(&self, dialect: Dialect, index: usize, field: &Field) -> Self {
        if let Self::Parts(parts) = self {
            return parts[index].clone();
        }
        let key = dialect.choose(text(&field.wire), sqlite_path(std::slice::from_ref(&field.wire)));
        Self::Json(format!("({} -> {key})", self.json(dialect)))
    }

    /// The value as a Boolean, a number, a text or an instant of SQL. An instant in JSON stays a text.
    pub(crate) fn scalar(&self, dialect: Dialect, ty: StoredType) -> String {
        if let Self::Column(column, sql) = self {
            return dialect.decoded(column, sql);
        }
        let json = self.presence();
        let cast = |kind, ty| format!("CASE WHEN {} THEN CAST({json} AS {ty}) END", dialect.is_json(&json, kind));
        match (dialect, ty) {
            (Dialect::Sqlite, _) => format!("({json} ->> '$')"),
            (Dialect::Postgres, StoredType::Bool) => cast("'boolean'", "boolean"),
            (Dialect::Postgres, StoredType::Int) => cast("'number'", "numeric"),
            (Dialect::Postgres, _) => format!("({json} #>> '{{}}')"),
        }
    }

    /// The condition that the value is one of these states or variants.
    pub(crate) fn is_one_of(&self, dialect: Dialect, names: &[impl AsRef<str>]) -> String {
        match self {
            Self::Column(column, sql) => dialect.is_one_of(column, sql, names),
            _ if names.is_empty() => "0 = 1".to_owned(),
            _ => format!("{} IN ({})", self.scalar(dialect, StoredType::Text), texts(names)),
        }
    }
}

impl Dialect {
    /// The condition that a JSON value is of one of these kinds.
    pub(crate) fn is_json(self, json: &str, kinds: &str) -> String {
        format!("{}({json}) IN ({kinds})", self.choose("jsonb_typeof", "json_type"))
    }
}
