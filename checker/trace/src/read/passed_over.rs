//! Collects the ways in which valid lines deviate from the wire format, for the report.

use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The greatest number of keys or columns that a report or a message lists.
pub(crate) const MAX_NAMED: usize = 20;

/// The greatest number of unknown keys, and of other spellings, that are remembered.
pub(crate) const MAX_KEYS: usize = 1_000;

/// The number of bytes of such a key that are kept.
const LONGEST_KEY: usize = 80;

/// The deviations from the wire format that the check has passed over.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PassedOver {
    /// The first 1,000 keys that the declaration does not know.
    pub keys: BTreeSet<String>,
    /// True if `null` stood for an absent value.
    pub nulls: bool,
    /// True if an integer was written like `1.0`.
    pub floats: bool,
    /// Keys and names in another spelling, each with the declared one as which it was read.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub spellings: BTreeMap<String, String>,
    /// Other forms of values that were read, in words.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub forms: BTreeSet<&'static str>,
}

impl PassedOver {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn note_key(&mut self, key: &str) {
        if self.keys.len() < MAX_KEYS && !self.keys.contains(key) {
            self.keys.insert(shortened(key));
        }
    }

    pub(crate) fn note_spelling(&mut self, found: &str, declared: &str) {
        if self.spellings.len() < MAX_KEYS && !self.spellings.contains_key(found) {
            self.spellings.insert(shortened(found), declared.to_owned());
        }
    }

    pub(crate) fn add(&mut self, other: &Self) {
        other.keys.iter().for_each(|key| self.note_key(key));
        other.spellings.iter().for_each(|(found, declared)| self.note_spelling(found, declared));
        self.forms.extend(&other.forms);
        self.nulls |= other.nulls;
        self.floats |= other.floats;
    }
}

fn shortened(key: &str) -> String {
    key[..key.floor_char_boundary(LONGEST_KEY)].to_owned()
}

pub(crate) fn unknown_keys(passed: &PassedOver) -> String {
    let keys = first_of(passed.keys.iter().map(|key| format!("`{}`", key.escape_debug())));
    format!("unknown {} {keys}", if passed.keys.len() == 1 { "key" } else { "keys" })
}

/// The first items, and the number of the others.
pub(crate) fn first_of(items: impl ExactSizeIterator<Item = String>) -> String {
    let count = items.len();
    let first = items.take(MAX_NAMED).collect::<Vec<_>>().join(", ");
    match count {
        ..=MAX_NAMED => first,
        // No more than these are remembered.
        MAX_KEYS => format!("{first} and at least {} more", count - MAX_NAMED),
        _ => format!("{first} and {} more", count - MAX_NAMED),
    }
}
