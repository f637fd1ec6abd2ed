//! Arrangements: one world stands for all whose values relate in the same way to each other and to the constants.
//!
//! That world is their *representative*. Two worlds may share one only if no guard or rule can distinguish them.
//! Fields and inputs (*places*) that are compared or copied form a [class](super::classes). Its values other than the
//! constants are *symbolic*, and may be renamed. A *gap* is the range between two neighbouring constants.
//!
//! For example, if a declaration compares `price` and `limit` with each other and with 100, then (3, 5) and (10, 99)
//! have one arrangement: `price < limit < 100`. Both (5, 3) and (3, 100) have others.

use super::classes::{ValueClasses, ValueGap, insert_sorted};
use super::usage::ValueUse;
use selvedge_spec::internal::places::PlaceId;
use selvedge_spec::internal::places::{FlatValues, PRESENT};
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, StateId};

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

    /// Calls `visit` for each value that is present, with its place.
    pub(super) fn visit(&self, rows: &[FlatRow], visit: &mut dyn FnMut(PlaceId, &Value)) {
        for row in rows {
            for (offset, value) in row.values.iter().enumerate() {
                if let Some(value) = value {
                    visit(self.places.key(row.entity).plus(offset), value);
                }
            }
        }
    }

    /// Replaces each value that is present.
    fn rewrite(&self, rows: &mut [FlatRow], new: &mut dyn FnMut(PlaceId, Value) -> Option<Value>) {
        for row in rows {
            for (offset, value) in row.values.iter_mut().enumerate() {
                *value = value.take().and_then(|old| new(self.places.key(row.entity).plus(offset), old));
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

    /// Replaces the values of some rows by those of their representative.
    ///
    /// The renaming keeps constants, exact values, equality and order within each class. Those are all that
    /// [`PlaceUsage`](super::usage::PlaceUsage) found the declaration to read, so no guard or rule changes its value.
    pub(super) fn normalise(&self, rows: &mut [FlatRow]) -> Vec<RenamedValue> {
        let mut renamed = self.spread(rows);
        self.sort_rows(rows);
        self.rewrite(rows, &mut |place, old| {
            let index = self.index[place];
            let class = self.of(place);
            if class.usage == ValueUse::Copied {
                return Some(self.places.example(place, place.seed()));
            }
            if !class.is_symbolic(&old) {
                return Some(old);
            }
            if let Some(known) = renamed.iter().find(|known| known.class == index && known.old == old) {
                return Some(known.new.clone());
            }
            // `spread` has renamed all ordered values. Equated ones take those of the pool in order of appearance.
            let used = renamed.iter().filter(|known| known.class == index).count();
            let new = class.pool[used].clone();
            renamed.push(RenamedValue { class: index, old, new: new.clone() });
            Some(new)
        });
        renamed
    }

    /// Lists the replacements that would space the ordered values of each gap evenly. Between the constants 0 and 90, the
    /// values 3 and 5 become about 30 and 60.
    fn spread(&self, rows: &[FlatRow]) -> Vec<RenamedValue> {
        let mut renamed = Vec::new();
        for (index, of_class) in self.symbolic_values(rows).iter().enumerate() {
            let class = &self.all[index];
            if class.usage != ValueUse::Ordered {
                continue;
            }
            for in_gap in of_class.chunk_by(|value, next| class.gap(value) == class.gap(next)) {
                let ValueGap { low, high } = class.gap(&in_gap[0]);
                let distance = (high - low) / (in_gap.len() as i128 + 1);
                // Classes get different numbers, so that code which confuses two fields differs from the interpreter.
                // The shift leaves enough room for inputs above the last value.
                let shift = (distance - class.spacing()).min(index as i128);
                let mut number = low + shift;
                for old in in_gap {
                    number += distance;
                    renamed.push(RenamedValue { class: index, old: old.clone(), new: class.sort.value(number) });
                }
            }
        }
        renamed
    }

    /// Sorts rows by everything that renaming keeps. If two rows tie, an arrangement can get several representatives,
    /// which costs time and hides nothing.
    fn sort_rows(&self, rows: &mut [FlatRow]) {
        if rows.len() < 2 {
            return;
        }
        // The sort keys hide the values that the renaming will still change, apart from their presence.
        let mut keys = self.identity(rows);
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

    /// Returns the key by which the search recognises a representative: its rows without the values that nothing reads.
    pub(super) fn identity(&self, rows: &[FlatRow]) -> Vec<FlatRow> {
        let mut rows = rows.to_vec();
        self.rewrite(&mut rows, &mut |place, value| if self.of(place).ignores_presence { None } else { Some(value) });
        rows
    }
}
