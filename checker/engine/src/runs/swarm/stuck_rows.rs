//! Seeks the rows from which the fair commands do not reach the goal of a liveness rule.
//!
//! Say that a database must flush its tables to close, but cannot while twelve files await a compaction. Twelve is a
//! boundary, so the swarm's archive has such a row. A rollout of only the fair commands gets stuck after it. That is
//! just a suspicion: the [search for hangs](crate::runs::hangs) then judges the run.
//!
//! A row *waits* from the step at which it meets the rule's premise until it meets its goal.

use super::archive::ArchivedRow;
use super::margin_values::MarginValues;
use super::margins::Margins;
use super::paths::RowAddress;
use super::program::RowProgram;
use super::timed_row::TimedRow;
use super::{RolloutPlan, Swarm, SwarmPurpose};
use crate::evidence::PathGoal;
use crate::rules::row_liveness::RowLiveness;
use crate::runs::RandomRuns;
use crate::simulation::Run;
use crate::support::fast_map::{Set, hash};
use selvedge_spec::interpret::World;
use std::rc::Rc;

/// The work of filling the archive. The fair rollouts get as much.
const WORK: usize = 2_000_000;

/// The maximum number of commands before a fair rollout.
const MAX_STEPS_TO_START: usize = 10_000;

/// A fair rollout is given up, without suspicion, after this many steps that have shown a new state or new margins.
const MAX_STEPS_WITH_NEWS: usize = 500;

/// A rollout seems to go in circles after this many steps without new margins.
const MAX_IDLE_STEPS: usize = 50;

/// The maximum number of runs that are returned.
const MAX_SUSPECTS: usize = 4;

impl RandomRuns<'_, '_> {
    /// Lists a few short runs after which a row seems to wait forever.
    pub(in crate::runs) fn runs_to_stuck_rows(&mut self, rule: RowLiveness<'_>) -> Vec<Run> {
        // A rollout has a single row, so it suits only a system in which each command and rule concerns one row.
        if !self.setting.needs_one_row() {
            return Vec::new();
        }

        // As a goal, the premise adds the boundaries of the rule to the margins.
        let program = &RowProgram::new(self.setting.declared_system, rule.entity, &[PathGoal::Premise(rule.index)]);
        let margins = &Margins::of(program);
        let purpose = SwarmPurpose::FillArchive { max_steps: MAX_STEPS_TO_START };
        let mut swarm = Swarm::new(self, program, margins, purpose, WORK);
        swarm.search();

        // The fair rollouts get their own share of work.
        swarm.max_work += WORK;
        swarm.archive.rows().into_iter().filter_map(|row| swarm.stuck_run_after(row, rule)).take(MAX_SUSPECTS).collect()
    }
}

impl Swarm<'_, '_, '_> {
    /// Runs the fair commands from a waiting row. If they get stuck or go in circles while it still waits, returns the
    /// run up to the last step that has shown a new state or new margins.
    fn stuck_run_after(&mut self, start: Rc<ArchivedRow>, rule: RowLiveness<'_>) -> Option<Run> {
        // `needs_one_row` has ensured that the first world is empty.
        let waiting = WaitTest { rule, empty_world: &self.runs.setting.first[0] };
        if !self.has_budget() || !waiting.begins_in(&start.timed) {
            return None;
        }

        let fair = rule.fair_commands().into_iter().chain(rule.timers()).collect();
        let plan =
            RolloutPlan { start, policy: self.policies.fair_policy(&fair), dice_seed: self.policies.random.u64(..) };
        let mut rollout = plan.begin(self.program);
        let mut seen = Set::default();
        let mut length_at_last_news = rollout.length;
        while rollout.length - length_at_last_news < MAX_IDLE_STEPS {
            let is_stuck = rollout.advance(&plan.policy).is_none();
            if is_stuck {
                break;
            }

            self.work += std::mem::take(&mut rollout.work) + self.margins.count();
            let timed = rollout.row();
            if seen.len() > MAX_STEPS_WITH_NEWS || !waiting.goes_on_in(timed) {
                return None;
            }
            let state_and_margins = hash((timed.row.state, MarginValues::of(self.margins, timed).values));
            if seen.insert(state_and_margins) {
                length_at_last_news = rollout.length;
            }
        }

        // A rollout does not store its steps, so `run_to` lists them by repeating the plan.
        let origin = self.store_plan(plan);
        self.run_to(RowAddress { origin, length: length_at_last_news })
    }
}

/// Tells whether a row waits for the goal of a rule.
struct WaitTest<'w> {
    rule: RowLiveness<'w>,
    /// The world in which the rule is evaluated. The rule reads only the row that it is given.
    empty_world: &'w World,
}

impl WaitTest<'_> {
    /// Returns true if a row meets the premise and not the goal, so that it waits whatever its past was.
    fn begins_in(&self, timed: &TimedRow) -> bool {
        let has_waited = false;
        timed.exists && self.rule.waits(self.empty_world, &timed.row, has_waited)
    }

    /// Returns true if a row that has waited before its last step still does not meet the goal.
    fn goes_on_in(&self, timed: &TimedRow) -> bool {
        let has_waited = true;
        timed.exists && self.rule.waits(self.empty_world, &timed.row, has_waited)
    }
}
