//! Sends the commands that are due.
//!
//! A view of the schema only proposes rows. Each command then runs like any other: it locks its row, reads the clock,
//! and answers `not_due` unless the timer is still due. So no timer fires early or twice, however many processes do
//! this, and a process that dies has claimed nothing that another would have to take over.
//!
//! A *sweep* visits the timers that were due at its start, in the order of the index, one page in each round. It moves
//! on whatever becomes of a timer. One that fails or stays due at its instant is *postponed*: sweeps pass over it, and
//! after a pause it is tried again between two sweeps. So it keeps no other waiting.
//!
//! A round gives each command a *turn*, which holds one connection. In a database with a timeout, a turn also ends after
//! a slice of time, so that slow timers delay neither those of other commands nor the calls that wait for the connection.
//!
//! Reserving rows with `SKIP LOCKED` would take a row lock before the advisory locks, and that order can deadlock.
//! Pauses are only in memory, because losing one costs just another attempt.

mod postponed;

use crate::attempt::{Executed, Request};
use crate::backend::{Backend, Cells, fetch};
use crate::clock::Jump;
use crate::filter::key_column;
use crate::pool::{self, BRIEF_WAIT, Borrowed};
use crate::read::select_cell;
use crate::reply::is_not_due;
use crate::statement::Statement;
use crate::transaction::{Guard, Owner};
use crate::{Database, Error, cell, mapping, pause};
use postponed::Postponed;
use selvedge::storage::{Persistent, TimerView};
use selvedge::wire::{self, Decode};
use serde_json::{Value, json};
use std::time::{Duration, Instant};

/// The number of timers that one query returns.
const PAGE: usize = 64;
/// The number of failures that ends the attempts of postponed timers between two sweeps.
const MAX_REPEATED_FAILURES: usize = 8;
/// The time after which a turn starts no further timer.
const SLICE: Duration = Duration::from_millis(100);
/// The limit on the wait for a lock, during which all later timers wait. It applies to each lock, so a timer can spend
/// it behind the clients of a locked row, and then again on the row itself.
const LONG_WAIT: Duration = Duration::from_millis(500);
/// The limit on the wait for a lock after a long wait was in vain: the transaction that holds one row often holds many.
const SHORT_WAIT: Duration = Duration::from_millis(10);
/// The time for which the short limit applies.
const SHORT_WAITS_LAST: Duration = Duration::from_secs(10);

/// A worker that sends due commands. Any number of them can run at once, in any processes.
#[derive(Debug)]
pub struct Timers<S, B: Backend> {
    database: Database<S, B>,
    /// One for each command with `due`.
    sweeps: Vec<Sweep>,
    /// The instant until which [`SHORT_WAIT`] applies.
    short_waits_until: i64,
    /// The last jump of the clock before all those instants.
    jump: Option<Jump>,
}

/// The result of [`Timers::run_due`].
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct TimerRound {
    /// The number of commands that were due and have run. Their events are in the outbox.
    pub fired: usize,
    /// The name of each of them, with the wire name of its outcome.
    pub outcomes: Vec<(&'static str, String)>,
    /// The commands that failed. They stay due, and are tried again after pauses that grow to a minute.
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
    /// The key of its row; its parts are separated by commas. It is empty if the timers could not be listed.
    pub key: String,
    /// The reason.
    pub error: Error,
}

#[derive(Clone, Debug, Default)]
struct Sweep {
    /// The instant of the start, and the last row that the sweep has passed. `None` before the first page.
    position: Option<(i64, Cells)>,
    /// True if the sweep has left a part of a page to another worker.
    has_skipped: bool,
    /// True if the sweep before it has. This one then skips nothing, in case that there is no other worker.
    is_thorough: bool,
    postponed: Postponed,
}

/// The effect of a command on its timer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sent {
    NotDue,
    /// The command has run, and the timer has ended, waits for a later instant, or has gone back.
    Done,
    /// The command has run, and has moved the timer to a later instant that has passed too.
    Behind,
    /// The command has run, and the timer is due at the same instant.
    Unchanged,
    Failed,
}

/// The part of a round that sends one command.
struct Turn<'a, S, B: Backend> {
    database: &'a Database<S, B>,
    connection: Borrowed<B>,
    started: Instant,
    /// True if the connection has failed or has not answered, so that further timers would only wait for it too.
    is_lost: bool,
    view: &'a TimerView,
    sweep: &'a mut Sweep,
    /// The start of the sweep.
    now: i64,
    short_waits_until: &'a mut i64,
    round: &'a mut TimerRound,
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Creates a worker for the commands with `due`.
    #[must_use]
    pub fn timers(&self) -> Timers<S, B> {
        Timers {
            database: self.clone(),
            sweeps: vec![Sweep::default(); S::timer_views().len()],
            short_waits_until: i64::MIN,
            jump: self.clock.last_jump(),
        }
    }
}

