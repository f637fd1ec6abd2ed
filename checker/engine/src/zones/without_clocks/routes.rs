//! Follows a path of the search without clocks through zones.
//!
//! For example, the path `Place, Expire` becomes the route "wait, `Place`, wait, `Expire` where `now >= expires`",
//! which also fixes the branch of each step. A route only suggests a real run, so leaving some out is sound.

use super::task::{UntimedPath, UntimedStep};
use crate::rules::RuleRef;
use crate::search::Observation;
use crate::zones::branch::{Branch, PossibleBranch};
use crate::zones::model::TimedModel;
use crate::zones::probe::Prober;
use crate::zones::route::{Leg, Route};
use crate::zones::shape::ShapeId;
use crate::zones::zone::Zone;
use std::rc::Rc;

/// The maximum number of routes along one path that are followed at once. They differ in the results of comparisons.
const MAX_ROUTES: usize = 8;

/// A route along a path, with the shape and the instants that are possible at its end.
pub(super) struct FollowedRoute {
    pub(super) route: Route,
    shape: ShapeId,
    zone: Zone,
}

impl FollowedRoute {
    pub(super) fn route_through(&self, branch: &Rc<Branch>) -> Route {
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

    /// Lists the branches at the end of the route that may show an observation.
    pub(super) fn branches_showing(&self, model: &mut TimedModel<'_>, observation: Observation) -> Vec<Rc<Branch>> {
        let branches = model.branches(self.shape);
        let possible: Vec<_> = branches.iter().filter_map(|it| PossibleBranch::in_zone(it, &self.zone)).collect();

        // A violated built-in rule is a fault of the code, which shows only when a branch is executed. If the prober
        // fails, no branch is suggested.
        if let Observation::Decides(rule) = observation
            && matches!(rule.rule(), RuleRef::Builtin(_))
        {
            let location = model.location(self.shape);
            let faults = Prober::thorough(model.input).probe(model, &location, &possible).unwrap_or_default();
            return faults.into_iter().map(|fault| Rc::clone(fault.branch)).collect();
        }

        possible.iter().map(|it| it.branch).filter(|branch| shows(model, branch, observation)).cloned().collect()
    }
}

/// Lists routes on which each step of a path has its outcome.
pub(super) fn routes_along(model: &mut TimedModel<'_>, path: &UntimedPath) -> Vec<FollowedRoute> {
    let first = &model.first[path.first];
    let route = Route { first: path.first, legs: Vec::new() };
    let first_zone = Zone::start().image(&first.values);
    let start = FollowedRoute { route, shape: first.shape, zone: first_zone };

    let mut routes = Vec::from_iter(start.wait(model));
    for UntimedStep { action, outcome } in &path.steps {
        for followed in std::mem::take(&mut routes) {
            let branches = model.step_branches(followed.shape, *action);
            let fitting = branches.iter().filter(|branch| branch.result.outcome == *outcome);
            routes.extend(fitting.filter_map(|branch| followed.take(branch)?.wait(model)));
        }
        routes.truncate(MAX_ROUTES);
    }
    routes
}

/// Returns true if a branch has an observation itself, or leads to a shape with the observed state.
fn shows(model: &TimedModel<'_>, branch: &Branch, observation: Observation) -> bool {
    if branch.result.observations.contains(&observation) {
        return true;
    }
    let Some(arrival) = &branch.result.arrival else { return false };
    let mut rows = model.shapes.get(arrival.shape).rows.all_rows();
    rows.any(|(entity, row)| observation == Observation::State(entity.0, row.state))
}
