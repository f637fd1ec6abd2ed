//! Classes of places, and the inputs that stand for all values of a class.
//!
//! A *place* is a key, a field or an input. Places form one *class* if the declaration compares them or copies between
//! them. A class with which it computes is *exact*. An *arrangement* says how the stored values of each class compare.
//!
//! A class that is only tested for equality is *equated*, and one that is also tested for order is *ordered*. Their
//! values other than the constants are *symbolic*: the search may rename them. The constants of an ordered class divide
//! its range into *gaps*.
//!
//! For example, an ordered class has the constant 0, and a row stores 40. An input then has five choices: 0, 40, and
//! one number each below 0, between the two, and above 40. In an equated class it has three: 0, 40, and any other
//! value.
//!
//! The inputs must reach every arrangement that a real input reaches. An input for which they do not has to be listed
//! in `sampled`, or its class has to be marked with `has_run_out`, so that the search does not count as a proof.

use super::arrangement::FlatRow;
use super::plan::{ComputedInputs, SearchPlan};
use super::usage::{PlaceUsage, ValueUse};
use selvedge_spec::internal::places::{FlatValues, PRESENT, ValuePlaces, ValueSort, is_within, number};
use selvedge_spec::internal::places::{PerPlace, PlaceId, PlaceRange};
use selvedge_spec::internal::values::different;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{CommandId, EntityId, Rule};

/// The maximum number of inputs that the search tries for one command in one arrangement.
const MAX_INPUTS: usize = 50_000;

/// The maximum number of inputs of one command that can be ordered together. Eight values have 545,835 orders.
const MAX_ORDERED: usize = 7;

/// The widest range of a computed input that a proof tries in full.
const PROOF_RANGE: i128 = 128;

/// The widest such range in a search that only looks for violations.
const TRIAL_RANGE: i128 = 8;

/// The integers strictly between two constants, or between a constant and the end of a range.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct ValueGap {
    pub(super) low: i128,
    pub(super) high: i128,
}

impl ValueGap {
    /// Returns the distance between the ends, which is one more than the number of integers in the gap.
    pub(super) fn width(self) -> i128 {
        self.high - self.low
    }
}

/// Places between which the declaration compares or copies.
pub(super) struct ValueClass {
    pub(super) members: Vec<PlaceId>,
    pub(super) usage: ValueUse,
    pub(super) sort: ValueSort,
    /// The least and the greatest value of any member.
    range: (i128, i128),
    /// The constants, sorted.
    pub(super) constants: Vec<Value>,
    /// Enough values other than the constants; empty unless the class is equated.
    pub(super) pool: Vec<Value>,
    /// The values to try; empty unless the class is exact, and has an input with too many values.
    pub(super) samples: Vec<Value>,
    /// True if the pool of an equated class is too small, although its type may have more values.
    pub(super) has_run_out: bool,
    /// True if the values are only copied, and nothing tests whether they are present.
    pub(super) ignores_presence: bool,
    /// The maximum number of places that one command has in this class.
    pub(super) inputs_per_command: usize,
}

impl ValueClass {
    /// Creates a class without members, whose values nothing reads yet.
    fn empty(sort: ValueSort, range: (i128, i128)) -> Self {
        Self {
            members: Vec::new(),
            usage: ValueUse::Copied,
            sort,
            range,
            constants: Vec::new(),
            pool: Vec::new(),
            samples: Vec::new(),
            has_run_out: false,
            ignores_presence: true,
            inputs_per_command: 0,
        }
    }

    /// Returns true if only the relations of this value to others count.
    pub(super) fn is_symbolic(&self, value: &Value) -> bool {
        matches!(self.usage, ValueUse::Equated | ValueUse::Ordered) && self.constants.binary_search(value).is_err()
    }

    /// Returns true for computed numbers with more values than a proof tries of an input.
    pub(super) fn counts_far(&self) -> bool {
        self.usage == ValueUse::Exact && self.sort == ValueSort::Int && self.range.1 - self.range.0 > PROOF_RANGE
    }

    /// Returns the gap in which a symbolic value of an ordered class lies.
    pub(super) fn gap(&self, value: &Value) -> ValueGap {
        self.gap_before(&self.constants, self.constants.partition_point(|constant| constant < value))
    }

    /// Returns the gap below `points[index]`, or above the last point. The points are sorted.
    fn gap_before(&self, points: &[Value], index: usize) -> ValueGap {
        let (least, greatest) = self.range;
        let low = points[..index].last().and_then(number).unwrap_or(least - 1);
        let high = points.get(index).and_then(number).unwrap_or(greatest + 1);
        ValueGap { low, high }
    }

    /// Returns the distance between stored values that leaves room for all inputs, each of which halves a gap.
    pub(super) fn spacing(&self) -> i128 {
        1 << self.inputs_per_command.min(MAX_ORDERED)
    }

    /// Makes each integer of a gap a constant.
    pub(super) fn fill(&mut self, gap: ValueGap) {
        for number in gap.low + 1..gap.high {
            insert_sorted(&mut self.constants, self.sort.value(number));
        }
    }

