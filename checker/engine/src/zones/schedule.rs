//! Chooses real instants for a route through zones.
//!
//! For example:
//!
//! ```text
//! leg                               effect
//! wait                              now = t1, and t1 >= 0
//! take `expires = now + 10s`        expires = t1 + 10s
//! wait                              now = t2, and t2 >= t1
//! take a branch for now > expires   t2 - t1 >= 10.001s
//! ```
//!
//! The earliest solution is `t1 = 0` and `t2 = 10.001s`.
//!
//! A branch speaks of the variables of a shape, such as `now` and `expires`. These change from leg to leg. The
//! variables of the [`Solver`], `t1` and `t2`, each stand for one instant of the whole run. Here, a `ZoneVariable` or a
//! `Constraint` always refers to a shape, and [`ShapeValues`] translates it to a `LinearSum` of the solver's variables.
//! All instants count in milliseconds from [`CLOCK_START`].
//!
//! The solver never takes a choice back, so `None` means that this attempt has failed, not that no instants exist.

mod guards;
mod solver;

use super::branch::{Branch, BranchOf};
use super::guard::Unknown;
use super::linear::LinearSum;
use super::model::TimedModel;
use super::route::Leg;
use super::zone::{Constraint, NOW, Offset, ZoneVariable};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery};
use guards::ValuesInStep;
use selvedge_spec::ir::{CLOCK_START, System};
use solver::Solver;

/// The maximum number of variables of a schedule. Its zone takes 8 bytes for each pair.
const MAX_VARIABLES: usize = 2_000;

/// An instant of a schedule.
#[derive(Clone)]
struct Appointment {
    now: LinearSum,
    event: ScheduledEvent,
}

#[derive(Clone)]
enum ScheduledEvent {
    /// A command is executed while the clock of its sender shows `reading`.
    Command { action: Action, reading: LinearSum },
    /// The legs of one call of [`Schedule::follow`] end.
    EndOfSection,
}

/// A choice by which a schedule has turned a value that zones only approximate into an exact sum.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Jump {
    /// A `next` adds this number of periods.
    Periods(i128),
    /// The operands of `months` or of a nonlinear operation were fixed, so the result is valid for these only.
    FixedOperands,
}

/// The steps of a schedule at real instants.
pub(super) struct ScheduledSteps {
    pub(super) actions: Vec<Action>,
    /// The number of actions up to the end of each call of [`Schedule::follow`].
    pub(super) section_ends: Vec<usize>,
}

/// The value of each variable of a shape, as a sum of the solver's variables.
#[derive(Clone)]
struct ShapeValues(Vec<LinearSum>);

impl ShapeValues {
    fn of(&self, variable: ZoneVariable) -> LinearSum {
        self.0[variable].clone()
    }

    fn of_offset(&self, offset: Offset) -> LinearSum {
        self.of(offset.variable).shifted(offset.by)
    }

    fn of_sum(&self, sum_over_shape: &LinearSum) -> LinearSum {
        sum_over_shape.substituted(|variable| self.of(variable))
    }

    /// Returns true if both variables of a constraint have a value.
    fn knows(&self, constraint: &Constraint) -> bool {
        constraint.last_variable() < self.0.len()
    }

    /// Requires constraints on these values.
    fn require<'c>(&self, solver: &mut Solver, mut constraints: impl Iterator<Item = &'c Constraint>) -> Option<()> {
        constraints.try_for_each(|constraint| solver.require_not_positive(self.excess(*constraint)))
    }

    /// Returns a sum that is positive exactly where a constraint is broken.
    fn excess(&self, Constraint { left, right, most }: Constraint) -> LinearSum {
        self.of(left).minus(&self.0[right]).shifted(-most)
    }
}

/// The instants of a route, as far as it was followed.
#[derive(Clone)]
pub(super) struct Schedule<'a> {
    system: &'a System,
    pub(super) solver: Solver,
    /// The values after the last leg.
    values: ShapeValues,
    appointments: Vec<Appointment>,
    /// The real index of each command of the current shape, once symmetry reduction has renamed keys.
    real_commands: Option<Vec<usize>>,
    /// Every jump so far. `periodic` compares them between the rounds of a cycle.
    pub(super) jumps: Vec<Jump>,
}

