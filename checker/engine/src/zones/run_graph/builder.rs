//! Builds a [`RunGraph`] by breadth-first search.
//!
//! The zone after a step is split into *pieces* by the cuts of its shape. Each piece becomes a node, after time has
//! passed in it as far as it can without crossing a cut.
//!
//! [`Widening`] enlarges each zone so that their number is finite. When its constants change, the graph is built again
//! in a new pass.

use super::{GraphPrecision, RunEdge, RunGraph, RunNode};
use crate::progress::Stage;
use crate::support::fast_map::Map;
use crate::zones::branch::{Branch, DeclinedItem};
use crate::zones::chooser::earliest_point;
use crate::zones::control::{PassEnd, SearchControl, WorkLimit};
use crate::zones::cuts::{Cuts, ZonePiece};
use crate::zones::drift::LAST_CLOCK;
use crate::zones::input::RunRule;
use crate::zones::location::TimedLocation;
use crate::zones::model::TimedModel;
use crate::zones::shape::{ShapeId, instant};
use crate::zones::widening::Widening;
use crate::zones::zone::{Constraint, NOW, Zone};
use std::rc::Rc;
use std::sync::Arc;

impl RunGraph {
    /// Builds the graph for these declared rules, with at most about `budget` nodes. Repeats the pass until one ends
    /// without a request to start again.
    pub(in crate::zones) fn build(
        model: &mut TimedModel<'_>,
        rules: &[RunRule<'_>],
        precision: GraphPrecision,
        budget: usize,
        work: &mut WorkLimit,
    ) -> Self {
        let mut widening = Widening::new(precision.reach);
        let mut control = SearchControl::new(budget, work);
        loop {
            let mut builder = GraphBuilder {
                model,
                rules,
                rounds_limits: precision.rounds_limits,
                widening: &mut widening,
                cuts: Map::default(),
                ids: Map::default(),
                graph: Self::default(),
            };
            if builder.pass(&mut control) == PassEnd::Finished {
                return builder.graph;
            }
        }
    }
}

/// The edge by which the search first came to a node, and the node at which that edge starts.
#[derive(Clone, Copy)]
struct ParentEdge {
    from: usize,
    edge: usize,
}

/// The state of one pass.
struct GraphBuilder<'a, 'm> {
    model: &'a mut TimedModel<'m>,
    rules: &'a [RunRule<'a>],
    /// True if the constraints of each zone are rounded up to coarser constants, which gives fewer nodes.
    rounds_limits: bool,
    widening: &'a mut Widening,
    cuts: Map<ShapeId, Cuts>,
    /// The index of each node in the graph.
    ids: Map<(ShapeId, Zone), usize>,
    graph: RunGraph,
}

impl GraphBuilder<'_, '_> {
    /// Adds the first nodes, and expands all nodes in the order in which they were found.
    fn pass(&mut self, control: &mut SearchControl<'_>) -> PassEnd {
        let task = self.model.input.task;
        task.watch.begin(Stage::Runs, None);
        self.add_first_nodes();

        let mut node = 0;
        loop {
            let count = self.graph.nodes.len();
            let is_done = node == count || self.graph.stop.is_some();
            if let Some(end) = control.end_of_pass(task, self.widening, count, is_done) {
                return end;
            }

            let RunNode { shape, depth, .. } = self.graph.nodes[node];
            match control.check_limits(self.model, shape, depth, count) {
                Some(stop) => self.graph.stop = Some(stop),
                None => self.expand(node),
            }
            node += 1;
        }
    }

    /// Adds the nodes in which the first worlds lie. Each such node notes the index of one of these worlds.
    fn add_first_nodes(&mut self) {
        for (index, first) in Rc::clone(&self.model.first).iter().enumerate() {
            // Each variable starts at an offset from the start of the clock. Widening must know these constants.
            first.values.iter().for_each(|offset| self.widening.learned.add_constant(offset.by));
            for piece in self.split(first.shape, Zone::start().image(&first.values)) {
                let node = self.find_or_add_node(first.shape, piece, None);
                self.graph.nodes[node].first.get_or_insert(index);
            }
        }
    }

    /// Adds the edges from a node: those of the steps, and then those on which one millisecond passes.
    fn expand(&mut self, node: usize) {
        let shape = self.graph.nodes[node].shape;
        let zone = self.graph.nodes[node].zone.clone();
        self.add_step_edges(node, shape, &zone);
        self.add_time_edges(node, shape, &zone);
        self.model.input.task.watch.expanded(1);
    }

