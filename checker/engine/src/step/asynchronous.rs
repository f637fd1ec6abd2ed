//! Steps of asynchronous systems: issuing commands that execute later, and updating views that lag.
//!
//! A command is *in flight* from its issue to its execution. Its *basis* is the addressed row as it was at the issue,
//! which rules over steps can read.
//!
//! A bound limits the commands in flight for each row. With one limit for all rows, a command to one row could block
//! those to another, and rows could not be explored separately.

use crate::rules::Builtin;
use crate::state_graph::{Action, ActionExt, Delivery, Edge, InFlightCommand, SystemState, Witness, WorldId};
use crate::step::lockstep::{Lockstep, Successor, record_fault};
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{self, RowChange, Value, World};
use selvedge_spec::ir::{Effect, EntityId};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The commands in flight, after one command was executed.
pub(super) struct InFlightAfter {
    /// Those that are still in flight, sorted.
    pub(super) waiting: Vec<InFlightCommand>,
    /// The executed command as it was issued; `None` if it was not in flight.
    pub(super) executed: Option<InFlightCommand>,
}

impl Lockstep {
    /// Issues a command, which is then in flight. No outcome answers yet, so there is nothing to evaluate. Returns
    /// `None` if the rows of the world could not be read.
    pub(super) fn issue(&self, from: WorldId, world: &SystemState, action: Action) -> Option<Successor> {
        self.with_progress(|progress| {
            let graph = &mut progress.graph;
            graph.steps += 1;
            let rows = graph.rows(from)?;
            let (entity, key) = self.addressed_row(action.command as usize);
            let basis = key.and_then(|key| rows.row(entity, key)).map(|row| Arc::new(row.clone()));

            let mut after = world.clone();
            after.in_flight.push(InFlightCommand::new(action.command_index(), basis));
            after.in_flight.sort();
            let successor = self.reach(graph, from, action, Arc::new(after));
            if self.rules.needs_edges {
                graph.add_edge(from, Edge { to: successor.number, action, answer: None });
            }
            Some(successor)
        })
    }

    /// Takes an executed command out of those in flight. `rows` are those before the step, if they could be read.
    ///
    /// If the step deletes the basis of a command in flight, that command is marked. It will find no row, or a new row
    /// with the same key.
    pub(super) fn in_flight_after(
        &self,
        rows: Option<&World>,
        world: &SystemState,
        action: Action,
        reply: &Reply,
    ) -> InFlightAfter {
        let mut in_flight = world.in_flight.clone();
        let executed = match action.way {
            Delivery::Late(index) => Some(in_flight.remove(index)),
            Delivery::AtOnce
            | Delivery::Issued
            | Delivery::Projected
            | Delivery::Start
            | Delivery::Wait(_)
            | Delivery::Skewed(_) => None,
        };
        if !in_flight.is_empty() {
            let deleted = self.deleted_rows(rows, action, reply, action.reading(world.now()));
            for waiting in in_flight.iter_mut().filter(|waiting| waiting.basis.is_some()) {
                let (entity, key) = self.addressed_row(waiting.command as usize);
                waiting.is_gone |= key.is_some_and(|key| deleted.contains(&(entity, key.clone())));
            }
            in_flight.sort();
        }
        InFlightAfter { waiting: in_flight, executed }
    }

    /// Returns the rows that a step deletes: the addressed row according to the reply, other rows according to the
    /// interpreter. Those are left out if `rows` are missing, or if the interpreter fails on them.
    fn deleted_rows(
        &self,
        rows: Option<&World>,
        action: Action,
        reply: &Reply,
        now: i64,
    ) -> BTreeSet<(EntityId, Value)> {
        let outcome = self.system.command(reply.command).outcome(reply.outcome);
        let (entity, key) = self.addressed_row(action.command as usize);
        let mut deleted = BTreeSet::new();
        if let (Effect::Delete, Some(key)) = (&outcome.effect, key) {
            deleted.insert((entity, key.clone()));
        }

        let may_delete_others = outcome.also.iter().any(|also| matches!(also.effect, Effect::Delete));
        let (id, input) = &self.commands[action.command as usize];
        if may_delete_others
            && let Some(rows) = rows
            && let Ok(expected) = interpret::step_at(&self.system, rows, *id, input, now)
        {
            let related = expected.others.into_iter().filter(|row| row.change == RowChange::Deleted);
            deleted.extend(related.map(|row| (row.entity, row.key)));
        }
        deleted
    }

    /// Updates a view that lags, by one step of its projection. The world after the step is evaluated like any other;
    /// the step itself must not change a row. Returns `None` if the view is up to date, or if the code fails.
    pub(super) fn update_view(&self, from: WorldId, world: &SystemState, action: Action) -> Option<Successor> {
        // In this kind of action, `command` is the index of a view.
        let view = action.command as usize;
        let result = self.subject.project(&world.store, view).transpose()?;
        self.with_progress(|progress| {
            let graph = &mut progress.graph;
            graph.steps += 1;
            let witness = Witness { world: from, action: Some(action) };
            let store = result.map_err(|fault| record_fault(graph, witness, fault)).ok()?;

            let successor = self.reach(graph, from, action, Arc::new(SystemState { store, ..world.clone() }));
            let to = successor.number;
            if self.rules.needs_edges && to != from {
                graph.add_edge(from, Edge { to, action, answer: None });
            }
            if graph.rows(from) != graph.rows(to) {
                graph.decide(Builtin::EventualViewsConverge, witness, || {
                    "bringing a view up to date changed a row".to_owned()
                });
            }
            Some(successor)
        })
    }
}
