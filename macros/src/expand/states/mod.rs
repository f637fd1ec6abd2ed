//! Rows and their states: the stored row, a type for each state, and the typed row.

pub(crate) mod any_state;
pub(crate) mod carried;
mod facts;
pub(crate) mod getters;
pub(crate) mod loading;
pub(crate) mod may_become;
pub(crate) mod prepared;
pub(crate) mod row;
mod rules;
pub(crate) mod state_types;
pub(crate) mod typed_row;