    /// Counts the members among these places.
    pub(super) fn count_in(&self, places: PlaceRange) -> usize {
        self.members.iter().filter(|place| places.contains(**place)).count()
    }
}

/// Adds a value to a sorted list unless it is there.
pub(super) fn insert_sorted(values: &mut Vec<Value>, value: Value) {
    if let Err(index) = values.binary_search(&value) {
        values.insert(index, value);
    }
}

/// The classes of one search.
pub(super) struct ValueClasses<'a> {
    pub(super) places: &'a ValuePlaces<'a>,
    /// For each place, the index of its class.
    pub(super) index: PerPlace<usize>,
    pub(super) all: Vec<ValueClass>,
    /// The inputs of which the search tries only samples.
    pub(super) sampled: Vec<PlaceId>,
}

impl<'a> ValueClasses<'a> {
    pub(super) fn new(places: &'a ValuePlaces<'a>, plan: &SearchPlan, rules: &[Rule], first: &[World]) -> Self {
        let mut usage = PlaceUsage::new(places, rules, plan);
        // Renaming keeps constants. As constants, the values of first rows therefore stay what the bound says.
        for world in first {
            for (entity, row) in world.all_rows() {
                for (offset, value) in places.flatten(entity, row).iter().enumerate() {
                    usage.constants[places.key(entity).plus(offset)].extend_from_slice(value.as_slice());
                }
            }
        }

        // A leader is the first place of its class, so the class exists before its other members are visited.
        let mut classes = Self { places, index: PerPlace::default(), all: Vec::new(), sampled: Vec::new() };
        for at in places.all.ids().iter() {
            let place = &places.all[at];
            let leader = usage.leader(at);
            let index = if leader == at {
                classes.all.push(ValueClass::empty(place.sort, place.range));
                classes.all.len() - 1
            } else {
                classes.index[leader]
            };
            classes.index.push(index);
            let class = &mut classes.all[index];
            class.members.push(at);
            class.usage = class.usage.max(usage.uses[at]);
            class.range = (class.range.0.min(place.range.0), class.range.1.max(place.range.1));
            class.ignores_presence &= !usage.tests_presence[at];
            usage.constants[at].iter().for_each(|constant| insert_sorted(&mut class.constants, constant.clone()));
        }

        for index in 0..classes.all.len() {
            classes.settle_usage(index, plan.builtin);
            classes.choose_values(index, plan);
        }
        classes
    }

    pub(super) fn of(&self, place: PlaceId) -> &ValueClass {
        &self.all[self.index[place]]
    }

    /// Adds the distinctions that follow from types and from the built-in rules.
    fn settle_usage(&mut self, index: usize, builtin: bool) {
        let places = self.places;
        let class = &mut self.all[index];
        let mut examples = Vec::new();
        for &member in &class.members {
            insert_sorted(&mut examples, places.example(member, member.seed()));
            // A conversion joins different ranges. The ends of the narrower one then separate values like constants.
            let range = places.all[member].range;
            if range != class.range {
                class.usage = class.usage.max(ValueUse::Ordered);
                insert_sorted(&mut class.constants, class.sort.value(range.0));
                insert_sorted(&mut class.constants, class.sort.value(range.1));
            }
        }
        class.constants.retain(|constant| is_within(constant, class.range));

        // A copied place gets one example value. The built-in rules notice a copy from the wrong source only if each
        // source has a value of its own. Where the examples do not ensure that, the search varies the values.
        if builtin && (!class.constants.is_empty() || examples.len() < class.members.len()) {
            class.usage = class.usage.max(ValueUse::Equated);
        }
        // Booleans, variants and the mere presence of a record cannot be renamed.
        let is_finite = matches!(class.sort, ValueSort::Bool | ValueSort::Enum);
        if class.sort == ValueSort::Record || (is_finite && (builtin || class.usage != ValueUse::Copied)) {
            class.usage = ValueUse::Exact;
        }
        class.ignores_presence &= class.usage == ValueUse::Copied;
    }

    /// Gives a class enough values for the rows of a plan and for the inputs of one command.
    fn choose_values(&mut self, index: usize, plan: &SearchPlan) {
        let places = self.places;
        let class = &mut self.all[index];
        let mut stored = 0;
        for (entity, fields) in places.entities.iter().enumerate() {
            let rows = plan.rows[entity] + usize::from(plan.basis == Some(EntityId(entity)));
            stored += class.count_in(*fields) * rows;
        }
        for inputs in &places.commands {
            class.inputs_per_command = class.inputs_per_command.max(class.count_in(*inputs));
        }

        match class.usage {
            ValueUse::Equated => {
                let needed = stored + class.inputs_per_command;
                let supply = different(places.system, &places.all[class.members[0]].ty, class.constants.len() + needed);
                class.pool = supply.values.into_iter().filter(|value| class.is_symbolic(value)).collect();
                class.has_run_out = supply.has_run_out && class.pool.len() < needed;
            }
            // The search assumes room between any two values. Where a gap is too narrow for that, it tries each integer.
            ValueUse::Ordered => {
                let constants = class.constants.clone();
                for position in 0..=constants.len() {
                    let gap = class.gap_before(&constants, position);
                    if gap.width() < (stored as i128 + 1) * class.spacing() {
                        class.fill(gap);
                    }
                }
            }
            ValueUse::Exact if class.sort == ValueSort::Int => self.choose_samples(index, plan),
            ValueUse::Exact | ValueUse::Copied => {}
        }
    }

