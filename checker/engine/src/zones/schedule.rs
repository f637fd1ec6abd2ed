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
//! Each wait gets a variable, and each stored value is an exact sum of these variables. Most conditions then limit one
//! difference, and a zone solves them exactly. For the others, variables are fixed one after another until they do.
//!
//! A value that was fixed is never taken back, so `None` means that this *attempt* has failed, not that no instants
//! exist. Two sets of variables occur: legs use those of the current shape, and [`Schedule::values`] translates them
//! to those of the schedule's own zone.

use super::branch::{Branch, BranchOf};
use super::cases::Unknown;
use super::chooser::Chooser;
use super::linear::LinearSum;
use super::model::TimedModel;
use super::symbolic::months;
use super::zone::{Constraint, NOW, Offset, ZERO, Zone, ZoneVariable, finite};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery};
use selvedge_spec::ir::{CLOCK_START, System};
use std::rc::Rc;

/// The maximum number of variables of a schedule. Its zone takes 8 bytes for each pair.
const MAX_VARIABLES: usize = 2_000;

/// The maximum number of variables of a sum whose range is computed. The work grows with the factorial of this number.
const MAX_RANGE_TERMS: usize = 6;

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

/// The instants of a route, as far as it was followed.
#[derive(Clone)]
pub(super) struct Schedule<'a> {
    system: &'a System,
    pub(super) chooser: Chooser,
    pub(super) zone: Zone,
    /// The number of variables of the zone that are in use. The others are for later legs.
    pub(super) used_variables: usize,
    /// The value of each variable of the current shape.
    pub(super) values: Vec<LinearSum>,
    appointments: Vec<Appointment>,
    /// The real index of each command of the current shape, once symmetry reduction has renamed keys.
    real_commands: Option<Vec<usize>>,
    /// Every condition so far, as a sum that must not be positive.
    pub(super) conditions: Vec<LinearSum>,
    /// Every jump so far. `periodic` compares them and the conditions between the rounds of a cycle.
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
            Leg::Take(branch) => branch.guard.unknowns.iter().filter(|unknown| unknown.is_exact()).count(),
            Leg::Tick | Leg::Require(_) => 0,
        });
        // Each wait and each skewed clock needs a variable, and `ZERO` comes before them.
        let size = 1 + variables.sum::<usize>();
        if size > MAX_VARIABLES {
            return None;
        }

        Some(Self {
            system: &model.input.task.system,
            chooser: Chooser::new(attempt),
            zone: Zone::all(size),
            used_variables: 1,
            values: model.first[first].values.iter().map(|value| value.by.into()).collect(),
            appointments: Vec::new(),
            real_commands: None,
            conditions: Vec::new(),
            jumps: Vec::new(),
        })
    }

    /// Adds legs as one *section*. Returns `None` if no instants were found for them.
    pub(super) fn follow(&mut self, legs: &[Leg]) -> Option<()> {
        for leg in legs {
            match leg {
                Leg::Wait => {
                    let later = self.fresh_variable();
                    let earlier = std::mem::replace(&mut self.values[NOW], later.clone());
                    self.require(earlier.minus(&later))?;
                }
                Leg::Tick => self.values[NOW] = self.values[NOW].clone().shifted(1),
                Leg::Require(constraints) => self.require_all(constraints, ZERO)?,
                Leg::Take(branch) => self.take(branch)?,
            }
        }
        self.appointments.push(Appointment { now: self.values[NOW].clone(), event: ScheduledEvent::EndOfSection });
        Some(())
    }

    /// Takes the next unused variable of the zone.
    fn fresh_variable(&mut self) -> LinearSum {
        self.used_variables += 1;
        LinearSum::variable(self.used_variables - 1)
    }

    fn value(&self, offset: Offset) -> LinearSum {
        self.values[offset.variable].clone().shifted(offset.by)
    }

    /// Expresses a sum over the variables of the current shape by those of the schedule.
    fn translated(&self, sum: &LinearSum) -> LinearSum {
        sum.substituted(|variable| self.values[variable].clone())
    }

    /// Returns the index in the bound that a command of the current shape has in the real run.
    fn real_command(&self, index: usize) -> usize {
        self.real_commands.as_ref().map_or(index, |commands| commands[index])
    }

    /// Requires the guard of a branch, notes its command, and moves on to the values after it.
    fn take(&mut self, branch: &Branch) -> Option<()> {
        let size = self.values.len();
        let now = self.values[NOW].clone();
        let mut reading = now.clone();

        // Each constraint is required as soon as its last variable has a value.
        self.require_all(&branch.guard.constraints, ZERO)?;
        for unknown in &branch.guard.unknowns {
            let value = match unknown {
                Unknown::Reading(skew) => {
                    // A path has no step that is both late and skewed.
                    let skew = if branch.way == Delivery::AtOnce { *skew } else { 0 };
                    reading = self.fresh_variable();
                    self.require(reading.clone().minus(&now).shifted(-skew))?;
                    self.require(now.clone().minus(&reading).shifted(-skew))?;
                    reading.clone()
                }
                Unknown::Months { from, count } => {
                    self.jumps.push(Jump::FixedOperands);
                    months(self.system, self.fix(self.value(*from))?, *count)?.into()
                }
                Unknown::Next { from, period, clock } => self.choose_next(self.value(*from), *period, *clock)?,
                Unknown::Nonlinear(operator, left, right) => {
                    self.jumps.push(Jump::FixedOperands);
                    let [left, right] = [left, right].map(|sum| self.translated(sum));
                    operator.apply(self.fix(left)?, self.fix(right)?)?.into()
                }
                Unknown::Sum(sum) => self.translated(sum),
            };
            self.values.push(value);
            self.require_all(&branch.guard.constraints, self.values.len() - 1)?;
        }

        if let BranchOf::Command(index) = branch.of {
            let action = Action::send(CommandIndex::new(self.real_command(index)), branch.way);
            self.appointments.push(Appointment { now, event: ScheduledEvent::Command { action, reading } });
        }
        if let Some(former) = branch.result.arrival.as_ref().and_then(|arrival| arrival.former_commands.as_ref()) {
            self.real_commands = Some(former.iter().map(|index| self.real_command(*index)).collect());
        }

        match &branch.result.arrival {
            Some(arrival) => self.values = arrival.values.iter().map(|value| self.value(*value)).collect(),
            None => self.values.truncate(size),
        }
        Some(())
    }

    /// Chooses the number of periods of a `next`, and returns its value.
    fn choose_next(&mut self, from: LinearSum, period: i64, clock: ZoneVariable) -> Option<LinearSum> {
        let elapsed = self.values[clock].clone().minus(&from);
        let (low, high) = self.range(&elapsed);
        let periods = i128::from(self.chooser.choose(low, high).checked_div_euclid(period)?) + 1;
        let length = periods * i128::from(period);
        self.jumps.push(Jump::Periods(periods));

        // `length - period <= elapsed < length`
        self.require(elapsed.clone().shifted(1 - length))?;
        self.require(elapsed.times(-1).shifted(length - i128::from(period)))?;
        Some(from.shifted(length))
    }

    /// Returns limits on the values that a sum can still have.
    pub(super) fn range(&self, sum: &LinearSum) -> (Option<i64>, Option<i64>) {
        if sum.terms().len() > MAX_RANGE_TERMS {
            return (None, None);
        }

        let negated_low = finite(self.zone.above(&sum.clone().times(-1)));
        (negated_low.map(|limit| -limit), finite(self.zone.above(sum)))
    }

    /// Requires some constraints over the variables of the current shape. It skips a constraint if one of its variables
    /// has no value yet, or if both come before `from`.
    fn require_all(&mut self, constraints: &[Constraint], from: ZoneVariable) -> Option<()> {
        let known = from..self.values.len();
        for Constraint { left, right, most } in constraints.iter().filter(|it| known.contains(&it.left.max(it.right))) {
            self.require(self.values[*left].clone().minus(&self.values[*right]).shifted(-most))?;
        }
        Some(())
    }

    /// Requires that a sum is not positive. A zone can only limit one difference, so variables are fixed until the sum
    /// has that form.
    pub(super) fn require(&mut self, mut sum: LinearSum) -> Option<()> {
        self.conditions.push(sum.clone());
        loop {
            if let Some(constraint) = sum.as_constraint() {
                return self.zone.constrain(constraint).then_some(());
            }
            sum = self.fix_oldest(&sum)?;
        }
    }

    /// Fixes all variables of a sum, and returns its value.
    fn fix(&mut self, mut sum: LinearSum) -> Option<i128> {
        while sum.as_constant().is_none() {
            sum = self.fix_oldest(&sum)?;
        }
        sum.as_constant()
    }

    /// Chooses the value of the first variable of a sum, and returns the sum with it.
    fn fix_oldest(&mut self, sum: &LinearSum) -> Option<LinearSum> {
        let (oldest, _) = *sum.terms().first()?;
        let (low, high) = self.range(&LinearSum::variable(oldest));
        let value = self.chooser.choose(low, high);
        let is_fixed = self.zone.constrain(Constraint { left: oldest, right: ZERO, most: value })
            && self.zone.constrain(Constraint { left: ZERO, right: oldest, most: -value });
        if !is_fixed {
            return None;
        }
        Some(sum.substituted(|variable| if variable == oldest { value.into() } else { LinearSum::variable(variable) }))
    }

    /// Returns the steps at a point of the zone; `None` if an instant exceeds 64 bits.
    pub(super) fn steps_at(&self, point: &[i64]) -> Option<ScheduledSteps> {
        let value = |sum: &LinearSum| i64::try_from(sum.at(point)).ok();
        let mut actions = Vec::new();
        let mut section_ends = Vec::new();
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
