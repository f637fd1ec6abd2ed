//! Independent checkers find the same: SPIN and rumur explore the output of `selvedge export`.

mod command;
mod document;
mod lists;
mod numbers;
mod related;
pub(crate) mod small;
mod systems;
mod time;
mod tools;
