//! Finds real instants for the paths of a search without clocks. Only their execution counts, so nothing here has to be
//! complete.
//!
//! For example, the path `Place, Expire` becomes the *route* "wait, `Place`, wait, `Expire` where `now >= expires`",
//! which also fixes the *branch* of each step: the results of its comparisons. If no route has real instants, zones
//! search *near* the path, with only its commands and the timers. Each real run is added to the check.
//!
//! A path is *confirmed* once a real run shows its *observation*: that a rule is violated, say, or that an outcome is
//! reached. A *shape* is a world's rows with a variable for each value that depends on the clock, and a *zone* is a set
//! of values of these variables and of `now`.

use super::task::{UntimedPath, UntimedTask};
use crate::rules::{RuleId, RuleRef, Ruling};
use crate::search::{ExampleSearch, ExampleWorld, Observation};
use crate::zones::branch::{Branch, PossibleBranch};
use crate::zones::input::ModelInput;
use crate::zones::model::TimedModel;
use crate::zones::probe::Prober;
use crate::zones::real_run::{RealRun, ReplayGoal};
use crate::zones::route::{Leg, Route};
use crate::zones::shape::ShapeId;
use crate::zones::zone::Zone;
use crate::zones::{Shortcuts, ZoneCheck, ZoneProgress};
use selvedge_spec::interpret::World;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The maximum number of routes along one path that are followed at once. They differ in the results of comparisons.
const MAX_ROUTES: usize = 8;

/// The limits on the work of the first and the second search near one path.
const WORK_NEAR_PATH: [usize; 2] = [20_000, 300_000];

/// The number of failed searches near paths after which no more are tried.
const MAX_FAILURES: usize = 4;

/// A route along a path, with the shape and the instants that are possible at its end.
struct FollowedRoute {
    route: Route,
    shape: ShapeId,
    zone: Zone,
}

impl FollowedRoute {
    fn route_through(&self, branch: &Rc<Branch>) -> Route {
        let mut route = self.route.clone();
        route.legs.push(Leg::Take(Rc::clone(branch)));
        route
    }

    /// Lets time pass, as far as the assumptions allow.
    fn wait(mut self, model: &mut TimedModel<'_>) -> Option<Self> {
        let limits = &model.location(self.shape).limits;
        self.route.legs.extend([Leg::Wait, Leg::Require(limits.clone())]);
        self.zone.pass_time();
        Some(Self { zone: self.zone.within(limits)?, ..self })
    }

    fn take(&self, branch: &Rc<Branch>) -> Option<Self> {
        let (shape, zone) = branch.successor(self.shape, &self.zone)?;
        Some(Self { route: self.route_through(branch), shape, zone })
    }
}

/// Adds real runs to a check.
pub(super) struct PathFinder<'a, 'c> {
    pub(super) check: &'a mut ZoneCheck<'c>,
    pub(super) task: &'a UntimedTask,
    pub(super) model: TimedModel<'a>,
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

    /// Seeks a real run for the path in a `Ruling`, the result for one rule without clocks. That path may be a *lasso*,
    /// which ends in a cycle.
    pub(super) fn confirm_finding(&mut self, observation: Observation, ruling: &Ruling) -> Result<(), String> {
        let Some(path) = self.path_of(ruling) else { return Ok(()) };
        // A route is finite, so only `search_near` can confirm an endless run.
        let is_lasso = ruling.again.is_some();
        if !is_lasso {
            for followed in self.routes_along(&path) {
                if self.check.confirmed.confirm(&self.model, &followed.route, observation) {
                    break;
                }
            }
        }
        self.search_near(&path, observation)
    }

