//! Guards and targets in the generated documentation.

use super::command_in_state::CommandInState;
use crate::expand::scope::{Scope, code};
use selvedge_spec::ir::{Command, Effect, Entity, EntityId, Outcome, OutcomeId};
use selvedge_spec::print::Printer;

/// A table with a line for each outcome that a row of the entity can accept.
pub(crate) fn transition_table(id: EntityId, scope: &Scope<'_>) -> String {
    let entity = scope.system.entity(id);
    let mut table = format!("# Transitions\n\n| from | {} | guard | to |\n|---|---|---|---|\n", scope.command_noun());
    let mut add_line = |from: &str, command: &Command, outcome: &Outcome, effect: &Effect| {
        let guard = guard(command, outcome, scope).replace('|', "\\|");
        table += &format!("| {from} | `{}` | {guard} | {} |\n", command.written.as_str(), target(entity, effect));
    };

    for command in &scope.system.commands {
        for (index, outcome) in command.outcomes.iter().enumerate() {
            if command.entity == id && !outcome.is_rejection() {
                add_line(&sources(entity, command, OutcomeId(index)), command, outcome, &outcome.effect);
            }
            for also in outcome.also.iter().filter(|also| also.entity() == id) {
                add_line("(a related row)", command, outcome, &also.effect);
            }
        }
    }
    table + "\nA guard applies only where no earlier one of its command holds."
}

/// A list of the outcomes in a state, in the order in which their guards are tested.
pub(super) fn outcome_list(command: &CommandInState<'_>, scope: &Scope<'_>) -> String {
    let mut list = String::new();
    for (outcome, _) in &command.outcomes {
        let guard = guard(command.command, outcome, scope);
        list += &format!("\n- `{}`, {guard}: {}", outcome.wire, target(command.entity, &outcome.effect));
    }
    list
}

fn guard(command: &Command, outcome: &Outcome, scope: &Scope<'_>) -> String {
    code(&Printer::new(scope.system).in_command(command).guard(outcome.guard.as_ref()))
}

fn sources(entity: &Entity, command: &Command, outcome: OutcomeId) -> String {
    let mut names = Vec::new();
    if command.answers.absent.contains(&outcome) {
        names.push("no row".to_owned());
    }
    for (state, answers) in entity.states.iter().zip(&command.answers.states) {
        if answers.contains(&outcome) {
            names.push(format!("`{}`", state.name));
        }
    }
    names.join(", ")
}

fn target(entity: &Entity, effect: &Effect) -> String {
    match effect {
        Effect::Create(initial) => format!("`{}`", entity.state(*initial).name),
        Effect::Move(id) => format!("`{}`", entity.state(entity.move_(*id).to).name),
        Effect::Keep | Effect::Update => "the same state".to_owned(),
        Effect::Delete => "no row".to_owned(),
        Effect::Reject { .. } => "an error".to_owned(),
    }
}
