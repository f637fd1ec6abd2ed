//! Finds out what a declaration does with the values at each place.
//!
//! The search distinguishes only what this analysis reports, so every [`Flow`] needs an answer here. `builtin_usage.rs`
//! adds those of the built-in rules.
//!
//! For example, `Bid` has the guard `amount > self.highest`, and stores `amount` in `highest` and `note` in
//! `last_note`. The first two places form an ordered class, and the notes one that is only copied. With the guard
//! `amount > self.highest + 1`, the first class would be exact.
//!
//! Joining too many places, or marking a use as too demanding, only makes the search larger. Missing one is unsound.

#![deny(clippy::wildcard_enum_match_arm)]

use super::claims::claims_of;
use super::plan::SearchPlan;
use selvedge_spec::flow::{Flow, FlowScope, FlowVisitor, FlowWalk, Holder, Partition};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Arithmetic, CommandId, Comparison, EntityId, Expr, Rule, RuleBody};
use selvedge_spec::places::{NOT_SEARCHED, PerPlace, PlaceId, ValuePlaces};

/// The most demanding operation on the values of a class. The variants are in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ValueUse {
    /// The values are only copied.
    Copied,
    /// They are tested for equality.
    Equated,
    /// They are tested for order.
    Ordered,
    /// Each value counts for itself: it is computed with, or it is a Boolean or a variant.
    Exact,
}

/// The operations on each place, and the classes.
pub(super) struct PlaceUsage<'a> {
    pub(super) places: &'a ValuePlaces<'a>,
    pub(super) classes: Partition<PlaceId>,
    /// The use that is recorded at each place. That of a class is the most demanding one among its places.
    pub(super) uses: PerPlace<ValueUse>,
    /// The constants that are recorded at each place. A class has those of all its places.
    pub(super) constants: PerPlace<Vec<Value>>,
    /// For each place, true if anything depends on its presence.
    pub(super) tests_presence: PerPlace<bool>,
    /// The places on whose values or presence a command, a view or a built-in rule depends. The facts do not count.
    pub(super) observed: Vec<PlaceId>,
    /// The same for each claim of a declared rule.
    pub(super) observed_by_rules: Vec<Vec<PlaceId>>,
}

/// The places and constants that meet in one comparison or assignment.
struct Operands {
    places: Vec<PlaceId>,
    constants: Vec<Value>,
    usage: ValueUse,
}

impl<'a> PlaceUsage<'a> {
    /// Analyses the commands, the views and these rules, and the built-in rules if the plan has them.
    pub(super) fn new(places: &'a ValuePlaces<'a>, rules: &[Rule], plan: &SearchPlan) -> Self {
        let system = places.system;
        let mut usage = Self {
            places,
            classes: Partition::default(),
            uses: places.all.with_each(|_| ValueUse::Copied),
            constants: places.all.with_each(|_| Vec::new()),
            tests_presence: places.all.with_each(|_| false),
            observed: Vec::new(),
            observed_by_rules: Vec::new(),
        };

        // These searches decide no liveness rule.
        for claim in rules.iter().filter(|rule| !matches!(rule.body, RuleBody::Run(_))).flat_map(claims_of) {
            FlowWalk(&mut usage).rule(&claim);
            usage.observed_by_rules.push(std::mem::take(&mut usage.observed));
        }

        let mut walk = FlowWalk(&mut usage);
        (0..system.commands.len()).for_each(|index| walk.command(system, CommandId(index)));
        for view in &system.views {
            view.filter.iter().for_each(|filter| walk.condition(filter, &FlowScope::new(Some(view.entity), None)));
        }

        for entity in (0..system.entities.len()).map(EntityId) {
            // Finding a row compares keys, although no guard says so.
            usage.mark(places.key(entity), ValueUse::Equated);
            if plan.builtin {
                usage.facts(entity);
                usage.rebuilt_rows(entity);
            }
        }
        usage
    }

    /// Unites the classes of two places. If they hold records, it also unites those of the corresponding fields, whose
    /// places follow each record in the same order.
    fn join(&mut self, left: PlaceId, right: PlaceId) {
        for (left, right) in self.places.with_fields(left).iter().zip(right.onwards()) {
            self.classes.join(left, right);
        }
    }