impl<S: Persistent<Reply: Decode>, B: Backend> Timers<S, B> {
    /// Executes up to 64 due timers of each command, the earliest first, each in a transaction of its own, and up to 64
    /// that have failed or stayed due before; with a [timeout](Database::with_timeout), those that start within 100 ms.
    /// Call it in a loop, and wait for [`TimerRound::pause`] in between. The call may be dropped.
    ///
    /// # Errors
    /// If the timers of no command can be listed, and [`Error::Version`] once a migration has removed this version. A command that
    /// fails is in [`TimerRound::failures`].
    pub async fn run_due(&mut self) -> Result<TimerRound, Error> {
        if self.jump != self.database.clock.last_jump() {
            *self = self.database.timers();
        }

        let Self { database, sweeps, short_waits_until, .. } = self;
        let mut round = TimerRound { pause: pause::IDLE, ..TimerRound::default() };
        let mut unlisted = 0;
        for (view, sweep) in S::timer_views().iter().zip(sweeps) {
            let list = async {
                let mut connection = database.pool.writer().await?;
                match next_page(database, &mut connection, view, sweep).await {
                    Ok((now, page)) => Ok((connection, now, page)),
                    Err(error) => Err(Database::<S, B>::cause(&mut connection, error).await),
                }
            };
            let (connection, now, page) = match database.pool.in_time(Error::Database, list).await {
                Ok(listed) => listed,
                Err(error) => {
                    unlisted += 1;
                    let concerns_one_table = error.is_lock_timeout() || matches!(error, Error::Refused(_));
                    if !concerns_one_table || unlisted == S::timer_views().len() {
                        return Err(error);
                    }
                    round.failures.push(TimerFailure { command: view.command, key: String::new(), error });
                    continue;
                }
            };

            let started = Instant::now();
            let mut turn = Turn {
                database,
                connection,
                started,
                is_lost: false,
                view,
                sweep,
                now,
                short_waits_until,
                round: &mut round,
            };
            turn.send_page(page).await;
            if turn.sweep.position.is_none() && !turn.is_lost {
                turn.send_postponed().await;
            }
        }
        Ok(round)
    }
}

