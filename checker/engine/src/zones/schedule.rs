//! Chooses real instants for a route through zones.
//!
//! A [`Route`] lists waits and branches without their instants. For example:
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
//! A *branch* is one case of a step. It speaks of the variables of a *shape*: `now`, and the stored values that depend
//! on the clock, such as `expires`. These change from leg to leg. The variables of the [`Solver`], `t1` and `t2`, each
//! stand for one instant of the whole run. Here, a `ZoneVariable` or a `Constraint` always refers to a shape, and
//! [`ShapeValues`] translates it to a `LinearSum` of the solver's variables. All instants count in milliseconds from
//! [`CLOCK_START`].
//!
//! The solver never takes a choice back, so `None` means that this *attempt* has failed, not that no instants exist.

mod solver;

use super::branch::{Branch, BranchOf};
use super::cases::{Guard, Unknown};
use super::linear::LinearSum;
use super::model::TimedModel;
use super::symbolic::months;
use super::zone::{Constraint, NOW, Offset, ZoneVariable};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery};
use selvedge_spec::ir::{CLOCK_START, System};
use solver::Solver;
use std::rc::Rc;

/// The maximum number of variables of a schedule. Its zone takes 8 bytes for each pair.
const MAX_VARIABLES: usize = 2_000;

/// A part of a route.
#[derive(Clone)]
pub(super) enum Leg {
    /// Any time passes, or none.
    Wait,
    /// One millisecond passes.
    Tick,
    /// The current variables satisfy these constraints.
    Require(Vec<Constraint>),
    Take(Rc<Branch>),
}

impl Leg {
    /// Returns the branch that the leg takes, if any.
    pub(super) fn branch(&self) -> Option<&Branch> {
        match self {
            Self::Take(branch) => Some(branch),
            Self::Wait | Self::Tick | Self::Require(_) => None,
        }
    }
}

/// Waits and branches without their instants.
#[derive(Clone)]
pub(super) struct Route {
    /// The index of the first world in which it starts.
    pub(super) first: usize,
    pub(super) legs: Vec<Leg>,
}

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
    /// The values of the current shape. Only within [`Schedule::take`], those of the guard's unknowns follow them.
    values: ShapeValues,
    appointments: Vec<Appointment>,
    /// The real index of each command of the current shape, once symmetry reduction has renamed keys.
    real_commands: Option<Vec<usize>>,
    /// Every jump so far. `periodic` compares them between the rounds of a cycle.
    pub(super) jumps: Vec<Jump>,
}

