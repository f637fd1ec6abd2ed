//! Divides the places of a system into classes.
//!
//! A search chooses and renames the values of each [class](ValueClass) independently.
//!
//! For example, `set { owner = input.user }` and the guard `self.owner == input.caller` put `owner`, `user` and
//! `caller` into one class. A search has a few rows of some entities, and `plan.rows` says how many of each.

use super::plan::SearchPlan;
use super::projections::ArrangementProjections;
use super::usage::PlaceUsage;
use super::value_class::ValueClass;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::Rule;
use selvedge_spec::places::{PerPlace, PlaceId, ValuePlaces};

/// The classes of one search.
pub(super) struct ValueClasses<'a> {
    pub(super) places: &'a ValuePlaces<'a>,
    /// For each place, the index of its class in `all`.
    pub(super) index: PerPlace<usize>,
    pub(super) all: Vec<ValueClass>,
    pub(super) projections: ArrangementProjections,
    /// As in the plan.
    pub(super) tests_code: bool,
}

impl<'a> ValueClasses<'a> {
    /// Finds the classes for a search of these rules, which starts in the `first` worlds.
    pub(super) fn new(places: &'a ValuePlaces<'a>, plan: &SearchPlan, rules: &[Rule], first: &[World]) -> Self {
        let mut usage = PlaceUsage::new(places, rules, plan);
        // The values of the first rows must stay as they are declared, and the search renames all values but constants.
        for world in first {
            for (entity, row) in world.all_rows() {
                // The places of an entity are consecutive, and begin with its key. `flatten` has a value for each.
                let first_place = places.key(entity);
                for (offset, value) in places.flatten(entity, row).iter().enumerate() {
                    usage.constants[first_place.plus(offset)].extend_from_slice(value.as_slice());
                }
            }
        }

        // `usage` has joined the places that meet, and names each class by its first place, the leader. So a class is
        // numbered before its other members are visited.
        let mut index: PerPlace<usize> = PerPlace::default();
        let mut members_by_class: Vec<Vec<PlaceId>> = Vec::new();
        for place in places.all.ids().iter() {
            let leader = usage.classes.leader(place);
            if leader == place {
                index.push(members_by_class.len());
                members_by_class.push(vec![place]);
            } else {
                index.push(index[leader]);
                members_by_class[index[leader]].push(place);
            }
        }

        let all: Vec<_> =
            members_by_class.into_iter().map(|members| ValueClass::new(places, members, &usage, plan)).collect();
        let projections = ArrangementProjections::new(&usage, &all, &index, plan.tests_code());
        Self { places, index, all, projections, tests_code: plan.tests_code() }
    }

    /// Returns the class of a place.
    pub(super) fn of(&self, place: PlaceId) -> &ValueClass {
        &self.all[self.index[place]]
    }

    /// Returns true if the search tries only samples of a place's class.
    pub(super) fn is_sampled(&self, place: PlaceId) -> bool {
        self.of(place).supply.samples().is_some()
    }

    /// Counts the inputs of which the search tries only samples.
    pub(super) fn sampled_input_count(&self) -> usize {
        self.all.iter().map(|class| class.supply.sampled_inputs().len()).sum()
    }

    /// Returns true for the places of the entities that have rows in a search, and of the commands on them.
    pub(super) fn takes_part(&self, plan: &SearchPlan, place: PlaceId) -> bool {
        self.entity_of(place).is_some_and(|entity| plan.rows[entity] > 0)
    }

    /// Returns the index of the entity that has a place in its rows, or in the inputs of one of its commands.
    fn entity_of(&self, place: PlaceId) -> Option<usize> {
        if let Some(entity) = self.places.entities.iter().position(|fields| fields.contains(place)) {
            return Some(entity);
        }
        let command = self.places.commands.iter().position(|inputs| inputs.contains(place))?;
        Some(self.places.system.commands[command].entity.0)
    }

    /// Returns true if a row of the search stores a computed integer with a wide range, such as a counter.
    pub(super) fn stores_far_counts(&self, plan: &SearchPlan) -> bool {
        let mut stored = self.places.entities.iter().flat_map(|places| places.iter());
        stored.any(|place| self.of(place).counts_far() && self.takes_part(plan, place))
    }
}
