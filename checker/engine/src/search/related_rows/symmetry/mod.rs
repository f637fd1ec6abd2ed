//! Symmetry reduction: of the worlds that differ only by swapped keys or values, the search visits one.
//!
//! A *renaming* permutes values that neither the declaration nor the bound tells apart. It maps first worlds to first
//! worlds and steps to steps, and keeps the value of each rule. So the worlds that result from each other by renamings,
//! a *class*, have the same depth, steps and verdicts. The search replaces each world by the *representative* of its
//! class, and counts that as often as the class has worlds.
//!
//! For example, three seats that are each free or sold give eight worlds in four classes: those with 0, 1, 2 and 3 sold
//! seats. The search visits four worlds, and counts them 1, 3, 3 and 1 times.
//!
//! An *identity* is an entity with a key, such as `Seat[1]`. Its *content* is its row, if any, and the commands in
//! flight to it. A world is the number of each identity's content: as `[u32]`, or *packed* into the bits of `[u64]`.
//!
//! An *image* of a world is the result of a renaming. Its *first image* is a cheap guess at its representative, the
//! *canonical image*. A *block* is a set of values that can be swapped with each other. Threads only read cached
//! images; one thread *learns* those that they lack. So `learn_successor` must ask for every image that
//! [`Reducer::reduce`] will need.
//!
//! | module | job |
//! |---|---|
//! | `atoms` | number the interchangeable values, and store a renaming as a table |
//! | `shapes`, `uses`, `renamings` | derive the renamings from the declaration and the bound |
//! | `labelling`, `images` | find the representative of a world, and the size of its class |
//! | `mode`, `search` | decide whether to use the reduction, and join it to the search |
//! | `code` | test that the code under check is symmetric too |
//! | `paths` | turn a path through classes into a real one |
//! | `sorting` | a cheaper choice of representatives, for zones |

mod atoms;
mod code;
mod images;
mod labelling;
mod mode;
mod paths;
mod renamings;
mod search;
mod shapes;
mod sorting;
mod uses;

pub(super) use mode::SymmetryMode;
pub(crate) use renamings::have_same_symmetries;
pub(crate) use sorting::RowSorter;

use crate::search::related_rows::execute::{FindingKey, Transition};
use crate::search::related_rows::identities::{Identities, RowKey, Unfit, Unpacked};
use crate::search::related_rows::worlds::VisitedWorlds;
use crate::state_graph::PathStep;
use crate::support::fast_map::{Map, Set};
use crate::task::Task;
use atoms::Labels;
use images::ContentImages;
use labelling::LabellingGap;
use renamings::Renamings;
use std::collections::{BTreeMap, BTreeSet};

/// The symmetry reduction of one search.
pub(super) struct Reduction<'a> {
    images: ContentImages<'a>,
    /// The number of times that a block was halved, because finding representatives took too long.
    splits: usize,
    /// The number of renamed worlds on which the module `code` has tested the code under check. It has a budget.
    tested_neighbours: usize,
    /// The first images from which the representative was learnt in this batch.
    learnt: Set<Vec<u32>>,
    /// The real path to each finding, once the search has ended.
    pub(super) paths: BTreeMap<FindingKey, Vec<PathStep>>,
}

/// Replaces worlds by their representatives on one thread. It only reads the reduction.
pub(super) struct Reducer<'s> {
    images: &'s ContentImages<'s>,
    identities: &'s Identities,
    worlds: &'s VisitedWorlds,
    successor: Unpacked,
    /// The representatives that this thread has found, by the first image.
    known: Map<Vec<u32>, Vec<u32>>,
}

