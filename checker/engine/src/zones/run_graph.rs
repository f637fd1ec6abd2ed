//! The graph of zones on which liveness is checked.
//!
//! A *shape* is a world's rows with a variable for each value that depends on the clock, and a *zone* is a set of
//! values (*points*) of these variables and of `now`. A node is a shape with a zone.
//!
//! Each zone lies on one side of every *cut*: a comparison that decides a step or a condition of a rule. So these have
//! one value in a node, and time passing across a cut is an edge of its own. No zone is dropped for a larger one,
//! because that would close cycles which no run takes. Every real run follows a path of the graph.
//!
//! For example, a timer that is due at `x` cuts its shape in two. The timer is enabled in all of the second node and
//! nowhere in the first, so fairness can be judged node by node:
//!
//! ```text
//! [now < x] --1 ms passes--> [now >= x] --the timer fires--> ...
//! ```

use super::branch::{Branch, BranchOf, DeclinedItem};
use super::cases::{NoValue, all_cases};
use super::chooser::earliest_point;
use super::model::TimedModel;
use super::schedule::{Leg, Route};
use super::search::SearchControl;
use super::shape::{Shape, ShapeId, instant};
use super::symbolic::{Surroundings, Symbolic};
use super::widening::Widening;
use super::zone::{Constraint, NOW, Zone};
use crate::limits::Stop;
use crate::progress::Stage;
use crate::rules::RuleId;
use crate::support::fast_map::Map;
use selvedge_spec::internal::inserted;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{Expr, RunBody, System};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

pub(super) struct RunNode {
    pub(super) shape: ShapeId,
    zone: Zone,
    /// The constraints that hold as long as a run stays here: the limits of the assumed delays, and each cut or its
    /// negation.
    pub(super) sides: Vec<Constraint>,
    /// The rows at one point of the zone.
    pub(super) sample_rows: Arc<World>,
    /// The true time at that point.
    pub(super) sample_now: i64,
    /// The index of a first world that lies in the node.
    pub(super) first: Option<usize>,
    /// The edge by which the search came here.
    parent: Option<usize>,
    depth: u32,
    pub(super) edges: Vec<usize>,
    /// The branches that commands can take here, in the order of the commands.
    pub(super) possible: Vec<Rc<Branch>>,
}

/// The edge by which the search first came to a node, and the node at which that edge starts.
#[derive(Clone, Copy)]
struct ParentEdge {
    from: usize,
    edge: usize,
}

pub(super) struct RunEdge {
    pub(super) from: usize,
    pub(super) to: usize,
    /// The step; `None` if one millisecond passes.
    pub(super) branch: Option<Rc<Branch>>,
}

/// The precision of a graph.
#[derive(Clone, Copy)]
pub(super) struct GraphPrecision {
    /// Zones forget distances beyond this multiple of the largest constant.
    pub(super) reach: i64,
    /// True if the limits of zones are rounded up by [`Widening::round`], which gives fewer nodes.
    pub(super) rounds_limits: bool,
}

#[derive(Default)]
pub(super) struct RunGraph {
    pub(super) nodes: Vec<RunNode>,
    pub(super) edges: Vec<RunEdge>,
    ids: Map<(ShapeId, Zone), usize>,
    /// The expressions that zones cannot decide, in words.
    pub(super) declined: BTreeMap<DeclinedItem, String>,
    pub(super) stop: Option<Stop>,
}

/// The construction of a graph.
struct GraphBuilder<'a, 'm> {
    model: &'a mut TimedModel<'m>,
    rules: &'a [(usize, &'a RunBody)],
    rounds_limits: bool,
    widening: Widening,
    cuts: Map<ShapeId, Rc<BTreeSet<Constraint>>>,
    graph: RunGraph,
}

