//! Compares the tables of a database with the declaration.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells};
use crate::{Error, mapping};
use selvedge::storage::{Column, ColumnType, Persistent, SqlType, Table, TimerView};

/// `PostgreSQL` cuts longer names, so the schema shortens them.
const MOST_NAME_BYTES: usize = 63;

/// Fails with all differences between the tables and the declaration. Tables may have more columns.
pub(super) async fn tables<S: Persistent, B: Backend>(connection: &mut B::Connection) -> Result<(), Error> {
    let fingerprints = fingerprints::<S, B>(connection).await?;
    let mut found: Vec<(&'static str, String)> = Vec::new();
    for table in S::layout().tables {
        let mut problems = column_problems::<B>(connection, table).await?;
        if problems.is_empty() {
            let stored = fingerprints.iter().find(|it| cell(it, 0) == table.name).map(|it| cell(it, 1));
            problems.extend(missing_key::<B>(connection, table).await?);
            problems.extend(staleness::<B>(connection, table, stored).await?);
        }
        found.extend(problems.into_iter().map(|problem| (table.name, problem)));
    }
    found.extend(missing_views::<S, B>(connection).await?);
    let searched = S::SUBQUERIES.iter().map(|it| (&S::QUERIES[it.query], it.sql_view));
    let views: Vec<_> = S::QUERIES.iter().map(|query| (query, query.sql_view)).chain(searched).collect();
    for (query, view) in views {
        if columns::<B>(connection, view).await?.is_empty() {
            let problem = format!(
                "lacks the SQL view `{view}` for the pages of `{}` (a new or changed view needs a new version, and only \
                 `selvedge migrate` leads to one)",
                query.name
            );
            found.push((S::layout().tables[query.table].name, problem));
        }
    }
    let mut found = found.into_iter();
    let Some((table, first)) = found.next() else { return Ok(()) };
    let others: String = found.map(|(table, problem)| format!("; the table `{table}` {problem}")).collect();
    Err(Error::Table { table, problem: first + &others })
}

/// Describes the timers that lack their views, each after the name of its table.
async fn missing_views<S: Persistent, B: Backend>(
    connection: &mut B::Connection,
) -> sqlx::Result<Vec<(&'static str, String)>> {
    let mut missing = Vec::new();
    for view in S::timer_views() {
        if columns::<B>(connection, view.name).await?.is_empty() {
            missing.push(view);
        }
    }
    let table = |view: &TimerView| S::layout().tables[view.table].name;
    // The name of a view depends on the version too. Only a view that exists shows that the version is not the cause.
    if let Some(first) = missing.first().filter(|_| missing.len() == S::timer_views().len()) {
        let problem = format!(
            "lacks the views for the timers of version \"{}\" (only `selvedge migrate` leads to a new version, and a \
             new or changed timer needs one)",
            S::layout().version
        );
        return Ok(vec![(table(first), problem)]);
    }
    let describe = |TimerView { name, command, .. }: &TimerView| {
        format!("lacks the view `{name}` for the timer of `{command}`, which is new or has changed")
    };
    Ok(missing.into_iter().map(|view| (table(view), describe(view))).collect())
}

fn cell(row: &Cells, index: usize) -> &str {
    row[index].as_deref().unwrap_or_default()
}

async fn column_problems<B: Backend>(connection: &mut B::Connection, table: &Table) -> sqlx::Result<Vec<String>> {
    let found = columns::<B>(connection, table.name).await?;
    if found.is_empty() {
        return Ok(vec!["is missing".to_owned()]);
    }
    let mut problems = Vec::new();
    for column in mapping::all_leaves(table) {
        let name = column.name;
        match found.iter().find(|it| cell(it, 0) == name).map(|it| cell(it, 1)) {
            None => problems.push(format!("has no column `{name}`")),
            Some(ty) if !has_type(B::DIALECT, column, ty) => {
                let expected = mapping::type_name(B::DIALECT, column);
                problems.push(format!("has a column `{name}` of the type `{ty}` instead of `{expected}`"));
            }
            Some(_) => problems.extend(missing_labels::<B>(connection, column).await?),
        }
    }
    Ok(problems)
}

fn has_type(dialect: Dialect, column: &Column, found: &str) -> bool {
    let expected = mapping::type_name(dialect, column);
    if dialect == Dialect::Postgres {
        return found.replace('"', "").replace("timestamp(6)", "timestamp") == expected;
    }
    // Numeric affinity converts the texts that look like numbers, and only these types have none.
    let survives = matches!(&*expected, "integer" | "real")
        || column.ty == ColumnType::Timestamp
        || mapping::sql_type(column) == Some(SqlType::Uuid);
    affinity(found) == expected || (survives && affinity(found) == "numeric")
}

/// The affinity that `SQLite` derives from a declared type in lower case.
fn affinity(declared: &str) -> &'static str {
    let rules: [(&[&str], _); 4] = [
        (&["int"], "integer"),
        (&["char", "clob", "text"], "text"),
        (&["blob"], "blob"),
        (&["real", "floa", "doub"], "real"),
    ];
    let found = rules.iter().find(|(parts, _)| parts.iter().any(|part| declared.contains(part)));
    found.map_or(if declared.is_empty() { "blob" } else { "numeric" }, |(_, affinity)| affinity)
}

/// The spellings that the enum of a column lacks.
async fn missing_labels<B: Backend>(connection: &mut B::Connection, column: &Column) -> sqlx::Result<Vec<String>> {
    let (Dialect::Postgres, Some(SqlType::Enum(name))) = (B::DIALECT, mapping::sql_type(column)) else {
        return Ok(Vec::new());
    };
    let text = "SELECT enumlabel::text FROM pg_enum WHERE enumtypid = to_regtype(quote_ident($1))";
    let labels = B::fetch(connection, text.into(), vec![Some(name.into())]).await?;
    let missing =
        mapping::spellings(column).iter().filter(|(_, stored)| labels.iter().all(|it| cell(it, 0) != *stored));
    Ok(missing.map(|(_, stored)| format!("cannot store `{stored}` in the column `{}`", column.name)).collect())
}

