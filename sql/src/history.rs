//! Finds the commands of one row in the history.
//!
//! With an index, each entry lists the hashes of its rows in the column `row_hashes`. A program that does not know this
//! column leaves its default, [`UNLISTED`], and a search decodes all such entries. So any mix of programs loses none.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells, integer};
use crate::row_hashes::{addressed_row, column_value, emitting_rows, has_history_index, row_hash};
use crate::{Database, Error, schema};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use serde_json::{Value, json};

/// The number of commands that one query returns.
const PAGE: usize = 1000;
/// The `row_hashes` of an entry whose rows are not listed.
const UNLISTED: &str = "0";

const ADD_COLUMN: &str = "ALTER TABLE selvedge_history ADD COLUMN row_hashes text NOT NULL DEFAULT '0';";
/// `SQLite` has no index for the items of a list, so triggers keep them in a table.
const SQLITE_INDEX: &str = "
    CREATE TABLE selvedge_history_rows (seq integer NOT NULL, hash integer NOT NULL, PRIMARY KEY (hash, seq)) WITHOUT ROWID;
    CREATE INDEX selvedge_history_rows_by_seq ON selvedge_history_rows (seq);
    INSERT INTO selvedge_history_rows SELECT seq, 0 FROM selvedge_history;
    CREATE TRIGGER selvedge_history_inserted AFTER INSERT ON selvedge_history BEGIN
        INSERT INTO selvedge_history_rows SELECT NEW.seq, value FROM json_each('[' || NEW.row_hashes || ']');
    END;
    CREATE TRIGGER selvedge_history_updated AFTER UPDATE OF row_hashes ON selvedge_history BEGIN
        DELETE FROM selvedge_history_rows WHERE seq = OLD.seq;
        INSERT INTO selvedge_history_rows SELECT NEW.seq, value FROM json_each('[' || NEW.row_hashes || ']');
    END;
    CREATE TRIGGER selvedge_history_deleted AFTER DELETE ON selvedge_history BEGIN
        DELETE FROM selvedge_history_rows WHERE seq = OLD.seq;
    END;";
/// A build that has failed leaves an invalid index.
const POSTGRES_INDEX: &str = "DROP INDEX CONCURRENTLY IF EXISTS selvedge_history_by_row;
    CREATE INDEX CONCURRENTLY selvedge_history_by_row ON selvedge_history USING gin (string_to_array(row_hashes, ','));
    ANALYZE selvedge_history;";

/// The commands that a search of the history has met.
#[derive(Clone, Copy, Debug, Default)]
pub struct HistorySearch {
    /// True if the history has no command of this system.
    pub is_empty: bool,
    /// The number of commands that no index lists, so that the search had to read them.
    pub unlisted: usize,
    /// Those of them that this version cannot decode, so that their rows are unknown.
    pub undecoded: usize,
}

/// A recorded command.
struct Entry {
    seq: i64,
    at: Option<String>,
    command: Value,
    reply: Value,
    is_listed: bool,
}

impl Entry {
    fn new(mut cells: Cells) -> Self {
        let json = |index: usize| cells[index].as_deref().and_then(|text| text.parse().ok()).unwrap_or_default();
        let [command, reply] = [2, 3].map(json);
        let is_listed = cells[4].as_deref() != Some(UNLISTED);
        Self { seq: integer(&cells, 0), at: cells[1].take(), command, reply, is_listed }
    }
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Passes each recorded command of a row to `found`: as an object with `seq`, `at`, `command` and `reply`.
    ///
    /// # Errors
    /// If the entity is unknown, or the database fails.
    #[doc(hidden)]
    pub async fn search_history(
        &self,
        entity: &str,
        key: &Value,
        found: &mut (dyn FnMut(Value) + Send),
    ) -> Result<HistorySearch, Error> {
        if S::layout().tables.iter().all(|table| table.entity != entity) {
            return Err(Error::UnknownEntity(entity.to_owned()));
        }

        let hash = row_hash((entity, key));
        let (hashes, candidates) = match B::DIALECT {
            _ if !self.has_history_index => ("'0'", String::new()),
            // `OFFSET` keeps the planner from reading the whole table in the order of `seq` instead.
            Dialect::Postgres => (
                "h.row_hashes",
                format!(
                    "AND h.seq IN (SELECT seq FROM selvedge_history
                     WHERE string_to_array(row_hashes, ',') && ARRAY['{hash}', '{UNLISTED}'] OFFSET 0)"
                ),
            ),
            Dialect::Sqlite => (
                "h.row_hashes",
                format!("AND h.seq IN (SELECT seq FROM selvedge_history_rows WHERE hash IN ({hash}, {UNLISTED}))"),
            ),
        };

