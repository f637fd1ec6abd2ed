//! Checks the outcomes that emit events for commands with `from`.

use super::scope::GlobalScope;
use crate::ast::Context;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Command, EventId, Outcome, System, Target};
use std::collections::BTreeSet;

/// Reports outcomes that may emit several messages for one command.
pub(super) fn check_emissions(system: &System, scope: &GlobalScope<'_>) {
    let events: BTreeSet<_> = system.commands.iter().filter_map(|command| command.from.as_ref()?.event).collect();
    for outcome in system.commands.iter().flat_map(|command| &command.outcomes) {
        let of_each = outcome.also.iter().filter(|also| matches!(also.target, Target::Each { .. }));
        let mut seen: BTreeSet<_> = of_each.flat_map(|also| &also.emits).map(|emission| emission.event).collect();
        if let Some(twice) = outcome.emissions().find(|it| events.contains(&it.event) && !seen.insert(it.event)) {
            let event = &system.events[twice.event.0].name;
            let message = format!("`{}` may emit `{event}` several times, and a command comes from it", outcome.name);
            let problem = Diagnostic::new(Code::BadTrigger, outcome.name.at, message);
            scope.report(problem.help("emit one event, and let its command change the rows with `also each`"));
        }
    }
}

/// Reports commands whose event is always emitted again. Requires a declaration without errors.
pub(super) fn check_cycles(context: &Context, system: &System, scope: &GlobalScope<'_>) {
    for (decl, command) in context.commands.iter().zip(&system.commands) {
        let Some(from) = &command.from else { continue };
        let mut open = certain_events(command);
        let mut reached = BTreeSet::new();
        while let Some(event) = open.pop() {
            if reached.insert(event) {
                open.extend(system.commands.iter().filter(|next| next.comes_from(event)).flat_map(certain_events));
            }
        }
        if from.event.is_some_and(|event| reached.contains(&event)) {
            let message = format!("`{}` leads to its own emission for ever, through `{}`", from.name, command.name);
            let problem = Diagnostic::new(Code::EndlessEvents, from.name.at, message);
            scope.lint(&decl.attributes, problem.help("let an outcome accept the event without emitting"));
        }
    }
}

/// The events that a command emits whenever it succeeds on an existing row.
fn certain_events(command: &Command) -> Vec<EventId> {
    let answers = command.answers.states.iter().flatten().map(|id| command.outcome(*id));
    let accepting: Vec<&Outcome> = answers.filter(|outcome| !outcome.is_rejection()).collect();
    let emits = |outcome: &Outcome, event| outcome.emissions().any(|emission| emission.event == event);
    let events = accepting.first().into_iter().flat_map(|outcome| outcome.emissions()).map(|emission| emission.event);
    events.filter(|event| accepting.iter().all(|outcome| emits(outcome, *event))).collect()
}
