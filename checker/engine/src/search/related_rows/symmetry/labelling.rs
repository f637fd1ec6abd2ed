//! Canonical labelling by individualisation and refinement, as for graphs (`McKay` and Piperno, "Practical graph
//! isomorphism, II").
//!
//! It chooses one *representative* from a *class* of worlds that differ only by swapped values. An *atom* is a value
//! that can be swapped with the others of its *block*, such as the key of one of three equal seats. A *content* is a
//! row with the commands in flight to it.
//!
//! The atoms are arranged in *cells*, at first one for each block. *Refinement* splits cells by a hash of the contents in
//! which each atom occurs. Where that leaves a choice, the search *individualises* each atom of a cell in turn: it gives
//! it a cell of its own, and refines again. At a leaf of this tree, the position of each atom is its *label*, and
//! renaming each atom to its label gives an *image* of the world.
//!
//! No step looks at the name of an atom. So all worlds of a class have the same images, and the least is the
//! representative. Equal hashes only leave more choices: each conclusion rests on a comparison of whole images.
//!
//! A cell is *open* if it has several atoms.
//!
//! For example, the bookings `a` and `b` hold the seats 1 and 2, and seat 3 is free. Hashes decide the order of the
//! parts of a split cell; one possible course is:
//!
//! ```text
//! {a b} {1 2 3}          one cell for each block
//! {a b} {1 2} {3}        refined: only seat 3 occurs in no booking
//! {a} {b} {1 2} {3}      `a` individualised
//! {a} {b} {1} {2} {3}    refined: seat 1 belongs to `a`. This is a leaf
//! ```
//!
//! Individualising `b` gives the same image, so the world has 2 automorphisms, and its class has 2! × 3! / 2 = 6
//! worlds.

mod cells;

use cells::AtomCells;
use std::ops::{Index, IndexMut, Range};

/// The number of an interchangeable value, and also a position among all of them.
pub(super) type Atom = u8;

/// The maximum number of atoms. The size of a cell fits into an [`Atom`].
pub(super) const MAX_ATOMS: usize = Atom::MAX as usize;

/// The maximum number of rounds of refinement for one world. Sixty equal pairs of rows need a third of them.
const MAX_ROUNDS: u32 = 10_000;

/// Stands for no cell. It is greater than every cell, so `min` ignores it.
const NO_CELL: Atom = Atom::MAX;

/// An atom or a position for each atom or position. Any index is valid, which saves the bounds checks.
#[derive(Clone, Copy, Debug)]
pub(super) struct Labels([Atom; MAX_ATOMS + 1]);

impl Index<Atom> for Labels {
    type Output = Atom;

    #[inline]
    fn index(&self, atom: Atom) -> &Atom {
        &self.0[usize::from(atom)]
    }
}

impl IndexMut<Atom> for Labels {
    #[inline]
    fn index_mut(&mut self, atom: Atom) -> &mut Atom {
        &mut self.0[usize::from(atom)]
    }
}

impl Labels {
    /// Returns the labels that rename nothing.
    pub(super) fn same() -> Self {
        const {
            let mut labels = [0; MAX_ATOMS + 1];
            let mut atom = 0;
            while atom < Atom::MAX {
                atom += 1;
                labels[atom as usize] = atom;
            }
            Self(labels)
        }
    }

    /// Moves the labels of some consecutive atoms around by a number of steps.
    pub(super) fn rotated(mut self, atoms: Range<usize>, steps: usize) -> Self {
        let steps = steps % atoms.len().max(1);
        self.0[atoms].rotate_left(steps);
        self
    }
}

/// A union-find structure of atoms. Two atoms with the same leader are mapped to each other by some automorphism.
struct AtomOrbits {
    parents: Labels,
}

impl AtomOrbits {
    fn new() -> Self {
        Self { parents: Labels::same() }
    }

    fn leader(&self, mut atom: Atom) -> Atom {
        while self.parents[atom] != atom {
            atom = self.parents[atom];
        }
        atom
    }

    fn are_united(&self, left: Atom, right: Atom) -> bool {
        self.leader(left) == self.leader(right)
    }

    fn unite(&mut self, left: Atom, right: Atom) {
        let left = self.leader(left);
        let right = self.leader(right);
        self.parents[left.max(right)] = left.min(right);
    }
}

#[inline]
fn to_atom(index: usize) -> Atom {
    Atom::try_from(index).expect("there are at most 255 atoms")
}

/// The description of a content that refinement reads. A renaming changes only the atoms.
#[derive(Clone, Debug, Default)]
pub(super) struct ContentSignature {
    /// A hash of all but the atoms.
    pub(super) rest: u64,
    /// Each atom of the content once, with a hash of its roles.
    pub(super) atoms: Box<[(Atom, u64)]>,
}

