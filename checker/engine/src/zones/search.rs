//! Breadth-first search over zones, for everything that a finite run can show.
//!
//! A *shape* is a world's rows with a variable for each value that depends on the clock, and a *zone* is a set of
//! values (*points*) of these variables and of `now`. A *branch* is one case of a step or a rule, such as `Pay` where
//! `now <= expires`.
//!
//! A node is a shape with a zone in which time has passed as far as the assumptions allow. A node whose zone is
//! included in a known one adds no run, and is dropped.
//!
//! For example, once a shape has a node with `x - now <= 10s`, an arrival there with `x - now <= 5s` is dropped. In the
//! opposite order both become nodes, and later arrivals are compared only with the larger one.
//!
//! [`Widening`] learns its constants from the branches that the search takes. When they change, earlier zones may have
//! forgotten too much, so the search starts again.

use super::branch::{Arrival, Branch, BranchOf, BranchResult, DeclinedItem};
use super::model::TimedModel;
use super::probe::{ProbeFault, Prober};
use super::schedule::{Leg, Route};
use super::shape::ShapeId;
use super::standstill::Standstills;
use super::widening::Widening;
use super::zone::Zone;
use crate::limits::Stop;
use crate::memory::MemoryGrowth;
use crate::progress::Stage;
use crate::rules::TimerRule;
use crate::search::Observation;
use crate::task::Task;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The maximum number of sites that are kept for one observation.
const MAX_SITES: usize = 8;

/// A node takes about as long as computing this number of branches.
const WORK_PER_NODE: usize = 4;

/// The number of restarts that happen as soon as the constants of widening change.
const IMMEDIATE_RESTARTS: usize = 32;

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
    is_covered: bool,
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

/// The limits of one search, and its decisions to start again.
pub(super) struct SearchControl {
    /// The maximum number of nodes, besides the limits of the task.
    budget: usize,
    memory: MemoryGrowth,
    restarts: usize,
    /// The number of nodes at the last restart.
    nodes_at_restart: usize,
    /// True if the constants of widening have changed since then.
    is_stale: bool,
}

impl SearchControl {
    pub(super) fn new(budget: usize) -> Self {
        Self { budget, memory: MemoryGrowth::default(), restarts: 0, nodes_at_restart: 0, is_stale: false }
    }

    /// Returns the limit, if any, that forbids to expand a node of this shape. Sets [`TimedModel::is_exhausted`] if the
    /// model's work is used up.
    pub(super) fn stop(
        &mut self,
        model: &mut TimedModel<'_>,
        shape: ShapeId,
        depth: u32,
        nodes: usize,
    ) -> Option<Stop> {
        let task: &Task = model.input.task;
        if nodes as u64 > self.memory.worlds() {
            self.memory.add(nodes as u64, &model.shapes.get(shape).rows);
        }

        if let Some(stop) = task.over().or_else(|| task.limits.reached(depth, nodes as u64)) {
            return Some(stop);
        }

        let work = model.branch_count + nodes * WORK_PER_NODE;
        model.is_exhausted |= work > model.most_work;
        if model.is_exhausted || nodes > self.budget {
            return Some(Stop::Worlds);
        }
        self.memory.exceeds(task.limits.max_bytes()).then_some(Stop::Memory)
    }

    /// Returns true if the search has to start again with new constants. After many restarts it waits until the
    /// number of nodes has doubled, so that all restarts together cost no more than the last search.
    pub(super) fn must_restart(&mut self, widening: &mut Widening, nodes: usize, is_done: bool) -> bool {
        self.is_stale |= widening.update();
        let is_affordable = self.restarts < IMMEDIATE_RESTARTS || nodes >= 2 * self.nodes_at_restart;
        let must_restart = self.is_stale && (is_done || is_affordable);
        if must_restart {
            self.restarts += 1;
            self.nodes_at_restart = nodes;
            self.is_stale = false;
        }
        must_restart
    }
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

/// A search and its results.
#[derive(Default)]
pub(super) struct ZoneSearch {
    nodes: Vec<ZoneNode>,
    /// For each shape, the nodes that no other includes.
    largest: Vec<Vec<usize>>,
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
    ) -> Result<Self, String> {
        let mut widening = Widening::new(precision.reach);
        let mut control = SearchControl::new(precision.budget);

        'restart: loop {
            model.input.task.watch.begin(Stage::Worlds, None);
            let mut search = Self::default();
            for (index, first) in Rc::clone(&model.first).iter().enumerate() {
                first.values.iter().for_each(|value| widening.learn_constant(value.by));
                search.arrive(model, &mut widening, &Zone::start(), first, NodeOrigin::First(index));
            }

            for next in 0.. {
                let is_done = next == search.nodes.len() || search.stop.is_some();
                if model.input.task.over().is_none() && control.must_restart(&mut widening, search.nodes.len(), is_done)
                {
                    continue 'restart;
                }
                if is_done {
                    break;
                }

                let ZoneNode { shape, depth, is_covered, .. } = search.nodes[next];
                if !is_covered {
                    let stop = control.stop(model, shape, depth, search.nodes.len());
                    search.expand(model, prober, &mut widening, precision, next, stop.is_none())?;
                    // At the limit of depth no step is taken, but each remaining node must still get its rules and
                    // views evaluated. So only the last one ends the search.
                    let has_more_at_limit = stop == Some(Stop::Depth) && next + 1 < search.nodes.len();
                    search.stop = if has_more_at_limit { None } else { stop };
                }
                model.input.task.watch.expanded(1);
            }
            return Ok(search);
        }
    }

    /// Returns the number of zones that no other includes.
    pub(super) fn zones(&self) -> usize {
        self.largest.iter().map(Vec::len).sum()
    }

    pub(super) fn depth(&self) -> u32 {
        self.nodes.last().map_or(0, |node| node.depth)
    }

    /// Takes each branch that is possible in a node; those of commands only if `takes_steps`.
    fn expand(
        &mut self,
        model: &mut TimedModel<'_>,
        prober: &mut Prober<'_>,
        widening: &mut Widening,
        precision: &Precision<'_>,
        node: usize,
        takes_steps: bool,
    ) -> Result<(), String> {
        let shape = self.nodes[node].shape;
        let zone = self.nodes[node].zone.clone();
        let location = model.location(shape);
        let branches = model.branches(shape);

        let mut parts = Vec::new();
        for branch in branches.iter() {
            let is_step = matches!(branch.of, BranchOf::Command(_));
            if is_step && !takes_steps {
                continue;
            }
            let Some(part) = branch.guard.part_of(&zone) else { continue };

            let result = &branch.result;
            if precision.keeps_comparisons_of(result) {
                let to = result.arrival.as_ref().map(|arrival| model.location(arrival.shape));
                widening.learn_branch(&location, branch, to.as_deref());
            }

            self.steps += u64::from(is_step);
            self.record_branch(node, branch);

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
        if takes_steps && let Some(cycle) = self.standstills.find(model, shape, &zone) {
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
            earlier.is_covered = is_included && earlier.depth == depth;
            !is_included
        });

        largest.push(self.nodes.len());
        self.nodes.push(ZoneNode { shape, zone, depth, origin, is_covered: false });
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
