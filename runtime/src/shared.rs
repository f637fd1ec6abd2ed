//! A store that several threads share.

use crate::{Store, Timestamp};
use alloc::vec::Vec;
#[cfg(test)]
use shuttle::sync::RwLock;
use std::sync::PoisonError;
#[cfg(not(test))]
use std::sync::RwLock;

/// A store behind a reader-writer lock.
///
/// A read that starts after [`execute`](Self::execute) has returned, on any thread, sees the effect of the command.
///
/// A panic does not block the store for other threads: the lock ignores poisoning. This is sound because
/// [`read`](Self::read) cannot change the store, and `execute` changes rows only after all code that could panic.
#[derive(Debug, Default)]
pub struct Shared<S>(RwLock<S>);

impl<S: Store> Shared<S> {
    /// Wraps a store.
    pub fn new(store: S) -> Self {
        Self(RwLock::new(store))
    }

    /// Executes a command. Commands of different threads run one after another.
    ///
    /// If the declaration reads `now`, a call does not build: use [`execute_at`](Self::execute_at).
    pub fn execute(&self, command: S::Command) -> S::Reply {
        const { assert!(!S::READS_CLOCK, "this declaration reads `now`: call `execute_at`") };
        self.0.write().unwrap_or_else(PoisonError::into_inner).execute(command)
    }

    /// Executes a command at an instant, or at that of an earlier command if that is later.
    pub fn execute_at(&self, command: S::Command, now: Timestamp) -> S::Reply {
        self.0.write().unwrap_or_else(PoisonError::into_inner).execute_at(command, now)
    }

    /// Executes the commands that are due, as [`Store::execute_due`] does.
    pub fn execute_due(&self, now: Timestamp) -> Vec<S::Reply> {
        self.0.write().unwrap_or_else(PoisonError::into_inner).execute_due(now)
    }

    /// Reads the store. Commands wait until the closure returns.
    ///
    /// Calling [`execute`](Self::execute) inside `read` deadlocks. A nested `read` can deadlock too, if another thread
    /// is waiting to execute.
    pub fn read<T>(&self, read: impl FnOnce(&S) -> T) -> T {
        read(&self.0.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Unwraps the store.
    pub fn into_inner(self) -> S {
        self.0.into_inner().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests;