/// The reason why a search has no result.
#[derive(Debug)]
pub(super) enum LabellingGap {
    /// The image for these labels is unknown.
    Image(Box<Labels>),
    /// The world needs more than [`MAX_ROUNDS`].
    TooExpensive,
}

/// The least image below a node of the tree, and the *automorphisms* there: the renamings that change neither the world
/// nor the node's cells.
pub(super) struct CanonicalImage {
    pub(super) image: Vec<u32>,
    labels: Labels,
    /// The number of automorphisms is the product of these numbers.
    factors: Vec<Atom>,
    orbits: AtomOrbits,
    /// The size of each cell of the leaf at its first label, and 0 at its other labels. Every permutation within a cell
    /// is an automorphism of the image.
    cell_sizes: Labels,
}

impl CanonicalImage {
    /// Records the automorphism that two labellings with this image give.
    fn add_automorphism(&mut self, equivalent: &Labels, len: Atom) {
        let mut atom_with_label = self.labels;
        for atom in 0..len {
            atom_with_label[self.labels[atom]] = atom;
        }
        for atom in 0..len {
            self.orbits.unite(atom, atom_with_label[equivalent[atom]]);
        }
    }

    /// Returns true if swapping an atom with the one before it is known to leave the image as it is.
    #[inline]
    pub(super) fn follows_twin(&self, atom: Atom) -> bool {
        self.cell_sizes[atom] == 0
    }

    /// Returns the number of worlds in the class, or the largest `u128`: the renamings divided by the automorphisms.
    pub(super) fn class_size(&self, blocks: &[Range<usize>]) -> u128 {
        // Either number may exceed 128 bits, so the division subtracts the exponents of primes.
        let mut exponents = vec![0i32; blocks.iter().map(Range::len).max().unwrap_or(0) + 1];
        blocks.iter().flat_map(|block| 1..=block.len()).for_each(|factor| exponents[factor] += 1);
        self.factors.iter().for_each(|factor| exponents[usize::from(*factor)] -= 1);

        // From the top, each composite number passes its exponent on to two factors, until only primes have one.
        let mut size = 1u128;
        for number in (2..exponents.len()).rev() {
            let exponent = exponents[number];
            if let Some(divisor) = (2..=number.isqrt()).find(|divisor| number.is_multiple_of(*divisor)) {
                exponents[divisor] += exponent;
                exponents[number / divisor] += exponent;
            } else {
                let exponent = u32::try_from(exponent).expect("the order of a subgroup divides that of its group");
                size = size.saturating_mul((number as u128).saturating_pow(exponent));
            }
        }
        size
    }
}

/// The search for the representative of one world.
pub(super) struct Labeller<'a, F> {
    blocks: &'a [Range<usize>],
    signatures: Vec<&'a ContentSignature>,
    /// Returns the image for some labels, if it is known.
    image_for: F,
    hashes: Vec<u64>,
    rounds: u32,
}

impl<'a, F: Fn(&Labels) -> Option<Vec<u32>>> Labeller<'a, F> {
    pub(super) fn new(blocks: &'a [Range<usize>], signatures: Vec<&'a ContentSignature>, image_for: F) -> Self {
        Self { blocks, signatures, image_for, hashes: vec![0; blocks.last().map_or(0, |last| last.end)], rounds: 0 }
    }

    /// Returns the image at the first leaf. It is in the class of the world, and nearly always its representative.
    pub(super) fn first_image(mut self) -> Result<Vec<u32>, LabellingGap> {
        let labels = self.first_leaf(AtomCells::new(self.blocks));
        self.image(&labels)
    }

    /// Returns the representative.
    pub(super) fn canonical_image(mut self) -> Result<CanonicalImage, LabellingGap> {
        self.search(AtomCells::new(self.blocks))
    }

    fn image(&self, labels: &Labels) -> Result<Vec<u32>, LabellingGap> {
        (self.image_for)(labels).ok_or_else(|| LabellingGap::Image(Box::new(*labels)))
    }

