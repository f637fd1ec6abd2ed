//! Turns a cycle of zones into a real run that repeats forever, with the same pauses in each round.
//!
//! A round maps the stored values to new ones by sums. If they move by the same amounts in two successive rounds, they
//! do so in all later ones. Each condition then changes by a constant from round to round, and holds forever if that
//! change does not work against it.
//!
//! Rounds of calendar months differ in length. They are followed one by one, up to the last clock of a verdict.

use super::drift::LAST_CLOCK;
use super::linear::Linear;
use super::model::TimedModel;
use super::replay::RealRun;
use super::schedule::{Chooser, Leg, Route, Schedule};
use super::zone::NOW;
use crate::rules::Ruling;
use crate::state_graph::Delivery;
use std::ops::Range;

/// The number of equal rounds that are scheduled and executed.
const ROUNDS: usize = 3;

/// The most rounds before them, in which the run may settle.
const MAX_SETTLING_ROUNDS: usize = 2;

/// The least time between the ends of two rounds of calendar months: a week.
const SHORTEST_CALENDAR_ROUND: i128 = 7 * 86_400_000;

/// The parts of a schedule that belong to one round.
struct Round {
    /// The stored values at its start and its end.
    values: [Vec<Linear>; 2],
    variables: Range<usize>,
    conditions: Range<usize>,
    jumps: Range<usize>,
}

/// Returns the ruling of a real run that takes a stem and then a cycle forever. `must_change` demands that each step of
/// the cycle which zones count as a change really is one.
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

fn settled_run(model: &TimedModel<'_>, stem: &Route, cycle: &[Leg], must_change: bool, attempt: u64) -> Option<Ruling> {
    let legs = || stem.legs.iter().chain(cycle.iter().cycle().take(ROUNDS * cycle.len()));
    let mut schedule = Schedule::new(model, stem.first, legs(), attempt)?;
    schedule.follow(&stem.legs)?;
    let mut rounds = Vec::new();
    for _ in 0..ROUNDS {
        let start = (schedule.values.clone(), schedule.used, schedule.conditions.len(), schedule.jumps.len());
        schedule.follow(cycle)?;
        rounds.push(Round {
            values: [start.0, schedule.values.clone()],
            variables: start.1..schedule.used,
            conditions: start.2..schedule.conditions.len(),
            jumps: start.3..schedule.jumps.len(),
        });
    }

    let repeating =
        periods(&schedule, &rounds).into_iter().find_map(|period| repeating_point(&schedule, &rounds, period));
    let is_uneven = repeating.is_none();
    let has_months = schedule.jumps[rounds[0].jumps.clone()].contains(&None);
    let point = match repeating {
        None if has_months && !must_change => lasting_point(model, stem.first, &schedule, &rounds[1], cycle)?,
        point => point?,
    };

    let (actions, ends) = schedule.actions(&point)?;
    let run = RealRun::execute(model.input, stem.first, &actions);
    let branches = || legs().filter_map(|leg| if let Leg::Take(branch) = leg { Some(branch) } else { None });
    let executed = branches().filter(|branch| branch.way != Delivery::Issued);
    let is_as_planned = run.outcomes.iter().copied().map(Some).eq(executed.map(|branch| branch.result.outcome));
    let path = run.path(actions.len());
    let commands = path.iter().enumerate().filter(|(_, step)| !matches!(step.act.way, Delivery::Wait(_)));
    let is_idle = commands.zip(branches()).any(|((index, step), branch)| {
        let counts = branch.result.arrival.as_ref().is_some_and(|arrival| arrival.changes_row);
        index >= ends[ROUNDS - 1] && counts && step.after.as_ref() == Some(&step.before)
    });
    if path.len() < actions.len() || !is_as_planned || (must_change && is_idle) {
        return None;
    }

    // A cycle in which only time passes is shown as a run that stops changing.
    let has_steps = cycle.iter().any(|leg| matches!(leg, Leg::Take(_)));
    let decided = Some(run.path(ends[usize::from(has_steps)]));
    let detail =
        if is_uneven { "the pauses vary from round to round; the run was followed to the year 4000" } else { "" };
    Some(Ruling {
        decided,
        again: Some(ends[0]),
        first: run.first_rows(),
        detail: detail.to_owned(),
        ..Ruling::default()
    })
}