impl<'a> Schedule<'a> {
    /// Starts in a first world, with enough variables for these legs; `None` if they need too many. The number of the
    /// `attempt` decides which values the solver prefers where it has to fix one; 0 takes the earliest.
    pub(super) fn new<'l>(
        model: &TimedModel<'a>,
        first: usize,
        legs: impl IntoIterator<Item = &'l Leg>,
        attempt: u64,
    ) -> Option<Self> {
        // Each wait needs a variable, and so does each reading of a skewed clock. The constant 0 has one too.
        let variables = legs.into_iter().map(|leg| match leg {
            Leg::Wait => 1,
            Leg::Take(branch) => branch.guard.unknowns.iter().filter(|it| matches!(it, Unknown::Reading(_))).count(),
            Leg::Tick | Leg::Require(_) => 0,
        });
        let size = 1 + variables.sum::<usize>();
        if size > MAX_VARIABLES {
            return None;
        }

        // The values of a first world are offsets from variables that are all 0, so the offsets are the values.
        let first_values = model.first[first].values.iter().map(|value| value.by.into());
        Some(Self {
            system: &model.input.task.system,
            solver: Solver::new(size, attempt),
            values: ShapeValues(first_values.collect()),
            appointments: Vec::new(),
            real_commands: None,
            jumps: Vec::new(),
        })
    }

    /// Returns the value of each variable of the current shape.
    pub(super) fn values(&self) -> &[LinearSum] {
        &self.values.0
    }

    /// Replaces the first world of a new schedule by one in which the variables of the shape have these values.
    pub(super) fn starting_with(self, values: &[i128]) -> Self {
        Self { values: ShapeValues(values.iter().copied().map(LinearSum::from).collect()), ..self }
    }

    /// Adds legs as one *section*. Returns `None` if no instants were found for them.
    pub(super) fn follow(&mut self, legs: &[Leg]) -> Option<()> {
        for leg in legs {
            match leg {
                Leg::Wait => {
                    let later = self.solver.fresh_variable();
                    let earlier = std::mem::replace(&mut self.values.0[NOW], later.clone());
                    self.solver.require_not_positive(earlier.minus(&later))?;
                }
                Leg::Tick => self.values.0[NOW] = self.values.of(NOW).shifted(1),
                Leg::Require(constraints) => {
                    // Leaving a constraint out can only give wrong instants, and only an executed run counts.
                    let on_known_values = constraints.iter().filter(|constraint| self.values.knows(constraint));
                    self.values.require(&mut self.solver, on_known_values)?;
                }
                Leg::Take(branch) => self.take(branch)?,
            }
        }
        self.appointments.push(Appointment { now: self.values.of(NOW), event: ScheduledEvent::EndOfSection });
        Some(())
    }

    /// Returns the index in the bound that a command of the current shape has in the real run.
    fn real_command(&self, index: usize) -> usize {
        self.real_commands.as_ref().map_or(index, |commands| commands[index])
    }

    /// Requires the guard of a branch, notes its command, and moves on to the values after it.
    fn take(&mut self, branch: &Branch) -> Option<()> {
        let ValuesInStep { values, reading } = self.require_guard(&branch.guard, branch.way)?;
        if let BranchOf::Command(index) = branch.of {
            let action = Action::send(CommandIndex::new(self.real_command(index)), branch.way);
            let event = ScheduledEvent::Command { action, reading };
            self.appointments.push(Appointment { now: self.values.of(NOW), event });
        }

        // A step without an arrival changes nothing.
        let Some(arrival) = &branch.result.arrival else { return Some(()) };
        self.values = ShapeValues(arrival.values.iter().map(|value| values.of_offset(*value)).collect());

        // If symmetry reduction swaps two keys after the step, later commands for one key really go to the other.
        if let Some(former) = &arrival.former_commands {
            self.real_commands = Some(former.iter().map(|index| self.real_command(*index)).collect());
        }
        Some(())
    }

    /// Returns the steps for given values of the solver's variables; `None` if an instant exceeds 64 bits.
    pub(super) fn steps_at(&self, point: &[i64]) -> Option<ScheduledSteps> {
        let value = |sum: &LinearSum| i64::try_from(sum.at(point)).ok();
        let mut actions = Vec::new();
        let mut section_ends = Vec::new();
        // The run begins when the system's own clock starts, which need not be the instant 0 of the solver.
        let mut last = self.system.clock_start - CLOCK_START;
        for Appointment { now, event } in &self.appointments {
            let now = value(now)?;
            if now > last {
                actions.push(Action::wait(now - last));
                last = now;
            }
            match event {
                ScheduledEvent::Command { action, reading } if action.way == Delivery::AtOnce => {
                    actions.push(Action::send(action.command_index(), Delivery::with_skew(value(reading)? - now)));
                }
                ScheduledEvent::Command { action, .. } => actions.push(*action),
                ScheduledEvent::EndOfSection => section_ends.push(actions.len()),
            }
        }
        Some(ScheduledSteps { actions, section_ends })
    }
}
