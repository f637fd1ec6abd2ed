//! The SQL store as a [`Store`], so that the model checker explores it like any other.

use crate::Error;
use crate::attempt::{History, Request};
use crate::backend::driver::{Dialect, Driver};
use crate::clock::Clock;
use crate::read::all_rows;
use crate::reply::events;
use crate::transaction::Owner;
use crate::write::Writes;
use crate::write_faults::WriteFaults;
use selvedge::__private::time;
use selvedge::__private::{QueryLayout, Subquery};
use selvedge::query::{Page, PageRequest};
use selvedge::storage::Persistent;
use selvedge::wire::{self, Decode, WireError};
use selvedge::{Store, Timer, Timestamp};
use serde_json::Value;
use sqlx::{Connection, Sqlite, SqliteConnection};
use std::any::TypeId;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::Hash;

/// A unit struct that names a generated store and its schema.
pub trait Schema: Clone + Default + Eq + Hash + Debug + 'static {
    /// The generated store.
    type Store: Persistent<Reply: Decode>;

    /// The output of `selvedge export sql --dialect sqlite`.
    fn sqlite() -> String;
}

/// A store for tests that executes each command on `SQLite` in memory.
///
/// The checker needs worlds as values. So a step fills the empty tables with the world, runs the command as
/// [`Database::run_in`](crate::Database::run_in) does, reads all tables, and rolls back. The pages of
/// a view come from its SQL query, as in [`Database::page`](crate::Database::page). It panics if the database
/// refuses something or the outbox lacks an event; the checker reports that with a path.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct InSqlite<T: Schema>(T::Store, time::Clock);

thread_local! {
    static CONNECTIONS: RefCell<BTreeMap<TypeId, SqliteConnection>> = RefCell::default();
}

impl<T: Schema> InSqlite<T> {
    async fn connect() -> Result<SqliteConnection, Error> {
        if let Some(connection) = CONNECTIONS.with_borrow_mut(|all| all.remove(&TypeId::of::<T>())) {
            return Ok(connection);
        }
        let mut connection = SqliteConnection::connect("sqlite::memory:").await?;
        Sqlite::fetch(&mut connection, T::sqlite(), Vec::new()).await?;
        Ok(connection)
    }

    /// Inserts the rows of the world.
    async fn fill(&self, connection: &mut SqliteConnection) -> Result<(), Error> {
        let mut writes = Writes::at(Dialect::Sqlite, None);
        for (entity, row) in self.0.rows() {
            let table = T::Store::LAYOUT.tables.iter().find(|table| table.entity == entity);
            writes.insert(table.expect("every entity has a table"), &row)?;
        }
        writes.execute::<Sqlite>(connection, &[]).await?;
        Ok(())
    }

    async fn page(&self, request: &PageRequest) -> Result<Page<Value>, Error> {
        let mut connection = Self::connect().await?;
        let mut transaction = connection.begin().await?;
        self.fill(&mut transaction).await?;
        let page = crate::pages::read::<T::Store, Sqlite>(&mut transaction, request).await?;
        drop(transaction);
        CONNECTIONS.with_borrow_mut(|all| all.insert(TypeId::of::<T>(), connection));
        Ok(page)
    }

    async fn step(&mut self, command: <Self as Store>::Command) -> Result<<Self as Store>::Reply, Error> {
        let mut connection = Self::connect().await?;
        let mut transaction = connection.begin().await?;
        self.fill(&mut transaction).await?;

        let now = if Self::READS_CLOCK { self.1.read() } else { Timestamp::from_millis(0) };
        let clock = &Clock::new(Some(Box::new(move || now)));
        let request = Request::<T::Store> {
            has_history_index: false,
            faults: &WriteFaults::default(),
            command,
            clock,
            is_timer: false,
            timeout: None,
            lock_wait: None,
            keys: Self::SYSTEM,
            key: None,
            alias: None,
            history: History::Off,
            file: None,
            owner: Owner::Caller,
            reads_back: false,
        };
        let reply = request.execute::<Sqlite>(&mut transaction).await?.reply;

        self.0 = all_rows::<T::Store, Sqlite>(&mut transaction).await?;
        self.0.set_clock(now);

        let outbox: Vec<String> =
            sqlx::query_scalar("SELECT event FROM selvedge_outbox ORDER BY seq").fetch_all(&mut *transaction).await?;
        let encoded = wire::to_value(&reply).unwrap_or_default();
        let events: Vec<String> = events(&encoded).map(|(_, event)| event.to_string()).collect();
        assert_eq!(outbox, events, "the outbox differs from the reply");

        drop(transaction);
        CONNECTIONS.with_borrow_mut(|all| all.insert(TypeId::of::<T>(), connection));
        Ok(reply)
    }
}

impl<T: Schema> Store for InSqlite<T> {
    type Command = <T::Store as Store>::Command;
    type Reply = <T::Store as Store>::Reply;

    const SYSTEM: &'static str = T::Store::SYSTEM;

    fn execute(&mut self, command: Self::Command) -> Self::Reply {
        crate::block::block_on(self.step(command)).unwrap_or_else(|error| panic!("{error}"))
    }

    const READS_CLOCK: bool = T::Store::READS_CLOCK;

    fn advance_clock(&mut self, now: Timestamp) {
        self.0.set_clock(self.1.advance(now));
    }

    fn set_clock(&mut self, now: Timestamp) {
        self.1 = time::Clock::UNSET;
        self.advance_clock(now);
    }

    fn timers(&self) -> Vec<Timer<Self::Command>> {
        self.0.timers()
    }

    fn commands_from(event: &Value) -> Result<Vec<Self::Command>, WireError> {
        T::Store::commands_from(event)
    }

    fn commands_after(reply: &Self::Reply) -> Vec<Self::Command> {
        T::Store::commands_after(reply)
    }

    fn source_event(command: &Self::Command) -> Option<&'static str> {
        T::Store::source_event(command)
    }

    fn rows(&self) -> Vec<(&'static str, Value)> {
        self.0.rows()
    }

    fn views(&self) -> Vec<(&'static str, Vec<Value>)> {
        self.0.views()
    }

    const QUERIES: &'static [QueryLayout] = T::Store::QUERIES;
    const SUBQUERIES: &'static [Subquery] = T::Store::SUBQUERIES;

    fn read_page(&self, request: &PageRequest) -> Page<Value> {
        crate::block::block_on(self.page(request)).unwrap_or_else(|error| panic!("{error}"))
    }

    fn load(&mut self, entity: &str, row: &Value) -> Result<(), WireError> {
        self.0.load(entity, row)
    }

    fn load_unchecked(&mut self, entity: &str, row: &Value) -> Result<(), WireError> {
        self.0.load_unchecked(entity, row)
    }
}
