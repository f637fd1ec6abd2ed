//! Writes the Rust of a machine that needs no runtime. It compiles with Rust 1.63, names only `core` and `alloc`, and has neither
//! `unsafe` nor a panic.
//!
//! | module | job |
//! |---|---|
//! | `export` | the code as a formatted file |
//! | `source` | reads a machine from a file |
//! | `probe` | the code with a function that compares one of its steps with that of the interpreter |
//! | `module` | all items, for both widths of a `usize` |
//! | `methods` | constructors, transitions and timers |
//! | `items` | the types: declared ones, states, events, errors, and the machine |
//! | `expressions` | guards and values |
//! | `scope` | names and types for all of these |
//!
//! A module imports only modules below it in this table. The expansion of contexts shares [`docs`] and [`ident`].

pub mod docs;
#[cfg(feature = "export")]
mod export;
mod expressions;
pub mod ident;
mod items;
mod methods;
mod module;
mod probe;
mod scope;
mod source;

#[cfg(feature = "export")]
pub use export::{export, is_exported};
pub use module::expand;
pub use probe::expand_probe;
pub use source::read;