impl Reducer<'_> {
    /// Replaces each packed world in `successors` by the representative of its class. They are the targets of `steps`
    /// from a representative, which is given in two forms: `packed` and `world`. The target of a redundant step becomes
    /// `packed` instead.
    ///
    /// Returns the size of the class of `world`; `None` if something has to be learnt first.
    pub(super) fn reduce<'t>(
        &mut self,
        packed: &[u64],
        world: &Unpacked,
        steps: impl Iterator<Item = &'t Transition>,
        successors: &mut [u64],
    ) -> Option<u128> {
        let canonical = self.images.canonical_image(world.contents()).ok()?;
        for (step, words) in steps.zip(successors.chunks_exact_mut(self.worlds.width())) {
            if self.images.is_redundant(&canonical, step) {
                // Another step leads into the same class. This one is redirected to its own world, which is visited, so
                // the search drops it.
                words.copy_from_slice(packed);
                continue;
            }
            // A visited world is a representative. So try the successor itself, then its first image, which is cheap,
            // and only then search for the canonical one.
            if self.worlds.find(words).is_some() {
                continue;
            }
            self.identities.unpack_into(words, &mut self.successor);
            let first = self.images.first_image(self.successor.contents()).ok()?;
            self.identities.pack_into(&first, words);
            if self.worlds.find(words).is_some() {
                continue;
            }
            if !self.known.contains_key(&first) {
                self.known.insert(first.clone(), self.images.canonical_image(&first).ok()?.image);
            }
            self.identities.pack_into(&self.known[&first], words);
        }
        Some(canonical.class_size(&self.images.renamings.blocks))
    }
}

impl<'a> Reduction<'a> {
    /// Creates the reduction if a mode asks for it.
    fn new(task: &'a Task, mode: &SymmetryMode) -> Option<Self> {
        let SymmetryMode::On(splits) = *mode else { return None };
        let mut renamings = Renamings::new(task).ok()?;
        (0..splits).for_each(|_| renamings.split_largest_block());
        let images = ContentImages::new(task, renamings);
        Some(Self { images, splits, tested_neighbours: 0, learnt: Set::default(), paths: BTreeMap::new() })
    }

    /// Adds each key to which a renaming maps one of these keys. A search needs them as identities.
    fn with_renamed_keys(&self, keys: &BTreeSet<RowKey>) -> BTreeSet<RowKey> {
        let mut keys = keys.clone();
        let renamings = &self.images.renamings;
        let generators = renamings.generators();
        let mut open: Vec<RowKey> = keys.iter().cloned().collect();
        while let Some((entity, key)) = open.pop() {
            let shape = renamings.rows[entity.0].row_key();
            let renamed = generators.iter().map(|labels| (entity, renamings.renamed(shape, &key, labels)));
            open.extend(renamed.filter(|key| keys.insert(key.clone())));
        }
        keys
    }

    pub(super) fn reducer<'s>(&'s self, identities: &'s Identities, worlds: &'s VisitedWorlds) -> Reducer<'s> {
        Reducer { images: &self.images, identities, worlds, successor: identities.unpack(&[]), known: Map::default() }
    }

    /// Adds all that [`Reducer::reduce`] lacks for a successor.
    fn learn_successor(
        &mut self,
        identities: &mut Identities,
        worlds: &VisitedWorlds,
        words: &[u64],
    ) -> Result<(), Unfit> {
        if worlds.find(words).is_none() {
            let successor = identities.unpack(words);
            let first = self.learn(identities, successor.contents(), ContentImages::first_image)?;
            let is_visited = worlds.find(identities.with_contents(&first).packed().words()).is_some();
            if !is_visited && self.learnt.insert(first.clone()) {
                self.learn(identities, &first, ContentImages::canonical_image)?;
            }
        }
        Ok(())
    }

    fn learn_representative(&mut self, identities: &mut Identities, world: &[u32]) -> Result<Vec<u32>, Unfit> {
        Ok(self.learn(identities, world, ContentImages::canonical_image)?.image)
    }

    /// Calls `find_image` until it succeeds. After each failure, learns the images of contents that it has lacked.
    fn learn<T>(
        &mut self,
        identities: &mut Identities,
        world: &[u32],
        find_image: impl Fn(&ContentImages<'a>, &[u32]) -> Result<T, LabellingGap>,
    ) -> Result<T, Unfit> {
        loop {
            match find_image(&self.images, world) {
                Ok(found) => return Ok(found),
                // Learning any image of a world also computes the signatures of its contents.
                Err(LabellingGap::Signature) => self.images.learn(identities, world, &Labels::same())?,
                Err(LabellingGap::Image(labels)) => self.images.learn(identities, world, &labels)?,
                Err(LabellingGap::TooExpensive) => return Err(Unfit::Symmetry(SymmetryMode::On(self.splits + 1))),
            }
        }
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
    pub(super) fn obstacles(&self) -> Vec<String> {
        let mut obstacles = self.images.renamings.obstacles.clone();
        if self.splits > 0 {
            obstacles.push("finding the representatives took too long".to_owned());
        }
        obstacles
    }
}
