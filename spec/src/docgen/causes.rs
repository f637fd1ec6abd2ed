//! The outcomes that create, move and delete the rows of an entity, directly or with `also`.

use super::diagram::Taker;
use crate::ir::{Command, Effect, EntityId, Expr, MoveId, OutcomeId, RelatedChange, Root, StateId, System, Target};
use std::collections::BTreeMap;

/// The causes of each transition of an entity, in declared order.
pub(super) struct Causes<'a> {
    create: BTreeMap<StateId, Vec<Cause<'a>>>,
    /// Indexed by [`MoveId`].
    moves: Vec<Vec<Cause<'a>>>,
    delete: Vec<Cause<'a>>,
}

struct Cause<'a> {
    command: &'a Command,
    outcome: OutcomeId,
    /// `None` if the command addresses the row.
    also: Option<&'a RelatedChange>,
}

impl<'a> Causes<'a> {
    pub(super) fn new(system: &'a System, entity: EntityId) -> Self {
        let moves = system.entity(entity).moves.iter().map(|_| Vec::new()).collect();
        let mut causes = Self { create: BTreeMap::new(), moves, delete: Vec::new() };
        for command in &system.commands {
            for (id, outcome) in command.outcome_ids().zip(&command.outcomes) {
                let related = std::iter::once(None).chain(outcome.also.iter().map(Some));
                let changes = outcome.changes(command.entity).zip(related);
                for (change, also) in changes.filter(|(change, _)| change.entity == entity) {
                    let list = match change.effect {
                        Effect::Create(initial) => causes.create.entry(*initial).or_default(),
                        Effect::Move(taken) => &mut causes.moves[taken.0],
                        Effect::Delete => &mut causes.delete,
                        Effect::Update | Effect::Keep | Effect::Reject { .. } => continue,
                    };
                    list.push(Cause { command, outcome: id, also });
                }
            }
        }
        causes
    }

    /// The states in which rows are created, each with the outcomes that do so.
    pub(super) fn creating(&self) -> Vec<(StateId, Vec<Taker>)> {
        self.create.iter().map(|(state, causes)| (*state, takers(causes, None))).collect()
    }

    /// The outcomes that take a move from this state, or from any.
    pub(super) fn moving(&self, id: MoveId, from: Option<StateId>) -> Vec<Taker> {
        takers(&self.moves[id.0], from)
    }

    pub(super) fn deleting(&self, from: StateId) -> Vec<Taker> {
        takers(&self.delete, Some(from))
    }
}

fn takers(causes: &[Cause<'_>], from: Option<StateId>) -> Vec<Taker> {
    let here = causes.iter().filter(|cause| from.is_none_or(|state| cause.may_start_in(state)));
    let mut takers: Vec<Taker> = here.map(Cause::taker).collect();
    // One outcome can change several rows alike.
    takers.dedup();
    takers
}

impl Cause<'_> {
    fn taker(&self) -> Taker {
        let from = self.command.from.as_ref().map_or(String::new(), |from| format!(" from {}", from.name));
        let timer = if self.command.due.is_some() { " when due" } else { &from };
        let also = if self.also.is_some() { " (also)" } else { "" };
        let outcome = format!("{}{timer}{also}", self.command.outcome(self.outcome).wire);
        Taker { command: self.command.name.text.clone(), outcome }
    }

    /// Returns false if the guards rule out that the changed row is in this state.
    fn may_start_in(&self, state: StateId) -> bool {
        match self.also.map(|also| &also.target) {
            None => self.command.answers.at(Some(state)).contains(&self.outcome),
            Some(Target::Each { condition, .. }) => value_in(condition, &Root::Bound(0), state) != Some(false),
            Some(Target::One(lookup)) => {
                let row = Root::Other(Box::new(lookup.clone()));
                let value = |at: usize| value_in(self.command.outcomes[at].guard.as_ref()?, &row, state);
                value(self.outcome.0) != Some(false) && (0..self.outcome.0).all(|earlier| value(earlier) != Some(true))
            }
        }
    }
}

/// The value of a condition, if the state of one row decides it.
fn value_in(condition: &Expr, row: &Root, state: StateId) -> Option<bool> {
    let combined = |parts: &[Expr], decisive: bool| {
        let values: Vec<_> = parts.iter().map(|part| value_in(part, row, state)).collect();
        if values.contains(&Some(decisive)) { Some(decisive) } else { (!values.contains(&None)).then_some(!decisive) }
    };
    match condition {
        Expr::In(root, states) if root == row => Some(states.contains(&state)),
        Expr::Exists(root, exists) if root == row => Some(*exists),
        Expr::Not(inner) => value_in(inner, row, state).map(|holds| !holds),
        Expr::All(parts) => combined(parts, false),
        Expr::Any(parts) => combined(parts, true),
        _ => None,
    }
}
