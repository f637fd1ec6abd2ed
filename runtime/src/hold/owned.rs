//! Rows that a store can take over, for which it needs a box.

use super::{Hold, KeyChecked, With};
use alloc::boxed::Box;

/// An owned row. A command that may delete the row requires it.
#[diagnostic::on_unimplemented(
    message = "a borrowed row cannot be deleted",
    label = "the store still keeps this row",
    note = "take the row out of the store with `remove`, or send the command to the store with `execute`"
)]
pub trait Owned<Row>: Hold<Row> {
    /// Hands the row to a store, which returns it unless it has deleted it. A row without a box is copied into one.
    #[doc(hidden)]
    fn lend<T>(mut self, store: impl FnOnce(Box<Row>) -> (Option<Box<Row>>, T)) -> (Option<Self>, T)
    where
        Self: Sized,
        Row: Clone,
    {
        let (row, result) = store(Box::new(Row::clone(&self)));
        let Some(row) = row else { return (None, result) };

        *self = *row;
        (Some(self), result)
    }
}

impl<Row> Owned<Row> for Box<Row> {
    fn lend<T>(self, store: impl FnOnce(Self) -> (Option<Self>, T)) -> (Option<Self>, T) {
        store(self)
    }
}

#[diagnostic::do_not_recommend]
impl<Row, T> Owned<Row> for With<Row, T> {}

#[diagnostic::do_not_recommend]
impl<Row, H: Owned<Row>> Owned<Row> for KeyChecked<H> {}
