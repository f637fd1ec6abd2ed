//! Renames worlds through a cache. A world is given as the number of each identity's content.
//!
//! The image of a content may belong to another identity. It depends only on the labels of the content's own atoms, so
//! the cache is indexed by these. For example, the content `Booking[1] { seat: 2 }` has two atoms. Every renaming that
//! maps booking 1 to 3 and seat 2 to 1 gives it the image `Booking[3] { seat: 1 }`, so all of them use one entry. Empty
//! contents are skipped: a renaming permutes the identities, and those that get no image stay empty.
//!
//! Renaming a content builds values, which is slow, and may have to number a new content. So threads only read the
//! cache, and it is filled on demand:
//!
//! 1. A read, such as [`ContentImages::canonical_image`], fails with a [`LabellingGap`] that names what is missing.
//! 2. One thread passes the world and the missing labels to [`ContentImages::learn`].
//! 3. The read is repeated. It gets further, and may fail at the next gap.
//!
//! | module | job |
//! |---|---|
//! | `signature` | list the atoms of a content, with the hashes by which the [`Labeller`] tells them apart |
//! | `redundancy` | find the steps from a representative that need not be taken |

mod redundancy;
mod signature;

use super::atoms::{Atom, Labels};
use super::labelling::{CanonicalImage, ContentSignature, Labeller, LabellingGap};
use super::renamings::Renamings;
use crate::search::related_rows::identities::{Content, ContentNumber, Identities, Identity};
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::{CommandIndex, InFlightCommand};
use crate::support::fast_map::Map;
use crate::task::Task;
use redundancy::atoms_in_input;
use selvedge_spec::interpret::{Input, Row, Value};
use selvedge_spec::ir::CommandId;
use signature::signature;
use std::sync::Arc;

/// The number of cached images beyond which they are forgotten.
const MAX_IMAGES: usize = 1 << 20;

/// The estimated memory of a cached image.
const BYTES_PER_IMAGE: usize = 64;

/// The number of the content without a row and without commands in flight.
const EMPTY: ContentNumber = 0;

/// The entry of the cache for one content.
struct CachedContent {
    signature: ContentSignature,
    /// The known images, by [`CachedContent::own_labels`].
    images: Map<Box<[u8]>, ContentImage>,
}

impl CachedContent {
    /// Iterates over the labels of the content's atoms. As bytes, they are hashed and compared in one piece.
    #[inline]
    fn own_labels(&self, labels: &Labels) -> impl Iterator<Item = u8> {
        self.signature.atoms.iter().map(|(atom, _)| labels[*atom].0)
    }
}

/// A content after a renaming.
#[derive(Clone, Copy)]
struct ContentImage {
    identity: Identity,
    /// Its number among the contents of `identity`.
    number: ContentNumber,
}

/// Iterates over the contents of a world that are not empty, each as the index of its identity and its number.
#[inline]
fn non_empty(world: &[ContentNumber]) -> impl Iterator<Item = (usize, ContentNumber)> {
    world.iter().copied().enumerate().filter(|(_, number)| *number != EMPTY)
}

/// The known images of all contents.
pub(super) struct ContentImages<'a> {
    task: &'a Task,
    pub(super) renamings: Renamings,
    /// The index of each command of the bound, to rename those in flight. It is empty if none can be in flight.
    command_indices: Map<&'a (CommandId, Input), CommandIndex>,
    /// The atoms in the inputs of each command of the bound.
    command_atoms: Vec<Vec<Atom>>,
    /// The cache, indexed by the identity and then by the number of the content.
    contents: Vec<Vec<CachedContent>>,
    /// The number of cached images.
    image_count: usize,
}

impl<'a> ContentImages<'a> {
    pub(super) fn new(task: &'a Task, renamings: Renamings) -> Self {
        let allows_in_flight = task.late.iter().any(|max_in_flight| *max_in_flight > 0);
        let command_indices = if allows_in_flight {
            task.commands.iter().zip((0..).map(CommandIndex::new)).collect()
        } else {
            Map::default()
        };
        let command_atoms = task.commands.iter().map(|(id, input)| atoms_in_input(&renamings, *id, input)).collect();
        Self { task, renamings, command_indices, command_atoms, contents: Vec::new(), image_count: 0 }
    }

    /// Returns a cheap guess at the representative of a world's class. The guess is always in that class.
    pub(super) fn first_image(&self, world: &[ContentNumber]) -> Result<Vec<ContentNumber>, LabellingGap> {
        Labeller::new(&self.renamings.blocks, self.signatures(world)?, |labels| self.image(world, labels)).first_image()
    }

    /// Returns the representative of a world's class.
    pub(super) fn canonical_image(&self, world: &[ContentNumber]) -> Result<CanonicalImage, LabellingGap> {
        let image = |labels: &Labels| self.image(world, labels);
        Labeller::new(&self.renamings.blocks, self.signatures(world)?, image).canonical_image()
    }

