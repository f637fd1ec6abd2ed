//! The properties of a model.
//!
//! A property of stateright is a function pointer, which can capture nothing. So each position in the model's list has
//! a function of its own.

use super::{ModelState, StoreModel};
use selvedge::Store;
use stateright::Property;

/// The number of these functions.
pub(super) const MAX_PROPERTIES: usize = 16 * 16;

pub(super) struct ModelProperty<S> {
    pub(super) name: &'static str,
    pub(super) condition: Condition<S>,
}

pub(super) enum Condition<S> {
    /// The rule with the name of the property is not violated.
    Rule,
    Always(Box<dyn Fn(&S) -> bool + Send + Sync>),
    Sometimes(Box<dyn Fn(&S) -> bool + Send + Sync>),
}

type PropertyFn<S> = fn(&StoreModel<S>, &ModelState<S>) -> bool;

/// Makes a square table of the instances of [`holds_at`], so that 16 written indices give 256 functions.
///
/// `table!([0 1])` is `[[holds_at::<S, 0, 0>, holds_at::<S, 0, 1>], [holds_at::<S, 1, 0>, holds_at::<S, 1, 1>]]`. The
/// first arm takes the list for both rows and columns, the second makes all rows, and the third makes one.
macro_rules! table {
    ($indices:tt) => { table!($indices, $indices) };
    ([$($row:literal)*], $columns:tt) => { [$(table!($row, $columns)),*] };
    ($row:literal, [$($column:literal)*]) => { [$(holds_at::<S, $row, $column>),*] };
}

fn holds_at<S: Store + 'static, const ROW: usize, const COLUMN: usize>(
    model: &StoreModel<S>,
    state: &ModelState<S>,
) -> bool {
    model.properties[16 * ROW + COLUMN].holds(state)
}

impl<S: Store + 'static> ModelProperty<S> {
    /// Converts the property, given its position in the model.
    pub(super) fn at(&self, index: usize) -> Property<StoreModel<S>> {
        let functions: [[PropertyFn<S>; 16]; 16] = table!([0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15]);
        let function = functions.as_flattened()[index];
        match self.condition {
            Condition::Rule | Condition::Always(_) => Property::always(self.name, function),
            Condition::Sometimes(_) => Property::sometimes(self.name, function),
        }
    }

    fn holds(&self, state: &ModelState<S>) -> bool {
        match &self.condition {
            Condition::Rule => !state.judged.violations.contains_key(self.name),
            Condition::Always(test) | Condition::Sometimes(test) => test(state.store()),
        }
    }
}