impl<'a> Schedule<'a> {
    /// Starts in a first world, with enough variables for these legs; `None` if they need too many.
    pub(super) fn new<'l>(
        model: &TimedModel<'a>,
        first: usize,
        legs: impl IntoIterator<Item = &'l Leg>,
        attempt: u64,
    ) -> Option<Self> {
        let variables = legs.into_iter().map(|leg| match leg {
            Leg::Wait => 1,
            Leg::Take(branch) => branch.guard.unknowns.iter().filter(|it| matches!(it, Unknown::Reading(_))).count(),
            Leg::Tick | Leg::Require(_) => 0,
        });
        // Each wait and each skewed clock needs a variable, and the constant 0 has one too.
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

    /// Continues from a shape whose variables have these values, in place of the first world.
    pub(super) fn start_at(&mut self, values: &[i128]) {
        self.values = ShapeValues(values.iter().copied().map(LinearSum::from).collect());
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
                Leg::Require(constraints) => self.require_known(constraints)?,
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
        // The guard appends the values of its unknowns, which the arrival may read. Both exits remove them again.
        let shape_size = self.values.0.len();
        let reading = self.require_guard(&branch.guard, branch.way)?;
        if let BranchOf::Command(index) = branch.of {
            let action = Action::send(CommandIndex::new(self.real_command(index)), branch.way);
            let event = ScheduledEvent::Command { action, reading };
            self.appointments.push(Appointment { now: self.values.of(NOW), event });
        }

        let Some(arrival) = &branch.result.arrival else {
            // The step changes nothing, so only the values of the unknowns go away.
            self.values.0.truncate(shape_size);
            return Some(());
        };

        self.values = ShapeValues(arrival.values.iter().map(|value| self.values.of_offset(*value)).collect());
        // If symmetry reduction swaps two keys after the step, later commands for one key really go to the other.
        if let Some(former) = &arrival.former_commands {
            self.real_commands = Some(former.iter().map(|index| self.real_command(*index)).collect());
        }
        Some(())
    }

    /// Requires each constraint of a guard, and returns the instant that the clock of the sender shows.
    ///
    /// A guard may have *unknowns*: intermediate values, such as `months(placed, 1)`, whose variables follow those of
    /// the shape. Their values are appended to the current ones. Each constraint is required as soon as both its
    /// variables have a value, so that it guides the choices for later unknowns.
    fn require_guard(&mut self, guard: &Guard, way: Delivery) -> Option<LinearSum> {
        self.require_known(&guard.constraints)?;

        let mut reading = self.values.of(NOW);
        for unknown in &guard.unknowns {
            let value = self.value_of_unknown(unknown, way)?;
            if matches!(unknown, Unknown::Reading(_)) {
                reading = value.clone();
            }

            let variable = self.values.0.len();
            self.values.0.push(value);
            self.require_each(guard.constraints.iter().filter(|it| it.last_variable() == variable))?;
        }
        Some(reading)
    }

    /// Requires those of the constraints whose variables both have a value.
    fn require_known(&mut self, constraints: &[Constraint]) -> Option<()> {
        let known = self.values.0.len();
        self.require_each(constraints.iter().filter(|it| it.last_variable() < known))
    }

    fn require_each<'c>(&mut self, mut constraints: impl Iterator<Item = &'c Constraint>) -> Option<()> {
        constraints.try_for_each(|constraint| self.solver.require_not_positive(self.values.excess(*constraint)))
    }

    /// Returns the exact value of an unknown in a step with this delivery, after the choices that are needed for that.
    fn value_of_unknown(&mut self, unknown: &Unknown, way: Delivery) -> Option<LinearSum> {
        match unknown {
            // A path has no step that is both late and skewed.
            Unknown::Reading(skew) => self.skewed_reading(if way == Delivery::AtOnce { *skew } else { 0 }),
            Unknown::Months { from, count } => {
                self.jumps.push(Jump::FixedOperands);
                let from = self.solver.fix(self.values.of_offset(*from))?;
                Some(months(self.system, from, *count)?.into())
            }
            Unknown::Next { from, period, clock } => self.choose_next(self.values.of_offset(*from), *period, *clock),
            Unknown::Nonlinear(operator, left, right) => {
                self.jumps.push(Jump::FixedOperands);
                let left = self.solver.fix(self.values.of_sum(left))?;
                let right = self.solver.fix(self.values.of_sum(right))?;
                Some(operator.apply(left, right)?.into())
            }
            Unknown::Sum(sum) => Some(self.values.of_sum(sum)),
        }
    }

    /// Returns a new variable that differs from `now` by at most `skew`.
    fn skewed_reading(&mut self, skew: i64) -> Option<LinearSum> {
        let now = self.values.of(NOW);
        let reading = self.solver.fresh_variable();
        self.solver.require_between(-i128::from(skew), reading.clone().minus(&now), skew.into())?;
        Some(reading)
    }

    /// Chooses the number of periods of a `next`, and returns its value.
    fn choose_next(&mut self, from: LinearSum, period: i64, clock: ZoneVariable) -> Option<LinearSum> {
        let elapsed = self.values.of(clock).minus(&from);
        let periods = i128::from(self.solver.choose(&elapsed).checked_div_euclid(period)?) + 1;
        let length = periods * i128::from(period);
        self.jumps.push(Jump::Periods(periods));

        self.solver.require_between(length - i128::from(period), elapsed, length - 1)?;
        Some(from.shifted(length))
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
