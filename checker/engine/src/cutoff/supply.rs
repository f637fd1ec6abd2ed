//! The values that a search tries for one class, apart from its constants.
//!
//! A search with samples, or with a pool that has run out, misses some worlds, and must not count as a proof.

use super::plan::{ComputedInputs, SearchPlan};
use super::value_class::ValueClass;
use selvedge_spec::interpret::Value;
use selvedge_spec::places::{PlaceId, ValuePlaces, number};
use selvedge_spec::values::different;

/// The maximum number of values of a computed input that a proof tries in full.
pub(super) const PROOF_RANGE: i128 = 128;

/// The same maximum for a search that only looks for violations.
const TRIAL_RANGE: i128 = 8;

pub(super) enum ValueSupply {
    /// No list is needed: the search takes examples, numbers between the constants, or all values of the type.
    Implicit,
    /// Values other than the constants, for a class that is only tested for equality.
    Pool {
        values: Vec<Value>,
        /// True if they are too few, although the type may have more.
        has_run_out: bool,
    },
    /// A few integers, for some inputs that are computed with and have too many values to try them all.
    Samples { inputs: Vec<PlaceId>, values: Vec<Value> },
}

impl ValueSupply {
    /// Makes a pool that has at least the `needed` number of values, if the type of the class allows.
    pub(super) fn pool_for(class: &ValueClass, places: &ValuePlaces<'_>, needed: usize) -> Self {
        let ty = &places.all[class.members[0]].ty;
        // The constants may be among the values that are made, so ask for more. Only the others are *symbolic*.
        let made = different(places.system, ty, class.constants.len() + needed);
        let values: Vec<_> = made.values.into_iter().filter(|value| class.is_symbolic(value)).collect();
        Self::Pool { has_run_out: made.has_run_out && values.len() < needed, values }
    }

    /// Chooses between all values and samples, for a class of integers that are computed with.
    pub(super) fn for_integers(class: &ValueClass, places: &ValuePlaces<'_>, plan: &SearchPlan) -> Self {
        let inputs = inputs_with_too_many_values(class, places, plan);
        if inputs.is_empty() { Self::Implicit } else { Self::Samples { inputs, values: choose_samples(class) } }
    }

    pub(super) fn pool(&self) -> &[Value] {
        if let Self::Pool { values, .. } = self { values } else { &[] }
    }

    pub(super) fn has_run_out(&self) -> bool {
        matches!(self, Self::Pool { has_run_out: true, .. })
    }

    pub(super) fn samples(&self) -> Option<&[Value]> {
        if let Self::Samples { values, .. } = self { Some(values) } else { None }
    }

    pub(super) fn sampled_inputs(&self) -> &[PlaceId] {
        if let Self::Samples { inputs, .. } = self { inputs } else { &[] }
    }
}

fn inputs_with_too_many_values(class: &ValueClass, places: &ValuePlaces<'_>, plan: &SearchPlan) -> Vec<PlaceId> {
    // With a cutoff, the rows of the search are enough for any number of rows.
    let aims_at_proof = plan.has_cutoff() && plan.inputs == ComputedInputs::All;
    let max_values = if aims_at_proof { PROOF_RANGE } else { TRIAL_RANGE };
    let mut inputs = Vec::new();
    for &member in &class.members {
        let (low, high) = places.all[member].range;
        let is_input = places.commands.iter().any(|inputs| inputs.contains(member));
        if is_input && high - low + 1 > max_values {
            inputs.push(member);
        }
    }
    inputs
}

/// Lists small numbers, the constants with their neighbours, and the ends of the range. The small numbers come first,
/// so that counterexamples use them.
fn choose_samples(class: &ValueClass) -> Vec<Value> {
    let (least, greatest) = class.range;
    let mut numbers = vec![0, 1, -1, 2];
    for constant in class.constants.iter().filter_map(number) {
        numbers.extend_from_slice(&[constant, constant - 1, constant + 1]);
    }
    numbers.extend_from_slice(&[least, greatest]);

    let mut samples = Vec::new();
    for number in numbers {
        let value = class.sort.value(number.clamp(least, greatest));
        if !samples.contains(&value) {
            samples.push(value);
        }
    }
    samples
}
