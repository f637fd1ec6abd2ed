//! Holds the lines of rows until the end of their step, in systems whose steps change several rows.
//!
//! The tracker's `knowledge` must stay the world before a step until all lines of that step have come. A line of a
//! known row is a *step line*: it has to fit the step. A line of a row whose content was not known is a *sighting*: it
//! may show the result of the step, or just what the row has been all along.
//!
//! For example, one step cancels a show and its bookings, of which only booking 1 is known. The line of the show is a
//! step line, a line of booking 2 is a sighting, and the line of booking 1 is a second step line. When the step ends,
//! `pop` hands out all three to be stored.

use crate::line::{ObservedRow, RowId};
use std::collections::BTreeMap;

#[derive(Clone, PartialEq, Eq)]
struct Sighting {
    /// A number that grows from line to line. With `--reordered` the order is unknown, and it is `None` for all lines.
    position: Option<u64>,
    seen: ObservedRow,
}

/// The lines that are explained, but not stored yet.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct PendingLines {
    step_lines: Vec<ObservedRow>,
    sightings: BTreeMap<RowId, Sighting>,
}

impl PendingLines {
    /// The lines of the step in progress. There are none between two steps.
    pub(super) fn step_lines(&self) -> &[ObservedRow] {
        &self.step_lines
    }

    pub(super) fn push_step_line(&mut self, seen: ObservedRow) {
        self.step_lines.push(seen);
    }

    pub(super) fn retract_step_line(&mut self) {
        self.step_lines.pop();
    }

    pub(super) fn has_sightings(&self) -> bool {
        !self.sightings.is_empty()
    }

    pub(super) fn sighting(&self, row: &RowId) -> Option<&ObservedRow> {
        self.sightings.get(row).map(|sighting| &sighting.seen)
    }

    pub(super) fn add_sighting(&mut self, seen: ObservedRow, position: Option<u64>) {
        self.sightings.insert((seen.entity, seen.key.clone()), Sighting { position, seen });
    }

    /// The pending line of a row, of either kind.
    pub(super) fn line_of(&self, row @ (entity, key): &RowId) -> Option<&ObservedRow> {
        let step_line = self.step_lines.iter().find(|seen| seen.entity == *entity && seen.key == *key);
        step_line.or_else(|| self.sighting(row))
    }

    /// Removes the sighting of a row, and those that are known to have come before it. Returns `None` if it has none.
    pub(super) fn take_sightings_up_to(&mut self, row: &RowId) -> Option<impl Iterator<Item = ObservedRow> + use<>> {
        let last = self.sightings.remove(row)?;
        let is_earlier = |sighting: &Sighting| sighting.position.zip(last.position).is_some_and(|(own, end)| own < end);
        let earlier: Vec<_> = self.sightings.extract_if(.., |_, sighting| is_earlier(sighting)).collect();
        Some(earlier.into_iter().map(|(_, sighting)| sighting.seen).chain([last.seen]))
    }

    /// The lines that may belong to a step within which the log ends: the step lines, and the last sighting. Sightings
    /// without a position are all equally late, so each of them may be the last.
    pub(super) fn lines_of_last_step(&self) -> impl Iterator<Item = &ObservedRow> {
        let last_position = self.sightings.values().filter_map(|sighting| sighting.position).max();
        let last_sightings = self.sightings.values().filter(move |sighting| sighting.position == last_position);
        self.step_lines.iter().chain(last_sightings.map(|sighting| &sighting.seen))
    }

    /// Removes a line of either kind.
    pub(super) fn pop(&mut self) -> Option<ObservedRow> {
        self.step_lines.pop().or_else(|| self.sightings.pop_last().map(|(_, sighting)| sighting.seen))
    }
}
