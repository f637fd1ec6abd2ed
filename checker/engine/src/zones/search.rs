//! Breadth-first search over zones, for everything that a finite run can show.
//!
//! In the zone of each node, time has passed as far as the assumptions allow. A node whose zone is included in a known
//! one adds no run, and is dropped.
//!
//! [`Widening`] enlarges each zone so that their number is finite. It learns its constants from the branches that the
//! search takes. When they change, a new pass starts.
//!
//! The result lists the observations, each with some nodes that show it.

mod nodes;
mod sightings;

use super::branch::{Arrival, Branch, BranchResult, DeclinedItem, PossibleBranch};
use super::control::{PassEnd, SearchControl, WorkLimit};
use super::location::TimedLocation;
use super::model::TimedModel;
use super::probe::{ProbeFault, Prober};
use super::route::{Leg, Route};
use super::standstill::Standstills;
use super::summary::is_violation;
use super::widening::Widening;
use super::zone::Zone;
use crate::limits::Stop;
use crate::progress::Stage;
use crate::rules::TimerRule;
use crate::search::Observation;
use nodes::{NodeOrigin, Nodes, ZoneNode};
pub(super) use sightings::{Sightings, Site};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The precision of a search.
pub(super) struct Precision<'a> {
    /// Zones forget distances beyond this multiple of the largest constant.
    pub(super) reach: i64,
    /// The observations for which an earlier search found no real run.
    pub(super) doubted: &'a BTreeSet<Observation>,
    /// The maximum number of nodes.
    pub(super) budget: usize,
    /// True if the search ends with the first depth at which zones show a violation, which may have no real run.
    pub(super) stops_at_violation: bool,
}

impl Precision<'_> {
    /// Returns true if widening must not forget the comparisons of a branch with this result. It may forget those of
    /// most branches that change nothing. Otherwise a command that does nothing before a deadline would make the search
    /// tell apart all distances to that deadline.
    fn keeps_comparisons_of(&self, result: &BranchResult) -> bool {
        let changes_something = result.arrival.is_some();
        let leaves_undecided = !result.declined.is_empty();
        // The report prints a path to the observation, or an earlier search was too coarse for it.
        let needs_precision = |shown: &Observation| shown.has_path() || self.doubted.contains(shown);
        changes_something || leaves_undecided || result.observations.iter().any(needs_precision)
    }
}

/// The branches that are taken in a node.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Expansion {
    /// Those of commands, rules and views.
    Full,
    /// Only those of rules and views, because the search has reached a limit.
    WithoutSteps,
}

/// The results of a search.
#[derive(Default)]
pub(super) struct ZoneSearch {
    nodes: Nodes,
    pub(super) sightings: BTreeMap<Observation, Sightings>,
    /// The items that zones cannot decide, each with the first reason.
    pub(super) declined: BTreeMap<DeclinedItem, String>,
    /// The number of nodes in which an assumed delay limits time.
    pub(super) time_limited_nodes: u64,
    /// For each branch, true if it was possible in some node.
    pub(super) is_branch_taken: Vec<bool>,
    /// True if a taken branch stores an instant that it computes from a stored value.
    pub(super) has_shifted_instant: bool,
    pub(super) steps: u64,
    pub(super) stop: Option<Stop>,
}

impl ZoneSearch {
    /// Searches until no new zone is found or a limit is reached.
    ///
    /// # Errors
    /// If a branch contradicts the interpreter.
    pub(super) fn run(
        model: &mut TimedModel<'_>,
        prober: &mut Prober<'_>,
        precision: &Precision<'_>,
        work: &mut WorkLimit,
    ) -> Result<Self, String> {
        let mut widening = Widening::new(precision.reach);
        let mut control = SearchControl::new(precision.budget, work);
        loop {
            let mut pass = Pass {
                model,
                prober,
                precision,
                widening: &mut widening,
                standstills: Standstills::default(),
                found: Self::default(),
            };
            if pass.run(&mut control)? == PassEnd::Finished {
                return Ok(pass.found);
            }
        }
    }

    /// Returns the number of zones that no other includes.
    pub(super) fn zones(&self) -> usize {
        self.nodes.count_maximal()
    }

    pub(super) fn depth(&self) -> u32 {
        self.nodes.depth()
    }

    /// Returns the route from a first world to a site: a node, and the branches from there to an observation.
    pub(super) fn route(&self, model: &mut TimedModel<'_>, site: &Site) -> Route {
        let mut route = self.nodes.route_to(model, site.node);
        route.legs.extend(site.branches.iter().cloned().map(Leg::Take));
        route
    }

    /// Records that a branch is possible in a node, with its observations and its undecided items.
    fn record_branch(&mut self, node: usize, branch: &Rc<Branch>) {
        let result = &branch.result;
        self.steps += u64::from(branch.is_step());
        self.is_branch_taken.resize(self.is_branch_taken.len().max(branch.id + 1), false);
        self.is_branch_taken[branch.id] = true;
        self.has_shifted_instant |= !result.shifted.is_empty();
        for observation in &result.observations {
            self.sight(*observation, node, std::slice::from_ref(branch));
        }
        for (item, text) in &result.declined {
            self.declined.entry(*item).or_insert_with(|| text.clone());
        }
    }

    /// Records that these branches lead from a node to an observation.
    fn sight(&mut self, observation: Observation, node: usize, branches: &[Rc<Branch>]) {
        self.sightings.entry(observation).or_default().add(node, branches);
    }
}

