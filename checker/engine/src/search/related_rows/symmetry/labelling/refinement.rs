//! Splits cells by the contents in which their atoms occur, like colour refinement for graphs.
//!
//! The atoms of an open cell are called open too. A content *links* its open atoms if it has at least two.
//!
//! Each round hashes the contents with every atom replaced by its cell, gives each atom a hash of its contents and its
//! roles in them, and splits the cells by these hashes. No hash depends on the name of an atom. So refinement treats
//! all renamings of a world alike, and never separates two atoms that a symmetry of the world and its cells exchanges.
//!
//! For example, the bookings `a` and `b` hold the seats 1 and 2, and the cells are `{a b} {1 2 3}`. The first round
//! splits off seat 3, which occurs in no content. The second splits nothing, and each booking still links two atoms. So
//! the search for a canonical labelling has to branch: its tree gets a node for each atom of `{a b}`, in which that
//! atom has a cell of its own, and the cells are refined again.

use super::ContentSignature;
use super::cells::{AtomCells, CellId};

/// The state of a node after refinement.
pub(super) enum Refined {
    /// This is the first cell with a linked atom. The search has to try each of its atoms.
    Linked(CellId),
    /// No content has two open atoms.
    Unlinked,
}

/// The refinement for all nodes in the search tree of one world.
pub(super) struct CellRefiner<'a> {
    signatures: Vec<&'a ContentSignature>,
    /// The hash of each atom in the current round.
    hashes: Vec<u64>,
    rounds: u32,
}

impl<'a> CellRefiner<'a> {
    pub(super) fn new(signatures: Vec<&'a ContentSignature>, atom_count: usize) -> Self {
        Self { signatures, hashes: vec![0; atom_count], rounds: 0 }
    }

    /// Returns the number of rounds in all refinements so far.
    #[inline]
    pub(super) fn rounds(&self) -> u32 {
        self.rounds
    }

    /// Refines the cells until none splits.
    #[inline]
    pub(super) fn refine(&mut self, cells: &mut AtomCells) -> Refined {
        loop {
            self.rounds += 1;
            let first_linked = self.hash_atoms(cells);
            let has_split = cells.split(&self.hashes);
            match first_linked {
                // Without a link, no hash depends on another open atom, so a further round would split nothing.
                None => return Refined::Unlinked,
                Some(cell) if !has_split => return Refined::Linked(cell),
                Some(_) => {}
            }
        }
    }

    /// Computes the hash of each open atom, and returns the first cell with a linked atom. Hashes are added up, because
    /// the order of contents and of their atoms depends on names.
    #[inline]
    fn hash_atoms(&mut self, cells: &AtomCells) -> Option<CellId> {
        self.hashes.fill(0);
        let mut first_linked = CellId::BEYOND_ALL;
        for signature in &self.signatures {
            let content = ContentInCells::new(signature, cells);
            if content.open_atoms == 0 {
                continue;
            }

            for (atom, roles) in &signature.atoms {
                let hash = &mut self.hashes[atom.index()];
                *hash = hash.wrapping_add(mix(*roles, content.hash));
            }
            if content.open_atoms > 1 {
                first_linked = first_linked.min(content.first_open);
            }
        }
        if first_linked == CellId::BEYOND_ALL { None } else { Some(first_linked) }
    }
}

/// A content in which each atom is replaced by its cell.
struct ContentInCells {
    hash: u64,
    open_atoms: u32,
    /// The first cell of an open atom, or [`CellId::BEYOND_ALL`].
    first_open: CellId,
}

impl ContentInCells {
    #[inline]
    fn new(signature: &ContentSignature, cells: &AtomCells) -> Self {
        let hash_without_atoms = signature.rest;
        let mut content = Self { hash: hash_without_atoms, open_atoms: 0, first_open: CellId::BEYOND_ALL };
        for (atom, roles) in &signature.atoms {
            let cell = cells.cell_of(*atom);
            content.hash = content.hash.wrapping_add(mix(*roles, cell.number()));
            if cells.is_open(cell) {
                content.open_atoms += 1;
                content.first_open = content.first_open.min(cell);
            }
        }
        content
    }
}

/// Hashes two numbers by a folded multiplication.
#[allow(clippy::cast_possible_truncation, reason = "it splits the product into its halves")]
#[inline]
fn mix(left: u64, right: u64) -> u64 {
    let product = u128::from(left ^ 0x243f_6a88_85a3_08d3) * u128::from(right ^ 0x1319_8a2e_0370_7344);
    (product as u64) ^ (product >> 64) as u64
}
