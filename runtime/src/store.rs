//! The trait of all generated stores, for code that works with any system.

use crate::query::layout::QueryLayout;
use crate::query::subquery::Subquery;
use crate::query::{Page, PageRequest};
use crate::wire::{Decode, WireError};
use crate::{Timer, Timestamp};
use alloc::vec::Vec;
use core::any::Any;
use core::fmt::Debug;
use core::hash::Hash;
use serde_core::Serialize;
use serde_json::Value;

/// The rows of a system and the dispatcher for its commands. `lifecycle!` implements it.
///
/// A store is a plain value. Two stores are equal if they contain the same rows, whatever commands they have executed.
pub trait Store: Clone + Default + Eq + Hash + Debug + Send + Sync {
    /// The enum of the system's commands.
    type Command: Decode + Serialize + Clone + Debug + Send + Sync;
    /// The result of a command: its outcome, with the event or the error.
    type Reply: Serialize + Clone + Eq + Hash + Debug + Send + Sync;

    /// The declared name of the system.
    const SYSTEM: &'static str;

    /// Executes a command. The reply has exactly one declared outcome. When this returns, all views are up to date,
    /// except those that [lag](Store::LAGS).
    ///
    /// # Panics
    /// If the store [reads the clock](Store::READS_CLOCK) and has never been given an instant.
    fn execute(&mut self, command: Self::Command) -> Self::Reply;

    /// True if a command or a view reads `now`. [`execute`](Store::execute) and [`views`](Store::views) then use the
    /// latest instant that the store has been given.
    const READS_CLOCK: bool = false;

    /// Moves the clock of the store forward. An earlier instant than before changes nothing, so time never runs
    /// backwards.
    fn advance_clock(&mut self, now: Timestamp) {
        let _ = now;
    }

    /// Sets the clock, also to an earlier instant. The model checker visits instants in any order.
    #[doc(hidden)]
    fn set_clock(&mut self, _: Timestamp) {}

    /// [Advances the clock](Store::advance_clock), and executes a command.
    fn execute_at(&mut self, command: Self::Command, now: Timestamp) -> Self::Reply {
        self.advance_clock(now);
        self.execute(command)
    }

    /// Returns the timers of all rows, the earliest first. They are computed from the rows, so this reads all of them.
    fn timers(&self) -> Vec<Timer<Self::Command>> {
        Vec::new()
    }

    /// Returns the earliest timer.
    fn next_due(&self) -> Option<Timer<Self::Command>> {
        self.timers().into_iter().next()
    }

    /// Executes the commands that are due at an instant, the earliest first. Each is executed once, even if it is due
    /// again at once, and answers `not_due` if an earlier one has cancelled it.
    fn execute_due(&mut self, now: Timestamp) -> Vec<Self::Reply> {
        let due = self.timers().into_iter().take_while(|timer| timer.at <= now);
        due.map(|timer| self.execute_at(timer.command, now)).collect()
    }

    /// Returns the commands that come from an event, given as JSON, in declared order. Executing them delivers it.
    ///
    /// # Errors
    /// If some command of the system has a `from`, and the value is none of its events.
    fn commands_from(event: &Value) -> Result<Vec<Self::Command>, WireError> {
        let _ = event;
        Ok(Vec::new())
    }

    /// Returns the commands that come from the events of a reply, in the order of the events.
    fn commands_after(reply: &Self::Reply) -> Vec<Self::Command> {
        let _ = reply;
        Vec::new()
    }

    /// Returns the name of the event after the `from` of a command.
    fn source_event(command: &Self::Command) -> Option<&'static str> {
        let _ = command;
        None
    }

    /// Decodes a command that a client has sent.
    ///
    /// # Errors
    /// If the text is no command, or one with `from`: a check assumes that only its event sends such a command.
    fn decode_from_client(text: &str) -> Result<Self::Command, WireError> {
        let command = crate::wire::from_str(text)?;
        match Self::source_event(&command) {
            None => Ok(command),
            Some(event) => Err(WireError::new(alloc::format!("only the event `{event}` sends this command"))),
        }
    }

    /// Returns all rows as JSON, each with the name of its entity. They are sorted by entity in declared order, then by
    /// key.
    fn rows(&self) -> Vec<(&'static str, Value)>;

    /// Returns all views in declared order, each with its rows as JSON. Parameters and tenants select nothing here.
    fn views(&self) -> Vec<(&'static str, Vec<Value>)>;

    /// The views that are read in pages, in declared order.
    #[doc(hidden)]
    const QUERIES: &'static [QueryLayout] = &[];

    /// The `some` and `all` of those views, for a database. A store that wraps another passes both constants on.
    const SUBQUERIES: &'static [Subquery] = &[];

    /// Returns a page of a view, with its rows as JSON.
    fn read_page(&self, request: &PageRequest) -> Page<Value> {
        request.select(Vec::new())
    }

    /// True if views declared `eventual` can lag behind the rows until [`project`](Store::project) updates them. The
    /// views of a generated store never lag.
    const LAGS: bool = false;

    /// Updates the `eventual` view of this name by one step. Returns `false` if the view was up to date already.
    fn project(&mut self, view: &str) -> bool {
        let _ = view;
        false
    }

    /// Inserts a row of the named entity from JSON. It replaces a row with the same key.
    ///
    /// This is loading, not a command: it tests the rules about this row alone, but none about several rows.
    ///
    /// # Errors
    /// If the row breaks such a rule, and as [`load_unchecked`](Store::load_unchecked).
    fn load(&mut self, entity: &str, row: &Value) -> Result<(), WireError>;

    /// Does the same as [`load`](Store::load), but tests no declared rule. Databases and the model checker call it, so
    /// a store that wraps another passes it on.
    ///
    /// # Errors
    /// If no entity has the name, if the value does not have the form of its rows, or if the row lacks something that
    /// the declaration proves for every row in its state.
    fn load_unchecked(&mut self, entity: &str, row: &Value) -> Result<(), WireError> {
        self.load(entity, row)
    }

    /// Shows the model checker every row and every row of a view. Returns `false` if the store does not support that.
    #[doc(hidden)]
    fn visit_typed(&self, _: &mut impl RowVisitor) -> bool {
        false
    }

    /// Inserts a copy of a row that [`visit_typed`](Store::visit_typed) has shown. Returns `false` for any other value.
    #[doc(hidden)]
    fn insert_typed(&mut self, _: &dyn Any) -> bool {
        false
    }
}

/// A generated row of an entity or a view.
pub trait TypedRow: Any + Clone + Eq + Hash + Debug + Serialize + Send + Sync {}

impl<R: Any + Clone + Eq + Hash + Debug + Serialize + Send + Sync> TypedRow for R {}

/// A reader of generated rows that needs no JSON.
pub trait RowVisitor {
    /// Reads a row of the entity or view with this name.
    fn visit<R: TypedRow>(&mut self, owner: &'static str, row: &R);
}
