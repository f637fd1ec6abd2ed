//! Repeats the steps that a search without clocks has executed, with any value in place of each stand-in.
//!
//! That tests the code under check on both sides of each comparison, and decides whether timers advance. The values
//! include all real ones, so a fault is merely suspected until a real run shows it.
//!
//! For example, the search has executed `Pay` on a hold whose `expires` is a stand-in. Here `expires` becomes a slot,
//! and `Pay` is executed before and after that instant. A fault is added to the outline, so its rule cannot count as
//! proved.
//!
//! The search without clocks has commands of its own. Each is a *copy* of a real command, with one choice for the
//! results of its comparisons with the clock.

use super::outline::UntimedOutline;
use super::paths::PathFinder;
use super::stand_ins::with_any_values;
use super::task::UntimedTask;
use crate::rules::{RuleId, TimerRule};
use crate::search::{ExampleSearch, Examples, Observation};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery};
use crate::zones::branch::PossibleBranch;
use crate::zones::input::ModelInput;
use crate::zones::model::TimedModel;
use crate::zones::probe::{Prober, rebuilds_rows};
use crate::zones::shape::ShapeId;
use crate::zones::zone::{Constraint, Zone};
use selvedge_spec::WithoutClocks;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{CLOCK_START, Command, Expr, OutcomeId, Slot, Step};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of worlds in which a real run is sought for the faults of one rule.
const MAX_ATTEMPTS: usize = 16;

/// The result of repeating the steps on the system under check.
pub(super) enum RepeatedSteps {
    /// It has loaded all rows that it was given.
    Tested,
    /// It has refused to load some rows. Their steps are untested, so the outline must not be used.
    RowsRefused,
}

/// The index of a command of the search without clocks.
type CopyIndex = usize;

/// A step in which a timer fires.
struct TimerFiring {
    /// The index of the timer among the real commands.
    command: usize,
    outcome: OutcomeId,
}

impl TimerFiring {
    /// Returns the step that a command of the search without clocks takes on these rows, if it fires a timer.
    fn of(input: &ModelInput<'_>, untimed_task: &UntimedTask, rows: &World, copy: CopyIndex) -> Option<Self> {
        let command = untimed_task.real_command(copy).get();
        let declared = input.command(command);
        let is_timer = declared.due.is_some();
        if !is_timer {
            return None;
        }

        let outcome = untimed_task.outcome(rows, copy)?;
        if declared.fires(outcome) { Some(Self { command, outcome }) } else { None }
    }

    /// Returns true if the step may neither end nor postpone the deadline of its timer, for some values of the slots.
    fn may_stay_due(&self, model: &mut TimedModel<'_>, shape: ShapeId) -> bool {
        deadline_reads_other_rows(model.input.command(self.command), self.outcome)
            || model.may_stay_due(shape, self.command, self.outcome)
    }
}

/// Repeats the steps of one world after another.
struct StepTester<'a> {
    input: &'a ModelInput<'a>,
    untimed: &'a WithoutClocks,
    untimed_task: &'a UntimedTask,
    prober: Prober<'a>,
    /// False if executing the system under check could show no fault, so that only the timers are tested.
    needs_execution: bool,
}

impl<'a> StepTester<'a> {
    fn new(input: &'a ModelInput<'a>, untimed: &'a WithoutClocks, untimed_task: &'a UntimedTask) -> Self {
        let system = &*input.task.system;
        // The interpreter cannot differ from the declaration, so executing it tests only `events_rebuild_rows`.
        let needs_execution = !input.task.subject.interprets(system) || rebuilds_rows(system);
        Self { input, untimed, untimed_task, prober: Prober::thorough(input), needs_execution }
    }

    /// Returns true if there is something to test in a world in which the search has executed these commands.
    fn has_work(&self, copies: &[CopyIndex]) -> bool {
        let is_timer = |copy: &CopyIndex| self.input.command(self.untimed_task.real_command(*copy).get()).due.is_some();
        self.needs_execution || copies.iter().any(is_timer)
    }

