//! Counts the declared outcomes, moves, states and cells that a search reached.
//!
//! A *cell* is an outcome of a command in one *place*: a state of its row, or `None` without a row. An item that was
//! reached always counts. An unreached one counts as missing if [`Demands`] requires it, with one exception: an answer
//! for an absent row is not missing if that row exists in every world of the bound.
//!
//! Moves and states are paired with the index of their entity.

use crate::report::demands::Demands;
use crate::report::permanent_rows::PermanentRows;
use crate::report::{Coverage, Share};
use crate::steps::Cell;
use selvedge_spec::ir::{CommandId, EntityId, LoweredSystem, MoveId, OutcomeId, StateId, System};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The cells, moves and states that searches have reached, also those of hidden entities.
#[derive(Clone, Debug, Default)]
pub struct Reached {
    /// Each command, state of the addressed row and outcome that have occurred together.
    pub cells: BTreeSet<Cell>,
    /// The moves, each with the index of its entity.
    pub moves: BTreeSet<(usize, MoveId)>,
    /// The states, each with the index of its entity.
    pub states: BTreeSet<(usize, StateId)>,
}

impl Reached {
    /// Returns true if an outcome has answered, in any state.
    #[must_use]
    pub fn has_outcome(&self, command: CommandId, outcome: OutcomeId) -> bool {
        let mut of_command = self.cells.range((command, None, OutcomeId(0))..).take_while(|cell| cell.0 == command);
        of_command.any(|cell| cell.2 == outcome)
    }

    /// Adds what another search has reached.
    pub fn extend(&mut self, other: &Self) {
        self.cells.extend(&other.cells);
        self.moves.extend(&other.moves);
        self.states.extend(&other.states);
    }
}

/// Counts the declared items that were reached, and those that were not.
#[must_use]
pub fn coverage(system: &LoweredSystem, reached: Reached) -> Coverage {
    coverage_within(&Demands::new(&Arc::new(system.as_declared().clone())), &PermanentRows::default(), reached)
}

/// Like [`coverage`], but does not demand an answer for the absence of a row that exists in every world.
#[must_use]
pub fn coverage_within(demands: &Demands, permanent: &PermanentRows<'_>, reached: Reached) -> Coverage {
    let counter = Counter { system: demands.system(), demands, permanent, reached: &reached };
    let (cells, excused_cells) = counter.cells();
    Coverage {
        outcomes: counter.outcomes(),
        moves: counter.moves(),
        states: counter.states(),
        cells,
        excused_cells,
        reached,
    }
}

/// Compares what was reached with what is demanded.
struct Counter<'a> {
    system: &'a System,
    demands: &'a Demands,
    permanent: &'a PermanentRows<'a>,
    reached: &'a Reached,
}

impl Counter<'_> {
    fn outcomes(&self) -> Share {
        let answered: BTreeSet<_> =
            self.reached.cells.iter().map(|(command, _, outcome)| (*command, *outcome)).collect();
        let mut share = Share::default();
        for (id, command) in (0..).map(CommandId).zip(&self.system.commands) {
            for outcome_id in command.outcome_ids() {
                let outcome = command.outcome(outcome_id);
                let is_reached = answered.contains(&(id, outcome_id));
                let is_demanded =
                    || !self.permanent.rule_out(id, command, outcome) && self.demands.requires_outcome(id, outcome_id);
                if is_reached || is_demanded() {
                    share.count(is_reached, || format!("{}.{}", command.name, outcome.wire));
                }
            }
        }
        share
    }

    /// Also returns the cells that are neither reached nor demanded.
    fn cells(&self) -> (Share, BTreeSet<Cell>) {
        let mut share = Share::default();
        let mut excused = BTreeSet::new();
        for (id, command) in (0..).map(CommandId).zip(&self.system.commands) {
            let entity = self.system.entity(command.entity);
            for place in std::iter::once(None).chain(entity.state_ids().map(Some)) {
                let is_possible_place = place.is_some() || !self.permanent.contain(command.entity);
                let at = place.map_or("absent", |state| entity.state(state).name.as_str());

                for &outcome in command.answers.at(place) {
                    let cell = (id, place, outcome);
                    let is_reached = self.reached.cells.contains(&cell);
                    if is_reached || (is_possible_place && self.demands.requires_cell(cell)) {
                        share.count(is_reached, || {
                            format!("{}.{} in {at}", command.name, command.outcome(outcome).wire)
                        });
                    } else {
                        excused.insert(cell);
                    }
                }
            }
        }
        (share, excused)
    }

    fn moves(&self) -> Share {
        let mut share = Share::default();
        for (index, entity) in self.system.entities.iter().enumerate() {
            for (id, declared) in (0..).map(MoveId).zip(&entity.moves) {
                let is_reached = self.reached.moves.contains(&(index, id));
                if is_reached || self.demands.requires_move(EntityId(index), id) {
                    share.count(is_reached, || declared.wire.clone());
                }
            }
        }
        share
    }

    fn states(&self) -> Share {
        let mut share = Share::default();
        for (index, entity) in self.system.entities.iter().enumerate() {
            for state in entity.state_ids() {
                let is_reached = self.reached.states.contains(&(index, state));
                if is_reached || self.demands.requires_state(EntityId(index), state) {
                    share.count(is_reached, || entity.state(state).name.text.clone());
                }
            }
        }
        share
    }
}
