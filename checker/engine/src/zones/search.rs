//! Breadth-first search over zones, for everything that a finite run can show.
//!
//! A *shape* is a world's rows with a variable for each value that depends on the clock, and a *zone* is a set of
//! values (*points*) of these variables and of `now`. A *branch* is one case of a step or a rule, such as `Pay` where
//! `now <= expires`. The *location* of a shape says whether time passes in it, and has the *limits* by which assumed
//! delays keep time from passing further.
//!
//! A node is a shape with a zone in which time has passed as far as the assumptions allow. A node whose zone is
//! included in a known one adds no run, and is dropped.
//!
//! For example, once a shape has a node with `x - now <= 10s`, an arrival there with `x - now <= 5s` is dropped. In the
//! opposite order both become nodes, and later arrivals are compared only with the larger one.
//!
//! [`Widening`] enlarges each zone so that their number is finite. It learns its constants from the branches that the
//! search takes. When they change, earlier zones may have forgotten too much, so the search starts a new *pass*.
//!
//! The result lists the *observations*, such as a violated rule or a reached state, each with some nodes that show it.

use super::branch::{Arrival, Branch, BranchResult, DeclinedItem};
use super::control::{PassEnd, SearchControl, WorkLimit};
use super::model::TimedModel;
use super::probe::{ProbeFault, Prober};
use super::schedule::{Leg, Route};
use super::shape::ShapeId;
use super::standstill::Standstills;
use super::widening::Widening;
use super::zone::Zone;
use crate::limits::Stop;
use crate::progress::Stage;
use crate::rules::TimerRule;
use crate::search::Observation;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The maximum number of sites that are kept for one observation.
const MAX_SITES: usize = 8;

/// The first world or the step by which the search came to a node.
enum NodeOrigin {
    /// The first world with this index.
    First(usize),
    /// A branch from the node with this index.
    Step(usize, Rc<Branch>),
}

struct ZoneNode {
    shape: ShapeId,
    zone: Zone,
    depth: u32,
    origin: NodeOrigin,
    /// True if a later node of the same depth includes this one, which then need not be expanded.
    is_subsumed: bool,
}

/// A node, and the branches that lead from it to an observation without time passing.
pub(super) struct Site {
    node: usize,
    branches: Vec<Rc<Branch>>,
}

/// The occurrences of one observation.
#[derive(Default)]
pub(super) struct Sightings {
    /// The nearest occurrences.
    pub(super) sites: Vec<Site>,
    /// The number of nodes in which the observation occurs.
    pub(super) nodes: u64,
    /// The node that was counted last, so that several branches of one node count once.
    last_node: Option<usize>,
}

/// The precision of a search.
pub(super) struct Precision<'a> {
    /// Zones forget distances beyond this multiple of the largest constant.
    pub(super) reach: i64,
    /// The observations for which an earlier search found no real run.
    pub(super) doubted: &'a BTreeSet<Observation>,
    /// The maximum number of nodes.
    pub(super) budget: usize,
}

