//! Compares timers, deliveries of messages, and clocks. Nobody asks for the step of a timer or of a command with `from`,
//! so clients notice it without sending anything new.
//!
//! The instant and the condition of a timer are the guard of its first outcome, `not_due`. So the module `behaviour`
//! compares them, as it does any guard. The notes of this module have no witness, so their last argument is `None`.

use super::Versions;
use super::notes::Notes;
use crate::pairing::{Named, Paired, kept};
use selvedge_spec::ir::{Actor, Command, Effect, Name, Outcome, System};
use selvedge_spec::print::duration;

/// Returns true if a timer or a message sends the command, and no client.
pub(super) fn runs_unasked(command: &Command) -> bool {
    command.due.is_some() || command.from.is_some()
}

/// Compares the timing and the order of a command that a timer or a message sends in either version. `promises`
/// compares its `from`.
pub(super) fn unasked(
    versions @ Versions { old, new }: Versions<'_>,
    command: &Paired<'_, Command>,
    notes: &mut Notes,
) {
    let name = &command.item().name;
    let (before, after) = match command {
        // `wire` reports a removed command.
        Paired::Removed(_) => return,
        Paired::Added(command) => return added(versions, command, notes),
        Paired::Both(before, after) => (before, after),
    };

    for other in overtaken(versions, after) {
        notes.breaks(format!("`{name}` ran after `{}` for each message, and now runs before it", other.name), None);
    }

    match (&before.due, &after.due) {
        (Some(_), None) => notes.breaks(format!("no timer sends `{name}` any more"), None),
        (None, Some(_)) => notes.breaks(format!("a timer now sends `{name}`"), None),
        (Some(_), Some(_)) | (None, None) => compare_delays(name, delay(old, before), delay(new, after), notes),
    }
}

/// Compares the delays of a command. `None` is an unlimited one.
fn compare_delays(command: &Name, old: Option<i64>, new: Option<i64>, notes: &mut Notes) {
    let [old_text, new_text] = [old, new].map(|it| it.map_or("unlimited".to_owned(), duration));
    if old_text == new_text {
        return;
    }

    let what = format!("the delay of `{command}` was {old_text} and is now {new_text}");
    let may_come_later = old.unwrap_or(i64::MAX) < new.unwrap_or(i64::MAX);
    if may_come_later {
        notes.breaks(what, None);
    } else {
        notes.fits(what, None);
    }
}

/// Lists the receivers of the same event that ran before a command in the old version, and run after it in the new
/// one. Only those count that may share a row with it, because otherwise their order cannot matter.
fn overtaken<'a>(Versions { old, new }: Versions<'a>, command: &Command) -> Vec<&'a Command> {
    let Some(from) = &command.from else { return Vec::new() };
    let name = &command.name.text;

    let earlier: Vec<_> = receivers(old, &from.name).take_while(|receiver| receiver.name.text != *name).collect();
    let later = receivers(new, &from.name).skip_while(|receiver| receiver.name.text != *name).skip(1);
    let swapped = later.filter(|receiver| earlier.iter().any(|it| it.name.text == receiver.name.text));
    swapped.filter(|receiver| may_share_rows(receiver, command)).collect()
}

/// The commands that come from an event, in the order in which they run.
fn receivers<'a>(system: &'a System, event: &Name) -> impl Iterator<Item = &'a Command> {
    system.commands.iter().filter(|command| command.from.as_ref().is_some_and(|from| from.name.text == event.text))
}

fn may_share_rows(first: &Command, second: &Command) -> bool {
    first.entity == second.entity || first.outcomes.iter().chain(&second.outcomes).any(Outcome::relates_rows)
}

/// Notes what clients can notice of a new timer or receiver. `versions.share` tests that both versions have an entity.
fn added(versions @ Versions { old, new }: Versions<'_>, command: &Command, notes: &mut Notes) {
    let subject = match &command.from {
        Some(from) => format!("the new command `{}` from `{}`", command.name, from.name),
        None => format!("the new timer `{}`", command.name),
    };
    let mut breaks = |what: String| notes.breaks(format!("{subject} {what}, although no client asks"), None);
    let addressed = new.entity(command.entity);

    for outcome in &command.outcomes {
        for change in outcome.changes(command.entity).filter(|it| versions.share(new.entity(it.entity))) {
            let writes = !change.sets.is_empty() || !change.clears.is_empty();
            if writes || matches!(change.effect, Effect::Create(_) | Effect::Move(_) | Effect::Delete) {
                breaks(format!("changes rows of `{}`", new.entity(change.entity).name));
            }
        }

        // Clients notice an event of an entity that they know. One of a new entity matters only if the old version has
        // a receiver for it.
        for emission in outcome.emissions() {
            let event = &new.events[emission.event.0].name;
            if versions.share(addressed) {
                breaks(format!("emits events for rows of `{}`", addressed.name));
            } else if let Some(receiver) = receivers(old.as_declared(), event).next() {
                breaks(format!("emits `{event}`, which sends `{}`", receiver.name));
            }
        }
    }

    // The commands of an event share one transaction, so a new one that rejects undoes the old ones too. The messages
    // of a row share one queue, so the later ones then wait.
    let is_old = |event: &Name| old.events.iter().any(|other| other.name.text == event.text);
    let has_old_event = command.from.as_ref().is_some_and(|from| is_old(&from.name));
    if has_old_event && command.outcomes.iter().any(Outcome::is_rejection) {
        notes.breaks(format!("{subject} can reject, which holds back the messages of the emitting row"), None);
    }
}

/// The greatest `delay` that a bound states for a command. `selvedge trace` holds a system to it.
fn delay(system: &System, command: &Command) -> Option<i64> {
    let index = command.position_in(&system.commands)?;
    system.bounds.iter().filter_map(|bound| bound.delay[index]).max()
}

/// Compares the greatest skew of each actor. A smaller one demands a better clock of the actor; a greater one lets its
/// timers and messages come earlier and later.
pub(super) fn skews(Versions { old, new }: Versions<'_>, notes: &mut Notes) {
    for (actor, _) in kept(&old.actors, &new.actors) {
        let name = &actor.name;
        let before = skew(old, actor);
        let after = skew(new, actor);
        let mut unasked = new.commands.iter().filter(|command| runs_unasked(command));
        let acts_unasked = unasked.any(|command| new.actor_names(&command.by).contains(&name.as_str()));
        if before != after {
            let what = format!("the skew of `{name}` was {} and is now {}", duration(before), duration(after));
            let is_breaking = after < before || acts_unasked;
            notes.add(is_breaking, what, None);
        }
    }
}

/// The greatest `skew` that a bound states for an actor.
fn skew(system: &System, actor: &Actor) -> i64 {
    let index = actor.position_in(&system.actors);
    system.bounds.iter().filter_map(|bound| Some(bound.skew[index?])).max().unwrap_or(0)
}
