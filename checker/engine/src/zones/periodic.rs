//! Turns a cycle of zones into a real run that repeats forever, with the same pauses in each round.
//!
//! A round maps the stored values to new ones by sums. If they move by the same amounts in two successive rounds, they
//! do so in all later ones. Each condition then changes by a constant from round to round, and holds forever if that
//! change does not work against it.
//!
//! For example, each round renews a lease by `expires = expires + 10s`, under the guard `now <= expires`. With rounds
//! of 10s, `now - expires` is the same each time, so the run is endless. With rounds of 11s it grows: the first rounds
//! may succeed, but that period is refused.
//!
//! Rounds of calendar months differ in length. They are followed one by one, up to the last clock of a verdict.
//!
//! The *stem* is the part of the run before the cycle. A [`Schedule`] has a variable for the end of each pause, and a
//! *point* gives each variable an instant. If no point is found, the rule stays open.

use super::branch::Branch;
use super::chooser::earliest_point;
use super::drift::LAST_CLOCK;
use super::linear::LinearSum;
use super::model::TimedModel;
use super::replay::RealRun;
use super::schedule::{Jump, Leg, Route, Schedule, ScheduledSteps};
use super::zone::NOW;
use crate::rules::Ruling;
use crate::state_graph::{Delivery, PathStep};
use std::ops::Range;

/// The number of equal rounds that are scheduled and executed.
const ROUNDS: usize = 3;

/// The maximum number of rounds before the equal rounds, in which the run may settle.
const MAX_SETTLING_ROUNDS: usize = 2;

/// The least time between the ends of two rounds of calendar months: a week.
const SHORTEST_CALENDAR_ROUND: i128 = 7 * 86_400_000;

/// The parts of a schedule that belong to one round.
struct ScheduledRound {
    /// The value of each variable of the shape before the round.
    start: Vec<LinearSum>,
    /// The value of each variable of the shape after the round.
    end: Vec<LinearSum>,
    /// The variables that the round has added to the zone of the schedule.
    variables: Range<usize>,
    /// Its indices in [`Schedule::conditions`].
    conditions: Range<usize>,
    /// Its indices in [`Schedule::jumps`].
    jumps: Range<usize>,
}

impl ScheduledRound {
    /// Adds one round of a cycle to a schedule. Returns `None` if no instants were found for it.
    fn follow(schedule: &mut Schedule<'_>, cycle: &[Leg]) -> Option<Self> {
        let start = schedule.values.clone();
        let first_variable = schedule.used_variables;
        let first_condition = schedule.conditions.len();
        let first_jump = schedule.jumps.len();

        schedule.follow(cycle)?;
        Some(Self {
            start,
            end: schedule.values.clone(),
            variables: first_variable..schedule.used_variables,
            conditions: first_condition..schedule.conditions.len(),
            jumps: first_jump..schedule.jumps.len(),
        })
    }

    /// Returns the amount by which the round moves each value, at a point of the schedule.
    fn moves(&self, point: &[i64]) -> Vec<i128> {
        self.start.iter().zip(&self.end).map(|(start, end)| end.at(point) - start.at(point)).collect()
    }
}

/// Returns the ruling of a real run that takes a stem and then a cycle forever. With `must_change`, which strong
/// fairness asks for, each step of the cycle that changes a row according to zones must also do so at the real
/// instants.
pub(super) fn endless_run(model: &TimedModel<'_>, stem: &Route, cycle: &[Leg], must_change: bool) -> Option<Ruling> {
    let mut stem = stem.clone();
    for _ in 0..=MAX_SETTLING_ROUNDS {
        let attempts = Route { first: stem.first, legs: [&stem.legs, cycle].concat() }.attempts();
        if let Some(ruling) = (0..attempts).find_map(|attempt| settled_run(model, &stem, cycle, must_change, attempt)) {
            return Some(ruling);
        }
        stem.legs.extend_from_slice(cycle);
    }
    None
}

