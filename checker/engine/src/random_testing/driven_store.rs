//! A store behind its wire format, so that the driver is compiled once and not for each system.

use selvedge::query::Page;
use selvedge::wire::{self, WireError};
use selvedge::{Store, Timestamp};
use serde_json::Value;

/// The methods of [`Store`] without its types.
pub trait DrivenStore {
    /// Removes all rows.
    fn clear(&mut self);

    /// Inserts a row, which may break a rule.
    ///
    /// # Errors
    /// If the store refuses it.
    fn load(&mut self, entity: &str, row: &Value) -> Result<(), WireError>;

    /// Executes a command at an instant, and returns the encoded reply.
    ///
    /// # Errors
    /// The outer error is that of decoding the command, the inner one that of encoding the reply.
    fn execute(&mut self, command: &str, now: Timestamp) -> Result<Result<Value, WireError>, WireError>;

    /// Returns all that the store shows at the instant of the last command.
    fn contents(&self) -> StoreContents;

    /// Reads a page of a view.
    ///
    /// # Errors
    /// If the store refuses the request.
    fn page(&self, view: &str, parameters: &Value, limit: usize, cursor: Option<&str>) -> Result<Page<Value>, String>;
}

/// The rows, views and timers of a store, each as a line of text.
#[derive(Debug, Default)]
pub struct StoreContents(Vec<String>);

impl StoreContents {
    /// Reads a store whose clock is set.
    pub fn of<S: Store>(store: &S) -> Self {
        let mut contents = Self::default();
        for (entity, row) in store.rows() {
            contents.add_row(entity, &row);
        }
        for (view, rows) in store.views() {
            rows.iter().for_each(|row| contents.add_view_row(view, row));
        }
        for timer in store.timers() {
            contents.add_timer(timer.at, &wire::to_value(&timer.command).unwrap_or_default());
        }
        contents
    }

    pub(super) fn add_row(&mut self, entity: &str, row: &Value) {
        self.0.push(format!("{entity} {row}"));
    }

    pub(super) fn add_view_row(&mut self, view: &str, row: &Value) {
        self.0.push(format!("view {view} {row}"));
    }

    pub(super) fn add_timer(&mut self, at: Timestamp, command: &Value) {
        self.0.push(format!("timer {at} {command}"));
    }

    pub(super) fn into_sorted_lines(mut self) -> Vec<String> {
        selvedge_spec::sort::sort(&mut self.0);
        self.0
    }
}

/// A store with the function that executes its commands.
#[derive(Debug)]
pub struct ExecutedStore<S, F> {
    /// The store.
    pub store: S,
    /// It gets the instant that the clock of the store shows.
    pub execute: F,
}

impl<S: Store, F: Fn(&mut S, S::Command, Timestamp) -> S::Reply> DrivenStore for ExecutedStore<S, F> {
    fn clear(&mut self) {
        self.store = S::default();
    }

    fn load(&mut self, entity: &str, row: &Value) -> Result<(), WireError> {
        self.store.load_unchecked(entity, row)
    }

    fn execute(&mut self, command: &str, now: Timestamp) -> Result<Result<Value, WireError>, WireError> {
        self.store.advance_clock(now);
        let reply = (self.execute)(&mut self.store, wire::from_str(command)?, now);
        Ok(wire::to_value(&reply))
    }

    fn contents(&self) -> StoreContents {
        StoreContents::of(&self.store)
    }

    fn page(&self, view: &str, parameters: &Value, limit: usize, cursor: Option<&str>) -> Result<Page<Value>, String> {
        crate::subject::pages::read(&self.store, view, parameters, limit, cursor)
    }
}
