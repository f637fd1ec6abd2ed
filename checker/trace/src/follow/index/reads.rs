//! Finds the rows and columns that a condition reads.
//!
//! An aggregate *binds* a row, whose *depth* is the number of aggregates around that aggregate. A *slot* is the key,
//! the state or a field of a row. For example, within an aggregate over the shows `s`,
//! `count(b in Booking: b.show == s.id)` reads the slot `show` at depth 1, and the key at depth 0.

use crate::follow::symbolic::RowRef;
use selvedge_spec::ir::{Change, Effect, EntityId, Expr, Path, PathRoots, Read, Root, Slot};
use std::collections::BTreeSet;

/// Everything on which the value of an expression depends.
#[derive(Default)]
pub(crate) struct Reads {
    /// The entities whose rows are looked up or enumerated.
    entities: BTreeSet<EntityId>,
    slots: BTreeSet<(EntityId, Slot)>,
    /// The depths of the bound rows.
    bound: BTreeSet<usize>,
    /// True if something of the step is read: its input, its row, or the clock.
    has_step: bool,
    pub(super) has_aggregate: bool,
}

impl Reads {
    /// `scope` has the entities of the enclosing aggregates, outermost first.
    pub(crate) fn of(expr: &Expr, scope: &[EntityId]) -> Self {
        let roots = PathRoots { bound: scope.to_vec(), ..PathRoots::new(None, None) };
        let mut reads = Self::default();
        expr.visit_reads(&roots, &mut |read, roots| reads.add(read, roots));
        reads
    }

    pub(super) fn of_path(path: &Path, scope: &[EntityId]) -> Self {
        Self::of(&Expr::Path(path.clone()), scope)
    }

    pub(super) fn has_row(&self, depth: usize) -> bool {
        self.bound.contains(&depth)
    }

    /// Returns true if something is read that is given outside the aggregate at this depth.
    pub(super) fn has_outer(&self, depth: usize) -> bool {
        self.has_step || self.bound.first().is_some_and(|outermost| *outermost < depth)
    }

    pub(crate) fn has_other_rows(&self) -> bool {
        !self.entities.is_empty()
    }

    /// Returns true if replacing one content of a row by the other can change the value.
    pub(super) fn notices(&self, entity: EntityId, before: RowRef, after: RowRef) -> bool {
        match (before, after) {
            _ if !self.entities.contains(&entity) => false,
            (RowRef::Known(before), RowRef::Known(after)) => {
                self.slots.iter().any(|(owner, slot)| *owner == entity && before.slot(*slot) != after.slot(*slot))
            }
            (RowRef::Absent, RowRef::Absent) => false,
            // The row is created or deleted, or one of its contents is not fully known.
            _ => true,
        }
    }

    /// Returns true if a declared change of a row can change the value.
    pub(crate) fn may_notice(&self, change: Change) -> bool {
        let is_read = |slot| self.slots.contains(&(change.entity, slot));
        let mut fields = change.sets.iter().map(|set| set.field).chain(change.clears.iter().copied());
        match change.effect {
            Effect::Create(_) | Effect::Delete => self.entities.contains(&change.entity),
            Effect::Move(_) if is_read(Slot::State) => true,
            _ => fields.any(|field| is_read(Slot::Field(field))),
        }
    }

    fn add(&mut self, read: Read<'_>, roots: &PathRoots) {
        self.entities.extend(read.related_entity());
        self.has_aggregate |= matches!(read, Read::Rows(_));
        self.has_step |= matches!(read, Read::Input(..) | Read::Clock);

        let Some((row, slot)) = read.slot() else { return };
        if let Root::Bound(depth) = row {
            self.bound.insert(*depth);
        }
        if matches!(row, Root::Bound(_) | Root::Other(_)) {
            self.slots.insert((roots.entity_of(row), slot));
        } else {
            self.has_step = true;
        }
    }
}
