//! Replaces a world by the representative of its arrangement.
//!
//! Two worlds may share one only if no guard or rule can distinguish them.
//!
//! For example, if a declaration compares `price` and `limit` with each other and with 100, then (3, 5) and (10, 99)
//! have one arrangement: `price < limit < 100`. Both (5, 3) and (3, 100) have others.
//!
//! The representative keeps only what the declaration can observe of each class:
//!
//! | use of the class | the declaration | a value becomes |
//! |---|---|---|
//! | `Copied` | only copies the values | a fixed example for its place |
//! | `Equated` | tests them for equality | the next unused value of the pool |
//! | `Ordered` | tests their order | one of evenly spaced numbers in its gap |
//! | `Exact` | computes with them | itself |
//!
//! The constants of an equated or ordered class stay as they are.

use super::classes::ValueClasses;
use super::usage::ValueUse;
use super::value_class::insert_sorted;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, StateId};
use selvedge_spec::places::{FlatValues, PRESENT, PlaceId};

/// The reason why an arrangement contains a row.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Hash)]
pub(super) enum RowRole {
    Stored,
    /// A command in flight was issued on the row as it was then.
    Basis,
    /// A basis whose row has been deleted since the command was issued.
    DeletedBasis,
}

/// A row with one value for each place of its entity.
#[derive(Clone, PartialEq, Eq, PartialOrd, Hash)]
pub(super) struct FlatRow {
    pub(super) role: RowRole,
    pub(super) entity: EntityId,
    pub(super) state: StateId,
    pub(super) values: FlatValues,
}

/// The replacement of a symbolic value by its representative.
pub(super) struct RenamedValue {
    pub(super) class: usize,
    pub(super) old: Value,
    pub(super) new: Value,
}

/// The replacements that have been chosen for one world so far. Equal values of a class get the same replacement.
#[derive(Default)]
struct ValueRenaming(Vec<RenamedValue>);

impl ValueRenaming {
    fn replacement(&self, class: usize, old: &Value) -> Option<Value> {
        let known = self.0.iter().find(|known| known.class == class && known.old == *old)?;
        Some(known.new.clone())
    }

    /// Returns the replacement of a value. If it has none yet, it gets the first value of the pool that is still free.
    /// A pool has a value for each place that the rows can have, unless the type has no more values.
    fn replacement_from_pool(&mut self, class: usize, old: Value, pool: &[Value]) -> Value {
        if let Some(new) = self.replacement(class, &old) {
            return new;
        }

        let taken = self.0.iter().filter(|known| known.class == class).count();
        let new = pool[taken].clone();
        self.0.push(RenamedValue { class, old, new: new.clone() });
        new
    }
}