        let any = format!("SELECT system FROM selvedge_history WHERE system = '{}' LIMIT 1", S::SYSTEM);
        let mut search =
            HistorySearch { is_empty: self.pool.read(any, Vec::new()).await?.is_empty(), unlisted: 0, undecoded: 0 };
        let mut after = 0;
        loop {
            let page = self.history_page(hashes, &candidates, after).await?;
            let Some(last) = page.last() else { return Ok(search) };
            after = last.seq;

            for entry in page {
                let mut is_of_row = entry.is_listed;
                if !entry.is_listed {
                    let addressed = addressed_row::<S>(&entry.command);
                    search.unlisted += 1;
                    search.undecoded += usize::from(addressed.is_none());
                    is_of_row = emitting_rows(&entry.reply).chain(addressed).any(|row| row == hash);
                }
                if is_of_row {
                    found(json!({ "seq": entry.seq, "at": entry.at, "command": entry.command, "reply": entry.reply }));
                }
            }
        }
    }

    /// Gives the history an index, and adds the commands that are not in it yet. Returns their number. Commands go on
    /// meanwhile, and those of a database that is opened afterwards enter the index by themselves.
    ///
    /// # Errors
    /// If the role does not own the history, or the database fails. Call it again then.
    #[doc(hidden)]
    pub async fn index_history(&self) -> Result<usize, Error> {
        let mut transaction = schema::begin_change(self.pool()).await?;
        if !has_history_index::<B>(&mut transaction).await? {
            let script = match B::DIALECT {
                // Commands queue behind an `ALTER TABLE` that waits.
                Dialect::Postgres => format!("SET LOCAL lock_timeout = '1s'; {ADD_COLUMN}"),
                Dialect::Sqlite => [ADD_COLUMN, SQLITE_INDEX].concat(),
            };
            B::fetch(&mut transaction, script, Vec::new()).await?;
        }
        transaction.commit().await?;

        let unlisted = format!("AND h.row_hashes = '{UNLISTED}'");
        let mut count = 0;
        let mut after = 0;
        loop {
            let page = self.history_page("h.row_hashes", &unlisted, after).await?;
            let Some(last) = page.last() else { break };
            after = last.seq;
            count += self.list_rows(&page).await?;
        }

        if B::DIALECT == Dialect::Postgres {
            schema::build_indexes(self.pool(), POSTGRES_INDEX).await?;
        }
        Ok(count)
    }

    /// Stores the rows of the entries that decode, and returns their number.
    async fn list_rows(&self, entries: &[Entry]) -> Result<usize, Error> {
        let update = |entry: &Entry| {
            let hashes =
                column_value(&emitting_rows(&entry.reply).chain([addressed_row::<S>(&entry.command)?]).collect());
            Some(format!("UPDATE selvedge_history SET row_hashes = '{hashes}' WHERE seq = {}; ", entry.seq))
        };
        let updates: Vec<_> = entries.iter().filter_map(update).collect();

        self.pool.write(vec![(updates.concat(), Vec::new())]).await?;
        Ok(updates.len())
    }

    /// The next entries that satisfy a condition. `hashes` is the expression for their `row_hashes`.
    async fn history_page(&self, hashes: &str, condition: &str, after: i64) -> Result<Vec<Entry>, Error> {
        let select = format!(
            "SELECT CAST(h.seq AS text), CAST(h.created_at AS text), h.command, h.reply, {hashes} FROM selvedge_history h
             WHERE h.system = '{}' AND h.seq > {after} {condition} ORDER BY h.seq LIMIT {PAGE}",
            S::SYSTEM
        );
        Ok(self.pool.read(select, Vec::new()).await?.into_iter().map(Entry::new).collect())
    }
}
