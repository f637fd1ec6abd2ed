//! Strict two-phase locking with the advisory locks of `PostgreSQL`. `SQLite` has one writer and needs none of it.
//!
//! | a command | locks | mode |
//! |---|---|---|
//! | always | the system | shared; exclusive while a backfill asks for that |
//! | has an idempotency key | that key, and its alias | exclusive |
//! | reads a row by key, present or not | the key | exclusive if it may change the row, else shared |
//! | reads a set | the table, column and value | exclusive |
//! | changes a row | its key | exclusive |
//! | | each set that some command reads and that contains the row before or after | shared |
//!
//! **Commands are serializable.** Two commands can influence each other only if one changes a row that the other
//! changes, or that a read of the other selects before or after the change. In each such case the table gives them one
//! lock in modes that conflict. A command locks before it reads, and holds all locks at its commit. So the later of the
//! two sees the commit of the earlier, and the order of commits is a serial order.
//!
//! **Commands do not deadlock.** Locks have one order, and a command waits only for a lock that is greater than all
//! that it holds, so waits form no cycle. It only tries any other lock; if that fails, it starts again.
//!
//! Both arguments cover all processes that give a lock the same number, so numbers and modes never change.
//!
//! Row locks could not protect an absent row or a set without a parent row, and `SERIALIZABLE` aborts often under
//! contention.

use crate::backend::driver::Dialect;
use crate::cell::canonical;
use crate::filter::{Filter, reads_of, tested_column};
use selvedge::__private::fnv1a;
use selvedge::storage::{RowChange, Selection, StorageLayout};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// With more locks than this, a command locks the whole system: the server reserves 64 for each transaction.
const MAX_LOCKS: usize = 48;
/// After this many starts, a command locks the whole system, so that it cannot starve.
const MAX_STARTS: usize = 8;

/// The first part of the order of locks. Any order is sound; in this one, commands seldom have to start again.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    System,
    Request,
    /// Rows usually refer to entities that are declared earlier, so later tables come first.
    Key {
        table: Reverse<usize>,
    },
    Set,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Lock {
    rank: Rank,
    number: i64,
}

/// The stronger mode is the greater.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Mode {
    Shared,
    Exclusive,
}

/// The reaction to a lock that another transaction holds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum IfTaken {
    Wait,
    /// The call returns false, and the command starts again.
    Restart,
}

/// The call of an SQL function that takes a lock.
pub(crate) struct LockCall {
    lock: Lock,
    mode: Mode,
    if_taken: IfTaken,
}

impl LockCall {
    pub(crate) fn function(&self) -> &'static str {
        match (self.if_taken, self.mode) {
            (IfTaken::Wait, Mode::Shared) => "pg_advisory_xact_lock_shared",
            (IfTaken::Wait, Mode::Exclusive) => "pg_advisory_xact_lock",
            (IfTaken::Restart, Mode::Shared) => "pg_try_advisory_xact_lock_shared",
            (IfTaken::Restart, Mode::Exclusive) => "pg_try_advisory_xact_lock",
        }
    }

    pub(crate) fn number(&self) -> i64 {
        self.lock.number
    }

    /// Returns true if a lock for writes may be taken by the statement that writes, in any order with the writes.
    ///
    /// That holds for a set: its readers see nothing of the writes before the commit, and the call cannot fail. It does
    /// not hold for a key, whose holder may have the row lock, for which the write would wait out of order.
    pub(crate) fn may_accompany_writes(&self) -> bool {
        self.lock.rank == Rank::Set && self.if_taken == IfTaken::Wait
    }
}

/// The statement that makes the calls from left to right; empty without calls. A column of its result is `f` if a lock
/// was not free.
pub(crate) fn statement(calls: &[LockCall]) -> String {
    let mut text = String::with_capacity(64 * calls.len());
    for call in calls {
        let lead = if text.is_empty() { "SELECT " } else { ", " };
        text.extend([lead, call.function(), "(", itoa::Buffer::new().format(call.number()), ")"]);
    }
    text
}

/// The number of the lock with this name. Two names with one number only add conflicts: these can cost a wait
/// or a deadlock, which the server ends, but they hide none.
pub(crate) fn lock_number(name: &[&str]) -> i64 {
    let bytes = name.iter().flat_map(|part| part.bytes().chain([0]));
    (fnv1a(bytes) >> 1).cast_signed()
}

/// The locks of one command, over all its attempts.
pub(crate) struct Locks {
    dialect: Dialect,
    layout: &'static StorageLayout,
    system: Lock,
    /// The locks that any attempt has needed. A new attempt takes them at once and in order, so it may wait for the one
    /// that stopped the last. Those that it no longer needs only add conflicts.
    wanted: BTreeMap<Lock, Mode>,
    held: BTreeMap<Lock, Mode>,
    starts: usize,
}

