//! The rows of a system, as far as its log has shown them: known, partly known, or unknown.
//!
//! A row is in at most one place: `world` or `parked` if its whole content is known, `partial` if it is one of some
//! possibilities, and `absent`. A key that is in none is absent too, unless its entity is *open*: then it is unknown.
//!
//! For example, with `--midway` every entity is open, so order 7 is unknown at first. A reply which says that it was
//! shipped makes it partial: its state is known, and its other fields are variables. A line that shows the whole row
//! puts it into `world`, and its deletion into `absent`.
//!
//! The true content of a row must stay among its possibilities. So the limits on memory only ever forget.
//!
//! *Parking* is a shortcut for systems in which no row depends on another. Their tracker calls [`Knowledge::focus`]
//! before each line, so that `world` has at most the row of that line, and all other known rows are in `parked`. A
//! parked row can be looked up with `row`, listed and counted. It must get the focus before it is changed, or read
//! through `world` or `possibilities`, which would take it for absent.

use super::index::{IndexPlans, Indexes};
use super::moves::{Moves, StateChange};
use super::symbolic::{Possibility, RowRef, Variables};
use selvedge_engine::__private::support::fast_map::Map;
use selvedge_spec::interpret::{Row, Value, World};
use selvedge_spec::ir::{EntityId, System};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

/// The greatest number of possible contents of a row. With more, the row is unknown.
const MAX_POSSIBILITIES: usize = 64;

/// The greatest number of keys of an entity that are remembered as absent where other keys are unknown.
const MAX_ABSENT: usize = 100_000;

#[derive(Clone)]
pub(crate) struct Knowledge<'a> {
    /// The rows whose whole content is known, apart from the [parked](Self::focus) ones.
    pub(crate) world: World,
    entities: Vec<EntityKnowledge>,
    pub(crate) indexes: Indexes<'a>,
    /// The number of times that rows have made each change of state, as far as both states were known.
    pub(crate) moves: Moves,
}

/// The indexes follow from the rows, and no later line depends on the moves.
impl PartialEq for Knowledge<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.world == other.world && self.entities == other.entities
    }
}

#[derive(Clone, Default, PartialEq, Eq)]
struct EntityKnowledge {
    /// True if a key that is listed nowhere is unknown. Otherwise it is absent.
    is_open: bool,
    absent: BTreeSet<Value>,
    /// Known rows that the current line cannot read. They are only looked up and counted.
    parked: Map<Value, Arc<Row>>,
    partial: BTreeMap<Value, Rc<[Possibility]>>,
    /// The `uid` with which a row was observed last: an identity that the log's source gives it until it is deleted.
    uids: BTreeMap<Value, Rc<str>>,
}

impl EntityKnowledge {
    /// Remembers that a row is absent, which only an open entity needs. A full list is dropped. Its rows then become
    /// unknown, which is safe: that makes no line unexplained.
    fn list_as_absent(&mut self, key: &Value) {
        if self.absent.len() == MAX_ABSENT {
            self.absent.clear();
        }
        if self.is_open {
            self.absent.insert(key.clone());
        }
    }

    /// `known` is the row with this key among those whose whole content is known.
    fn row<'r>(&'r self, key: &Value, known: Option<&'r Row>) -> RowRef<'r> {
        if let Some(row) = known {
            RowRef::Known(row)
        } else if let Some(row) = self.parked.get(key) {
            RowRef::Known(row)
        } else if let Some(possibilities) = self.partial.get(key) {
            seen_from_outside(possibilities)
        } else if self.is_open && !self.absent.contains(key) {
            RowRef::Unknown
        } else {
            RowRef::Absent
        }
    }
}

/// The new content of a row.
enum Content {
    Known(Row),
    Partial(Rc<[Possibility]>),
    Absent,
}

impl Content {
    fn row(&self) -> RowRef<'_> {
        match self {
            Self::Known(row) => RowRef::Known(row),
            Self::Partial(possibilities) => seen_from_outside(possibilities),
            Self::Absent => RowRef::Absent,
        }
    }
}

impl<'a> Knowledge<'a> {
    /// The knowledge before the first line.
    pub(crate) fn new(system: &System, plans: &'a IndexPlans<'a>, midway: bool) -> Self {
        let entities = (0..system.entities.len()).map(|index| EntityKnowledge {
            is_open: midway || has_first_rows(system, EntityId(index)),
            ..EntityKnowledge::default()
        });
        Self {
            world: World::empty(system),
            entities: entities.collect(),
            indexes: Indexes::new(plans),
            moves: Moves::new(),
        }
    }

