//! One class of places, and the values with which a search represents all of its values.
//!
//! The [use](ValueUse) of a class is the most demanding operation on any member. `supply.rs` has the pools and the
//! samples, and `gaps.rs` the room between constants.

use super::plan::SearchPlan;
use super::supply::{PROOF_RANGE, ValueSupply};
use super::usage::{PlaceUsage, ValueUse};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::{PlaceId, PlaceRange, ValuePlaces, ValueSort, is_within};

/// Places between which the declaration compares or copies.
pub(super) struct ValueClass {
    pub(super) members: Vec<PlaceId>,
    pub(super) usage: ValueUse,
    pub(super) sort: ValueSort,
    /// The least and the greatest value of any member.
    pub(super) range: (i128, i128),
    /// The constants, sorted.
    pub(super) constants: Vec<Value>,
    pub(super) supply: ValueSupply,
    /// True if the values are only copied, and nothing even tests whether they are present.
    pub(super) is_unread: bool,
    /// The maximum number of places that one command has in this class.
    pub(super) inputs_per_command: usize,
}

impl ValueClass {
    /// Creates the class of some places, with enough values for the search of a plan. `members` must not be empty.
    pub(super) fn new(
        places: &ValuePlaces<'_>,
        members: Vec<PlaceId>,
        usage: &PlaceUsage<'_>,
        plan: &SearchPlan,
    ) -> Self {
        let first = &places.all[members[0]];
        let mut class = Self {
            members,
            usage: ValueUse::Copied,
            sort: first.sort,
            range: first.range,
            constants: Vec::new(),
            supply: ValueSupply::Implicit,
            is_unread: false,
            inputs_per_command: 0,
        };
        for &member in &class.members {
            let (low, high) = places.all[member].range;
            class.range = (class.range.0.min(low), class.range.1.max(high));
            class.usage = class.usage.max(usage.uses[member]);
            usage.constants[member].iter().for_each(|constant| insert_sorted(&mut class.constants, constant.clone()));
        }
        class.inputs_per_command = places.commands.iter().map(|inputs| class.count_in(*inputs)).max().unwrap_or(0);

        class.add_ends_of_narrower_ranges(places);
        class.constants.retain(|constant| is_within(constant, class.range));
        class.usage = class.settle_usage(places, plan.builtin);

        let is_presence_tested = class.members.iter().any(|member| usage.tests_presence[*member]);
        class.is_unread = class.usage == ValueUse::Copied && !is_presence_tested;
        class.choose_values(places, plan);
        class
    }

    /// Returns true if a value is *symbolic*: only its relations to other values count, so the search may rename it.
    pub(super) fn is_symbolic(&self, value: &Value) -> bool {
        matches!(self.usage, ValueUse::Equated | ValueUse::Ordered) && self.constants.binary_search(value).is_err()
    }

    /// Returns true for computed integers whose range is wider than [`PROOF_RANGE`], as that of a counter mostly is.
    pub(super) fn counts_far(&self) -> bool {
        self.usage == ValueUse::Exact && self.sort == ValueSort::Int && self.range.1 - self.range.0 > PROOF_RANGE
    }

    /// Returns true if some member cannot hold all values of the class.
    pub(super) fn has_narrower_member(&self, places: &ValuePlaces<'_>) -> bool {
        self.members.iter().any(|member| places.all[*member].range != self.range)
    }

    /// Counts the members among these places.
    pub(super) fn count_in(&self, places: PlaceRange) -> usize {
        self.members.iter().filter(|place| places.contains(**place)).count()
    }

    /// Treats the ends of each member's range as constants, if the class has a wider range.
    ///
    /// For example, a conversion joins a `u8` with an `Int`. The `u8` can equal 200 but not 300, so it matters on which
    /// side of 0 and of 255 a value lies.
    fn add_ends_of_narrower_ranges(&mut self, places: &ValuePlaces<'_>) {
        for &member in &self.members {
            let range = places.all[member].range;
            if range != self.range {
                self.usage = self.usage.max(ValueUse::Ordered);
                insert_sorted(&mut self.constants, self.sort.value(range.0));
                insert_sorted(&mut self.constants, self.sort.value(range.1));
            }
        }
    }

    /// Returns the use of the class, raised to what its type and the built-in rules demand. `builtin` is true if the
    /// search decides these rules, which compare the generated code with the interpreter.
    fn settle_usage(&self, places: &ValuePlaces<'_>, builtin: bool) -> ValueUse {
        match self.sort {
            // The place of a record holds only its presence, which cannot be renamed. Its fields have their own places.
            ValueSort::Record => ValueUse::Exact,
            // Booleans and variants cannot be renamed either, so each of them is tried if anything depends on them.
            ValueSort::Bool | ValueSort::Enum if builtin || self.usage != ValueUse::Copied => ValueUse::Exact,
            _ if builtin && self.may_hide_wrong_copy(places) => self.usage.max(ValueUse::Equated),
            _ => self.usage,
        }
    }

    /// Returns true if one example value for each place may not expose code that copies from the wrong source.
    ///
    /// Such a fault shows only if the two sources differ. A constant may equal the example of a place, and three places
    /// of a type with two values cannot all have different examples.
    fn may_hide_wrong_copy(&self, places: &ValuePlaces<'_>) -> bool {
        let mut examples = Vec::new();
        for &member in &self.members {
            insert_sorted(&mut examples, places.example(member, member.seed()));
        }
        !self.constants.is_empty() || examples.len() < self.members.len()
    }

    /// Gives the class enough values for the rows of a plan and for the inputs of one command.
    fn choose_values(&mut self, places: &ValuePlaces<'_>, plan: &SearchPlan) {
        let stored = self.max_stored_values(places, plan);
        match self.usage {
            ValueUse::Equated => self.supply = ValueSupply::pool_for(self, places, stored + self.inputs_per_command),
            ValueUse::Ordered => self.fill_narrow_gaps(stored),
            ValueUse::Exact if self.sort == ValueSort::Int => {
                self.supply = ValueSupply::for_integers(self, places, plan);
            }
            ValueUse::Exact | ValueUse::Copied => {}
        }
    }

    /// Counts the values of the class that the rows of a plan can hold at once.
    fn max_stored_values(&self, places: &ValuePlaces<'_>, plan: &SearchPlan) -> usize {
        let mut stored = 0;
        for (entity, fields) in places.entities.iter().enumerate() {
            // A command in flight keeps a copy of the row on which it was issued, its basis.
            let copies = usize::from(plan.basis == Some(EntityId(entity)));
            stored += self.count_in(*fields) * (plan.rows[entity] + copies);
        }
        stored
    }
}

/// Adds a value to a sorted list unless it is there.
pub(super) fn insert_sorted(values: &mut Vec<Value>, value: Value) {
    if let Err(index) = values.binary_search(&value) {
        values.insert(index, value);
    }
}
