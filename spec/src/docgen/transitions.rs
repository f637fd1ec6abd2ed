//! The commands and outcomes of a machine, in the words of its author.

use crate::ir::build::all;
use crate::ir::{Command, Expr, OutcomeId, Presence, Root, Slot, StateId, Step, System};
use crate::print::Printer;

/// Returns `name [guard]`, without the tests that the source of an arrow implies. One without a guard that another precedes
/// has `[else]`.
#[must_use]
pub fn transition_label(system: &System, command: &Command, id: OutcomeId) -> String {
    let mut tests = Vec::new();
    command.outcome(id).guard.iter().for_each(|guard| add_conjuncts(guard, &mut tests));
    let sources = sources(system, command, id);
    tests.retain(|test| !is_implied(system, command, test, &sources));

    let printer = Printer::new(system).in_command(command);
    let mut parts = Vec::from_iter(command.due.as_ref().map(|due| format!("due {}", printer.expr(&due.instant))));
    let follows_another = |state: &StateId| command.answers.at(Some(*state))[0] != id;
    match tests.len() {
        0 if command.due.is_none() && sources.iter().any(follows_another) => parts.push("else".to_owned()),
        0 => {}
        1 => parts.push(printer.expr(&tests[0])),
        _ => parts.push(printer.expr(&all(tests))),
    }

    let name = command.written.text.clone();
    if parts.is_empty() { name } else { format!("{name} [{}]", without_input_prefix(&parts.join(" when "))) }
}

/// Lists the states in which an outcome can answer.
pub(super) fn sources(system: &System, command: &Command, id: OutcomeId) -> Vec<StateId> {
    system.entity(command.entity).state_ids().filter(|state| command.answers.at(Some(*state)).contains(&id)).collect()
}

fn add_conjuncts(condition: &Expr, found: &mut Vec<Expr>) {
    match condition {
        Expr::All(parts) => parts.iter().for_each(|part| add_conjuncts(part, found)),
        other => found.push(other.clone()),
    }
}

fn is_implied(system: &System, command: &Command, test: &Expr, sources: &[StateId]) -> bool {
    match test {
        Expr::In(Root::Row, _) | Expr::Exists(Root::Row, _) => true,
        Expr::Is(path, true) if let (Root::Row, [Step::Slot(Slot::Field(id))]) = (&path.root, &path.steps[..]) => {
            let mut facts = sources.iter().filter_map(|state| system.entity(command.entity).facts[state.0].as_ref());
            facts.all(|facts| facts.fields[id.0].presence == Presence::Present)
        }
        _ => false,
    }
}

/// Shortens `input.size` to `size`. A guard with a text stays as it is, because the text may contain that word.
fn without_input_prefix(guard: &str) -> String {
    if guard.contains('"') {
        return guard.to_owned();
    }
    let words = guard.split_inclusive([' ', '(', '!']);
    words.map(|word| word.strip_prefix("input.").unwrap_or(word)).collect()
}
