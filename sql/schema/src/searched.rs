//! The columns by which commands find rows. They search with `=`, so equal values must be stored alike, and different
//! ones must be different to the database.

use crate::dialect::{Dialect, name, sqlite_path, text};
use crate::table::{Table, variants};
use selvedge_spec::ir::{Field, RuleBody, Slot, Step, System, Type};
use selvedge_spec::storage::{self, StoredColumn, StoredType, column_name, record_fields, stored_type};

impl<'a> Table<'a> {
    /// The key, and the fields that select sets.
    fn searched_fields(&self) -> impl Iterator<Item = (Slot, &'a Field)> + use<'a> {
        let sets = self.set_columns();
        self.slots().filter(move |(slot, field)| *slot == Slot::Key || sets.contains(&column_name(field)))
    }

    /// The searched records that `SQLite` compares as text.
    pub(crate) fn searched_texts(&self, dialect: Dialect) -> Vec<(Slot, &'a Field)> {
        let is_text = |field: &Field| {
            dialect == Dialect::Sqlite
                && !record_fields(self.system, &field.ty).is_empty()
                && storage::column(self.system, field).parts.is_empty()
        };
        self.searched_fields().filter(|(_, field)| is_text(field)).collect()
    }

    /// The columns of text that a command, a constraint or the audit compares.
    pub(crate) fn compared_texts(&self) -> Vec<StoredColumn> {
        let mut slots: Vec<_> = self.searched_fields().map(|(slot, _)| slot).collect();
        for rule in &self.system.rules {
            // This also counts the field with the same index in another entity, which only refuses more.
            if let RuleBody::World(condition) = &rule.body {
                condition.visit_paths(&mut |path| {
                    if let Step::Slot(slot) = path.steps[0] {
                        slots.push(slot);
                    }
                });
            }
        }
        let fields =
            self.slots().filter(|(slot, it)| slots.contains(slot) || !variants(self.system, &it.ty).is_empty());
        let columns = fields.flat_map(|(_, field)| storage::column(self.system, field).leaves().to_vec());
        columns.chain([self.columns[1].clone()]).filter(|column| column.ty == StoredType::Text).collect()
    }

    /// The condition that the collation of a column takes different texts for equal.
    pub(crate) fn is_inexact(&self, column: &StoredColumn, dialect: Dialect) -> String {
        let table = name(&self.name);
        match dialect {
            Dialect::Postgres => format!(
                "EXISTS (SELECT 1 FROM pg_attribute JOIN pg_collation c ON c.oid = attcollation \
                 WHERE attrelid = to_regclass({}) AND attname = {} AND NOT collisdeterministic)",
                text(&table),
                text(&column.name)
            ),
            // The catalog does not list collations. A union has that of its first column.
            Dialect::Sqlite => format!(
                "(SELECT count(*) FROM (SELECT t.{} FROM {table} AS t WHERE 0 UNION VALUES ('a') UNION VALUES ('A') \
                 UNION VALUES ('a '))) < 3",
                name(&column.name)
            ),
        }
    }
}

/// The text that commands write to `SQLite` for the record in `json`: sorted fields, no spaces, no needless escapes.
pub(crate) fn canonical_record(system: &System, ty: &Type, json: &str) -> String {
    let mut fields: Vec<_> = record_fields(system, ty).iter().collect();
    fields.sort_by_key(|field| &field.wire);
    let members = fields.iter().map(|field| {
        let inner = format!("({json} -> {})", sqlite_path(std::slice::from_ref(&field.wire)));
        let scalar = format!("({inner} ->> '$')");
        let value = match stored_type(system, &field.ty) {
            StoredType::Json if !record_fields(system, &field.ty).is_empty() => {
                format!("json(CASE WHEN {inner} IS NOT NULL THEN {} END)", canonical_record(system, &field.ty, &inner))
            }
            StoredType::Json | StoredType::Bool => inner,
            StoredType::Int | StoredType::Text => scalar,
            StoredType::Timestamp => {
                format!("CASE WHEN {scalar} GLOB '*Z' AND {scalar} NOT GLOB '*.*0Z' THEN {scalar} END")
            }
        };
        format!("{}, {value}", text(&field.wire))
    });
    // The patch leaves out the absent fields.
    format!("json_patch('{{}}', json_object({}))", members.collect::<Vec<_>>().join(", "))
}