    /// Moves this row into `world`, and parks the one that was there. In a long history, searching the ordered rows of
    /// `world` would take half of the time, whereas `parked` is a hash map.
    pub(crate) fn focus(&mut self, entity: EntityId, key: &Value) {
        // Only the row in focus is ever stored in `world`, so its first row is its only one.
        let last = self.world.shared_rows().next().map(|(last_entity, row)| (last_entity, Arc::clone(row)));
        if let Some((last_entity, row)) = last {
            if last_entity == entity && row.key == *key {
                return;
            }
            self.world.remove(last_entity, &row.key);
            self.entities[last_entity.0].parked.insert(row.key.clone(), row);
        }

        if let Some(row) = self.entities[entity.0].parked.remove(key) {
            self.world.put_shared(entity, row);
        }
    }

    /// Copies all that another explanation knows of a row. The copy does not count in `moves`.
    pub(crate) fn copy_row(&mut self, system: &System, from: &Self, entity: EntityId, key: &Value) {
        let moves = std::mem::take(&mut self.moves);
        match from.row(entity, key) {
            RowRef::Known(row) => self.put(entity, key, Some(row.clone())),
            RowRef::Absent => self.put(entity, key, None),
            // All three are rows of which some part is not known.
            RowRef::Unknown | RowRef::Symbolic(_) | RowRef::Foreign(_) => {
                self.replace(entity, key, Content::Partial(from.possibilities(system, entity, key)));
            }
        }
        self.set_uid(entity, key, from.uid(entity, key));
        self.moves = moves;
    }

    fn known_rows(&self, entity: EntityId) -> impl Iterator<Item = &Row> {
        self.world.rows(entity).chain(self.entities[entity.0].parked.values().map(Arc::as_ref))
    }

    /// Returns true if rows of the entity may exist that are listed nowhere.
    pub(crate) fn is_open(&self, entity: EntityId) -> bool {
        self.entities[entity.0].is_open
    }

    /// Returns true if every row of the entity is known.
    pub(crate) fn knows(&self, entity: EntityId) -> bool {
        !self.entities[entity.0].is_open && self.entities[entity.0].partial.is_empty()
    }

    pub(crate) fn knows_all(&self) -> bool {
        (0..self.entities.len()).all(|entity| self.knows(EntityId(entity)))
    }

    /// Returns true if the content of the row, or its absence, is known.
    pub(crate) fn knows_row(&self, entity: EntityId, key: &Value) -> bool {
        self.knows(entity) || matches!(self.row(entity, key), RowRef::Known(_) | RowRef::Absent)
    }

