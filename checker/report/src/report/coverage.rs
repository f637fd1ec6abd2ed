//! Counts the declared outcomes, moves, states and cells that a search reached.
//!
//! A *cell* is an outcome of a command in one *place*: a state of its row, or `None` without a row. An item that was
//! reached always counts. An unreached one counts as missing if [`Demands`] requires it, with one exception: an answer
//! for an absent row is not missing if that row exists in every world of the bound.
//!
//! Moves and states are paired with the index of their entity.

use crate::report::Coverage;
use crate::report::demands::Demands;
use crate::report::permanent_rows::PermanentRows;
use crate::steps::Cell;
use selvedge_spec::ir::{CommandId, EntityId, MoveId, StateId, System};
use std::collections::BTreeSet;

/// The cells, moves and states that searches have reached, also those of hidden entities.
#[derive(Clone, Debug, Default)]
pub struct Reached {
    pub cells: BTreeSet<Cell>,
    pub moves: BTreeSet<(usize, MoveId)>,
    pub states: BTreeSet<(usize, StateId)>,
}

/// The declared items that were reached, and those that were not.
#[must_use]
pub fn coverage(
    system: &System,
    cells: &BTreeSet<Cell>,
    moves: &BTreeSet<(usize, MoveId)>,
    states: &BTreeSet<(usize, StateId)>,
) -> Coverage {
    coverage_within(system, &PermanentRows::default(), cells, moves, states)
}

/// Like [`coverage`], but does not demand an answer for the absence of a row that exists in every world.
#[must_use]
pub fn coverage_within(
    system: &System,
    permanent: &PermanentRows<'_>,
    cells: &BTreeSet<Cell>,
    moves: &BTreeSet<(usize, MoveId)>,
    states: &BTreeSet<(usize, StateId)>,
) -> Coverage {
    let system = system.as_declared();
    let demands = Demands::new(system);
    let answered: BTreeSet<_> = cells.iter().map(|(command, _, outcome)| (*command, *outcome)).collect();
    let reached = Reached { cells: cells.clone(), moves: moves.clone(), states: states.clone() };
    let mut coverage = Coverage { reached, ..Coverage::default() };
    for (index, command) in system.commands.iter().enumerate() {
        let id = CommandId(index);
        let entity = system.entity(command.entity);
        for outcome in command.outcome_ids() {
            let is_reached = answered.contains(&(id, outcome));
            if !is_reached && permanent.rule_out(id, command, command.outcome(outcome)) {
                continue;
            }
            let name = || format!("{}.{}", command.name, command.outcome(outcome).wire);
            if is_reached || demands.requires_outcome(id, outcome) {
                coverage.outcomes.count(is_reached, name);
            }
        }
        for place in std::iter::once(None).chain(entity.state_ids().map(Some)) {
            for outcome in command.answers.at(place) {
                let is_reached = cells.contains(&(id, place, *outcome));
                let is_ruled_out = place.is_none() && permanent.contain(command.entity);
                if !is_reached && (is_ruled_out || !demands.requires_cell((id, place, *outcome))) {
                    continue;
                }
                let at = place.map_or("absent", |state| entity.state(state).name.as_str());
                let name = || format!("{}.{} in {at}", command.name, command.outcome(*outcome).wire);
                coverage.cells.count(is_reached, name);
            }
        }
    }
    for (index, entity) in system.entities.iter().enumerate() {
        for (id, mv) in entity.moves.iter().enumerate() {
            let is_reached = moves.contains(&(index, MoveId(id)));
            if is_reached || demands.requires_move(EntityId(index), MoveId(id)) {
                coverage.moves.count(is_reached, || mv.wire.clone());
            }
        }
        for state in entity.state_ids() {
            let name = || entity.state(state).name.text.clone();
            let is_reached = states.contains(&(index, state));
            if is_reached || demands.requires_state(EntityId(index), state) {
                coverage.states.count(is_reached, name);
            }
        }
    }
    coverage
}
