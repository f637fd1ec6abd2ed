//! Ends the search at a node in which the order of the atoms within each cell does not matter.
//!
//! This module gets the nodes in which no content has two atoms in open cells. Such a node is a *leaf* if every
//! permutation within its cells is an automorphism. All orders within the cells then give the same image, and the node
//! has exactly `n! × m! × ...` automorphisms, where `n`, `m`... are the sizes of the cells.
//!
//! # One test suffices
//!
//! Let `r` be the rotation that shifts the atoms within each cell cyclically by one. If no content has two atoms in
//! open cells, and `r` is an automorphism, then so is every permutation `p` within cells.
//!
//! *Proof.* Take a content `c` of the world. If it has no atom in an open cell, `p` leaves it as it is. Otherwise it
//! has exactly one, `x`, and neither `p` nor `r` moves its other atoms. Repeating `r` takes `x` to every atom of its
//! cell, so `p(x) = r^k(x)` for some `k`. Then `p(c) = r^k(c)`, which is in the world because `r` is an automorphism.
//! So `p` maps the contents of the world to contents of the world. It is one-to-one and they are finitely many, so it
//! keeps the world.
//!
//! Conversely, `r` is itself a permutation within cells. So the test passes exactly at leaves, whichever order the
//! atoms have within their cells, and all renamings of a world get the same tree.
//!
//! # Example
//!
//! The seats 1, 2 and 3 are sold, and 4 and 5 are free. With the cells `{1 2 3} {4 5}`, the rotation changes nothing,
//! so this is a leaf with 3! × 2! = 12 automorphisms. If a collision of hashes had left the cell `{1 2 3 4 5}`, the
//! rotation would put a free seat in the place of a sold one, and the search would go on below the node.
//!
//! The condition on contents is needed. If three rows refer to each other in a circle, `1 → 2 → 3 → 1`, then the
//! rotation of `{1 2 3}` is an automorphism, but swapping 1 and 2 reverses the circle.

use super::cells::AtomCells;
use super::count::AutomorphismCount;
use super::orbits::AtomOrbits;
use super::{CanonicalImage, Labeller, LabellingGap, SearchedSubtree};
use crate::search::related_rows::symmetry::atoms::Labels;

impl<F: Fn(&Labels) -> Option<Vec<u32>>> Labeller<'_, F> {
    /// Searches below a node in which no content has two atoms in open cells. It is nearly always a leaf.
    pub(super) fn leaf_or_branch(&mut self, cells: &AtomCells) -> Result<SearchedSubtree, LabellingGap> {
        let labels = cells.labels();
        let image = self.image(&labels)?;

        let mut orbits = AtomOrbits::new(cells.atom_count());
        if let Some(first_open) = cells.open_cells().next() {
            let rotated = cells.rotated().labels();
            let is_leaf = self.image(&rotated)? == image;
            if !is_leaf {
                return self.branch(cells, first_open);
            }
            orbits.add_automorphism(&labels, &rotated);
        }

        let automorphisms = AutomorphismCount::of_leaf(cells);
        let least = CanonicalImage { image, labels, leaf_cells: *cells.sizes(), automorphisms };
        Ok(SearchedSubtree { least, orbits })
    }
}
