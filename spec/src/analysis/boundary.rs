//! The boundary between the service and its `outside` blocks. Nothing of the service depends on an outside item.

use super::scope::GlobalScope;
use crate::ast::Context;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Boundary, Command, System, TypeDef};

/// Sets the boundary, drops `Duration` if it is unused and last, and reports everything that crosses the boundary.
pub(super) fn draw(context: &Context, system: &mut System, scope: &GlobalScope<'_>) {
    let is_last = context.service_types() == context.types.len();
    if !is_last && scope.types.contains(TypeDef::DURATION) {
        scope.duration();
    }
    let has_duration = !is_last || scope.uses_duration();
    if !has_duration {
        system.types.pop();
    }
    let Some(outside) = &context.outside else { return };
    // A command with an error may be missing from the system.
    let commands = system.commands.iter().filter(|command| command.name.at < outside.start).count();
    let types = outside.boundary.types + scope.state_types.len() + usize::from(has_duration);
    let boundary = Boundary { types, commands, ..outside.boundary };
    system.boundary = Some(boundary);
    let is_trigger = |at| context.commands.iter().any(|command| command.from.as_ref().is_some_and(|it| it.at == at));
    for (used, declared) in scope.uses() {
        let item = outside.service.iter().position(|item| item.contains(&used));
        if let Some(item) = item.filter(|_| declared >= outside.start && !is_trigger(used))
            && scope.is_first_report(format!("item {item} crosses the boundary"))
        {
            let problem = Diagnostic::new(Code::CrossesBoundary, used, "the service uses an item that is outside it");
            let help = "declare it in the service, or let an event bring the value to a command with `from`";
            scope.report(problem.related(declared, "the outside item").help(help));
        }
    }
    if boundary.entities == 0 && scope.problems() == 0 {
        let problem = Diagnostic::new(Code::CrossesBoundary, system.name.at, "the service has no entity of its own");
        scope.report(problem.help("declare one that is not in an `outside` block"));
    }
    system.commands[commands..].iter().for_each(|command| check_outside_command(command, system, boundary, scope));
}

fn check_outside_command(command: &Command, system: &System, boundary: Boundary, scope: &GlobalScope<'_>) {
    let changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
    let mut events = command.outcomes.iter().flat_map(|outcome| outcome.emissions().map(|emission| emission.event));
    let (deed, help) = if let Some(own) = changes.map(|change| change.entity).find(|it| !system.is_outside(*it)) {
        (
            format!("changes rows of `{}`", system.entity(own).name),
            "emit an event, and give the service a command `from` it",
        )
    } else if let Some(own) = events.find(|event| event.0 < boundary.events) {
        (format!("emits `{}`", system.events[own.0].name), "declare the event in the `outside` block")
    } else {
        return;
    };
    let message = format!("`{}` is outside the service, and {deed}, which is the service's", command.name);
    scope.report(Diagnostic::new(Code::CrossesBoundary, command.name.at, message).help(help));
}
