//! The change that a migration makes to the rows, for tools that follow it.

use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Expr, FieldId, StateId, Type};
use std::collections::BTreeSet;

/// The conversion of the rows of an entity that both declarations have.
///
/// All conditions and computed values are expressions of the old declaration. They read the rows as they are before the
/// step, and the converted row as [`Root::Bound`](selvedge_spec::ir::Root::Bound) of depth 0.
#[derive(Clone, Debug)]
pub struct RowConversion {
    /// The entity in the old declaration.
    pub old: EntityId,
    /// The entity in the new declaration.
    pub new: EntityId,
    /// For each new field, the old field whose data it keeps.
    pub sources: Vec<Option<FieldId>>,
    /// For each old state, its new state if no split applies; `None` if the new declaration lacks it.
    pub states: Vec<Option<StateId>>,
    /// The changes of state that depend on a condition. The first that applies to a row counts.
    pub splits: Vec<StateSplit>,
    /// The values for fields that a row lacks. The first that applies counts.
    pub defaults: Vec<FieldDefault>,
    /// True if triggers and a backfill convert the rows while the old code runs.
    pub is_backfilled: bool,
    /// The new fields that these triggers keep equal to their defaults.
    pub recomputed: BTreeSet<FieldId>,
    /// True if the proof about single rows shows that every converted row is legal.
    pub is_proved_legal: bool,
}

/// The new state of those rows in an old state that satisfy a condition.
#[derive(Clone, Debug)]
pub struct StateSplit {
    /// The old state.
    pub from: StateId,
    /// The condition.
    pub condition: Expr,
    /// The new state.
    pub to: StateId,
}

/// A value for rows that lack a field.
#[derive(Clone, Debug)]
pub struct FieldDefault {
    /// The new field.
    pub field: FieldId,
    /// The new state of the rows; `None` is any.
    pub state: Option<StateId>,
    /// The condition under which the default applies. It implies that a computed value is present.
    pub condition: Option<Expr>,
    /// The value.
    pub value: DefaultValue,
}

/// The value of a [`FieldDefault`].
#[derive(Clone, Debug)]
pub enum DefaultValue {
    /// A value of the new field's type.
    Constant(Value),
    /// A number or a path, with its type in the old declaration.
    Computed(Expr, Type),
}

impl FieldDefault {
    /// Returns the value if it is the same for all rows in the state.
    #[must_use]
    pub fn constant(&self) -> Option<&Value> {
        match (&self.condition, &self.value) {
            (None, DefaultValue::Constant(value)) => Some(value),
            _ => None,
        }
    }
}