    /// Chooses samples if an input of a computed class has too many values. Small numbers come first, so that
    /// counterexamples use them.
    fn choose_samples(&mut self, index: usize, plan: &SearchPlan) {
        let places = self.places;
        let class = &mut self.all[index];
        let widest = if plan.has_cutoff && plan.inputs == ComputedInputs::All { PROOF_RANGE } else { TRIAL_RANGE };
        let sampled_before = self.sampled.len();
        for &member in &class.members {
            let (low, high) = places.all[member].range;
            if high - low >= widest && places.commands.iter().any(|inputs| inputs.contains(member)) {
                self.sampled.push(member);
            }
        }
        if self.sampled.len() == sampled_before {
            return;
        }

        let (least, greatest) = class.range;
        let mut samples = vec![0, 1, -1, 2];
        for constant in class.constants.iter().filter_map(number) {
            samples.extend_from_slice(&[constant, constant - 1, constant + 1]);
        }
        samples.extend_from_slice(&[least, greatest]);
        for sample in samples {
            let value = class.sort.value(sample.clamp(least, greatest));
            if !class.samples.contains(&value) {
                class.samples.push(value);
            }
        }
    }

    /// Returns true if the search tries only samples of a place's class.
    pub(super) fn is_sampled(&self, place: PlaceId) -> bool {
        !self.of(place).samples.is_empty()
    }

    /// Lists an input for each way in which a command's values can relate to each other, to the stored values and to
    /// the constants; `None` if there are too many.
    pub(super) fn inputs(&self, command: CommandId, rows: &[FlatRow]) -> Option<Vec<FlatValues>> {
        let places = self.places.commands[command.0];
        let stored = self.symbolic_values(rows);

        // Each round extends every partial input by each choice for one more place.
        let mut inputs: Vec<FlatValues> = vec![Vec::new()];
        for place in places.iter() {
            if self.of(place).usage == ValueUse::Ordered && self.of(place).inputs_per_command > MAX_ORDERED {
                return None;
            }
            for earlier in &std::mem::take(&mut inputs) {
                for value in self.choices(place, places.start, earlier, &stored[self.index[place]]) {
                    inputs.push([earlier.as_slice(), &[value]].concat());
                }
                if inputs.len() > MAX_INPUTS {
                    return None;
                }
            }
        }

        // `choices` leaves out an absence that is only copied. So each input gets a twin that lacks all such values.
        for index in 0..inputs.len() {
            let mut sparse = inputs[index].clone();
            for place in places.iter() {
                if self.places.all[place].optional && self.of(place).ignores_presence {
                    sparse[place.offset_from(places.start)] = None;
                }
            }
            if sparse != inputs[index] {
                inputs.push(sparse);
            }
        }

        Some(inputs)
    }

    /// Lists the values to try at a place, given the `earlier` values of the same command, which begin at `first`.
    ///
    /// Any real input equals a constant, a stored value or an earlier input, or lies in a gap between them. One choice
    /// for each of these cases therefore reaches every arrangement that some input reaches.
    fn choices(&self, at: PlaceId, first: PlaceId, earlier: &[Option<Value>], stored: &[Value]) -> FlatValues {
        let place = &self.places.all[at];
        let class = self.of(at);
        // The fields of an absent record are absent too.
        if place.parent.is_some_and(|record| earlier[record.offset_from(first)] != Some(PRESENT)) {
            return vec![None];
        }

        // First collect the values that this one can equal. The use of the class then adds to them, or replaces them.
        let mut values = class.constants.clone();
        stored.iter().for_each(|value| insert_sorted(&mut values, value.clone()));
        for (offset, value) in earlier.iter().enumerate() {
            if let Some(value) = value
                && self.index[first.plus(offset)] == self.index[at]
            {
                insert_sorted(&mut values, value.clone());
            }
        }

        match class.usage {
            ValueUse::Copied => values = vec![self.places.example(at, at.seed())],
            ValueUse::Equated => values.extend(class.pool.iter().find(|value| !values.contains(value)).cloned()),
            ValueUse::Ordered => {
                let known = values.len();
                for index in (0..=known).rev() {
                    let gap = class.gap_before(&values[..known], index);
                    if gap.width() > 1 {
                        values.push(class.sort.value(gap.low + gap.width() / 2));
                    }
                }
            }
            ValueUse::Exact if self.sampled.contains(&at) => values.clone_from(&class.samples),
            ValueUse::Exact => {
                values = (place.range.0..=place.range.1).map(|number| class.sort.value(number)).collect();
            }
        }

        let mut choices = Vec::new();
        for value in values {
            if is_within(&value, place.range) {
                choices.push(Some(value));
            }
        }
        if place.optional && !class.ignores_presence {
            choices.push(None);
        }
        choices
    }
}
