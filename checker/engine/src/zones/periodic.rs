//! Turns a cycle of zones into a real run that repeats forever.
//!
//! The *stem* is the part of the run before the cycle, and a *round* is one pass through the cycle. Both are given as
//! legs. The stem and three rounds are scheduled, and the module `rounds` chooses instants from which the rounds can go
//! on forever. That much of the run is then executed, and must take the planned branches. If that fails, the rule stays
//! open.
//!
//! For example, the stem takes a lease of 10s, and each round waits and renews it. The result may be a path that takes
//! the lease, waits 10s and renews it, with a mark that it repeats from the wait on.

mod rounds;

use super::branch::Branch;
use super::model::TimedModel;
use super::real_run::RealRun;
use super::route::{Leg, Route};
use super::schedule::ScheduledSteps;
use crate::rules::RuleResult;
use crate::state_graph::{Delivery, PathStep};
use rounds::{ROUNDS, ScheduledLasso, lasso_legs};
use selvedge_spec::ir::RunBody;

/// The maximum number of rounds that are added to the stem. A run may have to *settle*: its first rounds need other
/// pauses than the later ones, which are all alike.
const MAX_SETTLING_ROUNDS: usize = 2;

/// The way in which a run goes on after its scheduled rounds.
#[derive(Clone, Copy)]
enum Repetition {
    /// All rounds have the same pauses, forever.
    Periodic,
    /// The rounds differ in length, as calendar months do. They go on up to the last clock that a verdict covers.
    Calendar,
}

/// The strongest fairness that a rule assumes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CycleFairness {
    Weak,
    /// Each step of the cycle that changes a row according to zones must also do so at the real instants.
    Strong,
}

impl CycleFairness {
    pub(super) fn of(rule: &RunBody) -> Self {
        if rule.fair.iter().any(|assumption| assumption.strong) { Self::Strong } else { Self::Weak }
    }
}

/// Returns the result of a real run that takes a stem and then a cycle forever.
pub(super) fn endless_run(
    model: &TimedModel<'_>,
    stem: &Route,
    cycle: &[Leg],
    fairness: CycleFairness,
) -> Option<RuleResult> {
    let mut stem = stem.clone();
    for _ in 0..=MAX_SETTLING_ROUNDS {
        let attempts = Route { first: stem.first, legs: [&stem.legs, cycle].concat() }.attempts();
        if let Some(rule_result) = (0..attempts).find_map(|attempt| settled_run(model, &stem, cycle, fairness, attempt))
        {
            return Some(rule_result);
        }
        // The run may not have settled yet, so one more round counts as a part of the stem.
        stem.legs.extend_from_slice(cycle);
    }
    None
}

/// Makes one attempt to schedule and execute a run that repeats from the end of the stem on.
fn settled_run(
    model: &TimedModel<'_>,
    stem: &Route,
    cycle: &[Leg],
    fairness: CycleFairness,
    attempt: u64,
) -> Option<RuleResult> {
    let lasso = ScheduledLasso::new(model, stem, cycle, attempt)?;
    let (repetition, point) = choose_point(model, &lasso, fairness)?;

    // The first section of the schedule is the stem, and each round is another.
    let ScheduledSteps { actions, section_ends } = lasso.steps_at(&point)?;
    let [stem_end, first_round_end, last_round_start, _]: [usize; ROUNDS + 1] = section_ends.try_into().ok()?;

    let run = RealRun::execute(model.input, stem.first, &actions);
    let path = run.path(actions.len());
    let branches = lasso_legs(stem, cycle).filter_map(Leg::branch);
    if path.len() < actions.len() || !has_planned_outcomes(&run, branches.clone()) {
        return None;
    }
    if fairness == CycleFairness::Strong && has_idle_change(&path, branches, last_round_start) {
        return None;
    }

    // A cycle in which only time passes is shown as a run that stops changing.
    let has_steps = cycle.iter().any(|leg| matches!(leg, Leg::Take(_)));
    let shown_end = if has_steps { first_round_end } else { stem_end };
    Some(result_of(&run, stem_end, shown_end, repetition))
}

/// Chooses a *point*, an instant for the end of each pause, from which the run can go on.
fn choose_point(
    model: &TimedModel<'_>,
    lasso: &ScheduledLasso<'_>,
    fairness: CycleFairness,
) -> Option<(Repetition, Vec<i64>)> {
    if let Some(point) = lasso.periodic_point() {
        return Some((Repetition::Periodic, point));
    }

    // Later calendar rounds are only scheduled and not executed, so it is unknown whether their steps change a row.
    if fairness == CycleFairness::Strong {
        return None;
    }
    // Rounds of different lengths are tried only if they compute with `months` or a nonlinear operation. The schedule
    // fixes the operands of these, so such rounds never count as periodic.
    if !lasso.has_fixed_operands() {
        return None;
    }
    Some((Repetition::Calendar, lasso.lasting_point(model)?))
}

/// Returns the result that shows the steps of a run up to `end`, and repeats those from `cycle_start` on.
fn result_of(run: &RealRun, cycle_start: usize, end: usize, repetition: Repetition) -> RuleResult {
    let detail = match repetition {
        Repetition::Periodic => "",
        Repetition::Calendar => "the pauses vary from round to round; the run was followed to the year 4000",
    };
    RuleResult {
        decided: Some(run.path(end)),
        again: Some(cycle_start),
        first: run.first_rows(),
        detail: detail.to_owned(),
        ..RuleResult::default()
    }
}

/// Returns true if a run has exactly the outcomes of these branches.
fn has_planned_outcomes<'b>(run: &RealRun, branches: impl Iterator<Item = &'b Branch>) -> bool {
    // Putting a command in flight has no outcome, so the run lists none for it.
    let executed = branches.filter(|branch| branch.way != Delivery::Issued);
    run.outcomes().map(Some).eq(executed.map(|branch| branch.result.outcome))
}

/// Returns true if a step from the index `start` on leaves all rows as they are, although its branch counts as a
/// change. That happens where it stores the instant that was stored before.
fn has_idle_change<'b>(path: &[PathStep], branches: impl Iterator<Item = &'b Branch>, start: usize) -> bool {
    // The path has a step for each branch, and in between the waits, which have none.
    let commands = path.iter().enumerate().filter(|(_, step)| !matches!(step.action.way, Delivery::Wait(_)));
    commands.zip(branches).any(|((index, step), branch)| {
        index >= start && branch.changes_row() && step.after.as_ref() == Some(&step.before)
    })
}
