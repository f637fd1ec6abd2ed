//! Commands that no client sends as it likes: those with `from` or `reads`, and those of outside systems.
//!
//! Such a command *has a sender*. The [phased system](super::phases), which models the migration, has no messages, and
//! treats the command as below. The rules that stay open go to the [mixed system](super::mixed), which has messages.
//!
//! | method | such a command | sound because |
//! |---|---|---|
//! | influence | is compared with all that emits its messages | nothing is approximated |
//! | induction | comes at any time, with any inputs | that only adds runs, and covers each message that waits |
//! | search | never comes | that only removes runs, so a path is real. The search establishes no rule that depends on it |

use super::influence::Cone;
use super::union::Union;
use selvedge_spec::ir::{Command, Entity, EntityId, FieldId, StateId, System};
use selvedge_sql_schema::RowConversion;
use std::collections::BTreeSet;

pub(super) fn has_sender(command: &Command) -> bool {
    command.from.is_some() || !command.reads.is_empty()
}

/// A service whose commands all come with any inputs.
pub(super) fn with_any_inputs(service: &System) -> System {
    let mut system = System { declared: None, boundary: None, ..service.clone() };
    for command in &mut system.commands {
        command.from = None;
        command.reads.clear();
    }
    system
}

/// The name of a command with a sender on which a closed cone depends. Each command that affects the cone has an input
/// in it, at least its key.
pub(super) fn sender_in(union: &Union<'_>, cone: &Cone<'_>) -> Option<String> {
    let mut commands = cone.inputs.iter().map(|input| union.declared_command(input.command));
    commands.find(|command| has_sender(command)).map(|command| command.name.to_string())
}

/// Returns true if a bound limits the delay of a message. A path in which none is delivered may then be no real one.
pub(super) fn limits_delays(union: &Union<'_>) -> bool {
    union.uses_time() && (limits_message_delay(union.old) || limits_message_delay(union.new))
}

fn limits_message_delay(system: &System) -> bool {
    let mut delays = system.bounds.iter().flat_map(|bound| system.commands.iter().zip(&bound.delay));
    delays.any(|(command, delay)| command.from.is_some() && delay.is_some())
}

/// The conversions of the outside entities. No step touches their rows, so names alone relate the two versions.
pub(super) fn outside_conversions([old, new]: [&System; 2]) -> Vec<RowConversion> {
    let earlier = outside_entities(old);
    let pairs = outside_entities(new).into_iter().filter_map(|id| {
        let before = earlier.iter().find(|it| old.entity(**it).name.text == new.entity(id).name.text)?;
        Some(by_name([*before, id], [old.entity(*before), new.entity(id)]))
    });
    pairs.collect()
}

fn outside_entities(system: &System) -> Vec<EntityId> {
    (0..system.entities.len()).map(EntityId).filter(|entity| system.is_outside(*entity)).collect()
}

fn by_name([old, new]: [EntityId; 2], [before, after]: [&Entity; 2]) -> RowConversion {
    let source = |name: &str| before.fields.iter().position(|it| it.name.text == name).map(FieldId);
    let target = |name: &str| after.states.iter().position(|it| it.name.text == name).map(StateId);
    RowConversion {
        old,
        new,
        sources: after.fields.iter().map(|field| source(field.name.as_str())).collect(),
        states: before.states.iter().map(|state| target(state.name.as_str())).collect(),
        splits: Vec::new(),
        defaults: Vec::new(),
        is_backfilled: false,
        recomputed: BTreeSet::new(),
        is_proved_legal: true,
    }
}
