//! Guards, paths and constants of the declaration as Rust expressions.

pub(crate) mod addressed_row;
pub(crate) mod condition;
pub(crate) mod constant;
pub(crate) mod number;
pub(crate) mod place;
pub(crate) mod simplify_guard;
