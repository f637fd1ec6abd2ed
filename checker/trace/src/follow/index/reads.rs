//! Finds the rows and columns that a condition reads.
//!
//! An aggregate *binds* a row, whose *depth* is the number of aggregates around that aggregate. A *slot* is the key,
//! the state or a field of a row. For example, within an aggregate over the shows `s`,
//! `count(b in Booking: b.show == s.id)` reads the slot `show` at depth 1, and the key at depth 0.

use crate::follow::symbolic::RowRef;
use selvedge_spec::ir::{Aggregate, Change, Effect, EntityId, Expr, Path, Root, Slot, Step, Time};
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
        let mut reads = Self::default();
        reads.add(expr, scope);
        reads
    }

    pub(super) fn of_path(path: &Path, scope: &[EntityId]) -> Self {
        let mut reads = Self::default();
        reads.add(&Expr::Path(path.clone()), scope);
        reads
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

    fn add(&mut self, expr: &Expr, scope: &[EntityId]) {
        if let Some(aggregate) = Aggregate::of(expr) {
            self.has_aggregate = true;
            self.entities.insert(aggregate.entity);
            aggregate.value.into_iter().for_each(|path| self.add_path(path, &[scope, &[aggregate.entity]].concat()));
        }

        expr.for_each_child(|child, role| {
            // If `expr` binds a row for this child, as an aggregate does for its condition, the scope grows by it.
            let newly_bound = role.bound.as_slice();
            self.add(child, &[scope, newly_bound].concat());
        });

        match expr {
            Expr::Path(path) | Expr::Is(path, _) => self.add_path(path, scope),
            Expr::In(root, _) => self.add_root(root, Slot::State, scope),
            Expr::Exists(root, _) => self.add_root(root, Slot::Key, scope),
            // `Gone` is `basis is gone`: the addressed row was deleted after the command was issued.
            Expr::Gone | Expr::Time(Time::Now | Time::Next(..)) => self.has_step = true,
            Expr::Elements(elements) => elements.paths().for_each(|path| self.add_path(path, scope)),
            _ => {}
        }
    }

    fn add_path(&mut self, path: &Path, scope: &[EntityId]) {
        // A path that does not begin with a slot counts as reading the key, if its root is a row.
        let slot = if let Some(Step::Slot(slot)) = path.steps.first() { *slot } else { Slot::Key };
        self.add_root(&path.root, slot, scope);
    }

    fn add_root(&mut self, root: &Root, slot: Slot, scope: &[EntityId]) {
        match root {
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis => self.has_step = true,
            Root::Bound(depth) => {
                self.bound.insert(*depth);
                self.slots.insert((scope[*depth], slot));
            }
            Root::Other(lookup) => {
                self.entities.insert(lookup.entity);
                self.slots.insert((lookup.entity, slot));
                self.add_path(&lookup.key, scope);
            }
            // A computed key is a child of the expression.
            Root::Key(..) | Root::Element(_) => {}
        }
    }
}
