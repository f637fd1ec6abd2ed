//! The guards and values of the declaration as Rust expressions, for one command in one state.

mod bits;
mod code;
mod condition;
mod constant;
mod elements;
mod integer;
mod interval;
mod number;
mod place;
mod reading;
mod value;

pub(crate) use condition::{Truth, condition};
pub(crate) use constant::{simplest, struct_literal};
pub(crate) use number::instant;
pub(crate) use reading::Reading;
pub(crate) use value::{Values, visit_paths};
