//! Sends the commands that are due.
//!
//! A view of the schema only proposes rows. Each command then runs like any other: it locks its row, reads the clock,
//! and answers `not_due` unless the timer is still due. So no timer fires early or twice, however many processes do
//! this, and a process that dies has claimed nothing that another would have to take over.
//!
//! A *sweep* visits the timers that were due at its start, in the order of the index, one page in each round. It moves
//! on whatever becomes of a timer, so one that fails or stays due keeps no other waiting.

use crate::attempt::Request;
use crate::backend::{Backend, Cells, fetch};
use crate::filter::key_column;
use crate::read::select_cell;
use crate::statement::Statement;
use crate::transaction::{Guard, Owner};
use crate::{Database, Error, cell, mapping};
use selvedge::storage::{Persistent, TimerView};
use selvedge::wire::{self, Decode};
use serde_json::json;
use std::time::Duration;

/// The number of timers that one query returns.
const PAGE: usize = 64;
/// The time between the end of a sweep and the start of the next.
const PAUSE: Duration = Duration::from_millis(250);
/// Limits the time for which a row that another transaction holds keeps the other timers waiting.
pub(crate) const LOCK_TIMEOUT: &str = "SET LOCAL lock_timeout = '1s'; ";

/// A worker that sends due commands. Any number of them can run at once, in any processes.
#[derive(Debug)]
pub struct Timers<S, B: Backend> {
    database: Database<S, B>,
    /// One for each command with `due`.
    sweeps: Vec<Sweep>,
}

/// The result of [`Timers::run_due`].
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct TimerRound {
    /// The number of commands that were due and have run. Their events are in the outbox.
    pub fired: usize,
    /// The commands that failed. They stay due, and are tried again.
    pub failures: Vec<TimerFailure>,
    /// The time to wait before the next call. It is zero while more timers are due.
    pub pause: Duration,
}

/// A due command that failed.
#[derive(Debug)]
#[non_exhaustive]
pub struct TimerFailure {
    /// The name of the command.
    pub command: &'static str,
    /// The key of its row; its parts are separated by commas.
    pub key: String,
    /// The reason.
    pub error: Error,
}

#[derive(Clone, Debug, Default)]
struct Sweep {
    /// The instant of the start, and the last row of the last page. `None` before the first page.
    position: Option<(i64, Cells)>,
    /// True if the sweep has left a part of a page to another worker.
    has_skipped: bool,
    /// True if the sweep before it has. This one then skips nothing, in case that there is no other worker.
    is_thorough: bool,
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Creates a worker for the commands with `due`.
    #[must_use]
    pub fn timers(&self) -> Timers<S, B> {
        Timers { database: self.clone(), sweeps: vec![Sweep::default(); S::TIMERS.len()] }
    }
}

impl<S: Persistent<Reply: Decode>, B: Backend> Timers<S, B> {
    /// Executes up to 64 due timers of each command, the earliest first, each in a transaction of its own. Call it in a
    /// loop, and wait for [`TimerRound::pause`] in between. The call may be dropped.
    ///
    /// # Errors
    /// If the timers cannot be listed. A command that fails is in [`TimerRound::failures`].
    pub async fn run_due(&mut self) -> Result<TimerRound, Error> {
        let mut round = TimerRound { pause: PAUSE, ..TimerRound::default() };
        for (view, sweep) in S::TIMERS.iter().zip(&mut self.sweeps) {
            let mut connection = self.database.pool().acquire().await?;
            let (start, mut page) = next_page(&self.database, &mut connection, view, sweep).await?;
            for cells in &page {
                match fire(&self.database, &mut connection, view, &cells[1..]).await {
                    Ok(true) => round.fired += 1,
                    Ok(false) if sweep.is_thorough => {}
                    // Another worker is probably on this page. Following it would mean waiting for each of its locks.
                    Ok(false) => {
                        sweep.has_skipped = true;
                        break;
                    }
                    Err(error) => {
                        let key = cells[1..].iter().flatten().map(String::as_str).collect::<Vec<_>>().join(", ");
                        round.failures.push(TimerFailure { command: view.command, key, error });
                    }
                }
            }
            sweep.position = if page.len() == PAGE { page.pop().map(|last| (start, last)) } else { None };
            if sweep.position.is_some() || sweep.has_skipped {
                round.pause = Duration::ZERO;
            }
            if sweep.position.is_none() {
                sweep.is_thorough = std::mem::take(&mut sweep.has_skipped);
            }
        }
        Ok(round)
    }
}

/// Returns the start of a sweep, and its next rows: each has the instant and then the key.
async fn next_page<S: Persistent<Reply: Decode>, B: Backend>(
    database: &Database<S, B>,
    connection: &mut B::Connection,
    view: &TimerView,
    sweep: &Sweep,
) -> Result<(i64, Vec<Cells>), Error> {
    let mut guard = Guard::<B>::for_reading(connection).await?;
    let start = match &sweep.position {
        Some((start, _)) => *start,
        None => database.clock.read::<S, B>(guard.connection()).await?.millis(),
    };
    let key = mapping::leaves(key_column(&S::LAYOUT.tables[view.table]));
    let order: String = key.iter().flat_map(|column| [", t.\"", column.name, "\""]).collect();
    let mut sql = Statement::new(B::DIALECT);
    sql.push("SELECT CAST(t.selvedge_due AS text)");
    for column in key {
        select_cell(&mut sql, column);
    }
    sql.push(" FROM ").name(view.name).push(" t WHERE t.selvedge_due <= ").integer(start);
    if let Some((_, last)) = &sweep.position {
        let due = last[0].as_deref().and_then(|it| it.parse().ok()).expect("the view selects an integer");
        // `SQLite` searches an index on an expression only for a single value.
        sql.push(" AND t.selvedge_due >= ").integer(due);
        sql.push(" AND (t.selvedge_due").push(&order).push(") > (").integer(due);
        for (column, text) in key.iter().zip(&last[1..]) {
            sql.push(", ").cell(column, text.clone());
        }
        sql.push(")");
    }
    sql.push(" ORDER BY t.selvedge_due").push(&order).push(" LIMIT ").number(PAGE);
    Ok((start, fetch::<B>(guard.connection(), sql).await?))
}

/// Sends the command of a view to the row with a key. Returns false if it was not due.
async fn fire<S: Persistent<Reply: Decode>, B: Backend>(
    database: &Database<S, B>,
    connection: &mut B::Connection,
    view: &TimerView,
    key: &[Option<String>],
) -> Result<bool, Error> {
    let table = &S::LAYOUT.tables[view.table];
    let command = cell::load_row(table, key.iter().cloned(), |row| {
        wire::from_value(&json!({ view.command: { view.input: row[key_column(table).wire] } }))
    })?;
    let request = Request { is_timer: true, ..database.request(Owner::Call, None, command) };
    Ok(!is_not_due::<S>(&Database::<S, B>::run_on(connection, &request).await?))
}

/// Returns true if the reply to a command with `due` is `not_due`. A system spells that outcome in one way.
pub(crate) fn is_not_due<S: Persistent>(reply: &S::Reply) -> bool {
    wire::to_value(reply).is_ok_and(|reply| S::TIMERS.iter().any(|view| reply["outcome"] == view.not_due))
}
