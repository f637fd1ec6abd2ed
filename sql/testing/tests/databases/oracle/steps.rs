//! Follows a real run in the system that the checker explores, in which messages are rows.

use super::run::{Run, Step};
use selvedge_spec::interpret::{self, World};
use selvedge_spec::ir::System;
use std::collections::BTreeSet;

/// Fails unless each step of the run is one of `explored`, with the same outcome and the same rows.
///
/// A delivery does not say which of several equal messages it delivers, so this keeps every world that fits.
pub(super) fn follow(run: &Run, explored: &System) -> Result<(), String> {
    let first = interpret::first_worlds(explored, &explored.bounds[0]);
    let mut worlds: BTreeSet<World> =
        first.into_iter().filter(|it| shows(explored, it, &run.moments[0].world)).collect();

    for (index, step) in run.steps.iter().enumerate() {
        worlds = worlds.iter().flat_map(|world| successors(explored, world, step)).collect();
        if worlds.is_empty() {
            let name = &run.system.command(step.result.command).name;
            return Err(format!("the checker lacks step {} of the run, a `{name}`", index + 1));
        }
    }
    Ok(())
}

fn successors(explored: &System, world: &World, step: &Step) -> Vec<World> {
    let id = step.result.command;
    let command = explored.command(id);
    let mut inputs = vec![step.input.clone()];
    if command.from.is_some() {
        inputs = interpret::inputs(&explored.bounds[0], id).collect();
        inputs.retain(|input| interpret::declared_input(command, world, input) == step.input);
    }

    let mut successors = Vec::new();
    for input in inputs {
        let result = interpret::step_at(explored, world, id, &input, step.at).unwrap();
        let mut after = world.clone();
        interpret::apply(&mut after, &result);
        if result.outcome == step.result.outcome && shows(explored, &after, &step.after) {
            successors.push(after);
        }
    }
    successors
}

/// Returns true if a world of the checker has these rows, besides those that stand for messages.
fn shows(explored: &System, world: &World, rows: &World) -> bool {
    world.all_rows().filter(|(entity, _)| !explored.is_hidden(*entity)).eq(rows.all_rows())
}
