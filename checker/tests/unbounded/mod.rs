//! Checks without a bound: they prove what is true for every value and any number of rows, and nothing else.

mod built_keys;
mod command;
mod compiled;
mod inference;
mod kept;
mod laws;
mod pairs;
mod passive;
mod postponed;
mod preconditions;
mod random;
mod rust_types;
mod services;
mod single_rows;
mod solver_errors;
mod solver_paths;
pub(crate) mod support;
mod systems;
mod text_lengths;