    /// Raises the use of a place and of its fields to at least `usage`.
    pub(super) fn mark(&mut self, place: PlaceId, usage: ValueUse) {
        for place in self.places.with_fields(place).iter() {
            self.uses[place] = self.uses[place].max(usage);
            if usage != ValueUse::Copied {
                self.observed.push(place);
            }
        }
    }

    /// Records that something depends on whether a place has a value.
    pub(super) fn test_presence(&mut self, place: PlaceId) {
        self.tests_presence[place] = true;
        self.observed.push(place);
    }

    /// Puts a place and everything that some operands read into one class.
    pub(super) fn relate(
        &mut self,
        place: Option<PlaceId>,
        operands: &[&Expr],
        usage: ValueUse,
        scope: &FlowScope<'_>,
    ) {
        let mut found = Operands { places: place.as_slice().to_vec(), constants: Vec::new(), usage };
        for operand in operands {
            self.operand(operand, scope, &mut found);
        }

        let Some(&first) = found.places.first() else { return };
        for &place in &found.places {
            self.join(first, place);
        }
        self.mark(first, found.usage);
        self.constants[first].append(&mut found.constants);
    }

    /// Adds the places and the constants of an operand to `found`, and raises its use if the operand computes.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other value is refused")]
    fn operand(&self, operand: &Expr, scope: &FlowScope<'_>, found: &mut Operands) {
        match operand {
            Expr::Literal(literal) => found.constants.push(literal.into()),
            Expr::Path(path) => found.places.extend(scope.place(path).id(self.places)),
            Expr::Convert(_, inner) => self.operand(inner, scope, found),
            Expr::Arithmetic(operator, left, right) => {
                // A minimum is one of its operands, and their order decides which. Other results are new numbers.
                let selects = matches!(operator, Arithmetic::Min | Arithmetic::Max);
                found.usage = found.usage.max(if selects { ValueUse::Ordered } else { ValueUse::Exact });
                self.operand(left, scope, found);
                self.operand(right, scope, found);
            }
            // The result is a new number, and renaming values does not rename it.
            Expr::Count(_) => found.usage = ValueUse::Exact,
            Expr::Sum(summand, rows) => {
                found.usage = ValueUse::Exact;
                found.places.extend(scope.bind(rows.entity).place(summand).id(self.places));
            }
            // A computed Boolean has nothing to do with the values that it compares.
            condition if condition.is_condition() => {}
            _ => unreachable!("a check without a bound gets no declaration with time, and reads no elements"),
        }
    }
}

impl FlowVisitor for PlaceUsage<'_> {
    fn visit(&mut self, flow: Flow<'_>, scope: &FlowScope<'_>) {
        let places = self.places;
        match flow {
            Flow::Address { key, input } => {
                if let (Some(key), Some(input)) = (key.id(places), input.id(places)) {
                    self.join(key, input);
                }
            }
            // Only `events_rebuild_rows` reads a payload.
            Flow::Copy { target, value, cause: _ } if matches!(target.holder, Holder::Event(..)) => {
                self.relate(None, &[value], ValueUse::Copied, scope);
            }
            // The elements of a list have no place. The search decides only rules that depend on the contents of no
            // list (`lists.rs`), so an element that is added or removed need not join the class of the list.
            Flow::Copy { target, value, cause: _ } => self.relate(target.id(places), &[value], ValueUse::Copied, scope),
            Flow::Compare { comparison, sides, expr: _ } => {
                let is_equality = matches!(comparison, Comparison::Eq | Comparison::Ne);
                self.relate(None, &sides, if is_equality { ValueUse::Equated } else { ValueUse::Ordered }, scope);
            }
            Flow::Truth(place) => place.id(places).into_iter().for_each(|place| self.mark(place, ValueUse::Exact)),
            Flow::Presence(place) => place.id(places).into_iter().for_each(|place| self.test_presence(place)),
            Flow::KeyField(field) => {
                if let Some(field) = field.id(places).filter(|field| places.all[*field].optional) {
                    self.test_presence(field);
                }
            }
            Flow::Elements { .. } => unreachable!("{NOT_SEARCHED}"),
            // Each computation is an operand of a copy or a comparison. The search tries every input, whatever a sender
            // would give it, and no rule reads the order of events.
            Flow::Arithmetic(_)
            | Flow::Operand { .. }
            | Flow::Edit { .. }
            | Flow::Send { .. }
            | Flow::EventOrder(_) => {}
        }
    }
}
