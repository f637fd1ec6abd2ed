//! Renames worlds, given as the number of each identity's content.
//!
//! An *identity* is an entity with a key, such as `Seat[1]`. Its *content* in a world is its row, if there is one, and
//! the commands in flight to it. An *atom* is an interchangeable value, and a renaming gives each atom a *label*: the
//! atom that replaces it.
//!
//! Renaming a content builds values, which is slow. So its images are cached, and threads only read them.
//!
//! The *image* of a content is the content that a renaming makes of it, which may belong to another identity. It
//! depends only on the labels of the content's own atoms, so the cache is indexed by these. Empty contents are
//! skipped: a renaming permutes the identities, and those that get no image stay empty.
//!
//! For example, the content `Booking[1] { seat: 2 }` has two atoms. Every renaming that maps booking 1 to 3 and seat 2
//! to 1 gives it the image `Booking[3] { seat: 1 }`, so all of them use one entry.

use super::labelling::{Atom, CanonicalImage, ContentSignature, Labeller, LabellingGap, Labels};
use super::renamings::Renamings;
use super::shapes::{ValueShape, row_to_record};
use crate::search::related_rows::execute::Transition;
use crate::search::related_rows::identities::{Content, Identities, Identity, RowKey, Unfit};
use crate::state_graph::{CommandIndex, InFlightCommand};
use crate::support::fast_map::{Map, hash};
use crate::task::Task;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{CommandId, EntityId};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The number of cached images beyond which they are forgotten.
const MAX_IMAGES: usize = 1 << 20;

/// The estimated memory of a cached image.
const BYTES_PER_IMAGE: usize = 64;

/// The number of the content without a row and without commands in flight.
const EMPTY: u32 = 0;

/// A content with the images of it that are known.
struct RenamedContent {
    signature: ContentSignature,
    /// The image for the labels of the signature's atoms.
    images: Map<Box<[Atom]>, ContentImage>,
}

/// A content after a renaming.
#[derive(Clone, Copy)]
struct ContentImage {
    identity: Identity,
    /// Its number among the contents of `identity`.
    number: u32,
}

/// The known images of all contents.
pub(super) struct ContentImages<'a> {
    task: &'a Task,
    pub(super) renamings: Renamings,
    /// The index of each command of the bound, if commands can be in flight.
    commands: Map<&'a (CommandId, Input), CommandIndex>,
    /// The atoms in the inputs of each command of the bound.
    command_atoms: Vec<Vec<Atom>>,
    /// By identity and number.
    contents: Vec<Vec<RenamedContent>>,
    /// The number of cached images.
    count: usize,
}

impl<'a> ContentImages<'a> {
    pub(super) fn new(task: &'a Task, renamings: Renamings) -> Self {
        let has_late = task.late.iter().any(|late| *late > 0);
        let commands =
            if has_late { task.commands.iter().zip((0..).map(CommandIndex::new)).collect() } else { Map::default() };
        let command_atoms = task.commands.iter().map(|(id, input)| atoms_in_input(&renamings, *id, input)).collect();
        Self { task, renamings, commands, command_atoms, contents: Vec::new(), count: 0 }
    }

    /// Returns true if a step from a representative need not be taken: its command has an atom that can be swapped with
    /// the preceding atom without changing the world, and does not have that one too. The swapped command has smaller
    /// atoms and leads into the same class. So the step with the smallest atoms is never redundant.
    ///
    /// For example, if the seats 1 and 2 are both free and otherwise alike, selling seat 2 is redundant.
    pub(super) fn is_redundant(&self, representative: &CanonicalImage, step: &Transition) -> bool {
        let atoms = &self.command_atoms[step.action.command().get()];
        atoms.iter().any(|atom| representative.follows_twin(*atom) && !atoms.contains(&(atom - 1)))
    }

