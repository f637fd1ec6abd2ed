//! Keeps the fields that no command observes from multiplying the arrangements.
//!
//! A form has 50 optional fields that no guard reads. Some rules read one or two of them, and the built-in rule
//! `facts_hold` tests each, such as that it is absent in the first state. Their combinations would be 2^50 arrangements.
//!
//! The *core* of an arrangement has the states, the keys, and all that commands and views observe. Any other class is
//! *passive*: commands only copy it. A *projection* is the core with the passive classes that one fact, or one
//! [claim](super::claims) of a rule, reads. Three things make it enough to continue from an arrangement only if one of
//! its projections is new:
//!
//! 1. The core of a world and of an input decides the outcome, and the next core.
//! 2. A projection of them decides the same projection of the next world, because values never leave their class.
//! 3. One projection decides the value of each claim and of each fact.
//!
//! So by induction on its path, each projection of a reachable world is reached, and after as few steps.
//!
//! By the first, a command that has no effect in one arrangement has none in any with that core. Only a declared rule
//! about steps could tell these steps apart, so a search without one takes them once for each core.
//!
//! The first two are known only of the interpreter. In a test of generated code, all classes that are read form the core.

use super::arrangement::FlatRow;
use super::usage::PlaceUsage;
use super::value_class::ValueClass;
use crate::support::fast_map::{Map, Set};
use selvedge_spec::places::{FlatValues, PerPlace, PlaceId, ValuePlaces};
use std::collections::BTreeSet;

/// The places that a projection adds to the core, in ascending order.
pub(super) type PassivePlaces = Vec<PlaceId>;

/// The division of the places of a search. One that nothing reads is in neither part.
pub(super) struct ArrangementProjections {
    is_core: PerPlace<bool>,
    pub(super) all: Vec<PassivePlaces>,
}

impl ArrangementProjections {
    /// Divides the `classes`. `index` has the position among them of the class of each place.
    pub(super) fn new(
        usage: &PlaceUsage<'_>,
        classes: &[ValueClass],
        index: &PerPlace<usize>,
        tests_code: bool,
    ) -> Self {
        let places = usage.places;
        let classes_of = |observed: &[PlaceId]| observed.iter().map(|place| index[*place]).collect::<Vec<_>>();
        // A field has a value only if its record has, so a class takes those of its records with it.
        let with_records = |mut pending: Vec<usize>| {
            let mut found = BTreeSet::new();
            while let Some(class) = pending.pop() {
                if found.insert(class) {
                    let records = classes[class].members.iter().filter_map(|member| places.all[*member].parent);
                    pending.extend(records.map(|record| index[record]));
                }
            }
            found
        };

        let read = || (0..classes.len()).filter(|class| !classes[*class].is_unread);
        // A value that does not fit into a member keeps a command from being sent, or from storing it.
        let whole = read().filter(|class| tests_code || classes[*class].has_narrower_member(places));
        let core = with_records(whole.chain(classes_of(&usage.observed)).collect());

        let of_rules = usage.observed_by_rules.iter().map(|observed| classes_of(observed));
        let mut all = BTreeSet::new();
        for own in of_rules.chain(read().map(|class| vec![class])).map(with_records) {
            let members: BTreeSet<_> = own.difference(&core).flat_map(|class| &classes[*class].members).collect();
            all.insert(members.into_iter().copied().collect::<PassivePlaces>());
        }
        all.remove(&PassivePlaces::new());
        Self { is_core: index.with_each(|place| core.contains(&index[place])), all: all.into_iter().collect() }
    }

    pub(super) fn is_core(&self, place: PlaceId) -> bool {
        self.is_core[place]
    }

    /// Returns true for the places of the core and of one projection.
    pub(super) fn shows(&self, projection: &[PlaceId], place: PlaceId) -> bool {
        self.is_core(place) || projection.binary_search(&place).is_ok()
    }
}

/// A core, numbered in the order of discovery.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct CoreId(usize);

/// The projections that a search has reached.
#[derive(Default)]
pub(super) struct KnownProjections {
    cores: Map<Vec<FlatRow>, CoreId>,
    /// A core, the index of a projection, and its further values.
    projections: Set<(CoreId, usize, FlatValues)>,
}

impl KnownProjections {
    /// Adds the projections of a representative with this core. Returns the ID of the core if any of them is new.
    pub(super) fn insert(
        &mut self,
        places: &ValuePlaces<'_>,
        projections: &ArrangementProjections,
        core: Vec<FlatRow>,
        rows: &[FlatRow],
    ) -> Option<CoreId> {
        let unused = CoreId(self.cores.len());
        let core = *self.cores.entry(core).or_insert(unused);
        let mut is_new = core == unused;
        for (index, projection) in projections.all.iter().enumerate() {
            let mut values = Vec::new();
            for row in rows {
                let fields = places.entities[row.entity.0];
                let stored = projection.iter().filter(|place| fields.contains(**place));
                values.extend(stored.map(|place| row.values[place.offset_from(fields.start)].clone()));
            }
            is_new |= !values.is_empty() && self.projections.insert((core, index, values));
        }
        is_new.then_some(core)
    }
}
