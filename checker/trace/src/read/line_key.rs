//! The keys that describe a line, and are no part of a row.

use super::spelling::is_same_name;

/// A key that has the same meaning in the log of every declaration.
#[derive(Clone, Copy)]
pub(crate) enum LineKey {
    Command,
    Reply,
    Row,
    /// It has the key of a row that is gone.
    Deleted,
    /// It has the identity that the source gives to a row until it is deleted.
    Uid,
    Entity,
    /// It has `"unknown"` for a command that may not have been executed.
    Effect,
    /// It has the time of the line.
    At,
}

impl LineKey {
    pub(crate) const ALL: [Self; 8] =
        [Self::Command, Self::Reply, Self::Row, Self::Deleted, Self::Uid, Self::Entity, Self::Effect, Self::At];

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Command => "command",
            Self::Reply => "reply",
            Self::Row => "row",
            Self::Deleted => "deleted",
            Self::Uid => "uid",
            Self::Entity => "entity",
            Self::Effect => "effect",
            Self::At => "at",
        }
    }

    /// Recognises a key in any spelling. The exact one is tried first, because it is common and quick to compare.
    pub(crate) fn of(key: &str) -> Option<Self> {
        let exact = Self::ALL.into_iter().find(|line_key| line_key.name() == key);
        exact.or_else(|| Self::ALL.into_iter().find(|line_key| is_same_name(line_key.name(), key)))
    }
}

pub(crate) fn is_line_key(key: &str) -> bool {
    LineKey::ALL.into_iter().any(|line_key| is_same_name(line_key.name(), key))
}
