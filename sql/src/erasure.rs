//! Erases the copies of a row's commands from the history and the idempotency keys.
//!
//! A key stays, without its command and reply, so that a repeat is refused. The key and its caller can be personal too,
//! so a hash replaces them.

pub(crate) mod by_person;

use crate::backend::{Backend, Cells, integer};
use crate::erased_keys::{ERASED, hidden_key, hidden_owner};
use crate::row_hashes::{addressed_row, emitting_rows, row_hash};
use crate::{Database, Error, cell};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use serde_json::Value;
use std::collections::BTreeSet;

/// The number of rows that one statement looks at.
const PAGE: usize = 500;
const IS_KEY: &str = "system = $1 AND key = $2";

/// The result of [`Database::erase`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Erasure {
    /// The number of commands that were deleted from the history.
    pub history: usize,
    /// The number of idempotency keys that have lost their command and reply, and have become a hash.
    pub requests: usize,
    /// The `seq` of each message of the row. It keeps its data until it is accepted or discarded.
    pub waiting: Vec<i64>,
    /// The number of stored commands that this version cannot decode. They stay, and may be of the row.
    pub undecoded: usize,
}

fn text(cells: &Cells, index: usize) -> &str {
    cells[index].as_deref().unwrap_or_default()
}

fn json(cells: &Cells, index: usize) -> Value {
    text(cells, index).parse().unwrap_or_default()
}

/// The statements that take the command and the reply from an idempotency key, and replace it and its caller by a hash,
/// which `owner` then owns.
fn erase_request(owner: &str, cells: &Cells) -> Vec<String> {
    let insert = format!(
        "INSERT INTO selvedge_requests (system, key, command, reply, created_at)
         SELECT '{owner}', '{}', '{ERASED}', '{ERASED}', created_at FROM selvedge_requests WHERE {IS_KEY}
         ON CONFLICT DO NOTHING",
        hidden_key(text(cells, 0), text(cells, 1))
    );
    vec![insert, format!("DELETE FROM selvedge_requests WHERE {IS_KEY}")]
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Erases the stored commands and replies that address a row or have an event of it, and those that the index of the
    /// history lists for it. `key` is in its wire format. The row and its waiting messages stay. A hash replaces
    /// each erased idempotency key and its caller, and a command that is repeated with it gets [`Error::Erased`].
    ///
    /// # Errors
    /// If the entity is unknown, or the database fails. Call it again then.
    pub async fn erase(&self, entity: &str, key: &Value) -> Result<Erasure, Error> {
        let mut seqs = Vec::new();
        let mut recorded = BTreeSet::new();
        let mut found = |entry: Value| {
            seqs.push(entry["seq"].to_string());
            recorded.insert(cell::canonical(&entry["command"]));
        };
        let mut undecoded = self.search_history(entity, key, &mut found).await?.undecoded;

        let row = row_hash((entity, key));
        let hidden = hidden_owner(S::SYSTEM);
        let mut requests = 0;
        let mut erase = |cells: &Cells| {
            if text(cells, 0) == hidden {
                return Vec::new();
            }
            // Releases up to 0.1.2 stored erased keys without hiding them.
            if text(cells, 2) == ERASED {
                return erase_request(&hidden, cells);
            }
            let addressed = addressed_row::<S>(&json(cells, 2));
            if recorded.contains(text(cells, 2)) || emitting_rows(&json(cells, 3)).chain(addressed).any(|it| it == row)
            {
                requests += 1;
                return erase_request(&hidden, cells);
            }
            undecoded += usize::from(addressed.is_none());
            Vec::new()
        };
        self.change_requests(&mut erase).await?;

        // The history goes last, because a second call needs it to find the same keys.
        self.delete_history(&seqs).await?;
        Ok(Erasure { history: seqs.len(), requests, waiting: self.messages_of(row).await?, undecoded })
    }

    /// Passes the owner, key, command and reply of each idempotency key of the system to `change`. Runs the statements
    /// that it returns, with the first two as parameters.
    async fn change_requests(&self, change: &mut (dyn FnMut(&Cells) -> Vec<String> + Send)) -> Result<(), Error> {
        let select = format!(
            "SELECT system, key, command, reply FROM selvedge_requests WHERE (system, key) > ($1, $2)
             ORDER BY system, key LIMIT {PAGE}"
        );
        let mut after = vec![Some(String::new()); 2];

        loop {
            let page = self.pool.read(select.clone(), after).await?;
            let Some(last) = page.last() else { return Ok(()) };
            after = last[..2].to_vec();

            for cells in &page {
                let is_own = text(cells, 0).split(' ').next() == Some(S::SYSTEM);
                let statements = if is_own { change(cells) } else { Vec::new() };
                if !statements.is_empty() {
                    self.pool.write(statements.into_iter().map(|it| (it, cells[..2].to_vec())).collect()).await?;
                }
            }
        }
    }

    async fn delete_history(&self, seqs: &[String]) -> Result<(), Error> {
        for page in seqs.chunks(PAGE) {
            let delete = format!("DELETE FROM selvedge_history WHERE seq IN ({})", page.join(", "));
            self.pool.write(vec![(delete, Vec::new())]).await?;
        }
        Ok(())
    }

    async fn messages_of(&self, row: i64) -> Result<Vec<i64>, Error> {
        let mut seqs = Vec::new();
        let mut visit = |seq, cells: &Cells| {
            if row_hash((text(cells, 1), &json(cells, 2))) == row {
                seqs.push(seq);
            }
        };
        self.scan("selvedge_outbox", "t.entity, t.key", &mut visit).await?;
        Ok(seqs)
    }

    /// Passes each row `t` that the system has in a table with a `seq` to `visit`. The columns follow that number.
    async fn scan(&self, table: &str, columns: &str, visit: &mut (dyn FnMut(i64, &Cells) + Send)) -> Result<(), Error> {
        let mut after = 0;
        loop {
            let select = format!(
                "SELECT CAST(t.seq AS text), {columns} FROM {table} t
                 WHERE t.system = '{}' AND t.seq > {after} ORDER BY t.seq LIMIT {PAGE}",
                S::SYSTEM
            );
            let page = self.pool.read(select, Vec::new()).await?;
            let Some(last) = page.last() else { return Ok(()) };
            after = integer(last, 0);

            for cells in &page {
                visit(integer(cells, 0), cells);
            }
        }
    }
}
