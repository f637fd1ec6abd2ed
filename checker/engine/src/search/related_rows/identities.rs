//! The identities of a bound, the contents found for each, and worlds packed into bits.
//!
//! An *identity* is an entity with a key, such as `Seat[1]`. Its *content* in a world is its row, if there is one, and
//! the commands in flight to it.
//!
//! Contents are numbered in the order of their discovery, and a packed world holds one such number for each identity.
//! An identity whose numbers need another bit gets the lowest unused one. So its bits are not adjacent, and all worlds
//! that were packed before keep their meaning.
//!
//! For example, a search finds a first row for `a`, then one for `b`, and then a second one for `a`. The bits 0 and 2
//! then belong to `a`, and the bit 1 to `b`. The world in which `a` has the content 2 and `b` the content 1 is `0b110`.

use crate::memory::list_elements;
use crate::search::related_rows::bits::Bits;
use crate::search::related_rows::symmetry::SymmetryMode;
use crate::state_graph::InFlightCommand;
use crate::support::fast_map::Map;
use crate::task::Task;
use selvedge_spec::interpret::{Input, Row, Value, World};
use selvedge_spec::ir::{CommandId, Effect, EntityId, Lookup, Root, Step, System, Target};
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

/// The largest number of identities. Each command has a term that may read all of them.
const MAX_IDENTITIES: usize = 512;

/// The reason why the search cannot go on.
#[derive(Debug)]
pub(super) enum Unfit {
    /// A step created rows whose identities the search does not know. It can start again with them.
    NewIdentities(Vec<RowKey>),
    /// The system breaks an assumption of the search, or has too many identities. The engine then searches without a
    /// cache.
    System,
    /// The search has to start again with another use of symmetry reduction.
    Symmetry(SymmetryMode),
}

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
    numbers: Map<Content, u32>,
}

/// A set of contents of any identities. If a bound has more than 256 contents, several share a bit. Some repeated tests
/// of the code under check are then skipped, but no cached answer depends on these sets.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ContentSet([u64; 4]);

impl ContentSet {
    pub(super) const ALL: Self = Self([u64::MAX; 4]);

    /// Creates the set of one content, given its position among the contents of all identities.
    fn single(position: usize) -> Self {
        let mut words = [0; 4];
        words[position / 64 % 4] = 1 << (position % 64);
        Self(words)
    }

    #[inline]
    pub(super) fn is_subset(&self, other: &Self) -> bool {
        let missing = |word: usize| self.0[word] & !other.0[word];
        missing(0) | missing(1) | missing(2) | missing(3) == 0
    }

    pub(super) fn add(&mut self, other: &Self) {
        self.0.iter_mut().zip(&other.0).for_each(|(word, added)| *word |= added);
    }

    pub(super) fn retain(&mut self, other: &Self) {
        self.0.iter_mut().zip(&other.0).for_each(|(word, kept)| *word &= kept);
    }
}

/// A world with the content number of each identity.
#[derive(Clone, Debug)]
pub(super) struct Unpacked {
    words: Vec<u64>,
    contents: Vec<u32>,
}

impl Unpacked {
    pub(super) fn packed(&self) -> Packed {
        Packed::from_words(&self.words)
    }

    /// Returns the content number of each identity.
    pub(super) fn contents(&self) -> &[u32] {
        &self.contents
    }

    #[inline]
    pub(super) fn content(&self, identity: Identity) -> u32 {
        self.contents[usize::from(identity)]
    }
}

/// The meaning of one bit of a packed world.
#[derive(Clone, Copy, Debug)]
struct PackedBit {
    owner: Identity,
    /// The bit of the owner's content number that it stores.
    mask: u32,
}

/// The identities of a bound, and the contents found for each.
#[derive(Debug)]
pub(super) struct Identities {
    keys: Vec<RowKey>,
    contents: Vec<Contents>,
    /// The bits of a packed world, lowest first.
    bits: Vec<PackedBit>,
    content_count: usize,
    /// The number of elements in the lists of all contents.
    pub(super) element_count: usize,
}

