//! The items that generated code and the other crates of Selvedge use. They can change in any release.

#[cfg(feature = "alloc")]
mod allocating;
#[cfg(feature = "alloc")]
pub mod elements;
mod integer;
mod machine;
#[cfg(feature = "json")]
pub mod rust_value;
#[cfg(feature = "serde")]
mod serializing;
#[cfg(feature = "store")]
mod storing;
pub mod time;
pub mod typed;

pub use crate::hold::{KeyChecked, Unboxed};
pub use crate::{
    __selvedge_any_state as any_state, __selvedge_carrier as carrier, __selvedge_illegal as illegal,
    __selvedge_limited_text as limited_text, __selvedge_newtype as newtype, __selvedge_outcomes as outcomes,
    __selvedge_ranged_duration as ranged_duration, __selvedge_ranged_int as ranged_int, __selvedge_record as record,
    __selvedge_reply as reply, __selvedge_reply_from as reply_from, __selvedge_row_key as row_key,
    __selvedge_rust_type as rust_type, __selvedge_store_only as store_only, __selvedge_tagged_enum as tagged_enum,
    __selvedge_typed_row as typed_row, __selvedge_unit_enum as unit_enum,
};
#[cfg(feature = "alloc")]
pub use allocating::*;
pub use integer::Integer;
pub use machine::{DefaultHolder, Events, earliest, events, into_committed, prepared, unchanged, unchanged_mut};
pub use selvedge_arithmetic::fnv1a;
#[cfg(feature = "serde")]
pub use serializing::*;
#[cfg(feature = "store")]
pub use storing::*;

// The macro is compiled once for the host, while this crate can have other features for the target than for a build
// script. So each build of this crate picks the entry point that expands to what it has.
core::cfg_select! {
    feature = "store" => { pub use selvedge_macros::lifecycle_with_store as lifecycle_impl; }
    feature = "json" => { pub use selvedge_macros::lifecycle_with_json as lifecycle_impl; }
    feature = "serde" => { pub use selvedge_macros::lifecycle_with_serde as lifecycle_impl; }
    feature = "alloc" => { pub use selvedge_macros::lifecycle_with_alloc as lifecycle_impl; }
    _ => { pub use selvedge_macros::lifecycle_without_features as lifecycle_impl; }
}

use crate::hold::Hold;
use crate::{Timestamp, Unmet};
use core::fmt;
use core::hash::Hash;

/// A row with a key.
pub trait Keyed {
    /// The type of the key.
    type Key: Hash + Ord;

    /// Returns the key.
    fn key(&self) -> &Self::Key;
}

/// The return type of illegal methods.
#[derive(Debug)]
pub enum Illegal {}

/// The body of illegal methods.
///
/// # Panics
/// Always. No code that calls an illegal method compiles.
#[must_use]
pub fn illegal() -> Illegal {
    unreachable!("a call of an illegal method does not compile")
}

/// The bound of commands that read or change other rows, outside the store. No type implements it.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is answered by the store",
    label = "this command reads or changes other rows",
    note = "send it to the store with `execute`"
)]
pub trait NeedsNoStore {}

/// Unwraps a value that the declaration proves present.
///
/// # Panics
/// If the value is absent, which would be a bug in Selvedge.
#[track_caller]
pub fn present<T>(value: Option<T>) -> T {
    value.expect("the declaration proves this value present")
}

/// Narrows a computed number. The declaration proves that it fits; otherwise the result is the nearest integer.
#[must_use]
pub fn integer(number: i128) -> i64 {
    i64::try_from(number).unwrap_or(if number < 0 { i64::MIN } else { i64::MAX })
}

/// The length of a list or a set, in constant time also without optimisation.
pub fn length(list: impl IntoIterator<IntoIter: ExactSizeIterator>) -> i64 {
    i64::try_from(list.into_iter().len()).unwrap_or(i64::MAX)
}

/// Converts a constant timestamp of the declaration.
///
/// # Panics
/// If the text is not a timestamp, which would be a bug in Selvedge: the macro has checked it.
#[must_use]
pub fn timestamp(text: &str) -> Timestamp {
    text.parse().expect("the macro has checked this timestamp")
}

/// Checks a requirement on the rows in a state.
///
/// # Errors
/// If the requirement is not satisfied.
pub fn ensure(satisfied: bool, state: &'static str, path: &'static str, must: &'static str) -> Result<(), Unmet> {
    if satisfied { Ok(()) } else { Err(Unmet { state, path, must }) }
}

/// Checks that the input of a typed method has the key of the row on which it is called.
///
/// # Panics
/// If the keys differ. No declared rejection describes that, and executing the command would emit an event with the
/// wrong key.
#[inline]
#[track_caller]
pub fn check_key<Row: Keyed, R: Hold<Row>>(row: &R, key: &Row::Key, command: &str) {
    if !R::KEY_CHECKED && row.key() != key {
        wrong_key(command);
    }
}

/// Panics. A separate function keeps the formatting of the message out of the callers.
#[cold]
#[inline(never)]
#[track_caller]
fn wrong_key(command: &str) -> ! {
    panic!("the input of `{command}` names another row than the one it was called on")
}

/// Writes the message of an error: its name in words, then its present fields.
pub struct ErrorMessage<'a, 'f> {
    f: &'a mut fmt::Formatter<'f>,
    separator: &'static str,
}

impl<'a, 'f> ErrorMessage<'a, 'f> {
    /// Writes the name of the error.
    ///
    /// # Errors
    /// Those of the formatter.
    pub fn new(f: &'a mut fmt::Formatter<'f>, name: &str) -> Result<Self, fmt::Error> {
        f.write_str(name)?;
        Ok(Self { f, separator: ": " })
    }

    /// Writes a field.
    ///
    /// # Errors
    /// Those of the formatter.
    pub fn field(&mut self, name: &str, value: &dyn fmt::Display) -> fmt::Result {
        let separator = core::mem::replace(&mut self.separator, ", ");
        write!(self.f, "{separator}{name} {value}")
    }

    /// Writes a field if it is present.
    ///
    /// # Errors
    /// Those of the formatter.
    pub fn optional<T: fmt::Display>(&mut self, name: &str, value: Option<&T>) -> fmt::Result {
        value.map_or(Ok(()), |value| self.field(name, value))
    }
}
