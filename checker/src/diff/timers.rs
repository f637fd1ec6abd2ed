//! Compares timers and clocks. Nobody asks for the step of a timer, so clients notice it without sending anything new.
//!
//! The instant and the condition of a timer are the guard of `not_due`, which `behaviour` compares.

use super::claims::Notes;
use super::{Paired, Versions, paired};
use selvedge_spec::ir::{Command, Effect, System};
use selvedge_spec::print::duration;

/// Compares the timer of a command that has one in some version.
pub(super) fn timer(versions @ Versions { old, new }: Versions<'_>, command: &Paired<'_, Command>, notes: &mut Notes) {
    let name = &command.item().name;
    let (before, after) = match command {
        // `wire` reports that.
        Paired::Removed(_) => return,
        Paired::Added(command) => return added(versions, command, notes),
        Paired::Both(before, after) => (before, after),
    };
    match (&before.due, &after.due) {
        (Some(_), None) => notes.breaks(format!("no timer sends `{name}` any more"), None),
        (None, Some(_)) => notes.breaks(format!("a timer now sends `{name}`"), None),
        _ => {
            let delays = [delay(old, before), delay(new, after)];
            let [first, second] = delays.map(|it| it.map_or("unlimited".to_owned(), duration));
            if first != second {
                let is_later = delays[0].unwrap_or(i64::MAX) < delays[1].unwrap_or(i64::MAX);
                notes.add(is_later, format!("the delay of `{name}` was {first} and is now {second}"), None);
            }
        }
    }
}

fn added(versions @ Versions { new, .. }: Versions<'_>, command: &Command, notes: &mut Notes) {
    let name = &command.name;
    let own = new.entity(command.entity);
    for outcome in &command.outcomes {
        for change in outcome.changes(command.entity).filter(|it| versions.share(new.entity(it.entity))) {
            let writes = !change.sets.is_empty() || !change.clears.is_empty();
            if writes || matches!(change.effect, Effect::Create | Effect::Move(_) | Effect::Delete) {
                let entity = &new.entity(change.entity).name;
                notes.breaks(
                    format!("the new timer `{name}` changes rows of `{entity}`, although no client asks"),
                    None,
                );
            }
        }
        let emits = outcome.emits.is_some() || outcome.also.iter().any(|also| !also.emits.is_empty());
        if emits && versions.share(own) {
            let what =
                format!("the new timer `{name}` emits events for rows of `{}`, although no client asks", own.name);
            notes.breaks(what, None);
        }
    }
}

/// The greatest `delay` that a bound states for a timer. `selvedge trace` holds a system to it.
fn delay(system: &System, command: &Command) -> Option<i64> {
    let index = system.commands.iter().position(|other| other.name.text == command.name.text)?;
    system.bounds.iter().filter_map(|bound| bound.delay[index]).max()
}

/// Compares the greatest skew of each actor. A smaller one demands a better clock of the actor; a greater one lets its
/// timers fire earlier and later.
pub(super) fn skews(Versions { old, new }: Versions<'_>, notes: &mut Notes) {
    let actors = paired(&old.actors, &new.actors, |actor| actor.name.as_str());
    for (actor, _) in actors.into_iter().filter_map(Paired::both) {
        let name = &actor.name;
        let [before, after] = [old, new].map(|system| {
            let index = system.actors.iter().position(|other| other.name.text == name.text);
            system.bounds.iter().filter_map(|bound| Some(bound.skew[index?])).max().unwrap_or(0)
        });
        let mut timers = new.commands.iter().filter(|command| command.due.is_some());
        let has_timer = timers.any(|command| new.actor_of(command).is_some_and(|it| it.name.text == name.text));
        if before != after {
            let what = format!("the skew of `{name}` was {} and is now {}", duration(before), duration(after));
            notes.add(after < before || has_timer, what, None);
        }
    }
}
