//! The states and actions of a model, with the types of the generated code.

use super::steps::JudgedWorld;
use crate::state_graph::{Action, Delivery};
use selvedge::Store;
use std::fmt::{self, Debug};
use std::marker::PhantomData;

/// A store, the commands in flight, and the rules that they or the last step violate.
///
/// As long as no rule is violated, there is one state for each world of a check.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct ModelState<S> {
    pub(super) judged: JudgedWorld,
    store: PhantomData<S>,
}

impl<S: Store + 'static> ModelState<S> {
    pub(super) fn new(judged: JudgedWorld) -> Self {
        Self { judged, store: PhantomData }
    }

    /// Returns the generated store.
    #[must_use]
    pub fn store(&self) -> &S {
        self.judged.world.store.downcast()
    }
}

impl<S> Debug for ModelState<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let JudgedWorld { world, violations } = &self.judged;
        let mut state = f.debug_struct("ModelState");
        state.field("store", &world.store);
        if !world.in_flight.is_empty() {
            state.field("in_flight", &world.in_flight);
        }
        if !violations.is_empty() {
            state.field("violations", violations);
        }
        state.finish()
    }
}

/// A step: it executes a command, issues one for later, or updates a view that lags.
#[derive(Clone)]
pub struct ModelAction<S: Store> {
    pub(super) action: Action,
    pub(super) command: Option<S::Command>,
}

impl<S: Store> ModelAction<S> {
    /// Returns the command that the step executes, at once or after it was in flight.
    #[must_use]
    pub fn executed(&self) -> Option<&S::Command> {
        if self.action.way == Delivery::Issued { None } else { self.command.as_ref() }
    }

    /// Returns the command that the step puts in flight, in a bound with `late`.
    #[must_use]
    pub fn issued(&self) -> Option<&S::Command> {
        if self.action.way == Delivery::Issued { self.command.as_ref() } else { None }
    }
}

impl<S: Store> PartialEq for ModelAction<S> {
    fn eq(&self, other: &Self) -> bool {
        self.action == other.action
    }
}

impl<S: Store> Debug for ModelAction<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.command, self.action.way) {
            (None, _) => write!(f, "update view {}", self.action.command),
            (Some(command), Delivery::Issued) => write!(f, "issue {command:?}"),
            (Some(command), Delivery::Late(_)) => write!(f, "late {command:?}"),
            (Some(command), _) => command.fmt(f),
        }
    }
}
