//! Decision diagrams that evaluate a term with one table access for each identity that it reads.
//!
//! A node stands for a residual term. It reads the content of one identity, and has an edge for each content to the
//! next residual. Equal residuals share a node, so `count(...) == 3` over n rows needs n² nodes and not 2^n. A leaf
//! stands for a value. A diagram grows lazily: it has only the edges that some reachable world has taken.
//!
//! For example, `a in Paid && b in Paid` has two nodes and two leaves:
//!
//! ```text
//! [a in Paid && b in Paid] --a is paid--> [b in Paid] --b is paid--> true
//!            |                                 |
//!            +--other contents--> false <------+
//! ```

use crate::search::related_rows::identities::{Identities, Identity};
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::terms::{GroundTerm, Terms, narrow};
use crate::support::fast_map::Map;

/// The target of an edge: a node, a leaf, or nothing yet. Links of the last two kinds are greater than the index of any
/// node, so one bounds check ends a walk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Link(u32);

impl Link {
    const FIRST_LEAF: u32 = 1 << 31;
    const MISSING: Self = Self(u32::MAX);

    fn node(index: usize) -> Self {
        Self(narrow(index))
    }

    fn leaf(index: usize) -> Self {
        Self(Self::FIRST_LEAF + narrow(index))
    }

    /// Returns the index of the node. For any other link, that is beyond all nodes.
    #[inline]
    fn node_index(self) -> usize {
        self.0 as usize
    }

    /// Returns the index of the leaf, for a link that leads to one.
    #[inline]
    fn leaf_index(self) -> usize {
        (self.0 - Self::FIRST_LEAF) as usize
    }
}

#[derive(Debug)]
struct DiagramNode {
    term: GroundTerm,
    identity: Identity,
    /// The edge for each content.
    edges: Vec<Link>,
}

/// The decision diagram of one term. Leaves are numbered in the order of their discovery.
#[derive(Debug, Default)]
pub(super) struct DecisionDiagram {
    root: Link,
    nodes: Vec<DiagramNode>,
    /// The value of each leaf.
    leaves: Vec<GroundTerm>,
    /// The node or the leaf of each residual.
    links: Map<GroundTerm, Link>,
    /// The number of edges, including the missing ones that take memory.
    edge_count: usize,
}

impl DecisionDiagram {
    pub(super) fn new(terms: &Terms, term: GroundTerm) -> Self {
        let mut diagram = Self::default();
        diagram.root = diagram.link_or_add(terms, term);
        diagram
    }

    /// Returns the leaf of a world; `None` if an edge is missing.
    #[inline]
    pub(super) fn find(&self, world: &Unpacked) -> Option<usize> {
        let mut link = self.root;
        while let Some(node) = self.nodes.get(link.node_index()) {
            link = *node.edges.get(world.content(node.identity) as usize)?;
        }
        if link == Link::MISSING { None } else { Some(link.leaf_index()) }
    }

    /// Returns the leaf of a world, and adds the edges that are missing on the way.
    pub(super) fn insert(&mut self, terms: &mut Terms, identities: &Identities, world: &Unpacked) -> usize {
        let mut link = self.root;
        while let Some(node) = self.nodes.get_mut(link.node_index()) {
            let from = link.node_index();
            let content = world.content(node.identity);
            let edge = content as usize;
            if edge >= node.edges.len() {
                self.edge_count += edge + 1 - node.edges.len();
                node.edges.resize(edge + 1, Link::MISSING);
            }
            link = node.edges[edge];
            if link == Link::MISSING {
                let residual = terms.residual(node.term, identities, node.identity, content);
                link = self.link_or_add(terms, residual);
                self.nodes[from].edges[edge] = link;
            }
        }
        link.leaf_index()
    }

    /// Returns the link to a term's node or leaf, and adds that if it is new.
    fn link_or_add(&mut self, terms: &Terms, term: GroundTerm) -> Link {
        *self.links.entry(term).or_insert_with(|| {
            if let Some(identity) = terms.first_read(term) {
                self.nodes.push(DiagramNode { term, identity, edges: Vec::new() });
                Link::node(self.nodes.len() - 1)
            } else {
                self.leaves.push(term);
                Link::leaf(self.leaves.len() - 1)
            }
        })
    }

    /// Returns the value of a leaf.
    pub(super) fn value(&self, leaf: usize) -> GroundTerm {
        self.leaves[leaf]
    }

    /// Returns the number of nodes and leaves.
    pub(super) fn size(&self) -> usize {
        self.links.len()
    }

    /// Estimates the memory of the diagram, in bytes.
    pub(super) fn bytes(&self) -> usize {
        // A vector may have room for twice its edges. An entry of the map has a term and a link of the same size, and
        // a third such word is allowed for the overhead.
        let edges = 2 * self.edge_count * size_of::<Link>();
        let links = 3 * self.links.capacity() * size_of::<Link>();
        size_of_val(&*self.nodes) + edges + links
    }
}