    /// Returns the built-in rules that these commands may violate on these rows. Each firing of a timer is counted in
    /// `exercised`, which has a count for each rule.
    fn faults_in(&mut self, rows: &World, copies: &[CopyIndex], exercised: &mut [u64]) -> Result<Vec<RuleId>, String> {
        // No world can reuse the shapes of another. So each gets its own model, whose memory is freed at once.
        let mut model = TimedModel::new(self.input, &[]);
        let shape = with_any_values(&mut model.shapes, self.untimed, rows);

        let mut faults = Vec::new();
        if self.needs_execution {
            let real_commands = copies.iter().map(|copy| self.untimed_task.real_command(*copy));
            faults = execute(&mut model, &mut self.prober, shape, real_commands.collect())?;
        }

        let timers_advance = TimerRule::TimersAdvance.id(&self.input.task.system);
        for firing in copies.iter().filter_map(|copy| TimerFiring::of(self.input, self.untimed_task, rows, *copy)) {
            exercised[timers_advance.0] += 1;
            if firing.may_stay_due(&mut model, shape) {
                faults.push(timers_advance);
            }
        }
        Ok(faults)
    }
}

/// Tests the built-in rules in each world in which the search has executed something. Enters each fault in the outline
/// as possible, and seeks a real run for it.
///
/// # Errors
/// If a branch contradicts the interpreter.
pub(super) fn repeat_with_clocks(
    outline: &mut UntimedOutline,
    paths: &mut PathFinder<'_, '_>,
    search: &mut ExampleSearch<'_>,
    examples: &Examples,
    untimed: &WithoutClocks,
) -> Result<RepeatedSteps, String> {
    let input = paths.model.input;
    let mut tester = StepTester::new(input, untimed, paths.task);
    let mut attempts: BTreeMap<RuleId, usize> = BTreeMap::new();

    for (world, copies) in &examples.executed {
        if !tester.has_work(copies) {
            continue;
        }
        if let Some(stop) = input.task.over() {
            outline.explored.stop = Some(stop);
            break;
        }

        for rule in tester.faults_in(&search.rows(world), copies, &mut outline.exercised)? {
            outline.possible.insert(Observation::Decides(rule));
            let count = attempts.entry(rule).or_default();
            if *count < MAX_ATTEMPTS {
                *count += 1;
                paths.confirm_example(search, world, Observation::Decides(rule));
            }
        }
    }

    // The prober has worked in worlds that the outline counts already, so adding the counts would count these twice.
    for (count, probed) in outline.exercised.iter_mut().zip(&tester.prober.exercised) {
        *count = (*count).max(*probed);
    }
    Ok(if tester.prober.was_refused { RepeatedSteps::RowsRefused } else { RepeatedSteps::Tested })
}

/// Reads the views of a shape, and executes each branch (each case of its comparisons) of these commands.
/// Returns the violated rules.
fn execute(
    model: &mut TimedModel<'_>,
    prober: &mut Prober<'_>,
    shape: ShapeId,
    commands: BTreeSet<CommandIndex>,
) -> Result<Vec<RuleId>, String> {
    let mut branches = model.view_branches(shape);
    for command in commands {
        branches.extend(model.step_branches(shape, Action::send(command, Delivery::AtOnce)));
    }

    let location = model.location(shape);
    // The slots may have any values, but `now` is not before the first worlds. Zones count from `CLOCK_START`.
    let has_started = Constraint::now_at_least(model.input.task.system.clock_start - CLOCK_START);
    let zone = Zone::all(location.shape.size()).within(&[has_started]).expect("one constraint leaves points");
    let parts: Vec<_> = branches.iter().filter_map(|branch| PossibleBranch::in_zone(branch, &zone)).collect();

    // The prober knows tested branches by their numbers, which each new model uses again.
    prober.forget_branches();
    Ok(prober.probe(model, &location, &parts)?.into_iter().map(|fault| fault.rule).collect())
}

/// Returns true if a timer computes its next deadline from other rows. A stand-in reads none, so the search has not
/// executed the step for each of their values.
fn deadline_reads_other_rows(timer: &Command, outcome: OutcomeId) -> bool {
    let mut read = Vec::new();
    for part in timer.due.iter().flat_map(|due| [&due.instant, &due.condition]) {
        part.visit_paths(&mut |path| read.push(path.steps[0]));
    }

    let mut sets = timer.outcome(outcome).sets.iter();
    sets.any(|set| read.contains(&Step::Slot(Slot::Field(set.field))) && set.value.has_number(Expr::relates_rows))
}
