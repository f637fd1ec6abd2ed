//! Messages in reports: the assumptions about them, and searches in which one did not fit into the bound.

use crate::search::Explored;
use crate::state_graph::PathStep;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{Bound, Inbox, StateId, System};
use selvedge_spec::print::duration;

/// Returns true if a row in this state records that a message did not fit into the bound.
pub(crate) fn is_overflow(system: &System, entity: usize, state: StateId) -> bool {
    let mut inboxes = system.commands.iter().filter_map(|command| command.inbox.as_ref());
    Inbox::LOST.contains(&state) && inboxes.any(|inbox| inbox.keys.0 == entity)
}

/// Says which messages did not fit into the bound, if there were any.
pub(super) fn overflow_reason(system: &System, bound: &Bound, explored: &Explored) -> Option<String> {
    let mut reasons = Vec::new();
    for (command, most) in system.commands.iter().zip(&bound.messages) {
        let (Some(inbox), name) = (&command.inbox, &command.name) else { continue };
        if explored.states.contains(&(inbox.keys.0, Inbox::FULL)) {
            reasons.push(format!(
                "`{name}` gets more different messages than the {most} of `{name}.messages` in the bound"
            ));
        }
        if explored.states.contains(&(inbox.keys.0, Inbox::UNCOUNTED)) {
            reasons.push(format!(
                "a row sends `{name}` a message again before it is accepted, and then another one; the checker does not \
                 count equal messages, so give the event a field that tells them apart, such as the number of the attempt"
            ));
        }
        if explored.states.contains(&(inbox.keys.0, Inbox::STRAY)) {
            let entity = &system.entity(command.entity).name;
            reasons.push(format!("a message for `{name}` names a key of `{entity}` that the bound lacks"));
        }
    }
    (!reasons.is_empty()).then(|| reasons.join("; "))
}

/// Forgets the paths on which a message was lost. No real run need follow them.
pub(super) fn without_lost_messages(system: &System, explored: &Explored) -> Explored {
    let has_lost = |world: &World| world.all_rows().any(|(entity, row)| is_overflow(system, entity.0, row.state));
    let mut explored = explored.clone();
    for ruling in &mut explored.rulings {
        // A finite path is still real if only its last step loses a message.
        let is_endless = ruling.again.is_some();
        let is_unreal =
            |step: &PathStep| has_lost(&step.before) || (is_endless && step.after.as_deref().is_some_and(has_lost));
        if ruling.decided.take_if(|path| path.iter().any(is_unreal)).is_some() {
            ruling.detail.clear();
        }
    }
    explored
}

/// Lists what a check assumes about the messages of each command.
pub(super) fn assumptions(system: &System, bound: &Bound) -> Vec<String> {
    let commands = system.commands.iter().zip(bound.messages.iter().zip(&bound.delay));
    let assumptions = commands.filter_map(|(command, (most, delay))| {
        let delay = delay.map_or("with any delay".to_owned(), |delay| format!("at most {} late", duration(delay)));
        let event = &command.from.as_ref()?.name;
        Some(format!("{event} reaches {} at least once, {delay} (room for {most} messages)", command.name))
    });
    let readers = system.commands.iter().filter(|command| !command.reads.is_empty());
    let readers = readers.map(|command| format!("{} is sent only with values that the bound lists", command.name));
    assumptions.chain(readers).collect()
}
