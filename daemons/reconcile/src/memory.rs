//! The agent's memory between rounds.

use super::{Container, ContainerId, ContainerState};
use std::collections::BTreeMap;

/// The agent's memory of unhealthy containers. It is a value: [`Policy::plan`](super::Policy::plan) receives the memory
/// of the last round and returns that for the next one. A new agent starts without memory.
///
/// The agent forgets a container when it is gone, and when it has been healthy for as long as the pause after its last
/// restart.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Memory {
    notes: BTreeMap<ContainerId, Note>,
}

/// The memory of one container.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Note {
    /// The number of recent restarts, up to [`Memory::RESTARTS`].
    restarts: u8,
    /// The number of rounds until the next restart.
    pause: u8,
    /// True if the container was in a state that it cannot leave by itself.
    stuck: bool,
}

/// The action for a container that keeps its slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Remedy {
    Wait,
    Restart,
    Remove,
}

impl Memory {
    /// The largest number of restarts that is counted. A container with so many counts as failing. The agent still
    /// restarts it, with the longest pause.
    pub const RESTARTS: u8 = 10;

    /// The most rounds between two restarts of a container.
    pub const LONGEST_PAUSE: u8 = 30;

    /// The containers that keep failing.
    pub fn failing(&self) -> impl Iterator<Item = &ContainerId> {
        self.notes.iter().filter(|(_, note)| note.restarts >= Self::RESTARTS).map(|(id, _)| id)
    }

    /// The number of recent restarts of a container, and the number of rounds until the next one is possible.
    #[must_use]
    pub fn restarts(&self, container: &ContainerId) -> (u8, u8) {
        self.notes.get(container).map_or((0, 0), |note| (note.restarts, note.pause))
    }

    /// The memory of the containers that `name` maps to a new name, under these names.
    #[must_use]
    pub fn renamed(&self, name: impl Fn(&ContainerId) -> Option<ContainerId>) -> Self {
        let notes = self.notes.iter().filter_map(|(id, note)| Some((name(id)?, *note)));
        Self { notes: notes.collect() }
    }

    /// The union of two memories.
    #[must_use]
    pub fn joined(mut self, other: Self) -> Self {
        self.notes.extend(other.notes);
        self
    }

    /// Determines the action for a container, given the memory of the last round. `self` is the memory for the next
    /// one.
    pub(super) fn treat(&mut self, container: &Container, last: &Self) -> Remedy {
        self.note(container, last, |note| note.treat(container))
    }

    /// Returns true if the container has to be started again now, for an agent that never removes stuck containers. One
    /// that an interrupted round created and did not start (RD-1) has never failed, so it needs no pause.
    pub(super) fn restarts_now(&mut self, container: &Container, last: &Self) -> bool {
        container.state == ContainerState::Pending || self.note(container, last, |note| note.restarts_now(container))
    }

    /// Returns true if the container was in a state that it cannot leave by itself.
    pub(super) fn is_stuck(&self, container: &ContainerId) -> bool {
        self.notes.get(container).is_some_and(|note| note.stuck)
    }

    fn note<T>(&mut self, container: &Container, last: &Self, change: impl FnOnce(&mut Note) -> T) -> T {
        let mut note = last.notes.get(&container.id).copied().unwrap_or_default();
        let answer = change(&mut note);
        let is_over = container.serves() && note.pause == 0;
        if !is_over && note != Note::default() {
            self.notes.insert(container.id.clone(), note);
        }
        answer
    }
}

impl Note {
    fn treat(&mut self, container: &Container) -> Remedy {
        let was_stuck = std::mem::replace(&mut self.stuck, is_stuck(container.state));
        match (self.restarts_now(container), self.stuck && was_stuck) {
            (true, _) => Remedy::Restart,
            // At its first sight, the container may still be starting.
            (false, true) => Remedy::Remove,
            (false, false) => Remedy::Wait,
        }
    }

    fn restarts_now(&mut self, container: &Container) -> bool {
        let must_wait = self.pause > 0;
        self.pause = self.pause.saturating_sub(1);
        let restarts_now = container.failed() && !must_wait;
        if restarts_now {
            self.restarts = Memory::RESTARTS.min(self.restarts + 1);
            self.pause = pause_after(self.restarts);
        }
        restarts_now
    }
}

/// A container cannot leave these states by itself, nor by a restart. Paused containers are handled separately.
fn is_stuck(state: ContainerState) -> bool {
    matches!(state, ContainerState::Pending | ContainerState::Unknown)
}

/// 1, 3, 7, 15, and then [`Memory::LONGEST_PAUSE`] rounds.
fn pause_after(restarts: u8) -> u8 {
    let doubled = 1_u8.checked_shl(restarts.into()).filter(|_| restarts < 8).map(|power| power - 1);
    doubled.map_or(Memory::LONGEST_PAUSE, |pause| pause.min(Memory::LONGEST_PAUSE))
}
