//! Chooses instants from which the rounds of a cycle can go on forever.
//!
//! A cycle is a list of legs, which are steps and *pauses* (waits of any length), and a *round* is one pass through it.
//! A [`Schedule`] has a variable for the end of each pause, and a *point* gives each variable an instant. Its
//! *conditions* are sums of these variables that must not be positive. Its *jumps* are the choices by which it turns
//! other operations into sums, such as the number of periods that a `next` adds.
//!
//! All rounds follow the same legs. So they add equally many variables and conditions, in the same order, and two
//! rounds with equal jumps compute the same sums of their own values.
//!
//! A round maps the stored values to new ones by sums. If they move by the same amounts in two successive rounds, they
//! do so in all later ones. Each condition then changes by a constant from round to round, and holds forever if that
//! change does not work against it.
//!
//! For example, a lease expires at 10s. Each round pauses, and renews it by `expires = expires + 10s` under the guard
//! `now <= expires`. There are no jumps.
//!
//! | round | variable | condition of the guard | with rounds of 10s | with rounds of 11s |
//! |---|---|---|---|---|
//! | 1 | `t1`, say 1s | `t1 - 10s` | -9s | -9s |
//! | 2 | `t2` | `t2 - 20s` | -9s | -8s |
//! | 3 | `t3` | `t3 - 30s` | -9s | -7s |
//!
//! With rounds of 10s the run is endless. With 11s the condition grows and will become positive, so that period is
//! refused.
//!
//! Rounds of calendar months differ in length. They are followed one by one, up to the last clock of a verdict.

mod periods;

use crate::zones::chooser::earliest_point;
use crate::zones::drift::LAST_CLOCK;
use crate::zones::linear::LinearSum;
use crate::zones::model::TimedModel;
use crate::zones::route::{Leg, Route};
use crate::zones::schedule::{Jump, Schedule, ScheduledSteps};
use crate::zones::zone::NOW;
use std::ops::Range;

/// The number of rounds that are scheduled and executed. The first starts with the values that the stem has left, and
/// so may differ. The other two are compared.
pub(super) const ROUNDS: usize = 3;

/// The least time between the ends of two rounds of calendar months: a week.
const SHORTEST_CALENDAR_ROUND: i128 = 7 * 86_400_000;

/// The parts of a schedule that belong to one round.
struct ScheduledRound {
    /// The value of `now` and of each stored instant before the round.
    start: Vec<LinearSum>,
    /// The value of each of them after the round.
    end: Vec<LinearSum>,
    /// The variables that the round has added to the schedule.
    variables: Range<usize>,
    /// The indices of the conditions that it has added.
    conditions: Range<usize>,
    /// Its indices in [`Schedule::jumps`].
    jumps: Range<usize>,
}

impl ScheduledRound {
    /// Adds one round of a cycle to a schedule. Returns `None` if no instants were found for it.
    fn follow(schedule: &mut Schedule<'_>, cycle: &[Leg]) -> Option<Self> {
        let start = schedule.values().to_vec();
        let first_variable = schedule.solver.used_variables();
        let first_condition = schedule.solver.conditions().len();
        let first_jump = schedule.jumps.len();

        schedule.follow(cycle)?;
        Some(Self {
            start,
            end: schedule.values().to_vec(),
            variables: first_variable..schedule.solver.used_variables(),
            conditions: first_condition..schedule.solver.conditions().len(),
            jumps: first_jump..schedule.jumps.len(),
        })
    }

    /// Returns the amount by which the round moves each value, at a point of the schedule.
    fn moves(&self, point: &[i64]) -> Vec<i128> {
        self.start.iter().zip(&self.end).map(|(start, end)| end.at(point) - start.at(point)).collect()
    }
}

/// The schedule of a stem, which leads to a cycle, and of the first rounds of that cycle.
pub(super) struct ScheduledLasso<'a> {
    schedule: Schedule<'a>,
    rounds: [ScheduledRound; ROUNDS],
    /// The index of the world in which the stem starts.
    first: usize,
    cycle: &'a [Leg],
}

impl<'a> ScheduledLasso<'a> {
    /// Schedules the stem and the rounds; `None` if no instants are found. `attempt` selects the values that the solver
    /// chooses where it has to guess, so another attempt may succeed.
    pub(super) fn new(model: &TimedModel<'a>, stem: &Route, cycle: &'a [Leg], attempt: u64) -> Option<Self> {
        let mut schedule = Schedule::new(model, stem.first, lasso_legs(stem, cycle), attempt)?;
        schedule.follow(&stem.legs)?;

        let mut next_round = || ScheduledRound::follow(&mut schedule, cycle);
        let rounds = [next_round()?, next_round()?, next_round()?];
        Some(Self { schedule, rounds, first: stem.first, cycle })
    }