/// Makes one attempt to schedule and execute a run that repeats from the end of the stem on.
fn settled_run(model: &TimedModel<'_>, stem: &Route, cycle: &[Leg], must_change: bool, attempt: u64) -> Option<Ruling> {
    let legs = stem.legs.iter().chain(cycle.iter().cycle().take(ROUNDS * cycle.len()));
    let mut schedule = Schedule::new(model, stem.first, legs.clone(), attempt)?;
    schedule.follow(&stem.legs)?;
    let mut rounds = Vec::new();
    for _ in 0..ROUNDS {
        rounds.push(ScheduledRound::follow(&mut schedule, cycle)?);
    }

    let repeating = candidate_periods(&schedule, &rounds)
        .into_iter()
        .find_map(|period| repeating_point(&schedule, &rounds, period));
    let is_uneven = repeating.is_none();
    // `months` and nonlinear operations are computed for fixed operands, so their rounds never count as repeating.
    let has_fixed_operands = schedule.jumps[rounds[0].jumps.clone()].contains(&Jump::FixedOperands);
    let point = match repeating {
        Some(point) => point,
        // `lasting_point` executes no later round, so it cannot tell whether their steps change a row.
        None if has_fixed_operands && !must_change => lasting_point(model, stem.first, &schedule, &rounds[1], cycle)?,
        None => return None,
    };

    // The first section of the schedule is the stem, and each round is another.
    let ScheduledSteps { actions, section_ends } = schedule.steps_at(&point)?;
    let stem_end = section_ends[0];
    let first_round_end = section_ends[1];
    let last_round_start = section_ends[ROUNDS - 1];

    let run = RealRun::execute(model.input, stem.first, &actions);
    let branches = legs.filter_map(Leg::branch);
    let executed = branches.clone().filter(|branch| branch.way != Delivery::Issued);
    let is_as_planned = run.outcomes.iter().copied().map(Some).eq(executed.map(|branch| branch.result.outcome));

    let path = run.path(actions.len());
    let is_idle = has_idle_change(&path, branches, last_round_start);
    if path.len() < actions.len() || !is_as_planned || (must_change && is_idle) {
        return None;
    }

    // A cycle in which only time passes is shown as a run that stops changing.
    let has_steps = cycle.iter().any(|leg| matches!(leg, Leg::Take(_)));
    let decided = Some(run.path(if has_steps { first_round_end } else { stem_end }));
    let detail =
        if is_uneven { "the pauses vary from round to round; the run was followed to the year 4000" } else { "" };
    Some(Ruling {
        decided,
        again: Some(stem_end),
        first: run.first_rows(),
        detail: detail.to_owned(),
        ..Ruling::default()
    })
}

/// Returns true if a step from the index `start` on leaves all rows as they are, although its branch counts as a
/// change. That happens where it stores the instant that was stored before.
fn has_idle_change<'b>(path: &[PathStep], branches: impl Iterator<Item = &'b Branch>, start: usize) -> bool {
    let commands = path.iter().enumerate().filter(|(_, step)| !matches!(step.act.way, Delivery::Wait(_)));
    commands.zip(branches).any(|((index, step), branch)| {
        index >= start && branch.changes_row() && step.after.as_ref() == Some(&step.before)
    })
}

/// Returns the earliest point of a schedule whose rounds differ in length, if its run can go on beyond [`LAST_CLOCK`].
/// To find out, it schedules one round after another, from the values at the start of the round `from`.
fn lasting_point(
    model: &TimedModel<'_>,
    first: usize,
    schedule: &Schedule<'_>,
    from: &ScheduledRound,
    cycle: &[Leg],
) -> Option<Vec<i64>> {
    let point = earliest_point(&schedule.zone);
    let mut values = values_at(&from.start, &point);
    while values[NOW] <= LAST_CLOCK.into() {
        // A round ends with a pause, whose length must suit the next round. So schedule two rounds, and keep one.
        let mut two_rounds = Schedule::new(model, first, cycle.iter().chain(cycle), 0)?;
        two_rounds.values = values.iter().copied().map(LinearSum::from).collect();
        two_rounds.follow(cycle)?;
        let after_one_round = two_rounds.values.clone();
        two_rounds.follow(cycle)?;

        let next = values_at(&after_one_round, &earliest_point(&two_rounds.zone));
        // Shorter rounds would be too many to follow.
        if next[NOW] - values[NOW] < SHORTEST_CALENDAR_ROUND {
            return None;
        }
        values = next;
    }
    Some(point)
}

