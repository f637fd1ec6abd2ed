//! Records where a search has seen each observation.

use crate::zones::branch::Branch;
use std::rc::Rc;

/// The maximum number of sites that are kept for one observation.
const MAX_SITES: usize = 8;

/// A node, and the branches that lead from it to an observation without time passing.
pub(in crate::zones) struct Site {
    pub(super) node: usize,
    pub(super) branches: Vec<Rc<Branch>>,
}

/// The occurrences of one observation.
#[derive(Default)]
pub(in crate::zones) struct Sightings {
    /// The nearest occurrences.
    pub(in crate::zones) sites: Vec<Site>,
    /// The number of nodes in which the observation occurs.
    pub(in crate::zones) nodes: u64,
    /// The node that was counted last, so that several branches of one node count once.
    last_node: Option<usize>,
}

impl Sightings {
    /// Adds an occurrence. They must come in the order of their nodes.
    pub(super) fn add(&mut self, node: usize, branches: &[Rc<Branch>]) {
        if self.last_node != Some(node) {
            self.last_node = Some(node);
            self.nodes += 1;
        }
        if self.sites.len() < MAX_SITES {
            self.sites.push(Site { node, branches: branches.to_vec() });
        }
    }
}