    pub(super) fn steps_at(&self, point: &[i64]) -> Option<ScheduledSteps> {
        self.schedule.steps_at(point)
    }

    /// Returns true if a round computes `months` or a nonlinear operation. The schedule knows their results only for
    /// the operands that it has fixed, so such rounds never count as periodic.
    pub(super) fn has_fixed_operands(&self) -> bool {
        let [first_round, ..] = &self.rounds;
        self.jumps_of(first_round).contains(&Jump::FixedOperands)
    }

    fn jumps_of(&self, round: &ScheduledRound) -> &[Jump] {
        &self.schedule.jumps[round.jumps.clone()]
    }

    /// Returns a point at which all rounds are equally long, and can be continued forever.
    pub(super) fn periodic_point(&self) -> Option<Vec<i64>> {
        self.candidate_periods().into_iter().find_map(|period| self.repeating_point(period))
    }

    /// Returns a point at which all rounds have this length, and can be continued forever.
    fn repeating_point(&self, period: i64) -> Option<Vec<i64>> {
        let mut solver = self.schedule.solver.clone();
        let mut require_period = |earlier: &LinearSum, later: LinearSum| {
            solver.require_between(period.into(), &later.minus(earlier), period.into())
        };
        for round in &self.rounds {
            require_period(&round.start[NOW], round.end[NOW].clone())?;
        }
        for pair in self.rounds.windows(2) {
            for (earlier, later) in pair[0].variables.clone().zip(pair[1].variables.clone()) {
                require_period(&LinearSum::variable(earlier), LinearSum::variable(later))?;
            }
        }

        let point = earliest_point(solver.solutions());
        self.repeats_forever(&point).then_some(point)
    }

    /// Returns true if the last two rounds show that all later ones are possible too.
    fn repeats_forever(&self, point: &[i64]) -> bool {
        let [.., previous, last] = &self.rounds;
        if previous.moves(point) != last.moves(point) {
            return false;
        }

        // Both rounds must compute the same sums. A value with fixed operands says nothing about later rounds.
        let jumps = self.jumps_of(previous);
        if jumps.contains(&Jump::FixedOperands) || jumps != self.jumps_of(last) {
            return false;
        }

        // A condition holds forever if it does not grow.
        let conditions = self.schedule.solver.conditions();
        let earlier = &conditions[previous.conditions.clone()];
        let later = &conditions[last.conditions.clone()];
        earlier.iter().zip(later).all(|(earlier, later)| later.at(point) <= earlier.at(point))
    }

    /// Returns the earliest point, if the run can go on from there beyond [`LAST_CLOCK`] with rounds of any lengths.
    pub(super) fn lasting_point(&self, model: &TimedModel<'_>) -> Option<Vec<i64>> {
        let point = earliest_point(self.schedule.solver.solutions());
        // A report shows the stem and the first round, so that is the run which has to go on.
        let [first_round, ..] = &self.rounds;
        let mut values = values_at(&first_round.end, &point);
        while values[NOW] <= LAST_CLOCK.into() {
            let next = self.after_round(model, &values)?;
            // Shorter rounds would be too many to follow.
            if next[NOW] - values[NOW] < SHORTEST_CALENDAR_ROUND {
                return None;
            }
            values = next;
        }
        Some(point)
    }

    /// Returns the values of `now` and of the stored instants after one round from these values.
    fn after_round(&self, model: &TimedModel<'_>, values: &[i128]) -> Option<Vec<i128>> {
        // A round ends with a pause, whose length must suit the next round. So schedule two rounds, and keep one.
        let legs = self.cycle.iter().chain(self.cycle);
        let mut two_rounds = Schedule::new(model, self.first, legs, 0)?.starting_with(values);
        two_rounds.follow(self.cycle)?;
        let after_one_round = two_rounds.values().to_vec();
        two_rounds.follow(self.cycle)?;
        Some(values_at(&after_one_round, &earliest_point(two_rounds.solver.solutions())))
    }
}

/// Iterates over the legs that are scheduled: those of the stem, and of each round.
pub(super) fn lasso_legs<'l>(stem: &'l Route, cycle: &'l [Leg]) -> impl Iterator<Item = &'l Leg> + Clone {
    stem.legs.iter().chain(std::iter::repeat_n(cycle, ROUNDS).flatten())
}

fn values_at(sums: &[LinearSum], point: &[i64]) -> Vec<i128> {
    sums.iter().map(|sum| sum.at(point)).collect()
}
