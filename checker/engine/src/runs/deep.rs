//! Runs that go further in one direction than chance would take them: a timer fires many times, or a counter reaches its end.

use super::inputs::RandomInputs;
use super::{FOUND_BY_RUN, RandomRuns};
use crate::simulation::{Run, RunStep};
use selvedge_spec::internal::places::sort_of;
use selvedge_spec::interpret::{Value, World, due_at};
use selvedge_spec::ir::System;
use selvedge_spec::ir::{EntityId, FieldId, ValueExpr};

/// The number of runs that repeat each answer of a timer.
const TIMER_RUNS: usize = 8;

/// The most times that such a run lets the timer fire. A year has 53 weeks.
const MAX_FIRINGS: usize = 55;

/// The most values of a counter that is raised to its end.
const MAX_COUNT: i128 = 16;

/// The most runs that try to raise a counter once. Few runs draw enough keys for its last values.
const MAX_ATTEMPTS: usize = 100;

/// The number of runs that go on from its greatest value.
const COUNTER_RUNS: usize = 20;

impl RandomRuns<'_, '_> {
    /// Lets each timer that fires repeatedly do this many times: at once, and after some random steps.
    pub(crate) fn repeat_timers(&mut self) {
        let mut inputs = self.random_inputs();
        for beginning in self.corpus.beginnings.clone() {
            let Some(timer) = beginning.steps.last() else { continue };
            let Some(run) = self.with_firings(beginning.clone(), timer) else { continue };
            self.evidence.follow(run, FOUND_BY_RUN);

            for _ in 1..TIMER_RUNS {
                if self.evidence.stop().is_some() || !self.evidence.has_open_rule() {
                    break;
                }
                let longer = self.extended(beginning.clone(), &mut inputs);
                if let Some(run) = self.with_firings(longer, timer) {
                    self.evidence.follow(run, FOUND_BY_RUN);
                }
            }
        }
    }

    /// Adds a timer's step to a run whenever it is due. Returns `None` unless it fires several times.
    fn with_firings(&self, mut run: Run, timer: &RunStep) -> Option<Run> {
        let RunStep::Command(id, input) = timer else { return None };
        let command = self.setting.system.command(*id);
        let key = input.0[command.key_input].as_ref()?;
        if command.due.is_none() || self.evidence.stop().is_some() {
            return None;
        }

        let mut simulation = self.setting.end_of(&run);
        let mut firings = 0;
        while firings < MAX_FIRINGS
            && let Some(row) = simulation.world.row(command.entity, key)
            && let Ok(Some(due)) = due_at(self.setting.system, *id, row)
        {
            let wait = RunStep::Wait(due.saturating_sub(simulation.now));
            if simulation.take(&wait).is_some() {
                run.steps.push(wait);
            }
            if !simulation.take(timer).is_some_and(|taken| taken.has_effect) {
                break;
            }
            run.steps.push(timer.clone());
            firings += 1;
        }
        if firings > 1 { Some(run) } else { None }
    }

    /// Raises each small counter as far as runs get, which may take several commands and a new row each time.
    pub(crate) fn raise_counters(&mut self) {
        let mut inputs = self.random_inputs();
        for (entity, field) in small_counters(self.setting.system) {
            let greatest = |world: &World| world.rows(entity).filter_map(|row| row.fields[field.0].clone()).max();
            let mut run = Run { first: 0, steps: Vec::new() };
            for _ in 0..=MAX_COUNT {
                let Some(higher) = self.raised(&run, &greatest, &mut inputs) else { break };
                run = higher;
            }

            for _ in 0..COUNTER_RUNS {
                if self.evidence.stop().is_some() || !self.evidence.lacks_path() {
                    return;
                }
                self.continue_run(run.clone(), &mut inputs);
            }
        }
    }

    /// Returns a short run at whose end a value is greater than after the given one.
    fn raised(
        &mut self,
        run: &Run,
        value: &dyn Fn(&World) -> Option<Value>,
        inputs: &mut RandomInputs<'_>,
    ) -> Option<Run> {
        let start = self.setting.end_of(run);
        let known = value(&start.world);
        for _ in 0..MAX_ATTEMPTS {
            if self.evidence.stop().is_some() {
                break;
            }

            let mut longer = self.extended(run.clone(), inputs);
            let mut simulation = start.clone();
            let raises = |step| simulation.take(step).is_some() && value(&simulation.world) > known;
            if let Some(index) = longer.steps[run.steps.len()..].iter().position(raises) {
                longer.steps.truncate(run.steps.len() + index + 1);
                // Needless rows would use up the few keys that runs draw.
                return Some(longer.shortened(|shorter| value(&self.setting.end_of(shorter).world) > known));
            }
        }
        None
    }
}

/// Lists the fields with few values that some outcome computes.
pub(crate) fn small_counters(system: &System) -> Vec<(EntityId, FieldId)> {
    let mut counters = Vec::new();
    for change in system.changes().filter(|change| !change.effect.creates()) {
        for set in change.sets.iter().filter(|set| matches!(set.value, ValueExpr::Number(_))) {
            let (_, (low, high)) = sort_of(system, &system.entity(change.entity).fields[set.field.0].ty);
            if high.saturating_sub(low) < MAX_COUNT && !counters.contains(&(change.entity, set.field)) {
                counters.push((change.entity, set.field));
            }
        }
    }
    counters
}
