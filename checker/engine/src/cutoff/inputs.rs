//! The few inputs that stand for all inputs of a command.
//!
//! The inputs must reach every arrangement that a real input reaches, unless the [class](super::value_class) records
//! that it lacks some values.
//!
//! For example, a class has the constant 0, and a row stores 40. If the class is ordered, an input has five choices: 0,
//! 40, and one number each below 0, between the two, and above 40. If it is equated, there are three: 0, 40, and any
//! other value. If it is exact, each value of the type is a choice, or else each sample. If it is only copied, one
//! example is enough.

use super::classes::ValueClasses;
use super::gaps::MAX_ORDERED;
use super::projections::PassivePlaces;
use super::supply::ValueSupply;
use super::usage::ValueUse;
use super::value_class::insert_sorted;
use crate::support::fast_map::Set;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::CommandId;
use selvedge_spec::places::{FlatValues, PRESENT, PlaceId, PlaceRange, is_within};

/// The maximum number of inputs that the search tries for one command in one arrangement.
const MAX_INPUTS: usize = 50_000;

/// The values that are already chosen for the first places of a command.
#[derive(Clone, Copy)]
struct EarlierValues<'v> {
    /// The place of `values[0]`. Each further value belongs to the next place.
    first: PlaceId,
    values: &'v [Option<Value>],
}

impl ValueClasses<'_> {
    /// Lists an input for each way in which a command's values can relate to each other, to the `stored` symbolic values
    /// of each class and to the constants; `None` if there are too many.
    pub(super) fn inputs(&self, command: CommandId, stored: &[Vec<Value>]) -> Option<Vec<FlatValues>> {
        let places = self.places.commands[command.0];
        let mut inputs = self.inputs_of_projection(places, &[], stored)?;

        // An input that gives each passive place its first choice is listed already.
        let has_input = |projection: &&PassivePlaces| projection.iter().any(|place| places.contains(*place));
        for projection in self.projections.all.iter().filter(has_input) {
            let listed: Set<_> = inputs.iter().collect();
            let mut further = self.inputs_of_projection(places, projection, stored)?;
            further.retain(|input| !listed.contains(input));
            inputs.append(&mut further);
            if inputs.len() > MAX_INPUTS {
                return None;
            }
        }

        if self.tests_code {
            let twins: Vec<_> = inputs.iter().filter_map(|input| self.without_unread(places, input)).collect();
            inputs.extend(twins);
        }
        Some(inputs)
    }

    /// Combines the choices for the places that a projection shows. Each other place gets only its first choice.
    fn inputs_of_projection(
        &self,
        places: PlaceRange,
        projection: &[PlaceId],
        stored: &[Vec<Value>],
    ) -> Option<Vec<FlatValues>> {
        // Each pass extends every partial input by each choice for one more place.
        let mut inputs: Vec<FlatValues> = vec![Vec::new()];
        for place in places.iter() {
            let class = self.of(place);
            let has_too_many_orders = class.usage == ValueUse::Ordered && class.inputs_per_command > MAX_ORDERED;
            if has_too_many_orders {
                return None;
            }

            let count = if self.projections.shows(projection, place) { usize::MAX } else { 1 };
            for partial in &std::mem::take(&mut inputs) {
                let earlier = EarlierValues { first: places.start, values: partial };
                for value in self.choices(place, earlier, &stored[self.index[place]]).into_iter().take(count) {
                    inputs.push([partial.as_slice(), &[value]].concat());
                }
                if inputs.len() > MAX_INPUTS {
                    return None;
                }
            }
        }
        Some(inputs)
    }

    /// Returns a twin of an input without the optional values that nothing reads; `None` if the input has none.
    /// [`Self::choices`] does not try their absence, but generated code must copy that too.
    fn without_unread(&self, places: PlaceRange, input: &FlatValues) -> Option<FlatValues> {
        let mut twin = input.clone();
        for (place, value) in places.iter().zip(&mut twin) {
            if self.places.all[place].optional && self.of(place).is_unread {
                *value = None;
            }
        }
        if twin == *input { None } else { Some(twin) }
    }

    /// Lists the values to try at a place, given the `earlier` values of the command and the `stored` ones of its
    /// class.
    ///
    /// Any real input equals a constant, a stored value or an earlier input, or lies in a gap between them. One choice
    /// for each of these cases therefore reaches every arrangement that some input reaches.
    fn choices(&self, at: PlaceId, earlier: EarlierValues<'_>, stored: &[Value]) -> FlatValues {
        let place = &self.places.all[at];
        let class = self.of(at);
        // The fields of an absent record are absent too.
        if place.parent.is_some_and(|record| earlier.values[record.offset_from(earlier.first)] != Some(PRESENT)) {
            return vec![None];
        }

        let values = match class.usage {
            ValueUse::Copied => vec![self.places.example(at, at.seed())],
            ValueUse::Equated => {
                let mut values = self.values_to_equal(at, earlier, stored);
                // One value that is not in use stands for any other.
                let unused = class.supply.pool().iter().find(|value| !values.contains(value));
                values.extend(unused.cloned());
                values
            }
            ValueUse::Ordered => {
                let mut values = self.values_to_equal(at, earlier, stored);
                class.add_midpoints(&mut values);
                values
            }
            ValueUse::Exact => match &class.supply {
                // Only the places with too many values are sampled. Any other gets each value of its type.
                ValueSupply::Samples { inputs: sampled, values } if sampled.contains(&at) => values.clone(),
                _ => (place.range.0..=place.range.1).map(|number| class.sort.value(number)).collect(),
            },
        };

        let mut choices = Vec::new();
        for value in values {
            if is_within(&value, place.range) {
                choices.push(Some(value));
            }
        }
        if place.optional && !class.is_unread {
            choices.push(None);
        }
        choices
    }

    /// Lists the constants, the stored values and the earlier inputs of the class of a place, sorted.
    fn values_to_equal(&self, at: PlaceId, earlier: EarlierValues<'_>, stored: &[Value]) -> Vec<Value> {
        let mut values = self.of(at).constants.clone();
        stored.iter().for_each(|value| insert_sorted(&mut values, value.clone()));
        for (offset, value) in earlier.values.iter().enumerate() {
            let is_of_same_class = self.index[earlier.first.plus(offset)] == self.index[at];
            if is_of_same_class && let Some(value) = value {
                insert_sorted(&mut values, value.clone());
            }
        }
        values
    }
}
