//! Replaces each successor of a world by the representative of its class.
//!
//! The *first image* of a world is a cheap guess at the representative, which is the *canonical image*. A world is a
//! list of content numbers, one for each key, or is packed into words.
//!
//! Threads only read cached images, and fail if one is missing. Then one thread *learns* them, by taking the same
//! course. So these functions have to change together:
//!
//! | reads | learns |
//! |---|---|
//! | [`Reducer::reduce`] | [`Reduction::learn_for_reduce`] |
//! | [`Reducer::replace_successor`] | [`Reduction::learn_successor`] |

use super::atoms::Labels;
use super::images::ContentImages;
use super::labelling::LabellingGap;
use super::{Reduction, SymmetryMode};
use crate::search::related_rows::cache::CachedStep;
use crate::search::related_rows::execute::Executor;
use crate::search::related_rows::identities::{ContentNumber, Identities};
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::transitions::Transition;
use crate::search::related_rows::unfit::Unfit;
use crate::search::related_rows::worlds::VisitedWorlds;
use crate::support::fast_map::Map;

/// Replaces worlds by their representatives on one thread. It only reads the reduction.
pub(in crate::search::related_rows) struct Reducer<'s> {
    images: &'s ContentImages<'s>,
    identities: &'s Identities,
    worlds: &'s VisitedWorlds,
    /// A buffer for the successor that is being replaced.
    successor: Unpacked,
    /// The representatives that this thread has found, by the first image.
    known: Map<Vec<ContentNumber>, Vec<ContentNumber>>,
}

impl Reducer<'_> {
    /// Replaces each packed world in `successors` by the representative of its class. They are the targets of `steps`
    /// from a representative, which is given in two forms: `packed` and `world`.
    ///
    /// Returns the size of the class of `world`; `None` if something has to be learnt first.
    pub(in crate::search::related_rows) fn reduce<'t>(
        &mut self,
        packed: &[u64],
        world: &Unpacked,
        steps: impl Iterator<Item = &'t Transition>,
        successors: &mut [u64],
    ) -> Option<u128> {
        // The canonical image is this world again, but it comes with the swaps that leave the world unchanged.
        let canonical = self.images.canonical_image(world.contents()).ok()?;
        for (step, words) in steps.zip(successors.chunks_exact_mut(self.worlds.width())) {
            if self.images.is_redundant(&canonical, step) {
                // Another step leads into the same class. This one is redirected to its own world, which is visited, so
                // the search drops it.
                words.copy_from_slice(packed);
            } else {
                self.replace_successor(words)?;
            }
        }
        Some(canonical.class_size(&self.images.renamings.blocks))
    }

    /// Replaces a packed world by its representative; `None` if something has to be learnt first.
    ///
    /// Each visited world is a representative. So it tries the world itself, then its first image, and only then
    /// searches for the canonical one.
    #[inline]
    fn replace_successor(&mut self, words: &mut [u64]) -> Option<()> {
        if self.worlds.find(words).is_some() {
            return Some(());
        }

        self.identities.unpack_into(words, &mut self.successor);
        let first = self.images.first_image(self.successor.contents()).ok()?;
        self.identities.pack_into(&first, words);
        if self.worlds.find(words).is_some() {
            return Some(());
        }

        if !self.known.contains_key(&first) {
            self.known.insert(first.clone(), self.images.canonical_image(&first).ok()?.image);
        }
        self.identities.pack_into(&self.known[&first], words);
        Some(())
    }
}

impl<'a> Reduction<'a> {
    pub(in crate::search::related_rows) fn reducer<'s>(
        &'s self,
        identities: &'s Identities,
        worlds: &'s VisitedWorlds,
    ) -> Reducer<'s> {
        Reducer { images: &self.images, identities, worlds, successor: identities.unpack(&[]), known: Map::default() }
    }

    /// Learns all that [`Reducer::reduce`] needs for a representative with these steps.
    pub(super) fn learn_for_reduce(
        &mut self,
        executor: &mut Executor<'_>,
        worlds: &VisitedWorlds,
        world: &Unpacked,
        steps: &[CachedStep],
    ) -> Result<(), Unfit> {
        let Executor { identities, transitions, .. } = executor;
        let canonical = self.learn(identities, world.contents(), ContentImages::canonical_image)?;
        for step in steps {
            if !self.images.is_redundant(&canonical, &transitions[step.transition]) {
                self.learn_successor(identities, worlds, step.target.words())?;
            }
        }
        Ok(())
    }

    /// Learns all that [`Reducer::replace_successor`] needs for a packed world.
    fn learn_successor(
        &mut self,
        identities: &mut Identities,
        worlds: &VisitedWorlds,
        words: &[u64],
    ) -> Result<(), Unfit> {
        if worlds.find(words).is_some() {
            return Ok(());
        }

        let successor = identities.unpack(words);
        let first = self.learn(identities, successor.contents(), ContentImages::first_image)?;
        if worlds.find(identities.with_contents(&first).packed().words()).is_some() {
            return Ok(());
        }

        let is_new_first_image = self.learnt.insert(first.clone());
        if is_new_first_image {
            self.learn(identities, &first, ContentImages::canonical_image)?;
        }
        Ok(())
    }

    /// Returns the representative of a world, and learns the images that this needs.
    pub(super) fn learn_representative(
        &mut self,
        identities: &mut Identities,
        world: &[ContentNumber],
    ) -> Result<Vec<ContentNumber>, Unfit> {
        Ok(self.learn(identities, world, ContentImages::canonical_image)?.image)
    }

    /// Calls `find_image` until it succeeds. After each failure, learns the images of contents that it has lacked.
    fn learn<T>(
        &mut self,
        identities: &mut Identities,
        world: &[ContentNumber],
        find_image: impl Fn(&ContentImages<'a>, &[ContentNumber]) -> Result<T, LabellingGap>,
    ) -> Result<T, Unfit> {
        loop {
            match find_image(&self.images, world) {
                Ok(found) => return Ok(found),
                // A content lacks its signature, without which the search for an image cannot start. Learning any image
                // computes that too, so this takes the one that renames nothing.
                Err(LabellingGap::Signature) => self.images.learn(identities, world, &Labels::same())?,
                Err(LabellingGap::Image(labels)) => self.images.learn(identities, world, &labels)?,
                Err(LabellingGap::TooExpensive) => {
                    // The whole search starts again, with the largest set of interchangeable values halved once more.
                    return Err(Unfit::Symmetry(SymmetryMode::On { splits: self.splits + 1 }));
                }
            }
        }
    }
}
