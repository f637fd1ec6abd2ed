//! The triggers and the batches of a backfill.
//!
//! `PostgreSQL` converts a row before it stores it, so the new constraints hold from the first step on, and any update
//! converts. `SQLite` can only change a row that it has stored, so it keeps the old constraints until the last step.

use super::dependencies::Dependencies;
use super::{marker, serial_tables};
use crate::ddl::accept_version;
use crate::dialect::{Dialect, dollar_quoted, name, text};
use crate::migration::mapping::{Mapping, TableMapping};
use crate::migration::rows::DefaultValue;
use crate::migration::steps::{LOCK_TIMEOUT, refuse_version, system_lock};
use crate::query::{Scope, Translated, Translator};
use selvedge_spec::interpret::wire::encode_value;
use selvedge_spec::ir::build;
use selvedge_spec::ir::{Expr, FieldId, Root, System};
use selvedge_spec::storage::{self, column_name};

/// The time for which a batch should keep commands waiting.
const BATCH_TIME: &str = "50 ms";

/// The statements that create and that drop a trigger.
pub(crate) struct Trigger {
    pub(crate) create: String,
    pub(crate) drop: String,
}

/// The conversion of one row.
struct RowUpdate {
    /// Each quoted column with its value. All values read the row as it was before.
    values: Vec<(String, String)>,
    /// The condition that some value differs from the stored one.
    is_due: String,
}

/// The writer of the statements for one table.
struct TableWriter<'a> {
    table: &'a TableMapping<'a>,
    translator: Translator<'a>,
    dialect: Dialect,
    /// The quoted name of the table.
    name: String,
}

/// The triggers that keep the rows converted.
pub(crate) fn triggers(mapping: &Mapping<'_>, dialect: Dialect) -> Translated<Vec<Trigger>> {
    let mut all = Vec::new();
    for writer in writers(mapping, dialect) {
        all.extend(writer.own_triggers()?);
        all.extend(writer.triggers_of_dependencies()?);
    }
    // A program that does not run alone by itself gets an error that it repeats. Waiting would end in a deadlock.
    for entity in serial_tables(mapping).into_iter().filter(|_| dialect == Dialect::Postgres) {
        let table = &mapping.old_tables[entity.0];
        let body = format!(
            "IF NOT pg_try_advisory_xact_lock({}) THEN\n        RAISE 'until after.sql, writers of % run one at a \
             time', TG_TABLE_NAME USING ERRCODE = 'serialization_failure';\n    END IF;",
            system_lock(table.system)
        );
        let when = format!("BEFORE INSERT OR UPDATE OR DELETE ON {} FOR EACH STATEMENT", name(&table.name));
        all.push(trigger(&format!("{}_alone", table.name), &when, &body, dialect));
    }
    Ok(all)
}

/// The statements that convert all rows at once.
pub(crate) fn convert_all(mapping: &Mapping<'_>, dialect: Dialect) -> Translated {
    writers(mapping, dialect).map(|writer| Ok(writer.update("1 = 1")? + "\n")).collect()
}

/// The value that the conversion gives an empty field, in a row that has the name of its table. Returns `None` for a
/// field without a default.
pub(crate) fn filled_value(
    mapping: &Mapping<'_>,
    table: &TableMapping<'_>,
    field: FieldId,
    dialect: Dialect,
) -> Translated<Option<String>> {
    let writer = TableWriter::new(mapping, table, dialect);
    let defaults = writer.defaults(&writer.name, field)?;
    if defaults.is_empty() {
        return Ok(None);
    }
    let stored = format!("{}.{}", writer.name, name(&column_name(table.new.entity.field(field))));
    Ok(Some(first_default(&defaults, &stored, "0 = 1")))
}

