//! Finds out what the built-in rules do with the values at each place.
//!
//! Two of these rules test values in ways that no guard shows. A search distinguishes only what is recorded here or in
//! `usage.rs`, so missing a test is unsound.
//!
//! - `facts_hold` tests the *facts* that the static analysis has derived for each state, such as that a field is present.
//! - `events_rebuild_rows` demands that a consumer can rebuild the rows from the events. So a step without an event must
//!   not change its row, and steps with equal events must write equal values.

#![deny(clippy::wildcard_enum_match_arm)]

use super::usage::{PlaceUsage, ValueUse};
use crate::rules::Builtin;
use selvedge_spec::flow::{Flow, FlowScope, FlowVisitor, FlowWalk, Holder};
use selvedge_spec::ir::{Command, CommandId, Emission, EntityId, Fact, FieldId, Known, Outcome, Presence, System};
use selvedge_spec::places::PlaceId;

/// An outcome as `events_rebuild_rows` sees it.
struct RebuiltOutcome<'a> {
    id: CommandId,
    command: &'a Command,
    outcome: &'a Outcome,
    /// False if it is exempt from that rule.
    is_checked: bool,
}

impl PlaceUsage<'_> {
    /// Records the presence that `facts_hold` tests in the rows of an entity. Facts about values follow from constants
    /// that are recorded anyway.
    pub(super) fn facts(&mut self, entity: EntityId) {
        let places = self.places;
        for of_state in places.system.entity(entity).facts.iter().flatten() {
            for (index, fact) in of_state.fields.iter().enumerate() {
                self.fact(places.field(entity, FieldId(index)), fact);
            }
        }
    }

    fn fact(&mut self, place: PlaceId, fact: &Fact) {
        self.tests_presence[place] |= self.places.all[place].optional && fact.presence != Presence::Either;
        if let Known::Record(fields) = &fact.value {
            for (index, field) in fields.iter().enumerate() {
                self.fact(self.places.record_field(place, index), field);
            }
        }
    }

    /// Records the comparisons of `events_rebuild_rows`, which applies to an entity that a view shows.
    pub(super) fn rebuilt_rows(&mut self, entity: EntityId) {
        let system = self.places.system;
        if system.events.is_empty() || !system.views.iter().any(|view| view.entity == entity) {
            return;
        }

        let outcomes = outcomes_on(system, entity);
        for rebuilt in &outcomes {
            match rebuilt.outcome.emits.first() {
                // The rule compares the row before the step with the row after it.
                None if rebuilt.is_checked => self.compare_writes(entity, rebuilt.outcome),
                // The rule compares the payloads of two steps, and then what these steps write.
                Some(emission) if can_be_mistaken(rebuilt, &outcomes) => {
                    self.compare_payload(entity, rebuilt.id, emission);
                    self.compare_writes(entity, rebuilt.outcome);
                }
                // The outcome is exempt, or no other outcome can be mistaken for it.
                None | Some(_) => {}
            }
        }
    }

    /// Records that the values of a payload are copied to the fields of its event, and compared there.
    fn compare_payload(&mut self, entity: EntityId, command: CommandId, emission: &Emission) {
        FlowWalk(&mut PayloadCopies(self)).emission(entity, emission, &FlowScope::new(Some(entity), Some(command)));
        self.places.events[emission.event.0].iter().for_each(|field| self.mark(field, ValueUse::Equated));
    }

    /// Records that the fields which an outcome sets are compared, and that those which it clears are tested for presence.
    fn compare_writes(&mut self, entity: EntityId, outcome: &Outcome) {
        let places = self.places;
        outcome.sets.iter().for_each(|set| self.mark(places.field(entity, set.field), ValueUse::Equated));
        outcome.clears.iter().for_each(|field| self.test_presence(places.field(entity, *field)));
    }
}

/// Records the copies into a payload. All other flows within it are recorded with its command.
struct PayloadCopies<'u, 'a>(&'u mut PlaceUsage<'a>);

impl FlowVisitor for PayloadCopies<'_, '_> {
    fn visit(&mut self, flow: Flow<'_>, scope: &FlowScope<'_>) {
        if let Flow::Copy { target, value, cause: _ } = flow
            && matches!(target.holder, Holder::Event(..))
        {
            self.0.relate(target.id(self.0.places), &[value], ValueUse::Copied, scope);
        }
    }
}

fn outcomes_on(system: &System, entity: EntityId) -> Vec<RebuiltOutcome<'_>> {
    let mut outcomes = Vec::new();
    for (id, command) in system.commands_on(entity) {
        for outcome in command.outcome_ids() {
            let is_checked = !system.is_exempt(Builtin::EventsRebuildRows.name(), id, outcome);
            outcomes.push(RebuiltOutcome { id, command, outcome: command.outcome(outcome), is_checked });
        }
    }
    outcomes
}

/// Returns true if a consumer could mistake an outcome for another, and at least one of the two is not exempt.
fn can_be_mistaken(outcome: &RebuiltOutcome<'_>, all: &[RebuiltOutcome<'_>]) -> bool {
    all.iter().any(|other| (outcome.is_checked || other.is_checked) && differ_behind_one_event(outcome, other))
}

/// Returns true if two outcomes emit the same event, but build its payload or write the row in different ways. Equal
/// payloads may then come with different rows, which a consumer could not rebuild.
///
/// For example, two outcomes emit `Priced` with the input `amount`. One stores it in `price`, and the other in `limit`.
fn differ_behind_one_event(first: &RebuiltOutcome<'_>, second: &RebuiltOutcome<'_>) -> bool {
    let left = first.outcome;
    let right = second.outcome;
    let (Some(left_event), Some(right_event)) = (left.emits.first(), right.emits.first()) else { return false };

    // Values name inputs by index, so they compare only if the key is at the same index in both commands.
    let writes_alike = first.command.key_input == second.command.key_input
        && left_event.payload == right_event.payload
        && left.clears == right.clears
        && left.sets.len() == right.sets.len()
        && left.sets.iter().zip(&right.sets).all(|(one, other)| one.field == other.field && one.value == other.value);
    // A consumer knows whether the row existed, and so can distinguish a creation from any other change.
    let look_alike = left_event.event == right_event.event && left.effect.creates() == right.effect.creates();
    look_alike && !writes_alike
}
