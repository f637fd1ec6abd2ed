//! The identities of a bound, and the contents found for each.
//!
//! Contents are numbered in the order of their discovery, and a packed world holds one such number for each identity.
//! The [`BitLayout`] says which bits hold it.

use crate::memory::list_elements;
use crate::search::related_rows::bits::Bits;
use crate::search::related_rows::content_set::ContentSet;
use crate::search::related_rows::layout::{BitLayout, Unpacked};
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::InFlightCommand;
use crate::support::fast_map::Map;
use crate::task::Task;
use selvedge_spec::interpret::{Input, Row, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, System};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The entity and the key of a row.
pub(super) type RowKey = (EntityId, Value);

/// A packed world. The world without rows has no bits.
pub(super) type Packed = Bits;

/// The index of an identity. Identities are sorted by entity and key.
pub(super) type Identity = u16;

/// A set of identities, with one bit for each.
pub(super) type IdentitySet = Bits;

/// The index of a content among those of its identity.
pub(super) type ContentNumber = u32;

/// The largest number of identities. The search derives a formula for each command, which may read all of them.
const MAX_IDENTITIES: usize = 512;

/// The part of a world that belongs to one identity.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Content {
    pub(super) row: Option<Arc<Row>>,
    pub(super) in_flight: Vec<InFlightCommand>,
}

/// The contents of one identity. The empty content has the number 0.
#[derive(Debug, Default)]
struct Contents {
    all: Vec<Content>,
    /// For each content, the set of it alone.
    sets: Vec<ContentSet>,
    numbers: Map<Content, ContentNumber>,
}

/// The identities of a bound, and the contents found for each.
#[derive(Debug)]
pub(super) struct Identities {
    keys: Vec<RowKey>,
    contents: Vec<Contents>,
    layout: BitLayout,
    content_count: usize,
    /// The number of elements in the lists of all contents.
    pub(super) element_count: usize,
}

impl Identities {
    /// Numbers these identities. If there are too many, the system is unfit for this search, and another takes over.
    pub(super) fn new(keys: &BTreeSet<RowKey>) -> Result<Self, Unfit> {
        if keys.len() > MAX_IDENTITIES {
            return Err(Unfit::System);
        }
        let contents = keys.iter().map(|_| Contents::default()).collect();
        let mut identities = Self {
            keys: keys.iter().cloned().collect(),
            contents,
            layout: BitLayout::default(),
            content_count: 0,
            element_count: 0,
        };
        for identity in identities.all() {
            identities.intern(identity, Content::default())?;
        }
        Ok(identities)
    }

    /// Iterates over all identities.
    pub(super) fn all(&self) -> impl Iterator<Item = Identity> + use<> {
        (0..).take(self.keys.len())
    }

    /// Returns the identities of an entity, in the order of their keys.
    pub(super) fn of_entity(&self, entity: EntityId) -> Vec<Identity> {
        self.all().filter(|identity| self.entity(*identity) == entity).collect()
    }

    pub(super) fn key(&self, identity: Identity) -> &RowKey {
        &self.keys[usize::from(identity)]
    }

    pub(super) fn entity(&self, identity: Identity) -> EntityId {
        self.key(identity).0
    }

    pub(super) fn key_value(&self, identity: Identity) -> &Value {
        &self.key(identity).1
    }

    pub(super) fn find(&self, entity: EntityId, key: &Value) -> Option<Identity> {
        let index = self.keys.binary_search_by(|known| (known.0, &known.1).cmp(&(entity, key))).ok()?;
        Identity::try_from(index).ok()
    }

    /// Returns the identity that a command addresses; `None` if the bound gives the key no value.
    pub(super) fn addressed(&self, system: &System, sent: &(CommandId, Input)) -> Option<Identity> {
        let (id, input) = sent;
        let command = system.command(*id);
        self.find(command.entity, input.0[command.key_input].as_ref()?)
    }

    /// Returns the number of contents found for all identities together.
    pub(super) fn content_count(&self) -> usize {
        self.content_count
    }

    /// Returns the number of contents found for an identity.
    pub(super) fn contents_of(&self, identity: Identity) -> usize {
        self.contents[usize::from(identity)].all.len()
    }

    /// Returns the row of the content with this number.
    pub(super) fn row(&self, identity: Identity, content: ContentNumber) -> Option<&Row> {
        self.contents[usize::from(identity)].all[content as usize].row.as_deref()
    }

    /// Returns true if a world has a row outside a set of identities.
    #[inline]
    pub(super) fn has_row_outside(&self, world: &Unpacked, set: &IdentitySet) -> bool {
        let mut identity = 0;
        while let Some(contents) = self.contents.get(identity) {
            let number = world.contents()[identity];
            if contents.all[number as usize].row.is_some() && !set.contains(identity) {
                return true;
            }
            identity += 1;
        }
        false
    }