/// Returns the earliest point of a schedule, if further rounds lead from the start of one beyond [`LAST_CLOCK`].
fn lasting_point(
    model: &TimedModel<'_>,
    first: usize,
    schedule: &Schedule<'_>,
    from: &Round,
    cycle: &[Leg],
) -> Option<Vec<i64>> {
    let earliest = |schedule: &Schedule<'_>| schedule.zone.point(|low, high| Chooser::new(0).choose(low, high));
    let at = |values: &[Linear], point: &[i64]| values.iter().map(|value| value.at(point)).collect::<Vec<_>>();

    let point = earliest(schedule);
    let mut values = at(&from.values[0], &point);
    while values[NOW] <= LAST_CLOCK.into() {
        // A round ends with a pause, whose length must suit the next one.
        let mut two = Schedule::new(model, first, cycle.iter().chain(cycle), 0)?;
        two.values = values.iter().copied().map(Linear::from).collect();
        two.follow(cycle)?;
        let between = two.values.clone();
        two.follow(cycle)?;

        let next = at(&between, &earliest(&two));
        if next[NOW] - values[NOW] < SHORTEST_CALENDAR_ROUND {
            return None;
        }
        values = next;
    }
    Some(point)
}

/// Lists lengths of a round that are worth trying: those by which a round moves a value, and some that all rounds allow.
fn periods(schedule: &Schedule<'_>, rounds: &[Round]) -> Vec<i64> {
    let [start, end] = &rounds[ROUNDS - 1].values;
    let moves = start.iter().zip(end).filter_map(|(start, end)| end.clone().minus(start).as_constant());
    let mut periods: Vec<i64> = moves.filter_map(|length| i64::try_from(length).ok()).collect();
    for (first, count) in [(ROUNDS - 1, 1), (1, 2), (0, 3)] {
        let (low, high) = schedule.range(&end[NOW].clone().minus(&rounds[first].values[0][NOW]));
        let low = (low.unwrap_or(1) + count - 1) / count;
        let high = high.map(|high| high / count);
        periods.extend(high.into_iter().chain([low, low + 1]).chain(high.map(|high| low.midpoint(high))));
    }

    // The ends of a round may lie anywhere within a pause, but each of its steps comes one period after the last.
    for (earlier, later) in rounds[1].variables.clone().zip(rounds[2].variables.clone()) {
        let least = schedule.range(&Linear::variable(later).minus(&Linear::variable(earlier))).0;
        periods.extend(least.filter(|least| !periods.contains(least)));
    }

    periods.retain(|period| *period > 0);
    periods
}

/// Returns a point at which all rounds have this length, and can be continued forever.
fn repeating_point(schedule: &Schedule<'_>, rounds: &[Round], period: i64) -> Option<Vec<i64>> {
    let mut schedule = schedule.clone();
    let ends = rounds.iter().map(|round| round.values.each_ref().map(|values| values[NOW].clone()));
    let inner = rounds.windows(2).flat_map(|pair| pair[0].variables.clone().zip(pair[1].variables.clone()));
    for [earlier, later] in ends.chain(inner.map(|pair| <[usize; 2]>::from(pair).map(Linear::variable))) {
        let excess = later.minus(&earlier).shifted(-period);
        schedule.require(excess.clone())?;
        schedule.require(excess.times(-1))?;
    }
    let mut chooser = Chooser::new(0);
    let point = schedule.zone.point(|low, high| chooser.choose(low, high));
    let [.., one, next] = rounds else { return None };
    let moves = |round: &Round| -> Vec<i128> {
        round.values[0].iter().zip(&round.values[1]).map(|(start, end)| end.at(&point) - start.at(&point)).collect()
    };
    let jumps = |round: &Round| schedule.jumps[round.jumps.clone()].iter().copied().collect::<Option<Vec<_>>>();
    let conditions = |round: &Round| schedule.conditions[round.conditions.clone()].iter().map(|sum| sum.at(&point));
    let is_endless = moves(one) == moves(next)
        && jumps(one).is_some()
        && jumps(one) == jumps(next)
        && conditions(one).zip(conditions(next)).all(|(one, next)| next <= one);
    is_endless.then_some(point)
}
