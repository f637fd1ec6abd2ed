//! Messages in reports: repeated deliveries, and what a check assumes about them.
//!
//! An *inbox* is the hidden rows (`slots`) in which the messages for a command wait. It is *ordered* if they pass
//! through the service's outbox, and *routed* if that outbox executes the command itself, exactly once. A real outbox
//! *sets aside* a message after its last failed attempt.

use selvedge_spec::interpret::{self, Input, World, is_repeat};
use selvedge_spec::ir::{Bound, Command, Inbox, System};
use selvedge_spec::print::duration;

const NONE_SET_ASIDE: &str = "only a rejection keeps a message in the outbox for ever: none stays set aside";

/// Returns the words after the name of an event, if its delivery is a repeat or loses its answer.
pub(super) fn repeat_text(command: &Command, before: &World, input: &Input) -> &'static str {
    if interpret::misses_answer(command, before, input) {
        ", but its answer is lost"
    } else if is_repeat(command, input) && !command.inbox.as_ref().is_some_and(Inbox::is_routed) {
        ", again"
    } else {
        ""
    }
}

/// Iterates over the other commands that the outbox executes in one transaction with this one.
pub fn siblings<'s>(system: &'s System, command: &'s Command) -> impl Iterator<Item = &'s Command> {
    system
        .commands
        .iter()
        .filter(move |sibling| share_routed_inbox(command, sibling) && sibling.name.text != command.name.text)
}

fn share_routed_inbox(command: &Command, sibling: &Command) -> bool {
    let (Some(first), Some(second)) = (&command.inbox, &sibling.inbox) else { return false };
    first.is_routed() && second.is_routed() && first.slots == second.slots
}

fn ordered_inboxes(system: &System) -> impl Iterator<Item = &Inbox> {
    system.commands.iter().filter_map(|command| command.inbox.as_ref()).filter(|inbox| inbox.is_ordered())
}

/// Lists what a check assumes about the messages of each command.
pub(super) fn assumptions(system: &System, bound: &Bound) -> Vec<String> {
    let mut assumptions = Vec::new();
    for (command, (most, delay)) in system.commands.iter().zip(bound.messages.iter().zip(&bound.delay)) {
        assumptions.extend(delivery_assumption(system, command, *most, *delay));
    }

    // A message of the outbox that is not routed goes to a function of the program. That must not report success before
    // the outside commands have accepted the message.
    if ordered_inboxes(system).any(|inbox| !inbox.is_routed()) {
        assumptions.push("the outbox's function accepts a message only when its outside commands have".to_owned());
    }
    if ordered_inboxes(system).next().is_some() {
        assumptions.push(NONE_SET_ASIDE.to_owned());
    }

    let readers = system.commands.iter().filter(|command| !command.reads.is_empty());
    assumptions
        .extend(readers.map(|command| format!("{} is sent only with values that the bound lists", command.name)));
    assumptions
}

/// Says how the messages for a command arrive, given the `room` and the `delay` of the bound; `None` if it gets none.
fn delivery_assumption(system: &System, command: &Command, room: usize, delay: Option<i64>) -> Option<String> {
    let from = command.from.as_ref()?;
    let inbox = command.inbox.as_ref()?;
    let others: Vec<_> = siblings(system, command).map(|it| it.name.as_str()).collect();

    let times = if inbox.is_routed() { "once" } else { "at least once" };
    let is_unordered = from.event.is_some_and(|event| system.events[event.0].is_unordered);
    let order = if inbox.is_ordered() && !is_unordered { ", in the order of its row" } else { "" };
    let joint = if others.is_empty() { String::new() } else { format!(", together with {}", others.join(" and ")) };
    let delay = delay.map_or("with any delay".to_owned(), |delay| format!("at most {} late", duration(delay)));
    Some(format!("{} reaches {} {times}{order}{joint}, {delay} (room for {room} messages)", from.name, command.name))
}

/// Lists those assumptions about messages that exclude runs of a real outbox.
pub(super) fn assumptions_of_liveness(system: &System, bound: &Bound) -> Vec<String> {
    let mut assumptions = Vec::new();
    for (command, delay) in system.commands.iter().zip(&bound.delay) {
        if let (Some(from), Some(delay)) = (&command.from, delay) {
            assumptions.push(format!("{} reaches {} at most {} late", from.name, command.name, duration(*delay)));
        }
    }

    if ordered_inboxes(system).next().is_some() {
        assumptions.push(NONE_SET_ASIDE.to_owned());
    }
    assumptions
}