    /// Seeks a real run for a path to a world in which a liveness rule has an *obligation*: its premise holds, and
    /// its goal is still to come.
    pub(super) fn confirm_obligation(&mut self, rule: RuleId, start: &Ruling) -> Result<(), String> {
        let Some(path) = self.path_of(start) else { return Ok(()) };

        // The same outcomes lead to the same rows, apart from the values that the rule does not read.
        let outcomes: Vec<_> = path.steps.iter().filter_map(|(_, outcome)| *outcome).collect();
        let is_real = self.routes_along(&path).iter().any(|FollowedRoute { route, .. }| {
            let mut runs = (0..route.attempts())
                .filter_map(|attempt| RealRun::along(&self.model, route, attempt, ReplayGoal::WholeRoute));
            runs.any(|run| run.outcomes().eq(outcomes.iter().copied()))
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
        for followed in self.routes_along(&path) {
            for branch in self.branches_showing(&followed, observation) {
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
        let input = self.model.input;
        let mut commands: BTreeSet<usize> = path.steps.iter().map(|(action, _)| action.command as usize).collect();
        commands.extend(input.commands.iter().filter(|index| input.command(**index).due.is_some()));
        commands.extend(input.timers.iter().map(|timer| timer.index));

        // A search with only some commands proves nothing. It gets a check of its own, and shares only the real runs.
        let mut near = ZoneCheck::new(input.task, input.rules.count, Shortcuts::None);
        std::mem::swap(&mut near.confirmed, &mut self.check.confirmed);
        for work in WORK_NEAR_PATH {
            let is_over = near.has_shown(observation) || self.failures >= MAX_FAILURES;
            if is_over || near.search(input, self.first, work, Some(&commands))? == ZoneProgress::Ended {
                break;
            }
        }

        self.failures += usize::from(!near.has_shown(observation));
        self.check.confirmed = near.confirmed;
        Ok(())
    }

    fn path_of(&self, ruling: &Ruling) -> Option<UntimedPath> {
        self.task.path(ruling.first.as_ref()?, ruling.meaningless.as_ref().or(ruling.decided.as_ref())?)
    }

    fn path_to(&self, search: &mut ExampleSearch<'_>, world: &ExampleWorld) -> Option<UntimedPath> {
        let (start, steps) = search.path_to(world)?;
        self.task.path(&start, &steps)
    }

    /// Lists routes on which each step of a path has its outcome.
    fn routes_along(&mut self, path: &UntimedPath) -> Vec<FollowedRoute> {
        let model = &mut self.model;
        let first = &model.first[path.first];
        let route = Route { first: path.first, legs: Vec::new() };
        let start = FollowedRoute { route, shape: first.shape, zone: Zone::start().image(&first.values) };

        let mut routes = Vec::from_iter(start.wait(model));
        for (action, outcome) in &path.steps {
            for followed in std::mem::take(&mut routes) {
                let branches = model.step_branches(followed.shape, *action);
                let fitting = branches.iter().filter(|branch| branch.result.outcome == *outcome);
                routes.extend(fitting.filter_map(|branch| followed.take(branch)?.wait(model)));
            }
            routes.truncate(MAX_ROUTES);
        }
        routes
    }

    /// Lists the branches at the end of a route that may show an observation.
    fn branches_showing(&mut self, followed: &FollowedRoute, observation: Observation) -> Vec<Rc<Branch>> {
        let branches = self.model.branches(followed.shape);
        let parts: Vec<_> = branches.iter().filter_map(|it| PossibleBranch::in_zone(it, &followed.zone)).collect();

        // A fault of the code shows only when a branch is executed.
        if let Observation::Decides(rule) = observation
            && matches!(rule.rule(), RuleRef::Builtin(_))
        {
            let location = self.model.location(followed.shape);
            let faults = Prober::thorough(self.model.input).probe(&self.model, &location, &parts).unwrap_or_default();
            return faults.into_iter().map(|fault| Rc::clone(fault.branch)).collect();
        }

        parts.iter().map(|it| it.branch).filter(|branch| self.shows(branch, observation)).cloned().collect()
    }

    /// Returns true if a branch has an observation itself, or leads to a shape with the observed state.
    fn shows(&self, branch: &Branch, observation: Observation) -> bool {
        if branch.result.observations.contains(&observation) {
            return true;
        }
        let Some(arrival) = &branch.result.arrival else { return false };
        let mut rows = self.model.shapes.get(arrival.shape).rows.all_rows();
        rows.any(|(entity, row)| observation == Observation::State(entity.0, row.state))
    }
}
