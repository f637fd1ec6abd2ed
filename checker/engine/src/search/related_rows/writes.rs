//! Grounds the changes that an outcome makes to rows, as terms over the world before the step.
//!
//! For example, `also Seat[self.seat] { Sell }` may change either of two seats. So it gives two [`RowWrite`]s, of which
//! the first applies when `self.seat == 1`. Its new value of `Column(Seat[1], State)` is `Sold`.

use crate::search::related_rows::ground::{Grounder, RowWrite};
use crate::search::related_rows::identities::Identity;
use crate::search::related_rows::terms::{GroundOp, GroundTerm};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Change, Effect, RelatedChange, Slot, StateId, Target};

/// The changes of all rows that an `also` may name.
pub(super) struct RelatedWrites {
    pub(super) writes: Vec<RowWrite>,
    /// Further values on which the result of the `also` depends, and which may occur in none of the `writes`. The cache
    /// key of the step needs them too.
    pub(super) other_reads: Vec<GroundTerm>,
}

impl Grounder<'_> {
    pub(super) fn related_writes(&mut self, also: &RelatedChange) -> RelatedWrites {
        match &also.target {
            Target::One(lookup) => {
                let (row_key, candidates) = self.candidates(lookup);
                let mut other_reads = vec![row_key];
                let writes = candidates.iter().map(|row| self.related_write(also, row.identity, row.when)).collect();
                // `also Seat[7] { create, set { ... } }` has no candidate until the search has met `Seat[7]`, so no
                // write has its values. But they decide whether that creation fails.
                other_reads.extend(also.sources().map(|source| self.value(source)));
                RelatedWrites { writes, other_reads }
            }
            Target::Each { entity, condition } => {
                // Each identity gets a write, which applies if its row exists and satisfies the condition.
                let writes = self.each_row(*entity, |this, row, exists| {
                    let condition = this.expr(condition);
                    let when = this.branch(exists, condition, GroundTerm::FALSE);
                    this.related_write(also, row, when)
                });
                RelatedWrites { writes, other_reads: Vec::new() }
            }
        }
    }

    /// Grounds the change that an `also` makes to one identity, with the values that it sends in events.
    fn related_write(&mut self, also: &RelatedChange, identity: Identity, when: GroundTerm) -> RowWrite {
        let sent = also.emits.iter().flat_map(|emission| &emission.payload).map(|value| self.value(value)).collect();
        RowWrite { sent, ..self.write(also.change(), identity, when) }
    }

    /// Grounds the columns that a change gives to a row. The change applies only if `when` holds.
    pub(super) fn write(&mut self, change: Change<'_>, identity: Identity, when: GroundTerm) -> RowWrite {
        let entity = self.system.entity(change.entity);
        let column = |slot| GroundOp::Column(identity, slot);
        let mut values = match change.effect {
            Effect::Create(initial) => vec![
                (GroundOp::Exists(identity), GroundTerm::TRUE),
                (column(Slot::Key), self.terms.value(Some(self.identities.key_value(identity).clone()))),
                (column(Slot::State), self.state(*initial)),
            ],
            Effect::Move(id) => vec![(column(Slot::State), self.state(entity.move_(*id).to))],
            // Terms read the other columns only if the row exists.
            Effect::Delete => {
                vec![(GroundOp::Exists(identity), GroundTerm::FALSE), (column(Slot::State), GroundTerm::ABSENT)]
            }
            Effect::Update | Effect::Keep | Effect::Reject { .. } => Vec::new(),
        };
        values.extend(change.clears.iter().map(|field| (column(Slot::Field(*field)), GroundTerm::ABSENT)));
        values.extend(change.sets.iter().map(|set| (column(Slot::Field(set.field)), self.value(&set.value))));
        RowWrite { identity, when, values, sent: Vec::new() }
    }

    fn state(&mut self, state: StateId) -> GroundTerm {
        self.terms.value(Some(Value::Variant(state.0)))
    }
}