    /// Refines the cells until none splits. Returns the cell in which an atom has to be individualised next: the first
    /// open cell that occurs in a content with two atoms in open cells. `None` means that the node is a leaf.
    fn refine(&mut self, cells: &mut AtomCells) -> Option<Atom> {
        loop {
            self.rounds += 1;
            self.hashes.fill(0);
            let mut choice = NO_CELL;
            for ContentSignature { rest, atoms } in &self.signatures {
                // The hash of the content, with each atom replaced by its cell.
                let mut content_hash = *rest;
                let mut open_atoms = 0;
                let mut first_open = NO_CELL;
                for (atom, role) in atoms {
                    let cell = cells.cells[*atom];
                    content_hash = content_hash.wrapping_add(mix(*role, cell.into()));
                    if cells.sizes[cell] > 1 {
                        open_atoms += 1;
                        first_open = first_open.min(cell);
                    }
                }
                if open_atoms == 0 {
                    continue;
                }

                for (atom, role) in atoms {
                    let hash = &mut self.hashes[usize::from(*atom)];
                    *hash = hash.wrapping_add(mix(*role, content_hash));
                }
                if open_atoms > 1 {
                    choice = choice.min(first_open);
                }
            }

            let has_split = cells.split(&self.hashes);
            // Without a choice, no hash depends on another open cell, so a further round would split nothing.
            if choice == NO_CELL {
                return None;
            }
            if !has_split {
                return Some(choice);
            }
        }
    }

    /// Descends from a node, always by the first atom of the chosen cell.
    fn first_leaf(&mut self, mut cells: AtomCells) -> Labels {
        while let Some(cell) = self.refine(&mut cells) {
            cells.individualise(cell, cell.into());
        }
        cells.labels()
    }

    /// Returns the least image below the node with these cells.
    fn search(&mut self, mut cells: AtomCells) -> Result<CanonicalImage, LabellingGap> {
        if self.rounds > MAX_ROUNDS {
            return Err(LabellingGap::TooExpensive);
        }
        if let Some(cell) = self.refine(&mut cells) {
            return self.branch(&cells, cell);
        }

        let labels = cells.labels();
        let mut leaf = CanonicalImage {
            image: self.image(&labels)?,
            labels,
            factors: vec![],
            orbits: AtomOrbits::new(),
            cell_sizes: cells.sizes,
        };
        let mut rotated = cells;
        for cell in cells.open() {
            rotated.atoms = rotated.atoms.rotated(cells.positions(cell), 1);
            leaf.factors.extend(2..=cells.sizes[cell]);
        }
        let Some(first_open) = cells.open().next() else { return Ok(leaf) };

        // No content has two atoms in open cells. So if rotating the cells changes nothing, all atoms of a cell occur
        // in the same contents, and every permutation within cells is an automorphism.
        let rotated = rotated.labels();
        if self.image(&rotated)? != leaf.image {
            return self.branch(&cells, first_open);
        }
        leaf.add_automorphism(&rotated, cells.len);
        Ok(leaf)
    }

    /// Individualises each atom of a cell, unless an automorphism maps it to an earlier one.
    fn branch(&mut self, cells: &AtomCells, cell: Atom) -> Result<CanonicalImage, LabellingGap> {
        let positions = cells.positions(cell);
        let atoms = &cells.atoms.0[positions.clone()];
        let mut least = self.search(cells.child(cell, positions.start))?;
        let mut chosen = atoms[0];

        for (index, atom) in atoms.iter().enumerate().skip(1) {
            if atoms[..index].iter().any(|earlier| least.orbits.are_united(*earlier, *atom)) {
                continue;
            }
            // Each leaf below this node keeps the cells in place, and gives the individualised atom the same label. So
            // two equal images show an automorphism that maps one such atom to the other.
            let labels = self.first_leaf(cells.child(cell, positions.start + index));
            if self.image(&labels)? == least.image {
                least.add_automorphism(&labels, cells.len);
                continue;
            }

            let mut candidate = self.search(cells.child(cell, positions.start + index))?;
            if candidate.image < least.image {
                std::mem::swap(&mut least, &mut candidate);
                chosen = *atom;
            } else if candidate.image == least.image {
                least.add_automorphism(&candidate.labels, cells.len);
            }
            (0..cells.len).for_each(|atom| least.orbits.unite(atom, candidate.orbits.parents[atom]));
        }

        // The automorphisms of the child are those of this node that keep the chosen atom (orbit and stabiliser).
        let orbit = atoms.iter().filter(|atom| least.orbits.are_united(**atom, chosen));
        least.factors.push(to_atom(orbit.count()));
        Ok(least)
    }
}

/// Hashes two numbers by a folded multiplication.
#[allow(clippy::cast_possible_truncation, reason = "it splits the product into its halves")]
#[inline]
fn mix(left: u64, right: u64) -> u64 {
    let product = u128::from(left ^ 0x243f_6a88_85a3_08d3) * u128::from(right ^ 0x1319_8a2e_0370_7344);
    (product as u64) ^ (product >> 64) as u64
}

#[cfg(test)]
mod tests;
