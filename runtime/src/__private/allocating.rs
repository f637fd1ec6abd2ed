//! What generated code uses of the feature `alloc`.

pub use alloc::boxed::Box;
pub use alloc::collections::BTreeSet;
pub use alloc::string::String;
pub use alloc::vec::Vec;

use super::DefaultHolder;

impl<Row> DefaultHolder<Row> for Box<Row> {
    fn hold(row: Row) -> Self {
        Self::new(row)
    }

    fn release(self) -> Row {
        *self
    }
}

/// Converts a constant string of the declaration.
#[must_use]
pub fn text(text: &str) -> String {
    String::from(text)
}

/// Converts an array to a list.
pub fn list<T, const N: usize>(items: [T; N]) -> Vec<T> {
    Vec::from(items)
}