fn values_at(sums: &[LinearSum], point: &[i64]) -> Vec<i128> {
    sums.iter().map(|sum| sum.at(point)).collect()
}

/// Lists lengths of a round that are worth trying: those by which a round moves a value, and some that all rounds allow.
fn candidate_periods(schedule: &Schedule<'_>, rounds: &[ScheduledRound]) -> Vec<i64> {
    let previous_round = &rounds[ROUNDS - 2];
    let last_round = &rounds[ROUNDS - 1];
    let moves =
        last_round.start.iter().zip(&last_round.end).filter_map(|(start, end)| end.clone().minus(start).as_constant());
    let mut periods: Vec<i64> = moves.filter_map(|length| i64::try_from(length).ok()).collect();

    // Try the extremes and the middle of the mean length of the last `count` rounds.
    for (count, oldest) in (1..).zip(rounds.iter().rev()) {
        let (least_total, greatest_total) = schedule.range(&last_round.end[NOW].clone().minus(&oldest.start[NOW]));
        let low = (least_total.unwrap_or(1) + count - 1) / count;
        match greatest_total.map(|total| total / count) {
            Some(high) => periods.extend([high, low, low + 1, low.midpoint(high)]),
            None => periods.extend([low, low + 1]),
        }
    }

    // The ends of a round may lie anywhere within a pause, but each step comes one period after the same step of
    // the round before. So try the least distance between the two.
    for (earlier, later) in previous_round.variables.clone().zip(last_round.variables.clone()) {
        let (least, _) = schedule.range(&LinearSum::variable(later).minus(&LinearSum::variable(earlier)));
        periods.extend(least.filter(|least| !periods.contains(least)));
    }

    periods.retain(|period| *period > 0);
    periods
}

/// Returns a point at which all rounds have this length, and can be continued forever.
fn repeating_point(schedule: &Schedule<'_>, rounds: &[ScheduledRound], period: i64) -> Option<Vec<i64>> {
    let mut schedule = schedule.clone();
    for round in rounds {
        require_distance(&mut schedule, &round.start[NOW], round.end[NOW].clone(), period)?;
    }
    for pair in rounds.windows(2) {
        for (earlier, later) in pair[0].variables.clone().zip(pair[1].variables.clone()) {
            require_distance(&mut schedule, &LinearSum::variable(earlier), LinearSum::variable(later), period)?;
        }
    }

    let point = earliest_point(&schedule.zone);
    let [.., previous, last] = rounds else { return None };
    if previous.moves(&point) != last.moves(&point) {
        return None;
    }

    // Both rounds must compute the same sums. A value with fixed operands says nothing about later rounds.
    let jumps = &schedule.jumps[previous.jumps.clone()];
    if jumps.contains(&Jump::FixedOperands) || *jumps != schedule.jumps[last.jumps.clone()] {
        return None;
    }

    // A condition is a sum that must not be positive, so it holds forever if it does not grow.
    let earlier = &schedule.conditions[previous.conditions.clone()];
    let later = &schedule.conditions[last.conditions.clone()];
    let is_endless = earlier.iter().zip(later).all(|(earlier, later)| later.at(&point) <= earlier.at(&point));
    is_endless.then_some(point)
}

/// Requires that `later - earlier == distance`.
fn require_distance(schedule: &mut Schedule<'_>, earlier: &LinearSum, later: LinearSum, distance: i64) -> Option<()> {
    let excess = later.minus(earlier).shifted(-distance);
    schedule.require(excess.clone())?;
    schedule.require(excess.times(-1))
}