impl Locks {
    pub(crate) fn new(
        dialect: Dialect,
        system: &str,
        layout: &'static StorageLayout,
        request: Option<[&str; 2]>,
    ) -> Self {
        let system = Lock { rank: Rank::System, number: lock_number(&["system", system]) };
        let wanted = [(system, Mode::Shared)].into();
        let mut locks = Self { dialect, layout, system, wanted, held: BTreeMap::new(), starts: 0 };
        if let Some([owner, key]) = request {
            locks.want_request(owner, key);
        }
        locks
    }

    pub(crate) fn want_request(&mut self, owner: &str, key: &str) {
        let lock = Lock { rank: Rank::Request, number: lock_number(&["request", owner, key]) };
        self.wanted.insert(lock, Mode::Exclusive);
    }

    /// Starts an attempt. It holds no locks, because the rollback of the last one has freed them.
    pub(crate) fn start(&mut self) {
        self.held.clear();
        self.starts += 1;
    }

    /// Makes the next attempt run alone. Returns true if this one does already.
    pub(crate) fn want_system(&mut self) -> bool {
        self.wanted.insert(self.system, Mode::Exclusive);
        self.held.get(&self.system) == Some(&Mode::Exclusive)
    }

    pub(crate) fn want_reads(&mut self, selections: &[Selection]) {
        for selection in selections {
            let read = selection.read;
            let filter = Filter::of(&self.layout.tables[read.table], selection);
            let mode = match filter {
                // Writers lock the key exclusively, so readers can share it.
                Filter::Key(_) if !read.may_change => Mode::Shared,
                // Writers share the lock of a set, because they need not exclude each other. Only this mode stops them.
                // The lock ignores the states of the read, so it covers more rows than the read selects.
                _ => Mode::Exclusive,
            };
            self.want(read.table, filter, mode);
        }
    }

    pub(crate) fn want_writes(&mut self, changes: &[RowChange]) {
        let layout = self.layout;
        for RowChange { table, key, before, after } in changes {
            // This excludes the readers by key, and other writers that found the row in a set.
            self.want(*table, Filter::Key(key), Mode::Exclusive);
            // A row can leave one set and enter another, so both of its versions count. The layout lists the reads of
            // every command, so no other set can have a reader.
            let mut columns = Vec::new();
            for read in reads_of(layout, *table) {
                // Many commands read by the same column, and so have the same sets.
                let column = tested_column(read);
                if columns.contains(&column) {
                    continue;
                }
                columns.push(column);

                for row in before.iter().chain(after) {
                    if let Some(set @ (Filter::Set(..) | Filter::All)) =
                        Filter::around(&layout.tables[*table], read, row)
                    {
                        self.want(*table, set, Mode::Shared);
                    }
                }
            }
        }
    }

    fn want(&mut self, table: usize, filter: Filter<'_>, mode: Mode) {
        if self.dialect == Dialect::Sqlite {
            return;
        }

        let name = self.layout.tables[table].name;
        // Equal values have one wire format, and so one canonical text, whether they come from an input or a row.
        let (rank, number) = match filter {
            Filter::Key(key) => (Rank::Key { table: Reverse(table) }, lock_number(&["key", name, &canonical(key)])),
            Filter::Set(column, value) => (Rank::Set, lock_number(&["set", name, column.name, &canonical(value)])),
            Filter::All => (Rank::Set, lock_number(&["set", name])),
        };
        let wanted = self.wanted.entry(Lock { rank, number }).or_insert(mode);
        *wanted = mode.max(*wanted);
    }

    /// The calls that take the missing locks, in order. The caller makes them, or ends the attempt.
    pub(crate) fn take_missing(&mut self) -> Vec<LockCall> {
        if self.dialect == Dialect::Sqlite {
            return Vec::new();
        }
        // Every command holds the system at least shared, so holding it exclusively replaces all other locks.
        if self.wanted.len() > MAX_LOCKS || self.starts > MAX_STARTS || self.wanted[&self.system] == Mode::Exclusive {
            self.wanted = [(self.system, Mode::Exclusive)].into();
        }
        let greatest = self.held.keys().next_back();
        let missing = self.wanted.iter().filter(|(lock, mode)| self.held.get(lock) < Some(mode));
        // The calls ascend, so a lock that is greater than those held now is also greater than those of earlier calls.
        // A stronger mode of a held lock is never waited for: two commands that share it would wait for each other.
        let if_taken = |lock| if Some(lock) > greatest { IfTaken::Wait } else { IfTaken::Restart };
        let calls =
            missing.map(|(lock, mode)| LockCall { lock: *lock, mode: *mode, if_taken: if_taken(lock) }).collect();
        self.held.extend(&self.wanted);
        calls
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LAYOUT: &StorageLayout = &StorageLayout { version: "", tables: &[], commands: &[] };

    /// Programs of two releases exclude each other only while these numbers stay.
    #[test]
    fn the_numbers_of_locks_never_change() {
        let mut locks = Locks::new(Dialect::Postgres, "shop", LAYOUT, Some(["shop", "k"]));
        let expected =
            "SELECT pg_advisory_xact_lock_shared(6486829488643582092), pg_advisory_xact_lock(9051598817088111014)";
        assert_eq!([statement(&locks.take_missing()), statement(&locks.take_missing())], [expected, ""]);
    }
}
