//! The sizes of the paths for which the solver is asked.
//!
//! A path makes some *passes* through a list of all outcomes, in which each step is optional for each row. Its *loops*
//! are the parts that it can repeat any number of times.

use super::pattern::Loops;
use selvedge_spec::ir::{Entity, EntityId, System, Type, TypeKind};

#[derive(Clone, Copy)]
pub(super) struct PathSize {
    pub(super) rows: PathRows,
    pub(super) passes: usize,
    pub(super) loops: Loops,
}

#[derive(Clone, Copy)]
pub(super) enum PathRows {
    /// This many of each entity.
    Each(usize),
    /// Two of each entity, and four of one whose key is a record. Such a key mostly relates two rows, so each pair gets one.
    Pairs,
    /// This many rows of each entity to which nothing refers, and one row of every other entity. So the many rows refer
    /// to the same row, and compete for its limits.
    Sharing(usize),
}

impl PathRows {
    /// Returns the number of rows for each entity of `with_logs`, which is the `declared` system with further entities
    /// that log its messages. Returns `None` for `Pairs` if no key is a record.
    pub(super) fn counts(self, with_logs: &System, declared: &System) -> Option<Vec<usize>> {
        let entities = &with_logs.entities;
        let has_record_key =
            |entity: &Entity| matches!(with_logs.underlying_kind(&entity.key.ty), Some(TypeKind::Record(_)));
        Some(match self {
            Self::Each(count) => vec![count; entities.len()],
            Self::Pairs if !entities.iter().any(has_record_key) => return None,
            Self::Pairs => entities.iter().map(|entity| if has_record_key(entity) { 4 } else { 2 }).collect(),
            // A reference in the log of a message does not count.
            Self::Sharing(count) => (0..entities.len())
                .map(|entity| if is_referred_to(declared, EntityId(entity)) { 1 } else { count })
                .collect(),
        })
    }
}

/// The sizes that are tried in turn.
pub(super) const SIZES: [PathSize; 13] = [
    PathSize { rows: PathRows::Each(1), passes: 3, loops: Loops::None },
    PathSize { rows: PathRows::Each(2), passes: 2, loops: Loops::None },
    PathSize { rows: PathRows::Each(2), passes: 4, loops: Loops::None },
    PathSize { rows: PathRows::Each(1), passes: 2, loops: Loops::Steps },
    PathSize { rows: PathRows::Pairs, passes: 3, loops: Loops::None },
    PathSize { rows: PathRows::Sharing(4), passes: 4, loops: Loops::None },
    PathSize { rows: PathRows::Each(1), passes: 3, loops: Loops::Passes },
    PathSize { rows: PathRows::Each(1), passes: 4, loops: Loops::Steps },
    PathSize { rows: PathRows::Each(3), passes: 3, loops: Loops::None },
    PathSize { rows: PathRows::Each(1), passes: 5, loops: Loops::Passes },
    PathSize { rows: PathRows::Each(1), passes: 8, loops: Loops::Steps },
    PathSize { rows: PathRows::Each(6), passes: 1, loops: Loops::None },
    PathSize { rows: PathRows::Each(1), passes: 12, loops: Loops::None },
];

fn is_referred_to(system: &System, entity: EntityId) -> bool {
    system.entities.iter().flat_map(|other| &other.fields).any(|field| field.ty == Type::Ref(entity))
}
