//! The clock of a concrete run: time passing, and the assumptions of the bound about it.
//!
//! A timer with a `delay` is not due for longer than that without a break. Its own step starts the delay again. A
//! message counts as a timer that is due while its delivery is *owed*: it waits to be accepted, and no other message
//! holds it back. A command *fires* if it is the step of a timer that is due, or delivers a message.
//!
//! For example, a timer with a delay of 5s is due at 12:00:00, so time cannot pass 12:00:05 until it fires. If a step
//! at 12:00:03 moves its instant into the past, that limit stays. If it moves it to 12:01:00, the limit becomes
//! 12:01:05.

use crate::rules::time_assumptions::CLOCK_END;
use crate::rules::{Builtin, TimerRule};
use crate::state_graph::{Action, Clock, Delivery, StateGraph, SystemState, Witness, WorldId};
use crate::step::lockstep::{Lockstep, Successor};
use crate::subject::OpaqueWorld;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, World, due_at, is_owed, restarts_delay};
use selvedge_spec::ir::{CommandId, System};
use std::sync::Arc;

/// Returns the instant at which a command is due for the row that it addresses. A message that is owed has no instant
/// of its own, and counts as due from the start of the clock.
///
/// Returns `None` if the row does not exist or has no such timer, or if the timer reads an absent value.
fn due_instant(system: &System, sent: &(CommandId, Input), rows: &World) -> Option<i64> {
    let (id, input) = sent;
    let command = system.command(*id);
    if command.inbox.is_some() {
        return if is_owed(system, rows, *id, input) { Some(system.clock_start) } else { None };
    }

    let key = input.0[command.key_input].as_ref()?;
    let row = rows.row(command.entity, key)?;
    due_at(system, *id, row).ok()?
}

/// Returns the instant from which a timer of a first world is due.
pub(crate) fn first_due_since(system: &System, command: &(CommandId, Input), rows: &World) -> Option<i64> {
    due_instant(system, command, rows).map(|due| due.max(system.clock_start))
}

impl Lockstep {
    /// Iterates over the commands that have a `delay`, each with its index and its *limit*: the longest time for which
    /// it can stay due. That is the `delay`, plus the skew of the clock that it reads.
    fn delayed(&self) -> impl Iterator<Item = (usize, i64)> {
        let commands = self.commands.iter().enumerate();
        commands.filter_map(|(index, (id, _))| Some((index, self.rules.time.limits[id.0]?)))
    }

    /// Returns the instant from which a timer with a `delay` is due, or will be. The clock of a first world lists no
    /// timers, so there the instant comes from the rows.
    fn due_since(&self, world: &SystemState, rows: &World, command: usize) -> Option<i64> {
        let known = world.clock.iter().flat_map(|clock| &clock.due_since).find(|(timer, _)| *timer == command);
        known.map(|(_, since)| *since).or_else(|| first_due_since(&self.system, &self.commands[command], rows))
    }

    /// Returns the last instant that a world can reach before a timer has to fire; `None` if there is no such limit,
    /// or the rows cannot be read.
    #[must_use]
    pub fn deadline(&self, world: &SystemState) -> Option<i64> {
        let rows = self.subject.observe_at(&world.store, world.now()).ok()?.rows;
        self.delayed()
            .filter_map(|(index, limit)| Some(self.due_since(world, &rows, index)?.saturating_add(limit)))
            .min()
    }

    /// Returns the most by which the clock of the command with this index differs from the true time.
    #[must_use]
    pub fn skew(&self, command: usize) -> i64 {
        self.commands.get(command).map_or(0, |(id, _)| self.rules.time.skews[id.0])
    }

    /// Returns false if a step waits longer than a `delay` allows, or reads a clock beyond its `skew`.
    #[must_use]
    pub fn assumptions_allow(&self, world: &SystemState, action: Action) -> bool {
        match action.way {
            Delivery::Wait(time) => {
                let latest = self.deadline(world).unwrap_or(CLOCK_END).min(CLOCK_END);
                (1..=latest - world.now()).contains(&time)
            }
            Delivery::Skewed(by) => by != 0 && by.unsigned_abs() <= self.skew(action.command as usize).unsigned_abs(),
            Delivery::AtOnce | Delivery::Issued | Delivery::Late(_) | Delivery::Start | Delivery::Projected => true,
        }
    }

    /// Lets time pass. The world after it is evaluated like any other.
    pub(super) fn wait(&self, from: WorldId, world: &SystemState, action: Action, time: i64) -> Successor {
        let due_since = world.clock.as_ref().map_or_else(Vec::new, |clock| clock.due_since.clone());
        let clock = Some(Arc::new(Clock { now: world.now().saturating_add(time), due_since }));
        let after = Arc::new(SystemState { clock, ..world.clone() });
        self.with_progress(|progress| self.reach(&mut progress.graph, from, action, after))
    }

    /// Returns the clock after a command, which has led from the rows `before` to `store`. No time passes, but the
    /// instants from which the timers are due can change. If the rows before or after it could not be read, the clock
    /// stays as it is.
    pub(super) fn clock_after(
        &self,
        world: &SystemState,
        before: Option<&World>,
        action: Action,
        store: &OpaqueWorld,
        reply: &Reply,
    ) -> Option<Arc<Clock>> {
        let command = self.system.command(reply.command);
        let outcome = command.outcome(reply.outcome);
        let has_fired = command.fires(reply.outcome);
        let has_delays = self.rules.time.limits.iter().any(Option::is_some);
        let may_move_a_deadline = has_delays && (has_fired || outcome.changes_rows());
        if !may_move_a_deadline {
            return world.clock.clone();
        }

        let now = world.now();
        let after = self.subject.observe_at(store, now).ok();
        let (Some(before), Some(after)) = (before, after) else { return world.clock.clone() };

        let executed = &self.commands[action.command as usize];
        let mut due_since = Vec::new();
        for (index, _) in self.delayed() {
            let timer = &self.commands[index];
            let Some(due) = due_instant(&self.system, timer, &after.rows) else { continue };
            let since = if due > now {
                due
            } else if has_fired && restarts_delay(&self.system, &after.rows, executed, timer) {
                now
            } else {
                // A timer that was due before the step keeps its instant. Any other is due from this step on.
                self.due_since(world, before, index).map_or(now, |since| since.min(now))
            };
            due_since.push((index, since));
        }
        Some(Arc::new(Clock { now, due_since }))
    }

    /// Evaluates the built-in rule that a timer's step ends or postpones its `due`.
    pub(super) fn check_timer(&self, graph: &mut StateGraph, witness: Witness, reply: &Reply, to: WorldId) {
        let command = self.system.command(reply.command);
        let Some(action) = witness.action else { return };
        let timer_has_fired = command.due.is_some() && command.fires(reply.outcome);
        if !timer_has_fired {
            return;
        }
        // After a wrong outcome the rows prove nothing about the declaration.
        if graph.record(Builtin::OneOutcome).decided == Some(witness) {
            return;
        }

        let timer = &self.commands[action.command as usize];
        let due_in = |world| due_instant(&self.system, timer, &*graph.rows(world)?);
        let is_stuck = match (due_in(witness.world), due_in(to)) {
            (Some(before), Some(after)) => after <= before,
            _ => false,
        };

        let rule = TimerRule::TimersAdvance.id(&self.system);
        graph.exercise(rule, witness.world);
        if is_stuck {
            let outcome = &command.outcome(reply.outcome).wire;
            graph
                .decide(rule, witness, || format!("after `{outcome}`, `{}` is due no later than before", command.name));
        }
    }
}