    /// Returns the contents of a world as a set.
    #[inline]
    pub(super) fn content_set(&self, world: &Unpacked) -> ContentSet {
        let mut set = ContentSet::default();
        for (contents, number) in self.contents.iter().zip(world.contents()) {
            set.add(&contents.sets[*number as usize]);
        }
        set
    }

    /// Returns the identities that own these bits of a packed world.
    pub(super) fn owners(&self, bits: &Packed) -> impl Iterator<Item = Identity> {
        bits.positions().map(|position| self.layout.owner(position))
    }

    /// Returns the number of words that a packed world needs so far.
    pub(super) fn width(&self) -> usize {
        self.layout.width()
    }

    /// Changes `world` into another world. The cost depends on the number of bits in which they differ.
    #[inline]
    pub(super) fn unpack_into(&self, words: &[u64], world: &mut Unpacked) {
        self.layout.unpack_into(words, world);
    }

    pub(super) fn unpack(&self, words: &[u64]) -> Unpacked {
        let mut world = Unpacked::empty(self.keys.len());
        self.unpack_into(words, &mut world);
        world
    }

    /// Packs the content number of each identity into at least [`Identities::width`] words.
    pub(super) fn pack_into(&self, numbers: &[ContentNumber], words: &mut [u64]) {
        self.layout.pack_into(numbers, words);
    }

    /// Returns the world with this content number for each identity.
    pub(super) fn with_contents(&self, numbers: &[ContentNumber]) -> Unpacked {
        self.layout.with_contents(numbers)
    }

    /// Returns the content with this number.
    pub(super) fn content(&self, identity: Identity, number: ContentNumber) -> &Content {
        &self.contents[usize::from(identity)].all[number as usize]
    }

    fn contents_in<'s>(&'s self, world: &'s Unpacked) -> impl Iterator<Item = &'s Content> {
        self.contents.iter().zip(world.contents()).map(|(contents, number)| &contents.all[*number as usize])
    }

    /// Iterates over the rows of a world.
    pub(super) fn rows_in<'s>(&'s self, world: &'s Unpacked) -> impl Iterator<Item = (EntityId, &'s Arc<Row>)> {
        let contents = self.keys.iter().zip(self.contents_in(world));
        contents.filter_map(|((entity, _), content)| Some((*entity, content.row.as_ref()?)))
    }

    /// Builds the rows of a world for the interpreter.
    pub(super) fn rows(&self, system: &System, world: &Unpacked) -> World {
        let mut rows = World::empty(system);
        self.rows_in(world).for_each(|(entity, row)| rows.put_shared(entity, Arc::clone(row)));
        rows
    }

    /// Returns the commands in flight of a world, sorted.
    pub(super) fn in_flight(&self, world: &Unpacked) -> Vec<InFlightCommand> {
        let mut in_flight: Vec<_> = self.contents_in(world).flat_map(|content| &content.in_flight).cloned().collect();
        in_flight.sort();
        in_flight
    }

    /// Packs a world, and numbers its new contents.
    pub(super) fn pack(&mut self, task: &Task, rows: &World, in_flight: &[InFlightCommand]) -> Result<Packed, Unfit> {
        let contents = self.divide(task, rows, in_flight)?;
        let numbers = self.all().zip(contents).map(|(identity, content)| self.intern(identity, content));
        let numbers: Vec<ContentNumber> = numbers.collect::<Result<_, _>>()?;

        let mut words = vec![0; self.width()];
        self.pack_into(&numbers, &mut words);
        Ok(Packed::from_words(&words))
    }

    /// Divides a world into the content of each identity.
    fn divide(&self, task: &Task, rows: &World, in_flight: &[InFlightCommand]) -> Result<Vec<Content>, Unfit> {
        let mut contents = vec![Content::default(); self.keys.len()];
        let mut unknown = Vec::new();
        for (entity, row) in rows.shared_rows() {
            match self.find(entity, &row.key) {
                Some(identity) => contents[usize::from(identity)].row = Some(Arc::clone(row)),
                None => unknown.push((entity, row.key.clone())),
            }
        }
        if !unknown.is_empty() {
            return Err(Unfit::NewIdentities(unknown));
        }

        for command in in_flight {
            let identity = self.addressed(&task.system, &task.commands[command.command as usize]);
            contents[usize::from(identity.ok_or(Unfit::System)?)].in_flight.push(command.clone());
        }
        Ok(contents)
    }

    /// Returns the number of a content, and adds the content if it is new.
    pub(super) fn intern(&mut self, identity: Identity, content: Content) -> Result<ContentNumber, Unfit> {
        let contents = &mut self.contents[usize::from(identity)];
        if let Some(number) = contents.numbers.get(&content) {
            return Ok(*number);
        }
        let number = ContentNumber::try_from(contents.all.len()).map_err(|_| Unfit::System)?;
        self.layout.make_room(identity, number);
        contents.sets.push(ContentSet::single(self.content_count));
        self.content_count += 1;
        self.element_count += content.row.as_deref().map_or(0, list_elements);
        contents.all.push(content.clone());
        contents.numbers.insert(content, number);
        Ok(number)
    }
}
