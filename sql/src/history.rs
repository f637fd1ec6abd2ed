//! Finds the commands of one row in the history. No index knows their rows, so this reads all of them, in pages.

use crate::attempt::events;
use crate::backend::{Backend, Cells, integer};
use crate::transaction::Guard;
use crate::{Database, Error};
use selvedge::storage::{Execution, Persistent};
use selvedge::wire::{self, Decode};
use serde_json::{Value, json};

/// The number of commands that one query returns.
const PAGE: usize = 1000;

/// The numbers of commands that a search of the history has met.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default)]
pub struct HistorySearch {
    /// All of this system.
    pub recorded: usize,
    /// Those that this version cannot decode, so that their rows are unknown.
    pub undecoded: usize,
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Passes each recorded command that addresses a row, or emits an event of it, to `found`: as an object with `seq`,
    /// `at`, `command` and `reply`.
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

        let mut search = HistorySearch::default();
        let mut after = 0;
        loop {
            let page = self.pool.in_time(Error::Database, self.history_page(after)).await?;
            for cells in &page {
                after = integer(cells, 0);
                search.recorded += 1;

                let [command, reply] = [2, 3].map(|index| cells[index].as_deref()?.parse::<Value>().ok());
                let (command, reply) = (command.unwrap_or_default(), reply.unwrap_or_default());
                let is_addressed = addresses::<S>(&command, entity, key);
                search.undecoded += usize::from(is_addressed.is_none());
                if is_addressed == Some(true) || events(&reply).any(|(row, _)| row == Some((entity, key))) {
                    found(json!({ "seq": after, "at": cells[1], "command": command, "reply": reply }));
                }
            }
            if page.len() < PAGE {
                return Ok(search);
            }
        }
    }

    async fn history_page(&self, after: i64) -> Result<Vec<Cells>, Error> {
        let select = format!(
            "SELECT CAST(h.seq AS text), CAST(h.created_at AS text), h.command, h.reply FROM selvedge_history h
             WHERE h.system = '{}' AND h.seq > {after} ORDER BY h.seq LIMIT {PAGE}",
            S::SYSTEM
        );
        let mut connection = self.pool.reader().await?;
        let mut guard = Guard::<B>::for_reading_within(&mut connection, &self.pool).await?;
        Ok(B::fetch(guard.connection(), select, Vec::new()).await?)
    }
}

/// Returns true if a command addresses the row, and `None` if it does not decode.
fn addresses<S: Persistent>(command: &Value, entity: &str, key: &Value) -> Option<bool> {
    let selections = Execution::<S>::new(wire::from_value(command).ok()?).next_selections()?;
    let addressed = selections.first()?;
    let has_key = addressed.equal.as_ref().is_some_and(|(_, value)| value == key);
    Some(has_key && S::layout().tables[addressed.read.table].entity == entity)
}
