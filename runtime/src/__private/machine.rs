//! The functions that the generated code of machines calls.

use super::typed::with;
use crate::hold::Unboxed;
use crate::{Prepared, Timestamp, With};

/// The holder of a row that carries no value. That of a sealed machine is no box.
pub trait DefaultHolder<Row> {
    /// Wraps a row.
    fn hold(row: Row) -> Self;

    /// Unwraps the row.
    fn release(self) -> Row;
}

impl<Row> DefaultHolder<Row> for With<Row, ()> {
    fn hold(row: Row) -> Self {
        with(row, ())
    }

    fn release(self) -> Row {
        self.row
    }
}

impl<Row> DefaultHolder<Row> for Unboxed<Row> {
    fn hold(row: Row) -> Self {
        Self(row)
    }

    fn release(self) -> Row {
        self.0
    }
}

/// Pairs a machine with a copy of its row.
pub const fn prepared<Row, M>(row: Row, machine: &mut M) -> Prepared<'_, Row, M> {
    Prepared { row, machine }
}

/// Borrows the machine that is unchanged so far.
pub const fn unchanged<'p, Row, M>(prepared: &'p Prepared<'_, Row, M>) -> &'p M {
    prepared.machine
}

/// Borrows that machine for changes of its carried value.
pub const fn unchanged_mut<'p, Row, M>(prepared: &'p mut Prepared<'_, Row, M>) -> &'p mut M {
    prepared.machine
}

/// Separates the changed row and its machine.
pub fn into_committed<Row, M>(prepared: Prepared<'_, Row, M>) -> (Row, &mut M) {
    (prepared.row, prepared.machine)
}

/// The events of one transition, which emits at most `N`.
pub type Events<E, const N: usize> = core::iter::Flatten<core::array::IntoIter<Option<E>, N>>;

/// Iterates over the events that are present.
pub fn events<E, const N: usize>(events: [Option<E>; N]) -> Events<E, N> {
    events.into_iter().flatten()
}

/// Returns the earliest deadline with its index. Of equal ones, that is the first.
#[must_use]
pub fn earliest<const N: usize>(deadlines: [Option<Timestamp>; N]) -> Option<(Timestamp, usize)> {
    deadlines.into_iter().zip(0..).filter_map(|(deadline, index)| Some((deadline?, index))).min()
}