impl ValueClasses<'_> {
    pub(super) fn flat_rows(&self, world: &World) -> Vec<FlatRow> {
        let mut rows = Vec::new();
        for (entity, row) in world.all_rows() {
            let values = self.places.flatten(entity, row);
            rows.push(FlatRow { role: RowRole::Stored, entity, state: row.state, values });
        }
        rows
    }

    /// Returns the world of the stored rows.
    pub(super) fn world(&self, rows: &[FlatRow]) -> World {
        let mut world = World::empty(self.places.system);
        for row in rows {
            if row.role == RowRole::Stored {
                world.put(row.entity, self.places.row(row.entity, row.state, &row.values));
            }
        }
        world
    }

    /// Returns the place of the value at an offset in a [`FlatRow`]. The places of an entity are consecutive, and begin
    /// with its key.
    fn place_in_row(&self, entity: EntityId, offset: usize) -> PlaceId {
        self.places.key(entity).plus(offset)
    }

    /// Calls `visit` for each value that is present, with its place.
    pub(super) fn visit(&self, rows: &[FlatRow], visit: &mut dyn FnMut(PlaceId, &Value)) {
        for row in rows {
            for (offset, value) in row.values.iter().enumerate() {
                if let Some(value) = value {
                    visit(self.place_in_row(row.entity, offset), value);
                }
            }
        }
    }

    /// Replaces each value that is present.
    fn rewrite(&self, rows: &mut [FlatRow], new: &mut dyn FnMut(PlaceId, Value) -> Option<Value>) {
        for row in rows {
            for (offset, value) in row.values.iter_mut().enumerate() {
                *value = value.take().and_then(|old| new(self.place_in_row(row.entity, offset), old));
            }
        }
    }

    /// Lists the symbolic values of each class, sorted.
    pub(super) fn symbolic_values(&self, rows: &[FlatRow]) -> Vec<Vec<Value>> {
        let mut values = vec![Vec::new(); self.all.len()];
        self.visit(rows, &mut |place, value| {
            if self.of(place).is_symbolic(value) {
                insert_sorted(&mut values[self.index[place]], value.clone());
            }
        });
        values
    }

    /// Turns some rows into their representative, and returns the replacements of their symbolic values.
    ///
    /// The renaming keeps constants, exact values, equality and order within each class. Those are all that
    /// [`PlaceUsage`](super::usage::PlaceUsage) found the declaration to read, so no guard or rule changes its value.
    pub(super) fn normalise(&self, rows: &mut [FlatRow]) -> Vec<RenamedValue> {
        let mut renaming = self.renaming_of_ordered_values(rows);
        // Equated values are replaced in order of appearance, so the order of the rows has to be fixed first.
        self.sort_rows(rows);
        self.rewrite(rows, &mut |place, old| {
            let class_index = self.index[place];
            let class = self.of(place);
            Some(match class.usage {
                ValueUse::Copied => self.places.example(place, place.seed()),
                ValueUse::Equated if class.is_symbolic(&old) => {
                    renaming.replacement_from_pool(class_index, old, class.supply.pool())
                }
                ValueUse::Ordered if class.is_symbolic(&old) => {
                    renaming.replacement(class_index, &old).expect("each ordered value of these rows has a replacement")
                }
                ValueUse::Equated | ValueUse::Ordered | ValueUse::Exact => old,
            })
        });
        renaming.0
    }

    /// Chooses replacements that space the symbolic values of each ordered class evenly within their gaps. Between the
    /// constants 0 and 90, the values 3 and 5 get about 30 and 60.
    fn renaming_of_ordered_values(&self, rows: &[FlatRow]) -> ValueRenaming {
        let mut renaming = ValueRenaming::default();
        for (class_index, of_class) in self.symbolic_values(rows).iter().enumerate() {
            let class = &self.all[class_index];
            if class.usage != ValueUse::Ordered {
                continue;
            }

            // Each class is shifted by another amount, so that two classes rarely get the same numbers. Generated code
            // that confuses two fields then differs from the interpreter.
            let max_shift = class_index;
            for in_gap in of_class.chunk_by(|value, next| class.gap(value) == class.gap(next)) {
                let spaced = class.evenly_spaced(class.gap(&in_gap[0]), in_gap.len(), max_shift);
                for (old, new) in in_gap.iter().zip(spaced) {
                    renaming.0.push(RenamedValue { class: class_index, old: old.clone(), new });
                }
            }
        }
        renaming
    }

    /// Returns the rows with only the values of the [core](super::projections).
    pub(super) fn core(&self, rows: &[FlatRow]) -> Vec<FlatRow> {
        let mut rows = rows.to_vec();
        self.rewrite(&mut rows, &mut |place, value| self.projections.is_core(place).then_some(value));
        rows
    }

    /// Sorts rows by all that renaming keeps of their core. If two rows tie, an arrangement can get several representatives,
    /// which costs time and hides nothing.
    fn sort_rows(&self, rows: &mut [FlatRow]) {
        if rows.len() < 2 {
            return;
        }
        // Renaming does not keep the order of copied and of equated values, so the keys have only their presence.
        let mut keys = self.core(rows);
        self.rewrite(&mut keys, &mut |place, value| match self.of(place).usage {
            ValueUse::Equated if self.of(place).is_symbolic(&value) => Some(PRESENT),
            ValueUse::Copied => Some(PRESENT),
            _ => Some(value),
        });

        // An insertion sort of the keys, which moves the rows along.
        for mut at in 1..rows.len() {
            while at > 0 && keys[at] < keys[at - 1] {
                keys.swap(at, at - 1);
                rows.swap(at, at - 1);
                at -= 1;
            }
        }
    }
}
