//! Compiles the legal twin of each illegal call; see `illegal.rs`, which writes these files.
//!
//! For a case that must pass, `trybuild` would compile all dependencies once more.
#![allow(clippy::pedantic, reason = "a twin has the form of its illegal call")]

#[rustfmt::skip]
#[path = "illegal/commands_twin.rs"]
mod commands;

#[rustfmt::skip]
#[path = "illegal/generic_twin.rs"]
mod generic;

#[rustfmt::skip]
#[path = "illegal/moves_twin.rs"]
mod moves;

#[rustfmt::skip]
#[path = "illegal/states_twin.rs"]
mod states;
