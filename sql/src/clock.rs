//! The instant that commands read as `now`.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells, fetch};
use crate::read::Query;
use selvedge::Timestamp;
use selvedge::storage::Persistent;
use std::fmt;
use std::sync::atomic::{AtomicI64, Ordering};

/// The tag of a row with the milliseconds of the server's clock.
pub(crate) const CLOCK: &str = "clock";

type ReadClock = dyn Fn() -> Timestamp + Send + Sync;

/// The clock of the `PostgreSQL` server, which all processes share, or that of the process for `SQLite`.
pub(crate) struct Clock {
    /// A clock that replaces those.
    given: Option<Box<ReadClock>>,
    /// The latest reading, in milliseconds.
    latest: AtomicI64,
}

impl fmt::Debug for Clock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Clock").field("latest", &self.latest).finish_non_exhaustive()
    }
}

impl Clock {
    pub(crate) fn new(given: Option<Box<ReadClock>>) -> Self {
        Self { given, latest: AtomicI64::new(i64::MIN) }
    }

    /// Adds the server's clock to a query, if that is the one to read.
    pub(crate) fn ask(&self, query: &mut Query) {
        if self.given.is_none() && query.statement.dialect == Dialect::Postgres {
            query.clock();
        }
    }

    /// Reads the clock, and removes the answer to [`ask`](Self::ask) from the rows. The reading never goes back.
    pub(crate) fn take(&self, rows: &mut Vec<Cells>) -> Timestamp {
        let answer = rows.iter().rposition(|cells| cells[0].as_deref() == Some(CLOCK)).map(|index| rows.remove(index));
        let millis = match (answer, &self.given) {
            (Some(cells), _) => {
                cells[1].as_deref().and_then(|it| it.parse().ok()).expect("the query selects an integer")
            }
            (None, Some(read)) => rounded_down(read()),
            (None, None) => Timestamp::now().millis(),
        };
        Timestamp::from_millis(self.latest.fetch_max(millis, Ordering::Relaxed).max(millis))
    }

    /// Reads the clock, with a statement of its own if that needs one.
    pub(crate) async fn read<S: Persistent, B: Backend>(
        &self,
        connection: &mut B::Connection,
    ) -> sqlx::Result<Timestamp> {
        let mut query = Query::new(B::DIALECT, S::layout());
        self.ask(&mut query);
        let is_local = query.statement.text.is_empty();
        Ok(self.take(&mut if is_local { Vec::new() } else { fetch::<B>(connection, query.statement).await? }))
    }
}

fn rounded_down(instant: Timestamp) -> i64 {
    instant.millis() - i64::from(Timestamp::from_millis(instant.millis()) > instant)
}
