//! Searches the children of a node for the least image, and counts the automorphisms of the node.
//!
//! An *atom* is an interchangeable value. A node of the search tree divides the atoms into *cells*, and has a child for
//! each atom of one cell, in which that atom has a cell of its own. Each leaf renames the atoms to *labels*, which
//! gives an *image* of the world. An *automorphism* of a node is a renaming that changes neither the world nor any cell
//! of the node. The *orbit* of an atom consists of the atoms to which these automorphisms map it.
//!
//! *Refinement* splits the cells of a node by hashes of the rows in which the atoms occur. A node is a *leaf* if the
//! order within its cells does not change the image, so a leaf may have cells of several atoms. A *search* finds the
//! least image of all leaves below a node. A *descent* only follows first children, and so gives one image cheaply.
//!
//! # The count is exact
//!
//! 1. *Equal images below the children of `a` and `b` put `a` and `b` into one orbit.* Renaming by the labels of one
//!    image, and back by those of the other, keeps the world. Both give each cell of the node the same set of labels,
//!    so it keeps the cells. And `a` in its child has the same label as `b` in its child, so it maps `a` to `b`.
//! 2. *The children of one orbit have the same least image.* The tree does not depend on names, so an automorphism that
//!    maps `a` to `b` maps the leaves below one child to leaves below the other, with the same images.
//! 3. The loop in [`Labeller::branch`] keeps three things true of the atoms that it has passed:
//!    - `least` has the image and the count for the child of `chosen`, and none of their children has a smaller image.
//!    - `orbits` unites only atoms of one orbit. That holds for the orbits from any child too, because an automorphism
//!      of a child is one of the node.
//!    - Each of them that is in the orbit of `chosen` is united with it. If such an atom is skipped, it is united with
//!      an earlier one of that orbit. Otherwise its child shows the image of `least` by (2), and (1) unites it. When
//!      `chosen` changes, its image is smaller than all before, so by (2) no earlier atom is in its orbit.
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
use super::{Labeller, LabellingGap, SearchedSubtree};
use crate::search::related_rows::symmetry::atoms::{Labels, to_byte};
use std::cmp::Ordering;

impl<F: Fn(&Labels) -> Option<Vec<u32>>> Labeller<'_, F> {
    /// Searches below a node that has a child for each atom of `cell`.
    pub(super) fn branch(&mut self, cells: &AtomCells, cell: CellId) -> Result<SearchedSubtree, LabellingGap> {
        let atoms = cells.atoms_in(cell);
        // Until the loop ends, `least.automorphisms` counts those of the child of `chosen`.
        let mut chosen = atoms[0];
        let SearchedSubtree { mut least, mut orbits } = self.search(cells.child(cell, 0))?;

        for (index, atom) in atoms.iter().enumerate().skip(1) {
            // The children of one orbit have the same least image (2), so the first stands for all.
            let has_earlier_of_orbit = atoms[..index].iter().any(|earlier| orbits.are_united(*earlier, *atom));
            if has_earlier_of_orbit {
                continue;
            }

            // An equal image puts the atom into the orbit of `chosen` (1). One descent often shows that, and saves
            // the search.
            let labels = self.descend(cells.child(cell, index));
            if self.image(&labels)? == least.image {
                orbits.add_automorphism(&least.labels, &labels);
                continue;
            }

            let child = self.search(cells.child(cell, index))?;
            orbits.merge(&child.orbits);
            match child.least.image.cmp(&least.image) {
                Ordering::Less => {
                    // The count of this child replaces the earlier one, together with the image.
                    chosen = *atom;
                    least = child.least;
                }
                Ordering::Equal => orbits.add_automorphism(&least.labels, &child.least.labels),
                Ordering::Greater => {}
            }
        }

        // The node has as many automorphisms as the child of `chosen`, times the size of that atom's orbit (4).
        let orbit_size = atoms.iter().filter(|atom| orbits.are_united(**atom, chosen)).count();
        least.automorphisms.multiply(to_byte(orbit_size));
        Ok(SearchedSubtree { least, orbits })
    }
}