impl RunGraph {
    /// Builds the graph for these declared rules, with at most about `budget` nodes.
    pub(super) fn build(
        model: &mut TimedModel<'_>,
        rules: &[(usize, &RunBody)],
        precision: GraphPrecision,
        budget: usize,
    ) -> Self {
        let task = model.input.task;
        let widening = Widening::new(precision.reach);
        let mut control = SearchControl::new(budget);
        let mut builder = GraphBuilder {
            model,
            rules,
            rounds_limits: precision.rounds_limits,
            widening,
            cuts: Map::default(),
            graph: Self::default(),
        };

        // Widening learns its constants on the way. When they change, earlier zones may have forgotten too much.
        'restart: loop {
            task.watch.begin(Stage::Runs, None);
            builder.cuts.clear();
            builder.graph = Self::default();

            builder.add_first_nodes();

            for next in 0.. {
                let count = builder.graph.nodes.len();
                let is_done = next == count || builder.graph.stop.is_some();
                if task.over().is_none() && control.must_restart(&mut builder.widening, count, is_done) {
                    continue 'restart;
                }
                if is_done {
                    break;
                }

                let RunNode { shape, depth, .. } = builder.graph.nodes[next];
                builder.graph.stop = control.stop(builder.model, shape, depth, count);
                if builder.graph.stop.is_none() {
                    builder.expand(next);
                }
            }
            return builder.graph;
        }
    }

    /// Returns the legs of some edges. Time may pass in each node after them.
    pub(super) fn legs(&self, edges: &[usize]) -> Vec<Leg> {
        let legs = edges.iter().map(|edge| &self.edges[*edge]).flat_map(|edge| {
            std::iter::once(edge.branch.clone().map_or(Leg::Tick, Leg::Take)).chain(self.stay(edge.to))
        });
        legs.collect()
    }

    /// Returns the legs of a stay in a node. If its sides hold before and after a wait, they hold throughout.
    fn stay(&self, node: usize) -> [Leg; 3] {
        let sides = Leg::Require(self.nodes[node].sides.clone());
        [sides.clone(), Leg::Wait, sides]
    }

    /// Returns the route from a first node along some edges.
    pub(super) fn route(&self, start: usize, edges: &[usize]) -> Route {
        let legs = self.stay(start).into_iter().chain(self.legs(edges)).collect();
        Route { first: self.nodes[start].first.unwrap_or(0), legs }
    }

    /// Returns a shortest route to a node.
    pub(super) fn route_to(&self, mut node: usize) -> Route {
        let mut edges = Vec::new();
        while let Some(edge) = self.nodes[node].parent {
            edges.push(edge);
            node = self.edges[edge].from;
        }
        edges.reverse();
        self.route(node, &edges)
    }
}

impl GraphBuilder<'_, '_> {
    fn add_first_nodes(&mut self) {
        for (index, first) in Rc::clone(&self.model.first).iter().enumerate() {
            first.values.iter().for_each(|value| self.widening.learn_constant(value.by));
            for (sides, zone) in self.split(first.shape, Zone::start().image(&first.values)) {
                let node = self.find_or_add_node(first.shape, sides, zone, None);
                self.graph.nodes[node].first.get_or_insert(index);
            }
        }
    }

    /// Adds the edges from a node: those of the steps, and then those on which one millisecond passes.
    fn expand(&mut self, node: usize) {
        let shape = self.graph.nodes[node].shape;
        let zone = self.graph.nodes[node].zone.clone();
        let location = self.model.location(shape);

        for branch in self.model.branches(shape).iter().filter(|branch| matches!(branch.of, BranchOf::Command(_))) {
            let Some(part) = branch.guard.part_of(&zone) else { continue };
            self.graph.nodes[node].possible.push(Rc::clone(branch));
            let declined_steps = branch.result.declined.iter().filter(|(item, _)| *item == DeclinedItem::Step);
            self.graph.declined.extend(declined_steps.cloned());
            if !self.model.follows(branch) {
                continue;
            }

            if let Some(arrival) = &branch.result.arrival {
                let to = self.model.location(arrival.shape);
                self.widening.learn_branch(&location, branch, Some(&to));
                for (sides, after) in self.split(arrival.shape, part.image(&arrival.values)) {
                    self.add_edge_to_zone(node, Some(branch), arrival.shape, sides, after);
                }
            } else if self.fires(branch) {
                // The step changes nothing, but fairness asks whether the timer has fired.
                self.add_edge(node, node, Some(branch));
            }
        }

        for (sides, later) in self.split(shape, zone.ticked()) {
            // Time has already passed in the zone of a node, so without crossing a cut the run stays in it.
            if sides == self.graph.nodes[node].sides {
                self.add_edge(node, node, None);
            } else {
                self.add_edge_to_zone(node, None, shape, sides, later);
            }
        }
        self.model.input.task.watch.expanded(1);
    }

    /// Returns true if a branch is the step of a timer that is due, or a delivery.
    fn fires(&self, branch: &Branch) -> bool {
        let task = self.model.input.task;
        let BranchOf::Command(index) = branch.of else { return false };
        let command = task.system.command(task.commands[index].0);
        branch.result.outcome.map_or(command.due.is_some(), |outcome| command.fires(outcome))
    }

    fn add_edge(&mut self, from: usize, to: usize, branch: Option<&Rc<Branch>>) {
        self.graph.nodes[from].edges.push(self.graph.edges.len());
        self.graph.edges.push(RunEdge { from, to, branch: branch.cloned() });
    }

    /// Adds an edge to the node of a zone on these sides, and that node if it is new.
    fn add_edge_to_zone(
        &mut self,
        from: usize,
        branch: Option<&Rc<Branch>>,
        shape: ShapeId,
        sides: Vec<Constraint>,
        zone: Zone,
    ) {
        let parent = ParentEdge { from, edge: self.graph.edges.len() };
        let to = self.find_or_add_node(shape, sides, zone, Some(parent));
        self.add_edge(from, to, branch);
    }

