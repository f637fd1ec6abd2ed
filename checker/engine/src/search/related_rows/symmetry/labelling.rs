//! Canonical labelling by individualisation and refinement, as for graphs (`McKay` and Piperno, "Practical graph
//! isomorphism, II").
//!
//! It chooses the representative of a class.
//!
//! The search walks a tree. Each node divides the atoms into an ordered list of *cells*, the usual word for the parts
//! of such a partition. The root has one cell for each block, and a cell is *open* if it has several atoms.
//! *Refinement* splits cells by a hash of the contents in which each atom occurs. Where that leaves a choice, the node
//! has a child for each atom of one cell, in which that atom is *individualised*: it gets a cell of its own. At a leaf,
//! the position of each atom is its label, and renaming each atom to its label gives an image of the world.
//!
//! The tree does not depend on the names of the atoms. So all worlds of a class have the same images at their leaves,
//! and the least is the representative. A collision of hashes only makes the tree larger, because each conclusion rests
//! on a comparison of whole images.
//!
//! The search also counts the *automorphisms* of each node: the renamings that change neither the world nor any cell of
//! the node. The number of worlds in the class is that of all renamings, divided by the automorphisms of the root.
//!
//! For example, the bookings `a` and `b` hold the seats 1 and 2, and seat 3 is free. Hashes decide the order of the
//! parts of a split cell; one possible course is:
//!
//! ```text
//! {a b} {1 2 3}          one cell for each block
//! {a b} {3} {1 2}        refined: only seat 3 occurs in no booking
//! {a} {b} {3} {1 2}      `a` individualised
//! {a} {b} {3} {1} {2}    refined: seat 1 belongs to `a`. This is a leaf
//! ```
//!
//! Individualising `b` gives the same image, so the world has 2 automorphisms, and its class has 2! × 3! / 2 = 6
//! worlds.
//!
//! | module | job |
//! |---|---|
//! | `cells` | the cells of one node |
//! | `refinement` | split cells by hashes, and choose the cell for the children |
//! | `leaf` | end the search at a node, with the proof that this is allowed |
//! | `branch` | search the children of a node, with the proof that the count of automorphisms is exact |
//! | `orbits`, `count` | record which atoms the automorphisms map to each other, and how many automorphisms there are |

mod branch;
mod cells;
mod count;
mod leaf;
mod orbits;
mod refinement;

use super::atoms::{Atom, Labels};
use cells::{AtomCells, CellSizes};
use count::AutomorphismCount;
use orbits::AtomOrbits;
use refinement::{CellRefiner, Refined};
use std::ops::Range;

/// The maximum number of rounds of refinement for one world. Sixty equal pairs of rows need a third of them.
const MAX_ROUNDS: u32 = 10_000;

/// The description of a content that refinement reads. A renaming must change only its atoms, and none of its hashes.
#[derive(Clone, Debug, Default)]
pub(super) struct ContentSignature {
    /// A hash of all but the atoms.
    pub(super) rest: u64,
    /// Every atom of the content once, with a hash of its *roles*: the places at which it occurs in the content.
    pub(super) atoms: Box<[(Atom, u64)]>,
}

/// The reason why a world could not be labelled.
///
/// The search reads signatures and images only from a cache. If one is missing, the caller computes it and starts
/// again.
#[derive(Debug)]
pub(super) enum LabellingGap {
    /// The signature of a content is not cached, so the search cannot start.
    Signature,
    /// The image for these labels is not cached.
    Image(Box<Labels>),
    /// The world needs more than [`MAX_ROUNDS`].
    TooExpensive,
}

/// The least image at the leaves below a node. For the root, it is the representative.
pub(super) struct CanonicalImage {
    pub(super) image: Vec<u32>,
    /// The labels of a leaf that has this image.
    labels: Labels,
    /// The cells of that leaf. Permuting the labels within one of them does not change the image.
    leaf_cells: CellSizes,
    /// The exact number of automorphisms of the node.
    automorphisms: AutomorphismCount,
}

impl CanonicalImage {
    /// Returns the atom before this one, if swapping the two in the image is known to leave it as it is.
    #[inline]
    pub(super) fn preceding_twin(&self, atom: Atom) -> Option<Atom> {
        // The atoms of the image are the labels of the leaf.
        self.leaf_cells.preceding_label_in_cell(atom)
    }

    /// Returns the number of worlds in the class, or the largest `u128`.
    pub(super) fn class_size(&self, blocks: &[Range<usize>]) -> u128 {
        self.automorphisms.class_size(blocks)
    }
}

/// The result of the search below a node.
struct SearchedSubtree {
    least: CanonicalImage,
    /// The orbits of those automorphisms of the node that the search has found.
    orbits: AtomOrbits,
}

/// The search for the representative of one world.
pub(super) struct Labeller<'a, F> {
    blocks: &'a [Range<usize>],
    refiner: CellRefiner<'a>,
    /// Returns the image for some labels, if it is cached.
    image_for: F,
}

impl<'a, F: Fn(&Labels) -> Option<Vec<u32>>> Labeller<'a, F> {
    /// Prepares the search for a world whose contents have these signatures.
    pub(super) fn new(blocks: &'a [Range<usize>], signatures: Vec<&'a ContentSignature>, image_for: F) -> Self {
        let atom_count = blocks.last().map_or(0, |last| last.end);
        Self { blocks, refiner: CellRefiner::new(signatures, atom_count), image_for }
    }

    /// Returns the image at the end of one descent. It is in the class of the world, and nearly always its
    /// representative.
    pub(super) fn first_image(mut self) -> Result<Vec<u32>, LabellingGap> {
        let labels = self.descend(AtomCells::new(self.blocks));
        self.image(&labels)
    }

    /// Returns the representative.
    pub(super) fn canonical_image(mut self) -> Result<CanonicalImage, LabellingGap> {
        Ok(self.search(AtomCells::new(self.blocks))?.least)
    }

    /// Searches the whole tree below the node with these cells.
    fn search(&mut self, mut cells: AtomCells) -> Result<SearchedSubtree, LabellingGap> {
        if self.refiner.rounds() > MAX_ROUNDS {
            return Err(LabellingGap::TooExpensive);
        }
        match self.refiner.refine(&mut cells) {
            // Some content *links* two atoms that both lack a cell of their own, as a booking and its seat in
            // `{a b} {1 2}`. The label of one then depends on that of the other, so each choice is tried.
            Refined::Linked(cell) => self.branch(&cells, cell),
            // No content does, so the order within the cells hardly ever changes the image.
            Refined::Unlinked => self.leaf_or_branch(&cells),
        }
    }

    /// Goes from a node to its first child for as long as some content links two atoms, and returns the labels there.
    fn descend(&mut self, mut cells: AtomCells) -> Labels {
        while let Refined::Linked(cell) = self.refiner.refine(&mut cells) {
            cells.individualise(cell, 0);
        }
        cells.labels()
    }

    fn image(&self, labels: &Labels) -> Result<Vec<u32>, LabellingGap> {
        (self.image_for)(labels).ok_or_else(|| LabellingGap::Image(Box::new(*labels)))
    }
}

#[cfg(test)]
mod tests;