impl<S: Persistent<Reply: Decode>, B: Backend> Turn<'_, S, B> {
    async fn send_page(&mut self, mut page: Vec<Cells>) {
        let mut has_more = page.len() == PAGE;
        for (index, timer) in page.iter().enumerate() {
            if self.sweep.postponed.contains(timer) {
                continue;
            }
            // Another worker is probably on this page. Following it would mean waiting for each of its locks.
            if self.send(timer, 0).await == Sent::NotDue && !self.sweep.is_thorough {
                self.sweep.has_skipped = true;
                break;
            }
            if self.is_over() && index + 1 < page.len() {
                page.truncate(index + 1);
                has_more = true;
                break;
            }
        }

        let sweep = &mut *self.sweep;
        sweep.position = if has_more { page.pop().map(|last| (self.now, last)) } else { None };
        if sweep.position.is_some() || sweep.has_skipped {
            self.round.pause = Duration::ZERO;
        }
        if sweep.position.is_none() {
            sweep.is_thorough = std::mem::take(&mut sweep.has_skipped);
        }
    }

    /// Sends some of the timers whose pauses have ended. If the call is dropped, the next sweep finds the current one.
    async fn send_postponed(&mut self) {
        let most_failures = self.round.failures.len() + MAX_REPEATED_FAILURES;
        let mut has_ended_one = false;
        for _ in 0..PAGE {
            let Some((timer, failures)) = self.sweep.postponed.pop(self.now) else { return };
            has_ended_one |= !matches!(self.send(&timer, failures).await, Sent::Unchanged | Sent::Failed);
            if self.round.failures.len() == most_failures {
                return;
            }
            if self.is_over() {
                break;
            }
        }
        if has_ended_one {
            self.round.pause = Duration::ZERO;
        }
    }

    fn is_over(&self) -> bool {
        self.is_lost || (self.database.pool.timeout.is_some() && self.started.elapsed() >= SLICE)
    }

    /// Sends a timer that has failed so often, and records the result.
    async fn send(&mut self, timer: &Cells, failures: u32) -> Sent {
        let wait = if self.now < *self.short_waits_until { SHORT_WAIT } else { LONG_WAIT };
        let result = self.database.pool.in_time(Error::CommitUnknown, self.execute(timer, wait)).await;
        self.database.pool.react_to_failure(&mut self.connection, &result);
        self.is_lost = matches!(result, Err(Error::CommitUnknown(_)));

        let can_pass = result.as_ref().is_err_and(|error| error.is_transient() || error.is_forbidden());
        let sent = result.unwrap_or_else(|error| {
            if wait == LONG_WAIT && error.is_lock_timeout() {
                *self.short_waits_until = self.now + pause::millis(SHORT_WAITS_LAST);
            }
            let key = timer[1..].iter().flatten().map(String::as_str).collect::<Vec<_>>().join(", ");
            self.round.failures.push(TimerFailure { command: self.view.command, key, error });
            Sent::Failed
        });
        self.round.fired += usize::from(!matches!(sent, Sent::NotDue | Sent::Failed));
        match sent {
            Sent::NotDue | Sent::Done => {}
            Sent::Behind => self.round.pause = Duration::ZERO,
            Sent::Unchanged => self.sweep.postponed.insert(timer.clone(), 0, true, self.now),
            Sent::Failed => self.sweep.postponed.insert(timer.clone(), failures.saturating_add(1), can_pass, self.now),
        }
        sent
    }

    async fn execute(&mut self, timer: &Cells, wait: Duration) -> Result<Sent, Error> {
        let view = self.view;
        let table = &S::layout().tables[view.table];
        let (command, key) = cell::load_row(table, timer[1..].iter().cloned(), |mut row| {
            let key = row[key_column(table).wire].take();
            Ok((wire::from_value(&json!({ view.command: { view.input: key } }))?, key))
        })?;
        let request =
            Request { is_timer: true, lock_wait: Some(wait), ..self.database.request(Owner::Call, None, command) };
        let Executed { reply, changes } = match request.execute::<B>(&mut self.connection).await {
            Ok(executed) => executed,
            Err(error) => return Err(Database::<S, B>::cause(&mut self.connection, error).await),
        };
        if is_not_due::<S>(&reply) {
            return Ok(Sent::NotDue);
        }
        let reply = wire::to_value(&reply).unwrap_or_default();
        self.round.outcomes.push((view.command, reply["outcome"].as_str().unwrap_or_default().to_owned()));

        let Some(change) = changes.iter().find(|it| it.table == view.table && it.key == key) else {
            return Ok(Sent::Unchanged);
        };
        Ok(match change.after.as_ref().and_then(|row| instant_of_row::<S>(view, row)) {
            Some(next) if next == instant(timer) => Sent::Unchanged,
            Some(next) if (instant(timer)..=self.now).contains(&next) => Sent::Behind,
            _ => Sent::Done,
        })
    }
}

/// The instant in a row of a view.
fn instant(timer: &Cells) -> i64 {
    timer[0].as_deref().and_then(|it| it.parse().ok()).expect("the view selects an integer")
}

/// The instant that a view would list for a row of its table.
fn instant_of_row<S: Persistent>(view: &TimerView, row: &Value) -> Option<i64> {
    let mut store = S::default();
    store.load_unchecked(S::layout().tables[view.table].entity, row).ok()?;
    let is_of_view = |command: &S::Command| wire::to_value(command).is_ok_and(|json| json.get(view.command).is_some());
    store.timers().iter().find(|timer| is_of_view(&timer.command)).map(|timer| timer.at.millis())
}

/// Returns the start of a sweep, and its next rows: each has the instant and then the key.
async fn next_page<S: Persistent<Reply: Decode>, B: Backend>(
    database: &Database<S, B>,
    connection: &mut B::Connection,
    view: &TimerView,
    sweep: &Sweep,
) -> Result<(i64, Vec<Cells>), Error> {
    // The timers of all other commands wait while this does.
    let timeout = database.pool.timeout;
    let settings = pool::settings(B::DIALECT, timeout, timeout.map(|_| BRIEF_WAIT));
    let mut guard = Guard::<B>::for_reading_with(connection, &settings).await?;

    let start = match &sweep.position {
        Some((start, _)) => *start,
        None => database.clock.read::<S, B>(guard.connection()).await?.millis(),
    };
    let key = mapping::leaves(key_column(&S::layout().tables[view.table]));
    let order: String = key.iter().flat_map(|column| [", t.\"", column.name, "\""]).collect();
    let mut sql = Statement::new(B::DIALECT);
    sql.push("SELECT CAST(t.selvedge_due AS text)");
    for column in key {
        select_cell(&mut sql, column);
    }
    sql.push(" FROM ").name(view.name).push(" t WHERE t.selvedge_due <= ").integer(start);
    if let Some((_, last)) = &sweep.position {
        let due = instant(last);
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
