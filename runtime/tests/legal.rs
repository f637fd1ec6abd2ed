//! Compiles the legal twin of each illegal call; see `illegal.rs`, which writes these files.
//!
//! For a case that must pass, `trybuild` would compile all dependencies once more.
#![allow(clippy::pedantic, reason = "a twin has the form of its illegal call")]

#[rustfmt::skip]
mod commands;
#[rustfmt::skip]
mod generic;
#[rustfmt::skip]
mod states;
