//! Decides which outcomes and changes of a command concern a *cone*, which is a set of columns.
//!
//! `index` is that of the command in the union of both versions.

use super::Cone;
use selvedge_spec::ir::{Change, Effect, Emission, Outcome, Slot, Target};

/// The part of an outcome that is about its addressed row, or one of its `also` clauses.
pub(super) struct ChangeOfRows<'o> {
    pub(super) change: Change<'o>,
    /// `None` for the addressed row.
    pub(super) target: Option<&'o Target>,
    /// The events of this part on which the cone depends.
    pub(super) messages: Vec<&'o Emission>,
}

impl ChangeOfRows<'_> {
    pub(super) fn concerns(&self, cone: &Cone<'_>) -> bool {
        is_relevant(cone, self.change) || !self.messages.is_empty()
    }
}

/// Divides an outcome into its parts, beginning with the addressed row.
pub(super) fn changes_of_rows<'o>(cone: &Cone<'_>, index: usize, outcome: &'o Outcome) -> Vec<ChangeOfRows<'o>> {
    let is_wanted = |emission: &&Emission| is_message(cone, index, emission);
    let entity = cone.union.system.commands[index].entity;
    let change = Change { entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };

    let messages = outcome.emits.iter().filter(is_wanted).collect();
    let mut parts = vec![ChangeOfRows { change, target: None, messages }];
    for also in &outcome.also {
        let messages = also.emits.iter().filter(is_wanted).collect();
        parts.push(ChangeOfRows { change: also.change(), target: Some(&also.target), messages });
    }
    parts
}

/// Returns true if an outcome takes, emits or changes something of the cone.
pub(super) fn affects(cone: &Cone<'_>, index: usize, outcome: &Outcome) -> bool {
    let command = &cone.union.system.commands[index];
    let takes_message = cone.has_messages && command.from.is_some();
    takes_message
        || outcome.emissions().any(|emission| is_message(cone, index, emission))
        || outcome.changes(command.entity).any(|change| is_relevant(cone, change))
}

/// Returns true if the cone depends on an event that the command emits.
fn is_message(cone: &Cone<'_>, index: usize, emission: &Emission) -> bool {
    let events = &cone.union.declaring_system(index).events;
    cone.has_messages && cone.union.sends_command(&events[emission.event.0].name)
}

/// Returns true if a change writes a column of the cone, or if a rule judges each step of its entity.
fn is_relevant(cone: &Cone<'_>, change: Change<'_>) -> bool {
    let has = |slot| cone.has(change.entity, slot);
    let has_relevant_effect = match change.effect {
        Effect::Create(_) | Effect::Delete => has(Slot::Key),
        Effect::Move(_) => has(Slot::State),
        Effect::Update | Effect::Keep | Effect::Reject { .. } => false,
    };
    let mut written = change.sets.iter().map(|set| &set.field).chain(change.clears);

    cone.entities_with_step_rule.contains(&change.entity)
        || has_relevant_effect
        || written.any(|field| has(Slot::Field(*field)))
}
