//! Machines: the part of a declaration that the short form can say, and its text.

use super::grammar::{names_after, words};
use super::outline::{Command, Field, Outcome, Outline, Sender, listed};
use selvedge_spec::ir::{self, System};
use std::fmt::{self, Formatter};

/// Keeps of an outline with one entity what a machine can have. `system` is its checked declaration.
pub(super) fn reduce(outline: &mut Outline, system: &System) {
    outline.is_machine = true;
    outline.events.clear();

    let commands = std::mem::take(&mut outline.commands).into_iter().zip(&system.commands);
    outline.commands = commands.filter_map(|(command, checked)| transitions(command, checked)).collect();

    let inputs: Vec<&Field> = outline.commands.iter().flat_map(|command| &command.inputs).collect();
    for bound in &mut outline.bounds {
        bound.entries.retain(|(name, _)| name == "Lamp.late" || inputs.iter().any(|input| input.name == *name));
    }

    let go = outline.commands.iter().find(|command| command.name == "Go");
    outline.rules.retain(|rule| fits_machine(rule, go));
    remove_unused_definitions(outline);
}

/// A definition can use those before it, so the last one is examined first.
fn remove_unused_definitions(outline: &mut Outline) {
    for item in std::mem::take(&mut outline.definitions).into_iter().rev() {
        let name = words(&item).nth(1).expect("a definition has a name");
        if words(&outline.to_string()).any(|word| word == name) {
            outline.definitions.insert(0, item);
        }
    }
}

/// The other commands have gone or changed, and the outcomes of `Go` have other names.
fn fits_machine(rule: &str, go: Option<&Command>) -> bool {
    let has_input = |name: &str| go.is_some_and(|go| go.inputs.iter().any(|input| input.name == name));
    !rule.contains("Go.")
        && !rule.contains("fair")
        && names_after(" by ", rule).all(|command| command == "Go" && go.is_some())
        && names_after("input.", rule).all(has_input)
}

/// The command with only those outcomes that are transitions. `None` if it has none.
fn transitions(mut command: Command, checked: &ir::Command) -> Option<Command> {
    if command.sender != Sender::Client || command.inputs[0].name != "id" {
        return None;
    }

    let outcomes = std::mem::take(&mut command.outcomes).into_iter().zip(&checked.outcomes);
    command.outcomes = outcomes.filter_map(|(outcome, checked)| transition(outcome, checked)).collect();
    for text in command.outcomes.iter_mut().flat_map(|it| it.guard.iter_mut().chain(&mut it.effects)) {
        for binding in command.bindings.iter().rev() {
            *text = text.replace(&binding.name, &format!("({})", binding.value));
        }
    }
    command.bindings.clear();

    let text = command.to_string();
    let read: Vec<&str> = names_after("input.", &text).collect();
    command.inputs.retain(|input| input.name == "id" || read.contains(&input.name.as_str()));
    if command.outcomes.is_empty() { None } else { Some(command) }
}

/// The outcome without its events and without other rows, if it changes its row.
fn transition(mut outcome: Outcome, checked: &ir::Outcome) -> Option<Outcome> {
    let guard = outcome.guard.as_mut()?;
    let start = split_guard(guard)?.0.to_owned();

    let reads_others = checked.guard.as_ref().is_some_and(ir::Expr::relates_rows)
        || checked.sets.iter().any(|set| set.value.relates_rows());
    if reads_others {
        *guard = start;
    }

    let kept: &[&str] = if reads_others { &["move"] } else { &["move", "set", "clear"] };
    outcome.effects.retain(|effect| words(effect).next().is_some_and(|word| kept.contains(&word)));
    if outcome.effects.is_empty() { None } else { Some(outcome) }
}

/// Splits a guard into its first part, which is `present` or names states, and the rest.
fn split_guard(guard: &str) -> Option<(&str, Option<&str>)> {
    let (start, rest) = guard.split_once(" && ").map_or((guard, None), |(start, rest)| (start, Some(rest)));
    (start == "present" || start.starts_with("in ")).then_some((start, rest))
}

/// Writes the members of the only entity, and the transitions.
pub(super) fn write_parts(outline: &Outline, f: &mut Formatter<'_>) -> fmt::Result {
    let lamp = &outline.entities[0];
    writeln!(f, "    key id: {};", lamp.key_type)?;
    for field in &lamp.fields {
        let initial = if field.name == "at" { " = now" } else { "" };
        writeln!(f, "    {field}{initial};")?;
    }
    writeln!(f, "    states {};", lamp.states.join(", "))?;
    for member in lamp.members.iter().filter(|member| !member.starts_with("move ")) {
        writeln!(f, "    {member};")?;
    }

    for command in &outline.commands {
        for outcome in &command.outcomes {
            write!(f, "    {}({}): ", command.name.to_lowercase(), listed(&command.inputs[1..]))?;
            write_transition(outcome, &lamp.members, f)?;
        }
    }
    Ok(())
}

/// Writes what follows the colon of a transition.
fn write_transition(outcome: &Outcome, members: &[String], f: &mut Formatter<'_>) -> fmt::Result {
    let (start, guard) = outcome.guard.as_deref().and_then(split_guard).expect("a transition starts in some states");
    f.write_str(start.strip_prefix("in ").unwrap_or("any"))?;

    let (moves, writes): (Vec<&str>, Vec<&str>) =
        outcome.effects.iter().map(String::as_str).partition(|effect| effect.starts_with("move "));
    if let Some(taken) = moves.first() {
        let declared = members.iter().find(|member| member.starts_with(taken)).expect("the move is declared");
        write!(f, " -> {}", words(declared).last().expect("it has a target"))?;
    }
    if let Some(guard) = guard {
        write!(f, " when {guard}")?;
    }
    if !writes.is_empty() {
        write!(f, " => {}", writes.join(", "))?;
    }
    writeln!(f, ";")
}
