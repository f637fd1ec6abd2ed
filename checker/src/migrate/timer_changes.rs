//! Tells the user which timers a migration changes, and what that means for the old rows.

use selvedge_spec::ir::System;
use selvedge_spec::print::Printer;

/// Describes each timer that is new, changed or removed.
pub(super) fn changed_timers(old: &System, new: &System, offline: bool) -> Vec<String> {
    let mut names: Vec<_> = new.commands.iter().map(|command| command.name.as_str()).collect();
    let removed: Vec<_> = old.commands.iter().map(|it| it.name.as_str()).filter(|it| !names.contains(it)).collect();
    names.extend(removed);
    let online = |words| if offline { "" } else { words };
    let lines = names.into_iter().filter_map(|name| {
        let change = match (timer_text(old, name), timer_text(new, name)) {
            (before, after) if before == after => return None,
            (None, Some(TimerText { due, .. })) => {
                format!("new, `{due}`; it fires for old rows too, at once if they are due")
            }
            (Some(TimerText { due: before, .. }), Some(TimerText { due: after, .. })) if before != after => {
                format!(
                    "was `{before}` and is `{after}`, for old rows too{}",
                    online("; both fire until the old code stops")
                )
            }
            (_, Some(_)) => {
                format!("has other outcomes{}", online("; either version fires it until the old code stops"))
            }
            (_, None) => format!("removed{}", online("; it fires until the old code stops")),
        };
        Some(format!("timer `{name}`: {change}"))
    });
    lines.collect()
}

/// A timer in printed form, which is comparable between the versions.
#[derive(PartialEq, Eq)]
struct TimerText {
    due: String,
    /// The declared outcomes, which follow `not_due`.
    outcomes: Vec<String>,
}

/// Prints the command with this name, if it has a timer.
fn timer_text(system: &System, name: &str) -> Option<TimerText> {
    let command = system.commands.iter().find(|command| command.name.text == name)?;
    let printer = Printer::new(system).in_command(command);
    let outcomes = command.outcomes[1..]
        .iter()
        .map(|it| format!("{} {:?}", printer.guard(it.guard.as_ref()), printer.effects_in_full(it)));
    Some(TimerText { due: printer.due(command.due.as_ref()?), outcomes: outcomes.collect() })
}