    /// Returns the signatures of all contents of a world that are not empty.
    fn signatures(&self, world: &[ContentNumber]) -> Result<Vec<&ContentSignature>, LabellingGap> {
        let mut signatures = Vec::with_capacity(world.len());
        for (identity, number) in non_empty(world) {
            let content = self.cached(identity, number).ok_or(LabellingGap::Signature)?;
            signatures.push(&content.signature);
        }
        Ok(signatures)
    }

    /// Renames a world; `None` if the image of a content is unknown.
    pub(super) fn image(&self, world: &[ContentNumber], labels: &Labels) -> Option<Vec<ContentNumber>> {
        let mut image = vec![EMPTY; world.len()];
        let mut own_labels = Vec::with_capacity(8);
        for (identity, number) in non_empty(world) {
            let content = self.cached(identity, number)?;
            own_labels.clear();
            own_labels.extend(content.own_labels(labels));
            let renamed = content.images.get(own_labels.as_slice())?;
            image[usize::from(renamed.identity)] = renamed.number;
        }
        Some(image)
    }

    #[inline]
    fn cached(&self, identity: usize, number: ContentNumber) -> Option<&CachedContent> {
        self.contents.get(identity)?.get(number as usize)
    }

    /// Caches the signatures of a world's contents and their images for these labels. Numbers each new content.
    pub(super) fn learn(
        &mut self,
        identities: &mut Identities,
        world: &[ContentNumber],
        labels: &Labels,
    ) -> Result<(), Unfit> {
        self.contents.resize_with(world.len(), Vec::new);
        for (identity, number) in identities.all().zip(world).filter(|(_, number)| **number != EMPTY) {
            self.add_entries_up_to(identities, identity, *number);

            let content = &self.contents[usize::from(identity)][*number as usize];
            let own_labels: Box<[u8]> = content.own_labels(labels).collect();
            if !content.images.contains_key(&own_labels) {
                let image = self.rename(identities, identity, *number, labels)?;
                self.contents[usize::from(identity)][*number as usize].images.insert(own_labels, image);
                self.image_count += 1;
            }
        }
        Ok(())
    }

    /// Gives a content an entry with its signature. Entries are indexed by number, so all earlier contents get one too.
    fn add_entries_up_to(&mut self, identities: &Identities, identity: Identity, last: ContentNumber) {
        let entries = &mut self.contents[usize::from(identity)];
        for number in (0..=last).skip(entries.len()) {
            let content = identities.content(identity, number);
            let signature = signature(self.task, &self.renamings, identities.key(identity), content);
            entries.push(CachedContent { signature, images: Map::default() });
        }
    }

    /// Returns the image of a content, and gives it a number if it is new. If the renaming leads to an identity or a
    /// command that the search lacks, it fails with [`Unfit::System`], and the engine falls back to another search.
    fn rename(
        &self,
        identities: &mut Identities,
        identity: Identity,
        number: ContentNumber,
        labels: &Labels,
    ) -> Result<ContentImage, Unfit> {
        let (entity, key) = identities.key(identity);
        let shape = &self.renamings.rows[entity.0];
        let renamed_key = self.renamings.renamed(shape.row_key(), key, labels);
        let renamed_identity = identities.find(*entity, &renamed_key).ok_or(Unfit::System)?;

        let original = identities.content(identity, number);
        let rename_row = |row: &Arc<Row>| Arc::new(self.renamings.renamed_row(*entity, row, labels));
        let mut in_flight = Vec::new();
        for issued in &original.in_flight {
            let command = self.rename_command(issued.command_index(), labels).ok_or(Unfit::System)?;
            let basis = issued.basis.as_ref().map(rename_row);
            in_flight.push(InFlightCommand { is_gone: issued.is_gone, ..InFlightCommand::new(command, basis) });
        }
        in_flight.sort();

        let content = Content { row: original.row.as_ref().map(rename_row), in_flight };
        Ok(ContentImage { identity: renamed_identity, number: identities.intern(renamed_identity, content)? })
    }

    /// Returns the same command with renamed inputs; `None` if the bound lacks it.
    fn rename_command(&self, command: CommandIndex, labels: &Labels) -> Option<CommandIndex> {
        let (id, input) = &self.task.commands[command.get()];
        let input = Value::Record(input.0.as_slice().into());
        let Value::Record(input) = self.renamings.renamed(&self.renamings.inputs[id.0], &input, labels) else {
            return None;
        };
        self.command_indices.get(&(*id, Input(input.to_vec()))).copied()
    }

    /// Forgets the images if they are many. A content with many atoms has more than any memory can hold.
    pub(super) fn trim(&mut self) {
        if self.image_count > MAX_IMAGES {
            self.contents.iter_mut().flatten().for_each(|content| content.images = Map::default());
            self.image_count = 0;
        }
    }

    /// Estimates the memory of the images, in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.image_count * BYTES_PER_IMAGE
    }
}