/// The script for `PostgreSQL` that converts all rows in short transactions, and then accepts the new version.
pub(crate) fn batches(new: &System, mapping: &Mapping<'_>) -> Translated {
    let marker = marker(new, mapping);
    let [system, marker_text] = [new.name.as_str(), &marker].map(text);
    // `xmin` changes if somebody takes the first step back and runs it again, which makes the earlier batches void.
    let first_step =
        format!("(SELECT CAST(xmin AS text) FROM selvedge_schema WHERE system = {system} AND version = {marker_text})");
    let next_batch = format!(
        "COMMIT;
        SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
        SET LOCAL lock_timeout = '{LOCK_TIMEOUT}'; SET LOCAL row_security = off; SET LOCAL jit = off;
        PERFORM pg_advisory_xact_lock({});
        IF (selvedge_step = {first_step}) IS NOT TRUE THEN RAISE USING MESSAGE = {}; END IF;",
        system_lock(new),
        text(&format!("this step needs the schema that before.sql leaves, which is {marker}")),
    );
    let tables = writers(mapping, Dialect::Postgres).map(|writer| writer.batches(&next_batch));
    let body = format!(
        "\nDECLARE selvedge_step text := {first_step};\nBEGIN\n{}    {next_batch}\n{}{}END ",
        tables.collect::<Translated>()?,
        refuse_version(new),
        accept_version(new)
    );
    Ok(format!(
        "-- Converts the rows of {}, written by `selvedge migrate`. Run it outside a transaction, after before.sql and \
         before the new code starts.\nDO {};\n",
        new.name,
        dollar_quoted(&body)
    ))
}

fn writers<'a>(mapping: &'a Mapping<'a>, dialect: Dialect) -> impl Iterator<Item = TableWriter<'a>> {
    mapping.kept.iter().filter(|table| table.backfills).map(move |table| TableWriter::new(mapping, table, dialect))
}

/// The value of the first default that applies, else `NULL`, unless the `stored` value is kept. That case also gives
/// the constants the type of the column.
fn first_default(defaults: &[(String, String)], stored: &str, is_kept: &str) -> String {
    let cases: String = defaults.iter().map(|(applies, value)| format!(" WHEN {applies} THEN {value}")).collect();
    format!("CASE WHEN {is_kept} THEN {stored}{cases} END")
}

fn trigger(suffix: &str, when: &str, body: &str, dialect: Dialect) -> Trigger {
    let own = name(&format!("selvedge_{suffix}"));
    if dialect == Dialect::Sqlite {
        let create = format!("CREATE TRIGGER {own} {when} BEGIN\n    {body}\nEND;\n");
        return Trigger { create, drop: format!("DROP TRIGGER {own};\n") };
    }
    // The names of tables must not depend on the `search_path` of the writer, which may be that of another tenant.
    let create = format!(
        "CREATE FUNCTION {own}() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS {};\n\
         CREATE TRIGGER {own} {when} EXECUTE FUNCTION {own}();\n",
        dollar_quoted(&format!(" BEGIN\n    {body}\n    RETURN NEW;\nEND "))
    );
    Trigger { create, drop: format!("DROP FUNCTION {own} CASCADE;\n") }
}

impl<'a> TableWriter<'a> {
    fn new(mapping: &'a Mapping<'a>, table: &'a TableMapping<'a>, dialect: Dialect) -> Self {
        let translator = Translator::new(table.old.system, mapping.old_tables, dialect);
        Self { table, translator, dialect, name: name(&table.new.name) }
    }

