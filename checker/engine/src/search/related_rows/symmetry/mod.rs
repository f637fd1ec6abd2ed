//! Symmetry reduction: of the worlds that differ only by swapped keys or values, the search visits one.
//!
//! # An example
//!
//! Three seats that are each free or sold give eight worlds in four classes: those with 0, 1, 2 and 3 sold seats. The
//! search visits four worlds, and counts them 1, 3, 3 and 1 times.
//!
//! # Terms
//!
//! A *sort* is a set of places between which the declaration copies or compares values, such as the key of `Seat` and
//! `Booking.seat`. A *block* is a set of values of one sort that neither the declaration nor the bound tells apart,
//! here the keys 1, 2 and 3. These interchangeable values are its *atoms*.
//!
//! A *renaming* permutes the atoms within each block. It gives each atom a *label*: the atom that replaces it. What it
//! makes of a world or a content is an *image*. An *automorphism* of a world is a renaming that leaves it as it is,
//! such as the swap of two free seats.
//!
//! The images of a world form its *class*. A renaming maps first worlds to first worlds and steps to steps, and keeps
//! the value of each rule. So the worlds of a class have the same depth, steps and verdicts. The search replaces each
//! world by one *representative* of its class, and counts that as often as the class has worlds.
//!
//! # Modules
//!
//! | module | job |
//! |---|---|
//! | `atoms` | number the interchangeable values, and store a renaming as a table |
//! | `shapes`, `sorts`, `uses`, `quotes`, `bound_items`, `renamings` | derive the renamings from the declaration and the bound |
//! | `labelling`, `images`, `representatives` | find the representative of a world, and the size of its class |
//! | `mode`, `search` | decide whether to use the reduction, and join it to the search |
//! | `code` | test that the code under check is symmetric too |
//! | `paths` | turn a path through classes into a real one |
//! | `sorting` | a cheaper choice of representatives, for zones |

mod atoms;
mod bound_items;
mod code;
mod images;
mod labelling;
mod mode;
mod paths;
mod quotes;
mod renamings;
mod representatives;
mod search;
mod shapes;
mod sorting;
mod sorts;
mod uses;

pub(super) use mode::SymmetryMode;
pub(crate) use renamings::have_same_symmetries;
pub(super) use representatives::Reducer;
pub(super) use search::SymmetryResult;
pub(crate) use sorting::RowSorter;

use crate::search::related_rows::identities::{ContentNumber, RowKey};
use crate::support::fast_map::Set;
use crate::task::Task;
use images::ContentImages;
use renamings::Renamings;
use std::collections::BTreeSet;

/// The symmetry reduction of one search.
pub(super) struct Reduction<'a> {
    images: ContentImages<'a>,
    /// The number of times that a block was halved, because finding representatives took too long.
    splits: usize,
    /// The number of *neighbours* on which the module `code` has tested the code under check, which it limits. These
    /// are worlds that one swap or shift within a block makes of a tested world.
    tested_neighbours: usize,
    /// The worlds for which the exact representative was computed since the last [`Reduction::trim`], so that this is
    /// not done twice. Each is given by the contents of its rows.
    learnt: Set<Vec<ContentNumber>>,
}

impl<'a> Reduction<'a> {
    /// Creates the reduction if a mode asks for it.
    fn new(task: &'a Task, mode: &SymmetryMode) -> Option<Self> {
        let SymmetryMode::On { splits } = *mode else { return None };
        // The module `mode` reports why a task has no renamings, and does not turn the reduction on for it.
        let mut renamings = Renamings::new(task).ok()?;
        (0..splits).for_each(|_| renamings.split_largest_block());
        let images = ContentImages::new(task, renamings);
        Some(Self { images, splits, tested_neighbours: 0, learnt: Set::default() })
    }

    /// Adds each key to which a renaming maps one of these keys. A search has to know every key that a row can
    /// have, also in an image.
    fn with_renamed_keys(&self, keys: &BTreeSet<RowKey>) -> BTreeSet<RowKey> {
        let mut keys = keys.clone();
        let renamings = &self.images.renamings;
        // Every renaming is a sequence of these, so applying them again and again finds all keys.
        let generators = renamings.generators();
        let mut unvisited: Vec<RowKey> = keys.iter().cloned().collect();
        while let Some((entity, key)) = unvisited.pop() {
            let key_shape = renamings.rows[entity.0].row_key();
            for generator in &generators {
                let renamed = (entity, renamings.renamed(key_shape, &key, generator));
                if keys.insert(renamed.clone()) {
                    unvisited.push(renamed);
                }
            }
        }
        keys
    }

    /// Frees memory. Nothing that was learnt before is sure to be known afterwards.
    pub(super) fn trim(&mut self) {
        self.images.trim();
        self.learnt.clear();
    }

    /// Estimates the memory of the reduction, in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.images.bytes()
    }

    /// Lists what kept the reduction from swapping all keys.
    fn obstacles(&self) -> Vec<String> {
        let mut obstacles = self.images.renamings.obstacles.clone();
        if self.splits > 0 {
            obstacles.push("finding the representatives took too long".to_owned());
        }
        obstacles
    }
}
