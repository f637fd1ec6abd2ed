//! Compares what a line says of its row before the change with what the earlier lines have left.
//!
//! For example, line 1 leaves an order `Paid`, and line 2 says that it went from `Open` to `Cancelled`. That move may be
//! declared, but the *chain* of changes is broken, so line 2 is unexplained.

use super::Tracker;
use crate::follow::judge::RuleSubject;
use crate::follow::knowledge::anything;
use crate::follow::moves::{StateChange, StatedMove};
use crate::follow::symbolic::RowRef;
use crate::line::{BrokenChain, ClaimedBefore, LogLine, LogRecord, ObservedRow};
use selvedge_spec::interpret::Row;

/// The conventions of the log, as far as its lines have shown them.
#[derive(Clone, Copy, Default)]
pub(super) struct LogHabits {
    /// True if a line with `New`, or with an empty `--before`, has created a row.
    pub(super) shows_creations: bool,
    /// True once a line has had a state in the column of `--before`.
    shows_old_states: bool,
}

impl LogHabits {
    pub(super) fn merge(&mut self, other: Self) {
        self.shows_creations |= other.shows_creations;
        self.shows_old_states |= other.shows_old_states;
    }
}

impl Tracker<'_> {
    /// The row as its last line shows it, including a first observation that is not stored yet.
    fn last_shown(&self, seen: &ObservedRow) -> RowRef<'_> {
        match self.pending.sighting(&(seen.entity, seen.key.clone())) {
            Some(earlier) => earlier.row.as_ref().into(),
            None => self.knowledge.row(seen.entity, &seen.key),
        }
    }

    /// Returns the state that the earlier lines have left and the claimed one, if a line claims another old row.
    pub(super) fn broken_chain(&self, seen: &ObservedRow, before: &ClaimedBefore) -> Option<BrokenChain> {
        // Steps without a line may have changed the row in between.
        if self.setup.max_steps(self.line) > 1 {
            return None;
        }

        let known = self.last_shown(seen);
        let is_creation_hidden =
            |state| !self.habits.shows_creations && self.setup.system.entity(seen.entity).is_initial(state);
        let agrees = match (before, known) {
            // Some sources never fill the column. But once the log has shown old states, an empty one claims a
            // creation, which contradicts a row that exists in another state.
            (ClaimedBefore::Empty, _) => {
                let moves = known.state().zip(seen.state()).is_some_and(|(old, new)| old != new);
                !(moves && self.habits.shows_old_states)
            }
            (_, RowRef::Unknown) => true,
            // Many tables record changes, but no creations. The first change of a row then begins in an initial state.
            (_, RowRef::Absent) => before.state().is_some_and(is_creation_hidden),
            (ClaimedBefore::Row(claimed), RowRef::Known(known)) => **claimed == *known,
            _ => before.state() == known.state(),
        };
        if agrees { None } else { Some(BrokenChain { left: known.state(), claimed: before.state() }) }
    }

    /// The move that a line states with its column of `--before`, if it states one.
    pub(super) fn stated_move(&self, line: &LogLine, seen: &ObservedRow) -> Option<StatedMove> {
        let before = line.before.as_ref()?;
        if *before == ClaimedBefore::Empty && self.broken_chain(seen, before).is_none() {
            return None;
        }

        let left = self.knowledge.row(seen.entity, &seen.key);
        let change = StateChange { entity: seen.entity, from: before.state(), to: seen.state() };
        let inferred = if left.is_unknown() { None } else { Some(StateChange { from: left.state(), ..change }) };
        Some(StatedMove { change, inferred })
    }

    /// Takes what a line claims of its row before the change. Returns false if that contradicts the earlier lines.
    pub(crate) fn take_claim(&mut self, line: &LogLine) -> bool {
        let (LogRecord::Row(seen), Some(before)) = (&line.record, &line.before) else { return true };
        if self.broken_chain(seen, before).is_some() {
            return false;
        }

        // `broken_chain` needs to know for later lines how this log fills the column.
        match before {
            ClaimedBefore::Empty => self.habits.shows_creations |= self.knowledge.is_absent(seen.entity, &seen.key),
            ClaimedBefore::State(_) => self.habits.shows_old_states = true,
            ClaimedBefore::Row(_) => {}
        }
        self.adopt_claim(seen, before);
        true
    }

    /// Gives a row that no line has shown the content that its first line claims for it before the change.
    fn adopt_claim(&mut self, seen: &ObservedRow, before: &ClaimedBefore) {
        let system = self.setup.system;
        let ObservedRow { entity, key, .. } = seen;
        let Some(state) = before.state() else { return };
        match self.last_shown(seen) {
            // The log has left out the creation of the row. That is noted for the report, and the claim is adopted.
            RowRef::Absent if system.entity(*entity).is_initial(state) => self.setup.lacks_creations.set(true),
            RowRef::Unknown => {}
            RowRef::Absent | RowRef::Known(_) | RowRef::Symbolic(_) | RowRef::Foreign(_) => return,
        }

        // No line states this creation, so it does not count among the moves.
        let moves = std::mem::take(&mut self.knowledge.moves);
        if let ClaimedBefore::Row(row) = before
            && row.key == *key
        {
            self.knowledge.put(*entity, key, Some(Row::clone(row)));
        } else {
            // Only the state is usable, so the row may have any content in that state.
            let any_content = anything(system, *entity, key);
            let in_claimed_state = any_content.iter().filter(|content| content.row().state() == Some(state));
            self.knowledge.put_one_of(system, *entity, key, in_claimed_state.cloned().collect());
        }
        self.knowledge.moves = moves;

        // The old fields are unknown, so the rules over this step cannot be evaluated.
        if !self.knowledge.knows_row(*entity, key) {
            let judge = self.setup.judge;
            for rule in &judge.rules {
                if matches!(rule.subject, RuleSubject::Step(step) if step.entity == *entity) {
                    judge.standings.mark_unknown(rule.id, self.line);
                }
            }
        }
    }
}