    pub(crate) fn row(&self, entity: EntityId, key: &Value) -> RowRef<'_> {
        self.entities[entity.0].row(key, self.world.row(entity, key))
    }

    /// Returns true if the row is known not to exist.
    pub(crate) fn is_absent(&self, entity: EntityId, key: &Value) -> bool {
        self.row(entity, key).is_absent()
    }

    /// Returns true if not even the state of the row, or its absence, is known.
    pub(crate) fn is_unknown(&self, entity: EntityId, key: &Value) -> bool {
        self.row(entity, key).is_unknown()
    }

    /// The rows of an entity. One unknown row stands for all that are listed nowhere.
    pub(crate) fn rows(&self, entity: EntityId) -> impl Iterator<Item = RowRef<'_>> {
        let of_entity = &self.entities[entity.0];
        let partial = of_entity.partial.values().map(|possibilities| seen_from_outside(possibilities));
        self.known_rows(entity).map(RowRef::Known).chain(partial).chain(of_entity.is_open.then_some(RowRef::Unknown))
    }

    /// The keys of the rows that are known or partly known.
    pub(crate) fn keys(&self, entity: EntityId) -> impl Iterator<Item = &Value> {
        self.known_rows(entity).map(|row| &row.key).chain(self.entities[entity.0].partial.keys())
    }

    /// The number of [`keys`](Self::keys).
    pub(crate) fn listed(&self, entity: EntityId) -> usize {
        let of_entity = &self.entities[entity.0];
        self.world.rows(entity).len() + of_entity.parked.len() + of_entity.partial.len()
    }

    pub(crate) fn size(&self) -> usize {
        (0..self.entities.len()).map(|entity| self.listed(EntityId(entity))).sum()
    }

    /// The possible contents of a row that is not parked.
    pub(crate) fn possibilities(&self, system: &System, entity: EntityId, key: &Value) -> Rc<[Possibility]> {
        match self.entities[entity.0].partial.get(key) {
            Some(possibilities) => Rc::clone(possibilities),
            None if self.knows_row(entity, key) => [Possibility::certain(self.world.row(entity, key))].into(),
            None => anything(system, entity, key),
        }
    }

    pub(crate) fn uid(&self, entity: EntityId, key: &Value) -> Option<&Rc<str>> {
        self.entities[entity.0].uids.get(key)
    }

    pub(crate) fn set_uid(&mut self, entity: EntityId, key: &Value, uid: Option<&Rc<str>>) {
        let uids = &mut self.entities[entity.0].uids;
        match uid {
            Some(uid) => uids.insert(key.clone(), Rc::clone(uid)),
            None => uids.remove(key),
        };
    }

    /// Records the whole content of a row, or its absence.
    pub(crate) fn put(&mut self, entity: EntityId, key: &Value, row: Option<Row>) {
        self.replace(entity, key, row.map_or(Content::Absent, Content::Known));
    }

    /// Records that the row is one of these. Each must be satisfiable.
    pub(crate) fn put_one_of(&mut self, system: &System, entity: EntityId, key: &Value, all: Vec<Possibility>) {
        let mut distinct = Vec::new();
        for possibility in all.into_iter().map(|possibility| possibility.normalised().bounded()) {
            if !distinct.contains(&possibility) {
                distinct.push(possibility);
            }
        }
        match &distinct[..] {
            [only] if only.row.is_none() || only.constant().is_some() => self.put(entity, key, only.constant()),
            all if all.is_empty() || all.len() > MAX_POSSIBILITIES => self.forget(system, entity, key),
            _ => self.replace(entity, key, Content::Partial(distinct.into())),
        }
    }

    pub(crate) fn forget(&mut self, system: &System, entity: EntityId, key: &Value) {
        self.replace(entity, key, Content::Partial(anything(system, entity, key)));
    }

    /// Makes every row unknown, as with `--midway`. The moves are only for the summary, and stay.
    pub(crate) fn forget_all(&mut self, system: &System, plans: &'a IndexPlans<'a>) {
        let midway = true;
        *self = Self { moves: std::mem::take(&mut self.moves), ..Self::new(system, plans, midway) };
    }

    /// Records that rows with unknown keys may have been created.
    pub(crate) fn open(&mut self, entity: EntityId) {
        let of_entity = &mut self.entities[entity.0];
        let was_fully_open = of_entity.is_open && of_entity.absent.is_empty();
        // Some key was taken to be absent so far, and a result that relied on that is now out of date.
        if !was_fully_open {
            self.indexes.change_all();
        }
        of_entity.is_open = true;
        of_entity.absent.clear();
    }

    /// Moves a row to the place for its new content. Every change of a single row ends here.
    fn replace(&mut self, entity: EntityId, key: &Value, content: Content) {
        self.note_change(entity, key, content.row());

        let of_entity = &mut self.entities[entity.0];
        match content {
            Content::Known(row) => {
                of_entity.partial.remove(key);
                of_entity.absent.remove(key);
                self.world.put(entity, row);
            }
            Content::Partial(possibilities) => {
                self.world.remove(entity, key);
                of_entity.absent.remove(key);
                of_entity.uids.remove(key);
                of_entity.partial.insert(key.clone(), possibilities);
            }
            Content::Absent => {
                self.world.remove(entity, key);
                of_entity.partial.remove(key);
                of_entity.uids.remove(key);
                of_entity.list_as_absent(key);
            }
        }
    }

    /// Updates the moves and the indexes for a row that still has its old content.
    fn note_change(&mut self, entity: EntityId, key: &Value, after: RowRef) {
        let before = self.entities[entity.0].row(key, self.world.row(entity, key));
        let is_known = !before.is_unknown() && !after.is_unknown();
        if is_known && before.state() != after.state() {
            *self.moves.entry(StateChange { entity, from: before.state(), to: after.state() }).or_default() += 1;
        }

        if !self.indexes.is_empty() {
            self.indexes.change(entity, key, before, after);
        }
    }
}

/// Returns true if rows of the entity exist although no command creates them. They exist from the start.
pub(crate) fn has_first_rows(system: &System, entity: EntityId) -> bool {
    // A state has facts only if some row can be in it.
    let has_possible_state = || system.entity(entity).facts.iter().any(Option::is_some);
    !system.creates_rows(entity) && has_possible_state()
}

/// The possibilities of an unknown row.
pub(crate) fn anything(system: &System, entity: EntityId, key: &Value) -> Rc<[Possibility]> {
    let all = Variables::new(system).any_row(system.entity(entity), &key.into());
    all.into_iter().map(Possibility::normalised).collect()
}

/// The row as other rows read it: the constants of its only possibility, or nothing if it has several.
fn seen_from_outside(possibilities: &[Possibility]) -> RowRef<'_> {
    if let [only] = possibilities { only.row().foreign() } else { RowRef::Unknown }
}
