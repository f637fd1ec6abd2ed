//! Exports to other formats.
//!
//! For SPIN, rumur and TLC, the export is the whole bounded system: every key, every command with every input, and all
//! outcomes. Each state of the exported model is one world, so that the checkers must find the same number.
//!
//! ```text
//! ir -> source (messages as rows, no clocks) + bound -> machine (integers, flat rows) -> promela, murphi, tla
//! ```
//!
//! The other exports describe the declaration: JSON Schema, `OpenAPI`, custom resource definitions and JSON.
//! `docs/reference/exports.md` and `docs/reference/other-checkers.md` document all of them. An export fails if the format cannot express
//! something; nothing is omitted silently.
//!
//! Effects read the values from before the step, but SPIN and rumur assign one variable after another. So a step of
//! their models saves the old values that it needs, writes the new ones, and then checks the rules.

mod amounts;
mod build;
mod changes;
mod columns;
mod constants;
mod crd;
mod declaration;
mod first_worlds;
mod identifiers;
mod keys;
mod lists;
mod literals;
mod lower;
mod machine;
mod murphi;
mod openapi;
mod promela;
mod required;
mod rules;
mod schema;
mod source;
mod symbolic;
mod target_language;
mod tla;

pub use crate::unexportable::Unexportable;
pub use crd::{crd, crd_with_spec_rules};
pub use declaration::declaration;
pub use machine::Machine;
pub use openapi::{openapi, openapi_for_actor};
pub use schema::schema;

use crate::ir::System;

/// Exports a bounded system to Promela, for SPIN.
///
/// # Errors
/// Returns an error if something within the bound cannot be expressed.
///
/// # Panics
/// Panics if `bound` is no index into [`System::bounds`].
pub fn promela(system: &System, bound: usize, with_rules: bool) -> Result<String, Unexportable> {
    Machine::new(system, bound, with_rules, promela::NAMING).map(|machine| promela::render(&machine))
}

/// Exports a bounded system to Murphi, for rumur and `CMurphi`.
///
/// # Errors
/// Returns an error if something within the bound cannot be expressed.
///
/// # Panics
/// Panics if `bound` is no index into [`System::bounds`].
pub fn murphi(system: &System, bound: usize, with_rules: bool) -> Result<String, Unexportable> {
    Machine::new(system, bound, with_rules, murphi::NAMING).map(|machine| murphi::render(&machine))
}

/// Exports a bounded system to a TLA+ module, followed by the configuration for TLC.
///
/// # Errors
/// Returns an error if something within the bound cannot be expressed.
///
/// # Panics
/// Panics if `bound` is no index into [`System::bounds`].
pub fn tla(system: &System, bound: usize, with_rules: bool) -> Result<String, Unexportable> {
    Machine::new(system, bound, with_rules, tla::NAMING).map(|machine| tla::render(&machine))
}
