//! Finds a message that kills its worker, for example by a crash or by lack of memory.
//!
//! A worker that dies stores nothing, so the next one concludes from the lease that has ended. All its messages become
//! *suspects*, and a suspect gets a batch of its own. A death during that batch thus counts against one message only.
//! Such batches take turns with those of other messages, because a lease can leave a thousand suspects.
//!
//! The entry of the row's backlog records this: its `cause` tells the number of deaths, and the suspects are the messages
//! up to its `seq`.

use super::list;
use super::queue::{Queue, Waiting};
use crate::Error;
use crate::backend::{Backend, Cells, integer};
use std::collections::BTreeMap;

/// The causes after one, two and three deaths. They are stored, so they never change.
const CAUSES: [&str; 3] = [
    "its worker has died",
    "two workers have died, the second while it sent only this message",
    "three workers have died, the last two while they sent only this message",
];

/// The suspects that a claim may take.
#[derive(Clone, Copy)]
pub(super) enum Suspects {
    None,
    /// Most of these were only in the wrong batch. One more death sets none of them aside, so a process can send
    /// several at once.
    OfOneDeath,
    All,
}

/// An entry of `selvedge_backlogs`.
pub(crate) struct Backlog {
    pub(super) row: i64,
    seq: i64,
    attempts: u32,
    deaths: usize,
}

impl Backlog {
    /// The columns that [`new`](Self::new) takes, of the backlogs `b`.
    pub(super) const COLUMNS: &str = "CAST(b.id AS text), CAST(b.seq AS text), CAST(b.attempts AS text), b.cause";

    pub(super) fn new(cells: &Cells) -> Self {
        Self {
            row: integer(cells, 0),
            seq: integer(cells, 1),
            attempts: integer(cells, 2).try_into().unwrap_or_default(),
            deaths: CAUSES.iter().position(|cause| cells[3].as_deref() == Some(cause)).map_or(0, |index| index + 1),
        }
    }

    /// The condition on the backlogs `b` that leaves out the suspects that a claim does not take.
    pub(super) fn is_within(suspects: Suspects) -> String {
        let excluded = match suspects {
            Suspects::None => &CAUSES[..],
            Suspects::OfOneDeath => &CAUSES[1..],
            Suspects::All => return "TRUE".to_owned(),
        };
        format!("coalesce(b.cause, '') NOT IN ('{}')", excluded.join("', '"))
    }

    /// The condition on the backlogs `b` whose message has failed or is a suspect.
    pub(crate) fn has_failed() -> String {
        format!("(b.attempts > 0 OR NOT {})", Self::is_within(Suspects::None))
    }

    /// The number of times that a message of this row has failed.
    pub(super) fn attempts_of(&self, seq: i64) -> u32 {
        if seq == self.seq { self.attempts } else { 0 }
    }

    pub(super) fn suspects(&self, seq: i64) -> bool {
        self.deaths > 0 && seq <= self.seq
    }

    /// The reason not to send a message again, if it has killed enough workers.
    pub(super) fn deadly_cause(&self, seq: i64) -> Option<&'static str> {
        (self.suspects(seq) && self.deaths == CAUSES.len()).then(|| CAUSES[self.deaths - 1])
    }
}

impl<B: Backend> Queue<'_, B> {
    /// Makes suspects of the messages of a lease that has ended. Those of each row are its earliest, in order.
    pub(super) async fn count_death(&mut self, messages: &[Waiting]) -> Result<(), Error> {
        if messages.is_empty() {
            return Ok(());
        }
        tracing::warn!(
            messages = messages.len(),
            "a worker has died or outlasted its lease: its messages are sent singly"
        );
        self.hold_back(messages).await?;

        // The first and the last message of each row.
        let mut ranges = BTreeMap::new();
        for message in messages {
            ranges.entry(message.row).or_insert((message.seq, message.seq)).1 = message.seq;
        }

        let select =
            format!("SELECT {} FROM selvedge_backlogs b WHERE b.id IN ({})", Backlog::COLUMNS, list(ranges.keys()));
        let backlogs = self.run(select).await?;
        let updates = backlogs.iter().map(Backlog::new).map(|backlog| {
            let (first, last) = ranges[&backlog.row];
            let was_alone = messages.len() == 1 && backlog.suspects(first);
            let cause = CAUSES[if was_alone { backlog.deaths.min(CAUSES.len() - 1) } else { 0 }];

            // An entry counts the attempts of its `seq`, so a message that has failed stays the only suspect of its row.
            let attempts = backlog.attempts_of(first);
            let seq = if attempts > 0 { first } else { last };
            format!(
                "UPDATE selvedge_backlogs SET seq = {seq}, attempts = {attempts}, cause = '{cause}' WHERE id = {}; ",
                backlog.row
            )
        });
        self.run(updates.collect()).await.map(drop)
    }
}
