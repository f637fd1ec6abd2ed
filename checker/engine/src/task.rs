//! The input of a search.

use crate::limits::{Limits, Stop};
use crate::progress::Watch;
use crate::state_graph::SystemState;
use crate::subject::{Opaque, OpaqueWorld};
use crate::support::Instant;
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{CommandId, LoweredSystem};
use std::sync::Arc;

/// The number of worlds beyond which a search uses symmetry reduction by itself.
const LARGE_SEARCH: u128 = 100_000;

/// The system to explore, the bound, the limits and the options of a search.
#[derive(Clone, Debug)]
pub struct Task {
    /// The declaration that the interpreter executes.
    pub system: Arc<LoweredSystem>,
    /// The commands of the bound.
    pub commands: Arc<[(CommandId, Input)]>,
    /// The system under check.
    pub subject: Opaque,
    /// The worlds in which the search starts, each once. Never empty.
    pub first: Arc<[OpaqueWorld]>,
    /// Limits that end the search early.
    pub limits: Limits,
    /// The index of the bound, which decides which rules apply.
    pub bound: usize,
    /// For each entity, the number of commands that may be in flight to one row.
    pub late: Arc<[usize]>,
    /// Enables symmetry reduction in the engine `exact`: if worlds differ only by swapped identities, it explores one
    /// of them.
    pub symmetry: bool,
    /// Keeps a large search from using symmetry reduction by itself.
    pub no_symmetry: bool,
    /// The number of threads, at least one.
    pub threads: usize,
    /// The start of the search, for the time limit.
    pub started: Instant,
    /// The progress of the search, and the request to end it.
    pub watch: Arc<Watch>,
}

impl Task {
    /// Returns the worlds in which the search starts, without commands in flight.
    pub(crate) fn first_states(&self) -> impl Iterator<Item = SystemState> {
        self.first.iter().map(|store| SystemState::first(store.clone(), &self.system))
    }

    /// Returns true if the search starts in one world, and that has no rows.
    pub(crate) fn starts_without_rows(&self) -> bool {
        matches!(&*self.first, [first] if *first == self.subject.first())
    }

    /// Returns true if a search of this many worlds is to use symmetry reduction, provided that it can.
    pub(crate) fn wants_symmetry(&self, worlds: u128) -> bool {
        self.symmetry || (!self.no_symmetry && worlds > LARGE_SEARCH)
    }

    /// Returns true if the search has to end at once.
    pub(crate) fn is_to_end(&self) -> bool {
        self.over().is_some()
    }

    /// Returns the reason to end the search at once, if there is one: an interruption or the time limit.
    pub(crate) fn over(&self) -> Option<Stop> {
        self.limits.over(self.started, &self.watch)
    }
}
