//! Macros for the code that generated types have in common. The expansion of `lifecycle!` calls them with the names of
//! a type.
//!
//! `Serialize` and `From` need an implementation for each type. `macro_rules!` emits them faster than the procedural
//! macro, which users compile without optimisation.
//!
//! The form `@plain` of a macro leaves out the wire form, for programs without the feature `serde`.
//!
//! Generated code implements `Eq` without the derive, whose hidden method takes time to compile.

mod data;
mod newtypes;
mod replies;
mod rust_type;
mod states;
mod typed_row;
