//! The step that adopts existing tables: it checks their columns and rows, and adds what Selvedge needs. It writes no row
//! of these tables.

use crate::audit::{Checks, Script, refusal, union};
use crate::control_characters::escaped;
use crate::ddl;
use crate::dialect::{Dialect, name, text, texts};
use crate::step;
use crate::table::{Table, tables};
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{SqlType, System};
use selvedge_spec::storage::{StoredColumn, StoredType};

/// The number of illegal rows that a refusal shows.
const MOST_ROWS: usize = 20;

/// The step that adopts the tables of the entities that have a `table` item, and creates the other tables. Run it in one
/// transaction. `created` names entities whose tables are new although they have a `table` item.
///
/// # Errors
/// If a name cannot be used in SQL, `created` names no entity, or there is no table to adopt.
pub fn adoption(system: &System, created: &[String], dialect: Dialect) -> Result<Script, Unexportable> {
    let tables = tables(system)?;
    if let Some(unknown) = created.iter().find(|it| tables.iter().all(|table| table.entity.name.text != **it)) {
        let words = "the declaration has no such entity".to_owned();
        return Err(Unexportable { place: format!("--create {unknown}"), words });
    }
    let (adopted, new): (Vec<_>, Vec<_>) =
        tables.iter().partition(|table| table.is_mapped() && !created.contains(&table.entity.name.text));
    if adopted.is_empty() {
        let words = "no table to adopt: name each existing one with `table Entity as \"name\" {}`".to_owned();
        return Err(Unexportable { place: format!("context {}", system.name), words });
    }
    let Checks { queries, unchecked } = Checks::new(system, &tables, dialect);
    let mut sql = format!(
        "-- Adopts the tables of {}, written by `selvedge export adoption`. Run it in one transaction.\n",
        system.name
    );
    sql.extend(unchecked.iter().map(|it| format!("-- Not checked: {it}.\n")));
    let names: Vec<String> = adopted.iter().map(|table| name(&table.name)).collect();
    let locks = dialect.choose(
        format!(
            "SET LOCAL lock_timeout = '5s';\nSET LOCAL jit = off;\nSET LOCAL row_security = off;\n\
             -- Writers wait from here on. Readers wait only for the last statements, which read no rows.\n\
             LOCK TABLE {} IN SHARE ROW EXCLUSIVE MODE;\n",
            names.join(", ")
        ),
        String::new(),
    );
    sql += &step::begin(&locks, dialect);
    sql += &ddl::own_tables(dialect);
    sql += &format!(
        "\nINSERT INTO selvedge_problems SELECT 'the database has a schema of this system already: use `selvedge migrate`'\n    \
         FROM selvedge_schema WHERE system = {} LIMIT 1;\n",
        text(system.name.as_str())
    );
    sql.extend(adopted.iter().map(|table| mismatches(table, dialect)));
    sql += &refusal("nothing was adopted, because the tables do not fit the declaration", dialect);
    sql.extend(new.iter().map(|table| ddl::create_table(table, dialect)));
    // The indexes come first, because the rules that relate rows need them.
    sql.extend(adopted.iter().flat_map(|it| it.set_columns().into_iter().map(|column| ddl::create_index(it, &column))));
    sql += &format!(
        "\nINSERT INTO selvedge_problems SELECT coalesce(entity || ' ' || key, entity, 'the database') || ' ' || problem FROM (\n\
         {}\n) AS illegal LIMIT {MOST_ROWS};\n",
        union(&queries)
    );
    sql += &refusal(
        "nothing was adopted, because stored rows are illegal; the query of `selvedge export audit` lists all",
        dialect,
    );
    sql.extend(adopted.iter().map(|table| ddl::create_trigger(table, &table.moves(), dialect)));
    sql += &ddl::accept_version(system);
    sql += &crate::views::create(system, dialect)?;
    sql.extend(adopted.iter().map(|table| add_checks(table, dialect)));
    Ok(Script { sql: escaped(&(sql + step::end(dialect)), dialect), unchecked })
}