    /// Returns a cheap guess at the representative of a world's class. The guess is always in that class.
    pub(super) fn first_image(&self, world: &[u32]) -> Result<Vec<u32>, LabellingGap> {
        Labeller::new(&self.renamings.blocks, self.signatures(world)?, |labels| self.image(world, labels)).first_image()
    }

    /// Returns the representative of a world's class.
    pub(super) fn canonical_image(&self, world: &[u32]) -> Result<CanonicalImage, LabellingGap> {
        let image = |labels: &Labels| self.image(world, labels);
        Labeller::new(&self.renamings.blocks, self.signatures(world)?, image).canonical_image()
    }

    fn signatures(&self, world: &[u32]) -> Result<Vec<&ContentSignature>, LabellingGap> {
        let mut signatures = Vec::with_capacity(world.len());
        for (identity, number) in world.iter().enumerate().filter(|(_, number)| **number != EMPTY) {
            let content = self.contents.get(identity).and_then(|all| all.get(*number as usize));
            // Learning any image of the world also computes its signatures.
            let Some(content) = content else { return Err(LabellingGap::Image(Box::new(Labels::same()))) };
            signatures.push(&content.signature);
        }
        Ok(signatures)
    }

    /// Renames a world; `None` if the image of a content is unknown.
    pub(super) fn image(&self, world: &[u32], labels: &Labels) -> Option<Vec<u32>> {
        let mut image = vec![EMPTY; world.len()];
        let mut own_labels = Vec::with_capacity(8);
        for (identity, number) in world.iter().enumerate().filter(|(_, number)| **number != EMPTY) {
            let content = self.contents.get(identity)?.get(*number as usize)?;
            own_labels.clear();
            own_labels.extend(content.signature.atoms.iter().map(|(atom, _)| labels[*atom]));
            let renamed = content.images.get(own_labels.as_slice())?;
            image[usize::from(renamed.identity)] = renamed.number;
        }
        Some(image)
    }

    /// Adds all that [`ContentImages::image`] lacks, and numbers the contents that are new.
    pub(super) fn learn(&mut self, identities: &mut Identities, world: &[u32], labels: &Labels) -> Result<(), Unfit> {
        self.contents.resize_with(world.len(), Vec::new);
        for (identity, number) in identities.all().zip(world).filter(|(_, number)| **number != EMPTY) {
            // The list is indexed by the number of a content, so all earlier contents need their signatures too.
            for unknown in (0..=*number).skip(self.contents[usize::from(identity)].len()) {
                let signature = self.signature(identities.key(identity), identities.content(identity, unknown));
                self.contents[usize::from(identity)].push(RenamedContent { signature, images: Map::default() });
            }

            let known = &self.contents[usize::from(identity)][*number as usize];
            let own_labels: Box<[Atom]> = known.signature.atoms.iter().map(|(atom, _)| labels[*atom]).collect();
            if !known.images.contains_key(&own_labels) {
                let image = self.rename(identities, identity, *number, labels)?;
                self.contents[usize::from(identity)][*number as usize].images.insert(own_labels, image);
                self.count += 1;
            }
        }
        Ok(())
    }

    /// Describes a content by hashes, by which the [`Labeller`] tells atoms apart. No hash may depend on the name of an
    /// atom.
    fn signature(&self, row_key: &RowKey, content: &Content) -> ContentSignature {
        let (entity, key) = row_key;
        let renamings = &self.renamings;
        let mut signature = SignatureBuilder { renamings, entity: *entity, rest: 0, roles: BTreeMap::new() };

        let row = &renamings.rows[entity.0];
        signature.add(row.row_key(), key);
        if let Some(stored) = &content.row {
            signature.add(row, &row_to_record(stored));
        }
        for InFlightCommand { command, basis, is_gone } in &content.in_flight {
            let (id, input) = &self.task.commands[*command as usize];
            let input = Value::Record(input.0.as_slice().into());
            let parts = [
                Some(input),
                basis.as_deref().map(row_to_record),
                Some(Value::Variant(id.0)),
                Some(Value::Bool(*is_gone)),
            ];
            // The last two parts have no atoms, and so need no shape.
            let shape = ValueShape::Record([renamings.inputs[id.0].clone(), row.clone()].into());
            signature.add(&shape, &Value::Record(parts.into()));
        }
        ContentSignature { rest: signature.rest, atoms: signature.roles.into_iter().collect() }
    }

