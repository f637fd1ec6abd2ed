//! Searches the children of a node for the least image, and counts the automorphisms of the node.
//!
//! The *orbit* of an atom consists of the atoms to which the automorphisms of the node map it.
//!
//! A node is a *leaf* if the order within its cells does not change the image, so a leaf may have cells of several
//! atoms. A *search* finds the least image of all leaves below a node. A *descent* only follows first children, and so
//! gives one image cheaply.
//!
//! # The count is exact
//!
//! 1. *Equal images below the children of `a` and `b` put `a` and `b` into one orbit.* Renaming by the labels of one
//!    image, and back by those of the other, keeps the world. Both give each cell of the node the same set of labels,
//!    so it keeps the cells. And `a` in its child has the same label as `b` in its child, so it maps `a` to `b`.
//! 2. *The children of one orbit have the same least image.* The tree does not depend on names, so an automorphism that
//!    maps `a` to `b` maps the leaves below one child to leaves below the other, with the same images.
//! 3. *The loop in [`Labeller::branch`] keeps the invariants of [`PassedChildren`].*
//! 4. So in the end the atoms that are united with `chosen` are exactly its orbit. The automorphisms of its child are
//!    those of the node that keep `chosen`. By the orbit-stabiliser theorem, the node has their number times the size
//!    of the orbit. The counts of the other children are not needed.
//!
//! # Example
//!
//! Five rows refer to each other in the circles `a → b → a` and `c → d → e → c`. Two more, `x` and `y`, are equal and
//! take part in no reference. Refinement cannot tell the circles apart, so the node has the cells `{x y} {a b c d e}`.
//! The order of `x` and `y` never matters, so every leaf keeps their cell, and has 2 automorphisms. The order in the
//! other cell does, so the node has a child for each of its atoms.
//!
//! | atom | action | `orbits` afterwards |
//! |---|---|---|
//! | `a` | Its child is searched, and has 2 × 3 = 6 automorphisms. | `{x y} {a} {b} {c d e}` |
//! | `b` | One descent gives the image of `least`, so no search is needed. | `{x y} {a b} {c d e}` |
//! | `c` | One descent gives another image. Its child is searched, and has 2 × 2 = 4 automorphisms. | the same |
//! | `d`, `e` | They are united with `c`, and skipped. | the same |
//!
//! If the image below `c` is the smaller one, `c` becomes `chosen`, and the count is 4 × 3 for the orbit `{c d e}`.
//! Otherwise it is 6 × 2 for the orbit `{a b}`. Both give 12.

use super::cells::{AtomCells, CellId};
use super::orbits::AtomOrbits;
use super::{CanonicalImage, Labeller, LabellingGap, SearchedSubtree};
use crate::search::related_rows::symmetry::atoms::{Atom, Labels, to_byte};
use std::cmp::Ordering;

/// The result for the atoms that the loop has passed.
///
/// Invariant: each passed atom in the orbit of `chosen` is *united* with it, that is, in the same set of `orbits`. The
/// numbers refer to "The count is exact" above. The next atom keeps the invariant in each case:
///
/// - It is in that orbit, and is skipped. Then it is united with an earlier atom of the orbit, and so with `chosen`.
/// - It is in that orbit, and is not skipped. Its child has the image of `least` by (2), so (1) unites the two.
/// - It becomes `chosen`. Its image is smaller than all before, so by (2) no earlier atom is in its orbit.
struct PassedChildren {
    /// An atom whose child has the least image of all passed ones.
    chosen: Atom,
    /// That image, with the count of automorphisms of that child.
    least: CanonicalImage,
    /// The sets of atoms that are known to share an orbit. They may include the sets found in any child, because an
    /// automorphism of a child is one of the node.
    orbits: AtomOrbits,
}

impl PassedChildren {
    /// Adds the result of the search below the child of an atom.
    #[inline]
    fn add(&mut self, atom: Atom, child: SearchedSubtree) {
        self.orbits.merge(&child.orbits);
        match child.least.image.cmp(&self.least.image) {
            Ordering::Less => {
                self.chosen = atom;
                self.least = child.least;
            }
            Ordering::Equal => self.orbits.add_automorphism(&self.least.labels, &child.least.labels),
            Ordering::Greater => {}
        }
    }

    /// Returns the result for the node, once all atoms of its cell are passed (4).
    #[inline]
    fn finish(mut self, atoms: &[Atom]) -> SearchedSubtree {
        let orbit_size = atoms.iter().filter(|atom| self.orbits.are_united(**atom, self.chosen)).count();
        self.least.automorphisms.multiply(to_byte(orbit_size));
        SearchedSubtree { least: self.least, orbits: self.orbits }
    }
}

impl<F: Fn(&Labels) -> Option<Vec<u32>>> Labeller<'_, F> {
    /// Searches below a node that has a child for each atom of `cell`.
    pub(super) fn branch(&mut self, cells: &AtomCells, cell: CellId) -> Result<SearchedSubtree, LabellingGap> {
        let atoms = cells.atoms_in(cell);
        let SearchedSubtree { least, orbits } = self.search(cells.child(cell, 0))?;
        let mut passed = PassedChildren { chosen: atoms[0], least, orbits };

        for (index, atom) in atoms.iter().enumerate().skip(1) {
            // The children of one orbit have the same least image (2), so the first stands for all.
            let has_earlier_of_orbit = atoms[..index].iter().any(|earlier| passed.orbits.are_united(*earlier, *atom));
            if has_earlier_of_orbit {
                continue;
            }

            // An equal image puts the atom into the orbit of `chosen` (1). One descent often shows that, and saves
            // the search.
            let labels = self.descend(cells.child(cell, index));
            if self.image(&labels)? == passed.least.image {
                passed.orbits.add_automorphism(&passed.least.labels, &labels);
            } else {
                passed.add(*atom, self.search(cells.child(cell, index))?);
            }
        }
        Ok(passed.finish(atoms))
    }
}
