//! The values that matter most to a claim, and to the messages on which it may depend.
//!
//! The first, narrow inference guesses invariants only about these values. A *place* is a key, a field or an input,
//! with records taken apart into their fields. Places are in one *class* if the declaration copies, adds or compares
//! their values: `set { total = input.amount }` joins `total` and `amount`. A value that is missing from the focus can
//! only lose a guess.

use crate::induction::Prover;
use crate::induction::claims::{InductiveClaim, StepId};
use selvedge_smt::guesses::flow::{ValueFlow, bound_by, roots_of, roots_within};
use selvedge_spec::internal::places::{PlaceId, ValueSort};
use selvedge_spec::internal::{PathRoots, searched_condition};
use selvedge_spec::ir::{CommandId, EntityId, Expr, ValueExpr};
use std::collections::BTreeSet;

/// Some classes of places. States, Booleans, enums and the rows that a row names are always in focus.
#[derive(PartialEq)]
pub(super) struct Focus(BTreeSet<PlaceId>);

impl Prover<'_, '_> {
    /// Collects the classes of these places: those that a claim reads, those by which a command decides what to do with
    /// a message, and the keys.
    pub(super) fn focus(&self, flow: &ValueFlow<'_>, claim: &InductiveClaim<'_>) -> Focus {
        let places = self.setting.places;
        let mut read = read_by(flow, claim);
        for (index, command) in self.setting.system.commands.iter().enumerate() {
            let roots = PathRoots::new(Some(command.entity), Some(CommandId(index)));
            if command.from.is_some() {
                read.extend(places.with_fields(places.input(CommandId(index), command.key_input)).iter());
                for guard in command.outcomes.iter().flat_map(|outcome| &outcome.guard) {
                    flow.collect_reads(guard, &roots, &mut read);
                }
            }
            // The claim `timers_advance` has no condition of its own. It is about the instants of the timers.
            if let Some(due) = &command.due
                && claim.rule == self.evidence.timer_rule()
            {
                flow.collect_reads(&due.instant, &roots, &mut read);
            }
        }

        // The first place of an entity is its key. Of a key that is a record, only the fields without an order count.
        let key_places = places.entities.iter().flat_map(|entity| places.with_fields(entity.start).iter());
        let is_whole_key = |place: PlaceId| places.all[place].parent.is_none();
        read.extend(key_places.filter(|place| is_whole_key(*place) || places.all[*place].sort == ValueSort::Unordered));
        Focus(read.into_iter().map(|place| flow.class(place)).collect())
    }
}

impl Focus {
    /// Returns true if a condition on some bound rows reads only values in focus.
    pub(super) fn covers(&self, flow: &ValueFlow<'_>, condition: &Expr, bound: &[EntityId]) -> bool {
        let mut read = BTreeSet::new();
        flow.collect_reads(condition, &roots_within(bound), &mut read);
        read.into_iter().all(|place| {
            matches!(flow.places.all[place].sort, ValueSort::Bool | ValueSort::Enum)
                || self.0.contains(&flow.class(place))
        })
    }
}

/// Collects the places that a claim reads.
fn read_by(flow: &ValueFlow<'_>, claim: &InductiveClaim<'_>) -> BTreeSet<PlaceId> {
    let mut read = BTreeSet::new();
    if let Some(condition) = claim.condition() {
        flow.collect_reads(&condition, &roots_within(&[]), &mut read);
    } else if let Some(rule) = claim.rule.and_then(|rule| flow.places.system.rules.get(rule)) {
        searched_condition(rule).into_iter().for_each(|it| flow.collect_reads(it, &roots_of(rule), &mut read));
    }
    read
}

/// Collects the places on which it depends whether a step keeps a claim.
pub(super) fn read_by_step(flow: &ValueFlow<'_>, claim: &InductiveClaim<'_>, step: StepId) -> BTreeSet<PlaceId> {
    let (command_id, outcome_id) = step;
    let command = flow.places.system.command(command_id);
    let outcome = command.outcome(outcome_id);
    let roots = PathRoots::new(Some(command.entity), Some(command_id));
    let of_claim = read_by(flow, claim);

    let mut read = of_claim.clone();
    // The first change is that of the addressed row, and binds no other. One for each `also` follows.
    let bound_by_also = outcome.also.iter().map(|also| bound_by(&also.target));
    for (change, bound) in outcome.changes(command.entity).zip([None].into_iter().chain(bound_by_also)) {
        for set in change.sets.iter().filter(|set| of_claim.contains(&flow.places.field(change.entity, set.field))) {
            match &set.value {
                ValueExpr::Path(path) => {
                    flow.collect_reads(&Expr::Path(path.clone()), &roots.bind(bound), &mut read);
                }
                ValueExpr::Number(number) => flow.collect_reads(number, &roots.bind(bound), &mut read),
                _ => {}
            }
        }
    }
    // An outcome answers only if the guards before its own are false, so these count too.
    for guard in command.outcomes[..=outcome_id.0].iter().flat_map(|outcome| &outcome.guard) {
        flow.collect_reads(guard, &roots, &mut read);
    }
    read
}