    /// Returns the image of a content, and gives it a number if it is new.
    fn rename(
        &self,
        identities: &mut Identities,
        identity: Identity,
        number: u32,
        labels: &Labels,
    ) -> Result<ContentImage, Unfit> {
        let (entity, key) = identities.key(identity);
        let shape = &self.renamings.rows[entity.0];
        let renamed_key = self.renamings.renamed(shape.row_key(), key, labels);
        let renamed_identity = identities.find(*entity, &renamed_key).ok_or(Unfit::System)?;

        let original = identities.content(identity, number);
        let mut in_flight = Vec::new();
        for issued in &original.in_flight {
            let command = self.rename_command(issued.command_index(), labels).ok_or(Unfit::System)?;
            let basis = issued.basis.as_ref().map(|row| Arc::new(self.renamings.renamed_row(*entity, row, labels)));
            in_flight.push(InFlightCommand { is_gone: issued.is_gone, ..InFlightCommand::new(command, basis) });
        }
        in_flight.sort();

        let content = Content {
            row: original.row.as_ref().map(|row| Arc::new(self.renamings.renamed_row(*entity, row, labels))),
            in_flight,
        };
        Ok(ContentImage { identity: renamed_identity, number: identities.number(renamed_identity, content)? })
    }

    /// Returns the same command with renamed inputs; `None` if the bound lacks it.
    fn rename_command(&self, command: CommandIndex, labels: &Labels) -> Option<CommandIndex> {
        let (id, input) = &self.task.commands[command.get()];
        let input = Value::Record(input.0.as_slice().into());
        let Value::Record(input) = self.renamings.renamed(&self.renamings.inputs[id.0], &input, labels) else {
            return None;
        };
        self.commands.get(&(*id, Input(input.to_vec()))).copied()
    }

    /// Forgets the images if they are many. A content with many atoms has more than any memory can hold.
    pub(super) fn trim(&mut self) {
        if self.count > MAX_IMAGES {
            self.contents.iter_mut().flatten().for_each(|content| content.images = Map::default());
            self.count = 0;
        }
    }

    /// Estimates the memory of the images, in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.count * BYTES_PER_IMAGE
    }
}

fn atoms_in_input(renamings: &Renamings, command: CommandId, input: &Input) -> Vec<Atom> {
    let input = Value::Record(input.0.as_slice().into());
    let mut atoms = Vec::new();
    renamings.inputs[command.0].visit(&input, 0, &mut |sort, value, _| atoms.extend(renamings.atom(sort, value)));
    atoms
}

/// Collects the [`ContentSignature`] of the parts of a content. Hashes are added up so that their order does not
/// matter: that of the commands in flight depends on the names of their atoms.
struct SignatureBuilder<'r> {
    renamings: &'r Renamings,
    entity: EntityId,
    rest: u64,
    roles: BTreeMap<Atom, u64>,
}

impl SignatureBuilder<'_> {
    fn add(&mut self, shape: &ValueShape, value: &Value) {
        let renamings = self.renamings;
        // Every atom is replaced by the same arbitrary value.
        let without_atoms =
            shape.renamed(value, &|sort, value| renamings.atom(sort, value).map(|_| Value::Bool(false)));
        let rest = hash((self.entity, without_atoms));
        self.rest = self.rest.wrapping_add(rest);

        shape.visit(value, rest, &mut |sort, value, role| {
            if let Some(atom) = renamings.atom(sort, value) {
                let roles = self.roles.entry(atom).or_default();
                *roles = roles.wrapping_add(role);
            }
        });
    }
}
