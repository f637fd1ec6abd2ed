//! Matches the tables, columns and states of two declarations, by their names and by the options.

use super::MigrationOptions;
use super::option_values::OptionReader;
use super::rows::{FieldDefault, RowConversion, StateSplit};
use crate::dialect::Dialect;
use crate::table::Table;
use selvedge_spec::export::Unexportable;
use selvedge_spec::interpret::wire::encode_value;
use selvedge_spec::ir::{Field, FieldId, StateId};
use selvedge_spec::storage::{StoredType, column_name};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

pub(super) struct Mapping<'a> {
    pub(super) old_tables: &'a [Table<'a>],
    pub(super) kept: Vec<TableMapping<'a>>,
    pub(super) added: Vec<&'a Table<'a>>,
    pub(super) removed: Vec<&'a Table<'a>>,
}

#[derive(Clone)]
pub(super) struct TableMapping<'a> {
    pub(super) old: &'a Table<'a>,
    pub(super) new: &'a Table<'a>,
    /// The old name of each renamed column, by its new name.
    pub(super) renamed_columns: BTreeMap<String, String>,
    /// The new name of each renamed state, by its old name.
    pub(super) renamed_states: BTreeMap<&'a str, &'a str>,
    /// True if the old constraints stay until the second step.
    pub(super) holds_back: bool,
    /// True if triggers and a backfill convert the rows.
    pub(super) backfills: bool,
    /// The new fields that the triggers keep equal to their defaults.
    pub(super) recomputed: BTreeSet<FieldId>,
    /// True if the rows have been converted before, so that the other new columns can have values.
    pub(super) converts_again: bool,
    pub(super) splits: Vec<StateSplit>,
    /// The defaults in the order in which they are tried: those for one state first, and constants last.
    pub(super) defaults: Vec<FieldDefault>,
}

impl<'a> Mapping<'a> {
    pub(super) fn new(
        old: &'a [Table<'a>],
        new: &'a [Table<'a>],
        options: &MigrationOptions,
        old_text: Option<&'a str>,
        dialect: Dialect,
    ) -> Result<Self, Unexportable> {
        let find = |tables: &'a [Table<'a>], table: &Table<'_>| tables.iter().find(|it| it.name == table.name);
        let mut mapping = Self {
            old_tables: old,
            kept: new.iter().filter_map(|new| Some(TableMapping::by_name(find(old, new)?, new))).collect(),
            added: new.iter().filter(|table| find(old, table).is_none()).collect(),
            removed: old.iter().filter(|table| find(new, table).is_none()).collect(),
        };

        let wrong = |option: &str, text: &str, words| Unexportable { place: format!("--{option} {text}"), words };
        let reader = |table: &TableMapping<'a>| OptionReader { old: table.old, new: table.new, old_text, dialect };
        for text in &options.renames {
            let parts = mapping.parse(text, "Entity.old=new");
            let result = parts.and_then(|(table, from, to)| table.rename(from, to, &reader(table)));
            result.map_err(|words| wrong("rename", text, words))?;
        }
        for text in &options.defaults {
            let parts = mapping.parse(text, "Entity.field=VALUE");
            let result = parts.and_then(|(table, field, value)| table.fill(field, value, &reader(table)));
            result.map_err(|words| wrong("default", text, words))?;
        }

        match options.drops.iter().find(|text| !mapping.lost().iter().any(|(name, ..)| name == *text)) {
            Some(text) => Err(wrong(
                "drop",
                text,
                "expected an `Entity` or `Entity.field` that only the old declaration has".into(),
            )),
            None => Ok(mapping),
        }
    }

    /// Marks `Entity.field` as recomputed.
    pub(super) fn recompute(&mut self, text: &str) -> Result<(), String> {
        let mut defaults = self.kept.iter().enumerate().flat_map(|(index, table)| {
            table
                .defaults
                .iter()
                .filter(move |it| table.new.describe(table.filled(it)) == text)
                .map(move |it| (index, it.field))
        });
        let (index, id) = defaults.next().ok_or("expected an `Entity.field` that has a `--default`")?;
        let table = &mut self.kept[index];
        let field = table.new.entity.field(id);
        if !table.backfills {
            Err("only `--backfill` makes triggers".to_owned())
        } else if table.source(&column_name(field)).is_some() {
            Err("old code writes this field too; add a new one".to_owned())
        } else if table.new.place(field).ty == StoredType::Json {
            Err("records, lists and `Json` cannot be recomputed".to_owned())
        } else {
            table.recomputed.insert(id);
            Ok(())
        }
    }

    /// The name of each entity and field whose data the migration deletes, with its table.
    pub(super) fn lost(&self) -> Vec<(String, &'a Table<'a>, Option<&'a Field>)> {
        let fields =
            self.kept.iter().flat_map(|it| it.removed().map(|field| (it.old.describe(field), it.old, Some(field))));
        self.removed.iter().map(|table| (table.entity.name.to_string(), *table, None)).chain(fields).collect()
    }

    fn parse<'t>(&mut self, text: &'t str, form: &str) -> Result<(&mut TableMapping<'a>, &'t str, &'t str), String> {
        let parts = text.split_once('=').and_then(|(name, value)| Some((name.split_once('.')?, value)));
        let ((entity, member), value) = parts.ok_or_else(|| format!("expected `{form}`"))?;
        let table = self.kept.iter_mut().find(|it| it.new.entity.name.text == entity);
        Ok((table.ok_or_else(|| format!("`{entity}` is not an entity of both declarations"))?, member, value))
    }
}

