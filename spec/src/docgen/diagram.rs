//! The lifecycle of an entity as a graph, independent of the output format.

use super::causes::Causes;
use super::transitions::{sources, transition_label};
use crate::ir::{Command, Entity, EntityId, Move, MoveId, OutcomeId, StateId, System};

/// The representation of moves and deletions that start in every state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AnyState {
    /// One edge from a node that stands for any state. This keeps diagrams with many states readable.
    #[default]
    Once,
    /// One edge from each state.
    Each,
}

/// The lifecycle of one entity: nodes and labelled edges.
#[derive(Clone, Debug)]
pub struct Diagram {
    /// The title, also used as the text alternative.
    pub title: String,
    /// The nodes, with the states in declared order.
    pub nodes: Vec<Node>,
    /// The edges: creation, moves in declared order, deletion.
    pub edges: Vec<Edge>,
}

/// A node of a diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// The kind of the node.
    pub kind: NodeKind,
    /// The name. Empty for the start and the end.
    pub name: String,
    /// The documentation comment.
    pub docs: String,
}

/// The kind of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeKind {
    /// The start, before a row is created.
    Start,
    /// The end, after a row is deleted.
    End,
    /// Any state.
    AnyState,
    /// A state.
    State,
    /// An initial state.
    Initial,
    /// A state declared `final`.
    Final,
}

/// An edge of a diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edge {
    /// The index of the source node.
    pub from: usize,
    /// The index of the target node.
    pub to: usize,
    /// The name of the move. `None` for creation and deletion. In a machine: `new`, or a transition as `name [guard]`.
    pub step: Option<String>,
    /// The outcomes that cause the transition. Empty in a machine.
    pub takers: Vec<Taker>,
}

/// An outcome that causes a transition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Taker {
    /// The command.
    pub command: String,
    /// The outcome, as named in reports, followed by `when due` if a timer sends the command, and by `(also)` if the
    /// command addresses another row.
    pub outcome: String,
}

impl Diagram {
    /// Creates the diagram of an entity.
    #[must_use]
    pub fn new(system: &System, entity: EntityId, any: AnyState) -> Self {
        Draft::new(system, entity, any).finish()
    }
}

/// A diagram under construction. Pseudo-nodes are added when an edge needs them.
struct Draft<'a> {
    system: &'a System,
    causes: Causes<'a>,
    entity: &'a Entity,
    any: AnyState,
    nodes: Vec<Node>,
    edges: Vec<Edge>,
}

impl<'a> Draft<'a> {
    fn new(system: &'a System, id: EntityId, any: AnyState) -> Self {
        let entity = system.entity(id);
        let nodes = entity.state_ids().map(|state| state_node(entity, state)).collect();
        Self { system, causes: Causes::new(system, id), entity, any, nodes, edges: Vec::new() }
    }

    fn finish(mut self) -> Diagram {
        if self.system.is_machine() {
            self.machine();
        } else {
            self.create();
            for (index, mv) in self.entity.moves.iter().enumerate() {
                self.step(MoveId(index), mv);
            }
            self.delete();
        }
        let title = format!("Lifecycle of {} in {}", self.entity.name, self.system.name);
        Diagram { title, nodes: self.nodes, edges: self.edges }
    }

    /// Adds an edge for each transition that can be taken, also if it keeps the state.
    fn machine(&mut self) {
        let from = self.pseudo(NodeKind::Start, "");
        self.edges.push(Edge { from, to: self.entity.initial[0].0, step: Some("new".to_owned()), takers: Vec::new() });
        for command in &self.system.commands[1..] {
            let written = command.outcome_ids().skip(usize::from(command.due.is_some()));
            written.filter(|id| !command.outcome(*id).is_rejection()).for_each(|id| self.transition(command, id));
        }
    }

    fn transition(&mut self, command: &Command, id: OutcomeId) {
        let label = transition_label(self.system, command, id);
        let target = command.outcome(id).taken_move().map(|id| self.entity.move_(id).to.0);
        let mut nodes: Vec<_> = sources(self.system, command, id).iter().map(|state| state.0).collect();
        if self.any == AnyState::Once && self.is_every_state(nodes.len()) {
            nodes = vec![self.pseudo(NodeKind::AnyState, "any state")];
        }
        for from in nodes {
            self.edges.push(Edge { from, to: target.unwrap_or(from), step: Some(label.clone()), takers: Vec::new() });
        }
    }

    fn create(&mut self) {
        for (state, takers) in self.causes.creating() {
            let from = self.pseudo(NodeKind::Start, "");
            self.edges.push(Edge { from, to: state.0, step: None, takers });
        }
    }

    fn step(&mut self, id: MoveId, mv: &Move) {
        let step = Some(mv.wire.clone());
        if self.any == AnyState::Once && self.is_every_state(mv.from.len()) {
            let takers = self.causes.moving(id, None);
            let from = self.pseudo(NodeKind::AnyState, "any state");
            self.edges.push(Edge { from, to: mv.to.0, step, takers });
            return;
        }
        for state in &mv.from {
            let takers = self.causes.moving(id, Some(*state));
            self.edges.push(Edge { from: state.0, to: mv.to.0, step: step.clone(), takers });
        }
    }

    fn delete(&mut self) {
        let all_states = self.entity.state_ids().map(|state| (state.0, self.causes.deleting(state)));
        let leaving: Vec<_> = all_states.filter(|(_, takers)| !takers.is_empty()).collect();
        let Some((_, first)) = leaving.first() else { return };
        let same = leaving.iter().all(|(_, takers)| takers == first);
        let to = self.pseudo(NodeKind::End, "");
        if self.any == AnyState::Once && same && self.is_every_state(leaving.len()) {
            let takers = first.clone();
            let from = self.pseudo(NodeKind::AnyState, "any state");
            self.edges.push(Edge { from, to, step: None, takers });
        } else {
            self.edges.extend(leaving.into_iter().map(|(from, takers)| Edge { from, to, step: None, takers }));
        }
    }

    /// Returns true if `count` is the number of states and a single edge is easier to read than one from each.
    fn is_every_state(&self, count: usize) -> bool {
        count == self.entity.states.len() && count > 2
    }

    /// Returns the node of this kind, and adds it if necessary.
    fn pseudo(&mut self, kind: NodeKind, name: &str) -> usize {
        if let Some(index) = self.nodes.iter().position(|node| node.kind == kind) {
            return index;
        }
        self.nodes.push(Node { kind, name: name.into(), docs: String::new() });
        self.nodes.len() - 1
    }
}

fn state_node(entity: &Entity, id: StateId) -> Node {
    let state = entity.state(id);
    let kind = match (entity.is_initial(id), state.is_final) {
        (true, _) => NodeKind::Initial,
        (false, true) => NodeKind::Final,
        (false, false) => NodeKind::State,
    };
    Node { kind, name: state.name.text.clone(), docs: state.docs.clone() }
}
