//! The documentation of a machine, in the words of its author.

use crate::docs::code;
use crate::scope::Scope;
use selvedge_spec::ir::{Outcome, StateId, entered_state};
use std::collections::BTreeSet;

/// The diagram, the rules and the definitions.
pub(super) fn of_machine(scope: &Scope<'_>) -> String {
    let names = &scope.names;
    let mut text = format!(
        "`{}` is its state, and `{}` a value that it carries. In an [`{}`], the state changes in place.\n\n```text\n{}```",
        names.state_parameter,
        names.carried,
        names.any,
        diagram(scope)
    );
    let wording = &scope.machine.wording;
    for (heading, lines) in [("Rules", &wording.rules), ("Definitions", &wording.definitions)] {
        if !lines.is_empty() {
            text += &format!("\n\n# {heading}");
            text.extend(lines.iter().map(|line| format!("\n- {}", code(line))));
        }
    }
    text
}

/// One line for each state and each transition that leaves it.
fn diagram(scope: &Scope<'_>) -> String {
    let entity = scope.entity;
    let name = |state: StateId| entity.state(state).name.as_str();
    let width = entity.state_ids().map(|state| name(state).chars().count()).max().unwrap_or(0);
    let mut text = format!("{:width$} --new--> {}\n", "", name(entity.initial[0]));
    for state in entity.state_ids() {
        let mut label = name(state);
        for (_, command) in scope.transitions() {
            let outcomes = command.answers.at(Some(state)).iter().map(|id| command.outcome(*id));
            let taken = outcomes.filter(|it| !it.is_rejection() && !it.role.is_implicit());
            let targets: BTreeSet<_> = taken.map(|it| entered_state(entity, &it.effect).unwrap_or(state)).collect();
            if !targets.is_empty() {
                let targets: Vec<_> = targets.into_iter().map(name).collect();
                text += &format!("{label:width$} --{}--> {}\n", command.written, targets.join(" | "));
                label = "";
            }
        }
    }
    text
}

/// Lists the transitions of some outcomes as they are written, each with its documentation.
pub(crate) fn of_transitions<'o>(outcomes: impl IntoIterator<Item = &'o Outcome>, scope: &Scope<'_>) -> String {
    let entry = |outcome: &Outcome| {
        let written = scope.machine.wording.transitions.get(&outcome.name.at)?;
        let docs: String = outcome.docs.lines().map(|line| format!("\n   {line}")).collect();
        Some(format!("- {}{docs}", code(written)))
    };
    outcomes.into_iter().filter(|outcome| !outcome.role.is_implicit()).filter_map(entry).collect::<Vec<_>>().join("\n")
}