/// Adds the constraints. The audit has checked the rows, and the lock has kept them as they were, so `PostgreSQL` need
/// not read them again while it keeps readers out.
fn add_checks(table: &Table<'_>, dialect: Dialect) -> String {
    if dialect == Dialect::Sqlite {
        return ddl::add_checks(table, dialect);
    }
    let checks = ddl::checks(table, dialect).into_iter().map(|(_, check)| format!("\n    ADD {check} NOT VALID"));
    format!("ALTER TABLE {}{};\n", name(&table.name), checks.collect::<Vec<_>>().join(","))
}

/// Records each way in which a table differs from its mapping, or would refuse the rows that commands write.
fn mismatches(table: &Table<'_>, dialect: Dialect) -> String {
    // The first two columns hold the key and the state.
    let optional = [false, false].into_iter().chain(table.entity.fields.iter().map(|field| field.optional));
    let columns = table.columns.iter().zip(optional);
    let declared = columns.flat_map(|(column, optional)| column.leaves().iter().map(move |leaf| (leaf, optional)));
    let declared = declared.map(|(column, is_optional)| {
        let ty = dialect.catalog_type(column);
        let other = if dialect == Dialect::Sqlite && survives_numeric_affinity(column) { "numeric" } else { &ty };
        format!("({}, {is_optional})", texts(&[&column.name, &ty, other]))
    });

    let key: Vec<&str> = table.columns[0].leaves().iter().map(|column| column.name.as_str()).collect();
    let labels = table.columns.iter().flat_map(StoredColumn::leaves).filter_map(|it| missing_labels(it, dialect));

    format!(
        "WITH declared (name, type, other_type, is_optional) AS (VALUES\n    {declared}
), found AS (\n    {found}\n), problems (problem) AS (
    SELECT CASE
        WHEN f.name IS NULL THEN 'has no column `' || d.name || '`'
        WHEN f.type NOT IN (d.type, d.other_type)
            THEN 'has a column `' || d.name || '` of the type `' || f.type || '` instead of `' || d.type || '`'
        WHEN f.is_computed THEN 'computes the column `' || d.name || '`, so no command can write it'
        WHEN f.is_required AND d.is_optional THEN 'refuses NULL in the column `' || d.name || '` of an optional field'
    END FROM declared d LEFT JOIN found f ON f.name = d.name WHERE EXISTS (SELECT 1 FROM found)
    UNION ALL SELECT 'requires the column `' || name || '`: map a field to it, or give it a default'
        FROM found WHERE {creates} AND is_required AND NOT has_default AND name NOT IN (SELECT name FROM declared)
    UNION ALL SELECT CASE WHEN NOT EXISTS (SELECT 1 FROM found) THEN 'is missing'
        WHEN NOT ({is_unique}) THEN {no_key} END{labels}{clauses}
)
INSERT INTO selvedge_problems SELECT {subject} || problem FROM problems WHERE problem IS NOT NULL;\n",
        declared = declared.collect::<Vec<_>>().join(",\n    "),
        found = found_columns(&table.name, dialect),
        creates = table.system.creates_rows(table.id),
        is_unique = is_unique(&table.name, &key, dialect),
        no_key = text(&format!("has no primary key or unique index on `{}`", key.join("`, `"))),
        labels = labels.collect::<String>(),
        clauses = dialect.choose(String::new(), conflict_clauses(&table.name)),
        subject = text(&format!("the table `{}` ", table.name)),
    )
}

/// The part of a union that lists the clauses with which `SQLite` skips a write, or deletes another row, without an error.
fn conflict_clauses(table: &str) -> String {
    let words =
        [32, 9, 10, 13].iter().fold("sql".to_owned(), |sql, space| format!("replace({sql}, char({space}), '')"));
    format!(
        "\n    UNION ALL SELECT 'has the clause ON CONFLICT ' || column1 || ', which hides a lost row from a command'
        FROM (VALUES ('REPLACE'), ('IGNORE')), sqlite_master
        WHERE type = 'table' AND name = {} COLLATE NOCASE AND {words} LIKE '%onconflict' || column1 || '%'",
        text(table)
    )
}