impl Identities {
    /// Numbers these identities.
    pub(super) fn new(keys: &BTreeSet<RowKey>) -> Result<Self, Unfit> {
        if keys.len() > MAX_IDENTITIES {
            return Err(Unfit::System);
        }
        let contents = keys.iter().map(|_| Contents::default()).collect();
        let mut identities = Self {
            keys: keys.iter().cloned().collect(),
            contents,
            bits: Vec::new(),
            content_count: 0,
            element_count: 0,
        };
        for identity in identities.all() {
            identities.number(identity, Content::default())?;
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
    pub(super) fn row(&self, identity: Identity, content: u32) -> Option<&Row> {
        self.contents[usize::from(identity)].all[content as usize].row.as_deref()
    }

    /// Returns true if a world has a row outside a set of identities.
    #[inline]
    pub(super) fn has_row_outside(&self, world: &Unpacked, set: &IdentitySet) -> bool {
        let mut identity = 0;
        while let Some(contents) = self.contents.get(identity) {
            if contents.all[world.contents[identity] as usize].row.is_some() && !set.contains(identity) {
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
        bits.positions().map(|position| self.bits[position].owner)
    }

    /// Returns the number of words that a packed world needs so far.
    pub(super) fn width(&self) -> usize {
        self.bits.len().div_ceil(64).max(1)
    }

    /// Changes `world` into another world. The cost depends on the number of bits in which they differ.
    #[inline]
    pub(super) fn unpack_into(&self, words: &[u64], world: &mut Unpacked) {
        if world.words.len() < words.len() {
            world.words.resize(words.len(), 0);
        }
        for (index, known) in world.words.iter_mut().enumerate() {
            let word = words.get(index).copied().unwrap_or(0);
            let mut changed = word ^ std::mem::replace(known, word);
            while changed != 0 {
                let PackedBit { owner, mask } = self.bits[index * 64 + changed.trailing_zeros() as usize];
                world.contents[usize::from(owner)] ^= mask;
                changed &= changed - 1; // Clears the lowest bit.
            }
        }
    }

    pub(super) fn unpack(&self, words: &[u64]) -> Unpacked {
        let mut world = Unpacked { words: Vec::new(), contents: vec![0; self.keys.len()] };
        self.unpack_into(words, &mut world);
        world
    }

    /// Packs the content number of each identity into at least [`Identities::width`] words.
    pub(super) fn pack_into(&self, numbers: &[u32], words: &mut [u64]) {
        words.fill(0);
        for (word, bits) in words.iter_mut().zip(self.bits.chunks(64)) {
            let is_set = |bit: &PackedBit| numbers[usize::from(bit.owner)] & bit.mask != 0;
            *word = bits.iter().rev().fold(0, |word, bit| word << 1 | u64::from(is_set(bit)));
        }
    }

    /// Returns the world with this content number for each identity.
    pub(super) fn with_contents(&self, numbers: &[u32]) -> Unpacked {
        let mut words = vec![0; self.width()];
        self.pack_into(numbers, &mut words);
        Unpacked { words, contents: numbers.to_vec() }
    }

    /// Returns the content with this number.
    pub(super) fn content(&self, identity: Identity, number: u32) -> &Content {
        &self.contents[usize::from(identity)].all[number as usize]
    }

    fn contents_in<'s>(&'s self, world: &'s Unpacked) -> impl Iterator<Item = &'s Content> {
        self.contents.iter().zip(&world.contents).map(|(contents, number)| &contents.all[*number as usize])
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

        let numbers = self.all().zip(contents).map(|(identity, content)| self.number(identity, content));
        let numbers: Vec<u32> = numbers.collect::<Result<_, _>>()?;
        let mut words = vec![0; self.width()];
        self.pack_into(&numbers, &mut words);
        Ok(Packed::from_words(&words))
    }

    /// Returns the number of a content, and adds the content if it is new.
    pub(super) fn number(&mut self, identity: Identity, content: Content) -> Result<u32, Unfit> {
        let contents = &mut self.contents[usize::from(identity)];
        if let Some(number) = contents.numbers.get(&content) {
            return Ok(*number);
        }
        let number = u32::try_from(contents.all.len()).map_err(|_| Unfit::System)?;
        // A power of two is the first number that needs another bit.
        if number.is_power_of_two() {
            self.bits.push(PackedBit { owner: identity, mask: number });
        }
        contents.sets.push(ContentSet::single(self.content_count));
        self.content_count += 1;
        self.element_count += content.row.as_deref().map_or(0, list_elements);
        contents.all.push(content.clone());
        contents.numbers.insert(content, number);
        Ok(number)
    }
}

/// Returns the rows that the commands of a task name in their inputs and may create.
pub(super) fn named_rows(task: &Task) -> BTreeSet<RowKey> {
    let mut keys = BTreeSet::new();
    for (id, input) in &*task.commands {
        let command = task.system.command(*id);
        let mut add = |entity, index: usize| keys.extend(input.0[index].clone().map(|key| (entity, key)));
        add(command.entity, command.key_input);
        for change in command.outcomes.iter().flat_map(|outcome| &outcome.also) {
            if let (Effect::Create | Effect::CreateIn(_), Target::One(Lookup { entity, key })) =
                (&change.effect, &change.target)
                && let (Root::Input, [Step::Input(index)]) = (&key.root, key.steps.as_slice())
            {
                add(*entity, *index);
            }
        }
    }
    keys
}
