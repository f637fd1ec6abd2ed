//! Checks without a bound: they prove what is true for every value and any number of rows, and nothing else.

mod command;
mod compiled;
mod draw;
mod draw_accounts;
mod inference;
mod pairs;
mod random;
pub(crate) mod support;
mod systems;