/// Returns true if no value of the column is a text that `SQLite` would convert to a number.
fn survives_numeric_affinity(column: &StoredColumn) -> bool {
    matches!(column.sql_type, Some(SqlType::Integer(_) | SqlType::Uuid))
        || matches!(column.ty, StoredType::Bool | StoredType::Int | StoredType::Timestamp)
}

/// The query for the columns of a table. The types have the form of [`Dialect::catalog_type`].
fn found_columns(table: &str, dialect: Dialect) -> String {
    match dialect {
        Dialect::Postgres => format!(
            "SELECT CAST(attname AS text) AS name, attnotnull AS is_required, atthasdef OR attidentity != '' AS has_default,
        attidentity = 'a' OR attgenerated != '' AS is_computed,
        replace(replace(format_type(atttypid, atttypmod), '\"', ''), 'timestamp(6)', 'timestamp') AS type
    FROM pg_attribute WHERE attrelid = to_regclass({}) AND attnum > 0 AND NOT attisdropped",
            text(&name(table))
        ),
        Dialect::Sqlite => format!(
            "SELECT name, \"notnull\" AS is_required, hidden > 0 AS is_computed,
        dflt_value IS NOT NULL OR hidden > 0 OR pk > 0 AND lower(type) = 'integer' AS has_default,
        CASE WHEN type LIKE '%int%' THEN 'integer'
            WHEN type LIKE '%char%' OR type LIKE '%clob%' OR type LIKE '%text%' THEN 'text'
            WHEN type LIKE '%blob%' OR type = '' THEN 'blob'
            WHEN type LIKE '%real%' OR type LIKE '%floa%' OR type LIKE '%doub%' THEN 'real' ELSE 'numeric' END AS type
    FROM pragma_table_xinfo({})",
            text(table)
        ),
    }
}

/// The condition that a unique index has no column outside the key.
fn is_unique(table: &str, key: &[&str], dialect: Dialect) -> String {
    let key = texts(key);
    match dialect {
        Dialect::Postgres => format!(
            "EXISTS (SELECT 1 FROM pg_index WHERE indrelid = to_regclass({}) AND indisunique AND indisvalid AND indpred IS NULL
            AND indnkeyatts = (SELECT count(*) FROM pg_attribute
                WHERE attrelid = indrelid AND attname IN ({key}) AND attnum = ANY (indkey[0:indnkeyatts - 1])))",
            text(&name(table))
        ),
        Dialect::Sqlite => format!(
            "coalesce((SELECT min(name IN ({key})) FROM pragma_table_info({table}) WHERE pk > 0), 0)
            OR EXISTS (SELECT 1 FROM pragma_index_list({table}) i WHERE i.\"unique\" AND NOT i.partial
                AND (SELECT min(coalesce(c.name IN ({key}), 0)) FROM pragma_index_info(i.name) c))",
            table = text(table)
        ),
    }
}

/// The part of a union that lists the spellings that an enum of `PostgreSQL` lacks.
fn missing_labels(column: &StoredColumn, dialect: Dialect) -> Option<String> {
    let (Dialect::Postgres, Some(SqlType::Enum(enum_name))) = (dialect, &column.sql_type) else { return None };
    let spellings: Vec<&str> = column.spellings.iter().map(|it| it.stored.as_str()).collect();
    Some(format!(
        "\n    UNION ALL SELECT 'cannot store `' || label || {} FROM unnest(ARRAY[{}]) AS label, to_regtype({}) AS ty
        WHERE ty IS NOT NULL AND label NOT IN (SELECT CAST(enumlabel AS text) FROM pg_enum WHERE enumtypid = ty)",
        text(&format!("` in the column `{}`: add it to the enum `{enum_name}`", column.name)),
        texts(&spellings),
        text(&name(enum_name))
    ))
}