impl Precision<'_> {
    /// Returns true if widening must not forget the comparisons of a branch with this result. It may forget those of
    /// most branches that change nothing. Otherwise a command that does nothing before a deadline would make the search
    /// tell apart all distances to that deadline.
    fn keeps_comparisons_of(&self, result: &BranchResult) -> bool {
        result.arrival.is_some()
            || !result.declined.is_empty()
            || result.observations.iter().any(|shown| shown.has_path() || self.doubted.contains(shown))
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

/// A search and its results.
#[derive(Default)]
pub(super) struct ZoneSearch {
    nodes: Vec<ZoneNode>,
    /// For each shape, the nodes that no other includes.
    largest: Vec<Vec<usize>>,
    /// The search for timers that fire forever without letting time pass.
    standstills: Standstills,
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
            let mut search = Self::with_first_nodes(model, &mut widening);
            if search.pass(model, prober, &mut widening, precision, &mut control)? == PassEnd::Finished {
                return Ok(search);
            }
        }
    }

    /// Begins a pass.
    fn with_first_nodes(model: &mut TimedModel<'_>, widening: &mut Widening) -> Self {
        model.input.task.watch.begin(Stage::Worlds, None);
        let mut search = Self::default();
        for (index, first) in Rc::clone(&model.first).iter().enumerate() {
            first.values.iter().for_each(|value| widening.learn_constant(value.by));
            search.arrive(model, widening, &Zone::start(), first, NodeOrigin::First(index));
        }
        search
    }

    /// Expands the nodes in the order in which they were found.
    fn pass(
        &mut self,
        model: &mut TimedModel<'_>,
        prober: &mut Prober<'_>,
        widening: &mut Widening,
        precision: &Precision<'_>,
        control: &mut SearchControl<'_>,
    ) -> Result<PassEnd, String> {
        let task = model.input.task;
        let mut node = 0;
        loop {
            let is_done = node == self.nodes.len() || self.stop.is_some();
            if let Some(end) = control.end_of_pass(task, widening, self.nodes.len(), is_done) {
                return Ok(end);
            }

            let ZoneNode { shape, depth, is_subsumed, .. } = self.nodes[node];
            if !is_subsumed {
                let limit = control.stop(model, shape, depth, self.nodes.len());
                let expansion = if limit.is_some() { Expansion::WithoutSteps } else { Expansion::Full };
                self.expand(model, prober, widening, precision, node, expansion)?;
                self.stop = match limit {
                    // The rules and views of all nodes at the limit of depth must be evaluated, so only the last of
                    // these nodes ends the search.
                    Some(Stop::Depth) if node + 1 < self.nodes.len() => None,
                    limit => limit,
                };
            }
            task.watch.expanded(1);
            node += 1;
        }
    }

    /// Returns the number of zones that no other includes.
    pub(super) fn zones(&self) -> usize {
        self.largest.iter().map(Vec::len).sum()
    }

    pub(super) fn depth(&self) -> u32 {
        self.nodes.last().map_or(0, |node| node.depth)
    }

    /// Takes each branch that is possible in a node, and lets the prober execute it on the system under check.
    fn expand(
        &mut self,
        model: &mut TimedModel<'_>,
        prober: &mut Prober<'_>,
        widening: &mut Widening,
        precision: &Precision<'_>,
        node: usize,
        expansion: Expansion,
    ) -> Result<(), String> {
        let shape = self.nodes[node].shape;
        let zone = self.nodes[node].zone.clone();
        let location = model.location(shape);
        let branches = model.branches(shape);

        // Each possible branch, with the part of the zone that satisfies its guard.
        let mut parts = Vec::new();
        for branch in branches.iter() {
            if branch.is_step() && expansion == Expansion::WithoutSteps {
                continue;
            }
            let Some(part) = branch.guard.part_of(&zone) else { continue };

            let result = &branch.result;
            if precision.keeps_comparisons_of(result) {
                let to = result.arrival.as_ref().map(|arrival| model.location(arrival.shape));
                widening.learn_branch(&location, branch, to.as_deref());
            }

            self.steps += u64::from(branch.is_step());
            self.record_branch(node, branch);

            // A search for one particular run follows only some commands.
            if let Some(arrival) = &result.arrival
                && model.follows(branch)
            {
                self.arrive(model, widening, &part, arrival, NodeOrigin::Step(node, Rc::clone(branch)));
            }
            parts.push((branch, part));
        }

        for ProbeFault { rule, branch } in prober.probe(model, &location, &parts)? {
            // Only constants that the zones keep let a later search tell whether the fault is real.
            widening.learn_branch(&location, branch, None);
            self.sight(Observation::Decides(rule), node, std::slice::from_ref(branch));
        }

        self.time_limited_nodes += u64::from(!location.limits.is_empty());
        if expansion == Expansion::Full
            && let Some(cycle) = self.standstills.find(model, shape, &zone)
        {
            self.sight(Observation::Decides(TimerRule::TimePasses.id(&model.input.task.system)), node, &cycle);
        }
        Ok(())
    }

    /// Records that a branch is possible in a node, with its observations and its undecided items.
    fn record_branch(&mut self, node: usize, branch: &Rc<Branch>) {
        let result = &branch.result;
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
        let sightings = self.sightings.entry(observation).or_default();
        if sightings.last_node != Some(node) {
            sightings.last_node = Some(node);
            sightings.nodes += 1;
        }
        if sightings.sites.len() < MAX_SITES {
            sightings.sites.push(Site { node, branches: branches.to_vec() });
        }
    }

    /// Adds the node after a step from a part of a zone, unless a known one includes it.
    fn arrive(
        &mut self,
        model: &mut TimedModel<'_>,
        widening: &mut Widening,
        part: &Zone,
        arrival: &Arrival,
        origin: NodeOrigin,
    ) {
        let shape = arrival.shape;
        let location = model.location(shape);
        self.largest.resize(self.largest.len().max(shape + 1), Vec::new());
        let largest = &mut self.largest[shape];
        // All nodes of a shape have the same limits, so learning them for the first node is enough.
        if largest.is_empty() {
            location.limits.iter().for_each(|limit| widening.learn_constraint(&location, *limit));
        }

        let mut zone = part.image(&arrival.values);
        if location.lets_time_pass {
            zone.pass_time();
        }
        let Some(zone) = zone.within(&location.limits) else { return };
        if largest.iter().any(|known| self.nodes[*known].zone.includes(&zone)) {
            return;
        }

        let zone = widening.widen(&zone, &location);
        let depth = match origin {
            NodeOrigin::First(_) => 0,
            NodeOrigin::Step(parent, _) => self.nodes[parent].depth + 1,
        };
        largest.retain(|known| {
            let earlier = &mut self.nodes[*known];
            let is_included = zone.includes(&earlier.zone);
            // A nearer node is still expanded, so that paths stay the shortest.
            earlier.is_subsumed = is_included && earlier.depth == depth;
            !is_included
        });

        largest.push(self.nodes.len());
        self.nodes.push(ZoneNode { shape, zone, depth, origin, is_subsumed: false });
        model.input.task.watch.found(1, depth);
    }

    /// Returns the route from a first world through a site.
    pub(super) fn route(&self, model: &mut TimedModel<'_>, site: &Site) -> Route {
        // The legs are collected backwards.
        let mut legs: Vec<Leg> = site.branches.iter().rev().cloned().map(Leg::Take).collect();
        let mut node = &self.nodes[site.node];
        loop {
            let location = model.location(node.shape);
            legs.push(Leg::Require(location.limits.clone()));
            if location.lets_time_pass {
                legs.push(Leg::Wait);
            }
            match &node.origin {
                NodeOrigin::First(first) => {
                    legs.reverse();
                    return Route { first: *first, legs };
                }
                NodeOrigin::Step(parent, branch) => {
                    legs.push(Leg::Take(Rc::clone(branch)));
                    node = &self.nodes[*parent];
                }
            }
        }
    }
}
