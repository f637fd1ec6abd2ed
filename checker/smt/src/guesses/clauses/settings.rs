//! The clauses that each [`Breadth`] of guessing includes.
//!
//! A later breadth does not include all clauses of an earlier one: `Wide` says more about one row, and `Pairs` and
//! `Long` combine more rows.

use crate::guesses::candidates::Breadth;

pub(super) struct Settings {
    pub rows: RowCombinations,
    /// The maximum number of premises of a clause over one or two rows.
    pub max_premises: usize,
    pub premises: PremiseKinds,
    /// True if a conclusion about one row may compare two stored values only if the declaration copies, adds or compares
    /// them itself. That leaves fewer clauses to test.
    pub only_suggested_conclusions: bool,
    /// A premise can compare a counter of a named row with the key of the row, as `Log[a.log].next < a.id` does. True
    /// if it can also compare it with a field, as in `Log[a.log].next < a.position`.
    pub compares_counters_with_fields: bool,
}

/// The rows that one clause may speak about, besides a single row.
#[derive(Clone, Copy)]
pub(super) enum RowCombinations {
    None,
    /// Two rows of one entity, or of two entities of which neither names the other.
    UnlinkedPairs,
    /// Any two rows, and any three if the declaration has few entities.
    PairsAndTriples,
}

/// The premises of a clause over one row. Each variant includes those before it.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum PremiseKinds {
    /// The values of Booleans and enums, and the absence of a named row.
    Basic,
    /// The presence of optional fields, the states of named rows, and the declaration's own conditions.
    Extended,
    /// Conditions on the lists of the row.
    ExtendedWithLists,
}

impl Settings {
    pub(super) fn of(breadth: Breadth) -> Self {
        match breadth {
            Breadth::Plain => Self {
                rows: RowCombinations::None,
                max_premises: 1,
                premises: PremiseKinds::Basic,
                only_suggested_conclusions: false,
                compares_counters_with_fields: false,
            },
            Breadth::Pairs => Self {
                rows: RowCombinations::UnlinkedPairs,
                max_premises: 1,
                premises: PremiseKinds::Basic,
                only_suggested_conclusions: true,
                compares_counters_with_fields: true,
            },
            Breadth::Wide => Self {
                rows: RowCombinations::None,
                max_premises: 1,
                premises: PremiseKinds::ExtendedWithLists,
                only_suggested_conclusions: false,
                compares_counters_with_fields: true,
            },
            Breadth::Long => Self {
                rows: RowCombinations::PairsAndTriples,
                max_premises: 2,
                premises: PremiseKinds::Extended,
                only_suggested_conclusions: true,
                compares_counters_with_fields: true,
            },
        }
    }
}