    fn scope(&self, row: &str) -> Scope<'_> {
        Scope::new(&self.translator).bind_as(self.table.old.id, row)
    }

    fn key(&self, row: &str) -> String {
        let key = self.table.new.column_names(&column_name(&self.table.new.entity.key));
        key.iter().map(|part| format!("{row}.{part}")).collect::<Vec<_>>().join(", ")
    }

    /// The state that a row gets.
    fn state(&self, row: &str) -> Translated {
        let TableMapping { old, splits, renamed_states, .. } = self.table;
        let column = &old.columns[1];
        let stored = format!("{row}.{}", name(&column.name));
        let spelled = |state: &str| self.dialect.stored_constant(column, &state.into());
        let mut cases = String::new();
        for split in splits {
            let selects = build::all([Expr::In(Root::Bound(0), [split.from].into()), split.condition.clone()]);
            let to = spelled(self.table.state_name(split.to));
            cases += &format!(" WHEN {} THEN {to}", self.scope(row).is(&selects, true)?);
        }
        for (from, to) in renamed_states {
            cases += &format!(" WHEN {} THEN {}", self.dialect.is_one_of(column, &stored, &[from]), spelled(to));
        }
        Ok(if cases.is_empty() { stored } else { format!("CASE{cases} ELSE {stored} END") })
    }

    /// The condition and the value of each default of a field.
    fn defaults(&self, row: &str, id: FieldId) -> Translated<Vec<(String, String)>> {
        let TableMapping { old, new, defaults, .. } = self.table;
        let field = new.entity.field(id);
        let scope = self.scope(row);
        let each = defaults.iter().filter(|it| it.field == id).map(|default| {
            let mut applies = scope.is(default.condition.as_ref().unwrap_or(&Expr::ALWAYS), true)?;
            if let Some(state) = default.state {
                let is_in = self.dialect.is_one_of(&old.columns[1], &self.state(row)?, &[self.table.state_name(state)]);
                applies = format!("{is_in} AND {applies}");
            }
            let value = match &default.value {
                DefaultValue::Constant(value) => {
                    let value = encode_value(new.system, &field.ty, value);
                    self.dialect.stored_constant(&storage::column(new.system, field), &value)
                }
                DefaultValue::Computed(value, _) => scope.value(value)?,
            };
            Ok((applies, value))
        });
        each.collect()
    }

    /// The conversion of the row with this name in SQL.
    fn row_update(&self, row: &str) -> Translated<RowUpdate> {
        let new = self.table.new;
        let mut values = Vec::new();
        let mut due = Vec::new();
        if !self.table.splits.is_empty() || !self.table.renamed_states.is_empty() {
            let column = name(&new.columns[1].name);
            let state = self.state(row)?;
            due.push(format!("{state} <> {row}.{column}"));
            values.push((column, state));
        }
        for id in (0..new.entity.fields.len()).map(FieldId) {
            let defaults = self.defaults(row, id)?;
            if defaults.is_empty() {
                continue;
            }
            let column = name(&column_name(new.entity.field(id)));
            let stored = format!("{row}.{column}");
            let value = |is_kept: &str| first_default(&defaults, &stored, is_kept);
            let is_present = format!("{stored} IS NOT NULL");
            if !self.table.recomputed.contains(&id) {
                let applies: Vec<_> = defaults.iter().map(|(applies, _)| applies.as_str()).collect();
                due.push(format!("{stored} IS NULL AND ({})", applies.join(" OR ")));
                values.push((column, value(&is_present)));
                continue;
            }
            // New code writes the value that is right after its last write, which a trigger may not see yet.
            let is_written = format!("{is_present} AND {}", self.dialect.differs(&stored, &format!("OLD.{column}")));
            due.push(self.dialect.differs(&stored, &value("0 = 1")));
            values.push((column, value(if row == "NEW" { &is_written } else { "0 = 1" })));
        }
        Ok(RowUpdate { values, is_due: due.join("\n        OR ") })
    }

    /// The statement that converts the rows which satisfy a condition.
    fn update(&self, rows: &str) -> Translated {
        let RowUpdate { values, is_due } = self.row_update(&self.name)?;
        let sets: Vec<_> = match self.dialect {
            Dialect::Postgres => values.iter().take(1).map(|(column, _)| format!("{column} = {column}")).collect(),
            Dialect::Sqlite => values.iter().map(|(column, value)| format!("{column} = {value}")).collect(),
        };
        Ok(format!("UPDATE {} SET {} WHERE {rows} AND ({is_due});", self.name, sets.join(", ")))
    }

    fn own_triggers(&self) -> Translated<Vec<Trigger>> {
        let table = &self.table.new.name;
        if self.dialect == Dialect::Sqlite {
            let body = self.update(&format!("({}) = ({})", self.key(&self.name), self.key("NEW")))?;
            let each = ["insert", "update"].map(|event| {
                let when = format!("AFTER {} ON {}", event.to_uppercase(), self.name);
                trigger(&format!("{table}_converts_{event}"), &when, &body, self.dialect)
            });
            return Ok(each.into());
        }
        let values = self.row_update("NEW")?.values.into_iter();
        let (columns, values): (Vec<_>, Vec<_>) = values.map(|(column, it)| (format!("NEW.{column}"), it)).unzip();
        let body = format!("SELECT {}\n    INTO {};", values.join(",\n        "), columns.join(", "));
        let when = format!("BEFORE INSERT OR UPDATE ON {} FOR EACH ROW", self.name);
        Ok(vec![trigger(&format!("{table}_converts"), &when, &body, self.dialect)])
    }

    /// The triggers that convert a row again after a write to a row that it reads.
    fn triggers_of_dependencies(&self) -> Translated<Vec<Trigger>> {
        let mut all = Vec::new();
        for (entity, dependency) in Dependencies::followed(self.table).0 {
            let read = &self.translator.tables[entity.0];

            let fields = read.slots().filter(|(slot, _)| dependency.slots.contains(slot));
            let columns = fields.flat_map(|(_, field)| read.column_names(&column_name(field)));
            let changes =
                columns.map(|column| self.dialect.differs(&format!("OLD.{column}"), &format!("NEW.{column}")));
            let changes = changes.chain(dependency.state_tests.iter().map(|states| {
                let names: Vec<_> = states.iter().map(|state| read.entity.state(*state).name.as_str()).collect();
                let state = &read.columns[1];
                let [old, new] = ["OLD", "NEW"]
                    .map(|row| self.dialect.is_one_of(state, &format!("{row}.{}", name(&state.name)), &names));
                format!("({old}) <> ({new})")
            }));
            let is_changed = changes.reduce(|a, b| format!("{a} OR {b}")).unwrap_or_else(|| "0 = 1".to_owned());

            // An update converts the rows that were linked to the old row, and those that are linked to the new one.
            for (event, rows) in [("insert", &["NEW"][..]), ("update", &["OLD", "NEW"][..]), ("delete", &["OLD"][..])] {
                let mut updates = Vec::new();
                for (row, link) in
                    rows.iter().flat_map(|row| dependency.links.iter().flatten().map(move |it| (row, it)))
                {
                    updates.push(self.update(&self.scope(&self.name).bind_as(entity, row).is(link, true)?)?);
                }
                let filter = if event == "update" { format!(" WHEN ({is_changed})") } else { String::new() };
                let when = format!("AFTER {} ON {} FOR EACH ROW{filter}", event.to_uppercase(), name(&read.name));
                let suffix = format!("{}_{event}_converts_{}", read.name, self.table.new.name);
                all.push(trigger(&suffix, &when, &updates.join("\n    "), self.dialect));
            }
        }

        Ok(all)
    }

    /// The block that converts the table in the order of its keys. A row that appears behind it has passed the trigger.
    fn batches(&self, next_batch: &str) -> Translated {
        let table = &self.name;
        let [key, first, last] = [table.as_str(), "selvedge_first", "selvedge_last"].map(|row| self.key(row));
        let descending = self.table.new.column_names(&column_name(&self.table.new.entity.key)).join(" DESC, ");
        let update = self.update(&format!("({key}) >= ({first}) AND ({key}) <= ({last})"))?;
        Ok(format!(
            "DECLARE
    selvedge_first {table}%ROWTYPE; selvedge_last {table}%ROWTYPE; selvedge_size integer := 1; selvedge_start timestamptz;
BEGIN
    SET LOCAL row_security = off;
    SELECT * INTO selvedge_first FROM {table} ORDER BY {key} LIMIT 1;
    WHILE FOUND LOOP
        {next_batch}
        selvedge_start := clock_timestamp();
        SELECT * INTO selvedge_last FROM (SELECT * FROM {table} WHERE ({key}) >= ({first}) ORDER BY {key} LIMIT selvedge_size) AS batch
            ORDER BY {descending} DESC LIMIT 1;
        {update}
        selvedge_size := CASE WHEN clock_timestamp() - selvedge_start > '{BATCH_TIME}' THEN (selvedge_size + 1) / 2
            ELSE least(selvedge_size * 2, 2000) END;
        SELECT * INTO selvedge_first FROM {table} WHERE ({key}) > ({last}) ORDER BY {key} LIMIT 1;
    END LOOP;
END;
"
        ))
    }
}
