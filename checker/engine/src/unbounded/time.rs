//! A check without a bound of a declaration with time.
//!
//! Arrangements know no clock, so zones within the bound find the paths and decide the built-in rules. Induction then
//! proves the declared safety rules beyond the bound (`smt/clock.rs`).

use super::UnboundedCheck;
use super::run_inputs::constants_of;
use crate::declaration::CommandError;
use crate::verdict::Verdict;
use crate::zones::LAST_CLOCK;
use fastrand::Rng;
use selvedge_spec::interpret::{self, Value, World};
use selvedge_spec::ir::{CLOCK_START, CommandId, System};
use std::sync::Arc;

/// The last instant about which a verdict speaks.
pub(super) const CLOCK_END: i64 = CLOCK_START + LAST_CLOCK;

/// The number of random runs, and the commands that each tries.
const RUNS: (usize, usize) = (100, 100);

impl UnboundedCheck<'_> {
    /// Checks within the bound. This comes first, because the solver needs long to give up on a false rule.
    pub(super) fn search_zones(&mut self) -> Result<(), CommandError> {
        let bounded = self.check_bound()?;
        self.found.worlds = bounded.worlds as u64;
        self.found.steps = bounded.steps;
        self.found.depth = bounded.depth;
        self.bounded = Some(bounded);
        Ok(())
    }

    /// Returns true if zones have broken the declared rule with this index.
    pub(super) fn is_broken_in_zones(&self, index: usize) -> bool {
        let name = &self.places.system.rules[index].name.text;
        let mut rules = self.bounded.iter().flat_map(|bounded| &bounded.rules);
        rules.any(|rule| rule.name == *name && rule.verdict == Verdict::Violated)
    }

    /// Collects worlds in which to test guesses. These runs ignore `delay`, as the induction does, so they decide no rule.
    pub(super) fn run_with_clock(&mut self) {
        let system = self.places.system;
        let mut inputs = self.random_inputs();
        let waits: Vec<_> = constants_of(system).iter().filter(|it| matches!(it, Value::Int(1..))).cloned().collect();
        while self.runs.count < RUNS.0 && self.stop().is_none() && self.has_open_rule() {
            self.runs.count += 1;
            inputs.change_style();
            let mut world = self.first[inputs.random.usize(..self.first.len())].clone();
            let mut now = system.clock_start;
            for _ in 0..RUNS.1 {
                if inputs.random.u8(..4) == 0 {
                    now = next_instant(system, &world, now, &waits, &mut inputs.random);
                }
                let Some((command, input)) = inputs.command(&world) else { break };
                let Ok(step) = interpret::step_at(system, &world, command, &input, now) else { continue };
                let before = world.clone();
                interpret::apply(&mut world, &step);
                if world != before {
                    // A world may last for any time.
                    let instant = if inputs.random.u8(..4) == 0 { CLOCK_END } else { now };
                    self.runs.worlds.push((Arc::new(world.clone()), instant));
                }
            }
        }
    }
}

/// Draws a later instant: one at which a timer is due, or one after a wait that the declaration mentions.
fn next_instant(system: &System, world: &World, now: i64, waits: &[Value], random: &mut Rng) -> i64 {
    let wait = random.choice(waits).and_then(Value::millis).unwrap_or(1);
    let mut instants = vec![now + 1, now.saturating_add(wait)];
    for (index, command) in system.commands.iter().enumerate() {
        let due = |row| interpret::due_at(system, CommandId(index), row).ok().flatten();
        instants.extend(world.rows(command.entity).filter_map(due).filter(|due| *due > now));
    }
    random.choice(instants).unwrap_or(now).min(CLOCK_END)
}
