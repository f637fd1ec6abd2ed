//! The transactions around a batch: one takes a lease on its messages, and others store what became of them.

use super::batch::{Batch, RowBatch, Stage};
use super::deaths::{Backlog, Suspects};
use super::policy::Policy;
use super::queue::{Queue, Waiting};
use super::{StoredMessage, illegal, is_one_of, list};
use crate::Error;
use crate::backend::{Backend, integer};
use crate::pause::millis;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, RandomState};

/// The number of fresh messages that a claim looks at.
pub(super) const WINDOW: usize = 1024;
/// The greatest number of backlogs in a batch.
const MAX_BACKLOGS: usize = 64;
/// The milliseconds for which a backlog pauses if one of its messages is locked.
const LOCKED_PAUSE: i64 = 1000;
/// The greatest number of characters in a stored cause.
const MAX_CAUSE_CHARS: usize = 2000;
const COUNT_FAILURE: &str = "UPDATE selvedge_backlogs SET seq = CAST($2 AS bigint), attempts = CAST($3 AS bigint), \
    due = CAST($4 AS bigint), cause = $5 WHERE id = CAST($1 AS bigint)";

/// The rows of a batch that one transaction settles.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    /// Those without a running send. The others keep the lease.
    Idle,
    /// All that are still in the lease.
    Whole,
}

impl Part {
    pub(super) fn has(self, row: &RowBatch) -> bool {
        match row.stage {
            Stage::Untried | Stage::Tried => true,
            Stage::Sending => self == Self::Whole,
            Stage::Released => false,
        }
    }
}

/// The part of a batch that comes from backlogs.
#[derive(Default)]
struct FromBacklogs {
    rows: Vec<RowBatch>,
    is_any_due: bool,
    /// True if the rows have just one message, which is a suspect and so must stay alone.
    is_suspect: bool,
}

/// A message that a claim has read.
struct Candidate {
    message: StoredMessage,
    backlog: i64,
    is_locked: bool,
}

