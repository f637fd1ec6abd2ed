//! The instant that commands read as `now`.
//!
//! It stands still while the clock is slightly behind an earlier reading. After a larger step back it follows the clock:
//! a process that stayed ahead would fire the timers of all others early, and its own pauses would not end.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells, fetch};
use crate::read::Query;
use selvedge::Timestamp;
use selvedge::storage::Persistent;
use std::fmt;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

/// The tag of a row with the milliseconds of the server's clock.
pub(crate) const CLOCK: &str = "clock";

/// The longest step back, in milliseconds, that a process waits out. A leap second is shorter.
const LONGEST_STEP: i64 = 2000;

/// A longer step back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Jump {
    pub(crate) noticed: Instant,
    millis: i64,
}

impl fmt::Display for Jump {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the clock has jumped back by {} s: if it was ahead, timers have fired early", self.millis / 1000)
    }
}

/// The latest reading before a query. Compared with later ones, an answer that was slow would look like a jump.
#[derive(Clone, Copy)]
pub(crate) struct Asked(i64);

type ReadClock = dyn Fn() -> Timestamp + Send + Sync;

/// The clock of the `PostgreSQL` server, which all processes share, or that of the process for `SQLite`.
pub(crate) struct Clock {
    /// A clock that replaces those. Its readings never go back.
    given: Option<Box<ReadClock>>,
    /// The latest reading, in milliseconds.
    latest: AtomicI64,
    last_jump: Mutex<Option<Jump>>,
}

impl fmt::Debug for Clock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Clock").field("latest", &self.latest).finish_non_exhaustive()
    }
}

impl Clock {
    pub(crate) fn new(given: Option<Box<ReadClock>>) -> Self {
        Self { given, latest: AtomicI64::new(i64::MIN), last_jump: Mutex::default() }
    }

    /// Adds the server's clock to a query, if that is the one to read.
    pub(crate) fn ask(&self, query: &mut Query) -> Asked {
        if self.given.is_none() && query.statement.dialect == Dialect::Postgres {
            query.clock();
        }
        Asked(self.latest.load(Ordering::Relaxed))
    }

    /// Reads the clock, and removes the answer to [`ask`](Self::ask) from the rows.
    pub(crate) fn take(&self, Asked(earlier): Asked, rows: &mut Vec<Cells>) -> Timestamp {
        let answer = rows.iter().rposition(|cells| cells[0].as_deref() == Some(CLOCK)).map(|index| rows.remove(index));
        let millis = match (answer, &self.given) {
            (Some(cells), _) => {
                cells[1].as_deref().and_then(|it| it.parse().ok()).expect("the query selects an integer")
            }
            (None, Some(read)) => rounded_down(read()),
            (None, None) => Timestamp::now().millis(),
        };

        let step = earlier.saturating_sub(millis);
        if step <= LONGEST_STEP || self.given.is_some() {
            self.latest.fetch_max(millis, Ordering::Relaxed);
            return Timestamp::from_millis(earlier.max(millis));
        }

        // Of the calls that notice it at once, one reports it.
        if self.latest.compare_exchange(earlier, millis, Ordering::Relaxed, Ordering::Relaxed).is_ok() {
            let jump = Jump { noticed: Instant::now(), millis: step };
            tracing::error!("{jump}");
            *self.last_jump.lock().unwrap_or_else(PoisonError::into_inner) = Some(jump);
        }
        Timestamp::from_millis(millis)
    }

    pub(crate) fn last_jump(&self) -> Option<Jump> {
        *self.last_jump.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Reads the clock, with a statement of its own if that needs one.
    pub(crate) async fn read<S: Persistent, B: Backend>(
        &self,
        connection: &mut B::Connection,
    ) -> sqlx::Result<Timestamp> {
        let mut query = Query::new(B::DIALECT, S::layout());
        let asked = self.ask(&mut query);
        let is_local = query.statement.text.is_empty();
        Ok(self.take(asked, &mut if is_local { Vec::new() } else { fetch::<B>(connection, query.statement).await? }))
    }
}

fn rounded_down(instant: Timestamp) -> i64 {
    instant.millis() - i64::from(Timestamp::from_millis(instant.millis()) > instant)
}
