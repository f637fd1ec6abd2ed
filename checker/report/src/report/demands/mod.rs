//! The outcomes, cells, moves and states that some path has to reach: those that the author has written, and wants.
//!
//! With `never panics: self in Panicked`, no path has to reach `Panicked`, nor the transitions into it or out of it.
//! Leaving out such an item cannot hide a fault in a rule: a path that reaches it is judged like any other.
//!
//! The demands are derived in this order:
//!
//! 1. An outcome is *excused* if the author has exempted it, or a rule forbids its cells ([`forbidden`]).
//! 2. A state is *waived* if the author allows it to be unreachable, or a rule forbids it.
//! 3. An outcome is *wanted* if it is not excused, and can answer outside the waived states. A state into which only
//!    unwanted outcomes lead is waived too, so this step is repeated.
//! 4. A wanted outcome is *required*, unless it prevents an [`overflow`] or is only a *precaution*: an answer to inputs
//!    that the command's sender may never send ([`senders`]).
//!
//! A *cell* is an outcome of a command in one *place*: a state of its row, or `None` without a row.

mod forbidden;
mod known_values;
mod machines;
mod overflow;
mod senders;

use crate::rules::Builtin;
use crate::steps::Cell;
use forbidden::{Consequence, consequence_of, is_forbidden_state};
use machines::has_unlisted_sources;
use overflow::guards_against_overflow;
use selvedge_spec::ir::{
    Change, Command, CommandId, Effect, EntityId, MoveId, Outcome, OutcomeId, StateId, System, entered_state,
};
use senders::{has_sender, is_precaution};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The required coverage of a declaration.
#[derive(Debug)]
pub struct Demands {
    system: Arc<System>,
    /// The outcomes that are allowed never to answer, or that a rule forbids.
    excused: BTreeSet<(CommandId, OutcomeId)>,
    /// The cells that a rule forbids. Their outcomes may be wanted in other states.
    forbidden_cells: BTreeSet<Cell>,
    waived_states: BTreeSet<(EntityId, StateId)>,
}

impl Demands {
    /// Derives the demands of a system as it is declared.
    #[must_use]
    pub fn new(system: &Arc<System>) -> Self {
        let mut demands = Self {
            system: Arc::clone(system),
            excused: BTreeSet::new(),
            forbidden_cells: BTreeSet::new(),
            waived_states: BTreeSet::new(),
        };
        for (id, outcome) in outcomes(system) {
            let consequences = consequences(system, id, outcome);
            let forbidden = consequences.iter().filter(|(_, consequence)| *consequence == Consequence::BreaksRule);
            demands.forbidden_cells.extend(forbidden.map(|(cell, _)| *cell));
            if system.is_exempt(Builtin::EveryOutcomeReached.name(), id, outcome) || breaks_rule(&consequences) {
                demands.excused.insert((id, outcome));
            }
        }

        // The analysis has no facts about a state that it finds unreachable. The author must have allowed that with
        // `#[allow(unreachable_state)]`, or the declaration would be invalid.
        for (entity, state) in states(system) {
            if system.entity(entity).facts[state.0].is_none() || is_forbidden_state(system, entity, state) {
                demands.waived_states.insert((entity, state));
            }
        }

        // Waiving a state waives the outcomes that need it, and so perhaps the next state. That can only begin at an
        // excused outcome or a waived state.
        if !demands.excused.is_empty() || !demands.waived_states.is_empty() {
            while let Some(state) = states(system).find(|(entity, state)| demands.is_cut_off(*entity, *state)) {
                demands.waived_states.insert(state);
            }
        }
        demands
    }

    pub(super) fn system(&self) -> &System {
        &self.system
    }

    /// Lists the outcomes that need no path because a rule forbids them, such as `Fail.panicked`.
    #[must_use]
    pub fn forbidden_outcomes(system: &System) -> Vec<String> {
        let forbidden = outcomes(system).filter(|(id, outcome)| breaks_rule(&consequences(system, *id, *outcome)));
        let named = forbidden.map(|(id, outcome)| (system.command(id), outcome));
        named.map(|(command, outcome)| format!("{}.{}", command.name, command.outcome(outcome).name)).collect()
    }

    /// Returns true if a rule forbids a cell, or the state in which it begins.
    #[must_use]
    pub fn forbids_cell(&self, cell @ (id, place, _): Cell) -> bool {
        let entity = self.system.command(id).entity;
        self.forbidden_cells.contains(&cell)
            || place.is_some_and(|state| is_forbidden_state(&self.system, entity, state))
    }

    /// Returns true if some row has to be in a state.
    #[must_use]
    pub fn requires_state(&self, entity: EntityId, state: StateId) -> bool {
        !self.waived_states.contains(&(entity, state))
    }

    /// Returns true if some row has to take a move.
    #[must_use]
    pub fn requires_move(&self, entity: EntityId, id: MoveId) -> bool {
        let declared = self.system.entity(entity).move_(id);
        self.wants_outcome_with(&|change| takes_move(change, entity, id))
            && self.requires_state(entity, declared.to)
            && declared.from.iter().any(|state| self.requires_state(entity, *state))
    }