impl<B: Backend> Queue<'_, B> {
    /// Takes a lease on up to `size` fresh messages, and as many from backlogs that are due. Returns `None` if there was
    /// nothing to do. The batch is empty if the claim has only moved messages to backlogs, or removed empty ones.
    pub(super) async fn claim(&mut self, size: usize, until: i64, suspects: Suspects) -> Result<Option<Batch>, Error> {
        let leased = self.leased().await?;
        let FromBacklogs { rows: backlogs, is_any_due, is_suspect } = self.due_backlogs(size, until, suspects).await?;
        let (fresh, is_any_fresh) = if is_suspect { (Vec::new(), false) } else { self.fresh(size, &leased).await? };
        let id = RandomState::new().hash_one(until).cast_signed();
        if !(backlogs.is_empty() && fresh.is_empty()) {
            let messages = lease_list(backlogs.iter().chain(&fresh));
            let insert = format!(
                "INSERT INTO selvedge_leases (id, system, until, messages) VALUES ({id}, '{}', {until}, '{messages}')",
                self.system
            );
            self.run(insert).await?;
        }
        // The kinds alternate, and either can be first, so that slow sends of one do not use up every slice.
        let kinds = if id < 0 { [backlogs, fresh] } else { [fresh, backlogs] };
        let mut rows: Vec<_> = kinds.into_iter().flat_map(|kind| kind.into_iter().enumerate()).collect();
        rows.sort_by_key(|(place, _)| *place);
        let rows = rows.into_iter().map(|(_, row)| row).collect();
        Ok((is_any_due || is_any_fresh).then_some(Batch { lease: id, until, rows, is_suspect }))
    }

    /// Removes the leases that have ended. Returns the messages of the others, each with the end of its lease.
    async fn leased(&mut self) -> Result<Vec<Waiting>, Error> {
        let Self { system, now, .. } = *self;
        let script = format!(
            "DELETE FROM selvedge_leases WHERE system = '{system}' AND until <= {now}
             RETURNING CAST(until AS text), messages;
             SELECT CAST(until AS text), messages FROM selvedge_leases WHERE system = '{system}'"
        );
        let mut leased = Vec::new();
        for cells in self.run(script).await? {
            let due = integer(&cells, 0);
            // Without its list, a lease causes repeats at worst.
            let pairs: Vec<(i64, i64)> =
                serde_json::from_str(cells[1].as_deref().unwrap_or_default()).unwrap_or_default();
            let messages: Vec<_> = pairs.into_iter().map(|(seq, row)| Waiting { seq, row, due }).collect();

            if due <= now {
                self.count_death(&messages).await?;
            } else {
                leased.extend(messages);
            }
        }
        Ok(leased)
    }

    /// Takes the first messages of the backlogs that are due, or one suspect among them. Removes those that are empty.
    async fn due_backlogs(&mut self, size: usize, until: i64, suspects: Suspects) -> Result<FromBacklogs, Error> {
        let Self { system, now, .. } = *self;
        let filter = Backlog::is_within(suspects);
        let select = format!(
            "SELECT {} FROM selvedge_backlogs b WHERE system = '{system}' AND due <= {now} AND {filter}
             ORDER BY b.due, b.seq LIMIT {}",
            Backlog::COLUMNS,
            size.min(MAX_BACKLOGS)
        );
        let entries: Vec<_> = self.run(select).await?.iter().map(Backlog::new).collect();
        if entries.is_empty() {
            return Ok(FromBacklogs::default());
        }

        let share = size / entries.len();
        let selects: Vec<_> = entries.iter().map(|it| self.select_candidates(it.row, "", share)).collect();
        let mut found = self.candidates(selects.join("; ")).await?.into_iter().peekable();

        let mut taken = FromBacklogs { is_any_due: true, ..FromBacklogs::default() };
        let mut empty = Vec::new();
        let mut postponed = Vec::new();
        for entry in &entries {
            let own: Vec<_> = std::iter::from_fn(|| found.next_if(|it| it.backlog == entry.row)).collect();
            let Some(first) = own.first().map(|it| it.message.seq) else {
                empty.push(entry.row);
                continue;
            };
            if own.iter().any(|it| it.is_locked) {
                postponed.push(entry.row);
                continue;
            }

            let messages = own.into_iter().map(|it| it.message).collect();
            let mut row = RowBatch::new(entry.row, messages, entry.attempts_of(first));
            if entry.suspects(first) {
                row.messages.truncate(1);
                // A deadly message fails without being sent, and so is set aside and reported like any other.
                row.error = entry.deadly_cause(first).map(|cause| illegal(first, &cause));
                taken.rows = vec![row];
                taken.is_suspect = true;
                break;
            }
            taken.rows.push(row);
        }

        if !empty.is_empty() {
            self.run(format!("DELETE FROM selvedge_backlogs WHERE id IN ({})", list(&empty))).await?;
        }
        self.set_due(&postponed, now + LOCKED_PAUSE).await?;
        self.set_due(&taken.rows.iter().map(|it| it.row).collect::<Vec<_>>(), until).await?;
        Ok(taken)
    }

    /// Takes the oldest fresh messages, and holds back those whose row has a backlog or is in a lease. It passes over
    /// each row that has a locked message. The flag is true if there were any others.
    async fn fresh(&mut self, size: usize, leased: &[Waiting]) -> Result<(Vec<RowBatch>, bool), Error> {
        let mut filter = String::new();
        if !leased.is_empty() {
            filter = format!("AND NOT {}", is_one_of(B::DIALECT, leased.iter().map(|it| it.seq)));
        }
        let mut window = self.candidates(self.select_candidates(0, &filter, WINDOW)).await?;
        let mut met: BTreeSet<_> = window.iter().map(|it| it.message.row).collect();
        // The leased messages of a row are its earliest, so they enter its backlog too.
        let mut waiting: Vec<_> = leased.iter().copied().filter(|it| met.contains(&it.row)).collect();

        let mut passed = self.with_locks(&waiting).await?;
        passed.extend(window.iter().filter(|it| it.is_locked).map(|it| it.message.row));
        window.retain(|it| !passed.contains(&it.message.row));
        waiting.retain(|it| !passed.contains(&it.row));
        met.retain(|row| !passed.contains(row));
        if window.is_empty() {
            return Ok((Vec::new(), false));
        }

        let mut blocked = self.with_backlogs(&met).await?;
        blocked.extend(waiting.iter().map(|it| it.row));
        let mut rows: Vec<RowBatch> = Vec::new();
        let mut places = BTreeMap::new();
        let mut room = size;
        for Candidate { message, .. } in window {
            let row = message.row;
            if blocked.contains(&row) {
                waiting.push(Waiting { seq: message.seq, row, due: self.now });
            } else if room > 0 {
                room -= 1;
                let place = *places.entry(row).or_insert(rows.len());
                if place == rows.len() {
                    rows.push(RowBatch::new(row, Vec::with_capacity(1), 0));
                }
                rows[place].messages.push(message);
            }
        }
        self.hold_back(&waiting).await?;
        Ok((rows, true))
    }

    /// The query for the first messages of a backlog, or for the first fresh ones.
    fn select_candidates(&self, backlog: i64, filter: &str, limit: usize) -> String {
        // With `=`, the order would be that of the primary key too, whose scan passes the messages of all backlogs.
        format!(
            "SELECT {}, CAST(o.backlog AS text), CASE WHEN {} THEN 'locked' END FROM selvedge_outbox o
             WHERE o.system = '{}' AND o.backlog BETWEEN {backlog} AND {backlog} {filter}
             ORDER BY o.backlog, o.seq LIMIT {limit}",
            StoredMessage::COLUMNS,
            Self::IS_LOCKED,
            self.system
        )
    }

    /// Runs queries of [`select_candidates`](Self::select_candidates).
    async fn candidates(&mut self, script: String) -> Result<Vec<Candidate>, Error> {
        let found = self.run(script).await?.into_iter().map(|cells| Candidate {
            backlog: integer(&cells, 4),
            is_locked: cells[5].is_some(),
            message: StoredMessage::new(self.system, self.unordered, cells),
        });
        Ok(found.collect())
    }

    /// The rows of those messages that are locked.
    async fn with_locks(&mut self, messages: &[Waiting]) -> Result<BTreeSet<i64>, Error> {
        if messages.is_empty() {
            return Ok(BTreeSet::new());
        }

        let is_meant = is_one_of(B::DIALECT, messages.iter().map(|it| it.seq));
        let select =
            format!("SELECT CAST(o.seq AS text) FROM selvedge_outbox o WHERE {is_meant} AND {}", Self::IS_LOCKED);
        let locked: BTreeSet<_> = self.run(select).await?.iter().map(|cells| integer(cells, 0)).collect();
        Ok(messages.iter().filter(|it| locked.contains(&it.seq)).map(|it| it.row).collect())
    }

    /// Those of the rows that have a backlog.
    async fn with_backlogs(&mut self, rows: &BTreeSet<i64>) -> Result<BTreeSet<i64>, Error> {
        // Usually there is none, and this is much cheaper than the list.
        let any = format!("SELECT 'any' FROM selvedge_backlogs WHERE system = '{}' LIMIT 1", self.system);
        if self.run(any).await?.is_empty() {
            return Ok(BTreeSet::new());
        }
        let select = format!("SELECT CAST(id AS text) FROM selvedge_backlogs WHERE id IN ({})", list(rows));
        Ok(self.run(select).await?.iter().map(|cells| integer(cells, 0)).collect())
    }

    /// Deletes the accepted messages of some rows, ends their lease, and counts their failures. Returns false if the
    /// lease was gone: the other messages then belong to someone else.
    pub(super) async fn settle(&mut self, batch: &Batch, part: Part, policy: &Policy) -> Result<bool, Error> {
        let Self { system, now, .. } = *self;
        let rows = || batch.rows.iter().filter(move |it| part.has(it));

        // A message that was locked during its send stays, and is repeated.
        if rows().any(|it| it.accepted > 0) {
            let accepted = rows().flat_map(|it| &it.messages[..it.accepted]);
            let is_accepted = is_one_of(B::DIALECT, accepted.map(|it| it.seq));
            let delete = format!("DELETE FROM selvedge_outbox AS o WHERE {is_accepted} AND NOT {}", Self::IS_LOCKED);
            self.run(delete).await?;
        }
        let end = match part {
            Part::Whole => "DELETE FROM selvedge_leases".to_owned(),
            Part::Idle => {
                let kept = lease_list(batch.rows.iter().filter(|it| it.stage == Stage::Sending));
                format!("UPDATE selvedge_leases SET messages = '{kept}'")
            }
        };
        let end = format!("{end} WHERE system = '{system}' AND id = {} RETURNING system", batch.lease);
        if self.run(end).await?.is_empty() {
            return Ok(false);
        }

        // A row that is only slow gets a backlog too, so that its many messages do not fill every window.
        let mut waiting = Vec::new();
        for row in rows().filter(|it| it.stage != Stage::Untried) {
            waiting.extend(row.rest().iter().map(|it| Waiting { seq: it.seq, row: row.row, due: batch.until }));
        }
        self.hold_back(&waiting).await?;

        // These include the backlogs that other workers have made for rows of this batch.
        let select = format!(
            "SELECT CAST(id AS text) FROM selvedge_backlogs WHERE system = '{system}' AND due = {}",
            batch.until
        );
        let found: BTreeSet<_> = self.run(select).await?.iter().map(|cells| integer(cells, 0)).collect();
        let mut by_due = BTreeMap::<_, Vec<_>>::new();
        for row in rows().filter(|it| found.contains(&it.row)) {
            let due = match row.postponement {
                Some(pause) => now.saturating_add(millis(pause.min(policy.longest_pause))),
                // Those that have not had their turn come first next time.
                None => now - i64::from(row.stage == Stage::Untried),
            };
            by_due.entry(due).or_default().push(row.row);
        }
        for (due, rows) in by_due {
            self.set_due(&rows, due).await?;
        }

        for row in rows() {
            let Some(error) = &row.error else { continue };
            let attempts = row.attempts();
            let due = policy.pause(attempts, error).map(|pause| now.saturating_add(pause));
            let numbers = [Some(row.row), Some(row.rest()[0].seq), Some(attempts.into()), due];
            let parameters = numbers.map(|number| number.map(|it| it.to_string()));
            let parameters = parameters.into_iter().chain([Some(cause(error))]).collect();
            self.run_with(COUNT_FAILURE.to_owned(), parameters).await?;
        }
        Ok(true)
    }
}

/// The column `messages` of a lease: the number and the row of each, as JSON.
fn lease_list<'b>(rows: impl Iterator<Item = &'b RowBatch>) -> String {
    format!("[{}]", list(rows.flat_map(|row| row.messages.iter().map(|it| format!("[{},{}]", it.seq, row.row)))))
}

/// An error with its sources, as a text that both databases store.
fn cause(error: &Error) -> String {
    let first: &dyn std::error::Error = if let Error::Delivery(error) = error { &**error } else { error };
    let mut text = first.to_string();
    for source in std::iter::successors(first.source(), |error| error.source()).take(7) {
        // Many errors quote their source.
        let words = source.to_string();
        if !text.contains(&words) {
            text += &format!(": {words}");
        }
    }

    text.replace('\0', "\u{fffd}").chars().take(MAX_CAUSE_CHARS).collect()
}