    fn add_step_edges(&mut self, node: usize, shape: ShapeId, zone: &Zone) {
        let location = self.model.location(shape);

        for branch in self.model.branches(shape).iter().filter(|branch| branch.is_step()) {
            let Some(part) = branch.guard.part_of(zone) else { continue };
            self.graph.nodes[node].possible.push(Rc::clone(branch));
            // If zones cannot express a step, the graph lacks the runs after it, and must say so.
            let declined_steps = branch.result.declined.iter().filter(|(item, _)| *item == DeclinedItem::Step);
            self.graph.declined.extend(declined_steps.cloned());
            // A search for one particular run follows only some commands.
            if !self.model.follows(branch) {
                continue;
            }

            // A step has an arrival, the next shape with the values of its variables, if it changes something.
            if let Some(arrival) = &branch.result.arrival {
                let to = self.model.location(arrival.shape);
                self.widening.learned.add_branch(&location, branch, Some(&to));
                for after in self.split(arrival.shape, part.image(&arrival.values)) {
                    self.add_edge_to_piece(node, Some(branch), arrival.shape, after);
                }
            } else if self.model.input.fires(branch) {
                // The step changes nothing, but fairness asks whether the timer has fired.
                self.add_edge(node, node, Some(branch));
            }
        }
    }

    fn add_time_edges(&mut self, node: usize, shape: ShapeId, zone: &Zone) {
        for later in self.split(shape, zone.ticked()) {
            // Time has already passed in the zone of a node, so without crossing a cut the run stays in it.
            if later.sides == self.graph.nodes[node].sides {
                self.add_edge(node, node, None);
            } else if later.zone.least(NOW) <= LAST_CLOCK {
                self.add_edge_to_piece(node, None, shape, later);
            }
        }
    }

    fn add_edge(&mut self, from: usize, to: usize, branch: Option<&Rc<Branch>>) {
        self.graph.nodes[from].edges.push(self.graph.edges.len());
        self.graph.edges.push(RunEdge { from, to, branch: branch.cloned() });
    }

    /// Adds an edge to the node of a piece, and that node if it is new.
    fn add_edge_to_piece(&mut self, from: usize, branch: Option<&Rc<Branch>>, shape: ShapeId, piece: ZonePiece) {
        let parent = ParentEdge { from, edge: self.graph.edges.len() };
        let to = self.find_or_add_node(shape, piece, Some(parent));
        self.add_edge(from, to, branch);
    }

    /// Returns the node of a piece, and adds it if it is new. A first node has no `parent`.
    fn find_or_add_node(
        &mut self,
        shape: ShapeId,
        ZonePiece { sides, zone }: ZonePiece,
        parent: Option<ParentEdge>,
    ) -> usize {
        let location = self.model.location(shape);
        sides.iter().for_each(|side| self.widening.learned.add_constraint(&location, *side));

        let zone = self.enlarged(zone, &sides, &location);

        // A zone lies on one side of each cut, so it determines its sides, and the key needs none.
        let graph = &mut self.graph;
        *self.ids.entry((shape, zone)).or_insert_with_key(|(_, zone)| {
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

    /// Returns the zone of the node for a piece. It includes the piece, and lies on the same sides of the cuts.
    fn enlarged(&self, piece: Zone, sides: &[Constraint], location: &TimedLocation) -> Zone {
        let mut zone = self.widening.widen(&pass_time_within(piece, sides), location);
        if self.rounds_limits {
            zone = self.widening.round(&zone);
        }
        // Widening and rounding may cross a cut, so the zone is limited to its sides again.
        pass_time_within(zone, sides)
    }

    /// Splits the points of a zone that the assumed delays allow by all cuts of its shape.
    fn split(&mut self, shape: ShapeId, zone: Zone) -> Vec<ZonePiece> {
        let within_delays = self.model.location(shape).limits.clone();
        let cuts = self.cuts.entry(shape).or_insert_with(|| {
            let (cuts, declined_rules) = Cuts::of(self.model, shape, self.rules);
            self.graph.declined.extend(declined_rules);
            cuts
        });
        cuts.split(zone, within_delays)
    }
}

/// Lets time pass, and keeps the points on these sides of the cuts. If there are none, the zone stays as it is.
fn pass_time_within(zone: Zone, sides: &[Constraint]) -> Zone {
    let mut later = zone.clone();
    later.pass_time();
    later.within(sides).unwrap_or(zone)
}
