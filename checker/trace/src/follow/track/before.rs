//! Compares what a line says of its row before the change with what the earlier lines have left.
//!
//! For example, line 1 leaves an order `Paid`, and line 2 says that it went from `Open` to `Cancelled`. That move may be
//! declared, but the *chain* of changes is broken, so line 2 is unexplained.

use super::Tracker;
use crate::follow::judge::RuleSubject;
use crate::follow::knowledge::anything;
use crate::follow::symbolic::RowRef;
use crate::line::{BrokenChain, ClaimedBefore, ObservedRow};
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::StateId;

impl Tracker<'_> {
    /// The row as its last line shows it, including a first observation that is not stored yet.
    fn last_shown(&self, seen: &ObservedRow) -> RowRef<'_> {
        match self.sighted.get(&(seen.entity, seen.key.clone())) {
            Some(earlier) => earlier.seen.row.as_ref().into(),
            None => self.knowledge.row(seen.entity, &seen.key),
        }
    }

    /// Returns the state that the earlier lines have left and that which a line claims, if the rows differ.
    pub(super) fn broken_chain(&self, seen: &ObservedRow, before: &ClaimedBefore) -> Option<BrokenChain> {
        // Steps without a line may have changed the row in between.
        if self.setup.max_steps(self.line) > 1 {
            return None;
        }

        let known = self.last_shown(seen);
        let Some((state, row)) = claimed(before) else {
            // A feed may lack old rows altogether. In a column of old states, an empty one stands for a creation.
            let moves = known.state().zip(seen.row.as_ref()).is_some_and(|(state, row)| state != row.state);
            let is_broken = moves && self.shows_old_states;
            return is_broken.then_some(BrokenChain { left: known.state(), claimed: None });
        };

        let agrees = match (known, row) {
            (RowRef::Unknown, _) => true,
            // Many tables record changes, but no creations.
            (RowRef::Absent, _) => !self.shows_creations && self.setup.system.entity(seen.entity).is_initial(state),
            (RowRef::Known(known), Some(row)) => known == row,
            _ => known.state() == Some(state),
        };
        if agrees { None } else { Some(BrokenChain { left: known.state(), claimed: Some(state) }) }
    }

    /// Gives a row that no line has shown the content that its first line claims for it before the change.
    /// Also notes whether the log shows old states and creations, which `broken_chain` needs for later lines.
    pub(super) fn begin_with(&mut self, seen: &ObservedRow, before: &ClaimedBefore) {
        let system = self.setup.system;
        let ObservedRow { entity, key, .. } = seen;
        self.shows_old_states |= matches!(before, ClaimedBefore::State(_));
        let Some((state, row)) = claimed(before) else {
            self.shows_creations |= self.knowledge.is_absent(*entity, key);
            return;
        };
        match self.last_shown(seen) {
            RowRef::Absent if system.entity(*entity).is_initial(state) => self.setup.lacks_creations.set(true),
            RowRef::Unknown => {}
            _ => return,
        }

        if let Some(row) = row.filter(|row| row.key == *key) {
            return self.knowledge.put(*entity, key, Some(row.clone()));
        }
        let possible =
            anything(system, *entity, key).iter().filter(|it| it.row().state() == Some(state)).cloned().collect();
        self.knowledge.put_one_of(system, *entity, key, possible);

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

/// The state that a line claims for its row before the change, and the whole row if the line has it.
fn claimed(before: &ClaimedBefore) -> Option<(StateId, Option<&Row>)> {
    match before {
        ClaimedBefore::Empty => None,
        ClaimedBefore::State(state) => Some((*state, None)),
        ClaimedBefore::Row(row) => Some((row.state, Some(row))),
    }
}
