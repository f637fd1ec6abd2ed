//! The stored form of an idempotency key that was erased.

use crate::locks::lock_number;

/// The command and the reply of an erased key.
pub(crate) const ERASED: &str = "null";

/// The owner of all hidden keys of a system. It is no JSON, and so no caller.
pub(crate) fn hidden_owner(system: &str) -> String {
    format!("{system} erased")
}

/// The text that stands for a key and its owner. It is stored, so it never changes.
pub(crate) fn hidden_key(owner: &str, key: &str) -> String {
    lock_number(&[owner, key]).to_string()
}
