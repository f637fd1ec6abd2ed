//! The ways in which a typed row holds its stored row: in a box, borrowed from a store, or next to a carried value.
//!
//! The box is the default, because a transition may copy a row that is held by value. Without an allocator, `Unboxed`
//! takes its place.

#[cfg(feature = "store")]
pub(crate) mod owned;

#[cfg(feature = "alloc")]
use alloc::boxed::Box;
use core::fmt;
use core::ops::{Deref, DerefMut};

/// The holder of a stored row: `Box<Row>` or [`With`] if the typed row owns it, `&mut Row` if a store does. Sealed.
#[diagnostic::on_unimplemented(
    message = "`{Self}` does not hold a `{Row}`",
    note = "a row is held as `Box<{Row}>` or as `&mut {Row}`"
)]
pub trait Hold<Row>: DerefMut<Target = Row> + sealed::Hold<Row> {
    /// True if the row was looked up by the key in the command, so that typed methods need not compare keys.
    #[doc(hidden)]
    const KEY_CHECKED: bool = false;
}

impl<Row> Hold<Row> for &mut Row {}

#[cfg(feature = "alloc")]
impl<Row> Hold<Row> for Box<Row> {}

/// A row without a box, and a value of the program that moves with it through every transition.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct With<Row, T> {
    pub(crate) row: Row,
    pub(crate) value: T,
}

/// Leaves the value out, so that `unwrap` works whatever a row carries.
impl<Row: fmt::Debug, T> fmt::Debug for With<Row, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("With").field(&self.row).finish_non_exhaustive()
    }
}

impl<Row, T> Deref for With<Row, T> {
    type Target = Row;

    fn deref(&self) -> &Row {
        &self.row
    }
}

impl<Row, T> DerefMut for With<Row, T> {
    fn deref_mut(&mut self) -> &mut Row {
        &mut self.row
    }
}

impl<Row, T> Hold<Row> for With<Row, T> {}

/// A copy of the row of a machine `M`, which is borrowed until the copy is committed to it or dropped.
pub struct Prepared<'a, Row, M> {
    pub(crate) row: Row,
    pub(crate) machine: &'a mut M,
}

impl<Row: fmt::Debug, M> fmt::Debug for Prepared<'_, Row, M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Prepared").field(&self.row).finish_non_exhaustive()
    }
}

impl<Row, M> Deref for Prepared<'_, Row, M> {
    type Target = Row;

    fn deref(&self) -> &Row {
        &self.row
    }
}

impl<Row, M> DerefMut for Prepared<'_, Row, M> {
    fn deref_mut(&mut self) -> &mut Row {
        &mut self.row
    }
}

impl<Row, M> Hold<Row> for Prepared<'_, Row, M> {}

/// The default holder without an allocator.
///
/// It is not `With<Row, ()>`, which programs can name: they would break when another crate turns on `alloc`.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Unboxed<Row>(pub(crate) Row);

/// Writes only the row, as a box does.
impl<Row: fmt::Debug> fmt::Debug for Unboxed<Row> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl<Row> Deref for Unboxed<Row> {
    type Target = Row;

    fn deref(&self) -> &Row {
        &self.0
    }
}

impl<Row> DerefMut for Unboxed<Row> {
    fn deref_mut(&mut self) -> &mut Row {
        &mut self.0
    }
}

impl<Row> Hold<Row> for Unboxed<Row> {}

/// A row that the dispatcher looked up by the key in the command.
#[doc(hidden)]
#[derive(Debug)]
pub struct KeyChecked<H>(pub H);

impl<H: DerefMut> Deref for KeyChecked<H> {
    type Target = H::Target;

    fn deref(&self) -> &H::Target {
        &self.0
    }
}

impl<H: DerefMut> DerefMut for KeyChecked<H> {
    fn deref_mut(&mut self) -> &mut H::Target {
        &mut self.0
    }
}

impl<Row, H: Hold<Row>> Hold<Row> for KeyChecked<H> {
    const KEY_CHECKED: bool = true;
}

mod sealed {
    pub trait Hold<Row> {}

    impl<Row> Hold<Row> for &mut Row {}
    #[cfg(feature = "alloc")]
    impl<Row> Hold<Row> for super::Box<Row> {}
    impl<Row> Hold<Row> for super::Unboxed<Row> {}
    impl<Row, T> Hold<Row> for super::With<Row, T> {}
    impl<Row, M> Hold<Row> for super::Prepared<'_, Row, M> {}
    impl<Row, H: super::Hold<Row>> Hold<Row> for super::KeyChecked<H> {}
}