    /// Returns true if an outcome has to answer.
    #[must_use]
    pub fn requires_outcome(&self, id: CommandId, outcome: OutcomeId) -> bool {
        let command = self.system.command(id);
        self.is_wanted(id, outcome)
            && !is_precaution(&self.system, command, outcome)
            && !guards_against_overflow(&self.system, command, outcome)
    }

    /// Returns true if an outcome has to answer in a state, or without a row.
    ///
    /// The outcome and the state must both be required, and the analysis must know the states of the command
    /// (`requires_cells`). The last two conditions exempt outcomes whose states the author has not listed: a machine's
    /// transition from `any` or from a group, its `refused`, and `otherwise => reject`.
    #[must_use]
    pub fn requires_cell(&self, (id, place, outcome): Cell) -> bool {
        let command = self.system.command(id);
        Self::requires_cells(command)
            && self.requires_outcome(id, outcome)
            && place.is_none_or(|state| self.requires_state(command.entity, state))
            && !self.forbidden_cells.contains(&(id, place, outcome))
            && !has_unlisted_sources(&self.system, id, outcome)
            && !rejects_the_rest(command.outcome(outcome))
    }

    /// Returns true if the outcomes of a command have to answer in each state in which the analysis expects them.
    ///
    /// The analysis expects too many states if guards read other rows or a list. And if the system itself sends the
    /// command, it may never do so while the row is in some of the states.
    #[must_use]
    pub fn requires_cells(command: &Command) -> bool {
        let mut guards = command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref());
        !has_sender(command) && !guards.any(|guard| guard.relates_rows() || guard.reads_elements())
    }

    /// Returns true unless an outcome is excused, or needs a row in a waived state.
    #[must_use]
    pub fn is_wanted(&self, id: CommandId, outcome: OutcomeId) -> bool {
        let command = self.system.command(id);
        let required_states =
            self.system.entity(command.entity).state_ids().filter(|state| self.requires_state(command.entity, *state));
        let mut required_places = required_states.map(Some).chain([None]);
        !self.excused.contains(&(id, outcome))
            && required_places.any(|place| command.answers.at(place).contains(&outcome))
    }

    /// Returns true for a state that is not yet waived, although no wanted outcome leads into it any more.
    fn is_cut_off(&self, id: EntityId, state: StateId) -> bool {
        let entity = self.system.entity(id);
        let enters = |change: &Change<'_>| change.entity == id && entered_state(entity, change.effect) == Some(state);
        let has_way_in = || self.outcomes_with(&enters).next().is_some();
        self.requires_state(id, state) && has_way_in() && !self.wants_outcome_with(&enters)
    }

    fn wants_outcome_with(&self, is_sought: &dyn Fn(&Change<'_>) -> bool) -> bool {
        self.outcomes_with(is_sought).any(|(command, outcome)| self.is_wanted(command, outcome))
    }

    /// Iterates over the outcomes that make such a change to their own row, or to the target of an `also`.
    fn outcomes_with(&self, is_sought: &dyn Fn(&Change<'_>) -> bool) -> impl Iterator<Item = (CommandId, OutcomeId)> {
        outcomes(&self.system).filter(move |(id, outcome)| {
            let command = self.system.command(*id);
            command.outcome(*outcome).changes(command.entity).any(|change| is_sought(&change))
        })
    }
}

fn outcomes(system: &System) -> impl Iterator<Item = (CommandId, OutcomeId)> {
    let commands = system.commands.iter().enumerate();
    commands.flat_map(|(index, command)| command.outcome_ids().map(move |outcome| (CommandId(index), outcome)))
}

/// Lists the cells in which the analysis expects an outcome, each with what the outcome does to the rules there.
fn consequences(system: &System, id: CommandId, outcome: OutcomeId) -> Vec<(Cell, Consequence)> {
    let command = system.command(id);
    let places = system.entity(command.entity).state_ids().map(Some).chain([None]);
    let cells = places.filter(|place| command.answers.at(*place).contains(&outcome)).map(|place| (id, place, outcome));
    cells.map(|cell| (cell, consequence_of(system, cell))).collect()
}

/// Returns true if an outcome breaks a rule wherever it can answer while the rules hold.
fn breaks_rule(consequences: &[(Cell, Consequence)]) -> bool {
    let has = |sought: Consequence| consequences.iter().any(|(_, consequence)| *consequence == sought);
    has(Consequence::BreaksRule) && !has(Consequence::Unknown)
}

fn states(system: &System) -> impl Iterator<Item = (EntityId, StateId)> {
    let entities = system.entities.iter().enumerate();
    entities.flat_map(|(index, entity)| entity.state_ids().map(move |state| (EntityId(index), state)))
}

fn takes_move(change: &Change<'_>, entity: EntityId, id: MoveId) -> bool {
    change.entity == entity && matches!(change.effect, Effect::Move(taken) if *taken == id)
}

/// Returns true for `otherwise => reject ...`. Its author has not said that anything is left to reject in each state.
fn rejects_the_rest(outcome: &Outcome) -> bool {
    outcome.guard.is_none() && outcome.is_rejection()
}