    /// Returns the node of a zone on these sides, and adds it if it is new. A first node has no `parent`.
    fn find_or_add_node(
        &mut self,
        shape: ShapeId,
        sides: Vec<Constraint>,
        zone: Zone,
        parent: Option<ParentEdge>,
    ) -> usize {
        let location = self.model.location(shape);
        sides.iter().for_each(|side| self.widening.learn_constraint(&location, *side));

        let zone = self.widening.widen(&pass_time_within(zone, &sides), &location);
        // Widening and rounding may cross a cut, so the zone is limited to its sides again.
        let zone = pass_time_within(if self.rounds_limits { self.widening.round(&zone) } else { zone }, &sides);

        let graph = &mut self.graph;
        *graph.ids.entry((shape, zone)).or_insert_with_key(|(_, zone)| {
            let point = earliest_point(zone);
            let depth = parent.map_or(0, |parent| graph.nodes[parent.from].depth + 1);
            self.model.input.task.watch.found(1, depth);
            graph.nodes.push(RunNode {
                shape,
                zone: zone.clone(),
                sides,
                sample_rows: Arc::new(location.shape.rows_at(&point)),
                sample_now: instant(point[NOW]),
                first: None,
                parent: parent.map(|parent| parent.edge),
                depth,
                edges: Vec::new(),
                possible: Vec::new(),
            });
            graph.nodes.len() - 1
        })
    }

    /// Splits the points of a zone that the assumptions allow by all cuts. Each part comes with its sides.
    fn split(&mut self, shape: ShapeId, zone: Zone) -> Vec<(Vec<Constraint>, Zone)> {
        let limits = self.model.location(shape).limits.clone();
        let mut parts = Vec::from_iter(zone.within(&limits).map(|zone| (limits, zone)));
        for cut in self.cuts(shape).iter() {
            for index in 0..parts.len() {
                let (sides, zone) = &mut parts[index];
                if let Some(side) = [*cut, cut.negated()].into_iter().find(|side| zone.implies(*side)) {
                    sides.push(side);
                    continue;
                }

                let mut other_sides = sides.clone();
                let mut other_zone = zone.clone();
                if zone.constrain(*cut) && other_zone.constrain(cut.negated()) {
                    sides.push(*cut);
                    other_sides.push(cut.negated());
                    parts.push((other_sides, other_zone));
                }
            }
        }
        parts
    }

    /// Returns the cuts of a shape. A rule whose conditions cannot be expressed as cuts is declined.
    fn cuts(&mut self, id: ShapeId) -> Rc<BTreeSet<Constraint>> {
        if let Some(known) = self.cuts.get(&id) {
            return Rc::clone(known);
        }

        let input = self.model.input;
        let system = &*input.task.system;
        let shape = &*Rc::clone(self.model.shapes.get(id));

        let mut cuts = Vec::new();
        for branch in self.model.branches(id).iter().filter(|branch| matches!(branch.of, BranchOf::Command(_))) {
            if !branch.guard.unknowns.is_empty() {
                // A node has no variable for an unknown, so cut by what the guard implies for the others.
                let all = Zone::all(shape.size());
                let part = branch.guard.part_of(&all).map(|part| part.without_unknowns(shape.size()));
                cuts.extend(part.iter().flat_map(Zone::constraints));
            } else if branch.result.arrival.is_some() || self.fires(branch) {
                // Only these branches become edges, so the guards of the others need no cut.
                cuts.extend(&branch.guard.constraints);
            }
        }

        let world = Surroundings { scope: Scope::world(system, &shape.rows), rows: &shape.rows };
        for (index, rule) in self.rules {
            let instances: Vec<_> =
                rule.entity.map_or_else(|| vec![world.clone()], |entity| world.each(entity).collect());
            for at in &instances {
                for condition in rule.conditions() {
                    if let Err(error) = add_cuts(system, shape, condition, at, &mut cuts) {
                        let text = input.cannot_decide(BranchOf::Rule(*index), error.reason());
                        self.graph.declined.insert(DeclinedItem::Rule(RuleId::declared(*index)), text);
                    }
                }
            }
        }

        // A cut and its negation split a zone in the same way, so one of them is enough.
        let cuts = inserted(cuts.into_iter().map(|cut| cut.min(cut.negated())));
        Rc::clone(self.cuts.entry(id).or_insert(Rc::new(cuts)))
    }
}

/// Lets time pass, and keeps the points on these sides of the cuts. If there are none, the zone stays as it is.
fn pass_time_within(zone: Zone, sides: &[Constraint]) -> Zone {
    let mut later = zone.clone();
    later.pass_time();
    later.within(sides).unwrap_or(zone)
}

/// Adds the comparisons on which the value of a condition depends in a shape.
fn add_cuts(
    system: &System,
    shape: &Shape,
    condition: &Expr,
    at: &Surroundings<'_>,
    cuts: &mut Vec<Constraint>,
) -> Result<(), NoValue> {
    let cases = all_cases(shape.size(), |case| Symbolic::new(system, shape, case).holds(condition, at))?;
    for (guard, value) in cases {
        if !guard.unknowns.is_empty() {
            return Err(NoValue::Undecidable("a rule about runs needs comparisons of two instants"));
        }

        cuts.extend(guard.constraints);
        // A condition without a value is reported later, when the rule is evaluated on the sample of a node.
        if let Err(error @ NoValue::Undecidable(_)) = value {
            return Err(error);
        }
    }
    Ok(())
}