/// Describes a table that could get two rows with one key. As for an adoption, a unique index on a part of the key will do.
async fn missing_key<B: Backend>(connection: &mut B::Connection, table: &Table) -> sqlx::Result<Option<String>> {
    // Each row has an index and one of its columns, which is `NULL` for an expression.
    let text = match B::DIALECT {
        Dialect::Postgres => {
            "SELECT indexrelid::text, attname::text FROM pg_index CROSS JOIN unnest(indkey[0:indnkeyatts - 1]) AS number \
             LEFT JOIN pg_attribute ON attrelid = indrelid AND attnum = number \
             WHERE indrelid = to_regclass(quote_ident($1)) AND indisunique AND indisvalid AND indpred IS NULL"
        }
        Dialect::Sqlite => {
            "SELECT '', name FROM pragma_table_info($1) WHERE pk > 0 UNION ALL SELECT i.name, c.name \
             FROM pragma_index_list($1) i, pragma_index_info(i.name) c WHERE i.\"unique\" AND NOT i.partial"
        }
    };
    let indexed = B::fetch(connection, text.into(), vec![Some(table.name.into())]).await?;
    let key: Vec<_> = mapping::leaves(crate::filter::key_column(table)).iter().map(|column| column.name).collect();
    let is_on_key = |index| indexed.iter().all(|it| cell(it, 0) != index || key.contains(&cell(it, 1)));
    let is_missing = !indexed.iter().any(|it| is_on_key(cell(it, 0)));
    Ok(is_missing.then(|| format!("has no primary key or unique index on `{}`", key.join("`, `"))))
}

/// Describes a table whose constraints or trigger were made from another declaration of the same version.
///
/// Schemas of the first release have no fingerprint, and that of another revision says nothing. Their trigger still
/// shows a missing move. It may allow more moves, because two versions share it during a migration.
async fn staleness<B: Backend>(
    connection: &mut B::Connection,
    table: &Table,
    fingerprint: Option<&str>,
) -> sqlx::Result<Option<String>> {
    const REMEDY: &str = "a changed declaration needs a new version and `selvedge migrate`";
    let trigger = format!("selvedge_{}_moves", table.name);
    if trigger.len() <= MOST_NAME_BYTES {
        match definition::<B>(connection, table, &trigger).await? {
            Some(definition) if let Some((from, to)) = missing_move(table, &definition) => {
                return Ok(Some(format!("is stale, and refuses the move from `{from}` to `{to}` ({REMEDY})")));
            }
            None if fingerprint.is_some() => return Ok(Some(format!("lacks the trigger `{trigger}`"))),
            _ => {}
        }
    }
    let revision = |fingerprint: &'_ str| fingerprint.split('-').next().map(str::to_owned);
    let differs = |stored: &&str| *stored != table.fingerprint && revision(stored) == revision(table.fingerprint);
    Ok(fingerprint.filter(differs).map(|_| format!("is stale, and has other types, facts, moves or rules ({REMEDY})")))
}

/// The first move that a trigger refuses. The texts in its definition are the start and the end of each allowed move.
fn missing_move(table: &Table, definition: &str) -> Option<(&'static str, &'static str)> {
    let texts: Vec<&str> = definition.split('\'').skip(1).step_by(2).collect();
    let (allowed, _) = texts.as_chunks::<2>();
    let stored = |state| mapping::spelled(crate::filter::state_column(table), state);
    table.moves.iter().copied().find(|(from, to)| !allowed.contains(&[stored(from), stored(to)]))
}

async fn definition<B: Backend>(
    connection: &mut B::Connection,
    table: &Table,
    trigger: &str,
) -> sqlx::Result<Option<String>> {
    let text = match B::DIALECT {
        Dialect::Postgres => {
            "SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = to_regclass(quote_ident($1)) AND tgname = $2"
        }
        Dialect::Sqlite => {
            "SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = $1 COLLATE NOCASE AND name = $2"
        }
    };
    let rows = B::fetch(connection, text.into(), vec![Some(table.name.into()), Some(trigger.into())]).await?;
    Ok(rows.into_iter().flatten().flatten().next())
}

/// The name and the fingerprint of each table, for the version of the program.
async fn fingerprints<S: Persistent, B: Backend>(connection: &mut B::Connection) -> sqlx::Result<Vec<Cells>> {
    if columns::<B>(connection, "selvedge_fingerprints").await?.is_empty() {
        return Ok(Vec::new());
    }
    let text = "SELECT \"table\", fingerprint FROM selvedge_fingerprints WHERE system = $1 AND version = $2";
    B::fetch(connection, text.into(), vec![Some(S::SYSTEM.into()), Some(S::layout().version.into())]).await
}

/// The name and the type of each column of a table.
pub(crate) async fn columns<B: Backend>(connection: &mut B::Connection, table: &str) -> sqlx::Result<Vec<Cells>> {
    let text = match B::DIALECT {
        Dialect::Postgres => {
            "SELECT attname::text, format_type(atttypid, atttypmod) FROM pg_attribute \
             WHERE attrelid = to_regclass(quote_ident($1)) AND attnum > 0 AND NOT attisdropped"
        }
        Dialect::Sqlite => "SELECT name, lower(type) FROM pragma_table_info($1)",
    };
    B::fetch(connection, text.into(), vec![Some(table.into())]).await
}