/// One pass of a search, from the first worlds on.
struct Pass<'a, 'm, 'p> {
    model: &'a mut TimedModel<'m>,
    prober: &'a mut Prober<'p>,
    precision: &'a Precision<'a>,
    widening: &'a mut Widening,
    /// The search for timers that fire forever without letting time pass.
    standstills: Standstills,
    found: ZoneSearch,
}

impl Pass<'_, '_, '_> {
    /// Adds the first nodes, and expands all nodes in the order in which they were found.
    fn run(&mut self, control: &mut SearchControl<'_>) -> Result<PassEnd, String> {
        let task = self.model.input.task;
        task.watch.begin(Stage::Worlds, None);
        for (index, first) in Rc::clone(&self.model.first).iter().enumerate() {
            // Each variable starts at an offset, `variable + by`, whose constant widening has to know.
            first.values.iter().for_each(|offset| self.widening.learned.add_constant(offset.by));
            self.arrive(&Zone::start(), first, NodeOrigin::First(index));
        }

        let mut node = 0;
        let mut last_depth = 0;
        loop {
            let count = self.found.nodes.count();
            let is_done = node == count || self.found.stop.is_some();
            if let Some(end) = control.end_of_pass(task, self.widening, count, is_done) {
                return Ok(end);
            }

            let ZoneNode { shape, depth, is_subsumed, .. } = *self.found.nodes.get(node);
            if depth > std::mem::replace(&mut last_depth, depth) && self.must_stop_for_violation() {
                self.found.stop = Some(Stop::Violation);
            } else if !is_subsumed {
                match control.check_limits(self.model, shape, depth, count) {
                    None => self.expand(node, Expansion::Full)?,
                    Some(limit) => self.expand_at_limit(node, limit)?,
                }
            }
            task.watch.expanded(1);
            node += 1;
        }
    }

    fn must_stop_for_violation(&self) -> bool {
        let rules = self.model.input.rules;
        self.precision.stops_at_violation && self.found.sightings.keys().any(|shown| is_violation(rules, *shown))
    }

    /// Evaluates the rules and views of a node at which the search has reached a limit.
    fn expand_at_limit(&mut self, node: usize, limit: Stop) -> Result<(), String> {
        self.expand(node, Expansion::WithoutSteps)?;

        // All nodes at the limit of depth must be evaluated, so only the last of them ends the search.
        let is_last = node + 1 == self.found.nodes.count();
        if limit != Stop::Depth || is_last {
            self.found.stop = Some(limit);
        }
        Ok(())
    }

    /// Takes each branch that is possible in a node, and lets the prober execute it on the system under check.
    fn expand(&mut self, node: usize, expansion: Expansion) -> Result<(), String> {
        let shape = self.found.nodes.get(node).shape;
        let zone = self.found.nodes.get(node).zone.clone();
        let location = self.model.location(shape);
        let branches = self.model.branches(shape);

        let mut taken = Vec::new();
        for branch in branches.iter().filter(|branch| expansion == Expansion::Full || !branch.is_step()) {
            if let Some(possible) = PossibleBranch::in_zone(branch, &zone) {
                self.take(node, &location, &possible);
                taken.push(possible);
            }
        }

        for ProbeFault { rule, branch } in self.prober.probe(self.model, &location, &taken)? {
            // Only constants that the zones keep let a later search tell whether the fault is real.
            let location_after = None;
            self.widening.learned.add_branch(&location, branch, location_after);
            self.found.sight(Observation::Decides(rule), node, std::slice::from_ref(branch));
        }

        self.found.time_limited_nodes += u64::from(!location.limits.is_empty());
        if expansion == Expansion::Full
            && let Some(cycle) = self.standstills.find(self.model, shape, &zone)
        {
            let time_passes = TimerRule::TimePasses.id(&self.model.input.task.system);
            self.found.sight(Observation::Decides(time_passes), node, &cycle);
        }
        Ok(())
    }

    /// Learns the constants of a branch from a node, records its results, and adds the node to which it leads.
    fn take(&mut self, node: usize, from: &TimedLocation, PossibleBranch { branch, part }: &PossibleBranch<'_, '_>) {
        let arrival = branch.result.arrival.as_ref();
        if self.precision.keeps_comparisons_of(&branch.result) {
            let to = arrival.map(|arrival| self.model.location(arrival.shape));
            self.widening.learned.add_branch(from, branch, to.as_deref());
        }

        self.found.record_branch(node, branch);

        // A search for one particular run follows only some commands.
        if let Some(arrival) = arrival
            && self.model.follows(branch)
        {
            self.arrive(part, arrival, NodeOrigin::Step(node, Rc::clone(branch)));
        }
    }

    /// Adds the node after a step from a part of a zone, unless a known one includes it.
    fn arrive(&mut self, part: &Zone, arrival: &Arrival, origin: NodeOrigin) {
        let shape = arrival.shape;
        let location = self.model.location(shape);
        // All nodes of a shape have the same limits, so learning them for the first node is enough.
        if !self.found.nodes.has_shape(shape) {
            location.limits.iter().for_each(|limit| self.widening.learned.add_constraint(&location, *limit));
        }

        let mut zone = part.image(&arrival.values);
        if location.lets_time_pass {
            zone.pass_time();
        }
        let Some(zone) = zone.within(&location.limits) else { return };
        if self.found.nodes.includes(shape, &zone) {
            return;
        }

        let depth = self.found.nodes.add(shape, self.widening.widen(&zone, &location), origin).depth;
        self.model.input.task.watch.found(1, depth);
    }
}
