//! Erases the stored commands that name a person, and finds what else mentions them.

use super::{erase_request, text};
use crate::backend::{Backend, Cells};
use crate::erased_keys::hidden_owner;
use crate::filter::{Filter, key_column};
use crate::person::{Person, Scalars};
use crate::read::{Query, RowLock, cell_of};
use crate::{Database, Error, cell, mapping};
use selvedge::storage::{Persistent, Table};
use selvedge::wire::Decode;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// A row of any table that contains the value of a [`Person`].
#[derive(Clone, Debug)]
pub struct Mention {
    /// The name of the table.
    pub table: &'static str,
    /// The key of a row, an idempotency key, or a `seq`.
    pub key: Value,
    /// The fields that contain the value.
    pub fields: BTreeSet<String>,
    /// The stored command if an erasure removes it, and `None` if the row remains.
    pub erased: Option<Value>,
}

/// The choice between showing an erasure and doing it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErasureMode {
    /// Nothing changes.
    Preview,
    /// The commands are erased.
    Confirmed,
}

struct PersonSearch<'a> {
    person: &'a Person<'a>,
    mode: ErasureMode,
    mentions: Vec<Mention>,
}

impl PersonSearch<'_> {
    /// Notes a row that no erasure changes.
    fn note(&mut self, table: &'static str, key: Value, document: &Value) {
        self.push(table, key, &Scalars::of(document), None);
    }

    /// Notes a stored command. Returns true if it is to be erased now.
    fn note_command(&mut self, table: &'static str, key: Value, document: &Value) -> bool {
        let scalars = Scalars::of(document);
        let is_named = self.person.is_named_in(&scalars);
        self.push(table, key, &scalars, if is_named { Some(document["command"].clone()) } else { None });
        is_named && self.mode == ErasureMode::Confirmed
    }

    fn push(&mut self, table: &'static str, key: Value, scalars: &Scalars<'_>, erased: Option<Value>) {
        let fields = self.person.mentions(scalars);
        if !fields.is_empty() {
            self.mentions.push(Mention { table, key, fields, erased });
        }
    }
}

/// Erases the commands that name a person from the history and the idempotency keys, and hides these keys and their
/// callers. Returns them, and all other mentions.
///
/// # Errors
/// If the database fails. Call it again then.
pub async fn erase_person<S: Persistent<Reply: Decode>, B: Backend>(
    database: &Database<S, B>,
    person: &Person<'_>,
    mode: ErasureMode,
) -> Result<Vec<Mention>, Error> {
    let mut search = PersonSearch { person, mode, mentions: Vec::new() };
    database.erase_in_requests(&mut search).await?;
    database.erase_in_history(&mut search).await?;
    database.search_outbox(&mut search).await?;
    database.search_old_causes(&mut search).await?;
    for table in S::layout().tables {
        database.search_table(table, &mut search).await?;
    }
    Ok(search.mentions)
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    async fn erase_in_requests(&self, search: &mut PersonSearch<'_>) -> Result<(), Error> {
        let hidden = hidden_owner(S::SYSTEM);
        let mut erase = |cells: &Cells| {
            let [owner, key, command, reply] = [0, 1, 2, 3].map(|index| text(cells, index));
            let document = json!({
                "caller": caller(owner),
                "idempotency_key": key,
                "command": json_or_text(command),
                "reply": json_or_text(reply),
            });
            if owner != hidden && search.note_command("selvedge_requests", key.into(), &document) {
                erase_request(&hidden, cells)
            } else {
                Vec::new()
            }
        };
        self.change_requests(&mut erase).await
    }

    async fn erase_in_history(&self, search: &mut PersonSearch<'_>) -> Result<(), Error> {
        let mut seqs = Vec::new();
        let mut visit = |seq: i64, cells: &Cells| {
            let document = json!({ "command": json_or_text(text(cells, 1)), "reply": json_or_text(text(cells, 2)) });
            if search.note_command("selvedge_history", seq.into(), &document) {
                seqs.push(seq.to_string());
            }
        };
        self.scan("selvedge_history", "t.command, t.reply", &mut visit).await?;
        self.delete_history(&seqs).await
    }

    async fn search_outbox(&self, search: &mut PersonSearch<'_>) -> Result<(), Error> {
        let columns =
            "t.key, t.event, (SELECT b.cause FROM selvedge_backlogs b WHERE b.id = t.backlog AND b.seq = t.seq)";
        let mut visit = |seq: i64, cells: &Cells| {
            let [key, event] = [1, 2].map(|index| json_or_text(text(cells, index)));
            search.note("selvedge_outbox", seq.into(), &json!({ "key": key, "event": event, "cause": cells[3] }));
        };
        self.scan("selvedge_outbox", columns, &mut visit).await
    }

    /// The cause of a failed delivery outlives its message, until a worker has emptied the backlog.
    async fn search_old_causes(&self, search: &mut PersonSearch<'_>) -> Result<(), Error> {
        let column = "CASE WHEN NOT EXISTS (SELECT 1 FROM selvedge_outbox o WHERE o.backlog = t.id AND o.seq = t.seq)
             THEN t.cause END";
        let mut visit = |seq: i64, cells: &Cells| {
            search.note("selvedge_backlogs", seq.into(), &json!({ "cause": cells[1] }));
        };
        self.scan("selvedge_backlogs", column, &mut visit).await
    }

    async fn search_table(&self, table: &Table, search: &mut PersonSearch<'_>) -> Result<(), Error> {
        let pattern = search.person.pattern();
        let mut query = Query::new(B::DIALECT, S::layout());
        query.rows(0, table, Filter::All, &[], RowLock::None)?;
        for (index, column) in mapping::all_leaves(table).enumerate() {
            let sql = query.statement.push(if index == 0 { " WHERE " } else { " OR " });
            cell_of(sql, "t", column).push(" LIKE '").push(&pattern).push("'");
        }

        for cells in self.pool.read(query.statement.text, Vec::new()).await? {
            let row = cell::load_row(table, cells.into_iter().skip(1), Ok)?;
            search.note(table.name, row[key_column(table).wire].clone(), &row);
        }
        Ok(())
    }
}

/// A text that is no JSON can mention the person too.
fn json_or_text(text: &str) -> Value {
    text.parse().unwrap_or_else(|_| text.into())
}

/// The caller in the owner of an idempotency key. A service stores a name, an actor and the supplied values. The actor
/// is left out, so that a person called `staff` is not all of the staff.
fn caller(owner: &str) -> Value {
    let who = owner.split_once(' ').map_or(Value::Null, |(_, who)| json_or_text(who));
    match who.as_array().map(Vec::as_slice) {
        Some([name, _, supplied @ (Value::Object(_) | Value::Null)]) => json!([name, supplied]),
        _ => who,
    }
}
