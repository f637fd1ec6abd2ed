//! Finds real instants for the paths of a search without clocks. Only their execution counts, so nothing here has to be
//! complete.
//!
//! For example, the path `Place, Expire` becomes the route "wait, `Place`, wait, `Expire` where `now >= expires`",
//! which also fixes the branch of each step. If no route has real instants, zones search *near* the path, with only its
//! commands and the timers. Each real run is added to the check.
//!
//! A path is *confirmed* once a real run shows its observation.

use super::routes::routes_along;
use super::task::{UntimedPath, UntimedTask};
use crate::rules::{RuleId, RuleResult};
use crate::search::{ExampleSearch, ExampleWorld, Observation};
use crate::zones::control::WorkLimit;
use crate::zones::input::ModelInput;
use crate::zones::model::TimedModel;
use crate::zones::real_run::RealRun;
use crate::zones::{ZoneCheck, ZoneProgress};
use selvedge_spec::interpret::World;
use std::collections::BTreeSet;

/// The limits on the work of the first and the second search near one path.
const WORK_NEAR_PATH: [usize; 2] = [20_000, 300_000];

/// The number of failed searches near paths after which no more are tried.
const MAX_FAILURES: usize = 4;

/// Adds real runs to a check.
pub(super) struct PathFinder<'a, 'c> {
    pub(super) check: &'a mut ZoneCheck<'c>,
    pub(super) task: &'a UntimedTask,
    pub(super) model: TimedModel<'a>,
    /// The worlds in which runs begin.
    first: &'a [World],
    /// The number of calls of `search_near` that have found no real run.
    failures: usize,
}

impl<'a, 'c> PathFinder<'a, 'c> {
    pub(super) fn new(
        check: &'a mut ZoneCheck<'c>,
        input: &'a ModelInput<'a>,
        first: &'a [World],
        task: &'a UntimedTask,
    ) -> Self {
        Self { check, task, model: TimedModel::new(input, first), first, failures: 0 }
    }

    /// Seeks a real run for the path in the result for one rule without clocks. That path may be a *lasso*,
    /// which ends in a cycle.
    pub(super) fn confirm_finding(&mut self, observation: Observation, rule_result: &RuleResult) -> Result<(), String> {
        let Some(path) = self.path_of(rule_result) else { return Ok(()) };
        // A route is finite, so only `search_near` can confirm an endless run.
        let is_lasso = rule_result.again.is_some();
        if !is_lasso {
            for followed in routes_along(&mut self.model, &path) {
                if self.check.confirmed.confirm(&self.model, &followed.route, observation) {
                    break;
                }
            }
        }
        self.search_near(&path, observation)
    }

    /// Seeks a real run for a path to a world in which a liveness rule has an *obligation*: its premise holds, and
    /// its goal is still to come.
    pub(super) fn confirm_obligation(&mut self, rule: RuleId, start: &RuleResult) -> Result<(), String> {
        let Some(path) = self.path_of(start) else { return Ok(()) };

        // A real run with the outcomes of the path has the obligation too: the same outcomes lead to the same rows,
        // apart from values that the rule does not read.
        let outcomes: Vec<_> = path.steps.iter().filter_map(|step| step.outcome).collect();
        let routes = routes_along(&mut self.model, &path);
        let is_real = routes.iter().any(|followed| {
            RealRun::all_along(&self.model, &followed.route).any(|run| run.outcomes().eq(outcomes.iter().copied()))
        });
        if is_real {
            self.check.confirmed.observations.insert(Observation::Exercises(rule));
        }
        self.search_near(&path, Observation::Exercises(rule))
    }

    /// Seeks a real run that shows an observation in a world or by a step from it. Returns true if the check has one.
    pub(super) fn confirm_example(
        &mut self,
        search: &mut ExampleSearch<'_>,
        world: &ExampleWorld,
        observation: Observation,
    ) -> bool {
        if self.check.has_shown(observation) {
            return true;
        }

        let Some(path) = self.path_to(search, world) else { return false };
        for followed in routes_along(&mut self.model, &path) {
            for branch in followed.branches_showing(&mut self.model, observation) {
                if self.check.confirmed.confirm(&self.model, &followed.route_through(&branch), observation) {
                    return true;
                }
            }
        }
        false
    }

    pub(super) fn search_near_example(
        &mut self,
        search: &mut ExampleSearch<'_>,
        world: &ExampleWorld,
        observation: Observation,
    ) -> Result<(), String> {
        self.path_to(search, world).map_or(Ok(()), |path| self.search_near(&path, observation))
    }

    /// Searches over zones with the commands of a path and those that have to fire. That finds runs which need another
    /// order, or a timer in between, and it judges the fairness of a lasso. Does nothing if a real run has already
    /// shown the observation.
    fn search_near(&mut self, path: &UntimedPath, observation: Observation) -> Result<(), String> {
        let commands = commands_near(self.model.input, path);
        for work in WORK_NEAR_PATH {
            if self.check.has_shown(observation) || self.failures >= MAX_FAILURES {
                break;
            }
            let progress = self.check.seek_runs(self.model.input, self.first, &commands, WorkLimit::new(work))?;
            if progress == ZoneProgress::Ended {
                break;
            }
        }

        if !self.check.has_shown(observation) {
            self.failures += 1;
        }
        Ok(())
    }

    /// Returns the path to where a rule cannot be evaluated (`unevaluable`), or else the path that decides the rule.
    fn path_of(&self, rule_result: &RuleResult) -> Option<UntimedPath> {
        let first_world = rule_result.first.as_ref()?;
        let steps = rule_result.path()?;
        self.task.path(first_world, steps)
    }

    fn path_to(&self, search: &mut ExampleSearch<'_>, world: &ExampleWorld) -> Option<UntimedPath> {
        let (start, steps) = search.path_to(world)?;
        self.task.path(&start, &steps)
    }
}

/// Lists the commands of a path, the timers, and the deliveries with an assumed delay.
fn commands_near(input: &ModelInput<'_>, path: &UntimedPath) -> BTreeSet<usize> {
    let mut commands: BTreeSet<usize> = path.steps.iter().map(|step| step.action.command as usize).collect();
    let timers = input.commands.iter().filter(|index| input.command(**index).due.is_some());
    commands.extend(timers);

    // Despite its name, `input.timers` has every command with an assumed delay, and so the deliveries too.
    commands.extend(input.timers.iter().map(|delayed| delayed.index));
    commands
}