impl<'a> TableMapping<'a> {
    pub(super) fn by_name(old: &'a Table<'a>, new: &'a Table<'a>) -> Self {
        Self {
            old,
            new,
            renamed_columns: BTreeMap::new(),
            renamed_states: BTreeMap::new(),
            holds_back: false,
            backfills: false,
            recomputed: BTreeSet::new(),
            converts_again: false,
            splits: Vec::new(),
            defaults: Vec::new(),
        }
    }

    fn rename(&mut self, from: &str, to: &str, reader: &OptionReader<'_>) -> Result<(), String> {
        if let Some((index, from)) = self.old.states().enumerate().find(|(_, state)| *state == from) {
            let (to, condition) = to.split_once(" if ").map_or((to, None), |(to, it)| (to.trim(), Some(it)));
            let (id, to) = new_state(self.new, to)?;
            if let Some(condition) = condition {
                self.splits.push(StateSplit { from: StateId(index), condition: reader.condition(condition)?, to: id });
                return Ok(());
            }
            return self.renamed_states.insert(from, to).map_or(Ok(()), |_| Err(format!("`{from}` is renamed twice")));
        }
        let old = self.removed().find(|field| field.name.text == from);
        let old = old.ok_or_else(|| format!("`{from}` is neither an old state nor a field whose column disappears"))?;
        let new = self.added().find(|field| field.name.text == to);
        let new = new.ok_or_else(|| format!("`{to}` is no field with a new column"))?;
        self.renamed_columns.insert(column_name(new), column_name(old));
        Ok(())
    }

    fn fill(&mut self, member: &str, text: &str, reader: &OptionReader<'_>) -> Result<(), String> {
        let (state, name) = match member.split_once('.') {
            Some((state, name)) => (Some(new_state(self.new, state)?.0), name),
            None => (None, member),
        };
        let field = self.new.entity.fields.iter().position(|field| field.name.text == name).map(FieldId);
        let field = field.ok_or_else(|| format!("the new declaration has no field `{name}`"))?;
        let (value, condition) = reader.default(self.new.entity.field(field), text)?;
        let is_rival = |other: &FieldDefault| (other.field, other.state) == (field, state) && other.condition.is_none();
        if condition.is_none() && self.defaults.iter().any(is_rival) {
            return Err(format!("`{member}` has two defaults"));
        }
        self.defaults.push(FieldDefault { field, state, condition, value });
        self.defaults.sort_by_key(|it| (it.state.is_none(), it.condition.is_none()));
        Ok(())
    }

    /// Returns true if the step changes stored rows, or gives them a default.
    pub(super) fn converts_rows(&self) -> bool {
        !self.renamed_states.is_empty() || !self.splits.is_empty() || !self.defaults.is_empty()
    }

    /// Returns true if the step reads old rows to convert them.
    pub(super) fn computes(&self) -> bool {
        !self.splits.is_empty() || self.defaults.iter().any(|it| it.constant().is_none())
    }

    pub(super) fn conversion(&self, is_proved_legal: bool) -> RowConversion {
        let source = |field: &Field| {
            let source = self.source(&column_name(field))?;
            self.old.entity.fields.iter().position(|old| std::ptr::eq(old, source)).map(FieldId)
        };
        RowConversion {
            old: self.old.id,
            new: self.new.id,
            sources: self.new.entity.fields.iter().map(source).collect(),
            states: self.old.states().map(|old| Some(new_state(self.new, self.state(old)).ok()?.0)).collect(),
            splits: self.splits.clone(),
            defaults: self.defaults.clone(),
            is_backfilled: self.backfills,
            recomputed: self.recomputed.clone(),
            is_proved_legal,
        }
    }

    /// The old field that has the data of a new column.
    pub(super) fn source(&self, column: &str) -> Option<&'a Field> {
        self.old.field(self.renamed_columns.get(column).map_or(column, String::as_str))
    }

    pub(super) fn state(&self, old: &'a str) -> &'a str {
        self.renamed_states.get(old).copied().unwrap_or(old)
    }

    /// The new field of a default.
    pub(super) fn filled(&self, default: &FieldDefault) -> &'a Field {
        self.new.entity.field(default.field)
    }

    /// The name of a new state.
    pub(super) fn state_name(&self, id: StateId) -> &'a str {
        self.new.states().nth(id.0).unwrap_or_default()
    }

    /// The value that the schema gives a new column in rows that old code creates.
    pub(super) fn column_default(&self, field: &Field) -> Option<Value> {
        let mut defaults = self.defaults.iter().filter(|it| std::ptr::eq(self.filled(it), field) && it.state.is_none());
        let value = defaults.find_map(FieldDefault::constant).filter(|_| !self.backfills)?;
        Some(encode_value(self.new.system, &field.ty, value))
    }

    pub(super) fn added(&self) -> impl Iterator<Item = &'a Field> {
        self.new.fields().filter(|field| self.source(&column_name(field)).is_none())
    }

    pub(super) fn removed(&self) -> impl Iterator<Item = &'a Field> {
        let is_kept =
            |column: &str| self.new.field(column).is_some() || self.renamed_columns.values().any(|old| old == column);
        self.old.fields().filter(move |field| !is_kept(&column_name(field)))
    }
}

fn new_state<'a>(table: &Table<'a>, name: &str) -> Result<(StateId, &'a str), String> {
    let found = table.entity.state_ids().zip(table.states()).find(|(_, state)| *state == name);
    found.ok_or_else(|| format!("the new declaration has no state `{name}`"))
}
