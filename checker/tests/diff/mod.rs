//! `selvedge diff` as a library: pairs of declarations with known answers, and random pairs against brute force.
//! `commands/diff.rs` tests the command line.

mod brute_force;
pub(crate) mod edits;
mod forum;
mod pairs;
mod paths;
mod queries;
mod random;
mod time;

use selvedge_checker::__private::diff::{Compared, compare_with};
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_spec::ir::System;
use std::sync::Arc;

fn parse(text: &str) -> Result<Arc<System>, String> {
    Declaration::parse("pair.life", text, false).map(|declaration| declaration.system).map_err(|error| error.message)
}

/// Compares two declarations with this limit of worlds. Without Z3, the solver is a program that does not exist.
fn compare(old: &System, new: &System, has_z3: bool, worlds: usize) -> Compared {
    let mut options = Options::default();
    options.limits.worlds = Some(worlds);
    options.unbounded.solver = (!has_z3).then(|| "no-such-solver".into());
    compare_with(old, new, &options)
}
